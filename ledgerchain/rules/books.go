package rules

import (
	"cmp"
	"fmt"
	"slices"

	"coffer/ledgerchain"
)

// Stated is what a snapshot or a state says beside its entries. The rules believe none of it.
type Stated struct {
	// Accounts have their Title and may have their balance. The Books own them afterwards.
	Accounts []*Account
	// ListsAccounts says that Accounts has every built-in account. Snapshots up to release 0.4 have none.
	ListsAccounts bool
	Closings      []ClosingKey // those of one ledger oldest first
	Calendar      Calendar     // the latest
	SealKey       [32]byte
}

// Given is what the Books begin with.
type Given struct {
	Stated
	// From is the index of the first entry that will be added. Those before it are archived.
	From uint64
	// Reread visits entries that were added before. A seal needs those that came after its balances were read,
	// and a refund needs its original.
	Reread func(from, to uint64, visit func(*Entry))
	Cores  int // all when zero
}

// Books are what the entries so far give. They are for one goroutine, and may be read by many after Finish.
type Books struct {
	Accounts []*Account
	Seals    []Seal
	Closings []Closing
	Calendar Calendar // of the latest entry that states one
	Erased   []uint64 // indexes, rising
	// RecordsErasures says that version 5 has written to the chain, so that an entry names each erasure.
	RecordsErasures bool
	// FirstTime and LastTime are those of the first and the last entry that was added, in microseconds since 1970.
	FirstTime, LastTime int64

	unplaced       activity // of the accounts whose ledger is unknown
	given          Given
	fault          *Fault
	byID           map[string]*Account
	books          map[string]*book
	sorted         []*Account // see inSealOrder
	size           uint64
	lostBelow      uint64 // the index after the last entry whose legs are unknown
	firstLost      uint64 // valid once lostBelow is not zero
	recorded       map[uint64]bool
	givenBack      map[uint64]givenBack // by the index of the original
	calendarClosed int64                // the time up to which a closing has fixed the calendar
}

// NewBooks returns the books before their first entry.
func NewBooks(given Given) *Books {
	b := &Books{
		given: given, size: given.From, lostBelow: given.From,
		byID: make(map[string]*Account, len(given.Accounts)), books: map[string]*book{}, recorded: map[uint64]bool{},
		givenBack: map[uint64]givenBack{},
	}
	for _, a := range given.Accounts {
		b.fault = cmp.Or(b.fault, b.list(a))
	}
	for _, key := range given.Closings {
		b.expect(key)
	}
	if given.From > 0 {
		b.Calendar = given.Calendar
	}
	return b
}

// State takes the balance that is claimed for an account at the end of the chain.
func (b *Books) State(balance ledgerchain.Balance) {
	b.account([]byte(balance.Account), []byte(balance.Currency)).Stated = balance.Amount
}

// Add takes the next entry. After a fault it does nothing but return that fault again.
func (b *Books) Add(e *Entry) *Fault {
	if b.fault == nil {
		b.size = e.Index + 1
		b.FirstTime = cmp.Or(b.FirstTime, e.Time)
		b.LastTime = e.Time
		b.fault = b.add(e).at(e.Index)
	}
	return b.fault
}

func (b *Books) add(e *Entry) *Fault {
	if e.fault != nil {
		return e.fault
	}
	if wrong := b.post(e); wrong != nil {
		return wrong
	}
	if e.Payload == nil {
		return b.noteErased(e)
	}
	b.RecordsErasures = b.RecordsErasures || e.namesSource
	isOfAudit := string(e.module) == "audit"
	switch {
	case e.Kind == ledgerchain.KindSeal:
		return b.seal(e)
	case e.Kind == ledgerchain.KindAccount && string(e.module) == "ledger":
		return b.open(e)
	case e.Kind == ledgerchain.KindClosing && isOfAudit:
		return b.close(e)
	case e.Kind == ledgerchain.KindCalendar && isOfAudit:
		return b.setCalendar(e)
	case e.Kind == ledgerchain.KindErasure && isOfAudit:
		return b.recordErasure(e)
	case e.Kind == ledgerchain.KindBankLines && isOfAudit:
		return checkBankLines(e)
	}
	return b.noteGivenBack(e)
}

func (b *Books) post(e *Entry) *Fault {
	isNamed := e.IsNamed()
	if !isNamed {
		e.Day = b.given.Calendar.dayAt(e.Time)
	}
	for i := range e.Legs {
		leg := &e.Legs[i]
		a := b.account(leg.ID, leg.Currency)
		leg.Account = a
		switch first := e.Legs[0].Account; {
		case !b.isKnown(a):
			return unknownAccount(a)
		case a.book != first.book || a.IsNamed() != isNamed:
			return broken("two_ledgers", "accounts of one ledger", first.ID+" and "+a.ID)
		case isNamed && (e.Day == 0 || e.Kind != ledgerchain.KindPosting):
			return broken("malformed_postings", "a posting with a value date", "something else")
		case isNamed && e.Day <= a.book.closedThrough:
			return broken("period_closed", "a value date after "+formatDay(a.book.closedThrough), formatDay(e.Day))
		}
		if wrong := cmp.Or(add(&a.Debits, max(-leg.Net, 0)), add(&a.Credits, max(leg.Net, 0))); wrong != nil {
			return wrong
		}
		a.countForClosing(e.Day, leg.Net)
	}
	if slices.ContainsFunc(e.Legs, func(leg Leg) bool { return leg.Net != 0 }) { // The journal has no row for any other.
		b.activityOf(e.Legs[0].Account.book).add(e.Day)
	}
	return nil
}

// IsComplete reports whether the legs of all entries so far are known.
func (b *Books) IsComplete() bool { return b.lostBelow == 0 }

// Finish compares the stated balances with the entries, once all are added. It returns the first fault of all.
func (b *Books) Finish() *Fault {
	for _, check := range []func() *Fault{b.checkErasures, b.checkChart, b.checkBalances, b.checkRefunds} {
		if b.fault == nil {
			b.fault = check()
		}
	}
	return b.fault
}

func (b *Books) checkBalances() *Fault {
	for _, a := range b.Accounts {
		isDerived := b.IsComplete() || a.isOpened // No entry of a named account is ever erased.
		if derived := a.Credits - a.Debits; isDerived && derived != a.Stated {
			return broken("balance_mismatch", fmt.Sprintf("%d %s on %s", derived, a.Currency, a.ID), a.Stated)
		}
	}
	return b.checkLaterSeals()
}
