package payment

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Reversal is what a rail has taken back of one payment, as far as it has told. It
// only ever learns, so the order in which facts come does not matter.
type Reversal struct {
	Tenant   string        `cbor:"1,keyasint"`
	Rail     string        `cbor:"2,keyasint"`
	External string        `cbor:"3,keyasint"`
	Currency string        `cbor:"4,keyasint"`
	Refunded ledger.Amount `cbor:"5,keyasint,omitempty"` // all refunds together, the failed ones included
	Disputes []Dispute     `cbor:"6,keyasint,omitempty"`
	// Ordered is Refunded with all that was ordered here since. The rail counts that too,
	// so nothing is taken twice.
	Ordered ledger.Amount `cbor:"7,keyasint,omitempty"`
	// Own is the part of Ordered that was ordered here. All that version 1 has stored counts as such.
	Own    ledger.Amount  `cbor:"8,keyasint,omitempty" since:"2"`
	Failed []FailedRefund `cbor:"9,keyasint,omitempty" since:"2"`
	// Stated is the sum in the rail's newest event, which leaves out what had failed by StatedAt.
	Stated   ledger.Amount `cbor:"10,keyasint,omitempty" since:"2"`
	StatedAt store.Time    `cbor:"11,keyasint,omitempty" since:"2"`
	// Through is the time up to which Refunded includes all refunds. Times are by the rail's clock.
	Through store.Time `cbor:"12,keyasint,omitempty" since:"2"`
	// Counted is the time up to which Ordered includes refunds that were made at the rail, or zero.
	Counted store.Time `cbor:"13,keyasint,omitempty" since:"2"`
}

// Dispute is money that a payer's bank has called back.
type Dispute struct {
	ID         string        `cbor:"1,keyasint"`
	Amount     ledger.Amount `cbor:"2,keyasint"`
	Reinstated bool          `cbor:"3,keyasint,omitempty"` // the appliance has it again
	// Lost is the part of a reinstated dispute that stays with the payer.
	Lost ledger.Amount `cbor:"4,keyasint,omitempty" since:"3"`
}

// addsUp tells that only a reinstated dispute has a lost part, and that it is no more than the whole.
func (d Dispute) addsUp() bool {
	return d.Lost == 0 || d.Reinstated && d.Lost > 0 && d.Lost <= d.Amount
}

// reinstate learns what a later statement of the dispute says has come back. The lost part never
// grows, so a statement that arrives late takes nothing from the wallet again.
func (d *Dispute) reinstate(stated Dispute) {
	lost := min(stated.Lost, d.Amount)
	if d.Reinstated {
		lost = min(lost, d.Lost)
	}
	d.Reinstated = true
	d.Lost = lost
}

var reversals = store.NewTable("payment.reversals", (*Reversal).key)

func (r *Reversal) key() store.Pair[externalID, store.Text] {
	return store.PairOf(externalOf(r.Tenant, r.Rail, r.External), store.Text(r.Currency))
}

// owed is what the customer owes of it now.
func (r *Reversal) owed() ledger.Amount {
	sum := max(r.refunded(), r.Ordered)
	for _, d := range r.Disputes {
		if !d.Reinstated {
			sum += d.Amount
		}
		sum += d.Lost
	}
	return sum
}

// Taken is the input of TakeBack: all that was refunded of a payment so far, refunds
// that have failed, or one dispute.
type Taken struct {
	Tenant   string        `cbor:"1,keyasint"`
	Rail     string        `cbor:"2,keyasint"`
	External string        `cbor:"3,keyasint"` // of the payment
	Currency string        `cbor:"4,keyasint"`
	Refunded ledger.Amount `cbor:"5,keyasint,omitempty"`
	Dispute  Dispute       `cbor:"6,keyasint,omitempty"`
	// At is when the rail has stated Refunded. That leaves out failed refunds, unless it is Gross.
	At     store.Time     `cbor:"7,keyasint,omitempty" since:"2"`
	Gross  bool           `cbor:"8,keyasint,omitempty" since:"2"`
	Failed []FailedRefund `cbor:"9,keyasint,omitempty" since:"2"`
}

// maxDisputes is more than one payment ever has.
const maxDisputes = 100

// TakeBack takes out of a wallet what a rail has taken back and the wallet still
// has, and gives it back when the rail does. The balance may fall below zero.
var TakeBack = fsm.Command[Taken, Credit]{
	Name: "payment.take_back/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ledger.ErrTooLarge, ErrUnanswered},
	Words: fsm.Words{Act: "take back the receipt {External} of {Tenant}", Group: "money"},
}

