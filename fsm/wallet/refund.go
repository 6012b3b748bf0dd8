package wallet

import (
	"cmp"
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/screening"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// Rejections of refunds.
var (
	ErrNoTransaction = fsm.Reject(fsm.NotFound, "tx_not_found")
	ErrNotRefundable = fsm.Reject(fsm.Invalid, "tx_type_not_refundable")
	ErrRefunded      = fsm.Reject(fsm.Conflict, "tx_already_refunded")
	ErrRefundExceeds = fsm.Reject(fsm.Invalid, "refund_exceeds_original")
)

// givenBack is how much of a movement went back, in all.
type givenBack struct {
	Height uint64        `cbor:"1,keyasint"` // of the movement's chain entry
	Amount ledger.Amount `cbor:"2,keyasint"`
	Final  bool          `cbor:"3,keyasint,omitempty"` // an administrator has decided on it, once and for all
}

// Refund is a movement that gives money of an earlier one back. The chain has its
// facts.
type Refund struct {
	Transaction store.ID   `cbor:"1,keyasint"` // as the wallet knows it whose transaction was named
	Tenant      string     `cbor:"2,keyasint"`
	At          store.Time `cbor:"3,keyasint"`
}

// RefundDay is what a tenant's refunds of one day (UTC) come to.
type RefundDay struct {
	Tenant string        `cbor:"1,keyasint"`
	Day    store.Time    `cbor:"2,keyasint"`
	Count  int64         `cbor:"3,keyasint"`
	Amount ledger.Amount `cbor:"4,keyasint"` // in KZT, of KZT wallets
}

type tenantTime = store.Pair[store.Text, store.Newest]

var (
	givenBacks      = store.NewTable("wallet.given_back", func(g *givenBack) store.Uint64 { return store.Uint64(g.Height) })
	refunds         = store.NewTable("wallet.refunds", func(f *Refund) store.ID { return f.Transaction })
	refundsByTenant = store.AddIndex(refunds, "created", func(f *Refund) (tenantTime, bool) {
		return store.PairOf(store.Text(f.Tenant), store.Newest(f.At)), true
	})
	refundDays = store.NewTable("wallet.refund_days", func(d *RefundDay) tenantTime {
		return store.PairOf(store.Text(d.Tenant), store.Newest(d.Day))
	})
)

// RefundedOf is how much of a movement was given back so far.
func RefundedOf(r store.Reader, m *ledger.Movement) ledger.Amount {
	sum, _ := givenBacks.Get(r, store.Uint64(m.Height))
	return sum.Amount
}

// RefundsOf visits the refunds of a tenant, newest first.
func RefundsOf(r store.Reader, tenant string, after store.Cursor) iter.Seq2[store.Cursor, Refund] {
	return refundsByTenant.Scan(r, store.Text(tenant), after)
}

// RefundDaysOf visits the days on which a tenant had refunds, newest first.
func RefundDaysOf(r store.Reader, tenant string) iter.Seq2[store.Cursor, RefundDay] {
	return refundDays.Scan(r, store.Text(tenant), nil)
}

// OriginalOf is the transaction that a refund gives back, as the same wallet knows
// it.
func OriginalOf(m *ledger.Movement) string {
	return ledger.SiblingOf(m.PublicText("originalTransactionId"), 1-m.Leg) // who was paid pays
}

// refunding sends money back the way it came, whatever has become of the wallet that had paid.
var refunding = Operation{
	Kind: "refund", Action: "refund_issued", Event: "wallet.refunded", Uncounted: true,
	Payer: Side{Missing: ErrNoTransaction, Inactive: ErrInactive, Notice: "refund_issued"},
	Payee: Side{Missing: ErrNoTransaction, Inactive: ErrInactive, Fact: true, Notice: "refund_issued"},
}

// Refunded is a refund that has happened, as the wallet sees it whose transaction was
// named.
type Refunded struct {
	Transaction string        `cbor:"1,keyasint"` // of the refund
	Original    string        `cbor:"2,keyasint"`
	Owner       store.ID      `cbor:"3,keyasint"`
	Wallet      store.ID      `cbor:"4,keyasint"`
	Currency    string        `cbor:"5,keyasint"`
	Amount      ledger.Amount `cbor:"6,keyasint"`
	Left        ledger.Amount `cbor:"7,keyasint"` // that can still be given back
	Balance     ledger.Amount `cbor:"8,keyasint"`
	Entry       string        `cbor:"9,keyasint"`
}

// CardCharge is the kind of the chain entries by which cards pay, and ChargeID the member
// of theirs, and of their refunds, that names the charge.
const (
	CardCharge = "mask-charge"
	ChargeID   = "chargeId"
)

// GiveBack sends money of a movement back on behalf of the user who has got it, or all
// that is left for an amount of 0.
func GiveBack(ctx *fsm.Context, by store.ID, m *ledger.Movement, c Transfer) (Refunded, error) {
	op := refunding
	op.By = by
	return giveBack(ctx, op, m, c)
}

// giveBack sends money of a movement back, or all that is left for an amount of 0: in
// all never more than was paid. Fees stay.
func giveBack(ctx *fsm.Context, op Operation, m *ledger.Movement, c Transfer) (Refunded, error) {
	sum, _ := givenBacks.Get(ctx, store.Uint64(m.Height))
	way := Return{Deposit: m.ID, Rail: ledger.RailOf(m.Legs[0].Account), Left: ledger.Amount(m.Amount) - sum.Amount}
	if err := Returning.Fire(ctx, &way); err != nil {
		return Refunded{}, err
	}
	left := fsm.Field{Name: "not refunded so far", Value: money.Text(way.Left, m.Currency)}
	ctx.NoteObject(fsm.Object{Kind: fsm.TransactionKind, ID: m.ID, Fields: []fsm.Field{left}})
	if way.Left <= 0 {
		return Refunded{}, ErrRefunded
	}
	if c.Amount = cmp.Or(c.Amount, way.Left); c.Amount > way.Left {
		return Refunded{}, ErrRefundExceeds
	}
	payer := 0 // the first wallet of the movement
	c.From, c.To = m.Legs[1].Account, m.Legs[0].Account
	if ledger.IsSystem(c.From) && op.Payer.System == "" { // the payee had no wallet then
		payee := store.ID(ledger.RailOf(c.From))
		if screening.Stops(ctx, payee) { // What waits for them is theirs.
			return Refunded{}, ErrInactive
		}
		c.From, op.Payer = PlaceOf(ctx, payee, m.Currency, op.Payer)
	}
	if ledger.IsSystem(c.To) {
		payer, c.To, op.Payee = 1, "", Side{System: ledger.Funding, Rail: way.Rail}
	}
	op.Public = append(op.Public, ledger.Text("originalTransactionId", m.Sibling(payer)))
	if id := m.PublicText(ChargeID); id != "" {
		op.Public = append(op.Public, ledger.Text(ChargeID, id))
	}
	done, err := Move(ctx, &op, &c)
	if err != nil {
		return Refunded{}, err
	}
	sum.Height, sum.Amount = m.Height, sum.Amount+c.Amount
	givenBacks.Put(ctx, sum)
	freeAllowance(ctx, m, &c)
	w, _ := wallets.Get(ctx, m.Account)
	out := Refunded{Transaction: done.Out, Original: m.ID, Owner: w.Owner, Wallet: w.ID, Currency: done.Currency,
		Amount: done.Amount, Left: way.Left - c.Amount, Balance: done.FromBalance, Entry: done.Entry}
	if m.Leg == 0 { // it paid then and is paid now
		out.Transaction, out.Balance = done.In, done.ToBalance
	}
	refund := Refund{Transaction: store.ID(out.Transaction), Tenant: w.Tenant, At: ctx.Now}
	refunds.Put(ctx, refund)
	countRefund(ctx, &refund, 1, done.Amount, done.Currency)
	way.Refund, way.Amount = refund.Transaction, done.Amount
	return out, Returned.Fire(ctx, way)
}

// freeAllowance lets who has paid a charge or a transfer send the refunded amount again in the
// month of the payment. Cards and donations do that in their own domains.
func freeAllowance(ctx *fsm.Context, m *ledger.Movement, back *Transfer) {
	if legacyCountsRefundedPayments(ctx) || back.Booking.Exempt || m.Kind != transferring.Kind && m.Kind != charging.Kind {
		return
	}
	if payer, ok := wallets.Get(ctx, m.Legs[0].Account); ok {
		limits.TakeBack(ctx, payer.Owner, m.At, limits.CapAmount(ctx, int64(back.Amount), m.Currency))
	}
}

// GiveBackFrom gives money of a movement back that one of the tenant's own accounts
// holds. The operation says which, and what the refund is about.
func GiveBackFrom(ctx *fsm.Context, op Operation, m *ledger.Movement, c Transfer) (Refunded, error) {
	return giveBack(ctx, op, m, c)
}

// countRefund adds a refund to its day, or takes it out again.
func countRefund(ctx *fsm.Context, f *Refund, count int64, amount ledger.Amount, currency string) {
	day := f.At.Day()
	d, _ := refundDays.Get(ctx, store.PairOf(store.Text(f.Tenant), store.Newest(day)))
	d.Tenant, d.Day, d.Count = f.Tenant, day, d.Count+count
	if currency == limits.CapCurrency {
		d.Amount = saturate(d.Amount, amount)
	}
	refundDays.Put(ctx, d)
}

// ChargeRefund is the input of RefundCharge. The charge is named in one of two ways.
type ChargeRefund struct {
	Transaction string        `cbor:"1,keyasint,omitempty"` // as the merchant knows it
	Reference   string        `cbor:"2,keyasint,omitempty"`
	Amount      ledger.Amount `cbor:"3,keyasint,omitempty"` // 0 for what is left
	Currency    string        `cbor:"4,keyasint,omitempty"`
	Booking     Booking       `cbor:"5,keyasint"`
}

// RefundCharge gives a customer money of a charge back, by the acting merchant key. A
// merchant may do so in parts.
var RefundCharge = fsm.Command[ChargeRefund, Refunded]{
	Name: "wallet.refund_charge/1",
	Rejects: fsm.Rejections{ErrNoTransaction, ErrRefunded, ErrRefundExceeds, ErrInactive, ledger.ErrInsufficient, ledger.ErrCurrency,
		ledger.ErrTooLarge, identity.ErrScopeMissing},
}

func refundCharge(ctx *fsm.Context, c ChargeRefund) (Refunded, error) {
	k, err := identity.AuthorizeKey(ctx, ctx.Actor, ScopeRefund, ctx.Now)
	if err != nil {
		return Refunded{}, err
	}
	m, ok := ChargeOf(ctx, k.For, c.Transaction, c.Reference)
	if !ok {
		return Refunded{}, ErrNoTransaction
	}
	op := refunding
	op.By, op.Private = k.Owner, []ledger.Member{ledger.Text("merchantKeyId", string(k.ID))}
	return giveBack(ctx, op, &m, Transfer{Amount: c.Amount, Currency: c.Currency, Booking: c.Booking})
}
