package book

import (
	"cmp"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/store"
)

// EventType says what has happened. The numbers are stored.
type EventType uint8

// The types of events.
const (
	TransactionCreated EventType = iota
	AccountCreated
	AccountUpdated
	HoldCreated
	HoldCaptured // also for a partial capture
	HoldReleased
	HoldExpired
	HoldAdjusted
	TransactionUpdated
	PartyUpdated
	ScreeningUpdated
	LineCreated
	LineUpdated
	PayoutCreated
	PayoutUpdated
	TransactionErased // since version 5
	LedgerRestored    // since version 5; Event.Height is the size of the chain at the restore
	AccountErased     // since version 7
	HoldErased        // since version 7
)

// EventNames holds the names that clients see, indexed by EventType.
var EventNames = [...]string{
	"transaction.created", "account.created", "account.updated", "hold.created", "hold.captured", "hold.released", "hold.expired",
	"hold.adjusted", "transaction.updated", outbox.PartyUpdated, outbox.ScreeningUpdated,
	"line.created", "line.updated", "payout.created", "payout.updated", "transaction.erased", "ledger.restored",
	"account.erased", "hold.erased",
}

// Event is one change of a ledger. The event for a new transaction is not stored, because it can be
// derived from the transaction's entry.
type Event struct {
	Ledger  string     `cbor:"1,keyasint"`
	At      store.Time `cbor:"2,keyasint"` // unique among events; for a new transaction, the time of its entry
	Type    EventType  `cbor:"3,keyasint,omitempty"`
	Height  uint64     `cbor:"4,keyasint,omitempty"` // of the transaction, including one that a capture posted
	Subject store.ID   `cbor:"5,keyasint,omitempty"` // an account, a hold, a party, a screening or a payout

	Taken  ledger.Amount     `cbor:"10,keyasint,omitempty"` // Taken and Status describe the hold after the event
	Status ledger.HoldStatus `cbor:"11,keyasint,omitempty"`

	Left *AccountState `cbor:"12,keyasint,omitempty" since:"3"` // the account's state after the event
	// Terms holds the hold's terms after the event. It is set only once the hold has been adjusted.
	Terms *Terms `cbor:"13,keyasint,omitempty" since:"3"`
	// Screened is set for the events that only keys with the scope Screen may see.
	Screened *Screened `cbor:"14,keyasint,omitempty" since:"3"`

	Line         *ListedLine    `cbor:"15,keyasint,omitempty" since:"3"` // the statement line after the event
	PayoutStatus payment.Status `cbor:"16,keyasint,omitempty" since:"3"` // the payout's status after the event

	Capture string `cbor:"17,keyasint,omitempty" since:"4"` // the id of the transaction that a capture posted

	BankState *payment.BankState `cbor:"18,keyasint,omitempty" since:"5"` // the payout's state at the bank; nil if that is zero

	// BankAccount names the bank account of the line or the payout. It is empty in an event from before version 6, which was
	// delivered without that name.
	BankAccount string `cbor:"19,keyasint,omitempty" since:"6"`

	// IsErased is set in the AccountCreated event of an account whose texts have been erased since.
	IsErased bool `cbor:"20,keyasint,omitempty" since:"7"`
}

// AccountState holds the properties of an account that can change.
type AccountState struct {
	Flags       ledger.Flags  `cbor:"1,keyasint"`
	CreditLimit ledger.Amount `cbor:"2,keyasint,omitempty"`
	Debits      ledger.Amount `cbor:"3,keyasint,omitempty"`
	Credits     ledger.Amount `cbor:"4,keyasint,omitempty"`
	Pending     ledger.Amount `cbor:"5,keyasint,omitempty"`
	Texts       string        `cbor:"6,keyasint,omitempty"` // sealed
	Ceiling     ledger.Amount `cbor:"7,keyasint,omitempty"`
}

type eventKey = store.Pair[store.Text, store.Time]

func (e *Event) key() eventKey { return store.PairOf(store.Text(e.Ledger), e.At) }

var events = store.NewTable("book.events", (*Event).key).Since(2).Dense()

func record(ctx *fsm.Context, e Event) {
	events.Insert(ctx, e) // The key is new, because e.At comes from ctx.Tick, which never repeats.
	publish(ctx, e.Ledger, e.At)
}

