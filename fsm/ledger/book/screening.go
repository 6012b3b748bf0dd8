package book

import (
	"bytes"
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/ledgerchain"
	"coffer/store"
)

// Screening is the check of a payee or a payer that a ledger's program has asked for. It is also the input of AskScreening.
type Screening struct {
	ID        store.ID `cbor:"1,keyasint,omitempty"`
	Ledger    string   `cbor:"2,keyasint,omitempty"`
	Reference string   `cbor:"3,keyasint,omitempty"`
	Who       Who      `cbor:"4,keyasint"`
	Repeated  bool     `cbor:"5,keyasint,omitempty"` // in a result: its reference was known
}

// Ref names it as a subject.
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

// AskScreening has a name checked. A reference that comes again answers the first screening, and has it checked anew if the set has changed.
var AskScreening = fsm.Command[Screening, Screening]{
	Name: "book.ask_screening/1", Since: screening.Since, Rejects: fsm.Rejections{ErrReadOnly, screening.ErrNoList, ErrReference},
}

func askScreening(ctx *fsm.Context, in Screening) (Screening, error) {
	name, err := screeningIn(ctx)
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
	// Asking again for one that is due would discard the check that is under way.
	if subject, _ := screening.SubjectOf(ctx, s.ID); subject.Due == 0 && !subject.Basis.IsCurrent(ctx) {
		screening.Ask(ctx, s.Ref())
	}
	s.Repeated = repeated
	return s, nil
}

// cleared wants a screening of the ledger that is clear under the current set, unless the id is empty.
func cleared(r store.Reader, name string, id store.ID) error {
	if id == "" {
		return nil
	}
	if s, _ := screenings.Get(r, id); s.Ledger != name || screening.Holds(r, id) {
		return ErrNotClear.With(field("screening"))
	}
	return nil
}

// screeningOfCapture returns the screening that the capture of a hold needs: the hold's own, unless the capture names
// another. That must be of the same payee, and never replaces one that a case stops.
func screeningOfCapture(r store.Reader, hold, named store.ID) (store.ID, error) {
	more, _ := holdDetails.Get(r, hold)
	if more.Screening == "" || named == "" {
		return cmp.Or(named, more.Screening), nil
	}
	own, _ := screenings.Get(r, more.Screening)
	other, _ := screenings.Get(r, named)
	if screening.Stops(r, own.ID) || other.Who.Facts != own.Who.Facts {
		return "", ErrNotClear.With(field("screening"))
	}
	return named, nil
}

// screeningOfEntry returns the screening that a transaction has named, or none.
func screeningOfEntry(f *ledger.Fact) store.ID {
	check, named := ledgerchain.Member(f.Private, ledgerchain.CheckMember)
	if !named || f.PrivateText(lineMember) != "" || payment.NamedIn(f) != "" { // Those cite the check of a line or a payout.
		return ""
	}
	quoted, _ := ledgerchain.Member(check, "subject")
	return store.ID(bytes.Trim(quoted, `"`)) // An id has no character that is escaped.
}
