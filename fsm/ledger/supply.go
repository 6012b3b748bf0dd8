package ledger

import (
	"fmt"
	"iter"
	"maps"

	"coffer/store"
)

// Supply is all the money of a tenant in one currency that is still in the
// appliance: what it owes customers, and what it has earned less its expenses. It is summed
// up from the inner sides of transactions, the accounts of assets from the outer
// ones: so each proves the other without a look at all accounts.
type Supply struct {
	Tenant   string `cbor:"1,keyasint"`
	Currency string `cbor:"2,keyasint"`
	Amount   Amount `cbor:"3,keyasint"`
}

type supplyKey = store.Pair[store.Text, store.Text]

func (s *Supply) key() supplyKey { return store.PairOf(store.Text(s.Tenant), store.Text(s.Currency)) }

var supplies = store.NewTable("ledger.supplies", (*Supply).key)

// SupplyOf returns the money supply of a tenant in one currency.
func SupplyOf(r store.Reader, tenant, currency string) Amount {
	s, _ := supplies.Get(r, store.PairOf(store.Text(tenant), store.Text(currency)))
	return s.Amount
}

// Supplies visits the money supply of a tenant, by currency.
func Supplies(r store.Reader, tenant string) iter.Seq[Supply] {
	return func(yield func(Supply) bool) {
		for _, s := range supplies.Scan(r, store.Text(tenant), nil) {
			if !yield(s) {
				return
			}
		}
	}
}

// inSupply tells that an account is an inner side. Named accounts mean what their tenant says, so they are none.
func (a *Account) inSupply() bool { return a.Kind != Asset && a.Code != Own }

// prepareSupply checks what the transaction brings in or takes out. Most bring
// nothing, so they write nothing.
func (p *Poster) prepareSupply(t *Transaction) (err error) {
	p.supply = Supply{}
	var change Amount
	for i := range p.legs {
		if p.legs[i].account.inSupply() {
			change += p.legs[i].net
		}
	}
	if change == 0 {
		return nil
	}
	p.supply = Supply{Tenant: t.Tenant, Currency: t.Currency}
	before, _ := supplies.Get(p.ctx, p.supply.key())
	if p.supply.Amount, err = before.Amount.Plus(change); err != nil {
		return ErrTooLarge
	}
	return nil
}

func supplyAddsUp(v *store.View) error {
	sums := map[supplyKey]Amount{}
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if balance := a.Balance(); a.inSupply() && balance != 0 {
			sums[store.PairOf(store.Text(a.Tenant), store.Text(a.Currency))] += balance
		}
	}
	for _, s := range supplies.Scan(v, store.All{}, nil) {
		if sums[s.key()] != s.Amount {
			return fmt.Errorf("%s of %s: accounts hold %d, the supply says %d", s.Currency, s.Tenant, sums[s.key()], s.Amount)
		}
		delete(sums, s.key())
	}
	maps.DeleteFunc(sums, func(_ supplyKey, sum Amount) bool { return sum == 0 }) // all of it is lent
	if len(sums) > 0 {
		return fmt.Errorf("%d currencies are held and have no supply", len(sums))
	}
	return nil
}
