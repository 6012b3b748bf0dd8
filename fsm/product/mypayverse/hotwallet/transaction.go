package hotwallet

import (
	"cmp"

	"coffer/fsm/approval"
	"coffer/fsm/custody"
	"coffer/fsm/ledger"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/screening"
	"coffer/store"
)

// Kind says what moves tokens.
type Kind string

// The kinds of transaction. We sign payouts and sweeps; the others are seen in blocks.
const (
	Deposit  Kind = "DEPOSIT"
	Withdraw Kind = "WITHDRAW" // a payout
	Credit   Kind = "CREDIT"   // a hot wallet was funded
	Debit    Kind = "DEBIT"    // tokens have left without the books
	Transfer Kind = "TRANSFER" // a sweep
	grant    Kind = "GRANT"    // what the built-in chain starts with; in no list
)

// Status is a state as customers see it.
type Status string

// The statuses of a transaction.
const (
	Waiting   Status = "WAITING_APPROVAL"
	Pending   Status = "PENDING"
	Completed Status = "COMPLETED"
	Rejected  Status = "REJECTED"
	Cancelled Status = "CANCELLED"
)

// Transaction is one movement of a customer's token.
type Transaction struct {
	ID       store.ID       `cbor:"1,keyasint"`
	Customer string         `cbor:"2,keyasint"`
	Kind     Kind           `cbor:"3,keyasint"`
	State    custody.State  `cbor:"4,keyasint"`
	User     string         `cbor:"5,keyasint,omitempty"`
	From     string         `cbor:"6,keyasint,omitempty"`
	To       string         `cbor:"7,keyasint,omitempty"`
	Amount   custody.Native `cbor:"8,keyasint"`
	Code     Code           `cbor:"9,keyasint,omitempty"` // see Customer.FailureOf
	Remark   string         `cbor:"10,keyasint,omitempty"`
	Request  Request        `cbor:"11,keyasint"`

	Hash   string         `cbor:"12,keyasint,omitempty"`
	Place  uint64         `cbor:"13,keyasint,omitempty"` // see Log
	Nonce  uint64         `cbor:"14,keyasint,omitempty"` // of From, once it is signed
	Block  uint64         `cbor:"15,keyasint,omitempty"`
	Moved  bool           `cbor:"16,keyasint,omitempty"` // the present chain shows its Transfer log
	Fee    custody.Native `cbor:"17,keyasint,omitempty"` // in coins, with 18 decimals
	Fuel   Fuel           `cbor:"18,keyasint"`
	Posted ledger.Amount  `cbor:"19,keyasint,omitempty"`

	CreatedAt store.Time `cbor:"20,keyasint"`
	UpdatedAt store.Time `cbor:"21,keyasint"`
	ExpiresAt store.Time `cbor:"22,keyasint,omitempty"` // while it is unsigned
}

// Request is what people have said of a payout.
type Request struct {
	Key        string     `cbor:"1,keyasint,omitempty"`
	By         store.ID   `cbor:"2,keyasint,omitempty"` // user or API key
	Person     store.ID   `cbor:"3,keyasint,omitempty"` // that user, or who has made the key
	Automatic  bool       `cbor:"4,keyasint,omitempty"` // it counts against the daily limits
	DecidedBy  store.ID   `cbor:"5,keyasint,omitempty"`
	DecidedAt  store.Time `cbor:"6,keyasint,omitempty"`
	Rejected   bool       `cbor:"7,keyasint,omitempty"`
	Cancelling bool       `cbor:"8,keyasint,omitempty"` // its slot wants a filler
	Outbid     string     `cbor:"9,keyasint,omitempty"` // hash of the variant that is to get a higher fee at once
}

// Fuel is about the coins that a sweep's wallet gets for gas.
type Fuel struct {
	Times    uint64 `cbor:"1,keyasint,omitempty"` // at most MaxFuels
	Underway bool   `cbor:"2,keyasint,omitempty"` // the last ones are not final: the sweep waits
}

var transactions = store.NewTable("hotwallet.transactions", func(t *Transaction) store.ID { return t.ID })

// Get returns a transaction of any customer. The caller checks whose it is.
func Get(r store.Reader, id store.ID) (Transaction, bool) { return transactions.Get(r, id) }

// Status shows what we have sent as completed from its first confirmation on, the rest when final.
func (t Transaction) Status() Status {
	switch {
	case t.State == custody.Requested:
		return Waiting
	case t.State == custody.Settled, t.Moved && t.ours():
		return Completed
	case t.State != custody.Failed:
		return Pending
	case t.Request.Rejected:
		return Rejected
	}
	return Cancelled
}

// ConfirmationsOf counts the block of a transaction and those read after it.
func (c Customer) ConfirmationsOf(t Transaction) uint64 {
	if t.Block == 0 || t.Block > c.Read.Number {
		return 0
	}
	return c.Read.Number - t.Block + 1
}

// FailureOf says why a transaction waits or has failed, if anything does.
func (c Customer) FailureOf(t Transaction) Code {
	switch approved, submitted := t.State == custody.Approved, t.State == custody.Submitted; {
	case approved && c.Paused():
		return Paused
	case (approved || submitted) && c.Has(RPCUnavailable):
		return RPCUnavailable
	case approved && c.Has(ReadingLags):
		return ReadingLags
	case submitted && c.Has(HistoryMissing):
		return HistoryMissing
	}
	return t.Code
}

func (t Transaction) ours() bool { return t.Kind == Withdraw || t.Kind == Transfer }

func (t Transaction) unsigned() bool {
	return t.State == custody.Requested || t.State == custody.Approved
}

// enter stores a transaction in a state, with all that follows: sums, postings, expiry and event.
func (b *books) enter(t *Transaction, state custody.State, code Code) {
	if t.ID == "" {
		t.ID, t.Customer = access.NewID(b.ctx), b.ID
	}
	before, _ := transactions.Get(b.ctx, t.ID)
	t.State, t.Code = state, code
	t.CreatedAt, t.UpdatedAt = cmp.Or(t.CreatedAt, b.ctx.Now), b.ctx.Now
	b.screen(&before, t)
	if state != before.State {
		t.ExpiresAt = expiry(state, b.ctx.Now)
		cited := screening.Cite(b.ctx, t.ID)
		b.post(t)
		cited()
	}
	transactions.Put(b.ctx, *t)
	b.resum(before, *t)
	b.touchWallet(*t)
	if before.ID == "" || before.Status() != t.Status() {
		b.tell(*t)
	}
}

// save stores a transaction whose state stays.
func (b *books) save(t *Transaction) { b.enter(t, t.State, t.Code) }

func expiry(state custody.State, now store.Time) store.Time {
	switch state {
	case custody.Requested:
		return now.Add(approval.Lifetime)
	case custody.Approved:
		return now.Add(store.Day)
	}
	return 0
}
