package payment

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Carried tells that a payment belongs to the transaction record of a later domain. That
// domain holds and moves the money; its way over the rail is kept here.
func (p *Payment) Carried() bool { return p.In.Record != 0 || p.Out.Record != 0 || p.OfLedger() }

// Concluded is fired when a carried payment becomes Settled, Failed, Returned or Reversed.
// The listener moves the money, and may note its transaction in a payout.
var Concluded = fsm.NewHook[*Payment]("payment.concluded")

// Dispatch hands a carried payout to its rail. The caller has put its money on hold,
// and may have given it an id.
func Dispatch(ctx *fsm.Context, p Payment) Payment {
	p.ID, p.Platform, p.Direction, p.Method = cmp.Or(p.ID, ctx.NewID("pay")), identity.PlatformOf(ctx, p.Tenant), Out, ToAccount
	p.Status, p.CreatedAt, p.ApprovedAt = Approved, ctx.Now, ctx.Now
	p.save(ctx)
	return p
}

// Withhold counts the claims that a payout has ended, while they wait for a second person.
// It goes into no batch meanwhile, so it is not paid by hand and by file.
func Withhold(ctx *fsm.Context, id store.ID, change int64) {
	if p, ok := payments.Get(ctx, id); ok && p.Direction == Out {
		p.Out.Claims += change
		payments.Put(ctx, p)
	}
}

// becomes ends a carried payout.
func (p *Payment) becomes(ctx *fsm.Context, s Status) error {
	p.Status = s
	if err := Concluded.Fire(ctx, p); err != nil {
		return err
	}
	p.save(ctx)
	return nil
}

// comesBack fails a carried payout, or returns one that had arrived.
func (p *Payment) comesBack(ctx *fsm.Context, reason, external string) error {
	if p.taken(ctx, external) {
		return wallet.ErrRefConflict
	}
	p.Reason, p.Out.ReturnedAt, p.Out.ReturnedBy = reason, ctx.Now, external
	if p.Status == Settled {
		return p.becomes(ctx, Returned)
	}
	return p.becomes(ctx, Failed)
}

// Fact is what people say that a rail has stated of a carried payment.
type Fact struct {
	Of       Payment // without an id for a new deposit
	Debit    bool    // a payout has left, or a deposit was taken back
	External string
}

// id is the fact's id on its rail. On the sandbox no tenants share a bank.
func (f *Fact) id() string {
	if f.Of.Rail == Sandbox {
		return f.Of.Tenant + " " + f.External
	}
	return f.External
}

// Check refuses a fact whose id another one has, or for which the payment is in no state.
func (f *Fact) Check(r store.Reader) error {
	p := &f.Of
	u, stated := unmatched.Get(r, externalOf(p.holder(), p.Rail, f.id()))
	switch {
	case p.taken(r, f.id()), stated && !u.fits(r, p, f.Debit):
		return wallet.ErrRefConflict
	case p.ID == "", p.mayLeave(), p.Status == Settled && !f.Debit, p.Status == Credited && f.Debit:
		return nil
	}
	return ErrPayoutState.With(fsm.Text("currentStatus", string(p.Status)))
}

// Book books a fact that Check has passed, and ends the wait of its line in a statement.
// The caller has credited a new deposit.
func (f *Fact) Book(ctx *fsm.Context) (err error) {
	switch p := &f.Of; {
	case p.ID == "":
		p.arrive(ctx, f.id())
	case p.Direction == In:
		err = p.recall(ctx, f.id())
	default:
		p.expectDebit(ctx, f.Debit)
		_, err = p.conclude(ctx, &Outcome{Returned: !f.Debit, External: f.id(), Reason: ReturnedByBank})
	}
	if err != nil {
		return err
	}
	return f.Of.explains(ctx, f.id(), f.Debit)
}

var byRecord = store.AddUnique(payments, "record", func(p *Payment) (numbered, bool) {
	return store.PairOf(store.Text(p.Tenant), store.Uint64(max(p.In.Record, p.Out.Record))), p.Carried() && !p.OfLedger()
})

// OfRecord returns the payment that carries a transaction record of a tenant.
func OfRecord(r store.Reader, tenant string, record uint64) (Payment, bool) {
	return byRecord.Get(r, store.PairOf(store.Text(tenant), store.Uint64(record)))
}
