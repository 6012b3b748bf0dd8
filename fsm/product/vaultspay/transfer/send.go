package transfer

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Sent is a transfer as it began.
type Sent struct {
	Record   uint64        `cbor:"1,keyasint"`
	UUID     string        `cbor:"2,keyasint"`
	State    account.State `cbor:"3,keyasint"`
	Currency string        `cbor:"4,keyasint"`
	Charges  ledger.Amount `cbor:"5,keyasint,omitempty"`
	Payment  store.ID      `cbor:"6,keyasint,omitempty"` // where it goes to another bank
}

const orders account.References[Sent] = "transfer"

// Send moves money to an account of ours at once. For another bank it holds amount and
// charges, and hands a payment to the rail.
var Send = fsm.Command[Order, Sent]{
	Name: "transfer.send/1",
	Rejects: fsm.Rejections{account.ErrReference, account.ErrNotFound, ErrNoReceiver, ErrNoContact, wallet.ErrSameWallet, holder.ErrNotActive,
		holder.ErrUnverified, account.ErrInactive, account.ErrCurrency, wallet.ErrNoRail, ErrLimit, ledger.ErrInsufficient, ledger.ErrTooLarge,
		identity.ErrScopeMissing, fsm.ErrApproverRequired},
	Words: fsm.Words{Title: "Transfer"},
}

func send(ctx *fsm.Context, o Order) (Sent, error) {
	if err := client.RefuseFirst(ctx); err != nil {
		return Sent{}, err
	}
	facts := fmt.Sprintln(o.Sender, o.Currency, o.Amount, o.Receiver, o.To.Contact, o.Facts)
	if first, used, err := orders.Recall(ctx, ctx.Actor.Tenant, o.Reference, facts); used {
		return first, err
	}
	way, err := o.route(ctx)
	if err != nil {
		return Sent{}, err
	}
	t := account.Begin(ctx, &way.from, account.Transfer)
	t.Amount, t.Narration, t.Reference = o.Amount, o.Narration, o.Reference
	t.Count(ctx, account.OfUser(way.from.Holder), o.Amount)
	var p payment.Payment
	switch way.to.Tenant {
	case "":
		p, err = way.toBank(ctx, &t, &o.To)
	case way.from.Tenant:
		err = way.withinApp(ctx, &t)
	default:
		err = way.toOtherApp(ctx, &t, &o.To)
	}
	if err != nil {
		return Sent{}, err
	}
	sent := Sent{t.Number, t.UUID(), t.State, t.Currency, p.Fee, p.ID}
	orders.Keep(ctx, t.Tenant, o.Reference, facts, sent)
	if way.to.Wallet == "" {
		return sent, p.ApproveOrder(ctx, o.Reference, facts)
	}
	return sent, wallet.ApproveCredit(ctx, way.from.Wallet, way.to.Wallet, o.Amount, t.Currency)
}

func (way *route) toBank(ctx *fsm.Context, t *account.Transaction, to *Destination) (payment.Payment, error) {
	t.Payee, t.Charges = to.Payee, account.ChargesOf(ctx, account.Transfer, to.Foreign, t.Amount)
	if err := t.Hold(ctx, t.Amount+t.Charges.Total()); err != nil {
		return payment.Payment{}, err
	}
	if !way.from.MaySpend(ctx, 0) { // The hold has taken recalled money.
		return payment.Payment{}, ledger.ErrInsufficient
	}
	t.Save(ctx)
	p := paymentOf(&way.from, way.rail, t.Amount)
	p.Fee, p.Destination, p.Out = t.Charges.Total(), to.Sealed, payment.Outgoing{Record: t.Number, Fails: to.Fails}
	return payment.Dispatch(ctx, p), nil
}

func (way *route) withinApp(ctx *fsm.Context, t *account.Transaction) error {
	if err := t.Send(ctx, &way.to, way.unclaimed); err != nil {
		return err
	}
	finish(ctx, t, way.from.Owner, account.Succeeded)
	return nil
}

// toOtherApp gives each app a record of its own: neither learns the other's ids.
func (way *route) toOtherApp(ctx *fsm.Context, t *account.Transaction, to *Destination) error {
	if !way.from.MaySpend(ctx, t.Amount) {
		return ledger.ErrInsufficient
	}
	t.Payee = to.Payee
	if err := t.Post(ctx, account.Posting{Movement: account.TransferOut, Amount: t.Amount, OtherApp: true}); err != nil {
		return err
	}
	finish(ctx, t, way.from.Owner, account.Succeeded)
	_, err := credit(ctx, &way.to, account.Posting{Movement: account.TransferIn, Amount: t.Amount, OtherApp: true}, t.Narration)
	return err
}

// SendUnclaimed is a transfer to another bank that staff order in a holder's place, without charges or limits.
// The claim has the whole payee in its details. The caller has checked that the money is unclaimed and free, and that two people agree.
func SendUnclaimed(ctx *fsm.Context, c *payment.Claim, rail string, amount ledger.Amount) (payment.Payment, error) {
	from, _ := account.OfWallet(ctx, c.Wallet)
	t := account.Begin(ctx, &from, account.Transfer)
	t.Amount = amount
	t.Payee = account.Payee{Title: c.Payee, IBAN: c.Destination}
	if err := t.HoldAgain(ctx, amount); err != nil {
		return payment.Payment{}, err
	}
	t.Save(ctx)
	p := paymentOf(&from, rail, amount)
	p.Destination = c.Details
	p.DecidedBy = ctx.Approver
	p.Out = payment.Outgoing{Record: t.Number, AskedBy: store.ID(ctx.Actor.ID)}
	return payment.Dispatch(ctx, p), nil
}
