package payment

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// EntryKind says what has changed the balance at Stripe.
type EntryKind string

// The kinds of ProviderEntry.
const (
	EntryPayment    EntryKind = "payment"    // a top-up, its refund, or the failure of either
	EntryDispute    EntryKind = "dispute"    // of a top-up, withdrawn or reinstated
	EntryFee        EntryKind = "fee"        // a fee that belongs to no single payment
	EntryPayout     EntryKind = "payout"     // to the bank, or back from it
	EntryOther      EntryKind = "other"      // such as other sales of the account, and reserves
	EntryUnreadable EntryKind = "unreadable" // not booked: the ledger cannot hold its amount, or Stripe does not show its payment
)

// ProviderEntry is one balance transaction of Stripe. It changes the balance by Amount less Fee.
type ProviderEntry struct {
	ID       string        `cbor:"1,keyasint"`
	Kind     EntryKind     `cbor:"2,keyasint"`
	Amount   ledger.Amount `cbor:"3,keyasint,omitempty"` // below zero if it leaves the balance
	Fee      ledger.Amount `cbor:"4,keyasint,omitempty"` // below zero if Stripe gives one back
	Currency string        `cbor:"5,keyasint"`           // in which Stripe settles
	// Original is Amount in the currency of the top-up, if that is another one.
	Original         ledger.Amount `cbor:"6,keyasint,omitempty"`
	OriginalCurrency string        `cbor:"7,keyasint,omitempty"`
	Source           string        `cbor:"8,keyasint,omitempty"` // the id of the charge, refund, dispute or payout
	At               store.Time    `cbor:"9,keyasint,omitempty"`
	Tenant           string        `cbor:"10,keyasint,omitempty"` // BookProvider fills it in
}

// ProviderCursor records how far Stripe's balance transactions have been read. They are read in rounds. Each round pages
// through all transactions created from Since on, newest first.
type ProviderCursor struct {
	Since store.Time `cbor:"1,keyasint,omitempty"`
	After string     `cbor:"2,keyasint,omitempty"` // the last id that the round has read; empty between rounds
	Began store.Time `cbor:"3,keyasint,omitempty"` // when the latest round began
	// From is the earliest Since so far. It is set only in an installation that began at version 1, where the operator
	// chooses how far back to reconcile.
	From store.Time `cbor:"4,keyasint,omitempty"`
}

// ProviderCheck is the state of a tenant's reconciliation with Stripe.
type ProviderCheck struct {
	Tenant     string         `cbor:"1,keyasint"`
	Cursor     ProviderCursor `cbor:"2,keyasint"`
	CheckedAt  store.Time     `cbor:"3,keyasint,omitempty"` // when the last round ended
	Entries    int64          `cbor:"4,keyasint,omitempty"`
	Recovered  int64          `cbor:"5,keyasint,omitempty"` // wallet changes that no Stripe event had reported
	Unreadable int64          `cbor:"6,keyasint,omitempty"`
	Currencies []string       `cbor:"7,keyasint,omitempty"` // in which Stripe has settled
}

type ofTenant = store.Pair[store.Text, store.Text]

func keyOf(tenant, id string) ofTenant { return store.PairOf(store.Text(tenant), store.Text(id)) }

var (
	providerEntries = store.NewTable("payment.provider_entries", func(e *ProviderEntry) ofTenant { return keyOf(e.Tenant, e.ID) }).Since(2)
	providerChecks  = store.NewTable("payment.provider_checks", func(c *ProviderCheck) store.Text { return store.Text(c.Tenant) }).Since(2)
)

// ProviderCheckOf returns the state of the reconciliation. It is zero before the first page.
func ProviderCheckOf(r store.Reader, tenant string) ProviderCheck {
	c, _ := providerChecks.Get(r, store.Text(tenant))
	return c
}

// HasProviderEntry reports whether a balance transaction is booked.
func HasProviderEntry(r store.Reader, tenant, id string) bool {
	return providerEntries.Has(r, keyOf(tenant, id))
}

// ProviderPage is the input of BookProvider.
type ProviderPage struct {
	Tenant    string          `cbor:"1,keyasint"`
	Entries   []ProviderEntry `cbor:"2,keyasint,omitempty"`
	Next      ProviderCursor  `cbor:"3,keyasint"`
	Recovered int64           `cbor:"4,keyasint,omitempty"`
}

// MaxProviderPage is the largest number of entries in one page, both in a ProviderPage and in Stripe's API.
const MaxProviderPage = 100

// BookProvider books each of Stripe's balance transactions once, and moves the cursor. It changes no wallet. A page that
// arrives late from a former leader is harmless: it can only move the cursor back, so that some transactions are read again.
var BookProvider = fsm.Command[ProviderPage, fsm.Nothing]{
	Name: "payment.book_provider/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ledger.ErrTooLarge},
}

func bookProvider(ctx *fsm.Context, c ProviderPage) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node || len(c.Entries) > MaxProviderPage {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	check := ProviderCheckOf(ctx, c.Tenant)
	for _, e := range c.Entries {
		e.Tenant = c.Tenant
		if HasProviderEntry(ctx, c.Tenant, e.ID) {
			continue
		}
		highest := max(e.Amount, e.Fee, e.Original)
		lowest := min(e.Amount, e.Fee, e.Original)
		if highest > ledger.MaxAmount || lowest < -ledger.MaxAmount {
			return fsm.Nothing{}, ledger.ErrTooLarge
		}
		if err := e.book(ctx); err != nil {
			return fsm.Nothing{}, err
		}
		providerEntries.Put(ctx, e)
		if !slices.Contains(check.Currencies, e.Currency) {
			check.Currencies = append(slices.Clip(check.Currencies), e.Currency) // Clip forces a copy of the stored slice.
		}
		if check.Entries++; e.Kind == EntryUnreadable {
			check.Unreadable++
		}
	}
	check.Tenant = c.Tenant
	check.Cursor = c.Next
	check.Recovered += c.Recovered
	if c.Next.After == "" {
		check.CheckedAt = ctx.Now
	}
	providerChecks.Put(ctx, check)
	return fsm.Nothing{}, nil
}

// providerAddsUp checks the invariant that the balance of each ledger.Provider account equals the sum of the stored entries'
// moves.
func providerAddsUp(v *store.View) error {
	var accounts []store.ID
	sums := map[store.ID]ledger.Amount{}
	for _, e := range providerEntries.Scan(v, store.All{}, nil) {
		for _, m := range e.moves() {
			account := ledger.Clearing(e.Tenant, ledger.Provider, m.currency, Stripe)
			if _, seen := sums[account]; !seen {
				accounts = append(accounts, account)
			}
			sums[account] += m.amount
		}
	}
	for _, id := range accounts {
		if a, _ := ledger.Get(v, id); -a.Balance() != sums[id] {
			return fmt.Errorf("%s holds %d, its entries add up to %d", id, -a.Balance(), sums[id])
		}
	}
	return nil
}
