package books

import (
	"context"
	"math/big"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/console"
	"coffer/http/service/books"
	"coffer/store"
)

// chartedDays is how many days the overview draws.
const chartedDays = 30

// maxConcurrent is how many partners of one API a request adds up itself. More are slow figures.
const maxConcurrent = 20

// tally is what the overview knows of all ledgers of one API.
type tally struct {
	held      map[books.Currency]*big.Int
	moved     allSeries
	customers int64
}

func newTally() *tally { return &tally{held: map[books.Currency]*big.Int{}, moved: allSeries{}} }

// tallyOf adds up an API. That is slow for many partners, and for the ledger API, which keeps no sum of its liabilities.
func (o *overview) tallyOf(v *console.Visit, api string) console.SlowAnswer[*tally] {
	today := ledger.CalendarOf(v.View).DayAt(v.Now())
	partners, more := store.Collect(identity.Partners(v.View, api, nil), maxConcurrent)
	slow := more != nil || api == book.Platform && len(partners) > 0
	if slow {
		reader := v.Console().Reader
		return o.tallies.Answer(v, api, func(ctx context.Context) (*tally, error) { return tallyInParts(ctx, reader, api, today) })
	}
	t := newTally()
	if api != book.Platform {
		for _, tenant := range books.Tenants(v.View, api) {
			t.addBuiltIn(v.View, api, tenant, today)
		}
	}
	return console.SlowAnswer[*tally]{Value: t}
}

// tallyInParts reads each ledger in views of its own.
func tallyInParts(ctx context.Context, reader fsm.Reader, api string, today ledger.Day) (*tally, error) {
	var tenants []string
	err := readPart(ctx, reader, func(view *store.View) error {
		tenants = books.Tenants(view, api)
		return nil
	})
	if err != nil {
		return nil, err
	}
	t := newTally()
	for _, tenant := range tenants {
		switch {
		case api != book.Platform:
			err = readPart(ctx, reader, func(view *store.View) error {
				t.addBuiltIn(view, api, tenant, today)
				return nil
			})
		case tenant != book.Platform: // That platform has no books itself.
			err = t.addCreated(ctx, reader, tenant, today)
		default:
			err = t.addParties(ctx, reader)
		}
		if err != nil {
			return nil, err
		}
	}
	return t, nil
}

// readPart opens a view, unless the node is stopping.
func readPart(ctx context.Context, reader fsm.Reader, read func(*store.View) error) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return reader.Read(ctx, fsm.Stale, read)
}

// addBuiltIn reads no account, only sums that the postings keep.
func (t *tally) addBuiltIn(r store.Reader, api, tenant string, today ledger.Day) {
	t.customers += console.CustomersIn(r, tenant)
	for _, b := range booksOf(r, api, tenant) {
		currency := books.Scope{}.CurrencyOf(r, tenant, b.Currency)
		addUp(sumFor(t.held, currency), b.Supply, -earnedBy(r, tenant, b.Currency), -b.Own)
	}
	t.addVolume(r, tenant, today)
}

// addCreated reads every account of a ledger of the ledger API.
func (t *tally) addCreated(ctx context.Context, reader fsm.Reader, name string, today ledger.Day) error {
	var group books.Group
	var bank book.Bank
	err := readPart(ctx, reader, func(view *store.View) (err error) {
		bank, _ = book.BankOf(view, name) // Without a bank account, every liability counts as a customer's.
		t.addVolume(view, name, today)
		group, err = books.OpenGroup(ctx, view, reader, name)
		return err
	})
	if err != nil {
		return err
	}
	positions, err := group.PositionsOf(0, bank.Safeguards)
	if err != nil {
		return err
	}
	if err := t.addAccountsWithoutParty(ctx, reader, name, &bank); err != nil {
		return err
	}
	return readPart(ctx, reader, func(view *store.View) error {
		for _, p := range positions {
			currency := books.Scope{}.CurrencyOf(view, name, p.Currency)
			addUp(sumFor(t.held, currency), p.Owed)
		}
		return nil
	})
}

// addVolume reads tomorrow too, because that is today in a ledger further east.
func (t *tally) addVolume(r store.Reader, name string, today ledger.Day) {
	if !ledger.Ready(r) {
		return
	}
	days := books.Scope{From: today - chartedDays + 1, To: today + 1}
	for currency, day := range books.Turnovers(r, days, []string{name}) {
		t.moved.add(currency, day)
	}
}