// onRestored records a LedgerRestored event in every ledger that is not built in, to warn clients that events may have
// been lost. This must be the ledger's first event after the restore, because clients are told that the event before it
// is the last one that survived.
func onRestored(ctx *fsm.Context, _ fsm.Nothing) error {
	if legacyRestoresSilently(ctx) {
		return nil
	}
	for _, l := range slices.Collect(All(ctx)) {
		if l.BuiltIn() {
			continue
		}
		record(ctx, Event{Ledger: l.Name, At: ctx.Tick(), Type: LedgerRestored, Height: ledger.Size(ctx)})
	}
	return nil
}

// RecordErasure records a TransactionErased event for the entry at the given index, so that clients learn that its texts
// are gone. It does so for built-in ledgers too. It does nothing for an entry without legs.
func RecordErasure(ctx *fsm.Context, index uint64) {
	if ledger.LegacyErasesSilently(ctx) {
		return
	}
	f := ledger.BookedAt(ctx, index)
	if len(f.Legs) == 0 {
		return
	}
	a, _ := ledger.Get(ctx, f.Legs[0].Account)
	record(ctx, Event{Ledger: a.Tenant, At: ctx.Tick(), Type: TransactionErased, Height: index + 1})
}

// EventPrefix begins the id of every event.
const EventPrefix = "evt_"

// EventID returns the id of the event at a time. Ids sort in the order of their events.
func EventID(at store.Time) store.ID { return store.ID(fmt.Sprintf("%s%016x", EventPrefix, int64(at))) }

// recordAccount records an event with a copy of the account's state, so that later changes and
// postings need not keep any history.
func recordAccount(ctx *fsm.Context, what EventType, a *Account) {
	s := &a.State
	left := AccountState{Flags: s.Flags, CreditLimit: s.CreditLimit, Debits: s.Debits, Credits: s.Credits, Pending: s.Pending, Texts: a.Texts, Ceiling: s.Ceiling}
	record(ctx, Event{Ledger: s.Tenant, At: ctx.Tick(), Type: what, Subject: s.ID, Left: &left})
}

// Hold returns the event's hold as it was right after the event.
func (e *Event) Hold(r store.Reader) Hold {
	h, _ := ledger.HoldOf(r, e.Subject)
	h.Taken = e.Taken
	h.Status = e.Status
	detail, _ := holdDetails.Get(r, h.ID)
	terms := cmp.Or(e.Terms, &detail.Placed)
	if terms.Amount != 0 {
		h.Amount = terms.Amount
		h.ExpiresAt = terms.ExpiresAt
	}
	return describeHoldAt(r, h, e.At)
}

// Account returns the event's account as it was right after the event. Events from before version 3 do not store that
// state. For them it returns the current state, except that an AccountCreated event shows the account open and empty.
func (e *Event) Account(r store.Reader) Account {
	now, _ := ledger.Get(r, e.Subject)
	a := Describe(r, now)
	left := e.Left
	if left == nil && e.Type == AccountCreated {
		left = &AccountState{Flags: now.Flags & ledger.NoOverdraft, CreditLimit: now.CreditLimit, Texts: a.Texts}
	}
	if left == nil {
		return a
	}
	a.State = ledger.Account{
		ID: now.ID, Code: now.Code, Currency: now.Currency, Kind: now.Kind, Tenant: now.Tenant,
		Flags: left.Flags, CreditLimit: left.CreditLimit, Debits: left.Debits, Credits: left.Credits, Pending: left.Pending, Ceiling: left.Ceiling,
	}
	a.Texts = left.Texts
	return a
}

// AsOpened returns a named account as its AccountCreated event shows it. It needs no archive.
func AsOpened(r store.Reader, a ledger.Account) Account {
	if e, found := openingEvent(r, &a); found {
		return e.Account(r)
	}
	return Describe(r, a)
}

func openingEvent(r store.Reader, a *ledger.Account) (Event, bool) {
	for _, e := range events.Scan(r, store.Text(a.Tenant), store.CursorBefore(ledger.TitleOf(r, a.ID).CreatedAt-1)) {
		if e.Subject == a.ID {
			return e, true
		}
	}
	return Event{}, false
}

// Transaction returns the event's transaction as it was right after the event.
func (e *Event) Transaction(r store.Reader) Transaction {
	f := ledger.BookedAt(r, e.Height-1)
	t := asBooked(r, &f, e.At)
	if e.Type == TransactionCreated {
		return t
	}
	t.Texts = ""
	if e.Type == TransactionUpdated {
		t.Texts = revisedAt(r, e.Height, e.At).Sealed
	}
	return t
}
