// Package clock gives every part of a node the one clock that decides dates and expiries:
// of log entries, pages, tokens, rate limits, cut-offs and the leader's tasks. A test that
// moves that clock therefore moves all of them together.
//
// The system's clock remains for network deadlines, for durations that are measured, and for
// what another program judges by its own clock: certificates, OpenPGP keys and requests to S3.
package clock

import (
	"time"

	"coffer/fsm"
)

// Source tells the time. A running node is one.
type Source interface {
	Now() time.Time
}

// Now returns the time of the node whose state the reader reads. It returns the system's time
// for a reader that is nil or no Source, such as that of an offline command.
func Now(node fsm.Reader) time.Time {
	source, hasClock := node.(Source)
	if !hasClock {
		return time.Now()
	}
	return source.Now()
}

// Of returns Now as a function, for code that keeps a clock but reads no state.
func Of(node fsm.Reader) func() time.Time {
	return func() time.Time { return Now(node) }
}

// Real returns Now without the moves of a test clock. It dates the signatures of webhooks, which
// receivers compare with their own clocks.
func Real(node fsm.Reader) time.Time {
	source, mayBeMoved := node.(interface{ RealNow() time.Time })
	if !mayBeMoved {
		return Now(node)
	}
	return source.RealNow()
}
