package payment

import (
	"cmp"
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Review is what an administrator decides on a payout.
type Review struct {
	ID       store.ID `cbor:"1,keyasint"`
	External string   `cbor:"2,keyasint,omitempty"` // the bank's id of it, once it is paid
	Reason   string   `cbor:"3,keyasint,omitempty"` // of a rejection, encrypted
	// Payee is the name that an approver gives, encrypted under the owner's key.
	Payee string `cbor:"4,keyasint,omitempty" since:"2"`
	// Address is the payee's as an approver gives it: see Outgoing.
	Address string `cbor:"5,keyasint,omitempty" since:"4"`
}

var reviewRejections = fsm.Rejections{identity.ErrForbidden, identity.ErrSecondPerson, ErrNoPayout, ErrPayoutState}

// ApprovePayout hands a payout to its rail.
var ApprovePayout = fsm.Command[Review, Payment]{
	Name: "payment.approve_payout/1", Rejects: reviewRejections.And(wallet.ErrInactive, approval.ErrLapsed),
	Words: fsm.Words{Title: "Payout approval", Act: "approve {payout:ID}", Group: "money"},
}

func approvePayout(ctx *fsm.Context, c Review) (Payment, error) {
	p, err := reviewed(ctx, c.ID, Requested)
	if err != nil {
		return Payment{}, err
	}
	if p.stopped(ctx) {
		return Payment{}, wallet.ErrInactive
	}
	if p.Out.AskedBy != "" { // who has chosen where it goes is as concerned as an owner
		if err := kyc.Unconcerned(ctx, p.Out.AskedBy); err != nil {
			return Payment{}, err
		}
	}
	if err := p.Lapse(ctx).Err(); err != nil {
		return Payment{}, err
	}
	p.Status, p.ApprovedAt, p.DecidedBy = Approved, ctx.Now, store.ID(ctx.Actor.ID)
	p.Out.Name = p.NameOnApproval(ctx, c.Payee)
	p.Out.Address = cmp.Or(c.Address, p.Out.Address)
	p.save(ctx)
	identity.Audit(ctx, identity.MoneyTrail, p.Owner, "payout_approved", fsm.Text(payoutID, string(p.ID)))
	p.notify(ctx, "payout_approved")
	outbox.Emit(ctx, outbox.Event{Kind: ApprovedEvent, Users: []store.ID{p.Owner}, Facts: []fsm.Detail{fsm.Text(payoutID, string(p.ID))}})
	return p, nil
}

// Lapse says why a payout that an administrator has asked for cannot be approved. It is empty for a customer's own.
func (p *Payment) Lapse(r store.Reader) approval.Lapse {
	return approval.LapseOf(r, p.Out.AskedBy, identity.MoneyAdmin)
}

// SettlePayout confirms by hand that the money has arrived.
var SettlePayout = fsm.Command[Review, Payment]{
	Name: "payment.settle_payout/1", Rejects: reviewRejections.And(wallet.ErrInactive, wallet.ErrRefConflict),
	Words: fsm.Words{
		RequestTitle: "Payout paid manually",
		Act:          "mark {payout:ID} as paid",
		Button:       "Mark {sum} paid",
		Warning:      "The customer is told that the money has arrived.",
		Group:        "money",
	},
}

func settlePayout(ctx *fsm.Context, c Review) (Payment, error) {
	p, err := reviewed(ctx, c.ID, Approved, Submitted)
	if err != nil {
		return Payment{}, err
	}
	if p.Status == Approved && p.stopped(ctx) {
		return Payment{}, wallet.ErrInactive
	}
	p.expectDebit(ctx, true)
	err = p.settle(ctx, c.External)
	return p, err
}

// RejectPayout gives amount and fee back, unless a bank has the payout. On the
// sandbox an administrator plays the bank, which may return what it has paid.
var RejectPayout = fsm.Command[Review, Payment]{
	Name: "payment.reject_payout/1", Rejects: reviewRejections.And(ErrWalletClosed, wallet.ErrInactive),
	Words: fsm.Words{Title: "Payout rejection", Act: "reject {payout:ID}", Group: "money"},
}

func rejectPayout(ctx *fsm.Context, c Review) (Payment, error) {
	states := []Status{Requested, Approved}
	if p, _ := Get(ctx, ctx.Actor.Tenant, c.ID); p.Rail == Sandbox {
		states = append(states, Settled)
	}
	p, err := reviewed(ctx, c.ID, states...)
	if err != nil {
		return Payment{}, err
	}
	if p.Held(ctx) {
		return Payment{}, wallet.ErrInactive
	}
	if err := p.checkRefund(ctx, ErrPayoutState.With(fsm.Text("currentStatus", string(p.Status)))); err != nil {
		return Payment{}, err
	}
	err = p.release(ctx, c.Reason, "")
	return p, err
}

// reviewed returns a payout in one of some states to an administrator whom it does
// not concern.
func reviewed(ctx *fsm.Context, id store.ID, states ...Status) (Payment, error) {
	if !identity.Holds(ctx, ctx.Actor, identity.MoneyAdmin) {
		return Payment{}, identity.ErrForbidden
	}
	p, ok := Get(ctx, ctx.Actor.Tenant, id)
	if !ok || p.Direction != Out || p.ReturnsLine() {
		return Payment{}, ErrNoPayout
	}
	if err := kyc.Unconcerned(ctx, p.Owner); err != nil {
		return Payment{}, err
	}
	for _, s := range states {
		if p.Status == s {
			return p, nil
		}
	}
	return Payment{}, ErrPayoutState.With(fsm.Text("currentStatus", string(p.Status)))
}

// Waits tells that a payout has not left, and that wallet.Stopped or screening holds it back. So does the
// withdrawn identity of a partner's user, who is pending again.
func (p *Payment) Waits(r store.Reader) bool {
	return p.Held(r) || p.Undispatched() && wallet.Screened(r, p.Wallet) || p.ownerWaits(r)
}

func (p *Payment) ownerWaits(r store.Reader) bool {
	if p.Status != Requested && p.Status != Approved {
		return false
	}
	if p.Out.AskedBy != "" {
		isScreened := ledger.IsSystem(p.Wallet) && screening.StopsCustomer(r, p.Tenant, p.Owner) // An account of suspense names no owner.
		return isScreened || wallet.IsFrozen(r, p.Wallet) && !wallet.LegacyIgnoresFreezeOfUnclaimed(r)
	}
	if p.OfLedger() {
		return p.accountWaits(r)
	}
	if p.PartnerIsSuspended(r) {
		return true
	}
	owner, _ := identity.Get(r, p.Tenant, p.Owner)
	return wallet.Stopped(r, p.Wallet) || owner.Status == identity.UserPending && !legacyPaysPendingOwners(r)
}

// PartnerIsSuspended reports whether the payout waits because staff have suspended the partner or app that ordered it. They
// do that when its key is stolen, so what that key has ordered must not leave.
func (p *Payment) PartnerIsSuspended(r store.Reader) bool {
	if p.holder() == p.Tenant || legacyPaysForSuspendedPartners(r) {
		return false
	}
	partner, _ := identity.Partner(r, p.holder(), store.ID(p.Tenant))
	return partner.SuspendedAt != 0
}

// Unpaid tells that nobody may mark the payout as paid, because it waits. A statement's line
// under the same reference is a fact, and lets people book it.
func (p *Payment) Unpaid(r store.Reader, external string) bool {
	return p.Waits(r) && !unmatched.Has(r, externalOf(p.holder(), p.Rail, external))
}

// stopped tells that a payout may not be approved, exported or marked paid now. What a
// partner has ordered also stops while its money is not covered.
func (p *Payment) stopped(r store.Reader) bool {
	return p.Out.Claims > 0 || p.Waits(r) || p.uncovered(r)
}

// uncovered is the part of stopped that depends on a partner's money.
func (p *Payment) uncovered(r store.Reader) bool {
	if p.holder() != p.Tenant {
		return !p.Carried() && p.Rail != Sandbox && !settlement.Covered(r, p.Tenant)
	}
	a, _ := ledger.Get(r, p.Wallet)
	return a.Flags&ledger.Inactive != 0 && legacyCountsFrozenAsUncovered(r)
}
