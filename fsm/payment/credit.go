package payment

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Receipt is money that has come or left: a fact that a rail has stated.
type Receipt struct {
	External  string        `cbor:"1,keyasint"`           // the rail's own id of it, for good
	Checkout  store.ID      `cbor:"2,keyasint,omitempty"` // it is for, or a refund that has failed, or
	Reference string        `cbor:"3,keyasint,omitempty"` // as FindReference has found it
	Amount    ledger.Amount `cbor:"4,keyasint"`
	Currency  string        `cbor:"5,keyasint"`
	Debit     bool          `cbor:"6,keyasint,omitempty"`  // it has left
	Reversal  bool          `cbor:"7,keyasint,omitempty"`  // it undoes one of the other direction
	Payout    string        `cbor:"8,keyasint,omitempty"`  // that it names, see PayoutByDigits
	Reason    string        `cbor:"9,keyasint,omitempty"`  // of a return, encrypted
	PartOf    string        `cbor:"10,keyasint,omitempty"` // the id of an entry that has several
	Account   string        `cbor:"11,keyasint,omitempty"` // number of the account of ours that it names
	// Transactions are those of its ids that are the reference of a transaction in its ledger.
	Transactions []string `cbor:"12,keyasint,omitempty" since:"3"`
}

// Receipts is the input of CreditReceipts: lines of a statement, or one event.
type Receipts struct {
	Tenant string    `cbor:"1,keyasint"`
	Rail   string    `cbor:"2,keyasint"`
	Rows   []Receipt `cbor:"3,keyasint"`
}

// Credits has a verdict for each receipt, in order.
type Credits struct {
	Rows []Credit `cbor:"1,keyasint"`

	Followed Followed `cbor:"2,keyasint,omitempty" since:"5"`
}

// Credit is what became of a receipt: a transaction, or why a person has to look.
type Credit struct {
	Payment     store.ID `cbor:"1,keyasint,omitempty"`
	Transaction string   `cbor:"2,keyasint,omitempty"`
	Repeated    bool     `cbor:"3,keyasint,omitempty"` // it was credited before
	Reason      string   `cbor:"4,keyasint,omitempty"`
	Ended       bool     `cbor:"5,keyasint,omitempty"` // it had a reason, but waits no more
	// Line is the id under which a line of RecordLines waits.
	Line     string `cbor:"6,keyasint,omitempty" since:"2"`
	Suspense bool   `cbor:"7,keyasint,omitempty" since:"2"` // it was booked for no customer
	// Twice says that a known line was also booked under the reference that it has now.
	Twice bool `cbor:"8,keyasint,omitempty" since:"2"`
	// Cancels is the id of a failed payout's debit that waited until this credit came.
	Cancels string `cbor:"9,keyasint,omitempty" since:"6"`
}

// Why a receipt is not credited.
const (
	NoCheckout    = "no_checkout"
	PaidBefore    = "already_paid" // by other money
	OtherAmount   = "amount_mismatch"
	OtherCurrency = "currency_mismatch"
	WalletClosed  = "wallet_closed"
	OtherFacts    = "used_before" // the same external id came with other facts
	RefundFailed  = "refund_failed"
	NoPayout      = "no_payout"      // of a debit
	OtherState    = "state_mismatch" // of its payout, such as one that was returned before
	NoReturn      = "not_a_return"   // a credit names a payout, and the bank does not say that it came back
	NoPartner     = "no_partner"
	NoAccount     = "no_account"
	Doubtful      = "maybe_repeat" // it may be a second mention of money that counts already
	Recalled      = "recalled"     // a debit that waits as well has taken it back
	BatchTotal    = "batch_total"  // its parts may come in another file

	// SeveralPayees is for a credit whose texts have two references. It exists since version 3.
	SeveralPayees = "several_payees"
)

// CreditReceipts books each receipt for the checkout, payout, partner or account that it names, once,
// whatever comes again. What fits none waits for a person.
var CreditReceipts = fsm.Command[Receipts, Credits]{
	Name: "payment.credit/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ledger.ErrUnfounded, ErrUnanswered},
	Words: fsm.Words{Title: "Incoming payments", Act: "import {receipts:Rows} for {Tenant}{lineSums:Rows}", Group: "money"},
}

