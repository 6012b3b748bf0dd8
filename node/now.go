package node

import "time"

// Now returns the time of Config.Clock. The other packages get it through package clock.
func (n *Node) Now() time.Time { return n.config.Clock() }

// RealNow is like Now, but ignores how far the test clock has been moved. See clock.Real.
func (n *Node) RealNow() time.Time {
	if n.testbed == nil {
		return n.Now()
	}
	return n.testbed.Clock.Real()
}

// ClockMoved wakes the leader's tasks, so that they check at once for work that has become due. Without this call, they
// notice a jump of Config.Clock at the next log entry, or within a minute.
func (n *Node) ClockMoved() { n.machine.Wake() }
