package node

import "time"

// Now returns the time of Config.Clock. The other packages get it through package clock.
func (n *Node) Now() time.Time { return n.config.Clock() }

// RealNow is Now without the moves of the test clock. See clock.Real.
func (n *Node) RealNow() time.Time {
	if n.testbed == nil {
		return n.Now()
	}
	return n.testbed.Clock.Real()
}

// ClockMoved lets the leader's tasks look at once for what has become due. Without the call,
// they notice a jump of Config.Clock with the next entry, or within a minute.
func (n *Node) ClockMoved() { n.machine.Wake() }
