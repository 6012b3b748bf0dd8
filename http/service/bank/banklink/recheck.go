package banklink

import (
	"context"
	"time"

	"coffer/fsm"
	"coffer/fsm/payment/link"
	"coffer/store"
)

// A recheck waits for screening in maxLooks steps of lookAgain.
const (
	lookAgain = 100 * time.Millisecond
	maxLooks  = 300
)

// Checker looks at a batch once more when its file is about to leave.
type Checker struct {
	Reader   fsm.Reader
	Proposer fsm.Proposer
	Actor    fsm.Actor
}

// Recheck returns a batch once nothing stops any of its payouts, which may be fewer than before, or none. It answers
// link.ErrBatchState if a stopped one cannot be taken out, or if screening takes longer than half a minute.
func (c Checker) Recheck(ctx context.Context, b link.Batch) (link.Batch, error) {
	for looks := 1; ; looks++ {
		var refusal error
		var canAct, awaitsCheck bool
		err := c.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
			b, _ = link.BatchOf(v, b.Tenant, b.Number)
			stops := b.Stops(v)
			awaitsDelivery := b.Status == link.Made || b.Status == link.Sending
			if stops.Any() && awaitsDelivery {
				refusal = b.CheckStops(v)
			}
			awaitsCheck = stops.Due > 0
			canAct = len(stops.Outdated) > 0
			if !canAct && !awaitsCheck {
				canAct = b.MayChange(v)
			}
			return nil
		})
		staysStopped := !canAct && !awaitsCheck
		switch {
		case err != nil || refusal == nil:
			return b, err
		case looks == maxLooks || staysStopped:
			return b, refusal
		case canAct:
			_, err = link.Recheck.Submit(step{ctx, c.Actor}, c.Proposer, link.Numbered{Tenant: b.Tenant, Number: b.Number})
		case !await(ctx, lookAgain):
			err = ctx.Err()
		}
		if err != nil {
			return b, err
		}
	}
}

// recheck is Checker.Recheck for the leader. A batch that is stopped holds up no other.
func (s *sender) recheck(ctx context.Context, b link.Batch) (link.Batch, error) {
	b, err := Checker{Reader: s.Reader, Proposer: s.Proposer, Actor: s.Node}.Recheck(ctx, b)
	if link.ErrBatchState.Is(err) {
		return b, stuck(b, err)
	}
	return b, err
}
