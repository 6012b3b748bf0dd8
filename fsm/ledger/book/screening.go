package book

import (
	"coffer/fsm"
	"coffer/fsm/screening"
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

// Screened is how an event has left a party or a screening.
type Screened struct {
	Standing screening.Standing `cbor:"1,keyasint,omitempty"`
	Set      uint64             `cbor:"2,keyasint"`
}

var (
	screenings           = store.NewTable("book.screenings", func(s *Screening) store.ID { return s.ID }).Since(screening.Since)
	screeningByReference = store.AddUnique(screenings, "reference", func(s *Screening) (store.Pair[store.Text, store.Text], bool) {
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
	if subject, _ := screening.SubjectOf(ctx, s.ID); !subject.Basis.IsCurrent(ctx) {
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
