package books

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/store"
)

// Tenants lists a tenant and, if it is an API with partners, all of those.
func Tenants(r store.Reader, name string) []string {
	all := []string{name}
	for _, t := range identity.Partners(r, name, nil) {
		all = append(all, string(t.ID))
	}
	return all
}

// Group is the books of several ledgers at one moment.
type Group []member

type member struct {
	*Live
	summed bool // as a partner of the tenant that was asked for
}

// OpenGroup is Open for the ledgers of some tenants and of all their partners.
func OpenGroup(ctx context.Context, v *store.View, reader fsm.Reader, names ...string) (g Group, err error) {
	for _, name := range names {
		for _, tenant := range Tenants(v, name) {
			b, err := Open(ctx, v, reader, nil, tenant)
			switch {
			case err == nil:
				g = append(g, member{b, tenant != name})
			case ledger.ErrNotReady.Is(err) || !identity.HasTenant(v, tenant): // The platform of created ledgers has no books itself.
				return nil, err
			}
		}
	}
	return g, nil
}

// Part reads in the next view, after the rest that a long report takes between two.
func (g Group) Part(read func(*store.View)) error { return g[0].part(read) }

// Position is whose the money of one currency is.
type Position struct {
	Currency string
	Decimals int
	Owed     ledger.Amount // all liabilities above zero: one customer's debt never lessens it
	Own      ledger.Amount // revenue and equity less expenses and such debts
	// Exchanged is the part of Own that customers have sold to a payment API, less what they have bought from it.
	Exchanged ledger.Amount
}

// SummedCurrency names a currency in a sum over ledgers. One whose decimals are its ledger's own is kept apart by that name.
func SummedCurrency(ledgerName, code string, decimals int) string {
	if decimals != money.Decimals(code) {
		return ledgerName + ":" + code
	}
	return code
}

// Positions says what is owed to customers at the end of a day, or today for zero, by currency. It reads every account.
func (g Group) Positions(day ledger.Day) ([]Position, error) {
	return g.PositionsOf(day, func(string) bool { return true })
}

// PositionsOf is Positions for the accounts whose names count.
func (g Group) PositionsOf(day ledger.Day, counts func(name string) bool) (all []Position, err error) {
	for _, b := range g {
		name := b.ledgers[0].Name
		for row, err := range b.Rows(Scope{Ledger: name, To: day}, "") {
			if err != nil {
				return nil, err
			}
			if !counts(row.Name) {
				continue
			}
			if b.summed {
				row.Currency = SummedCurrency(name, row.Currency, row.Decimals)
			}
			at, known := slices.BinarySearchFunc(all, row.Currency, func(p Position, code string) int { return cmp.Compare(p.Currency, code) })
			if !known {
				all = slices.Insert(all, at, Position{Currency: row.Currency, Decimals: row.Decimals})
			}
			if err := all[at].add(row); err != nil {
				return nil, err
			}
		}
	}
	return all, nil
}

func (p *Position) add(row Row) (err error) {
	switch {
	case row.Kind == ledger.Liability && row.Closing < 0:
		p.Owed, err = p.Owed.Plus(-row.Closing)
	case row.Kind != ledger.Asset:
		p.Own, err = p.Own.Plus(-row.Closing)
	}
	if err == nil && row.Kind == ledger.Revenue && strings.HasPrefix(row.Name, ledger.Exchange+":") {
		p.Exchanged, err = p.Exchanged.Plus(-row.Closing)
	}
	return err
}

// Assets visits the asset accounts of built-in ledgers at the end of a day, each with the API of its ledger. They add
// up to Owed and Own. It skips the liabilities, so its cost does not grow with the number of customers.
func (g Group) Assets(day ledger.Day, visit func(api string, row Row)) error {
	for _, b := range g {
		for row, err := range b.assets(day) {
			if err != nil {
				return err
			}
			visit(b.ledgers[0].API, row)
		}
	}
	return nil
}

func (b *Live) assets(day ledger.Day) iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		for first, more := "", true; more; {
			more = false
			for row, err := range b.Rows(Scope{Ledger: b.ledgers[0].Name, To: day}, first) {
				if code, _, _ := strings.Cut(row.Name, ":"); row.Kind == ledger.Liability {
					first, more = code+";", true // The semicolon follows the colon.
					break
				}
				if (err != nil || row.Kind == ledger.Asset) && !yield(row, err) {
					return
				}
			}
		}
	}
}
