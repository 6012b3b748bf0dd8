package ledger

import (
	"cmp"
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/books"
	"coffer/store"
)

func (a *area) lineRoutes() []api.Route {
	return []api.Route{
		api.Get("/bank/lines", a.bankLines, api.Spec{
			Summary: "List the lines of the bank's statements in the order of their import", Operation: "listBankLines",
			Version: book.BankVersion, Rejections: fsm.Rejections{book.ErrNoBank},
		}),
		api.Get("/bank/lines/{id}", a.bankLine, api.Spec{
			Summary: "Show a line of a statement", Operation: "getBankLine", Version: book.BankVersion, Rejections: fsm.Rejections{book.ErrNoBank, book.ErrNoLine},
		}),
		api.Post("/bank/lines/{id}/book", a.bookLine, api.Spec{
			Summary: "Post a line that waits, or match it with a transaction", Operation: "bookBankLine",
			Description: "Either must move the bound account by the line's amount. Postings take the bank's day, or the nearest open one. " +
				"If the line names a payout, postings that take its amount from its account settle it. Those that credit that account return it " +
				"if the bank calls the line a return. With payoutIds, the line settles or returns those payouts whatever it names.",
			Scope: book.BookLines, Version: book.BankVersion, Rejections: book.BookLine.Rejects,
		}),
	}
}

type bankLineView struct {
	ID            store.ID           `json:"id"`
	BankReference string             `json:"bankReference" doc:"With a suffix such as #2 or ~17 if several lines have it"`
	Date          string             `json:"date" doc:"On which the bank has booked it"`
	Amount        ledger.Amount      `json:"amount" doc:"Below zero for a debit"`
	Currency      string             `json:"currency"`
	Party         otherParty         `json:"party" doc:"The payer of a credit, or the payee of a debit"`
	Text          string             `json:"text"`
	EndToEnd      string             `json:"endToEndId" doc:"Given by whoever has ordered the payment, so two payers may use the same"`
	Creditor      string             `json:"creditorAccount" doc:"At the bank, if its file names one. It may be a virtual IBAN"`
	Account       *string            `json:"account" doc:"Of the ledger: the one that its transaction has credited, or debited for a debit. Null if there are several"`
	Status        payment.LineStatus `json:"status" validate:"oneof=waiting booked dismissed"`
	Reason        *string            `json:"reason" doc:"Why it is not booked"`
	Transaction   *string            `json:"transactionId"`
	Payout        *string            `json:"payoutId" doc:"That it names"`
}

type otherParty struct {
	Name    string `json:"name"`
	Account string `json:"account"`
}

func (l bankLineView) size() int { return len(l.Text) }

func showBankLine(v *store.View, l *book.ListedLine, people *personal.Reader) bankLineView {
	stated := l.Stated(v)
	decrypted := personal.Value[payment.Details](people, stated.Details)
	payout, _ := payment.LedgerPayout(v, l.State.Payout) // This API does not show the return of a rejected credit as a payout.
	reason := l.State.Reason
	if reason == payment.WalletClosed {
		reason = ledger.ErrClosed.Code
	}
	// If the archive cannot be read, the line is shown without its account.
	postings, _ := postingsAt(v, l.Ledger, l.State.Transaction)
	return bankLineView{
		EndToEnd: decrypted.EndToEnd, Creditor: decrypted.Creditor, Account: accountOf(v, l, postings),
		ID: stated.ID(), BankReference: stated.External, Date: l.Day.String(), Amount: l.Amount, Currency: l.Currency,
		Party: otherParty{Name: decrypted.Name, Account: decrypted.Account}, Text: decrypted.Text,
		Status: l.State.Status, Reason: orNull(reason), Transaction: orNull(l.State.Transaction), Payout: orNull(string(payout.ID)),
	}
}

// postingsAt returns the postings of a transaction, and none for an empty or unknown id.
func postingsAt(v *store.View, name, transaction string) (postings []book.Posting, err error) {
	defer store.CatchArchiveError(&err)
	if transaction == "" {
		return nil, nil
	}
	f, err := book.FindEntry(v, name, transaction)
	if err != nil {
		return nil, err
	}
	return book.TransactionOf(v, &f).Postings, nil
}

// accountOf returns the account on the other side of the postings that move the bound account in the
// line's direction. It returns nil if there is no such account, or more than one.
func accountOf(v *store.View, l *book.ListedLine, postings []book.Posting) *string {
	bank, _ := book.BankOf(v, l.Ledger) // A ledger with lines has a bank account.
	bound, _ := bank.In(l.Currency)
	name, only := ledger.NameOf(v, bound.ID), ""
	for _, p := range postings {
		bankSide, otherSide := p.Debit, p.Credit
		if l.Amount < 0 {
			bankSide, otherSide = otherSide, bankSide
		}
		if bankSide != name {
			continue
		}
		if only != "" && only != otherSide {
			return nil
		}
		only = otherSide
	}
	return orNull(only)
}

type bankLinesRequest struct {
	Status payment.LineStatus `query:"status" validate:"omitempty,oneof=waiting booked dismissed"`
	ordered
	paging
}

type bankLineList struct {
	Items []bankLineView `json:"items"`
	Next  api.Cursor     `json:"nextCursor,omitzero"`
}

func (a *area) bankLines(c *api.Call, in bankLinesRequest) (out bankLineList, err error) {
	err = readBound(c, func(v *store.View, l book.Ledger) error {
		people := a.Personal.In(v)
		rows := book.BankLines(in.order(), v, l.Name, in.Status, in.Cursor.Store())
		out.Items, out.Next = page(c, in.paging, rows, storeCursor, func(line book.ListedLine) (bankLineView, bool) {
			return showBankLine(v, &line, people), true
		})
		return nil
	})
	return out, err
}

