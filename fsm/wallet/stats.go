package wallet

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Stats are sums over all wallets of a tenant. Money is in tiyin and of KZT wallets only.
type Stats struct {
	Active       int64         `cbor:"1,keyasint"`
	Total        int64         `cbor:"2,keyasint"`
	Transactions int64         `cbor:"3,keyasint"` // rows that wallets show
	Deposited    ledger.Amount `cbor:"4,keyasint"`
	Transferred  ledger.Amount `cbor:"5,keyasint"`
	Tenant       string        `cbor:"6,keyasint"`
	Frozen       int64         `cbor:"7,keyasint,omitempty"`
}

var stats = store.NewTable("wallet.stats", func(s *Stats) store.Text { return store.Text(s.Tenant) })

// StatsOf returns the sums over all wallets of a tenant.
func StatsOf(r store.Reader, tenant string) Stats {
	s, _ := stats.Get(r, store.Text(tenant))
	s.Tenant = tenant
	return s
}

// count adds to the sums of a tenant.
func count(ctx *fsm.Context, tenant string, delta Stats) {
	s := StatsOf(ctx, tenant)
	s.Active += delta.Active
	s.Frozen += delta.Frozen
	s.Total += delta.Total
	s.Transactions += delta.Transactions
	s.Deposited = saturate(s.Deposited, delta.Deposited)
	s.Transferred = saturate(s.Transferred, delta.Transferred)
	stats.Put(ctx, s)
}

// saturate adds and stops at the end of int64: a statistic is no money.
func saturate(a, b ledger.Amount) ledger.Amount {
	sum, err := a.Plus(b)
	if err != nil {
		return math.MaxInt64
	}
	return sum
}

func walletsHaveAccounts(v *store.View) error {
	for _, w := range wallets.Scan(v, store.All{}, nil) {
		a, ok := ledger.Get(v, w.ID)
		if !ok || a.Currency != w.Currency || a.Owner != w.Owner || a.Tenant != w.Tenant || a.Code != ledger.Customer {
			return fmt.Errorf("wallet %s has account %+v", w.ID, a)
		}
		if inactive := a.Flags&ledger.Inactive != 0; inactive == w.active() {
			return fmt.Errorf("account of %s wallet %s: inactive is %v", w.Status, w.ID, inactive)
		}
		listed := unclaimed.Has(v, store.PairOf(store.Text(identity.PlatformOf(v, w.Tenant)), w.ID))
		if listed && a.Balance() <= 0 {
			return fmt.Errorf("wallet %s is listed as unclaimed, and holds %d", w.ID, a.Balance())
		}
		if w.Status == Closed && (a.Balance() > 0 && !listed || w.Primary) { // it may owe what was taken back later
			return fmt.Errorf("closed wallet %s holds %d, primary %v", w.ID, a.Balance(), w.Primary)
		}
	}
	return nil
}

func statsCount(v *store.View) error {
	have := map[string]Stats{}
	for _, s := range stats.Scan(v, store.All{}, nil) {
		have[s.Tenant] = s
	}
	for _, w := range wallets.Scan(v, store.All{}, nil) {
		s := have[w.Tenant]
		s.Total--
		switch w.Status {
		case Active:
			s.Active--
		case Frozen:
			s.Frozen--
		}
		have[w.Tenant] = s
	}
	for _, tenant := range slices.Sorted(maps.Keys(have)) {
		if left := have[tenant]; left.Total != 0 || left.Active != 0 || left.Frozen != 0 {
			return fmt.Errorf("%d wallets of %s too many are counted, %d active and %d frozen ones", left.Total, tenant, left.Active, left.Frozen)
		}
	}
	return nil
}

func onePrimary(v *store.View) error {
	active := map[ownerCurrency]bool{}
	for _, w := range wallets.Scan(v, store.All{}, nil) {
		if w.Status == Active {
			active[store.PairOf(w.Owner, store.Text(w.Currency))] = true
		}
	}
	for _, w := range wallets.Scan(v, store.All{}, nil) {
		if key := store.PairOf(w.Owner, store.Text(w.Currency)); active[key] {
			if _, ok := primaries.Get(v, key); !ok {
				return fmt.Errorf("%s has active wallets in %s and no primary one", w.Owner, w.Currency)
			}
		}
	}
	return nil
}