func creditReceipts(ctx *fsm.Context, c Receipts) (done Credits, err error) {
	ctx.AttributeToBank()
	if !statesFacts(ctx, c.Tenant) || len(c.Rows) > MaxBatch {
		return Credits{}, fsm.ErrNotPermitted
	}
	done.Rows = make([]Credit, len(c.Rows))
	for i := range c.Rows {
		r := &c.Rows[i]
		credit, err := match(ctx, c.Tenant, c.Rail, r)
		if err != nil {
			return Credits{}, err
		}
		if credit.Reason != "" {
			setAside(ctx, c.Tenant, c.Rail, r, credit)
		} else if !credit.Repeated {
			endWait(ctx, externalOf(c.Tenant, c.Rail, r.External), r.Amount, r.Currency) // it may have come too early once
		}
		done.Rows[i] = credit
	}
	return done, nil
}

// statesFacts tells that who acts may say what has happened outside: a rail, whose
// signature the door has checked, or an operator with a statement.
func statesFacts(ctx *fsm.Context, tenant string) bool {
	return ctx.Actor.Kind == fsm.Operator || ctx.Actor.Kind == fsm.Service && ctx.Actor.Tenant == tenant
}

// matchCheckout credits a new receipt to its checkout, or says why not.
func matchCheckout(ctx *fsm.Context, tenant, rail string, r *Receipt) (Credit, error) {
	p, ok := payments.Get(ctx, r.Checkout)
	if r.Reference != "" {
		p, ok = byReference.Get(ctx, store.Text(r.Reference))
	}
	reason := ""
	switch {
	case ok && p.Tenant == tenant && p.Direction == Back && p.Rail == rail:
		return p.hasFailed()
	case !ok || p.Tenant != tenant || p.Direction != In || p.Rail != rail:
		return Credit{Reason: NoCheckout}, nil
	case p.External != "":
		reason = PaidBefore
	case r.Currency != p.Currency:
		reason = OtherCurrency
	case r.Amount != p.Amount:
		reason = OtherAmount
	case closed(ctx, &p):
		reason = WalletClosed
	}
	if reason != "" {
		return Credit{Payment: p.ID, Reason: reason}, nil
	}
	credited, err := p.credit(ctx, r.External)
	if ledger.ErrTooLarge.Is(err) {
		return Credit{Payment: p.ID, Reason: ledger.ErrTooLarge.Code}, nil
	}
	return Credit{Payment: p.ID, Transaction: credited.Transaction}, err
}

func closed(ctx *fsm.Context, p *Payment) bool {
	w, _ := wallet.Get(ctx, p.Tenant, p.Wallet)
	return w.Status == wallet.Closed
}

// credit brings the money of a checkout into its wallet. A frozen one gets it too:
// it is there, and belongs to the customer.
func (p Payment) credit(ctx *fsm.Context, external string) (Payment, error) {
	done, err := wallet.Move(ctx, crediting(p.Rail), &wallet.Transfer{To: p.Wallet, Amount: p.Amount, Booking: p.In.Booking})
	if err != nil {
		return p, err
	}
	p.ended(ctx, Credited)
	p.External, p.Transaction = external, done.In
	payments.Put(ctx, p)
	total(ctx, &p, p.Amount, 0)
	dropLine(ctx, externalOf(p.Tenant, p.Rail, external))
	if p.Rail == Bank {
		traceToPayment(ctx, p.Tenant, external)
	}
	notify(ctx, &p, "deposit_received", done.In, p.Amount)
	p, _, err = p.followReversal(ctx)
	return p, err
}

func notify(ctx *fsm.Context, p *Payment, kind, transaction string, amount ledger.Amount) {
	outbox.Notify(ctx, outbox.Notice{User: p.Owner, Kind: kind, Ref: transaction, Amount: int64(amount), Currency: p.Currency})
}

// crediting is how money comes into a wallet over a rail.
func crediting(rail string) *wallet.Operation {
	return &wallet.Operation{
		Kind: "deposit", Action: "deposit", Event: "wallet.deposit",
		Payer: wallet.Side{System: ledger.Funding, Rail: rail}, Payee: wallet.Side{Missing: wallet.ErrNotFound},
		Public: []ledger.Member{ledger.Text("provider", rail)},
	}
}
