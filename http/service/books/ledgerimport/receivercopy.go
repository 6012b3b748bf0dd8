package ledgerimport

import (
	"errors"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

// hasHold finds a hold by its reference, or by its id if the file is a copy of this very ledger.
func (f *sorting) hasHold(h *Hold) (known bool, fault Fault) {
	id := book.HoldByReference(f.view, f.ledger.Name, h.Reference)
	if id == "" {
		id = store.ID(h.ID)
	}
	has, err := book.FindHold(f.view, f.ledger.Name, id)
	if err != nil {
		return false, Fault{}
	}
	placed := Posting{Debit: ledger.NameOf(f.view, has.Account), Credit: ledger.NameOf(f.view, has.Credit), Amount: has.Amount}
	if placed != h.Posting || has.Taken != h.Captured || has.ExpiresAt != h.ExpiresAt {
		fault = faultOf("the hold %q has other accounts, amounts or another expiry in the ledger, as %s, and an import changes no hold: import into a new ledger", h.Reference, has.ID)
	}
	return true, fault
}

// hold gives the reference the same facts as the ledger API does, so that the application can repeat its request.
func (d Receiver) hold(c *api.Call, name string, h *Hold) (book.CopiedHold, error) {
	texts := books.Texts{Description: h.Description, Metadata: h.Metadata}.Encode()
	stored, errSeal := texts.Stored(c, d.Personal, name, books.OfHolds)
	facts := []any{h.Posting, int64(h.ExpiresAt)}
	if stored.Sealed != "" {
		facts = append(facts, texts)
	}
	reference, errHash := books.Reference(c, d.Personal, h.Reference, facts...)
	return book.CopiedHold{
		Posting: book.Posting{Debit: h.Debit, Credit: h.Credit, Amount: h.Amount}, Taken: h.Captured, ExpiresAt: h.ExpiresAt, Reference: reference, Texts: stored,
	}, errors.Join(errSeal, errHash)
}

// closePeriod closes the ledger through a day, unless it is closed that far already.
func (d Receiver) closePeriod(c *api.Call, name string, through ledger.Day) (Outcome, error) {
	var l book.Ledger
	var closed ledger.Day
	err := c.Read(func(v *store.View) (err error) {
		l, err = book.Writable(v, name)
		closed = ledger.LockOf(v, name).Through
		return err
	})
	if err != nil || closed >= through {
		return Outcome{}, err
	}
	offset, err := books.OffsetAt(l.Zone, c.Time())
	if err != nil {
		return Outcome{}, err
	}
	_, err = book.ClosePeriod.Submit(c, d.Proposer, book.Closing{Ledger: name, Through: through, Offset: offset})
	refusal, _ := fsm.AsRejection(err)
	switch {
	case approval.ErrPending.Is(err) && c.DryRun(): // The request for this very import may be among them.
		return Outcome{Closings: 1}, nil
	case approval.ErrPending.Is(err), book.ErrFuture.Is(err):
		return Outcome{Faults: []Fault{{Reason: reasonOf(refusal), Rule: refusal.Code}}}, nil
	}
	return Outcome{Closings: 1}, err
}
