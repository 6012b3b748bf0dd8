package payment

import (
	"cmp"
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Rejections of payouts.
var (
	ErrNoPayout    = fsm.Reject(fsm.NotFound, "payout_not_found")
	ErrPayoutState = fsm.Reject(fsm.Conflict, "invalid_state_transition")
	ErrPayoutCap   = fsm.Reject(fsm.Limited, "payout_exceeds_max")
)

// Payout is the input of RequestPayout.
type Payout struct {
	Transfer    wallet.Transfer `cbor:"1,keyasint"`                     // out of a wallet, to nobody here
	Method      string          `cbor:"2,keyasint"`                     // as Payment has it
	Destination string          `cbor:"3,keyasint"`                     // likewise
	Payee       string          `cbor:"4,keyasint,omitempty" since:"2"` // the name that the request gives, encrypted
	Details     string          `cbor:"5,keyasint,omitempty" since:"3"` // as Outgoing has it
	Speed       Speed           `cbor:"6,keyasint,omitempty" since:"5"`
}

// PaidOut is a payout with the movement that has taken its money.
type PaidOut struct {
	Payment Payment      `cbor:"1,keyasint"`
	Moved   wallet.Moved `cbor:"2,keyasint"`
}

// RequestPayout takes amount and fee out of the acting user's wallet at once. They
// are owed until the money has arrived.
var RequestPayout = fsm.Command[Payout, PaidOut]{
	Name: "payment.request_payout/1",
	Rejects: fsm.Rejections{ErrPayoutCap, wallet.ErrNoRail, wallet.ErrNotFound, wallet.ErrInactive, wallet.ErrKYCRequired, wallet.ErrRefConflict,
		ledger.ErrInsufficient, ledger.ErrCurrency, identity.ErrAuthRequired},
	Words: fsm.Words{Title: "Payout request"},
}

func requestPayout(ctx *fsm.Context, c Payout) (PaidOut, error) {
	return Payment{ID: ctx.NewID("po"), Status: Requested}.hold(ctx, c)
}

const lockKind = "escrow-lock"

// IsOrdered reports whether a wallet has ordered a payout under a reference.
func IsOrdered(r store.Reader, from store.ID, reference string) bool {
	return wallet.HasReference(r, lockKind, from, reference)
}

// hold takes the money of a new payout out of its wallet.
func (p Payment) hold(ctx *fsm.Context, c Payout) (PaidOut, error) {
	p.Tenant, p.Direction = ctx.Actor.Tenant, Out
	lock := wallet.Operation{
		Kind: lockKind, Action: "payout_requested", Event: RequestedEvent, Fee: true, FeeTo: ledger.Leaving, Cap: ErrPayoutCap,
		Payer: wallet.Side{Own: true, Missing: wallet.ErrNotFound, Inactive: wallet.ErrInactive}, Payee: wallet.Side{System: ledger.Leaving},
		Allow: func(ctx *fsm.Context) (err error) {
			p.Rail, err = RailOf(ctx, ctx.Actor.Tenant)
			return err
		},
	}
	lock.Public, lock.Private = p.members()
	// The points are for money that has arrived.
	p.Out.Booking, c.Transfer.Booking.Score = c.Transfer.Booking, ""
	done, err := wallet.Move(ctx, &lock, &c.Transfer)
	if err != nil {
		return PaidOut{}, err
	}
	if done.Repeated {
		first, found := ledger.Find(ctx, done.Out)
		if !found { // erased, and its reference stays taken
			return PaidOut{}, wallet.ErrRefConflict
		}
		p, _ = payments.Get(ctx, store.ID(first.PublicText(payoutID)))
		return PaidOut{Payment: p, Moved: done}, nil
	}
	p.Owner, p.Wallet, p.Currency, p.Amount, p.Fee = store.ID(ctx.Actor.ID), c.Transfer.From, done.Currency, done.Amount, done.Fee
	p.Method, p.Destination, p.Memo, p.Transaction, p.CreatedAt = c.Method, c.Destination, c.Transfer.Memo, done.Out, ctx.Now
	p.Out.Payee, p.Out.Name = nameOf(ctx, p.Tenant, p.Owner), c.Payee
	p.Out.Details = c.Details
	p.Out.Speed = c.Speed
	p.save(ctx)
	return PaidOut{Payment: p, Moved: done}, nil
}

// nameOf is how a user is called at their bank: as they said for KYC, or for the
// account.
func nameOf(r store.Reader, tenant string, user store.ID) string {
	u, _ := identity.Get(r, tenant, user)
	return cmp.Or(kyc.Of(r, tenant, user).FullName, u.Name)
}

// reviewing is a payout among those of its tenant, by how far it has come.
type reviewing = store.Pair[store.Pair[store.Text, store.Uint64], store.Newest]

var stages = map[Status]store.Uint64{Requested: 0, Approved: 1, Submitted: 1, Settled: 2, Failed: 3, Returned: 3}

// Payouts visits all payouts of a tenant, those that wait for a decision first.
func Payouts(r store.Reader, tenant string, after store.Cursor) iter.Seq2[store.Cursor, Payment] {
	return byReview.Scan(r, store.Text(tenant), after)
}

// PayoutsLike visits the payouts of a tenant that have come as far as a state.
func PayoutsLike(r store.Reader, tenant string, s Status, after store.Cursor) iter.Seq2[store.Cursor, Payment] {
	return byReview.Scan(r, store.PairOf(store.Text(tenant), stages[s]), after)
}

// payoutID is the member of a chain entry that names its payout.
const payoutID = "payoutId"

// members name a payout in its chain entries. The ids of partners are nobody else's business.
func (p *Payment) members() (public, private []ledger.Member) {
	name := []ledger.Member{ledger.Text(payoutID, string(p.ID))}
	if p.Platform != "" {
		return nil, name
	}
	return name, nil
}

// OfMovement returns the payout that a movement belongs to.
func OfMovement(r store.Reader, m *ledger.Movement) (Payment, bool) {
	return payments.Get(r, store.ID(cmp.Or(m.PublicText(payoutID), m.PrivateText(payoutID))))
}

// OfEvent returns the payout of an event as it was then.
func OfEvent(r store.Reader, e *outbox.Event) Payment {
	id := e.Text(payoutID)
	if e.Count > 0 {
		f := ledger.FactAt(r, e.First-1)
		id = cmp.Or(f.PublicText(payoutID), f.PrivateText(payoutID))
	}
	p, _ := payments.Get(r, store.ID(id))
	p.Out.ACH.Correction = Correction{} // It may have come later, and has an event of its own.
	if e.Kind == RejectedEvent {
		return p // nothing comes after it
	}
	then := Status(e.Text("status"))
	if then == Failed || then == Returned { // A correction has come after its end.
		p.RewindTo(BankStateOf(e))
		return p
	}
	p.Status, p.Reason, p.Out.ReturnedAt = Settled, "", 0
	if p.Out.ACH.Trace != "" {
		p.Out.Report.Reason = "" // Only a return gives one.
	}
	if then == Settled {
		p.RewindTo(BankStateOf(e))
	}
	if e.Kind == PaidEvent || then == Settled {
		return p
	}
	p.Status, p.External, p.EndedAt = Approved, "", 0
	p.Status = cmp.Or(then, p.Status)
	p.RewindTo(BankStateOf(e))
	if e.Kind == ApprovedEvent || e.Kind == UpdatedEvent {
		return p
	}
	p.Status, p.ApprovedAt = Requested, 0
	return p
}

// The events of payouts.
const (
	RequestedEvent = "payout.requested"
	ApprovedEvent  = "payout.approved"
	PaidEvent      = "payout.paid"
	RejectedEvent  = "payout.rejected"
)

// open tells that the money has left the wallet and has not arrived.
func (p *Payment) open() bool {
	return p.Direction == Out && (p.Status == Requested || p.Status == Approved || p.Status == Submitted)
}

// walletCloses keeps a wallet open to which money may come back.
func walletCloses(ctx *fsm.Context, w wallet.Wallet) error {
	for range openOf.Scan(ctx, w.ID, nil) {
		return wallet.ErrPayouts
	}
	return nil
}

// ownerDeleted takes back what no bank has yet: its destination cannot be read any
// more. The wallet is frozen, not closed.
func ownerDeleted(ctx *fsm.Context, owner store.ID) error {
	var left []Payment
	whyMayBeDebited := WhyMayBeDebited(ctx)
	for _, p := range ByOwner(ctx, owner, Out, nil) {
		if p.open() && p.Status != Submitted && p.Out.AskedBy == "" && !screening.Stops(ctx, p.ID) && whyMayBeDebited(&p) == "" {
			left = append(left, p)
		}
	}
	for _, p := range left {
		if err := p.release(ctx, "account_deleted", ""); err != nil {
			return err
		}
	}
	return nil
}
