package link

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// ErrEmptyBatch answers who wants to send or write a batch out of which all payouts were taken.
var ErrEmptyBatch = refuseBatch("all its payouts were stopped, and taken out of it")

// Recheck has the payouts of a batch screened again if the lists have changed. Once all are checked, it takes the
// stopped ones out of a batch that MayChange. They are approved again, and leave with a later batch when they may.
var Recheck = fsm.Command[Numbered, Batch]{
	Name: "link.recheck/1", Since: 4, Audited: true, Rejects: ofLink,
	Words: fsm.Words{
		Title: "Check of a batch",
		Act:   "check the payouts of batch {Number} of {Tenant} again before they leave",
		Group: "money",
	},
}

func recheck(ctx *fsm.Context, c Numbered) (Batch, error) {
	kind := fsm.Node
	if ctx.Actor.Kind == fsm.Operator {
		kind = fsm.Operator
	}
	if _, err := linkFor(ctx, kind, c.Tenant); err != nil {
		return Batch{}, err
	}
	b, _ := BatchOf(ctx, c.Tenant, c.Number)
	if b.Status != Made && b.Status != Sending {
		return b, nil
	}
	stops := b.Stops(ctx)
	stops.Rescreen(ctx)
	if len(stops.Outdated)+stops.Due > 0 || len(stops.Stopped) == 0 || !b.MayChange(ctx) {
		return b, nil
	}
	stops.TakeOut(ctx)
	b.Count -= int64(len(stops.Stopped))
	b.Over = b.Count == 0
	batches.Put(ctx, b)
	return b, nil
}

// MayChange reports whether the bank cannot have a byte of a batch: no upload is on record, and no restore can have lost one.
func (b *Batch) MayChange(r store.Reader) bool {
	return b.Status == Made && b.SHA256 == "" && b.Resends == 0 && b.Epoch == Epoch(r)
}

// Stops returns what keeps the batch from leaving.
func (b *Batch) Stops(r store.Reader) payment.Stops {
	if legacyUploadsUnchecked(r) {
		return payment.Stops{}
	}
	return payment.StopsOf(r, b.Tenant, b.Number)
}

// CheckStops refuses a batch that may not leave now.
func (b *Batch) CheckStops(r store.Reader) error {
	stops := b.Stops(r)
	if stops.Any() && len(stops.Stopped) == 0 {
		return refuseBatch("its payouts wait for screening")
	}
	return refuseStopped(&stops)
}

func refuseStopped(stops *payment.Stops) error {
	if len(stops.Stopped) == 0 {
		return nil
	}
	return refuseBatch(fmt.Sprintf("payout %s is stopped by screening, a freeze or a recall (%d in all); end the stop, or end the batch's payouts by a CSV of outcomes",
		stops.Stopped[0].ID, len(stops.Stopped)))
}
