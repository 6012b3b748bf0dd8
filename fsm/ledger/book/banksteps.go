package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// LineStep records that a person or a ledger's application has changed the status of a statement line. What an import does
// to a line has no step, and neither has anything that happened before version 6.
type LineStep struct {
	Tenant string      `cbor:"1,keyasint"`
	Line   uint64      `cbor:"2,keyasint"` // the line's number
	Number uint64      `cbor:"3,keyasint"` // from 0, for each line
	At     store.Time  `cbor:"4,keyasint"`
	By     fsm.Authors `cbor:"5,keyasint"`
	// Before has no status if the line is a piece that this step has cut from another line.
	Before payment.LineState `cbor:"6,keyasint"`
	After  payment.LineState `cbor:"7,keyasint"`
}

var lineSteps = store.NewTable("book.line_steps", func(s *LineStep) store.Pair[lineKey, store.Uint64] {
	return store.PairOf(lineIn(s.Tenant, s.Line), store.Uint64(s.Number))
}).Since(6)

// Steps returns what people and the ledger's application have done to the line, oldest first.
func (l *ListedLine) Steps(r store.Reader) (steps []LineStep) {
	for _, step := range lineSteps.Scan(r, lineIn(l.Tenant, l.Number), nil) {
		steps = append(steps, step)
	}
	return steps
}

// recordStep adds a step if the line's status differs from the one before, unless a bank's file has changed it.
func (l *ListedLine) recordStep(ctx *fsm.Context, before payment.LineState) {
	isNewAndWaits := before.Status == "" && l.State.Status == payment.LineWaiting
	if legacyRecordsNoLineSteps(ctx) || l.State.Status == before.Status || isNewAndWaits {
		return
	}
	by := ctx.Authors()
	if by.Source == fsm.SourceBank || by.Source == fsm.SourceSystem {
		return
	}
	lineSteps.Put(ctx, LineStep{Tenant: l.Tenant, Line: l.Number, Number: uint64(len(l.Steps(ctx))), At: ctx.Now, By: by, Before: before, After: l.State})
}

// setPrecedent lets a booking serve as a suggestion for later lines, if it has moved the whole line to or from one account.
func (w *waitingLine) setPrecedent(ctx *fsm.Context, postings []Posting) {
	if len(postings) != 1 {
		return
	}
	other := postings[0].Credit
	if w.row.Debit {
		other = postings[0].Debit
	}
	account, _ := ledger.OwnID(ctx, w.bank.Ledger(), other)
	w.line.SetPrecedent(ctx, payment.AsPosted, account)
}
