package transfer

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/serial"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Type is what a bank says.
type Type string

// A credit names an account; the others name a transaction, with its whole amount.
const (
	Credit         Type = "CREDIT"
	CreditReversed Type = "CREDIT_REVERSED"
	Settled        Type = "TRANSFER_SETTLED"
	Returned       Type = "TRANSFER_RETURNED"
)

// Report is what a bank says, and the input of ReportEntry.
type Report struct {
	Type        Type          `cbor:"1,keyasint"`
	Account     uint64        `cbor:"2,keyasint,omitempty"`
	Transaction string        `cbor:"3,keyasint,omitempty"` // see account.FindTransaction; a credit has one once it is booked
	Amount      ledger.Amount `cbor:"4,keyasint"`
	Currency    string        `cbor:"5,keyasint"`
	Reference   string        `cbor:"6,keyasint"` // the bank's id of it
	ValueDate   store.Time    `cbor:"7,keyasint,omitempty"`
	Narration   string        `cbor:"8,keyasint,omitempty"` // encrypted
}

// facts are what a person and a statement must agree on.
func (r *Report) facts() string {
	if r.Type == Credit {
		return fmt.Sprintln(r.Type, r.Account, r.Amount, r.Currency)
	}
	return fmt.Sprintln(r.Type, r.Transaction, r.Amount, r.Currency)
}

// Entry is a report of a credential, or a line of a statement.
type Entry struct {
	Tenant      string          `cbor:"1,keyasint"`
	Number      uint64          `cbor:"2,keyasint"`
	Report      Report          `cbor:"3,keyasint"`
	Status      approval.Status `cbor:"4,keyasint"`
	CreatedAt   store.Time      `cbor:"5,keyasint"`
	Wish        store.ID        `cbor:"6,keyasint,omitempty"`  // a statement needs none
	Payment     store.ID        `cbor:"7,keyasint,omitempty"`  // that is withheld while it waits
	RequestedBy uint64          `cbor:"8,keyasint,omitempty"`  // number of a credential; 0 for a statement
	DecidedBy   uint64          `cbor:"9,keyasint,omitempty"`  // likewise
	Remarks     string          `cbor:"10,keyasint,omitempty"` // encrypted
}

const (
	entryNumbers   serial.Kind               = "bank_entry"
	bankReferences account.References[Entry] = "bank"
)

var entries = store.NewTable("transfer.entries", func(e *Entry) serial.Key { return serial.KeyOf(e.Tenant, e.Number) })

// Entries lists those of an app.
func Entries(tenant string) serial.List { return entryNumbers.In(tenant) }

// EntryOf returns an entry of an app.
func EntryOf(r store.Reader, tenant string, number uint64) (Entry, bool) {
	return entries.Get(r, serial.KeyOf(tenant, number))
}

func (e *Entry) add(ctx *fsm.Context) {
	e.Number, e.CreatedAt = entryNumbers.Next(ctx), ctx.Now
	entries.Put(ctx, *e)
	Entries(e.Tenant).Add(ctx, e.Number)
	if _, used := bankReferences.Find(ctx, e.Tenant, e.Report.Reference); !used {
		bankReferences.Keep(ctx, e.Tenant, e.Report.Reference, e.Report.facts(), *e)
	}
}

// listLine lists a line of a statement that has been booked. An entry that says the same
// needs no second credential any more.
func listLine(ctx *fsm.Context, tenant string, line Report) error {
	first, _ := bankReferences.Find(ctx, tenant, line.Reference)
	e, _ := EntryOf(ctx, tenant, first.Number)
	if e.Status != approval.Waiting || e.Report.facts() != line.facts() {
		e = Entry{Tenant: tenant, Report: line, Status: approval.Approved}
		e.add(ctx)
		return nil
	}
	e.Status, e.Report.Transaction = approval.Approved, line.Transaction
	entries.Put(ctx, e)
	return approval.Conclude(ctx, e.Wish, e.Status, nil)
}

// Decision is the input of DecideEntry.
type Decision struct {
	Entry   uint64 `cbor:"1,keyasint"`
	Approve bool   `cbor:"2,keyasint,omitempty"`
	Remarks string `cbor:"3,keyasint,omitempty"` // encrypted
}

// ErrNoEntry answers who names an entry that the app does not have.
var ErrNoEntry = fsm.Reject(fsm.NotFound, "bank_entry_not_found")

// DecideEntry is the word of a second credential. An entry that other facts have overtaken
// can only be rejected.
var DecideEntry = fsm.Command[Decision, Entry]{
	Name: "transfer.decide_entry/1",
	Rejects: fsm.Rejections{ErrNoEntry, approval.ErrDecided, identity.ErrSecondPerson, account.ErrInactive, wallet.ErrRefConflict, ledger.ErrTooLarge,
		fsm.ErrApproverRequired},
	Words: fsm.Words{
		RequestTitle: "Bank entry",
		Button:       "Book {sum}",
		Warning:      "No imported statement has this booking. Approve only if you have seen it at the bank.",
		Act:          "reject reported entry {Entry}",
		Group:        "money",
		VariantField: "Approve",
		Variants:     map[string]fsm.Words{"true": {Act: "approve reported entry {Entry}"}},
	},
}

func decideEntry(ctx *fsm.Context, c Decision) (Entry, error) {
	e, ok := EntryOf(ctx, ctx.Actor.Tenant, c.Entry)
	if !ok || ctx.Actor.Kind != fsm.Key {
		return Entry{}, ErrNoEntry
	}
	if c.Approve && client.CredentialsTakeTwo(ctx) {
		if err := DecideEntry.AgreedByStaff(ctx, c, fmt.Sprint("entry ", c.Entry)); err != nil {
			return Entry{}, err
		}
	}
	client.ActsAsStaff(ctx, client.Treasury)
	e.Status, e.DecidedBy, e.Remarks = approval.Rejected, serial.Of(ctx, store.ID(ctx.Actor.ID)), c.Remarks
	var act func() error
	if c.Approve {
		e.Status = approval.Approved
		act = func() error { return e.Report.book(ctx) }
	}
	payment.Withhold(ctx, e.Payment, -1)
	err := approval.Conclude(ctx, e.Wish, e.Status, act)
	if approval.ErrStale.Is(err) { // The contract has one answer for an entry that can only be rejected.
		err = approval.ErrDecided
	}
	if err != nil {
		return Entry{}, err
	}
	entries.Put(ctx, e)
	return e, nil
}
