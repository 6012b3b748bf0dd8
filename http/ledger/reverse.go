package ledger

import (
	"cmp"

	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

type reverseRequest struct {
	transactionID
	Postings []posting `json:"postings,omitempty" null:"refused" validate:"max=128" doc:"Refunds only these. Each has the debit and the credit of a posting of the original, swapped"`
	dated
	described
	inheriting
	Force bool `json:"force,omitempty" doc:"Passes overdrafts, ceilings and freezes, as a chargeback does"`
}

// Check validates the postings, the date and the metadata. It refuses an empty list of postings, because a program that
// has found nothing to refund must not give back everything.
func (r *reverseRequest) Check() *api.Violation {
	if r.Postings != nil && len(r.Postings) == 0 {
		return &api.Violation{Field: "postings", Reason: "must have at least 1 item; leave the field out to give back all that remains"}
	}
	return cmp.Or(dropZeros(&r.Postings), checkExact(r.Postings...), r.dated.Check(), r.annotated.Check())
}

// facts returns the values that a repeated request with the same reference must match. Fields that a request does not use
// are left out, so that references stored by releases without those fields still match.
func (r *reverseRequest) facts() []any {
	facts := []any{r.ID, r.texts()}
	if len(r.Postings) > 0 {
		facts = append(facts, r.Postings)
	}
	return r.addFact(facts)
}

func (a *area) reverse(c *api.Call, in reverseRequest) (postedTransaction, error) {
	t, err := a.inherit(c, in.inheriting, in.texts(), func(v *store.View, l book.Ledger) (string, error) {
		f, err := book.FindEntry(v, l.Name, in.ID)
		if err != nil {
			return "", err
		}
		return book.TransactionOf(v, &f).Texts, nil
	})
	if err != nil {
		return postedTransaction{}, err
	}
	offset, errZone := a.offset(c)
	sealed, errSeal := a.seal(c, books.OfTransactions, t)
	reference, errHash := books.Reference(c, a.Personal, in.Reference, in.facts()...)
	if err := cmp.Or(errZone, errSeal, errHash); err != nil {
		return postedTransaction{}, err
	}
	reversal := book.Reversal{ID: in.ID, Force: in.Force, Draft: book.Draft{Day: in.day, Reference: reference, Texts: sealed, Offset: offset}}
	if len(in.Postings) > 0 {
		reversal.Postings = postingsOf(in.Postings)
	}
	booked, err := book.Reverse.Submit(c, a.Proposer, reversal)
	return postedTransaction{showTransaction(&booked, t), made{booked.Repeated}}, err
}
