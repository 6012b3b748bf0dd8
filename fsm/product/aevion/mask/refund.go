package mask

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/wallet"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// ErrNoCharge answers a charge that the acting user has not made.
var ErrNoCharge = fsm.Reject(fsm.NotFound, "charge_not_found")

// Refund is the input of RefundCharge.
type Refund struct {
	Charge   store.ID       `cbor:"1,keyasint"`
	Amount   ledger.Amount  `cbor:"2,keyasint,omitempty"` // 0 for what is left
	Currency string         `cbor:"3,keyasint,omitempty"` // as the caller named it
	Booking  wallet.Booking `cbor:"4,keyasint"`
}

// GivenBack is a refund that has happened.
type GivenBack struct {
	Amount      ledger.Amount `cbor:"1,keyasint"`
	Left        ledger.Amount `cbor:"2,keyasint"`           // that can still be refunded
	Transaction string        `cbor:"3,keyasint,omitempty"` // as who refunds knows it; empty if it comes from no wallet
	Entry       string        `cbor:"4,keyasint"`
}

// RefundCharge gives money of a charge back, by who has charged. In all it is never more
// than was paid.
var RefundCharge = fsm.Command[Refund, GivenBack]{
	Name: "card.refund/1",
	Rejects: fsm.Rejections{identity.ErrAuthRequired, ErrNoCharge, wallet.ErrRefundExceeds, wallet.ErrInactive,
		ledger.ErrInsufficient, ledger.ErrCurrency},
	Words: fsm.Words{Title: "Card refund"},
}

func refund(ctx *fsm.Context, in Refund) (GivenBack, error) {
	if ctx.Actor.Kind != fsm.User {
		return GivenBack{}, identity.ErrAuthRequired
	}
	c, number, ok := find(ctx, in.Charge)
	if !ok || string(c.By) != ctx.Actor.ID {
		return GivenBack{}, ErrNoCharge
	}
	left := c.Amount - c.Refunded
	if paid, _ := ledger.FindEntry(ctx, c.Entry); c.Refusal != "" || paid.Erased {
		left = 0
	}
	in.Amount = cmp.Or(in.Amount, left)
	switch {
	case in.Amount == 0 || in.Amount > left:
		return GivenBack{}, wallet.ErrRefundExceeds
	case in.Currency != "" && in.Currency != c.Currency:
		return GivenBack{}, ledger.ErrCurrency.With(fsm.Text("currency", in.Currency), fsm.Text("chargeCurrency", c.Currency))
	}
	out := GivenBack{Amount: in.Amount, Left: left - in.Amount}
	if c.Transaction == "" {
		entry, err := c.takeBack(ctx, number, &in)
		out.Entry = entry
		return out, err
	}
	m, _ := ledger.Find(ctx, c.Transaction)
	done, err := wallet.GiveBack(ctx, c.By, &m, wallet.Transfer{Amount: in.Amount, Booking: in.Booking})
	if err != nil {
		return GivenBack{}, err
	}
	out.Entry = done.Entry
	if payer, _ := ledger.Find(ctx, ledger.SiblingOf(done.Transaction, 0)); !ledger.IsSystem(payer.Account) {
		out.Transaction = payer.ID
	}
	return out, nil
}

// takeBack refunds what no wallet has paid: the chain gets the fact the other way round.
func (c *Charge) takeBack(ctx *fsm.Context, number uint64, in *Refund) (entry string, err error) {
	paid, _ := ledger.FindEntry(ctx, c.Entry)
	from, to := paid.Sides()
	posted, err := ledger.Post(ctx, &ledger.Transaction{
		Tenant: ctx.Actor.Tenant, Module: in.Booking.Module, Kind: "refund", Currency: c.Currency, Amount: int64(in.Amount),
		From: to, To: from, Actor: c.By, Public: []ledger.Member{ledger.Text(wallet.ChargeID, string(c.ID))},
	})
	if err != nil {
		return "", err
	}
	outbox.Notify(ctx, outbox.Notice{User: c.Owner, Kind: "refund_issued", Ref: string(c.ID), Amount: int64(in.Amount), Currency: c.Currency})
	c.giveBack(ctx, number, in.Amount)
	return posted.Entry(), nil
}

// returned follows every refund of money, be it by who has charged or by an
// administrator. It also gives back what the owner may send in the month of the charge.
func returned(ctx *fsm.Context, r wallet.Return) error {
	m, _ := ledger.Find(ctx, r.Deposit)
	if c, number, ok := find(ctx, store.ID(m.PublicText(wallet.ChargeID))); ok {
		c.giveBack(ctx, number, r.Amount)
		limits.TakeBack(ctx, c.Owner, c.At, limits.CapAmount(ctx, int64(r.Amount), c.Currency))
	}
	return nil
}

// giveBack counts a refund, and lets the card pay so much more in the window of now.
func (c *Charge) giveBack(ctx *fsm.Context, number uint64, amount ledger.Amount) {
	refundeds.Put(ctx, refunded{Charge: number, Amount: c.Refunded + amount})
	card, _ := cards.Get(ctx, c.Card)
	u, s := UsageOf(ctx, c.Card), StatsOf(ctx, c.Owner)
	u.spend(&card, ctx.Now, -amount)
	s.spend(c.Currency, -amount)
	if c.Refunded+amount == c.Amount {
		u.Charges.refund()
		s.Charges.refund()
	}
	usages.Put(ctx, u)
	stats.Put(ctx, s)
	if s = StatsOf(ctx, c.By); c.Refunded+amount == c.Amount {
		s.Made.refund()
		stats.Put(ctx, s)
	}
	card.save(ctx, &u)
}