type bankLineID struct {
	ID store.ID `path:"id" validate:"max=200"`
}

func (a *area) bankLine(c *api.Call, in bankLineID) (out bankLineView, err error) {
	err = readBound(c, func(v *store.View, l book.Ledger) error {
		line, err := book.FindLine(v, l.Name, in.ID)
		if err == nil {
			out = showBankLine(v, &line, a.Personal.In(v))
		}
		return err
	})
	return out, err
}

type bookLineRequest struct {
	bankLineID
	Postings    []posting  `json:"postings,omitempty" validate:"max=128"`
	Transaction string     `json:"transactionId,omitempty" validate:"max=200" doc:"Of a transaction that has no line, in place of postings"`
	Force       bool       `json:"force,omitempty" doc:"Lets the postings pass overdrafts, ceilings and freezes, as a recall may need"`
	Payouts     []store.ID `json:"payoutIds,omitempty" validate:"max=5000,dive,max=200" doc:"That the line pays, or the one that it returns, or those whose ACH returns it credits. Without postings they must add up to the line, less the charges of a debit. Each then gets a line of its own, and the charges wait as one more"`
	NoPayout    bool       `json:"noPayout,omitempty" doc:"Says that the line neither pays nor returns a payout, though it may look so"`
	described
}

// Check requires either a transaction, or else postings, payouts or both.
func (r *bookLineRequest) Check() *api.Violation {
	hasTexts := r.Description != "" || len(r.Metadata) > 0
	describesPostings := r.Postings != nil || r.Force || hasTexts
	excludesPayouts := r.Transaction != "" || r.NoPayout
	switch {
	case r.Transaction != "" && describesPostings:
		return &api.Violation{Field: "transactionId", Reason: "cannot be sent together with postings, force, description or metadata"}
	case len(r.Payouts) > 0 && excludesPayouts:
		return &api.Violation{Field: "payoutIds", Reason: "cannot be sent together with transactionId or noPayout"}
	case len(r.Payouts) > 0 && len(r.Postings) == 0 && hasTexts:
		return &api.Violation{Field: "postings", Reason: "must have at least 1 item if description or metadata is given"}
	case r.Transaction == "" && len(r.Postings)+len(r.Payouts) == 0:
		return &api.Violation{Field: "postings", Reason: "must have at least 1 item, unless transactionId or payoutIds is given"}
	}
	return cmp.Or(checkExact(r.Postings...), r.annotated.Check())
}

func (a *area) bookLine(c *api.Call, in bookLineRequest) (bankLineView, error) {
	offset, errZone := a.offset(c)
	sealed, errSeal := a.seal(c, books.OfTransactions, in.texts())
	hashes, errHashes := a.Personal.Hashes(c)
	if err := cmp.Or(errZone, errSeal, errHashes); err != nil {
		return bankLineView{}, err
	}
	booking := book.LineBooking{
		Line: in.ID, Transaction: in.Transaction, Postings: postingsOf(in.Postings), Texts: sealed, Force: in.Force, Offset: offset, NoPayout: in.NoPayout,
	}
	for _, id := range in.Payouts {
		booking.Payouts = append(booking.Payouts, bankimport.ShareOf(hashes, id))
	}
	// Read the line before submitting, because this node may not have applied the booking yet when its outcome
	// arrives. A rejection by this read is ignored: only the command knows about frozen writes and idempotency keys.
	out, errRead := a.previewBooking(c, &booking)
	if _, refused := fsm.AsRejection(errRead); errRead != nil && !refused {
		return bankLineView{}, errRead
	}
	line, err := book.BookLine.Submit(c, a.Proposer, booking)
	if err != nil {
		return bankLineView{}, err
	}
	if errRead != nil { // The line was imported between the read and the command.
		return a.bookedLine(c, in.ID)
	}
	out.Status = line.State.Status
	out.Reason = orNull(line.State.Reason)
	out.Transaction = orNull(line.State.Transaction)
	return out, nil
}

// bookedLine reads a line that the request has just booked. The booking is committed, so a failed read is reported as
// api.ErrOutcomeUnknown: the client must not conclude that nothing has changed.
func (a *area) bookedLine(c *api.Call, id store.ID) (out bankLineView, err error) {
	err = a.readAgain(c, func(v *store.View, l book.Ledger) error {
		line, err := book.FindLine(v, l.Name, id)
		if err == nil {
			out = showBankLine(v, &line, a.Personal.In(v))
		}
		return err
	})
	if err != nil {
		return out, fmt.Errorf("%w: read the booked line: %s", api.ErrOutcomeUnknown, err.Error())
	}
	return out, nil
}

// previewBooking shows a line with the account and the payout that a booking would give it.
func (a *area) previewBooking(c *api.Call, booking *book.LineBooking) (out bankLineView, err error) {
	err = readBound(c, func(v *store.View, l book.Ledger) error {
		line, err := book.FindLine(v, l.Name, booking.Line)
		if err != nil {
			return err
		}
		out = showBankLine(v, &line, a.Personal.In(v))
		postings := booking.Postings
		if booking.Transaction != "" {
			// The error is ignored here, because the command itself rejects a transaction that cannot be read.
			postings, _ = postingsAt(v, l.Name, booking.Transaction)
		}
		out.Account = accountOf(v, &line, postings)
		if len(booking.Payouts) != 1 {
			return nil
		}
		p, err := book.FindPayout(v, l.Name, booking.Payouts[0].Payout)
		out.Payout = orNull(string(p.State.ID))
		if len(postings) == 0 {
			out.Account = &p.Debit
		}
		return err
	})
	return out, err
}
