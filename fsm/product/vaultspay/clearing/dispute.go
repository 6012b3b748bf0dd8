package clearing

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/serial"
	"coffer/store"
)

// Dispute is a holder's claim against a cleared payment.
type Dispute struct {
	Number      uint64        `cbor:"1,keyasint"`
	Tenant      string        `cbor:"2,keyasint"`
	Payment     uint64        `cbor:"3,keyasint"` // number of its record
	UUID        string        `cbor:"4,keyasint"` // of the same
	Card        uint64        `cbor:"5,keyasint"`
	Holder      uint64        `cbor:"6,keyasint"`
	User        store.ID      `cbor:"7,keyasint"`
	Reason      string        `cbor:"8,keyasint"`
	Amount      ledger.Amount `cbor:"9,keyasint"`
	Currency    string        `cbor:"10,keyasint"`
	Description string        `cbor:"11,keyasint"` // encrypted
	Status      DisputeStatus `cbor:"12,keyasint"`
	OpenedBy    string        `cbor:"13,keyasint"` // id of the credential
	DecidedBy   string        `cbor:"14,keyasint,omitempty"`
	Remarks     string        `cbor:"15,keyasint,omitempty"` // of the last decision, encrypted
	Credit      uint64        `cbor:"16,keyasint,omitempty"` // record of the money that it has moved
	CreatedAt   store.Time    `cbor:"17,keyasint"`
	UpdatedAt   store.Time    `cbor:"18,keyasint"`
	Claimed     ledger.Amount `cbor:"19,keyasint,omitempty" since:"2"` // Amount as it was, once refunds have lowered that
}

// Disputes numbers disputes. Its lists are by tenant.
const Disputes serial.Kind = "dispute"

// DisputeEvent names in "dispute" one that was opened or decided, and its "status" then.
const DisputeEvent = "clearing.dispute_changed"

// disputable is for how long a payment can be disputed.
const disputable = 120 * store.Day

var (
	disputes  = store.NewTable("clearing.disputes", func(d *Dispute) serial.Key { return serial.KeyOf(d.Tenant, d.Number) })
	byPayment = store.AddUnique(disputes, "payment", func(d *Dispute) (store.Uint64, bool) { return store.Uint64(d.Payment), true })
	undecided = store.AddIndex(disputes, "undecided", func(d *Dispute) (store.ID, bool) { return d.User, outcomes[d.Status] != nil })
)

// DisputeOf returns a dispute of a tenant.
func DisputeOf(r store.Reader, tenant string, number uint64) (Dispute, bool) {
	return disputes.Get(r, serial.KeyOf(tenant, number))
}

// Claim is the input of OpenDispute.
type Claim struct {
	Payment     uint64        `cbor:"1,keyasint"`
	Reason      string        `cbor:"2,keyasint"`
	Amount      ledger.Amount `cbor:"3,keyasint,omitempty"` // 0 for all that is cleared and not refunded
	Description string        `cbor:"4,keyasint"`           // encrypted
}

// Rejections of a claim.
var (
	ErrIndisputable = fsm.Reject(fsm.Conflict, "payment_not_disputable") // says "why"
	ErrOverClaim    = fsm.Reject(fsm.Invalid, "dispute_above_payment")
)

// OpenDispute records a claim, once for each payment. It moves no money.
var OpenDispute = fsm.Command[Claim, Dispute]{
	Name: "clearing.open_dispute/1", Rejects: fsm.Rejections{account.ErrNoTransaction, ErrIndisputable, ErrOverClaim},
}

func openDispute(ctx *fsm.Context, c Claim) (Dispute, error) {
	t, found := account.TransactionOf(ctx, ctx.Actor.Tenant, c.Payment)
	_, disputed := byPayment.Get(ctx, store.Uint64(c.Payment))
	paid := t.Card.Captured.Less(t.Card.Refunded).Billed
	switch {
	case !found:
		return Dispute{}, account.ErrNoTransaction
	case paid == 0:
		return Dispute{}, ErrIndisputable.With(fsm.Text("why", "is no cleared card payment, or is refunded"))
	case t.At.Add(disputable) < ctx.Now:
		return Dispute{}, ErrIndisputable.With(fsm.Text("why", "is older than 120 days"))
	case disputed:
		return Dispute{}, ErrIndisputable.With(fsm.Text("why", "is disputed already"))
	case c.Amount < 0 || c.Amount > paid:
		return Dispute{}, ErrOverClaim
	}
	card := withCard(ctx, t).card
	d := Dispute{
		Number: Disputes.NextUnused(ctx), Tenant: t.Tenant, Payment: t.Number, UUID: t.UUID(), Card: card.Number, Holder: card.Holder, User: card.User,
		Reason: c.Reason, Amount: cmp.Or(c.Amount, paid), Currency: t.Currency, Description: c.Description, OpenedBy: ctx.Actor.ID, CreatedAt: ctx.Now,
	}
	Disputes.In(d.Tenant).Add(ctx, d.Number)
	d.become(ctx, Open)
	return d, nil
}

func (d *Dispute) become(ctx *fsm.Context, s DisputeStatus) {
	d.Status, d.UpdatedAt = s, ctx.Now
	disputes.Put(ctx, *d)
	outbox.Publish(ctx, outbox.Event{Kind: DisputeEvent, Tenant: d.Tenant, Users: []store.ID{d.User},
		Facts: []fsm.Detail{fsm.Number("dispute", int64(d.Number)), fsm.Text("status", string(s))}})
}

// keepDisputant refuses to delete a holder whose dispute has not ended.
func keepDisputant(ctx *fsm.Context, h holder.Holder) error {
	for range undecided.Keys(ctx, h.User, nil) {
		return holder.ErrInUse
	}
	return nil
}
