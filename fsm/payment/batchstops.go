package payment

import (
	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/store"
)

// Stops lists what has happened since a batch was made that now keeps its payouts from going to the bank.
type Stops struct {
	Outdated []Payment // payouts that were screened before the screening lists last changed
	Due      int       // the number of payouts whose screening check is pending
	Stopped  []Payment // payouts that an export would not put into a new batch
}

// Any reports whether anything keeps the batch's file from being sent now.
func (s *Stops) Any() bool { return len(s.Outdated)+s.Due+len(s.Stopped) > 0 }

// StopsOf checks the Submitted payouts of a batch again, by the same conditions that an export applies.
func StopsOf(r store.Reader, tenant string, number uint64) (s Stops) {
	payable, short := Payable(r, tenant), Short(r, tenant)
	whyMayBeDebited := WhyMayBeDebited(r)
	for _, p := range InBatch(r, tenant, number) {
		subject, _ := screening.SubjectOf(r, p.ID)
		unsent := p
		unsent.Status = Approved
		switch {
		case p.Status != Submitted:
		case p.mayBePaidTwice(), whyMayBeDebited(&p) != "":
			s.Stopped = append(s.Stopped, p)
		case screening.Holds(r, p.ID) && subject.Due != 0:
			s.Due++
		case screening.Holds(r, p.ID) && !subject.Stops():
			s.Outdated = append(s.Outdated, p)
		case !payable(&unsent) || short(&unsent):
			s.Stopped = append(s.Stopped, p)
		}
	}
	return s
}

// Rescreen requests a new screening check for each outdated payout.
func (s *Stops) Rescreen(ctx *fsm.Context) {
	for i := range s.Outdated {
		screening.Ask(ctx, s.Outdated[i].Ref())
	}
}

// TakeOut removes the stopped payouts from their batch and makes them Approved again. The caller must be sure that no part
// of the batch's file has been sent. A payout whose refused file the bank may pay after all goes back into that batch instead.
func (s *Stops) TakeOut(ctx *fsm.Context) {
	for _, p := range s.Stopped {
		b, _ := BatchOf(ctx, p.holder(), p.Out.Batch)
		b.Count--
		if p.Out.ACH.Trace != "" {
			b.ACH.Add(p.Out.ACH.Group, -p.Amount)
			p.Out.ACH = ACHEntry{}
		}
		batches.Put(ctx, b)
		p.Status = Approved
		p.Out.Batch = 0
		if p.mayBePaidTwice() {
			former, _ := formerEntries.Get(ctx, store.PairOf(p.ID, store.Uint64(p.Out.RefusedIn)))
			p.returnTo(&former)
		}
		p.save(ctx)
	}
}
