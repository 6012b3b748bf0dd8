package ticket

import (
	"cmp"

	"coffer/store"
)

// Priority decides how soon staff owe an answer.
type Priority string

// The priorities. Only staff call something urgent.
const (
	Low    Priority = "low"
	Normal Priority = "normal"
	High   Priority = "high"
	Urgent Priority = "urgent"
)

// targets are minutes from creation.
var targets = map[Priority]struct{ reply, resolution int64 }{
	Urgent: {30, 240}, High: {120, 1440}, Normal: {480, 4320}, Low: {1440, 10080},
}

// State is how a clock stands.
type State string

// The states of a clock. What was done too late stays breached.
const (
	Running  State = "running"
	Paused   State = "paused"
	Met      State = "met"
	Breached State = "breached"
)

// Clock is one promise of the service level. It is computed: no timer writes it.
type Clock struct {
	DueAt store.Time
	State State
}

// clockAt is a clock that has a state at a time, unless that is too late.
func clockAt(at, due store.Time, s State) Clock {
	if at > due {
		s = Breached
	}
	return Clock{due, s}
}

func (t *Ticket) replyDue() store.Time {
	return t.CreatedAt.Add(targets[t.Priority].reply * store.Minute)
}

func (t *Ticket) resolutionDue() store.Time {
	return t.CreatedAt.Add(targets[t.Priority].resolution*store.Minute + t.Stopped)
}

// FirstReply is met by a comment of staff. Nobody owes one while the ticket is solved.
func (t *Ticket) FirstReply(now store.Time) Clock {
	switch {
	case t.RepliedAt != 0:
		return clockAt(t.RepliedAt, t.replyDue(), Met)
	case t.Status == Solved:
		return clockAt(t.StoppedAt, t.replyDue(), Paused)
	}
	return clockAt(now, t.replyDue(), Running)
}

// Resolution runs while the ticket is open. A stop moves its due date when it ends.
func (t *Ticket) Resolution(now store.Time) Clock {
	switch t.Status {
	case Solved:
		return clockAt(t.StoppedAt, t.resolutionDue(), Met)
	case Pending:
		return clockAt(t.StoppedAt, t.resolutionDue(), Paused)
	}
	return clockAt(now, t.resolutionDue(), Running)
}

// DueAt is the next date that staff have to keep, or 0 while they owe nothing.
func (t *Ticket) DueAt() store.Time {
	switch {
	case t.RepliedAt == 0 && t.Status != Solved:
		return t.replyDue()
	case t.Status == Open:
		return t.resolutionDue()
	}
	return 0
}

// enter stops or resumes the clock for a status. The empty one keeps the present.
func (t *Ticket) enter(s Status, now store.Time) {
	switch t.Status = cmp.Or(s, t.Status); {
	case t.Status != Open:
		t.StoppedAt = cmp.Or(t.StoppedAt, now)
	case t.StoppedAt != 0:
		t.Stopped, t.StoppedAt = t.Stopped+int64(now-t.StoppedAt), 0
	}
}
