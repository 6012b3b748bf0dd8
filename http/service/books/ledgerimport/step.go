// Package ledgerimport moves accounts, opening balances or a journal from CSV into a ledger. Read
// makes a Plan of a file on the operator's side, and Plan.Run sends it to a node in steps: first all
// as dry runs, then for real. A Receiver is the node's side, and holds no more than one step.
package ledgerimport

import (
	"slices"
	"unicode/utf8"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/ledgerchain"
	"coffer/store"
)

// Limits of a file and of its parts.
const (
	MaxRows        = 2_000_000
	MaxBytes       = 1 << 30
	MaxProblems    = 100                  // that are reported
	MaxLegs        = ledgerchain.MaxLinks // accounts of a transaction that is booked in one piece
	maxReference   = 200                  // characters, as in the ledger API
	maxDescription = 1000
	maxCurrency    = 16
	maxDecimals    = 9

	stepItems = 200      // accounts or transactions, which keeps a step to some milliseconds
	stepBytes = 96 << 10 // of their texts, which keeps it below 1 MiB when they are escaped and encrypted
)

// firstDay is 1 January 1971, before which a ledger has no dates.
const firstDay ledger.Day = 365

// idPrefix makes a reference of the column transaction.
const idPrefix = "import:"

// Account is one that a file names.
type Account struct {
	Name      string         `json:"name"`
	Type      string         `json:"type,omitempty" doc:"Without one the account must exist"`
	Currency  string         `json:"currency"`
	Overdraft *ledger.Amount `json:"overdraft,omitempty" doc:"-1 for unlimited"`
	Ceiling   *ledger.Amount `json:"ceiling,omitempty" doc:"-1 for unlimited"`
	Guessed   bool           `json:"guessed,omitempty" doc:"The type counts only for a new account"`
	Original  string         `json:"original,omitempty" validate:"max=512" doc:"Its other name in the file, which becomes metadata.name"`
	KeepsName bool           `json:"keepsName,omitempty" doc:"It comes from hledger, and has the same name there"`
	Frozen    bool           `json:"frozen,omitempty"`
	Twin      bool           `json:"twin,omitempty" doc:"The file also has this number in another spelling, as 01 beside 001, so no spreadsheet has changed it"`

	Description string            `json:"description,omitempty" validate:"max=1000"`
	Metadata    map[string]string `json:"metadata,omitempty"`

	line   int
	status ledger.Flags // that its rows in a copy have given
}

func (a *Account) kind() ledger.Kind {
	return ledger.Kind(max(slices.Index(book.KindNames[:], a.Type), 0))
}

// Posting has the members of the ledger API's, so that a reference has the same facts in both.
type Posting struct {
	Debit  string        `json:"debit"`
	Credit string        `json:"credit"`
	Amount ledger.Amount `json:"amount"`
}

// Transaction is one to book.
type Transaction struct {
	Reference   string            `json:"reference"`
	ID          string            `json:"id,omitempty" doc:"In the file's column transaction"`
	Day         ledger.Day        `json:"day" doc:"Since 1970"`
	Description string            `json:"description,omitempty"`
	Postings    []Posting         `json:"postings" validate:"max=255"`
	Metadata    map[string]string `json:"metadata,omitempty"`
	Reverses    *Original         `json:"reverses,omitempty"`

	line int
}

// Original is the transaction of the file that another reverses.
type Original struct {
	Reference string     `json:"reference" validate:"max=200"`
	ID        string     `json:"id" validate:"max=200"`
	Day       ledger.Day `json:"day" doc:"Since 1970"`
	// Postings are set if the other transaction refunds only a part of this one. They are this one's own.
	Postings []Posting `json:"postings,omitempty" validate:"max=128"`
}

// Hold is an open hold of a copy.
type Hold struct {
	ID string `json:"id" validate:"max=200" doc:"In the old ledger"`
	Posting
	Captured    ledger.Amount     `json:"captured,omitempty"`
	ExpiresAt   store.Time        `json:"expiresAt,omitempty" doc:"In microseconds since 1970"`
	Reference   string            `json:"reference" validate:"required,max=200"`
	Description string            `json:"description,omitempty" validate:"max=1000"`
	Metadata    map[string]string `json:"metadata,omitempty"`

	line int
}

func (h *Hold) fits() bool {
	hasAccounts := book.IsName(h.Debit) && book.IsName(h.Credit) && h.Debit != h.Credit
	return hasAccounts && h.Captured >= 0 && h.Captured < h.Amount && h.Amount <= ledger.MaxAmount && h.ExpiresAt >= 0 && fitsMetadata(h.Metadata)
}

