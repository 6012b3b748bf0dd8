package book

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/store"
)

// Rejections of lines.
var (
	ErrLineEnded    = fsm.Reject(fsm.Conflict, "line_ended")
	ErrLineMismatch = fsm.Reject(fsm.Invalid, "line_mismatch")
	ErrHasLine      = fsm.Reject(fsm.Conflict, "transaction_has_line")
)

// LineBooking is the input of BookLine. It has postings or a transaction.
type LineBooking struct {
	Line        store.ID  `cbor:"1,keyasint"`
	Transaction string    `cbor:"2,keyasint,omitempty"`
	Postings    []Posting `cbor:"3,keyasint,omitempty"`
	Texts       Texts     `cbor:"4,keyasint,omitempty"`
	Force       bool      `cbor:"5,keyasint,omitempty"`
	Offset      Offset    `cbor:"6,keyasint,omitempty"`
}

// BookLine ends the wait of a line, by a new transaction or by one that has no line yet.
var BookLine = fsm.Command[LineBooking, ListedLine]{Name: "book.book_line/1", Since: BankVersion, Rejects: fsm.Rejections{
	ErrReadOnly, ErrNoBank, ErrNoLine, ErrLineEnded, payment.ErrLineScreened, ErrLineMismatch, ErrNoTransaction, ErrHasLine,
	ErrNoAccount, ledger.ErrCurrency, ledger.ErrFunds, ledger.ErrFrozen, ledger.ErrClosed, ledger.ErrTooLarge, ledger.ErrCeiling,
}}

func bookLine(ctx *fsm.Context, c LineBooking) (ListedLine, error) {
	b, err := banking(ctx)
	if err != nil {
		return ListedLine{}, err
	}
	listed, err := FindLine(ctx, b.Ledger, c.Line)
	if err != nil {
		return ListedLine{}, err
	}
	if listed.State.Status != payment.LineWaiting {
		return ListedLine{}, ErrLineEnded.With(field("id"), fsm.Text("lineStatus", string(listed.State.Status)))
	}
	w := waitingLine{bank: b, line: listed.Stated(ctx)}
	w.row, _ = payment.FindUnmatched(ctx, b.Ledger, payment.Bank, w.line.External)
	if w.row.Held(ctx, payment.AsCredit) {
		return ListedLine{}, payment.ErrLineScreened.With(field("id"))
	}
	var transaction string
	if len(c.Postings) > 0 {
		transaction, err = w.post(ctx, &c)
	} else {
		transaction, err = w.match(ctx, c.Transaction)
	}
	if err != nil {
		return ListedLine{}, err
	}
	w.row.Posted(ctx, transaction)
	return FindLine(ctx, b.Ledger, c.Line)
}

// waitingLine is a line that is being booked.
type waitingLine struct {
	bank Bank
	line payment.Line
	row  payment.Unmatched
}

func (w *waitingLine) mismatch(r store.Reader, member string) error {
	reason := "cannot fit, because no account is bound in " + w.line.Currency
	if bound, found := w.bank.In(w.line.Currency); found {
		reason = fmt.Sprintf("must change the balance of %s by %d", ledger.NameOf(r, bound.ID), w.line.Amount)
	}
	return ErrLineMismatch.With(field(member), fsm.Text("reason", reason))
}

func (w *waitingLine) match(r store.Reader, id string) (transaction string, err error) {
	const member = "transactionId"
	f, err := FindEntry(r, w.bank.Ledger, id)
	if err != nil {
		return "", ErrNoTransaction.With(field(member))
	}
	if _, hasLine := LineOfEntry(r, f.Entry.Index+1); hasLine {
		return "", ErrHasLine.With(field(member))
	}
	if !w.bank.isMovedBy(f.Legs, &w.line) {
		return "", w.mismatch(r, member)
	}
	return f.TransactionID(), nil
}

func (w *waitingLine) post(ctx *fsm.Context, c *LineBooking) (transaction string, err error) {
	bound, found := w.bank.In(w.line.Currency)
	if !found || debitsOf(c.Postings, ledger.NameOf(ctx, bound.ID)) != w.line.Amount {
		return "", w.mismatch(ctx, "postings")
	}
	t := ledger.Transaction{Private: []ledger.Member{ledger.Text(lineMember, string(c.Line))}}
	p, endsPayout := w.payoutEndedBy(ctx, c.Postings)
	captures := endsPayout && w.row.Debit
	subject := w.row.ID
	var hold ledger.Hold
	if captures {
		subject = p.ID
		t.Private = append(t.Private, ledger.Text(holdMember, string(p.Out.Hold)))
		hold, err = takeHold(ctx, &p)
		if err != nil {
			return "", err
		}
	}
	defer screening.Cite(ctx, subject)()
	d := Draft{Postings: c.Postings, Day: valueDay(ctx, &w.line, c.Offset), Texts: c.Texts, Force: c.Force, Offset: c.Offset}
	done, err := postIn(ctx, w.bank.Ledger, &d, t)
	if err != nil {
		return "", err
	}
	if captures {
		recordHold(ctx, HoldCaptured, hold, ledger.HeightOf(done.ID))
	}
	if endsPayout {
		p.EndBy(ctx, &w.row, done.ID)
	}
	return done.ID, nil
}

// payoutEndedBy returns the payout that the line names, if the postings stand for its debit or its return. That ends one
// for which the bank has kept charges, or whose account is closed. A mere fee that names a payout does not end it.
func (w *waitingLine) payoutEndedBy(r store.Reader, postings []Posting) (payment.Payment, bool) {
	p, named := payment.LedgerPayout(r, w.row.Payment)
	if !named {
		return p, false
	}
	taken := debitsOf(postings, ledger.NameOf(r, p.Wallet))
	if w.row.Debit {
		return p, p.Status == payment.Submitted && taken >= p.Amount
	}
	return p, p.Status == payment.Settled && (taken < 0 || w.row.Reason == payment.WalletClosed)
}

// debitsOf is what at most MaxPostings postings debit an account, less what they credit it.
func debitsOf(postings []Posting, account string) (net ledger.Amount) {
	for _, p := range postings {
		if p.Debit == account {
			net += p.Amount
		}
		if p.Credit == account {
			net -= p.Amount
		}
	}
	return net
}
