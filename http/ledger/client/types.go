package client

import (
	"encoding/json"
	"strconv"
	"time"
)

// Limit is an overdraft or a ceiling.
type Limit int64

// Unlimited is no limit.
const Unlimited Limit = -1

const unlimited = `"unlimited"`

// MarshalJSON implements json.Marshaler.
func (l Limit) MarshalJSON() ([]byte, error) {
	if l == Unlimited {
		return []byte(unlimited), nil
	}
	return strconv.AppendInt(nil, int64(l), 10), nil
}

// UnmarshalJSON implements json.Unmarshaler.
func (l *Limit) UnmarshalJSON(text []byte) error {
	if string(text) == unlimited {
		*l = Unlimited
		return nil
	}
	return json.Unmarshal(text, (*int64)(l))
}

// NewAccount asks for an account. Its type is asset, liability, equity, revenue or expense.
type NewAccount struct {
	Name      string            `json:"name"`
	Type      string            `json:"type"`
	Currency  string            `json:"currency"`
	Overdraft *Limit            `json:"overdraft,omitempty"` // nil means 0 for a liability, and otherwise Unlimited
	Ceiling   *Limit            `json:"ceiling,omitempty"`   // nil means Unlimited
	Metadata  map[string]string `json:"metadata,omitempty"`
}

// AccountChange changes the fields that are set, and leaves the others as they are. A status is open, frozen or closed.
type AccountChange struct {
	Status    string `json:"status,omitempty"`
	Overdraft *Limit `json:"overdraft,omitempty"`
	Ceiling   *Limit `json:"ceiling,omitempty"`
}

// Account is an account of a ledger. Its balance is positive on its normal side, such as the debit side of an asset.
type Account struct {
	Name      string            `json:"name"`
	ID        string            `json:"id"` // identifies the account in receipts and exports
	Type      string            `json:"type"`
	Currency  string            `json:"currency"`
	Status    string            `json:"status"`
	Overdraft Limit             `json:"overdraft"`
	Ceiling   Limit             `json:"ceiling"`
	Balance   int64             `json:"balance"`
	Held      int64             `json:"held"`
	Available int64             `json:"available"`
	Recalled  int64             `json:"recalled,omitempty"` // the part of Available that the bank has taken back
	Metadata  map[string]string `json:"metadata"`
	CreatedAt time.Time         `json:"createdAt"`
	Spendable *int64            `json:"spendable,omitempty"` // the part of Available that can be spent; nil unless there is Recalled
}

// Posting debits one account and credits another.
type Posting struct {
	Debit  string `json:"debit"`
	Credit string `json:"credit"`
	Amount int64  `json:"amount"`
	UpTo   bool   `json:"upTo,omitempty"` // books as much of the amount as the limits allow
}

// Assertion says what the balance of an account must be after a transaction.
type Assertion struct {
	Account string `json:"account"`
	Balance *int64 `json:"balance,omitempty"`
	AtLeast *int64 `json:"atLeast,omitempty"`
	AtMost  *int64 `json:"atMost,omitempty"`
}

// NewTransaction asks for postings, of which either all or none are booked.
type NewTransaction struct {
	Postings       []Posting         `json:"postings"`
	Reference      string            `json:"reference,omitempty"` // permanently unique in the ledger
	Date           string            `json:"date,omitempty"`      // today if it is empty
	Description    string            `json:"description,omitempty"`
	Metadata       map[string]string `json:"metadata,omitempty"`
	Assert         []Assertion       `json:"assert,omitempty"`
	Force          bool              `json:"force,omitempty"`          // overrides overdraft limits, ceilings and freezes
	Screening      string            `json:"screening,omitempty"`      // the id of a screening that must be clear; empty for no check
	IdempotencyKey string            `json:"idempotencyKey,omitempty"` // lets a transaction of a batch have a key of its own; for Post it is WithKey
}

// NewBatch asks for several transactions in one request.
type NewBatch struct {
	Transactions []NewTransaction `json:"transactions"`
	Atomic       bool             `json:"atomic,omitempty"` // all or none
}

// BatchResult says what has become of one transaction of a batch. It has either an ID or a Code.
type BatchResult struct {
	Status    int    `json:"status"` // 201, 200 for a repeated reference, or that of the refusal
	ID        string `json:"id"`
	Code      string `json:"code"`
	Detail    string `json:"detail"`
	Field     string `json:"field"`
	Account   string `json:"account"`
	Available *int64 `json:"available"`
}

// Reversal gives back a transaction, or a part of it. It needs either All or Postings.
type Reversal struct {
	All bool `json:"-"` // gives back all that is left of the transaction

	Reference   string            `json:"reference,omitempty"`
	Date        string            `json:"date,omitempty"`
	Description string            `json:"description,omitempty"`
	Metadata    map[string]string `json:"metadata,omitempty"`
	Force       bool              `json:"force,omitempty"`
	// Postings refund only a part. Each has the debit and the credit of a posting of the original, swapped.
	Postings        []Posting `json:"postings,omitempty"`
	InheritMetadata bool      `json:"inheritMetadata,omitempty"` // copies the metadata of the original
}