func takeBack(ctx *fsm.Context, c Taken) (Credit, error) {
	if !statesFacts(ctx, c.Tenant) {
		return Credit{}, fsm.ErrNotPermitted
	}
	if min(c.Refunded, c.Dispute.Amount) < 0 || max(c.Refunded, c.Dispute.Amount) > ledger.MaxAmount {
		return Credit{}, ledger.ErrTooLarge
	}
	if !c.Dispute.addsUp() {
		return Credit{}, ledger.ErrTooLarge
	}
	r := Reversal{Tenant: c.Tenant, Rail: c.Rail, External: c.External, Currency: c.Currency}
	if known, ok := reversals.Get(ctx, r.key()); ok {
		r = known
	}
	waits, err := r.learnFailures(ctx, &c)
	if err != nil {
		return Credit{}, err
	}
	if !r.learn(&c) {
		return Credit{}, ledger.ErrTooLarge
	}
	reversals.Put(ctx, r)
	p, ok := Find(ctx, c.Tenant, c.Rail, c.External)
	if !ok || p.Currency != c.Currency {
		if u, known := unmatched.Get(ctx, externalOf(c.Tenant, c.Rail, c.External)); known {
			u.follow(ctx, r.owed())
		}
		return Credit{Reason: NoCheckout}, nil
	}
	p, transaction, err := p.followReversal(ctx)
	if waits {
		return Credit{Payment: p.ID, Transaction: transaction, Reason: RefundFailed}, err
	}
	return Credit{Payment: p.ID, Transaction: transaction, Repeated: transaction == ""}, err
}

// learn adds what is new. A reinstatement implies that the money had been taken.
func (r *Reversal) learn(c *Taken) bool {
	r.learnSum(c)
	if c.Dispute.ID == "" {
		return true
	}
	disputes := slices.Clone(r.Disputes) // rows share no memory
	at := slices.IndexFunc(disputes, func(d Dispute) bool { return d.ID == c.Dispute.ID })
	if at < 0 {
		disputes = append(disputes, c.Dispute)
	} else if c.Dispute.Reinstated {
		disputes[at].reinstate(c.Dispute)
	}
	r.Disputes = disputes
	return len(disputes) <= maxDisputes
}

// followReversal brings a wallet to what the rail has taken back of a payment, and
// returns the transaction if that takes one. Facts may be older than the credit.
// Refunds take no more than the payment has credited.
func (p Payment) followReversal(ctx *fsm.Context) (_ Payment, transaction string, err error) {
	r := p.reversal(ctx)
	owed := r.owed()
	if !legacyTakesBackMoreThanCredited(ctx) { // version 1 has credited some currencies in the rail's unit
		owed -= max(max(r.refunded(), r.Ordered)-p.Amount, 0)
	}
	switch change := owed - p.In.TakenBack; {
	case change > 0:
		transaction, err = p.move(ctx, reversing(p.Rail), wallet.Transfer{From: p.Wallet, Amount: change}, "refund_issued")
	case change < 0 && legacyRefusesClosedWallets(ctx) && closed(ctx, &p) && wallet.Balance(ctx, p.Wallet) > change:
		r := Receipt{External: p.External, Amount: -change, Currency: p.Currency}
		setAside(ctx, p.Tenant, p.Rail, &r, Credit{Payment: p.ID, Reason: WalletClosed})
		return p, "", nil
	case change < 0:
		again := crediting(p.Rail)
		again.Uncounted = true
		transaction, err = p.move(ctx, again, wallet.Transfer{To: p.Wallet, Amount: -change}, "deposit_received")
	}
	if err != nil || transaction == "" {
		return p, "", err
	}
	p.hasGoneBack(ctx, owed)
	return p, transaction, nil
}

// reversal is what went back of a payment.
func (p *Payment) reversal(ctx *fsm.Context) Reversal {
	r := Reversal{Tenant: p.Tenant, Rail: p.Rail, External: p.External, Currency: p.Currency}
	if known, ok := reversals.Get(ctx, r.key()); ok {
		return known
	}
	return r
}

// hasGoneBack counts so much of a payment as gone back, in all.
func (p *Payment) hasGoneBack(ctx *fsm.Context, amount ledger.Amount) {
	total(ctx, p, 0, amount-p.In.TakenBack)
	p.In.TakenBack, p.Status = amount, Credited
	if p.In.TakenBack >= p.Amount {
		p.Status = Reversed
	}
	payments.Put(ctx, *p)
}

// move moves money of a payment that was credited before, and tells its owner.
func (p *Payment) move(ctx *fsm.Context, op *wallet.Operation, t wallet.Transfer, notice string) (transaction string, err error) {
	t.Booking.Module = p.In.Booking.Module
	done, err := wallet.Move(ctx, op, &t)
	if err != nil {
		return "", err
	}
	transaction = cmp.Or(done.Out, done.In)
	notify(ctx, p, notice, transaction, t.Amount)
	return transaction, nil
}

// reversing takes money out of a wallet that the rail has taken back.
func reversing(rail string) *wallet.Operation {
	return &wallet.Operation{
		Kind: "refund", Action: "refund_issued", Event: "wallet.refunded", Uncounted: true, Overdraft: true,
		Payer: wallet.Side{Missing: wallet.ErrNotFound, Fact: true, Unstoppable: true}, Payee: wallet.Side{System: ledger.Funding, Rail: rail},
		Public: []ledger.Member{ledger.Text("provider", rail)},
	}
}
