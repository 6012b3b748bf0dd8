package mask

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

var paying = wallet.Operation{
	Kind: wallet.CardCharge, Action: "mask_charge", Event: AuthorizedEvent,
	Payer: wallet.Side{Missing: ErrNoFunds, Inactive: ErrNoFunds}, Payee: wallet.Side{Missing: ErrNoFunds, Inactive: ErrNoFunds},
}

// pay moves the money from the wallet behind the card to the merchant. On the sandbox a
// card without a wallet moves none, and only the fact goes on the chain.
func (a *attempt) pay(ctx *fsm.Context) error {
	c, op, from := &a.charge, paying, a.card.Terms.Wallet
	op.From, op.To = string(c.Card), a.order.Merchant.Hash
	op.Public = []ledger.Member{ledger.Text(wallet.ChargeID, string(c.ID)), ledger.Number("riskScore", c.Risk)}
	op.Facts = []fsm.Detail{fsm.Text(wallet.ChargeID, string(c.ID))}
	if from == "" {
		if settings.Sandbox.Of(ctx) {
			return a.note(ctx, &op)
		}
		w, _ := wallet.Primary(ctx, c.Owner, c.Currency)
		from = w.ID
	}
	t := wallet.Transfer{From: from, Amount: c.Amount, Memo: c.Merchant, Booking: wallet.Booking{Module: a.order.Booking.Module}}
	t.To, op.Payee = wallet.PlaceOf(ctx, a.merchant, c.Currency, op.Payee)
	done, err := wallet.Move(ctx, &op, &t)
	c.Transaction, c.Entry, c.Waits = done.Out, done.Entry, done.In == ""
	return err
}

// note puts a payment without money on the chain. Whoever is suspended or stopped by screening makes none.
func (a *attempt) note(ctx *fsm.Context, op *wallet.Operation) error {
	c := &a.charge
	if u, ok := identity.Active(ctx, a.card.Tenant, c.Owner); !ok || u.SuspendedAt != 0 || screening.Stops(ctx, c.Owner) {
		return ErrNoFunds
	}
	posted, err := ledger.Post(ctx, &ledger.Transaction{
		Tenant: a.card.Tenant, Module: a.order.Booking.Module, Kind: op.Kind, Currency: c.Currency, Amount: int64(c.Amount),
		From: op.From, To: op.To, Actor: c.By, Public: op.Public,
	})
	if err != nil {
		return err
	}
	c.Entry = posted.Entry()
	outbox.Emit(ctx, outbox.Event{Kind: op.Event, First: posted.Height, Count: 1, Users: []store.ID{c.Owner}, Facts: op.Facts})
	return nil
}