// Transaction is a booked transaction.
type Transaction struct {
	ID          string            `json:"id"`
	Reference   string            `json:"reference"`
	Date        string            `json:"date"`
	Description string            `json:"description"`
	Metadata    map[string]string `json:"metadata"`
	Postings    []Posting         `json:"postings"`
	Balances    map[string]int64  `json:"balances"` // the balance of each account right after this transaction
	CreatedAt   time.Time         `json:"createdAt"`
	Reverses    string            `json:"reverses"`
	ReversedBy  string            `json:"reversedBy"`
	HoldID      string            `json:"holdId"`
	Force       bool              `json:"force"`
	Screening   string            `json:"screening"`

	Refunds    []string  `json:"refunds,omitempty"`    // the ids of its refunds or of its reversal, oldest first
	Refundable []Posting `json:"refundable,omitempty"` // while it is refunded in part, the postings that would give back the rest
	LineID     string    `json:"lineId,omitempty"`     // the bank line for which it was posted, unless it has a PayoutID
	PayoutID   string    `json:"payoutId,omitempty"`   // the payout that it settles or returns, or whose fee it moves
}

// Line is a line of an account's statement. Its amount is positive if it raises the balance.
type Line struct {
	TransactionID string `json:"transactionId"`
	Date          string `json:"date"`
	Reference     string `json:"reference"`
	Description   string `json:"description"`
	Amount        int64  `json:"amount"`
	Balance       int64  `json:"balance"`
}

// NewHold asks for money to be reserved on the account Debit.
type NewHold struct {
	Debit       string            `json:"debit"`
	Credit      string            `json:"credit"`
	Amount      int64             `json:"amount"`
	ExpiresAt   *time.Time        `json:"expiresAt,omitempty"` // nil if the hold never expires
	Reference   string            `json:"reference,omitempty"`
	Description string            `json:"description,omitempty"`
	Metadata    map[string]string `json:"metadata,omitempty"`
	Screening   string            `json:"screening,omitempty"` // the id of a screening that must be clear, now and at each capture
}

// Adjustment changes a hold. A field that is nil stays as it is.
type Adjustment struct {
	Amount    *int64     `json:"amount,omitempty"` // the new total, including what was captured
	ExpiresAt *time.Time `json:"expiresAt,omitempty"`
}

// Capture takes money from a hold. It needs exactly one of All, Amount and Postings. An amount of 0 is refused.
type Capture struct {
	All bool `json:"-"` // takes all that remains of the hold

	Amount      *int64            `json:"amount,omitempty"`
	Postings    []Posting         `json:"postings,omitempty"`
	Final       *bool             `json:"final,omitempty"` // nil or true releases the rest of the hold
	Reference   string            `json:"reference,omitempty"`
	Date        string            `json:"date,omitempty"`
	Description string            `json:"description,omitempty"`
	Metadata    map[string]string `json:"metadata,omitempty"`
	Screening   string            `json:"screening,omitempty"` // a newer screening of the same payee, in place of the hold's own
	Also        []Posting         `json:"also,omitempty"`      // further postings of the same transaction, which do not draw on the hold

	InheritMetadata bool `json:"inheritMetadata,omitempty"` // copies the metadata of the hold
}

// Hold is reserved money. Its status is held, captured, released or expired.
type Hold struct {
	ID            string            `json:"id"`
	Debit         string            `json:"debit"`
	Credit        string            `json:"credit"`
	Amount        int64             `json:"amount"`
	Captured      int64             `json:"captured"`
	Remaining     int64             `json:"remaining"`
	Status        string            `json:"status"`
	Reference     string            `json:"reference"`
	Description   string            `json:"description"`
	Metadata      map[string]string `json:"metadata"`
	ExpiresAt     time.Time         `json:"expiresAt"` // zero if the hold never expires
	CreatedAt     time.Time         `json:"createdAt"`
	TransactionID string            `json:"transactionId"` // the transaction of the capture that returned this Hold
	Screening     string            `json:"screening"`
	Captures      []string          `json:"captures"`           // the transactions of its latest 100 captures, oldest first
	PayoutID      string            `json:"payoutId,omitempty"` // the payout whose amount or fee it reserves
}

// Event is one change of a ledger. The first word of its type says whether Data is a Transaction, an Account, a Hold,
// a BankLine or a Payout. For a party or a screening it is a Standing, and for ledger.restored a Restore.
type Event struct {
	ID        string          `json:"id"`
	Type      string          `json:"type"`
	CreatedAt time.Time       `json:"createdAt"`
	Data      json.RawMessage `json:"data"`
}

// Restore is the data of the event ledger.restored.
type Restore struct {
	ID          string `json:"id"`          // the name of the ledger
	LastEventID string `json:"lastEventId"` // the events whose ids sort between this one and that of the restore are lost
}
