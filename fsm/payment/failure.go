package payment

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// FailedRefund is a refund that has not reached the card. The rail has its money again.
type FailedRefund struct {
	ID     string        `cbor:"1,keyasint"`           // the rail's own id of the refund
	Own    store.ID      `cbor:"2,keyasint,omitempty"` // the refund, if it was ordered here
	Amount ledger.Amount `cbor:"3,keyasint"`
	Reason string        `cbor:"4,keyasint,omitempty"` // the rail's code
	// MadeAt and FailedAt are by the rail's clock, and zero if it has not said when.
	MadeAt   store.Time `cbor:"5,keyasint,omitempty"`
	FailedAt store.Time `cbor:"6,keyasint,omitempty"`
	// Waits says that the money does not return to the wallet: a person sends it in another way.
	// TakeBack decides that.
	Waits bool `cbor:"7,keyasint,omitempty"`
}

// RefundDisputed is why a refund fails when the payer has disputed the payment meanwhile. The
// dispute pays the payer, so nobody may send the money again.
const RefundDisputed = "charge_for_pending_refund_disputed"

// MaxFailures is how many failed refunds one payment can have.
const MaxFailures = 100

// External is the id under which the money of a failed refund waits as Unmatched.
func (f *FailedRefund) External() string { return f.ID + " failed" }

// FailedRefunds returns the refunds of a payment that have not reached the card.
func FailedRefunds(r store.Reader, p *Payment) []FailedRefund {
	of := Reversal{Tenant: p.Tenant, Rail: p.Rail, External: p.External, Currency: p.Currency}
	known, _ := reversals.Get(r, of.key())
	return known.Failed
}

// refunded is what the rail has refunded and not got back. A failure lessens it only once Refunded
// includes that refund, or it would cancel another one.
func (r *Reversal) refunded() ledger.Amount {
	sum := r.Refunded
	for _, f := range r.Failed {
		if r.Through == 0 || f.MadeAt <= r.Through {
			sum -= f.Amount
		}
	}
	return max(sum, 0)
}

// learnSum adds what the rail says it has refunded. The sum in an event leaves out the refunds that
// had failed by then, so these are added to it, also if they become known later. Within one second,
// a failure is taken to come after the sum.
func (r *Reversal) learnSum(c *Taken) {
	isMoreAtSameTime := c.At == r.StatedAt && c.Refunded > r.Stated
	isNewer := c.At > r.StatedAt || isMoreAtSameTime
	if !c.Gross && c.At != 0 && isNewer {
		r.Stated = c.Refunded
		r.StatedAt = c.At
	}
	gross := r.Stated
	for _, f := range r.Failed {
		if f.FailedAt != 0 && f.FailedAt < r.StatedAt {
			gross += f.Amount
		}
	}
	r.Refunded = max(r.Refunded, c.Refunded, gross)
	r.Through = max(r.Through, c.At)
}

// learnFailures adds the failures of c, and tells whether a new one waits for a person.
func (r *Reversal) learnFailures(ctx *fsm.Context, c *Taken) (waits bool, err error) {
	r.Failed = slices.Clone(r.Failed) // rows share no memory
	for _, f := range c.Failed {
		if at := slices.IndexFunc(r.Failed, func(known FailedRefund) bool { return known.ID == f.ID }); at >= 0 {
			known := &r.Failed[at]
			isEarlier := f.FailedAt != 0 && f.FailedAt < known.FailedAt
			if known.FailedAt == 0 || isEarlier {
				known.FailedAt = f.FailedAt
			}
			continue
		}
		if f.Amount < 1 || f.Amount > ledger.MaxAmount || len(r.Failed) == MaxFailures {
			return false, ledger.ErrTooLarge
		}
		f.Waits, err = r.fail(ctx, &f)
		if err != nil {
			return false, err
		}
		r.Failed = append(r.Failed, f)
		waits = waits || f.Waits
	}
	return waits, nil
}

// fail books a new failure, and tells whether its money waits for a person. It waits if an administrator
// made the refund, because they have decided that the wallet must not have the money. The amount stays in Ordered,
// so the wallet pays nothing more if the person makes the refund again at the rail.
func (r *Reversal) fail(ctx *fsm.Context, f *FailedRefund) (waits bool, err error) {
	refund, own := payments.Get(ctx, f.Own)
	own = own && refund.Tenant == r.Tenant && refund.Direction == Back
	if own && refund.Status == Submitted {
		return false, ErrUnanswered
	}
	if own && refund.Status == Settled {
		id := externalOf(r.Tenant, r.Rail, f.External())
		u, stated := unmatched.Get(ctx, id)
		waitHasEnded := stated && !u.Waits()
		if f.Reason != RefundDisputed || waitHasEnded {
			setAside(ctx, r.Tenant, r.Rail, &Receipt{External: f.External(), Amount: f.Amount, Currency: r.Currency},
				Credit{Payment: refund.Out.Of, Reason: RefundFailed})
			r.count(ctx)
			r.Counted = min(r.Counted, cmp.Or(f.FailedAt, r.Counted)) // a later refund sends this money again
			return true, nil
		}
		unmatched.Delete(ctx, id) // version 1 lets every failure wait
		refund.Status = Failed
		refund.Reason = f.Reason
		payments.Put(ctx, refund)
		refund.notReturned(ctx)
		r.Ordered = max(r.Ordered-refund.Amount, 0)
		r.Own = max(r.Own-refund.Amount, 0)
	} else if r.Counted != 0 && f.MadeAt <= r.Counted {
		r.Ordered = max(r.Ordered-f.Amount, r.Own)
	}
	return false, nil
}

// count lets Ordered include the refunds that the rail has told of.
func (r *Reversal) count(ctx *fsm.Context) {
	if r.Counted == 0 {
		r.Own = r.Ordered // version 1 has not kept them apart
	}
	if sum := r.refunded(); sum > r.Ordered {
		r.Ordered = sum
		r.Counted = cmp.Or(r.Through, ctx.Now)
	}
}
