package funds

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/member"
	"coffer/store"
)

// Limits are those of one customer, in US cents.
type Limits struct {
	Escrow  ledger.Amount // of one contract
	Out     ledger.Amount // in 24 hours
	OutUsed ledger.Amount
}

// maxOutgoing is how many transactions may take money out in 24 hours, so that adding them up stays cheap.
const maxOutgoing = 1000

// outgoing leaves out money that has stayed, or has come back.
var outgoing = indexByUser("outgoing", func(t *Transaction) bool {
	return (t.Type == BankPayout || t.Type == CryptoWithdrawal) && (t.Status == Pending || t.Status == Posted)
})

// LimitsOf returns the limits of a customer at a time.
func LimitsOf(r store.Reader, user store.ID, now store.Time) Limits {
	verified := kyc.Approved(r, identity.VirtuOZ, user, now)
	used, _ := takenOut(r, user, now)
	return Limits{asset.EscrowLimit(r, verified), asset.OutLimit(r, verified), used}
}

func takenOut(r store.Reader, user store.ID, now store.Time) (cents ledger.Amount, count int) {
	for _, t := range outgoing.Scan(r, user, nil) {
		if t.CreatedAt.Add(store.Day) <= now {
			break
		}
		cents, count = cents+t.Counted, count+1
	}
	return cents, count
}

// WithinEscrowLimit refuses a contract above the limit of its buyer: with ErrKYCRequired
// before KYC, else with ErrLimit.
func WithinEscrowLimit(ctx *fsm.Context, buyer store.ID, amount ledger.Amount, currency string) error {
	verified := kyc.Approved(ctx, identity.VirtuOZ, buyer, ctx.Now)
	switch limit := asset.EscrowLimit(ctx, verified); {
	case asset.USD(ctx, amount, currency) <= limit:
		return nil
	case verified:
		return ErrLimit.With(dollars("limit_usd", limit))
	default:
		return ErrKYCRequired.With(dollars("limit_usd", limit))
	}
}

// mayTakeOut refuses money out before KYC, soon after the second factor was reset, and above the limit.
func mayTakeOut(ctx *fsm.Context, user store.ID, cents ledger.Amount) error {
	m, _ := member.Get(ctx, user)
	used, count := takenOut(ctx, user, ctx.Now)
	switch limit := asset.OutLimit(ctx, true); {
	case !kyc.Approved(ctx, identity.VirtuOZ, user, ctx.Now):
		return ErrKYCRequired
	case m.BarredUntil > ctx.Now:
		return ErrLimit
	case cents > limit-used, count >= maxOutgoing:
		return ErrLimit.With(dollars("limit_usd", limit), dollars("used_usd", used))
	}
	return nil
}

func dollars(name string, cents ledger.Amount) fsm.Detail {
	return fsm.Text(name, asset.Format(cents, "USD"))
}
