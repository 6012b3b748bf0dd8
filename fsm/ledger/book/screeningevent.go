package book

import (
	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/store"
)

// Screened is the screening status of a party or a screening.
type Screened struct {
	Standing screening.SubjectStatus `cbor:"1,keyasint,omitempty"`
	Set      uint64                  `cbor:"2,keyasint"` // the set of lists in the last check, or zero while a check is due
}

// Unchecked is the status of a subject that waits for a check and has no case. The subject's money cannot move until the
// check is done, so it is reported as under review instead of clear.
var Unchecked = Screened{Standing: screening.Review}

// ScreenedOf returns the current status of a party or a screening.
func ScreenedOf(r store.Reader, subject store.ID) Screened {
	s, found := screening.SubjectOf(r, subject)
	switch {
	case !found, s.Due != 0 && s.Standing == screening.Clear:
		return Unchecked
	case s.Due != 0:
		return Screened{Standing: s.Standing}
	case s.Ref.Kind == screening.Party: // A round of rescreening does not update parties without new findings.
		return Screened{Standing: s.Standing, Set: max(s.Basis.Set, screening.StateOf(r).Finished.Basis.Set)}
	}
	return Screened{Standing: s.Standing, Set: s.Basis.Set}
}

// screeningEvents is separate from the table of other events, so that no page or cursor of those
// reveals that screening events exist.
var screeningEvents = store.NewTable("book.screening_events", (*Event).key).Since(screening.Since)

// onScreeningChanged runs after a check or a decision. It stops or frees the accounts of a party, and records an event
// for the client. It records the event even for a check without a hit, because the client may have been told Unchecked.
func onScreeningChanged(ctx *fsm.Context, c *screening.Change) error {
	e := Event{Ledger: c.Ref.Tenant, Subject: c.Ref.ID}
	switch c.Ref.Kind {
	case screening.Party:
		p, _ := PartyOf(ctx, c.Ref.ID)
		updateStopped(ctx, p.Accounts)
		e.Type = PartyUpdated
	case screening.Payment:
		e.Type = ScreeningUpdated
	default:
		return nil
	}
	e.At = ctx.Tick()
	e.Screened = new(ScreenedOf(ctx, c.Ref.ID))
	screeningEvents.Put(ctx, e)
	publish(ctx, e.Ledger, e.At)
	return nil
}
