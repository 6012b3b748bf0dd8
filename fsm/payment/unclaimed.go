package payment

import (
	"cmp"
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Claim is the input of PayUnclaimed. Its fields are explained at Payment and Outgoing.
type Claim struct {
	Wallet      store.ID       `cbor:"1,keyasint"`
	Method      string         `cbor:"2,keyasint"`
	Destination string         `cbor:"3,keyasint"` // encrypted under the tenant's key: the owner's may be gone
	Payee       string         `cbor:"4,keyasint"` // encrypted like Destination
	Booking     wallet.Booking `cbor:"5,keyasint"`
	Details     string         `cbor:"6,keyasint,omitempty" since:"3"` // encrypted like Destination
}

// ErrNotUnclaimed means that the wallet is unknown or empty, or that its owner can still use it.
var ErrNotUnclaimed = fsm.Reject(fsm.NotFound, "unclaimed_not_found")

// PayUnclaimed lets an administrator request, on the owner's behalf, a payout of the whole balance of an abandoned wallet.
// The payout has no fee. It needs approval, which under dual control must come from another administrator. If the payout
// fails, the money is unclaimed again.
var PayUnclaimed = fsm.Command[Claim, Payment]{
	Name: "payment.pay_unclaimed/1", Since: 2,
	Rejects: fsm.Rejections{identity.ErrForbidden, identity.ErrSecondPerson, ErrNotUnclaimed, wallet.ErrNoRail, wallet.ErrInactive, ErrUnclaimedHeld},
	Words:   fsm.Words{Act: "pay out the unclaimed money in {party:Wallet}", Group: "money"},
}

func payUnclaimed(ctx *fsm.Context, c Claim) (Payment, error) {
	if !identity.Holds(ctx, ctx.Actor, identity.MoneyAdmin) {
		return Payment{}, identity.ErrForbidden
	}
	rail, err := RailOf(ctx, ctx.Actor.Tenant)
	if err != nil {
		return Payment{}, err
	}
	w, ok := wallet.Get(ctx, ctx.Actor.Tenant, c.Wallet)
	if !ok {
		return Payment{}, ErrNotUnclaimed
	}
	if err := kyc.Unconcerned(ctx, w.Owner); err != nil {
		return Payment{}, err
	}
	amount := wallet.Balance(ctx, w.ID)
	if !w.Abandoned(ctx) || amount <= 0 {
		return Payment{}, ErrNotUnclaimed
	}
	if wallet.IsFrozen(ctx, w.ID) && !wallet.LegacyIgnoresFreezeOfUnclaimed(ctx) {
		return Payment{}, wallet.ErrInactive
	}
	p := c.draft(ctx, rail, amount)
	if rail == Bank && !legacyPaysUnclaimedAfterRestore(ctx) {
		if err := HoldAfterRestore(ctx, p.Tenant, p.Currency, ctx.Now).Err(); err != nil {
			return Payment{}, err
		}
	}
	p.ID = ctx.NewID("po")
	err = p.lockUnclaimed(ctx)
	return p, err
}

// draft returns the payout for a claim, with the status Requested and without an id. It stores nothing.
func (c *Claim) draft(ctx *fsm.Context, rail string, amount ledger.Amount) Payment {
	a, _ := ledger.Get(ctx, c.Wallet)
	return Payment{
		Tenant: a.Tenant, Direction: Out, Rail: rail, Status: Requested, Owner: a.OwedTo(), Wallet: a.ID,
		Currency: a.Currency, Amount: amount, Method: c.Method, Destination: c.Destination, CreatedAt: ctx.Now,
		Out: Outgoing{Booking: c.Booking, Name: c.Payee, Details: c.Details, AskedBy: store.ID(ctx.Actor.ID)},
	}
}

// PayApproved makes an approved payout at AEVION or Qash, out of a wallet or of one of the tenant's own accounts.
// The caller has checked that the money is unclaimed and free, and that two people agree.
func (c *Claim) PayApproved(ctx *fsm.Context, rail string, amount ledger.Amount) (Payment, error) {
	p := c.draft(ctx, rail, amount)
	p.Status = Approved
	p.ApprovedAt = ctx.Now
	p.DecidedBy = cmp.Or(ctx.Approver, p.Out.AskedBy)
	if platformOf(p.Tenant).payouts == byCustomers {
		p.ID = ctx.NewID("po")
	} else {
		p.ID = ctx.NewID("pay")
		p.Platform = identity.PlatformOf(ctx, p.Tenant)
		p.Out.Reference = string(p.ID) // A partner can look up only payouts that have a reference.
	}
	err := p.lockUnclaimed(ctx)
	return p, err
}

// lockUnclaimed takes the money of a new payout out of its account, and stores the payout.
func (p *Payment) lockUnclaimed(ctx *fsm.Context) (err error) {
	if ledger.IsSystem(p.Wallet) {
		p.Transaction, err = p.postOnOwn(ctx, "escrow-lock", p.Wallet, ledger.System(p.Tenant, ledger.Leaving, p.Currency))
	} else {
		p.Transaction, err = p.lockInWallet(ctx)
	}
	if err == nil {
		p.save(ctx)
	}
	return err
}

func (p *Payment) lockInWallet(ctx *fsm.Context) (transaction string, err error) {
	lock := wallet.Operation{
		Kind: "escrow-lock", Action: "payout_requested", Event: RequestedEvent, Uncounted: true, By: p.Owner, Tenant: p.Tenant,
		Payer: wallet.Side{Missing: ErrNotUnclaimed, Fact: true}, Payee: wallet.Side{System: ledger.Leaving},
	}
	lock.Public, lock.Private = p.members()
	done, err := wallet.Move(ctx, &lock, &wallet.Transfer{From: p.Wallet, Amount: p.Amount, Booking: p.Out.Booking})
	return done.Out, err
}

// unlock refunds a payout to the account that it was paid from. If that is a system account which held the money for a user
// without a wallet, and the user has opened a wallet since, the money goes to that wallet.
func (p *Payment) unlock(ctx *fsm.Context, op *wallet.Operation) (err error) {
	t := wallet.Transfer{To: p.Wallet, Amount: p.Amount, Booking: wallet.Booking{Module: p.Out.Booking.Module}}
	switch {
	case !ledger.IsSystem(p.Wallet):
		_, err = wallet.Move(ctx, op, &t)
	case p.Owner != "":
		op.Tenant = p.Tenant
		t.Currency = p.Currency
		err = wallet.PayUser(ctx, *op, p.Owner, t)
	default:
		_, err = p.postOnOwn(ctx, op.Kind, ledger.Clearing(p.Tenant, op.Payer.System, p.Currency, op.Payer.Rail), p.Wallet)
	}
	return err
}

// postOnOwn moves the amount of a payout between two of the tenant's own accounts.
func (p *Payment) postOnOwn(ctx *fsm.Context, kind string, debit, credit store.ID) (transaction string, err error) {
	t := ledger.Transaction{
		Tenant: p.Tenant, Module: p.Out.Booking.Module, Kind: kind, Currency: p.Currency, Amount: int64(p.Amount),
		Postings: []ledger.Posting{{Debit: debit, Credit: credit, Amount: p.Amount}},
	}
	t.Public, t.Private = p.members()
	posted, err := ledger.Post(ctx, &t)
	if err != nil {
		return "", err
	}
	if p.Wallet == settlement.Account(p.Tenant, p.Currency) {
		settlement.AddLine(ctx, p.Tenant, p.Currency, posted.Transaction(0))
	}
	return posted.Transaction(0), nil
}

// OpenPayoutsOf iterates over an account's payouts that are Requested, Approved or Submitted.
func OpenPayoutsOf(r store.Reader, account store.ID) iter.Seq2[store.Cursor, Payment] {
	return openOf.Scan(r, account, nil)
}

// Stalls reports whether a payout that the owner ordered is held back by the state of the owner or the wallet, such as a
// freeze.
func (p *Payment) Stalls(r store.Reader) bool { return p.Out.AskedBy == "" && p.ownerWaits(r) }

// MayBeLostPayout reports whether the line may be the debit of a payout that a restore has lost: an unmatched debit on the
// bank account that is not a recall and names no stored payout.
func (u *Unmatched) MayBeLostPayout(r store.Reader) bool {
	if !u.Waits() || !u.Debit || u.Rail != Bank || u.Payment != "" {
		return false
	}
	l, _ := LineOf(r, u.Tenant, u.External)
	return !l.Reversal
}

// SettleBy settles a new approved payout with a debit for which MayBeLostPayout is true, so that the payout is never sent to
// the bank. It rejects a line of a different amount, and a line that may be the debit of another payout of the same
// customer.
func (p *Payment) SettleBy(ctx *fsm.Context, u *Unmatched) error {
	fact := Fact{Of: *p, Debit: true, External: u.External}
	if err := cmp.Or(fact.Check(ctx), u.CheckNotPayout(ctx, p.bearer(), u.Amount)); err != nil {
		return err
	}
	err := fact.Book(ctx)
	*p = fact.Of
	return err
}
