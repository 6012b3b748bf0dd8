package book

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/store"
)

// Rejections of statement lines.
var (
	ErrLineEnded    = fsm.Reject(fsm.Conflict, "line_ended")
	ErrLineMismatch = fsm.Reject(fsm.Invalid, "line_mismatch")
	ErrHasLine      = fsm.Reject(fsm.Conflict, "transaction_has_line")
)

// LineBooking is the input of BookLine. It has either an existing transaction, or postings, payouts or both.
type LineBooking struct {
	Line        store.ID  `cbor:"1,keyasint"`
	Transaction string    `cbor:"2,keyasint,omitempty"`
	Postings    []Posting `cbor:"3,keyasint,omitempty"`
	Texts       Texts     `cbor:"4,keyasint,omitempty"`
	Force       bool      `cbor:"5,keyasint,omitempty"`
	Offset      Offset    `cbor:"6,keyasint,omitempty"`
	// Payouts lists the payouts that the line pays, or the one payout that it returns. NoPayout states
	// that the line belongs to no payout.
	Payouts  []payment.Share `cbor:"7,keyasint,omitempty" since:"4"`
	NoPayout bool            `cbor:"8,keyasint,omitempty" since:"4"`

	// Cut divides the line into pieces: one for each of Transactions, and one for all Postings together. Any remainder of
	// the line stays unmatched.
	Cut          bool     `cbor:"9,keyasint,omitempty" since:"5"`
	Transactions []string `cbor:"10,keyasint,omitempty" since:"5"`
	// OtherLines lists further lines to match to Transaction. The transaction must move the sum of all the lines.
	OtherLines []store.ID `cbor:"11,keyasint,omitempty" since:"5"`
	// Payer, if set, is the encrypted bank account to which the line's credit is returned. Nothing is posted in that
	// case. See payment.Clear.
	Payer string `cbor:"12,keyasint,omitempty" since:"5"`
}

// BookLine resolves an unmatched statement line. It posts a new transaction for the line, or matches the line to a
// transaction that has no line yet, or to the payouts that the line pays.
var BookLine = fsm.Command[LineBooking, ListedLine]{
	Name: "book.book_line/1", Since: bankVersion, Rejects: fsm.Rejections{
		ErrReadOnly, ErrNoBank, ErrNoLine, ErrLineEnded, payment.ErrLineScreened, ErrLineMismatch, ErrNoTransaction, ErrHasLine,
		payment.ErrNoPayout, payment.ErrMayBePayout, ErrBeyondLine, ErrLineUndone, payment.ErrRetired,
		ErrNoAccount, ledger.ErrCurrency, ledger.ErrFunds, ledger.ErrFrozen, ledger.ErrClosed, ledger.ErrTooLarge, ledger.ErrCeiling,
	},
	Words: fsm.Words{
		RequestTitle: "Booking of a statement line",
		Act:          "book {ledgerLine:Line} in the ledger {ledger:Ledger}{lineBooking:Postings}",
		Button:       "Book {sum}",
		Warning:      "The line is booked on the bank’s date. If that date is in a closed period, it is booked on the first open day.",
		Group:        "money",
		Variant:      fsm.VariantOf(func(in LineBooking) string { return in.way() }),
		Variants: map[string]fsm.Words{
			"return": {
				RequestTitle: "Return of a credit",
				Act:          "return the money of {ledgerLine:Line} in the ledger {ledger:Ledger}",
				Button:       "Return {sum}",
				Done:         "Approved the return of {sum}",
				Warning:      "The money leaves with the next payout file, to the bank account that the request names.",
			},
			"match": {RequestTitle: "Match of a statement line", Button: "Match {sum}", Warning: "A match books nothing. A match with payouts marks them as paid, and cannot be undone."},
		},
	},
	Guard: fsm.Guard[LineBooking]{
		Roles: []string{identity.Treasurer},
		Staff: bookingRule,
	},
}

func (c *LineBooking) way() string {
	switch {
	case c.Payer != "":
		return "return"
	case len(c.Postings) == 0:
		return "match"
	}
	return "post"
}

