// Package payment is money that enters or leaves the appliance. Each payment goes
// over a rail, which settles it by a fact from outside, never by a guess.
package payment

import (
	"cmp"
	"iter"

	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Direction is the way that money goes.
type Direction string

// The directions. What was paid in by mistake goes back to whoever had paid it. Funding
// is a partner's own money, either way.
const (
	In      Direction = "in"
	Out     Direction = "out"
	Back    Direction = "back"
	Funding Direction = "funding"
)

// Status is the state of a payment.
type Status string

// The states of a payment. Money out is held from Requested on and posted when it
// is Settled; an unknown outcome stays Submitted until a fact arrives. Money in is
// Requested, then Credited or Expired; what its sender takes back is Reversed. Money
// back is Submitted until its rail says Settled or Failed. Funding is Credited when it
// came, Reversed when the bank took it back, Settled when it was paid to the partner.
const (
	Requested Status = "requested"
	Approved  Status = "approved"
	Submitted Status = "submitted"
	Settled   Status = "settled"
	Failed    Status = "failed"
	Returned  Status = "returned"
	Credited  Status = "credited"
	Expired   Status = "expired"
	Reversed  Status = "reversed"
)

// The rails.
const (
	Sandbox = "sandbox" // settles at once; for tests
	Bank    = "bank"    // files, or two people by hand
	Stripe  = "stripe"  // cards
)

// Payment is money that enters or leaves a wallet.
type Payment struct {
	ID          store.ID      `cbor:"1,keyasint"`
	Tenant      string        `cbor:"2,keyasint"`
	Direction   Direction     `cbor:"3,keyasint"`
	Rail        string        `cbor:"4,keyasint"`
	Status      Status        `cbor:"5,keyasint"`
	Owner       store.ID      `cbor:"6,keyasint"` // of the wallet
	Wallet      store.ID      `cbor:"7,keyasint"`
	Currency    string        `cbor:"8,keyasint"`
	Amount      ledger.Amount `cbor:"9,keyasint"`
	Fee         ledger.Amount `cbor:"10,keyasint,omitempty"`
	Method      string        `cbor:"11,keyasint,omitempty"` // how the payee gets it, such as "card"
	Destination string        `cbor:"12,keyasint,omitempty"` // encrypted under the owner's key
	Memo        string        `cbor:"13,keyasint,omitempty"` // likewise
	// External is the rail's own id of it, unique by tenant and rail for good.
	External    string     `cbor:"14,keyasint,omitempty"`
	Transaction string     `cbor:"15,keyasint,omitempty"` // as the owner knows it
	Reason      string     `cbor:"16,keyasint,omitempty"` // of a failure
	DecidedBy   store.ID   `cbor:"17,keyasint,omitempty"`
	CreatedAt   store.Time `cbor:"18,keyasint"`
	ApprovedAt  store.Time `cbor:"19,keyasint,omitempty"`
	EndedAt     store.Time `cbor:"20,keyasint,omitempty"` // settled, credited, failed or expired
	Platform    string     `cbor:"21,keyasint,omitempty"` // whose partner the tenant is
	In          Incoming   `cbor:"22,keyasint,omitempty"`
	Out         Outgoing   `cbor:"23,keyasint,omitempty"`
	// Height is that of the chain entry that has settled a payment API's payout over the bank, or has credited a carried
	// deposit. ReturnHeight is that of the entry that has given the money back. See keepPosting.
	Height       uint64 `cbor:"24,keyasint,omitempty" since:"6"`
	ReturnHeight uint64 `cbor:"25,keyasint,omitempty" since:"6"`
}

// holder is the tenant over whose accounts at banks a payment goes. Lists, batches and
// the ids of rails are that tenant's.
func (p *Payment) holder() string { return cmp.Or(p.Platform, p.Tenant) }

// Outgoing is what only money out or back has.
type Outgoing struct {
	Booking    wallet.Booking `cbor:"1,keyasint,omitempty"` // of its movements
	Batch      uint64         `cbor:"2,keyasint,omitempty"` // number of the file that took it to the bank
	ReturnedAt store.Time     `cbor:"3,keyasint,omitempty"` // or rejected
	ReturnedBy string         `cbor:"4,keyasint,omitempty"` // the rail's own id of the return, unique like External
	Of         store.ID       `cbor:"5,keyasint,omitempty"` // payment that money back belongs to
	Payee      string         `cbor:"6,keyasint,omitempty"` // name of the owner at the request, encrypted like Destination
	Reference  string         `cbor:"7,keyasint,omitempty"` // a partner's own id of it, unique in the tenant
	Facts      string         `cbor:"8,keyasint,omitempty"` // keyed hash of the destination
	Fails      string         `cbor:"9,keyasint,omitempty"` // why the sandbox will refuse it
	// Bounced says that a statement has shown its return, but not yet that it left.
	Bounced bool   `cbor:"10,keyasint,omitempty"`
	Record  uint64 `cbor:"11,keyasint,omitempty"` // see Carried
	Claims  int64  `cbor:"12,keyasint,omitempty"` // see Withhold
	// AskedBy is the administrator who has asked for it in place of its owner: see PayUnclaimed.
	AskedBy store.ID `cbor:"13,keyasint,omitempty" since:"2"`
	// Name comes before Payee. It is from the request or the approval, and encrypted. See Names.
	Name string `cbor:"14,keyasint,omitempty" since:"2"`
	// Line is the bank's id of the credit that it sends back: see ReturnsLine.
	Line string `cbor:"15,keyasint,omitempty" since:"2"`
	// Taken is the firmest acceptance in the bank's status reports. Doubt is why one of them has left
	// open whether the bank pays. Both stay when the payout ends. See RecordVerdicts.
	Taken Finding `cbor:"16,keyasint,omitempty" since:"3"`
	Doubt Finding `cbor:"17,keyasint,omitempty" since:"3"`
	// Details is a BankAccount with the bank, the address and the reference of a payee whose
	// Destination is only a number. It is encrypted like that.
	Details string `cbor:"18,keyasint,omitempty" since:"3"`
	// Hold has the money of a ledger's payout, and ReturnTransaction has credited it back. See OfLedger.
	Hold              store.ID `cbor:"19,keyasint,omitempty" since:"3"`
	ReturnTransaction string   `cbor:"20,keyasint,omitempty" since:"3"`
	// SettledBy is set where the payout's id at the bank does not show what has settled it.
	SettledBy Evidence `cbor:"21,keyasint,omitempty" since:"4"`
	// Address is the payee's as staff have supplied it. It is a money.Address, encrypted like Destination.
	Address string `cbor:"22,keyasint,omitempty" since:"4"`
	// Report is the latest that the bank's status reports have said while the payout was Submitted.
	Report Report `cbor:"23,keyasint,omitempty" since:"5"`
	// RefundedBy is ByLine once a line is attached to a payout that had come back under another id.
	RefundedBy Evidence `cbor:"24,keyasint,omitempty" since:"5"`
	// Revived says that a restored backup had the payout as approved, and that nobody has confirmed it since.
	Revived bool `cbor:"25,keyasint,omitempty" since:"5"`

	Speed Speed    `cbor:"26,keyasint,omitempty" since:"5"`
	ACH   ACHEntry `cbor:"27,keyasint,omitempty" since:"5"`

	// RefusedIn is the latest batch that the payout has left because the bank refused its file. See RequeueBatch.
	RefusedIn uint64 `cbor:"29,keyasint,omitempty" since:"6"`
	// Omission is the cause for which exports leave out an approved payout. See LeaveOut.
	Omission string `cbor:"30,keyasint,omitempty" since:"6"`
	// NamedBank is the bank account that the order of a ledger's payout has named, if any. After a restore, the payout may be
	// at another one. See LostAt.
	NamedBank string `cbor:"31,keyasint,omitempty" since:"6"`
}

// Incoming is what only money in has.
type Incoming struct {
	Reference string         `cbor:"1,keyasint,omitempty"` // what a payer writes on a transfer
	Counted   int64          `cbor:"2,keyasint,omitempty"` // what limits expect while a checkout is open
	TakenBack ledger.Amount  `cbor:"3,keyasint,omitempty"` // of what was credited
	Booking   wallet.Booking `cbor:"4,keyasint"`           // of its movements
	ExpiresAt store.Time     `cbor:"5,keyasint,omitempty"`
	Record    uint64         `cbor:"6,keyasint,omitempty"` // see Carried
	Account   string         `cbor:"7,keyasint,omitempty"` // number of its wallet, where that has one
	// Assigned is where staff have taken a deposit that went to suspense.
	Assigned []Portion `cbor:"8,keyasint,omitempty" since:"5"`
}

type (
	// way is one direction of one owner, or of one tenant.
	way        = store.Pair[store.ID, store.Text]
	latest     = store.Pair[way, store.Newest]
	all        = store.Pair[store.Text, store.Newest]
	standing   = store.Pair[store.Pair[store.Text, store.Text], store.Newest]
	externalID = store.Pair[store.Pair[store.Text, store.Text], store.Text]
)

var (
	payments = store.NewTable("payment.payments", func(p *Payment) store.ID { return p.ID })
	byOwner  = store.AddIndex(payments, "owner", func(p *Payment) (latest, bool) {
		return store.PairOf(store.PairOf(p.Owner, store.Text(p.Direction)), store.Newest(p.CreatedAt)), true
	})
	// byStatus keeps what waits apart from what is over: no list looks at all.
	byStatus = store.AddIndex(payments, "status", func(p *Payment) (standing, bool) {
		return store.PairOf(store.PairOf(store.Text(p.holder()+" "+string(p.Direction)), store.Text(p.Status)), store.Newest(p.CreatedAt)), true
	})
	byCreated = store.AddIndex(payments, "created", func(p *Payment) (all, bool) {
		return store.PairOf(store.Text(p.holder()+" "+string(p.Direction)), store.Newest(p.CreatedAt)), true
	})
	byReference = store.AddUnique(payments, "reference", func(p *Payment) (store.Text, bool) {
		return store.Text(p.In.Reference), p.In.Reference != ""
	})
	expiring = store.AddIndex(payments, "expiring", func(p *Payment) (store.Time, bool) {
		return p.In.ExpiresAt, p.Direction == In && p.Status == Requested
	})
	byExternal = store.AddUnique(payments, "external", func(p *Payment) (externalID, bool) {
		return externalOf(p.holder(), p.Rail, p.External), p.External != ""
	})
	byReturn = store.AddUnique(payments, "return", func(p *Payment) (externalID, bool) {
		return externalOf(p.holder(), p.Rail, p.Out.ReturnedBy), p.Out.ReturnedBy != ""
	})
	byTransaction = store.AddUnique(payments, "transaction", func(p *Payment) (store.Text, bool) {
		return store.Text(p.Transaction), p.Direction == In && p.Transaction != ""
	})
	returning = store.AddIndex(payments, "returning", func(p *Payment) (store.Time, bool) {
		return p.CreatedAt, p.Direction == Back && p.Status == Submitted
	})
	byBatch = store.AddIndex(payments, "batch", func(p *Payment) (inBatch, bool) {
		return store.PairOf(store.PairOf(store.Text(p.holder()), store.Uint64(p.Out.Batch)), p.ID), p.Out.Batch != 0
	})
	// byReview puts payouts that wait for a decision first.
	byReview = store.AddIndex(payments, "review", func(p *Payment) (reviewing, bool) {
		return store.PairOf(store.PairOf(store.Text(p.holder()), stages[p.Status]), store.Newest(p.CreatedAt)), p.Direction == Out && !p.ReturnsLine()
	})
	// openOf finds the payouts of a wallet whose money may come back.
	openOf = store.AddIndex(payments, "open", func(p *Payment) (store.ID, bool) { return p.Wallet, p.open() && !p.ReturnsLine() })
)

// Get returns a payment of a tenant, or of one of its partners.
func Get(r store.Reader, tenant string, id store.ID) (Payment, bool) {
	p, ok := payments.Get(r, id)
	if !ok || p.Tenant != tenant && p.holder() != tenant {
		return Payment{}, false
	}
	return p, true
}

// Find returns the payment that a rail knows by an id of its own.
func Find(r store.Reader, tenant, rail, external string) (Payment, bool) {
	return byExternal.Get(r, externalOf(tenant, rail, external))
}

// ByReference returns the payment of a tenant that a payer names by its reference,
// however it is spaced.
func ByReference(r store.Reader, tenant, text string) (Payment, bool) {
	reference, found := FindReference(text)
	if !found {
		return Payment{}, false
	}
	p, ok := byReference.Get(r, store.Text(reference))
	return p, ok && p.Tenant == tenant
}

func externalOf(tenant, rail, external string) externalID {
	return store.PairOf(store.PairOf(store.Text(tenant), store.Text(rail)), store.Text(external))
}

// ByOwner visits the payments of a user in one direction, newest first.
func ByOwner(r store.Reader, owner store.ID, d Direction, after store.Cursor) iter.Seq2[store.Cursor, Payment] {
	return byOwner.Scan(r, store.PairOf(owner, store.Text(d)), after)
}

// All visits the payments of a tenant in one direction, newest first.
func All(r store.Reader, tenant string, d Direction, after store.Cursor) iter.Seq2[store.Cursor, Payment] {
	return byCreated.Scan(r, store.Text(tenant+" "+string(d)), after)
}

// ByStatus visits the payments of a tenant in one direction and state, newest first.
func ByStatus(r store.Reader, tenant string, d Direction, s Status, after store.Cursor) iter.Seq2[store.Cursor, Payment] {
	return byStatus.Scan(r, store.PairOf(store.Text(tenant+" "+string(d)), store.Text(s)), after)
}
