package payment

import (
	"fmt"
	"maps"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// Sum counts the payouts in one state, of a user or of a whole tenant.
type Sum struct {
	Of     store.Text    `cbor:"1,keyasint"` // the user's id, or the tenant's
	Status Status        `cbor:"2,keyasint"`
	Count  int64         `cbor:"3,keyasint"`
	Total  ledger.Amount `cbor:"4,keyasint"` // of those in KZT, without fees
}

type sumKey = store.Pair[store.Text, store.Text]

var sums = store.NewTable("payment.payout_sums", func(s *Sum) sumKey { return store.PairOf(s.Of, store.Text(s.Status)) })

// SumOf returns the sum of a user's or a tenant's payouts in some states.
func SumOf(r store.Reader, of string, states ...Status) (all Sum) {
	for _, status := range states {
		s, _ := sums.Get(r, store.PairOf(store.Text(of), store.Text(status)))
		all.Count, all.Total = all.Count+s.Count, all.Total+s.Total
	}
	return all
}

// save stores a payout and counts it in its new state.
func (p *Payment) save(ctx *fsm.Context) {
	before, known := payments.Get(ctx, p.ID)
	if known {
		before.count(ctx, -1)
	}
	if p.Status != Approved {
		p.Out.Omission = ""
	}
	p.screenPayee(ctx, &before)
	p.count(ctx, 1)
	payments.Put(ctx, *p)
	p.announce(ctx, &before)
}

// countedFor names the sums that a payout is in.
func (p *Payment) countedFor() []store.Text {
	if p.ReturnsLine() {
		return []store.Text{store.Text(ReturnsOf(p.Tenant))}
	}
	if p.OfLedger() {
		return []store.Text{store.Text(p.Tenant)}
	}
	return []store.Text{store.Text(p.Owner), store.Text(p.Tenant)}
}

func (p *Payment) count(ctx *fsm.Context, by int64) {
	for _, of := range p.countedFor() {
		s, _ := sums.Get(ctx, store.PairOf(of, store.Text(p.Status)))
		s.Of, s.Status, s.Count = of, p.Status, s.Count+by
		if total, err := s.Total.Plus(ledger.Amount(by) * p.Amount); err == nil && p.Currency == limits.CapCurrency {
			s.Total = total
		}
		sums.Put(ctx, s)
	}
}

func sumsAddUp(v *store.View) error {
	counted := map[string]int64{}
	for _, s := range sums.Scan(v, store.All{}, nil) {
		counted[string(s.Of)+" "+string(s.Status)] = s.Count
	}
	for _, p := range payments.Scan(v, store.All{}, nil) {
		if p.Direction != Out {
			continue
		}
		for _, of := range p.countedFor() {
			counted[string(of)+" "+string(p.Status)]--
		}
	}
	for _, key := range slices.Sorted(maps.Keys(counted)) {
		if counted[key] != 0 {
			return fmt.Errorf("%d payouts too many are counted of %s", counted[key], key)
		}
	}
	return nil
}

// leavingAddsUp wants what is owed for open payouts on the accounts for it.
func leavingAddsUp(v *store.View) error {
	owed := map[store.ID]ledger.Amount{}
	for _, p := range payments.Scan(v, store.All{}, nil) {
		if p.Direction != Out || p.Carried() || IsBound(v, p.Tenant) {
			continue
		}
		account := ledger.System(p.Tenant, ledger.Leaving, p.Currency)
		if p.ReturnsLine() {
			account = ledger.System(p.Tenant, ledger.Returning, p.Currency)
		}
		owed[account] += 0
		if p.open() {
			owed[account] += p.Amount + p.Fee
		}
		if screening.IsBlocked(v, p.ID) {
			owed[account] -= p.Amount
		}
	}
	for _, id := range slices.Sorted(maps.Keys(owed)) {
		if a, _ := ledger.Get(v, id); a.Balance() != owed[id] {
			return fmt.Errorf("%s holds %d, open payouts are %d", id, a.Balance(), owed[id])
		}
	}
	return nil
}
