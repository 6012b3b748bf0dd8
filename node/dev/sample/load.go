package sample

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"sync"
	"time"

	"coffer/fsm/ledger/book"
	"coffer/http/admin"
	"coffer/http/ledger/client"
	"coffer/http/service/books"
)

// company is the marketplace while it is loaded. Its fixed seed gives every user the same sample on the same day.
type company struct {
	*Host
	ctx    context.Context
	clock  *Clock
	ledger *client.Client
	random *rand.Rand

	buyers, sellers []*customer
	orders          int           // how many it has numbered
	sales           []*order      // booked since the last refunds
	preorders       []*order      // whose holds are open, the oldest first
	latestPayout    client.Payout // that the bank has paid
}

// Load plays the company's history on a new node, whose Config.Clock must be clock.Now. It leaves that clock at the real time.
// If it fails or the process ends before it returns, CheckComplete refuses the directory from then on.
func Load(ctx context.Context, h *Host, clock *Clock) error {
	if err := (record{}).save(h.DataDir); err != nil {
		return err
	}
	c := &company{Host: h, ctx: ctx, clock: clock, random: rand.New(rand.NewPCG(1, 1))}
	key, err := c.createLedger()
	if err != nil {
		return fmt.Errorf("create the ledger: %w", err)
	}
	if err := inTurn(c.openAccounts, c.bindBank, c.hire); err != nil {
		return fmt.Errorf("set up the company: %w", err)
	}
	for _, d := range clock.dates {
		if err := c.work(d); err != nil {
			return fmt.Errorf("play %s: %w", d.start.Format(time.DateOnly), err)
		}
	}
	clock.arrive()
	h.Testbed.ClockMoved()
	if err := inTurn(c.screenCustomers, c.requestApprovals, c.sellLatest); err != nil {
		return fmt.Errorf("prepare the waiting work: %w", err)
	}
	return record{Complete: true, Key: key}.save(h.DataDir)
}

func (c *company) createLedger() (key string, err error) {
	if err := c.operate(c.ctx, http.MethodPost, "/ledgers", admin.NewLedger{Name: Ledger}, nil); err != nil {
		return "", err
	}
	key, err = c.createKey(c.ctx)
	if err != nil {
		return "", err
	}
	c.ledger, err = c.client(key)
	return key, err
}

// createKey makes a key of the sample's ledger with every scope.
func (h *Host) createKey(ctx context.Context) (string, error) {
	wanted := admin.NewLedgerKey{Scopes: []string{book.Read, book.Write, book.Close, book.Screen, book.BookLines, book.Pay}}
	var made admin.LedgerKey
	err := h.operate(ctx, http.MethodPost, "/ledgers/"+Ledger+"/keys", wanted, &made)
	return made.Key, err
}

// work plays one day.
func (c *company) work(d date) error {
	schedule := []struct {
		hour int
		task func(date) error
	}{
		{6, c.exchangeWithBank}, {8, c.closeMonth}, {9, c.refund}, {10, c.sell}, {12, c.shipPreorders}, {14, c.sell}, {16, c.takePreorders}, {19, c.sell},
	}
	for _, step := range schedule {
		c.clock.advanceTo(d.at(step.hour))
		if err := step.task(d); err != nil {
			return err
		}
	}
	return nil
}

func (c *company) closeMonth(d date) error {
	if !d.closes {
		return nil
	}
	return c.operate(c.ctx, http.MethodPost, "/ledgers/"+Ledger+"/periods", books.Closing{Through: d.endOfLastMonth()}, nil)
}

// inTurn calls the functions until one fails.
func inTurn(functions ...func() error) error {
	for _, f := range functions {
		if err := f(); err != nil {
			return err
		}
	}
	return nil
}

// together makes a call for each item at the same time, and returns the first error. The calls then share log entries, and so
// the syncs of the disk. No call may depend on another.
func together[T any](items []T, call func(T) error) error {
	failures := make([]error, len(items))
	var calls sync.WaitGroup
	for i, item := range items {
		calls.Go(func() { failures[i] = call(item) })
	}
	calls.Wait()
	return cmp.Or(failures...)
}
