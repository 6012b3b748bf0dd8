package payment

import (
	"bytes"
	"iter"
	"slices"
	"strconv"

	"coffer/fsm"
	"coffer/store"
)

var revived = store.AddIndex(payments, "revived", func(p *Payment) (all, bool) {
	return store.PairOf(store.Text(p.holder()), store.Newest(p.CreatedAt)), p.Attention() == Restored
}).Since(5)

// RevivedPayouts iterates over the revived payouts of a bank account, newest first. A payout is revived if a restored backup
// had it as approved, and nobody has confirmed or cancelled it with DecideRevived since.
func RevivedPayouts(r store.Reader, tenant string) iter.Seq2[store.Cursor, Payment] {
	if !revived.Ready(r) {
		return func(func(store.Cursor, Payment) bool) {}
	}
	return revived.Scan(r, store.Text(tenant), nil)
}

// RevivedPayout looks up a payout of any tenant. It also returns the tenant that owns the payout's bank account, and whether
// the payout is revived.
func RevivedPayout(r store.Reader, id store.ID) (p Payment, tenant string, isRevived bool) {
	p, _ = payments.Get(r, id)
	return p, p.holder(), p.Attention() == Restored
}

// markRevived runs after a restore, and holds back all approved bank payouts. Any of them may have been cancelled and
// replaced after the backup was made, so sending it could pay the payee twice.
func markRevived(ctx *fsm.Context, _ fsm.Nothing) error {
	if legacySendsRevivedPayouts(ctx) {
		return nil
	}
	var approved []Payment
	for _, tenant := range BankTenants(ctx) {
		for _, p := range ByStatus(ctx, tenant, Out, Approved, nil) {
			if p.Rail == Bank {
				approved = append(approved, p)
			}
		}
	}
	for _, p := range approved {
		p.Out.Revived = true
		p.save(ctx)
	}
	return nil
}

// Revival is the input of DecideRevived.
type Revival struct {
	Tenant string   `cbor:"1,keyasint"`
	Epoch  uint32   `cbor:"2,keyasint"`           // of the restore, so that an approval does not count for a later one
	Payout store.ID `cbor:"3,keyasint,omitempty"` // empty to confirm all, up to MaxBatch
	Cancel bool     `cbor:"4,keyasint,omitempty"`
	// Through is the cursor in RevivedPayouts of the last payout to confirm if Payout is empty. That list only shrinks, so a
	// pending approval request can never come to cover additional payouts.
	Through store.Cursor `cbor:"5,keyasint,omitempty"`
}

// AllRevived returns the input for DecideRevived that confirms the newest revived payouts of a bank account, up to limit of
// them. The limit must not exceed MaxBatch.
func AllRevived(r store.Reader, tenant string, limit int) Revival {
	c := Revival{Tenant: tenant, Epoch: RestoreOf(r, tenant).Epoch}
	count := 0
	for cursor := range RevivedPayouts(r, tenant) {
		count++
		if count == limit {
			c.Through = slices.Clone(cursor)
			break
		}
	}
	return c
}

// DecideRevived releases revived payouts for export, or cancels one, and returns the number of payouts affected. It is
// rejected until ResumeExports has run, because the bank may already have the payouts. Under dual control, releasing them
// needs a second operator.
var DecideRevived = fsm.Command[Revival, int64]{
	Name: "payment.decide_revived/1", Since: 5, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoRestore, ErrPaused, ErrPayoutState},
	Words: fsm.Words{
		RequestTitle: "Decision on payouts from a restored backup",
		Act:          "approve revived payouts of {Tenant}: {orAll:Payout}",
		Group:        "money",
		Variant:      fsm.VariantOf(func(in Revival) string { return strconv.FormatBool(in.Cancel) }),
		Variants: map[string]fsm.Words{
			"true": {Act: "cancel the revived payout {Payout} of {Tenant}"},
		},
	},
}

func decideRevived(ctx *fsm.Context, c Revival) (int64, error) {
	switch restore := RestoreOf(ctx, c.Tenant); {
	case ctx.Actor.Kind != fsm.Operator:
		return 0, fsm.ErrNotPermitted
	case c.Epoch == 0 || c.Epoch != restore.Epoch:
		return 0, ErrNoRestore
	case !restore.Resumed:
		return 0, ErrPaused.With(fsm.Text("reason", "First run coffer payment resume --tenant "+LedgerOf(c.Tenant)))
	}
	chosen := c.Payouts(ctx)
	if len(chosen) == 0 {
		return 0, ErrPayoutState
	}
	if c.Cancel {
		return 1, chosen[0].cancelRevived(ctx)
	}
	if err := DecideRevived.Agreed(ctx, c); err != nil {
		return 0, err
	}
	for _, p := range chosen {
		p.Out.Revived = false
		p.save(ctx)
	}
	return int64(len(chosen)), nil
}

// Payouts returns the payouts that DecideRevived would release or cancel for this input.
func (c *Revival) Payouts(r store.Reader) []Payment {
	if c.Payout == "" && !c.Cancel {
		return c.all(r)
	}
	if p, tenant, isRevived := RevivedPayout(r, c.Payout); isRevived && tenant == c.Tenant {
		return []Payment{p}
	}
	return nil
}

func (c *Revival) all(r store.Reader) (newest []Payment) {
	for cursor, p := range RevivedPayouts(r, c.Tenant) {
		isBeyond := len(c.Through) > 0 && bytes.Compare(cursor, c.Through) > 0
		if isBeyond || len(newest) == MaxBatch {
			break
		}
		newest = append(newest, p)
	}
	return newest
}

func (p *Payment) cancelRevived(ctx *fsm.Context) error {
	if p.Held(ctx) || p.Out.Claims > 0 || paidByHand(ctx, p.holder())[p.ID] {
		return ErrPayoutState.With(fsm.Text("reason", "Screening, a flag or a request of staff holds it."))
	}
	return p.Cancel(ctx)
}
