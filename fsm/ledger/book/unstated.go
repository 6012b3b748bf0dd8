package book

import (
	"fmt"
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// A transaction on a bound account is "unstated" as long as the bank has not reported it: until a statement line is
// matched to it, or until it is reversed. This file keeps an index of those transactions, so that the cost of finding
// them does not grow with the number of transactions that already have a line.

// Unstated is a transaction that has moved a bound account, and has neither a statement line nor a reversal.
type Unstated struct {
	Account store.ID      `cbor:"1,keyasint"` // the bound account
	Day     ledger.Day    `cbor:"2,keyasint"`
	Height  uint64        `cbor:"3,keyasint"`
	Amount  ledger.Amount `cbor:"4,keyasint"` // signed like a statement line: positive for money that comes in
}

// indexStart records where the index of unstated transactions begins for a bound account. The index lacks the
// transactions that were posted before the account was bound, or before version 6.
type indexStart struct {
	Account store.ID `cbor:"1,keyasint"`
	Height  uint64   `cbor:"2,keyasint"` // of the first transaction that the index covers
	// LastDayBefore is the latest value date that an earlier transaction can have. It is zero if there is none.
	LastDayBefore ledger.Day `cbor:"3,keyasint,omitempty"`
}

type (
	unstatedKey = store.Pair[store.ID, store.Pair[store.Uint64, store.Uint64]]
	amountKey   = store.Pair[store.ID, store.Uint64]
)

func (u *Unstated) key() unstatedKey {
	return store.PairOf(u.Account, store.PairOf(store.Uint64(u.Day), store.Uint64(u.Height)))
}

func amountOn(account store.ID, amount ledger.Amount) amountKey {
	return store.PairOf(account, store.Uint64(amount))
}

var (
	unstated         = store.NewTable("book.unstated", (*Unstated).key).Since(6)
	unstatedByAmount = store.AddIndex(unstated, "amount", func(u *Unstated) (amountKey, bool) { return amountOn(u.Account, u.Amount), true })
	indexStarts      = store.NewTable("book.unstated_starts", func(s *indexStart) store.ID { return s.Account }).Since(6).Popular()
)

// indexUnstated adds the transaction that was posted last to the index, for each bound account that it has moved. A
// transaction that was posted for a statement line is not added at that line's bank, but may still start the account's index.
func (c *postingContext) indexUnstated() {
	if legacyLacksUnstatedIndex(c.ctx) {
		return
	}
	all := c.bankAccounts()
	for i := range all {
		b := &all[i]
		for _, bound := range b.Accounts {
			amount := netDebitOf(c.current.Postings, bound.ID)
			if amount == 0 {
				continue
			}
			if !indexStarts.Has(c.ctx, bound.ID) {
				c.startIndex(bound.ID, amount)
			}
			if c.hasLineAt == nil || !c.hasLineAt(b.Tenant) {
				unstated.Put(c.ctx, Unstated{Account: bound.ID, Day: c.current.Day, Height: c.posted.Height, Amount: amount})
			}
		}
	}
}

// bankAccounts returns the ledger's bank accounts. It reads them only once for all transactions of a command.
func (c *postingContext) bankAccounts() []Bank {
	if !c.knowsBanks {
		c.banks = BanksOf(c.ctx, c.ledger)
		c.knowsBanks = true
	}
	return c.banks
}

func (c *postingContext) startIndex(account store.ID, amount ledger.Amount) {
	start := indexStart{Account: account, Height: c.posted.Height}
	a := c.poster.Account(account)
	isFirstMovement := a.Debits == max(amount, 0) && a.Credits == max(-amount, 0)
	if !isFirstMovement {
		start.LastDayBefore = ledger.DayOf(c.ctx.Now) + 1 // The ledger's zone may be a day ahead.
	}
	indexStarts.Put(c.ctx, start)
}

func netDebitOf(postings []ledger.Posting, account store.ID) (net ledger.Amount) {
	for i := range postings {
		if postings[i].Debit == account {
			net += postings[i].Amount
		}
		if postings[i].Credit == account {
			net -= postings[i].Amount
		}
	}
	return net
}

// endUnstated takes a transaction out of the bank account's index once it has a line there, or a reversal.
func (b *Bank) endUnstated(ctx *fsm.Context, day ledger.Day, height uint64) {
	for _, bound := range b.Accounts {
		row := Unstated{Account: bound.ID, Day: day, Height: height}
		if unstated.Has(ctx, row.key()) {
			unstated.Delete(ctx, row.key())
		}
	}
}

// dropIndexOfReplaced deletes the index of unstated transactions for each account that the new binding b replaces. Such
// an account is no longer bound, so nothing would keep its index complete. Call it before b is stored.
func (b *Bank) dropIndexOfReplaced(ctx *fsm.Context) {
	before, _ := banks.Get(ctx, store.Text(b.Tenant))
	for _, old := range before.Accounts {
		now, _ := b.In(old.Currency)
		if now.ID == old.ID || !indexStarts.Has(ctx, old.ID) {
			continue
		}
		indexStarts.Delete(ctx, old.ID)
		for _, row := range slices.Collect(old.indexedFrom(ctx, 0)) {
			unstated.Delete(ctx, row.key())
		}
	}
}

// indexedFrom iterates over the account's indexed unstated transactions that are dated on or after the day first, oldest
// first.
func (a *BoundAccount) indexedFrom(r store.Reader, first ledger.Day) iter.Seq[Unstated] {
	return func(yield func(Unstated) bool) {
		for _, u := range unstated.Scan(r, a.ID, store.CursorBefore(store.Uint64(max(first, 0)))) {
			if !yield(u) {
				return
			}
		}
	}
}

func checkUnstated(v *store.View) error {
	for _, u := range unstated.Scan(v, store.All{}, nil) {
		a, _ := ledger.Get(v, u.Account)
		b, _ := MirroredBank(v, a.Tenant, a.ID)
		if !IsUnstated(v, b.Tenant, u.Height) {
			return fmt.Errorf("the transaction at height %d has a statement line or a reversal, but is still listed as missing from the bank's statements", u.Height)
		}
	}
	return nil
}
