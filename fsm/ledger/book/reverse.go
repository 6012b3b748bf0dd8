package book

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Reversal is the input of Reverse. Its draft has neither postings nor assertions.
type Reversal struct {
	ID    string `cbor:"1,keyasint"`
	Draft Draft  `cbor:"2,keyasint"`
	Force bool   `cbor:"3,keyasint,omitempty"` // overrides limits and freezes
	// Postings, if given, refund only a part. Each must mirror a posting of the original.
	Postings []Posting `cbor:"4,keyasint,omitempty" since:"6"`
}

// ErrReversed refuses to give back anything of a transaction of which nothing is left. Its detail "reversedBy" is the id of
// the reversal, or of the last refund.
var ErrReversed = fsm.Reject(fsm.Conflict, "already_reversed")

// Reverse books postings of a transaction with debit and credit swapped: those that the request gives, or else all that
// earlier refunds have left. The new transaction has its own value date. Nothing is given back twice.
var Reverse = fsm.Command[Reversal, Transaction]{
	Name: "book.reverse/1", Since: 2, Rejects: fsm.Rejections{
		ErrReadOnly, ErrNoTransaction, ErrReversed, ErrInvalid, ErrReference, ErrFuture, ErrPeriodClosed, ledger.ErrFunds, ledger.ErrFrozen, ledger.ErrClosed, ledger.ErrTooLarge,
		ledger.ErrCeiling, ErrHasLine, ErrExceedsOriginal,
	},
	Words: fsm.Words{
		RequestTitle: "Reversal",
		Act:          "reverse transaction {transaction:ID} in the ledger {ledger:Ledger} on {Draft.Day}{postings:Draft.Postings}",
		Button:       "Reverse the transaction",
		Warning:      "A transaction can be reversed only once.",
		Group:        "money",
	},
	Guard: fsm.Guard[Reversal]{
		Roles: []string{identity.Accountant},
		Staff: reversalRule,
	},
}

// ReversalSubject returns the subject (see fsm.Rule) of the approval request by which staff reverse a transaction.
func ReversalSubject(transaction string) string { return "reversal " + transaction }

func reversalRule(r store.Reader, name string, c Reversal) (fsm.Rule, error) {
	if c.Force || c.Draft.Day == 0 || len(c.Postings) > 0 {
		return fsm.Rule{}, fsm.ErrNoTask
	}
	return fsm.Rule{Subject: ReversalSubject(c.ID), AsKey: true}, checkDayOpen(r, name, c.Draft.Day)
}

func reverse(ctx *fsm.Context, r Reversal) (reversal Transaction, err error) {
	var done Booked
	r.Draft.Force = r.Force && !legacyOmitsForceOfReversals(ctx)
	err = withPostingContext(ctx, func(c *postingContext) error {
		done, err = c.reverse(&r)
		return err
	})
	if err != nil {
		return Transaction{}, err
	}
	f, err := FindEntry(ctx, ctx.Actor.Tenant, done.ID)
	reversal = resultOf(ctx, &f)
	reversal.Repeated = done.Repeated
	return reversal, err
}

func (c *postingContext) reverse(r *Reversal) (Booked, error) {
	f, err := FindEntry(c.ctx, c.ledger, r.ID)
	if err != nil {
		return Booked{}, err
	}
	d, original := &r.Draft, TransactionOf(c.ctx, &f)
	if _, used := ByReference(c.ctx, c.ledger, d.Reference.Text); used {
		return c.book(d, ledger.Transaction{}) // This returns the earlier result, or a reference conflict.
	}
	if original.ReversedBy != "" {
		return Booked{}, ErrReversed.With(field("id"), fsm.Text("reversedBy", original.ReversedBy))
	}
	if isBankTransaction(c.ctx, &f) {
		return Booked{}, ErrHasLine.With(field("id"))
	}
	if cmp.Or(d.Day, d.Offset.today(c.ctx)) < original.Day {
		return Booked{}, invalid("date", "must not be before that of the original, "+original.Day.String())
	}
	return c.giveBack(r, &original, f.Entry.Index+1)
}