// Status is that of an account of a copy which can be set only after the account's history is booked.
type Status struct {
	Account string `json:"account" validate:"max=200"`
	Flags   int64  `json:"flags" validate:"min=0,max=255" doc:"Closed, or frozen by staff"`

	line int
}

// Step is a part of a file. Beside accounts it has items of only one kind.
type Step struct {
	File         string        `json:"file" validate:"len=64,hexadecimal" doc:"Its SHA-256"`
	Accounts     []Account     `json:"accounts,omitempty" validate:"max=10000"`
	Transactions []Transaction `json:"transactions,omitempty" validate:"max=200"`
	Holds        []Hold        `json:"holds,omitempty" validate:"max=200"`
	Statuses     []Status      `json:"statuses,omitempty" validate:"max=200"`
	Past         []Past        `json:"past,omitempty" validate:"max=200"`
	CloseThrough ledger.Day    `json:"closeThrough,omitempty" validate:"min=0" doc:"Since 1970. A step with it has nothing else"`
}

// Check refuses what Read never makes.
func (s *Step) Check() *api.Violation {
	for _, a := range s.Accounts {
		if a.Ceiling != nil && *a.Ceiling < book.Unlimited {
			return &api.Violation{Field: "accounts", Reason: "must each have a ceiling as in the ledger API"}
		}
		if !fitsMetadata(a.Metadata) {
			return &api.Violation{Field: "accounts", Reason: "must each have metadata as in the ledger API"}
		}
		if !book.IsName(a.Name) || a.Type != "" && a.kind() == 0 || len(a.Currency) > maxCurrency || a.Overdraft != nil && *a.Overdraft < book.Unlimited {
			return &api.Violation{Field: "accounts", Reason: "must each have a name, a type, a currency and an overdraft as in the ledger API"}
		}
	}
	for i := range s.Transactions {
		if !s.Transactions[i].fits() {
			return &api.Violation{Field: "transactions", Reason: "must each have a reference, a day, and postings between 2 to 256 accounts"}
		}
	}
	for i := range s.Holds {
		if !s.Holds[i].fits() {
			return &api.Violation{Field: "holds", Reason: "must each have two accounts, an amount that is not all captured, and metadata as in the ledger API"}
		}
	}
	return nil
}

func (t *Transaction) fits() bool {
	unfit := func(p Posting) bool {
		return !book.IsName(p.Debit) || !book.IsName(p.Credit) || p.Debit == p.Credit || p.Amount < 1 || p.Amount > ledger.MaxAmount
	}
	return fitsMetadata(t.Metadata) && t.Reference != "" && utf8.RuneCountInString(t.Reference) <= maxReference && utf8.RuneCountInString(t.Description) <= maxDescription &&
		t.Day >= firstDay && t.Day < ledger.LastDay && len(t.Postings) > 0 && len(t.Postings) < MaxLegs && !slices.ContainsFunc(t.Postings, unfit) &&
		(len(t.Postings) <= MaxLegs/2 || len(t.nets()) <= MaxLegs)
}

// nets are the debits less the credits, by account.
func (t *Transaction) nets() map[string]ledger.Amount {
	nets := map[string]ledger.Amount{}
	for _, p := range t.Postings {
		nets[p.Debit] += p.Amount
		nets[p.Credit] -= p.Amount
	}
	return nets
}

// Outcome is what a step has added, or would add. One with Faults has changed nothing.
type Outcome struct {
	Opened     int     `json:"opened"`
	Booked     int     `json:"booked"`
	Placed     int     `json:"placed,omitzero"`
	Restricted int     `json:"restricted,omitzero" doc:"Accounts that have got their status"`
	Inherited  int     `json:"inherited,omitzero" doc:"Items of past"`
	Closings   int     `json:"closings,omitzero"`
	Faults     []Fault `json:"faults,omitempty"`
	// Shared are the items that have a new name under which the ledger already has an account with transactions, and
	// without an old name. Only a person can tell whether both are the same.
	Shared []int `json:"shared,omitempty"`
}

// Fault says why an item of a step is refused.
type Fault struct {
	Item   int    `json:"item" doc:"The accounts count first, from 0, and then the other items"`
	Reason string `json:"reason"`
	Rule   string `json:"rule,omitempty" doc:"The same for faults that differ only in their values"`
}

// Beginning announces a file.
type Beginning struct {
	File         string `json:"file" validate:"len=64,hexadecimal" doc:"Its SHA-256"`
	Options      string `json:"options,omitempty" validate:"max=4000,printascii"`
	Accounts     int    `json:"accounts" validate:"min=0"`
	Transactions int    `json:"transactions" validate:"min=0"`
	Holds        int    `json:"holds,omitzero" validate:"min=0"`
}
