package book

import (
	"bytes"
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/ledgerchain"
	"coffer/store"
)

// Screening is a check of a payee or a payer that a client has requested. It is also the input of AskScreening.
type Screening struct {
	ID        store.ID `cbor:"1,keyasint,omitempty"`
	Ledger    string   `cbor:"2,keyasint,omitempty"`
	Reference string   `cbor:"3,keyasint,omitempty"`
	Who       Who      `cbor:"4,keyasint"`
	Repeated  bool     `cbor:"5,keyasint,omitempty"` // in a result: the reference was used before
}

// Ref identifies the screening as a subject in package screening.
func (s *Screening) Ref() screening.Ref {
	return screening.Ref{ID: s.ID, Kind: screening.Payment, Tenant: s.Ledger}
}

var (
	screenings           = store.NewTable("book.screenings", func(s *Screening) store.ID { return s.ID }).Since(screening.Since)
	screeningByReference = store.AddUnique(screenings, "reference", func(s *Screening) (nameKey, bool) {
		return nameIn(s.Ledger, s.Reference), s.Reference != ""
	})
)

// Rejections of screenings.
var (
	ErrNoScreening = fsm.Reject(fsm.NotFound, "screening_not_found")
	ErrNotClear    = fsm.Reject(fsm.Conflict, "screening_not_clear")
)

// ScreeningOf returns a screening of any ledger.
func ScreeningOf(r store.Reader, id store.ID) (Screening, bool) { return screenings.Get(r, id) }

// AskScreening requests a check of a name. A request with a known reference returns the original screening, and
// requests a new check if the set of lists has changed since the last one.
var AskScreening = fsm.Command[Screening, Screening]{
	Name: "book.ask_screening/1", Since: screening.Since, Rejects: fsm.Rejections{ErrReadOnly, screening.ErrNoList, ErrReference},
}

func askScreening(ctx *fsm.Context, in Screening) (Screening, error) {
	name, err := ledgerForScreening(ctx)
	if err != nil {
		return Screening{}, err
	}
	s, repeated := screeningByReference.Get(ctx, nameIn(name, in.Reference))
	if repeated && s.Who.Facts != in.Who.Facts {
		return Screening{}, ErrReference.With(field("reference"))
	}
	if !repeated {
		s = Screening{ID: ctx.NewID("scr"), Ledger: name, Reference: in.Reference, Who: in.Who}
		screenings.Put(ctx, s)
	}
	// If a check is already due, asking again would discard the check that is under way.
	if subject, _ := screening.SubjectOf(ctx, s.ID); subject.Due == 0 && !subject.Basis.IsCurrent(ctx) {
		screening.Ask(ctx, s.Ref())
	}
	s.Repeated = repeated
	return s, nil
}

// checkScreeningClear returns ErrNotClear unless the screening belongs to the ledger and is clear under the current set
// of lists. It accepts an empty id.
func checkScreeningClear(r store.Reader, name string, id store.ID) error {
	if id == "" {
		return nil
	}
	if s, _ := screenings.Get(r, id); s.Ledger != name || screening.Holds(r, id) {
		return ErrNotClear.With(field("screening"))
	}
	return nil
}

// screeningOfCapture returns the screening that must be clear to capture a hold. That is the hold's
// own screening, unless the capture names another. A replacement must be for the same payee, and
// cannot replace a screening that waits for a check or that a case stops.
func screeningOfCapture(r store.Reader, hold, named store.ID) (store.ID, error) {
	detail, _ := holdDetails.Get(r, hold)
	if detail.Screening == "" || named == "" {
		return cmp.Or(named, detail.Screening), nil
	}
	own, _ := screenings.Get(r, detail.Screening)
	other, _ := screenings.Get(r, named)
	if screening.Stops(r, own.ID) || other.Who.Facts != own.Who.Facts {
		return "", ErrNotClear.With(field("screening"))
	}
	return named, nil
}

// screeningOfEntry returns the id of the screening that a transaction named, or an empty id.
func screeningOfEntry(f *ledger.Fact) store.ID {
	check, named := ledgerchain.Member(f.Private, ledgerchain.CheckMember)
	if !named || hasOrigin(f) { // The entry of a line or a payout cites that item's own check.
		return ""
	}
	quoted, _ := ledgerchain.Member(check, "subject")
	return store.ID(bytes.Trim(quoted, `"`)) // No character of an id needs escaping.
}
