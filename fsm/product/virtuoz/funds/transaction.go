package funds

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Type says between which accounts a transaction moves money.
type Type string

// The types of transactions.
const (
	EscrowFund    Type = "escrow_fund"
	EscrowRelease Type = "escrow_release"
	EscrowRefund  Type = "escrow_refund"
	EscrowSplit   Type = "escrow_split"
	BankDeposit   Type = "bank_deposit"
	BankPayout    Type = "bank_payout"
	ManualCredit  Type = "manual_credit"
	ManualDebit   Type = "manual_debit"
	Opening       Type = "opening"
	Reversal      Type = "reversal"

	CryptoDeposit    Type = "crypto_deposit"
	CryptoWithdrawal Type = "crypto_withdrawal" // its amount includes the fee
	NetworkFee       Type = "network_fee"

	Interest Type = "interest" // from suspense to the company's revenue, since version 6
	Capital  Type = "capital"  // from suspense to its equity, likewise
)

// onChain tells that a chain concludes such transactions, never a decision on them.
func (t Type) onChain() bool { return t == CryptoDeposit || t == CryptoWithdrawal }

// Manual tells that staff enter such transactions.
func (t Type) Manual() bool { return t == ManualCredit || t == ManualDebit || t.isOwn() }

// Status is the state of a transaction.
type Status string

// The states of a transaction. One that is Reversed keeps its postings: a Reversal undoes them.
const (
	Pending  Status = "pending"
	Posted   Status = "posted"
	Declined Status = "declined"
	Reversed Status = "reversed"
)

// Reference names the business that a transaction belongs to.
type Reference struct {
	Type string   `cbor:"1,keyasint,omitempty"`
	ID   store.ID `cbor:"2,keyasint,omitempty"`
}

// The types of references.
const (
	OfEscrow     = "escrow"
	OfDeposit    = "deposit"
	OfPayout     = "payout"
	OfWithdrawal = "withdrawal"
	OfEntry      = "entry"
)

// Leg is what a transaction has done to one account.
type Leg struct {
	Account store.ID      `cbor:"1,keyasint"`
	Owner   store.ID      `cbor:"2,keyasint,omitempty"` // of a wallet
	Net     ledger.Amount `cbor:"3,keyasint"`           // credits less debits
}

// Transaction is one movement of money, from the moment at which it is asked for. That of
// an escrow is its chain entry alone, and gets a row when staff say something of it.
type Transaction struct {
	ID             store.ID       `cbor:"1,keyasint"`
	Type           Type           `cbor:"2,keyasint"`
	Status         Status         `cbor:"3,keyasint"`
	User           store.ID       `cbor:"4,keyasint,omitempty"` // nobody for a deposit in suspense
	Amount         ledger.Amount  `cbor:"5,keyasint"`
	Currency       string         `cbor:"6,keyasint"`
	Reference      Reference      `cbor:"7,keyasint,omitempty"`
	External       string         `cbor:"8,keyasint,omitempty"` // the bank's or the chain's id of it
	Description    string         `cbor:"9,keyasint,omitempty"` // encrypted; the customer reads it
	Legs           []Leg          `cbor:"10,keyasint,omitempty"`
	Height         uint64         `cbor:"11,keyasint,omitempty"` // of its chain entry
	Approvals      approval.Count `cbor:"12,keyasint,omitempty"`
	Review         Review         `cbor:"13,keyasint,omitempty"`
	Reconciliation Reconciliation `cbor:"14,keyasint,omitempty"`
	CreatedBy      store.ID       `cbor:"15,keyasint,omitempty"` // a user, or nobody
	CreatedAt      store.Time     `cbor:"16,keyasint"`
	UpdatedAt      store.Time     `cbor:"17,keyasint"`           // as the customer knows it: no review changes it
	Record         uint64         `cbor:"18,keyasint,omitempty"` // by which a payment carries it
	Source         store.ID       `cbor:"19,keyasint,omitempty"` // whose money in suspense it credits
	Destination    string         `cbor:"20,keyasint,omitempty"` // of a payout: a payment.BankAccount, encrypted
	Counted        ledger.Amount  `cbor:"21,keyasint,omitempty"` // US cents, for the limit of money out

	// Twin has moved the same amount for the same customer while this manual entry waited.
	Twin store.ID `cbor:"22,keyasint,omitempty" since:"5"`
	// PaidFrom is the transaction whose money in suspense this payout or withdrawal sends.
	PaidFrom store.ID `cbor:"23,keyasint,omitempty" since:"5"`

	Speed payment.Speed `cbor:"24,keyasint,omitempty" since:"5"` // of a payout

	// WriteOff counts the staff who have asked to reverse the transaction, or to mark it as paid. Customers never see it.
	WriteOff approval.Count `cbor:"25,keyasint,omitempty" since:"6"`
}

