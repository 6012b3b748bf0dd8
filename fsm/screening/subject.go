package screening

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Kind says what a subject is.
type Kind string

// The kinds of subject. A case about the payments of a customer has the kind Alert.
const (
	Customer Kind = "customer"
	Partner  Kind = "partner"
	Party    Kind = "party" // of the ledger API
	Payout   Kind = "payout"
	Credit   Kind = "credit"    // a line of a statement
	Deposit  Kind = "deposit"   // from a blockchain
	Payment  Kind = "screening" // one that a ledger's own program makes
	Alert    Kind = "alert"
	// TravelRule is a Travel Rule record for which no withdrawal waits. It holds no money, and stops its owner instead.
	TravelRule Kind = "travel_rule"
)

// IsPayment reports whether subjects of the kind are payments, and not people or companies.
func (k Kind) IsPayment() bool {
	return k == Payout || k == Credit || k == Deposit || k == Payment || k == TravelRule
}

// SubjectStatus is the screening status of a subject, which follows from its cases. It is empty for one that is clear.
type SubjectStatus string

// The standings.
const (
	Clear    SubjectStatus = ""
	Review   SubjectStatus = "review"
	Blocked  SubjectStatus = "blocked"
	Rejected SubjectStatus = "rejected"
)

// Ref says which subject is meant, and whose it is.
type Ref struct {
	ID     store.ID `cbor:"1,keyasint"`
	Kind   Kind     `cbor:"2,keyasint"`
	Tenant string   `cbor:"3,keyasint"`
	Owner  store.ID `cbor:"4,keyasint,omitempty"` // the user whom it concerns
}

// Basis is what a check has used.
type Basis struct {
	Set       uint64 `cbor:"1,keyasint,omitempty"`
	Matcher   int64  `cbor:"2,keyasint,omitempty"` // its version
	Threshold int64  `cbor:"3,keyasint,omitempty"`
}

// Subject is somebody or something that is screened. A customer whom only rounds have checked, without a hit, has no row.
type Subject struct {
	Ref      Ref           `cbor:"1,keyasint"`
	Asked    uint64        `cbor:"2,keyasint,omitempty"` // how often it has become due
	Due      uint64        `cbor:"3,keyasint,omitempty"` // the entry of the log since which it waits for a check
	DueAt    store.Time    `cbor:"4,keyasint,omitempty"`
	Basis    Basis         `cbor:"5,keyasint,omitempty"` // of its last check
	Standing SubjectStatus `cbor:"6,keyasint,omitempty"`
	Case     store.ID      `cbor:"7,keyasint,omitempty"` // the latest
	Paid     uint64        `cbor:"8,keyasint,omitempty"` // height of the entry that has booked a payment
	// Exempt marks the return of a credit that people have rejected. Its payee is the one whom they have judged.
	Exempt bool `cbor:"9,keyasint,omitempty"`
	// StoppingRecords counts the subjects of the kind TravelRule that stop this customer.
	StoppingRecords int64 `cbor:"10,keyasint,omitempty" since:"5"`
}

// Stops reports whether the subject waits for a check, or a case stops it.
func (s *Subject) Stops() bool { return s.Due != 0 || s.Standing != Clear || s.StoppingRecords > 0 }

// put stores a subject. The owner of a Travel Rule record is stopped in their own row, so that Stops stays one read.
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
	// stopping is small, so that a transfer finds out quickly that its payer is not in it.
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

// Holds reports whether a payment must stay as it is: it is not clear under the current set.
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

// Ask marks a subject as due, because it is new or what is known of it has changed. It does nothing while screening is off.
func Ask(ctx *fsm.Context, ref Ref) {
	if !On(ctx) {
		return
	}
	s, _ := subjects.Get(ctx, ref.ID)
	if s.Exempt { // No check would ever answer it.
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

// AskOnce is Ask for a subject that has no row yet.
func AskOnce(ctx *fsm.Context, ref Ref) {
	if On(ctx) && !subjects.Has(ctx, ref.ID) {
		Ask(ctx, ref)
	}
}

// Exempt lets the return of a rejected credit leave. See Subject.Exempt.
func Exempt(ctx *fsm.Context, ref Ref) { subjects.Put(ctx, Subject{Ref: ref, Exempt: true}) }

func customerNamed(ctx *fsm.Context, user store.ID) error {
	if On(ctx) {
		Ask(ctx, Ref{ID: user, Kind: Customer, Tenant: identity.TenantOf(ctx, user), Owner: user})
	}
	return nil
}

// IsPartner reports whether a tenant is a company that a payment API serves. A ledger is none.
func IsPartner(t *identity.Tenant) bool {
	return t.Platform == identity.Qash || t.Platform == identity.VaultsPay || t.Platform == identity.MyPayVerse
}

func partnerNamed(ctx *fsm.Context, t identity.Tenant) error {
	if IsPartner(&t) {
		Ask(ctx, Ref{ID: t.ID, Kind: Partner, Tenant: string(t.ID)})
	}
	return nil
}

// Change is a subject after a check or a decision.
type Change struct {
	Subject
	Was     SubjectStatus
	WayBack string // see Check
	// Overtaken says that the listener's own domain is ending the payment, so it only brings the money back.
	Overtaken bool
}

// Blocks reports whether the money of a payment has to move to ledger.Blocked now.
func (c *Change) Blocks() bool { return c.Standing == Blocked && c.Was != Blocked }

// Unblocks reports whether it has to come back from there.
func (c *Change) Unblocks() bool { return c.Standing != Blocked && c.Was == Blocked }

// Rejects reports whether it has to go back to its sender.
func (c *Change) Rejects() bool { return c.Standing == Rejected && c.Was != Rejected }

// Changed lets the domain of a subject follow. A listener refuses a decision that the money cannot follow with ErrUnfit.
var Changed = fsm.NewHook[*Change]("screening.changed")

// change stores a subject and tells its domain. The node acts, so that no trail that a customer reads names who has decided.
func change(ctx *fsm.Context, c Change) error {
	c.put(ctx)
	actor, approver := ctx.Actor, ctx.Approver
	defer func() { ctx.Actor, ctx.Approver = actor, approver }()
	ctx.Actor = fsm.Actor{Kind: fsm.Node}
	ctx.Approver = ""
	defer ctx.Attribute(fsm.Authors{Source: fsm.SourceSystem})()
	return Changed.Fire(ctx, &c)
}