func bookingRule(r store.Reader, name string, c LineBooking) (fsm.Rule, error) {
	if c.Force {
		return fsm.Rule{}, fsm.ErrNoTask
	}
	stated, _ := payment.LineInLedger(r, name, c.Line)
	u, _ := payment.FindUnmatched(r, stated.Tenant, payment.Bank, stated.External)
	rule, err := payment.LineRule(r, name, u)
	rule.AsKey = true
	return rule, err
}

func bookLine(ctx *fsm.Context, c LineBooking) (ListedLine, error) {
	name, err := writableBankLedger(ctx)
	if err != nil {
		return ListedLine{}, err
	}
	w, err := c.findWaiting(ctx, name, c.Line)
	if err != nil {
		return ListedLine{}, err
	}
	payment.NoteNoPayout(ctx, c.NoPayout)
	ctx.Evidence = fsm.StatedByBank
	// If the line is a recall, free the money that it withholds first, because the booking may have to debit that money.
	w.row.EndRecall(ctx)
	if err := w.book(ctx, &c); err != nil {
		return ListedLine{}, err
	}
	payment.FollowRecalls(ctx, w.line.Tenant, w.line.External)
	return FindLine(ctx, name, c.Line)
}

// waitingLine is an unmatched statement line that BookLine is booking.
type waitingLine struct {
	bank Bank
	line payment.Line
	row  payment.Unmatched
}

func (c *LineBooking) findWaiting(ctx *fsm.Context, name string, id store.ID) (waitingLine, error) {
	listed, err := FindLine(ctx, name, id)
	if err != nil {
		return waitingLine{}, err
	}
	if listed.State.Status != payment.LineWaiting {
		return waitingLine{}, ErrLineEnded.With(field("id"), fsm.Text("lineStatus", string(listed.State.Status)))
	}
	w := waitingLine{line: listed.Stated(ctx)}
	w.bank, _ = banks.Get(ctx, store.Text(listed.Tenant))
	w.row, _ = payment.FindUnmatched(ctx, listed.Tenant, payment.Bank, w.line.External)
	w.row.NoteRecall(ctx)
	as := payment.AsCredit
	if c.Payer != "" {
		as = payment.AsReturn
	}
	if w.row.Held(ctx, as) {
		return waitingLine{}, payment.ErrLineScreened.With(field("id"))
	}
	if w.row.Undone && !isByStaff(ctx) {
		return waitingLine{}, ErrLineUndone.With(field("id"))
	}
	if c.Payer == "" && w.row.MustGoBack(ctx) {
		return waitingLine{}, ErrLineMismatch.With(field("id"), fsm.Text("reason", "went back to its payer before a restore, and can only be returned again"))
	}
	return w, nil
}

func (w *waitingLine) book(ctx *fsm.Context, c *LineBooking) error {
	switch {
	case c.Payer != "":
		return asMismatch(w.row.Return(ctx, c.Payer))
	case c.Cut:
		return w.bookPieces(ctx, c)
	case len(c.OtherLines) > 0:
		return w.matchTogether(ctx, c)
	}
	named, err := w.namedPayouts(ctx, c)
	if err != nil {
		return err
	}
	if len(named) > 0 && len(c.Postings) == 0 {
		if w.row.Debit || len(named) > 1 {
			return w.line.Pay(ctx, c.Payouts)
		}
		if named[0].Status != payment.Settled {
			return w.line.Attach(ctx, named[0].ID)
		}
		bound, _ := w.bank.In(w.line.Currency)
		c.Postings = []Posting{{Debit: ledger.NameOf(ctx, bound.ID), Credit: ledger.NameOf(ctx, named[0].Wallet), Amount: w.line.Amount}}
	}
	var transaction string
	if len(c.Postings) > 0 {
		transaction, err = w.post(ctx, c, named)
	} else {
		transaction, err = w.match(ctx, c)
	}
	if err == nil {
		w.row.NoteCredited(ctx, transaction)
		w.row.Posted(ctx, transaction)
	}
	return err
}

