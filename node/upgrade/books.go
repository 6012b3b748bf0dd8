package upgrade

import (
	"maps"
	"math"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
)

// chain copies the entries with their openings and links, and sums them up by kind.
func (c *converter) chain(name string) error {
	var sums []ledger.KindSum
	var index uint64
	err := c.old.Values(name, func(value []byte) error {
		c.done++
		if err := c.write(name, 0, value); err != nil {
			return err
		}
		f := ledger.FactAt(c.batch, index)
		index++
		at := slices.IndexFunc(sums, func(s ledger.KindSum) bool { return s.Module == f.Module && s.Kind == f.Kind })
		if at < 0 {
			at, sums = len(sums), append(sums, ledger.KindSum{Module: f.Module, Kind: f.Kind})
		}
		sums[at].Entries++
		sums[at].Volume += min(max(f.Amount, -f.Amount), math.MaxInt64-sums[at].Volume)
		return nil
	})
	if err != nil {
		return err
	}
	for _, sum := range sums {
		if err := put(c, "ledger.kinds", sum); err != nil {
			return err
		}
	}
	return nil
}

// accounts puts all accounts into the books of AEVION, and adds up the money supply. The
// operator's own keep their ids, because the chain names them: see ledger.Legacy.
func (c *converter) accounts(name string) error {
	supply := map[string]ledger.Amount{}
	err := each(func(c *converter, a *ledger.Account) (err error) {
		a.Tenant = identity.AEVION
		if w, ok := wallet.Get(c.batch, a.Tenant, a.ID); ok && w.Status != wallet.Active {
			a.Flags |= ledger.Inactive
		}
		if a.Kind != ledger.Asset && a.Last != 0 {
			if supply[a.Currency], err = supply[a.Currency].Plus(a.Balance()); err != nil {
				return err
			}
		}
		return put(c, name, *a)
	})(c, name)
	if err != nil {
		return err
	}
	for _, currency := range slices.Sorted(maps.Keys(supply)) {
		if err := put(c, "ledger.supplies", ledger.Supply{Tenant: identity.AEVION, Currency: currency, Amount: supply[currency]}); err != nil {
			return err
		}
	}
	return nil
}
