package screening

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Kind says what a subject is.
type Kind string

// The kinds of subject. Alert is the kind of a case that transaction monitoring opens about a customer's payments.
const (
	Customer Kind = "customer"
	Partner  Kind = "partner"
	Party    Kind = "party" // of the ledger API
	Payout   Kind = "payout"
	Credit   Kind = "credit"    // a line of a statement
	Deposit  Kind = "deposit"   // from a blockchain
	Payment  Kind = "screening" // a payment that a client of the ledger API makes itself
	Alert    Kind = "alert"
	// TravelRule is a Travel Rule record that no pending withdrawal belongs to. There is no payment to stop, so screening
	// stops the record's owner instead.
	TravelRule Kind = "travel_rule"
)

// IsPayment reports whether subjects of the kind are payments, and not people or companies.
func (k Kind) IsPayment() bool {
	return k == Payout || k == Credit || k == Deposit || k == Payment || k == TravelRule
}

// SubjectStatus is the screening status of a subject, which follows from its cases. It is empty for one that is clear.
type SubjectStatus string

// The screening statuses of a subject.
const (
	Clear    SubjectStatus = ""
	Review   SubjectStatus = "review"
	Blocked  SubjectStatus = "blocked"
	Rejected SubjectStatus = "rejected"
)

// Ref identifies a subject, and the tenant and user to which it belongs.
type Ref struct {
	ID     store.ID `cbor:"1,keyasint"`
	Kind   Kind     `cbor:"2,keyasint"`
	Tenant string   `cbor:"3,keyasint"`
	Owner  store.ID `cbor:"4,keyasint,omitempty"` // the user whom it concerns
}

// Basis records what a check has used: the set of lists, the version of the matcher, and the lowest score that is a hit.
type Basis struct {
	Set       uint64 `cbor:"1,keyasint,omitempty"`
	Matcher   int64  `cbor:"2,keyasint,omitempty"` // its version
	Threshold int64  `cbor:"3,keyasint,omitempty"`
}

// Subject is the screening state of a person, a company or a payment. A customer who has only been checked in rounds, and
// has had no hit, has no row.
type Subject struct {
	Ref      Ref           `cbor:"1,keyasint"`
	Asked    uint64        `cbor:"2,keyasint,omitempty"` // how often it has become due
	Due      uint64        `cbor:"3,keyasint,omitempty"` // the log index at which it became due for a check, or zero
	DueAt    store.Time    `cbor:"4,keyasint,omitempty"`
	Basis    Basis         `cbor:"5,keyasint,omitempty"` // of its last check
	Standing SubjectStatus `cbor:"6,keyasint,omitempty"`
	Case     store.ID      `cbor:"7,keyasint,omitempty"` // the latest
	Paid     uint64        `cbor:"8,keyasint,omitempty"` // height of the entry that has booked a payment
	// Exempt marks the payout that returns a rejected credit to its sender. That payout is not screened, because its payee
	// is the very party on whom people have already decided.
	Exempt bool `cbor:"9,keyasint,omitempty"`
	// StoppingRecords counts the subjects of the kind TravelRule that stop this customer.
	StoppingRecords int64 `cbor:"10,keyasint,omitempty" since:"5"`
}

// Stops reports whether the subject waits for a check, or a case stops it.
func (s *Subject) Stops() bool { return s.Due != 0 || s.Standing != Clear || s.StoppingRecords > 0 }

// put stores a subject. When a Travel Rule record begins or ceases to stop, put also updates StoppingRecords in the row of
// its owner, so that Stops needs only one read for a customer.
func (s *Subject) put(ctx *fsm.Context) {
	if s.Ref.Kind == TravelRule && s.Ref.Owner != "" && s.Stops() != Stops(ctx, s.Ref.ID) {
		owner, _ := subjects.Get(ctx, s.Ref.Owner)
		owner.Ref = Ref{ID: s.Ref.Owner, Kind: Customer, Tenant: s.Ref.Tenant, Owner: s.Ref.Owner}
		if s.Stops() {
			owner.StoppingRecords++
		} else {
			owner.StoppingRecords--
		}
		subjects.Put(ctx, owner)
	}
	subjects.Put(ctx, *s)
}

var (
	subjects = store.NewTable("screening.subjects", func(s *Subject) store.ID { return s.Ref.ID }).Since(Since)
	// stopping indexes only the subjects that are stopped. It is small, so a transfer finds out quickly that its payer is
	// not.
	stopping = store.AddUnique(subjects, "stopping", func(s *Subject) (store.ID, bool) { return s.Ref.ID, s.Stops() })
	due      = store.AddIndex(subjects, "due", func(s *Subject) (store.Uint64, bool) { return store.Uint64(s.Due), s.Due != 0 })
)

// SubjectOf returns a subject, if it has a row.
func SubjectOf(r store.Reader, id store.ID) (Subject, bool) { return subjects.Get(r, id) }

