package ledger

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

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

const linesDescription = "Unless a line may repeat another one, the import applies the first of these rules that fits:\n\n" +
	"1. A line that names a payout settles or returns it. A line with the sum of a batch is split into one line for each payout, without " +
	"party and text.\n" +
	"2. A line whose bank reference or end-to-end id is the reference of a transaction is matched with it, and nothing is posted. The " +
	"transaction must have the line's amount, must have no line yet, and must not be reversed.\n" +
	"3. A line whose party is another of the ledger's bank accounts is one side of a transfer. It is matched with the transaction that you " +
	"have posted between the two asset accounts. Without one, it waits with the reason own_transfer until the other bank's line arrives, and " +
	"Coffer then posts one transaction for both.\n" +
	"4. A credit with a deposit reference, or to a virtual account number, goes to that account whatever its limits, unless the account is " +
	"closed or has another currency.\n" +
	"5. Any other line is unmatched, and has the status waiting until it is booked or dismissed. Staff can reopen a dismissed line, and undo a booked one.\n\n" +
	"The reason is other_bank_account if the line names a payout of another of the ledger's bank accounts. " +
	"The reason is maybe_own_transfer if a credit has a deposit reference and no payer's account, and may be your own transfer: within ten days, " +
	"another of the ledger's bank accounts has a line with that amount and reference. " +
	"The reason is conflicting_rules if the line names two transactions, or if it has an account's deposit reference but names a " +
	"transaction that does not credit that account. The reason is maybe_repeat in these cases too:\n\n" +
	"* The line has a deposit reference, but you may have posted its money already.\n" +
	"* Only the payer's end-to-end id names the transaction, which is older than the first statement. Its money may be in the opening " +
	"balance.\n" +
	"* The ledger is a copy, and the old ledger has statement lines of this day or a later one.\n" +
	"* The transaction that the line names is in an archive that is not mounted.\n" +
	"* A later file supplies the deposit reference of an unmatched line, but you have meanwhile posted the same amount on the asset account " +
	"that mirrors the bank.\n\n" +
	"Unless you give a line's transaction a description, it is described by the line's party and text."

const bookLineDescription = "The postings, or the transaction, must change the asset account that mirrors the bank by the line's amount. Postings take the bank's " +
	"booking day, or the nearest open day. A key without the scope write can book no more than the amount " +
	"of the line, or of the payouts that the line settles or returns.\n\n" +
	"With payoutIds, the line settles or returns those payouts, whatever it names. Book the line of a payout as follows:\n\n" +
	"* **The debit of one or several payouts, without their ids:** payoutIds alone. A line with a sum is dismissed with the reason split, " +
	"and each payout gets a booked line of its own. Include payouts that a CSV of outcomes has already settled, or that have failed since. " +
	"If the bank has debited a rejected payout and credited it again, and the credit is unmatched too, dismiss both lines instead.\n" +
	"* **Such a debit with charges of up to half of the sum:** payoutIds alone. The charges become an unmatched line of their own.\n" +
	"* **Such a debit with any other amount:** payoutIds, and postings that take each payout's amount from its account.\n" +
	"* **A debit that names its payout, with charges:** postings that take the payout's amount from its account.\n" +
	"* **A return less charges, or to a closed account:** postings that give the money back, once the payout's debit is booked.\n" +
	"* **A return that the bank does not mark as one, or that is at most half of the payout:** payoutIds, and also postings unless the line " +
	"has the payout's amount.\n" +
	"* **The credit of one or several ACH returns:** payoutIds alone, which must add up to the line. Nothing is posted for a payout that " +
	"has come back already.\n" +
	"* **A return without the id, which a CSV of outcomes has booked:** payoutIds alone. Nothing is posted.\n" +
	"* **A charge or its refund:** postings. The payout stays as it is.\n\n" +
	"Postings that would charge or refund a payout again are refused with line_may_be_payout. If the line is other money, add noPayout."

// bookingRejections lacks payment.ErrRetired, which refuses only the return of a credit. This API does not offer that.
var bookingRejections = slices.DeleteFunc(slices.Clone(book.BookLine.Rejects), func(r *fsm.Rejection) bool { return r == payment.ErrRetired })

func (a *area) lineRoutes() []api.Route {
	return []api.Route{
		api.Get("/bank/lines", a.bankLines, api.Spec{
			Summary: "List the lines of the bank's statements in the order of their import", Operation: "listBankLines", Description: linesDescription,
			Rejections: fsm.Rejections{book.ErrNoBank, book.ErrUnknownBank},
		}),
		api.Get("/bank/lines/{id}", a.bankLine, api.Spec{
			Summary: "Show a line of a statement", Operation: "getBankLine", Rejections: fsm.Rejections{book.ErrNoBank, book.ErrNoLine},
		}),
		api.Post("/bank/lines/{id}/book", a.bookLine, api.Spec{
			Summary: "Book an unmatched line, or match it with a transaction", Operation: "bookBankLine",
			Description: bookLineDescription,
			Scope:       book.BookLines, Rejections: bookingRejections,
		}),
	}
}

