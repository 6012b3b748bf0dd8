package bank

import (
	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
)

// LedgerKey is a key that reads and writes a ledger.
var LedgerKey = identity.NewKey{Prefix: "key", Scopes: []string{book.Read, book.Write}, Hash: "h"}

// CreateLedger creates a ledger and acts with its first key from now on.
func (b *Bank) CreateLedger(name string) identity.Key {
	b.Helper()
	key := By(b, Root, book.Create, book.Creation{Name: name, Zone: "UTC", Key: LedgerKey})
	b.As(key.Actor())
	return key
}

// OpenAccounts opens accounts of one type, currency and overdraft in the acting key's ledger.
func (b *Bank) OpenAccounts(kind ledger.Kind, currency string, overdraft ledger.Amount, names ...string) {
	b.Helper()
	for _, name := range names {
		fsmtest.Must(b.Machine, book.OpenAccount, book.Opening{Name: name, Kind: kind, Currency: currency, Overdraft: overdraft})
	}
}

// Move is one posting between named accounts.
func Move(debit, credit string, amount ledger.Amount) book.Posting {
	return book.Posting{Debit: debit, Credit: credit, Amount: amount}
}

// Book posts a transaction of today in the acting key's ledger.
func (b *Bank) Book(postings ...book.Posting) book.Booked {
	b.Helper()
	return fsmtest.Must(b.Machine, book.Post, book.Draft{Postings: postings})
}

// BookSum moves any amount up to 2^63-1, in as many postings as that takes.
func (b *Bank) BookSum(debit, credit string, sum ledger.Amount) {
	b.Helper()
	for sum > 0 {
		var postings []book.Posting
		for ; sum > 0 && len(postings) < book.MaxPostings; sum -= min(sum, ledger.MaxAmount) {
			postings = append(postings, Move(debit, credit, min(sum, ledger.MaxAmount)))
		}
		b.Book(postings...)
	}
}

// SetZone changes COFFER_TIMEZONE, and puts its offsets in force as the leader does.
func (b *Bank) SetZone(zone string, shifts ...ledger.Shift) {
	b.Helper()
	b.Set("COFFER_TIMEZONE", zone)
	b.AsNode(func() { fsmtest.Must(b.Machine, ledger.SetCalendar, ledger.Calendar{Zone: zone, Shifts: shifts}) })
}

// CloseThrough has an operator close a ledger. One with many accounts is left without its root.
func (b *Bank) CloseThrough(name string, through ledger.Day) book.Period {
	b.Helper()
	return By(b, Root, book.ClosePeriod, book.Closing{Ledger: name, Through: through})
}