// Due iterates over the subjects that wait for a check, the oldest first.
func Due(r store.Reader) iter.Seq2[store.Cursor, Subject] { return due.Scan(r, store.All{}, nil) }

// Stops reports whether a customer, a partner, a party or a deposit waits for a check, or is stopped by a case.
func Stops(r store.Reader, id store.ID) bool {
	if id == "" {
		return false
	}
	_, stops := stopping.Get(r, id)
	return stops
}

// StopsCustomer reports whether no money of a user may leave, because screening stops the user or their partner.
func StopsCustomer(r store.Reader, tenant string, user store.ID) bool {
	if !On(r) {
		return false
	}
	if Stops(r, user) {
		return true
	}
	return tenant != identity.AEVION && Stops(r, store.ID(tenant))
}

// Holds reports whether screening holds a payment back. A payment is held until it is clear under the current set of lists,
// unless it is exempt or screening is off.
func Holds(r store.Reader, id store.ID) bool {
	set := StateOf(r).Set
	if set == 0 {
		return false
	}
	s, _ := subjects.Get(r, id)
	isClear := !s.Stops() && s.Basis.Set == set
	return !s.Exempt && !isClear
}

// IsBlocked reports whether the money of a payment is in the account ledger.Blocked.
func IsBlocked(r store.Reader, id store.ID) bool {
	s, _ := stopping.Get(r, id)
	return s.Standing == Blocked
}

// Ask marks a subject as due for a check, because it is new or its details have changed. The subject is stopped until the
// check is recorded. Ask does nothing while screening is off.
func Ask(ctx *fsm.Context, ref Ref) {
	if !On(ctx) {
		return
	}
	s, _ := subjects.Get(ctx, ref.ID)
	if s.Exempt { // Record ignores checks of an exempt subject, so it would stay due for ever.
		return
	}
	s.Ref = ref
	s.Asked++
	if s.Due == 0 {
		s.Due = ctx.Index
		s.DueAt = ctx.Now
	}
	s.put(ctx)
	ctx.AwaitCheck()
}

// AskOnce calls Ask only if the subject has no row yet.
func AskOnce(ctx *fsm.Context, ref Ref) {
	if On(ctx) && !subjects.Has(ctx, ref.ID) {
		Ask(ctx, ref)
	}
}

// Exempt lets the payout that returns a rejected credit leave without a check. See Subject.Exempt.
func Exempt(ctx *fsm.Context, ref Ref) { subjects.Put(ctx, Subject{Ref: ref, Exempt: true}) }

func customerNamed(ctx *fsm.Context, user store.ID) error {
	if On(ctx) {
		Ask(ctx, Ref{ID: user, Kind: Customer, Tenant: identity.TenantOf(ctx, user), Owner: user})
	}
	return nil
}

// IsPartner reports whether a tenant is a company that a payment API serves. A ledger of the ledger API is a tenant too,
// but is not a partner in this sense.
func IsPartner(t *identity.Tenant) bool {
	return t.Platform == identity.Qash || t.Platform == identity.VaultsPay || t.Platform == identity.MyPayVerse
}

func partnerNamed(ctx *fsm.Context, t identity.Tenant) error {
	if IsPartner(&t) {
		Ask(ctx, Ref{ID: t.ID, Kind: Partner, Tenant: string(t.ID)})
	}
	return nil
}

// Change is the event of the hook Changed. It has the subject after a check or a decision, and its previous status in Was.
type Change struct {
	Subject
	Was     SubjectStatus
	WayBack string // see Check
	// Overtaken is true if the listener's own domain is already ending the payment, see Overtake. The listener must then
	// only move the money back from ledger.Blocked.
	Overtaken bool
}

// Blocks reports whether the money of a payment has to move to ledger.Blocked now.
func (c *Change) Blocks() bool { return c.Standing == Blocked && c.Was != Blocked }

// Unblocks reports whether the money of a payment has to move back from ledger.Blocked now.
func (c *Change) Unblocks() bool { return c.Standing != Blocked && c.Was == Blocked }

// Rejects reports whether the money of a payment has to go back to its sender now.
func (c *Change) Rejects() bool { return c.Standing == Rejected && c.Was != Rejected }

// Changed is fired after a check or a decision, so that the subject's domain can release, block or return the money. A
// listener that cannot move the money as decided returns ErrUnfit, which refuses the decision.
var Changed = fsm.NewHook[*Change]("screening.changed")

// change stores a subject and fires Changed. The listeners run with the node as their actor, so that no audit trail that a
// customer can read names the people who decided.
func change(ctx *fsm.Context, c Change) error {
	c.put(ctx)
	actor, approver := ctx.Actor, ctx.Approver
	defer func() { ctx.Actor, ctx.Approver = actor, approver }()
	ctx.Actor = fsm.Actor{Kind: fsm.Node}
	ctx.Approver = ""
	defer ctx.Attribute(fsm.Authors{Source: fsm.SourceSystem})()
	return Changed.Fire(ctx, &c)
}
