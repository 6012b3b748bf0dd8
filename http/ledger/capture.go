package ledger

import (
	"cmp"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

type captureRequest struct {
	holdID
	Amount   api.Optional[ledger.Amount] `json:"amount,omitzero" null:"refused" validate:"min=1,max=9007199254740991" doc:"All that remains, unless this or postings is given"`
	Postings []posting                   `json:"postings,omitempty" null:"money,unless=amount" validate:"max=128" doc:"Splits the capture. Each posting debits the held account. The hold's credit account gets only what a posting gives it"`
	Also     []posting                   `json:"also,omitempty" validate:"max=127" doc:"Further postings of the same transaction, such as an exchange or the seller's fee. They do not draw on the hold. If they take more from the held account, its overdraft and its freeze apply to the whole capture"`
	Final    *bool                       `json:"final,omitempty" doc:"Frees the rest; true unless given"`
	dated
	described
	inheriting
	screened
}

// Check accepts an amount, postings or neither, but not both.
func (r *captureRequest) Check() *api.Violation {
	if r.Postings != nil && r.Amount.Set {
		return &api.Violation{Field: "postings", Reason: "cannot be sent together with amount: give one of them, not both"}
	}
	if r.Postings != nil && len(r.Postings) == 0 {
		return &api.Violation{Field: "postings", Reason: "must have at least 1 item"}
	}
	if len(r.Postings)+len(r.Also) > book.MaxPostings {
		return &api.Violation{Field: "also", Reason: "must have at most 128 items together with postings"}
	}
	r.Also = slices.DeleteFunc(r.Also, posting.isZero) // The capture itself always moves money.
	return cmp.Or(dropZeros(&r.Postings), checkExact(r.Postings...), checkExact(r.Also...), r.dated.Check(), r.annotated.Check(), r.screened.Check())
}

func (a *area) captureHold(c *api.Call, in captureRequest) (holdView, error) {
	t, err := a.inherit(c, in.inheriting, in.texts(), func(v *store.View, l book.Ledger) (string, error) {
		h, err := book.FindHold(v, l.Name, in.ID)
		if err != nil {
			return "", err
		}
		return book.DescribeHold(v, h).Texts, nil
	})
	if err != nil {
		return holdView{}, err
	}
	offset, errZone := a.offset(c)
	sealed, errSeal := a.seal(c, books.OfTransactions, t)
	capture := book.Capture{
		ID: in.ID, Amount: in.Amount.Value, Postings: postingsOf(in.Postings), Partial: in.Final != nil && !*in.Final, Texts: sealed, Offset: offset, Day: in.day,
		Screening: in.screeningID(),
	}
	facts := []any{in.ID, capture.Amount, in.Postings, capture.Partial, in.texts()}
	// An empty "also" stays out of the hash, so that references stored by releases without this field still match.
	if len(in.Also) > 0 {
		capture.Also = postingsOf(in.Also)
		facts = append(facts, in.Also)
	}
	reference, errHash := books.Reference(c, a.Personal, in.Reference, in.addFact(facts)...)
	if err := cmp.Or(errZone, errSeal, errHash); err != nil {
		return holdView{}, err
	}
	capture.Reference = reference
	h, err := book.CaptureHold.Submit(c, a.Proposer, capture)
	return a.showChanged(c, h, err)
}

// capturesOf returns the transaction ids of a hold's captures. A capture from before version 4 does not store its id, so
// capturesOf looks it up in the hash chain, where the entry may have moved to the archive. If the archive cannot be read, or
// this node does not have the entry yet, it returns nil instead of an error, so that the hold itself stays readable.
func capturesOf(v *store.View, h *book.Hold) (ids []string) {
	if !h.HasCaptures {
		return nil
	}
	var unreadable error
	defer store.CatchArchiveError(&unreadable)
	found := make([]string, len(h.Captures))
	for i, c := range h.Captures {
		found[i] = c.Transaction
		if c.Transaction != "" {
			continue
		}
		if c.Height > ledger.Size(v) { // This node has not applied the capture yet.
			return nil
		}
		f := ledger.FactAt(v, c.Height-1)
		found[i] = f.TransactionID()
	}
	return found
}
