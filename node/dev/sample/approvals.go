package sample

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/service/books"
	"coffer/store"
)

// requestApprovals has the employees ask for a goodwill credit, a reversal and the end of a freeze, as the console's forms do.
func (c *company) requestApprovals() error {
	maya, omar := Employees[0], Employees[1]
	complainant, frozen := c.buyers[2], c.buyers[3]
	mistaken := c.sales[len(c.sales)-1]
	frozen.available = 0
	mistaken.buyer.available = 0 // A second order of the same amount would make the reversal look like a repeat.
	return inTurn(
		func() error { return c.requestGoodwill(maya, complainant) },
		func() error { return c.requestReversal(omar, mistaken) },
		func() error {
			return c.setStatus(maya, frozen, ledger.Frozen, frozen.name+" has reported a lost phone")
		},
		func() error {
			return c.setStatus(omar, frozen, 0, frozen.name+" has found the phone, and has changed the password")
		},
	)
}

func (c *company) requestGoodwill(by Employee, to *customer) error {
	const note = "Goodwill credit for a late delivery"
	draft, err := c.draft(note, book.Posting{Debit: feesAccount, Credit: to.account, Amount: 15_00})
	if err != nil {
		return err
	}
	return c.request(by, clerk.TaskOf(Ledger, book.Post, draft), note)
}

func (c *company) requestReversal(by Employee, o *order) error {
	note := fmt.Sprintf("Order %d was placed by mistake", o.number)
	var postings []book.Posting
	for _, p := range o.postings() {
		postings = append(postings, book.Posting{Debit: p.Credit, Credit: p.Debit, Amount: ledger.Amount(p.Amount)})
	}
	draft, err := c.draft(note, postings...)
	if err != nil {
		return err
	}
	return c.request(by, clerk.TaskOf(Ledger, book.Reverse, book.Reversal{ID: o.id, Draft: draft}), note)
}

// setStatus freezes an account, which counts at once, or asks to end its freeze.
func (c *company) setStatus(by Employee, of *customer, status ledger.Flags, note string) error {
	change := book.Change{Name: of.account, SetStatus: true, Status: status}
	return c.request(by, clerk.TaskOf(Ledger, book.ChangeAccount, change), note)
}

// draft returns a transaction with today's value date.
func (c *company) draft(description string, postings ...book.Posting) (book.Draft, error) {
	texts, err := books.Texts{Description: description}.Stored(c.ctx, c.Personal, Ledger, books.OfTransactions)
	return book.Draft{Postings: postings, Day: ledger.DayOf(store.TimeOf(c.clock.Now())), Texts: texts}, err
}

func (c *company) request(by Employee, task clerk.Task, note string) error {
	actor, err := c.SignIn(c.ctx, by)
	if err != nil {
		return err
	}
	key, err := c.Personal.Of(c.ctx, "")
	if err != nil {
		return err
	}
	task.Note = key.Seal(note)
	_, err = clerk.Do.Submit(fsm.NewCaller(c.ctx, fsm.Origin{Actor: actor}), c.Proposer, task)
	return err
}