var (
	transactions = store.NewTable("funds.transactions", func(t *Transaction) store.ID { return t.ID })
	byRecord     = store.AddUnique(transactions, "record", func(t *Transaction) (store.Uint64, bool) { return store.Uint64(t.Record), t.Record != 0 })
)

// Rejections of the domain.
var (
	ErrNotFound     = fsm.Reject(fsm.NotFound, "no_such_transaction")
	ErrNoCustomer   = fsm.Reject(fsm.NotFound, "no_such_customer")
	ErrInsufficient = ledger.ErrInsufficient
	ErrReference    = fsm.Reject(fsm.Conflict, "external_reference_used")
	ErrLimit        = fsm.Reject(fsm.Conflict, "limit_exceeded")
	ErrKYCRequired  = wallet.ErrKYCRequired
)

// Get returns a transaction.
func Get(r store.Reader, id store.ID) (Transaction, bool) {
	if t, ok := transactions.Get(r, id); ok {
		return t, true
	}
	m, ok := ledger.Find(r, string(id))
	if !ok || m.Leg != 0 || m.Module != booking.Module || m.PrivateText(escrowID) == "" {
		return Transaction{}, false
	}
	return ofEscrow(r, &m), true
}

// Concerns tells that it moves a user's money. Who has become staff since sees no review of it.
func (t *Transaction) Concerns(user store.ID) bool {
	return t.User == user || slices.ContainsFunc(t.Legs, func(leg Leg) bool { return leg.Owner == user })
}

// ConcernsPerson is Concerns for all accounts of the user's person, see identity.SamePerson.
func (t *Transaction) ConcernsPerson(r store.Reader, user store.ID) bool {
	theirs := func(leg Leg) bool { return identity.SamePerson(r, leg.Owner, user) }
	return t.Concerns(user) || identity.SamePerson(r, t.User, user) || slices.ContainsFunc(t.Legs, theirs)
}

// begin makes a pending transaction that is its own reference, and lists it for its customer.
func begin(ctx *fsm.Context, prefix string, t Transaction) Transaction {
	t.ID, t.Status, t.CreatedBy, t.CreatedAt, t.UpdatedAt = ctx.NewID(prefix), Pending, actingUser(ctx), ctx.Now, ctx.Now
	t.Reference.ID = cmp.Or(t.Reference.ID, t.ID)
	list(ctx, t.User, t.ID)
	return t
}

func actingUser(ctx *fsm.Context) store.ID {
	if ctx.Actor.Kind != fsm.User {
		return ""
	}
	return store.ID(ctx.Actor.ID)
}

func (t *Transaction) wrongState() error { return member.InState(t.Status) }

// become stores a transaction in a state, and tells all whom it concerns. The height is that
// of the chain entry which this has taken, if any.
func (t *Transaction) become(ctx *fsm.Context, s Status, height uint64) {
	t.Status, t.UpdatedAt = s, ctx.Now
	e := t.event()
	switch e.Height = height; t.Type {
	case BankPayout:
		e.Kind, e.Status = history.PayoutUpdated, string(t.PayoutStatus())
	case BankDeposit, CryptoDeposit:
		e.Kind = history.DepositUpdated
	}
	transactions.Put(ctx, *t)
	history.Record(ctx, e)
}

// note stores a transaction, and tells staff alone what has changed.
func (t *Transaction) note(ctx *fsm.Context, facts ...fsm.Detail) {
	e := t.event()
	e.Facts = facts
	transactions.Put(ctx, *t)
	history.Record(ctx, e)
}

func (t *Transaction) event() history.Event {
	return history.Event{Kind: history.TransactionUpdated, Object: t.ID, Owner: t.User, Status: string(t.Status), Amount: int64(t.Amount), Currency: t.Currency}
}
