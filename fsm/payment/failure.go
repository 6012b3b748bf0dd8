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
	Own    store.ID      `cbor:"2,keyasint,omitempty"` // the id of the refund's Payment, if Coffer ordered the refund
	Amount ledger.Amount `cbor:"3,keyasint"`
	Reason string        `cbor:"4,keyasint,omitempty"` // the rail's code
	// MadeAt and FailedAt are by the rail's clock, and zero if it has not said when.
	MadeAt   store.Time `cbor:"5,keyasint,omitempty"`
	FailedAt store.Time `cbor:"6,keyasint,omitempty"`
	// Waits means that the money is not credited back to the wallet. It becomes an Unmatched row instead, and a person sends
	// it in another way. TakeBack sets this field.
	Waits bool `cbor:"7,keyasint,omitempty"`
}

// RefundDisputed is why a refund fails when the payer has disputed the payment meanwhile. The
// dispute pays the payer, so nobody may send the money again.
const RefundDisputed = "charge_for_pending_refund_disputed"

// MaxFailures is how many failed refunds one payment can have.
const MaxFailures = 100

// External returns the id of the Unmatched row that holds the money of the failed refund.
func (f *FailedRefund) External() string { return f.ID + " failed" }

// FailedRefunds returns the refunds of a payment that have not reached the card.
func FailedRefunds(r store.Reader, p *Payment) []FailedRefund {
	of := Reversal{Tenant: p.Tenant, Rail: p.Rail, External: p.External, Currency: p.Currency}
	known, _ := reversals.Get(r, of.key())
	return known.Failed
}

// refunded returns the total that the rail has refunded, less the refunds that have failed. A failed refund is subtracted
// only once Refunded includes it. Otherwise it would cancel out a different, successful refund.
func (r *Reversal) refunded() ledger.Amount {
	sum := r.Refunded
	for _, f := range r.Failed {
		if r.Through == 0 || f.MadeAt <= r.Through {
			sum -= f.Amount
		}
	}
	return max(sum, 0)
}

// learnSum updates Refunded from the total that the rail reports. The total in an event excludes the refunds that had failed
// by then, whereas Refunded includes them. So they are added back, even if their failure becomes known only later. A failure
// in the same second as the event is assumed to have happened after it.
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

// learnFailures records the failed refunds in c, and reports whether a new one needs a person to send its money.
func (r *Reversal) learnFailures(ctx *fsm.Context, c *Taken) (waits bool, err error) {
	r.Failed = slices.Clone(r.Failed) // The stored row may share this slice, so change a copy.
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

// fail books a newly reported failure of a refund, and reports whether its money is set aside for a person. That happens if
// an administrator made the refund, because the administrator has decided that the wallet must not have the money. The
// amount then stays in Ordered, so the wallet is not charged again if the person repeats the refund at the rail.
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
			r.Counted = min(r.Counted, cmp.Or(f.FailedAt, r.Counted)) // A later refund at the rail sends this money again.
			return true, nil
		}
		unmatched.Delete(ctx, id) // Version 1 created an Unmatched row for every failure.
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

// count raises Ordered so that it includes the refunds that the rail has reported.
func (r *Reversal) count(ctx *fsm.Context) {
	if r.Counted == 0 {
		r.Own = r.Ordered // Version 1 did not store Own separately from Ordered.
	}
	if sum := r.refunded(); sum > r.Ordered {
		r.Ordered = sum
		r.Counted = cmp.Or(r.Through, ctx.Now)
	}
}
