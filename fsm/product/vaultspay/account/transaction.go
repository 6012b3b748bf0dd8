package account

import (
	"encoding/binary"
	"encoding/hex"
	"iter"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/serial"
	"coffer/store"
)

// Type is what a transaction is. Settings name limits and charges by it.
type Type string

// The types of transaction.
const (
	Purchase   Type = "PURCHASE"
	Withdrawal Type = "ATM_WITHDRAWAL"
	Refund     Type = "REFUND"
	Transfer   Type = "TRANSFER"
	Deposit    Type = "DEPOSIT"
	Dispute    Type = "DISPUTE"
)

// State is how far a transaction has come. The domain that began it says so.
type State string

// The states of a transaction.
const (
	Pending   State = "PENDING" // money is on hold
	Succeeded State = "SUCCESS"
	Reversed  State = "REVERSED"
	Failed    State = "FAILED" // declined; it moved nothing
)

// Transaction is the one record of a payment, whatever is held and posted for it.
// Whoever changes it, also by its methods, calls Save at the end.
type Transaction struct {
	Number    uint64        `cbor:"1,keyasint"`
	Tenant    string        `cbor:"2,keyasint"`
	Tag       uint64        `cbor:"3,keyasint"` // the random part of its UUID
	Type      Type          `cbor:"4,keyasint"`
	State     State         `cbor:"5,keyasint"`
	At        store.Time    `cbor:"6,keyasint"`
	Account   uint64        `cbor:"7,keyasint"` // which pays; which gets a deposit, refund or dispute
	Currency  string        `cbor:"8,keyasint"` // of the account
	Amount    ledger.Amount `cbor:"9,keyasint"` // without charges
	Charges   Charges       `cbor:"10,keyasint,omitempty"`
	Narration string        `cbor:"11,keyasint,omitempty"` // encrypted; empty for the merchant's name, or the type
	Reference string        `cbor:"12,keyasint,omitempty"` // from outside
	Payee     Payee         `cbor:"13,keyasint,omitempty"`
	Card      CardPayment   `cbor:"14,keyasint,omitempty"`
	DueAt     store.Time    `cbor:"15,keyasint,omitempty"` // when its hold ends, see Due

	// What its methods keep.
	Receiver uint64        `cbor:"16,keyasint,omitempty"` // account of the same tenant, see Send
	Held     ledger.Amount `cbor:"17,keyasint,omitempty"` // charges included
	Counted  ledger.Amount `cbor:"18,keyasint,omitempty"` // by limits
	LastLine uint64        `cbor:"19,keyasint,omitempty"`
}

// Payee is who gets a transfer outside the tenant. Both texts are encrypted.
type Payee struct {
	Title string `cbor:"1,keyasint,omitempty"`
	IBAN  string `cbor:"2,keyasint,omitempty"`
}

const transactionNumbers serial.Kind = "transaction"

var (
	transactions = store.NewTable("account.transactions", func(t *Transaction) serial.Key { return serial.KeyOf(t.Tenant, t.Number) })
	byDue        = store.AddIndex(transactions, "due", func(t *Transaction) (store.Time, bool) { return t.DueAt, t.DueAt != 0 && t.Held > 0 })
)

// ErrNoTransaction answers who names a transaction that the tenant does not have.
var ErrNoTransaction = fsm.Reject(fsm.NotFound, "transaction_record_not_found")

// Begin numbers and lists a pending transaction of an account. It must be saved.
func Begin(ctx *fsm.Context, a *Account, of Type) Transaction {
	t := Transaction{
		Number: transactionNumbers.NextUnused(ctx), Tenant: a.Tenant, Tag: ctx.Draw(1 << 60), Type: of, State: Pending, At: ctx.Now,
		Account: a.Number, Currency: a.Currency,
	}
	Transactions(a.Tenant).Add(ctx, t.Number)
	a.Transactions().Add(ctx, t.Number)
	return t
}

// Incoming tells that its account gets the money, from outside the tenant.
func (t *Transaction) Incoming() bool {
	return t.Type == Deposit || t.Type == Refund || t.Type == Dispute
}

// Unlisted numbers a message that can move no money, such as an inquiry. It must not be saved.
func Unlisted(ctx *fsm.Context, tenant string, of Type) Transaction {
	return Transaction{Number: transactionNumbers.NextUnused(ctx), Tenant: tenant, Tag: ctx.Draw(1 << 60), Type: of, At: ctx.Now}
}

// Save stores the transaction.
func (t *Transaction) Save(ctx *fsm.Context) { transactions.Put(ctx, *t) }

// Transactions lists those of a tenant.
func Transactions(tenant string) serial.List { return transactionNumbers.In(tenant) }

// Transactions lists those in which the account has a part.
func (a *Account) Transactions() serial.List {
	return transactionNumbers.In(strconv.FormatUint(a.Number, 10))
}

// TransactionOf returns a transaction of a tenant.
func TransactionOf(r store.Reader, tenant string, number uint64) (Transaction, bool) {
	return transactions.Get(r, serial.KeyOf(tenant, number))
}

// Due visits the transactions whose holds end by themselves, the earliest first.
func Due(r store.Reader) iter.Seq2[store.Cursor, Transaction] { return byDue.Scan(r, store.All{}, nil) }

const uuidVersion, uuidVariant = 4 << 12, 1 << 63

// UUID is the id of the transaction outside. It carries the number, so no index has to find it.
func (t *Transaction) UUID() string {
	var bits [16]byte
	first := t.Tag>>12<<16 | uuidVersion | t.Tag&0xfff
	binary.BigEndian.PutUint64(bits[:], first)
	binary.BigEndian.PutUint64(bits[8:], t.Number^uuidMask(first))
	text := hex.EncodeToString(bits[:])
	return text[:8] + "-" + text[8:12] + "-" + text[12:16] + "-" + text[16:20] + "-" + text[20:]
}

// uuidMask spreads the first half of a UUID over the second.
func uuidMask(first uint64) uint64 { return first*0x9e3779b97f4a7c15>>2 | uuidVariant }

// FindTransaction returns a transaction of a tenant by its UUID, or by its number in decimal.
func FindTransaction(r store.Reader, tenant, id string) (Transaction, bool) {
	if number, err := strconv.ParseUint(id, 10, 64); err == nil {
		return TransactionOf(r, tenant, number)
	}
	bits, err := hex.DecodeString(strings.ReplaceAll(id, "-", ""))
	if err != nil || len(bits) != 16 {
		return Transaction{}, false
	}
	t, ok := TransactionOf(r, tenant, binary.BigEndian.Uint64(bits[8:])^uuidMask(binary.BigEndian.Uint64(bits)))
	if !ok || !strings.EqualFold(t.UUID(), id) {
		return Transaction{}, false
	}
	return t, true
}