type bankLineView struct {
	ID            store.ID           `json:"id"`
	BankAccount   string             `json:"bankAccount,omitempty" doc:"On whose statement it is. Absent only in an event from before the upgrade from release 0.5 was finalized, where it is main"`
	BankReference string             `json:"bankReference" doc:"With a suffix such as #2 or ~17 if several lines have it"`
	Date          string             `json:"date" format:"date" doc:"On which the bank has booked it"`
	Amount        ledger.Amount      `json:"amount" doc:"Below zero for a debit"`
	Currency      string             `json:"currency"`
	Party         otherParty         `json:"party" doc:"The payer of a credit, or the payee of a debit"`
	Text          string             `json:"text"`
	EndToEnd      string             `json:"endToEndId" doc:"Given by whoever has ordered the payment, so two payers may use the same"`
	Creditor      string             `json:"creditorAccount" doc:"At the bank, if its file names one. It may be a virtual IBAN"`
	Account       *string            `json:"account" doc:"Of the ledger: the one that its transaction has credited, or debited for a debit. Null if there are several"`
	Status        payment.LineStatus `json:"status" validate:"oneof=waiting booked dismissed"`
	Reason        *string            `json:"reason" doc:"Why the line is not booked. A dismissed line keeps its reason. Never show it to a customer, because it may be screening"`
	Transaction   *string            `json:"transactionId"`
	Payout        *string            `json:"payoutId" doc:"That it names"`
	Recall        *recallView        `json:"recall,omitempty" doc:"Present if the line takes a deposit back, and Coffer has found that deposit or its account. It may arrive with line.updated"`
}

type recallView struct {
	Account     *string `json:"account" doc:"That has received the deposit. Null if none or several have"`
	Line        *string `json:"lineId" doc:"Of the deposit. Null if none or several deposits fit"`
	Transaction *string `json:"transactionId" doc:"Of the deposit. Null unless it is booked"`
}

func showRecall(v *store.View, l *book.ListedLine) *recallView {
	if l.Recall == (payment.RecallTarget{}) {
		return nil
	}
	var view recallView
	if l.Recall.Account != "" {
		view.Account = new(ledger.NameOf(v, l.Recall.Account))
	}
	if deposit, found := payment.LineAt(v, l.Tenant, l.Recall.Credit); found {
		view.Line = new(string(deposit.ID()))
		view.Transaction = orNull(deposit.State(v).Transaction)
	}
	return &view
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
	postings, _ := postingsAt(v, l.Ledger(), l.State.Transaction)
	return bankLineView{
		EndToEnd: decrypted.EndToEnd, Creditor: decrypted.Creditor, Account: accountOf(v, l, postings),
		ID: stated.ID(), BankAccount: payment.BankAccountOf(l.Tenant), BankReference: stated.External, Date: l.Day.String(), Amount: l.Amount, Currency: l.Currency,
		Party: otherParty{Name: decrypted.Name, Account: decrypted.Account}, Text: decrypted.Text,
		Status: l.State.Status, Reason: orNull(reason), Transaction: orNull(l.State.Transaction), Payout: orNull(string(payout.ID)),
		Recall: showRecall(v, l),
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
	bank, _ := book.BankOf(v, l.Tenant) // A ledger with lines has a bank account.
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
	atBankAccount
	ordered
	paging
}

type bankLineList struct {
	Items []bankLineView `json:"items"`
	Next  api.Cursor     `json:"nextCursor,omitzero"`
}

// lines iterates over the lines that match the request.
func (r *bankLinesRequest) lines(v *store.View, l book.Ledger) iter.Seq2[store.Cursor, book.ListedLine] {
	if r.BankAccount == "" {
		return book.BankLines(r.order(), v, l.Name, r.Status, r.Cursor.Store())
	}
	return book.LinesAt(r.order(), v, payment.TenantOf(l.Name, r.BankAccount), r.Status, r.Cursor.Store())
}

func (a *area) bankLines(c *api.Call, in bankLinesRequest) (out bankLineList, err error) {
	err = readBound(c, func(v *store.View, l book.Ledger) error {
		if err := in.checkKnown(v, l); err != nil {
			return err
		}
		people := a.Personal.In(v)
		out.Items, out.Next = page(c, in.paging, in.lines(v, l), storeCursor, func(line book.ListedLine) (bankLineView, bool) {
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
	return cmp.Or(dropZeros(&r.Postings), checkExact(r.Postings...), r.annotated.Check())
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
