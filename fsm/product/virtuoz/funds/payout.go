package funds

import (
	"cmp"
	"iter"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Payout is the input of RequestPayout. Transaction explains its members.
type Payout struct {
	Amount      ledger.Amount `cbor:"1,keyasint"`
	Currency    string        `cbor:"2,keyasint"`
	Destination string        `cbor:"3,keyasint"`
	Description string        `cbor:"4,keyasint,omitempty"`
	Speed       payment.Speed `cbor:"5,keyasint,omitempty" since:"5"`
}

var payouts = indexByUser("payouts", func(t *Transaction) bool { return t.Type == BankPayout })

// PayoutsOf visits the payouts of a customer, newest first.
func PayoutsOf(r store.Reader, user store.ID, after store.Cursor) iter.Seq2[store.Cursor, Transaction] {
	return payouts.Scan(r, user, after)
}

var payoutStates = map[Status]payment.Status{Pending: payment.Requested, Posted: payment.Settled, Declined: payment.Failed, Reversed: payment.Returned}

// PayoutStatus is the state of a payout in the words of rails.
func (t *Transaction) PayoutStatus() payment.Status {
	if t.Submitted() {
		return payment.Submitted
	}
	return payoutStates[t.Status]
}

// Submitted tells that staff have approved a payout, and its rail has not answered yet.
func (t *Transaction) Submitted() bool { return t.Status == Pending && t.Record != 0 }

// RequestPayout holds money of the acting customer until staff have decided and the bank has paid.
var RequestPayout = fsm.Command[Payout, Transaction]{
	Name: "funds.request_payout/1", Rejects: rbac.Rejections.And(wallet.ErrNoRail, ErrKYCRequired, ErrLimit, ErrInsufficient, wallet.ErrInactive),
}

func requestPayout(ctx *fsm.Context, c Payout) (Transaction, error) {
	if err := rbac.RequestPayout.Require(ctx); err != nil {
		return Transaction{}, err
	}
	t := begin(ctx, "pay", Transaction{
		Type: BankPayout, User: actingUser(ctx), Amount: c.Amount, Currency: c.Currency, Reference: Reference{Type: OfPayout},
		Destination: c.Destination, Description: c.Description, Counted: asset.USD(ctx, c.Amount, c.Currency), Speed: c.Speed,
	})
	if _, err := payment.RailOf(ctx, identity.VirtuOZ); err != nil {
		return t, wallet.ErrNoRail.With(fsm.Text("setting", settings.VirtuOZBankAccount.Name))
	}
	if err := cmp.Or(mayTakeOut(ctx, t.User, t.Counted), t.hold(ctx)); err != nil {
		return t, err
	}
	t.Approvals.Required = int64(t.people(ctx))
	screening.Ask(ctx, t.Ref())
	t.become(ctx, Pending, 0)
	tellOwner(ctx, t.wallet(ctx), 0)
	return t, nil
}

// PayUnclaimed is an approved payout that staff order in a customer's place, outside the limits. The claim has the whole
// payee in its details. The caller has checked that the money is unclaimed and free, and that two people agree.
func PayUnclaimed(ctx *fsm.Context, c *payment.Claim, amount ledger.Amount) (payment.Payment, error) {
	a, _ := ledger.Get(ctx, c.Wallet)
	source := SourceOf(ctx, a.ID)
	t := begin(ctx, "pay", Transaction{
		Type: BankPayout, User: cmp.Or(a.Owner, source.User), PaidFrom: source.ID, Amount: amount, Currency: a.Currency,
		Reference: Reference{Type: OfPayout}, Destination: c.Details,
	})
	if err := t.holdUnclaimed(ctx); err != nil {
		return payment.Payment{}, err
	}
	t.become(ctx, Pending, 0)
	t.dispatch(ctx)
	tellOwner(ctx, a.ID, 0)
	return t.carrier(ctx), nil
}

// stopped tells that no money may leave for the owner of a payout now.
func (t *Transaction) stopped(r store.Reader, now store.Time) bool {
	m, active := member.ActiveCustomer(r, t.User)
	return !active || wallet.Stopped(r, t.wallet(r)) || m.BarredUntil > now || !kyc.Approved(r, identity.VirtuOZ, t.User, now)
}

// dispatch hands an approved payout to its rail.
func (t *Transaction) dispatch(ctx *fsm.Context) {
	t.Record = records.Next(ctx)
	p := t.newPayment(ctx)
	p.Rail, _ = payment.RailOf(ctx, identity.VirtuOZ) // without a bank account it waits for one
	p.ID, p.Destination, p.Out.Record = t.ID, t.Destination, t.Record
	p.Out.Speed = t.Speed
	if t.CreatedBy != t.User {
		p.Out.AskedBy = t.CreatedBy
		p.DecidedBy = ctx.Approver
	}
	payment.Dispatch(ctx, p)
	t.become(ctx, Pending, 0)
}

// Undecided tells that a payout waits for staff, so that its rail does not know it yet.
func (t *Transaction) Undecided() bool {
	return t.Type == BankPayout && t.Status == Pending && t.Record == 0
}

// PayoutByDigits returns the payout whose id has these digits, or the first payment.ACHDigits of them.
func PayoutByDigits(r store.Reader, digits string) (Transaction, bool) {
	if len(digits) != payment.ACHDigits {
		return Get(r, store.ID("pay_"+digits))
	}
	first := store.ID("pay_" + digits + strings.Repeat("0", 32-len(digits)))
	for _, t := range transactions.Scan(r, store.All{}, store.CursorBefore(first)) {
		return t, strings.HasPrefix(string(t.ID), "pay_"+digits)
	}
	return Transaction{}, false
}

// missed hands a payout to its rail that the bank has already: a restore has lost its approval.
func missed(ctx *fsm.Context, p payment.Payment) error {
	if t, ok := PayoutByDigits(ctx, strings.TrimPrefix(string(p.ID), "pay_")); ok && p.Tenant == identity.VirtuOZ && t.Undecided() {
		t.dispatch(ctx)
	}
	return nil
}

// identityJudged flags the approved payouts of a customer whose identity is rejected, so
// that the next file for the bank leaves them out.
func identityJudged(ctx *fsm.Context, k kyc.Case) error {
	if k.Status != kyc.Rejected {
		return nil
	}
	var approved []Transaction
	for _, t := range WaitingOf(ctx, k.User, PendingQueue, nil) {
		if t.Submitted() && t.carrier(ctx).Status == payment.Approved {
			approved = append(approved, t)
		}
	}
	for _, t := range approved {
		t.raise(ctx, "")
	}
	return nil
}

// payoutUpdated leaves out the name of a close match and the details of a correction, because this history holds no personal data.
func payoutUpdated(ctx *fsm.Context, p *payment.Payment) error {
	if p.Tenant != identity.VirtuOZ {
		return nil
	}
	t, _ := OfPayment(ctx, p)
	state := p.BankState()
	state.Report.Name = ""
	state.Correction.Details = ""
	e := t.event()
	e.Kind = history.PayoutUpdated
	e.Status = string(t.PayoutStatus())
	e.Facts = state.Facts()
	history.Record(ctx, e)
	return nil
}
