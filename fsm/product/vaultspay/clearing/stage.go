package clearing

import "fmt"

// Stage is how far an authorization has come.
type Stage uint8

// The stages. Their numbers are stored.
const (
	Unasked  Stage = iota // nobody has decided; a clearing without an authorization stays so
	Deciding              // money is held while the partner is asked
	Held
	Captured
	Reversed
	Expired
	Declined
	Informed // an inquiry or the check of a card, which holds nothing
)

// String is the status that others are told.
func (s Stage) String() string {
	return [...]string{Unasked: "UNMATCHED", Deciding: "HELD", Held: "HELD", Captured: "CAPTURED", Reversed: "REVERSED", Expired: "EXPIRED", Declined: "DECLINED", Informed: "INFO"}[s]
}

func (s Stage) holds() bool { return s == Deciding || s == Held }

func (s Stage) unapproved() bool { return s == Declined || s == Informed }

// trigger is what happens to an authorization.
type trigger string

const (
	asked          trigger = "asked"
	approved       trigger = "approved"
	declined       trigger = "declined"
	informed       trigger = "informed"
	partlyCleared  trigger = "partly cleared"
	cleared        trigger = "cleared" // something was, and nothing more is waited for
	partlyReversed trigger = "partly reversed"
	reversed       trigger = "reversed"
	lapsed         trigger = "lapsed"
)

// transitions is the state machine. A clearing reaches whatever was once approved.
// From version 2 on, the stage after a clearing or a reversal follows from the totals: see rebook.
var transitions = map[Stage]map[trigger]Stage{
	Unasked:  {asked: Deciding, approved: Held, declined: Declined, informed: Informed, cleared: Unasked},
	Deciding: {approved: Held, declined: Declined, partlyReversed: Deciding},
	Held:     {partlyCleared: Held, cleared: Captured, partlyReversed: Held, reversed: Reversed, lapsed: Expired},
	Captured: {partlyCleared: Captured, cleared: Captured},
	Reversed: {cleared: Captured},
	Expired:  {partlyCleared: Captured, cleared: Captured},
}

// takes tells that the table has a row for a trigger.
func (s Stage) takes(t trigger) bool {
	_, ok := transitions[s][t]
	return ok
}

// after is the next stage. A trigger that the stage does not take is a programming error.
func (s Stage) after(t trigger) Stage {
	if !s.takes(t) {
		panic(fmt.Sprintf("clearing: an authorization of stage %d cannot be %s", s, t))
	}
	return transitions[s][t]
}
