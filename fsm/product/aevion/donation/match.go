package donation

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// matched finds the pool that adds to a new donation, the oldest one, and how much it
// adds.
func (d *Donation) matched(ctx *fsm.Context) (none Pool) {
	for _, p := range matching.Scan(ctx, store.Text(d.Tenant+" "+d.Currency), nil) {
		share, _ := ledger.Share(d.Amount, p.Ratio, ledger.Down) // at most twice an amount never overflows
		if d.Match = min(share, p.Most, p.Left); d.Match > 0 {
			d.Pool = p.ID
			return p
		}
		return none
	}
	return none
}

// add moves what a pool adds to a donation into the treasury.
func (p *Pool) add(ctx *fsm.Context, d *Donation, c *Campaign, module string) error {
	if d.Match == 0 {
		return nil
	}
	if p.Left -= d.Match; p.Left == 0 {
		p.Status = PoolExhausted
	}
	pools.Put(ctx, *p)
	return d.postMatch(ctx, "match", module, ledger.Posting{Debit: p.account(), Credit: c.treasury(), Amount: d.Match})
}

// takeBack gives a pool back what it has added to a donation, or a part of that.
func (d *Donation) takeBack(ctx *fsm.Context, c *Campaign, module string, amount ledger.Amount) error {
	if amount == 0 {
		return nil
	}
	p, _ := pools.Get(ctx, d.Pool)
	p.Left += amount
	switch {
	case p.Status != PoolExhausted:
	case p.Returned > 0: // Its sponsor has ended it.
		p.Status = PoolPaused
	default:
		p.Status = PoolActive
	}
	pools.Put(ctx, p)
	return d.postMatch(ctx, "refund", module, ledger.Posting{Debit: c.treasury(), Credit: p.account(), Amount: amount})
}

func (d *Donation) postMatch(ctx *fsm.Context, kind, module string, p ledger.Posting) error {
	_, err := ledger.Post(ctx, &ledger.Transaction{
		Tenant: d.Tenant, Module: module, Kind: kind, Currency: d.Currency, Amount: int64(p.Amount), Actor: d.Donor,
		Public: d.members(), Postings: []ledger.Posting{p},
	})
	return err
}
