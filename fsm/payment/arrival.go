package payment

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Arrival is a credit of a statement to a wallet that has an account number or a reference of its own.
type Arrival struct {
	Holder  string // of the bank account: a tenant or a platform
	Receipt Receipt
	To      store.ID // whom a person has chosen, in place of whom the receipt names: see Clear
	Deposit Payment  // a carried one, which the listener fills in
	Reason  string   // why the listener has credited nobody
}

// Arriving asks the domain of such wallets to credit one.
var Arriving = fsm.NewHook[*Arrival]("payment.arriving")

// matchAccount credits a receipt to the wallet that it names, or says why not.
func matchAccount(ctx *fsm.Context, holder string, r *Receipt) (Credit, error) {
	return (&Arrival{Holder: holder, Receipt: *r}).book(ctx)
}

func (a *Arrival) book(ctx *fsm.Context) (Credit, error) {
	if err := Arriving.Fire(ctx, a); err != nil || a.Reason != "" {
		return Credit{Reason: a.Reason}, err
	}
	a.Deposit.arrive(ctx, a.Receipt.External)
	return Credit{Payment: a.Deposit.ID, Suspense: a.Deposit.Owner == ""}, nil
}

// matchRecall takes back a carried deposit that the bank reverses under its own id.
func (p *Payment) matchRecall(ctx *fsm.Context, r *Receipt) (Credit, error) {
	switch {
	case r.Currency != p.Currency:
		return Credit{Payment: p.ID, Reason: OtherCurrency}, nil
	case r.Amount != p.Amount:
		return Credit{Payment: p.ID, Reason: OtherAmount}, nil
	case p.Status != Credited:
		return Credit{Payment: p.ID, Reason: OtherState}, nil
	case len(p.In.Assigned) > 0 && !ledger.LegacyAllowsSpendingRecalls(ctx): // Suspense no longer has the money, so staff take it from the customer.
		return Credit{Payment: p.ID, Reason: NoPayout}, nil
	}
	return Credit{Payment: p.ID}, p.recall(ctx, r.External)
}

func (p *Payment) arrive(ctx *fsm.Context, external string) {
	p.ID, p.Direction, p.Status, p.External, p.CreatedAt, p.EndedAt = ctx.NewID("dep"), In, Credited, external, ctx.Now, ctx.Now
	if p.Rail == Bank {
		p.Height = ledger.Size(ctx) // The domain has just posted the deposit.
		traceToPayment(ctx, p.holder(), external)
	}
	payments.Put(ctx, *p)
	total(ctx, p, p.Amount, 0)
}

func (p *Payment) recall(ctx *fsm.Context, external string) error {
	p.Status, p.Out.ReturnedAt, p.Out.ReturnedBy = Reversed, ctx.Now, external
	defer p.keepPosting(ctx, ledger.Size(ctx), true)
	if err := Concluded.Fire(ctx, p); err != nil {
		return err
	}
	p.hasGoneBack(ctx, p.Amount)
	return nil
}