func (w *waitingLine) mismatch(r store.Reader, member string) error {
	reason := "cannot fit, because no account is bound in " + w.line.Currency
	if bound, found := w.bank.In(w.line.Currency); found {
		reason = fmt.Sprintf("must change the balance of %s by %d", ledger.NameOf(r, bound.ID), w.line.Amount)
	}
	return ErrLineMismatch.With(field(member), fsm.Text("reason", reason))
}

func (w *waitingLine) match(ctx *fsm.Context, c *LineBooking) (transaction string, err error) {
	const member = "transactionId"
	f, err := FindEntry(ctx, w.bank.Ledger(), c.Transaction)
	if err != nil {
		return "", ErrNoTransaction.With(field(member))
	}
	if HasLineAt(ctx, w.bank.Tenant, f.Entry.Index+1) {
		return "", ErrHasLine.With(field(member))
	}
	if !w.bank.Moves(f.Legs, w.line.Amount, w.line.Currency) {
		return "", w.mismatch(ctx, member)
	}
	if deposit, found := w.bank.depositForTransfer(ctx, &w.line, f.TransactionID()); found {
		return "", bookedAsDepositError(member, &deposit)
	}
	noteMatched(ctx, &f, true)
	if payment.NamedIn(&f) != "" {
		return f.TransactionID(), nil
	}
	for _, leg := range f.Legs {
		if err := w.checkNotPayout(ctx, c, leg.Account, leg.Net); err != nil {
			return "", err
		}
	}
	return f.TransactionID(), nil
}

func (w *waitingLine) post(ctx *fsm.Context, c *LineBooking, named []payment.Payment) (transaction string, err error) {
	bound, found := w.bank.In(w.line.Currency)
	if !found || netDebit(c.Postings, ledger.NameOf(ctx, bound.ID)) != w.line.Amount {
		return "", w.mismatch(ctx, "postings")
	}
	if err := w.checkTransferIsNew(ctx, c.Postings); err != nil {
		return "", err
	}
	ended, err := w.payoutsEndedBy(ctx, c, named)
	if err != nil {
		return "", err
	}
	if err := w.checkWithinLine(ctx, c.Postings, ended); err != nil {
		return "", err
	}
	t := ledger.Transaction{Private: []ledger.Member{ledger.Text(lineMember, string(c.Line))}}
	subject := w.row.ID
	var holds []ledger.Hold
	if w.row.Debit && len(ended) > 0 {
		subject = ended[0].ID
		t.Private = append(t.Private, ledger.Text(holdMember, string(ended[0].Out.Hold)))
		holds, err = takeHolds(ctx, ended)
		if err != nil {
			return "", err
		}
	}
	defer screening.Cite(ctx, subject)()
	d := Draft{Postings: c.Postings, Day: valueDay(ctx, &w.line, c.Offset), Texts: c.Texts, Force: c.Force, Offset: c.Offset}
	done, err := postFor(ctx, &w.line, &d, t)
	if err != nil {
		return "", err
	}
	for _, hold := range holds {
		recordCapture(ctx, hold, done.ID)
	}
	for i := range ended {
		if err := w.followFee(ctx, &ended[i], c.Postings, done.Day); err != nil {
			return "", err
		}
		ended[i].EndBy(ctx, &w.row, done.ID)
	}
	if len(named) == 1 {
		w.row.Payment = named[0].ID
	}
	if len(ended) == 0 {
		w.setPrecedent(ctx, c.Postings)
	}
	return done.ID, nil
}

func takeHolds(ctx *fsm.Context, payouts []payment.Payment) (holds []ledger.Hold, err error) {
	for i := range payouts {
		hold, err := takeHold(ctx, &payouts[i])
		if err != nil {
			return nil, err
		}
		holds = append(holds, hold)
	}
	return holds, nil
}

// netDebit returns the sum that the postings debit to an account, less the sum that they credit to it. The caller must
// pass at most MaxPostings postings.
func netDebit(postings []Posting, account string) (net ledger.Amount) {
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
