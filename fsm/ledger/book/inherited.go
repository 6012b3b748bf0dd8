package book

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// PastKind says what a Past stands for.
type PastKind string

// The kinds of Past.
const (
	PastPayout PastKind = "payout"
	PastHold   PastKind = "hold"
	PastLines  PastKind = "lines"
)

// Past is something that a copied ledger has done, that its copy does not have, and that the copy must not do again. It is
// the reference of a payout or of a hold that has ended, or the last day of the statement lines.
type Past struct {
	Kind      PastKind    `cbor:"1,keyasint"`
	Reference string      `cbor:"2,keyasint,omitempty"` // empty for PastLines
	Through   payment.Day `cbor:"3,keyasint,omitempty"` // only for PastLines
}

// inheritance is a Past that a ledger has got with the import of a copy.
type inheritance struct {
	Ledger string `cbor:"1,keyasint"`
	Past   Past   `cbor:"2,keyasint"`
}

func (p *Past) keyIn(name string) store.Pair[store.Text, nameKey] {
	return store.PairOf(store.Text(name), nameIn(string(p.Kind), p.Reference))
}

var inheritances = store.NewTable("book.inheritances", func(i *inheritance) store.Pair[store.Text, nameKey] {
	return i.Past.keyIn(i.Ledger)
}).Since(7)

// Inherited iterates over what a ledger has got from the ledgers that were copied into it.
func Inherited(r store.Reader, name string, after store.Cursor) iter.Seq2[store.Cursor, Past] {
	return func(yield func(store.Cursor, Past) bool) {
		for at, i := range inheritances.Scan(r, store.Text(name), after) {
			if !yield(at, i.Past) {
				return
			}
		}
	}
}

// PastOf returns the reference that an ended hold has used up, which is its own or its payout's.
func PastOf(r store.Reader, h *ledger.Hold) (past Past, hasReference bool) {
	past = Past{Kind: PastHold, Reference: h.Reference}
	if detail, _ := holdDetails.Get(r, h.ID); detail.Payout != "" {
		p, _ := payment.LedgerPayout(r, detail.Payout)
		past = Past{Kind: PastPayout, Reference: p.Out.Reference}
	}
	return past, past.Reference != ""
}

// IsValid reports whether p has exactly the fields of its kind.
func (p *Past) IsValid() bool {
	if p.Kind == PastLines {
		return p.Reference == "" && p.Through > 0
	}
	return (p.Kind == PastPayout || p.Kind == PastHold) && p.Reference != "" && p.Through == 0
}

// IsKnownIn reports whether a ledger has inherited p already, or has used the reference itself.
func (p *Past) IsKnownIn(r store.Reader, name string) bool {
	if has, isInherited := inheritances.Get(r, p.keyIn(name)); isInherited {
		return has.Past.Through >= p.Through
	}
	if p.Kind == PastPayout {
		own, isUsed := payment.LedgerPayout(r, payment.PayoutID(r, name, p.Reference))
		return isUsed && own.Ledger() == name
	}
	return p.Kind == PastHold && HoldByReference(r, name, p.Reference) != ""
}

func (p *Past) inherit(ctx *fsm.Context, name string) (repeated bool, err error) {
	if !p.IsValid() {
		return false, invalid("past", "must be the reference of a payout or a hold, or the last day of the statement lines")
	}
	if p.IsKnownIn(ctx, name) {
		return true, nil
	}
	inheritances.Put(ctx, inheritance{Ledger: name, Past: *p})
	return false, nil
}

// checkNotInherited refuses the reference of a payout or a hold that the copied ledger has had.
func checkNotInherited(r store.Reader, name string, kind PastKind, reference string) error {
	if !inheritances.Has(r, (&Past{Kind: kind, Reference: reference}).keyIn(name)) {
		return nil
	}
	return ErrReference.With(field("reference"), fsm.Text("reason", "belongs to a "+string(kind)+" that has ended in the ledger from which this one was copied; "+
		"if this request is a retry, look up the result there, and do not send it with a new reference"))
}

// mayBeInherited reports whether the copied ledger may have had a statement line, whose money its copy then has too. A line
// without a date has the day of its import, and may be as old as a late entry.
func mayBeInherited(r store.Reader, l *payment.Line) bool {
	stated, isCopy := inheritances.Get(r, (&Past{Kind: PastLines}).keyIn(l.Ledger()))
	if isCopy && l.Undated {
		return l.Day.Plus(-payment.LateEntryDays) <= stated.Past.Through
	}
	return isCopy && l.Day <= stated.Past.Through
}
