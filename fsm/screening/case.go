package screening

import (
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Status is the state of a case.
type Status string

// The states of a case. Each state except Open is the result of a Verdict.
const (
	Open        Status = "open"
	WasCleared  Status = "cleared"
	WasBlocked  Status = "blocked"
	WasRejected Status = "rejected"
	WasReleased Status = "released"
	WasReported Status = "reported"
)

// Case collects the hits or alerts on one subject, for people to decide on. It is kept permanently, even if its customer is
// deleted.
type Case struct {
	ID       store.ID   `cbor:"1,keyasint"`
	Subject  Ref        `cbor:"2,keyasint"`
	Status   Status     `cbor:"3,keyasint"`
	Set      uint64     `cbor:"4,keyasint,omitempty"` // the set of lists that produced its latest finding
	OpenedAt store.Time `cbor:"5,keyasint"`
	// Revision increases with each new finding, alert or decision. A decision must name the current revision, so that
	// nobody decides on something that they have not seen.
	Revision uint64    `cbor:"6,keyasint"`
	Findings []Finding `cbor:"7,keyasint,omitempty"`
	Alerts   []Raised  `cbor:"8,keyasint,omitempty"`
	Omitted  int64     `cbor:"9,keyasint,omitempty"` // how many alerts and bookings were dropped because of maxKept
	// Booked has the heights of the chain entries that were booked in spite of the stop, mostly because the money had
	// already moved outside Coffer.
	Booked    []uint64  `cbor:"10,keyasint,omitempty"`
	Overtaken bool      `cbor:"11,keyasint,omitempty"` // the stopped payment itself has ended outside Coffer, see Overtake
	WayBack   string    `cbor:"12,keyasint,omitempty"` // see Check
	Decisions []Decided `cbor:"13,keyasint,omitempty"`
	Report    store.ID  `cbor:"14,keyasint,omitempty"` // its latest compliance report
	Filed     bool      `cbor:"15,keyasint,omitempty"` // FileReport has recorded the filing of that report
	Platform  string    `cbor:"16,keyasint"`           // the platform of the subject's tenant
}

// maxKept limits the number of findings, of alerts and of bookings in a case. Hits that stop a payment are kept beyond it.
const maxKept = 100

// Stops reports whether a finding is on a list with the effect Stop.
func (c *Case) Stops() bool {
	return slices.ContainsFunc(c.Findings, func(f Finding) bool { return f.Stops })
}

// stands reports whether the case is still active, which means open or blocked. New findings on the subject are added to an
// active case instead of opening another.
func (c *Case) stands() bool { return c.Status == Open || c.Status == WasBlocked }

func (c *Case) standing() SubjectStatus {
	switch {
	case c.Status == Open && c.Stops():
		return Review
	case c.Status == WasBlocked:
		return Blocked
	case c.Status == WasRejected:
		return Rejected
	}
	return Clear
}

type dated = store.Pair[store.Text, store.Newest]

var (
	cases    = store.NewTable("screening.cases", func(c *Case) store.ID { return c.ID }).Since(Since)
	byAge    = store.AddIndex(cases, "age", func(c *Case) (store.Newest, bool) { return store.Newest(c.OpenedAt), true })
	byStatus = store.AddIndex(cases, "status", func(c *Case) (dated, bool) {
		return store.PairOf(store.Text(c.Status), store.Newest(c.OpenedAt)), true
	})
	byTenant = store.AddIndex(cases, "tenant", func(c *Case) (dated, bool) {
		return store.PairOf(store.Text(c.Subject.Tenant), store.Newest(c.OpenedAt)), true
	})
	openAlerts = store.AddUnique(cases, "alerts", func(c *Case) (store.ID, bool) { return c.Subject.ID, c.Subject.Kind == Alert && c.Status == Open })
	unfiled    = store.AddIndex(cases, "unfiled", func(c *Case) (store.Time, bool) { return c.OpenedAt, c.Report != "" && !c.Filed })
)

// ErrNoCase is returned for an unknown case id, and also for a case that the actor must not know of.
var ErrNoCase = fsm.Reject(fsm.NotFound, "case_not_found")

// CaseOf returns a case without checking access. The caller must check Case.Sees before it shows the case to anybody.
func CaseOf(r store.Reader, id store.ID) (Case, bool) { return cases.Get(r, id) }

// Cases iterates over the cases in a state, or all for "", newest first.
func Cases(r store.Reader, status Status, after store.Cursor) iter.Seq2[store.Cursor, Case] {
	if status == "" {
		return byAge.Scan(r, store.All{}, after)
	}
	return byStatus.Scan(r, store.Text(status), after)
}

// CasesOf iterates over the cases of a tenant, newest first.
func CasesOf(r store.Reader, tenant string, after store.Cursor) iter.Seq2[store.Cursor, Case] {
	return byTenant.Scan(r, store.Text(tenant), after)
}

// Officers returns the role that a user of the tenant needs to decide cases. VirtuOZ's officers decide only VirtuOZ's
// cases.
func Officers(tenant string) string {
	if tenant == identity.VirtuOZ {
		return identity.Compliance
	}
	return identity.ScreeningOfficer
}

// Sees reports whether an operator or an officer may know of the case. Operators and AEVION's officers see the cases of all
// platforms, and other officers only those of their own platform. Nobody sees a case about themselves.
func (c *Case) Sees(r store.Reader, who fsm.Actor) bool {
	person := store.ID(who.ID)
	if who.Kind == fsm.Operator {
		person = store.ID(who.Person())
	}
	isTheirs := c.Subject.Owner != "" && person != "" && identity.SamePerson(r, c.Subject.Owner, person)
	return !isTheirs && (who.Kind == fsm.Operator || who.Tenant == identity.AEVION || who.Tenant == c.Platform)
}

func newCase(ctx *fsm.Context, subject Ref) Case {
	return Case{ID: ctx.NewID("cas"), Subject: subject, Status: Open, OpenedAt: ctx.Now, Platform: identity.PlatformOf(ctx, subject.Tenant)}
}

// revise stores a changed case under its next revision. It also ends the pending approval requests for decisions on the
// case, because they refer to an earlier revision.
func (c *Case) revise(ctx *fsm.Context) {
	c.Revision++
	cases.Put(ctx, *c)
	if c.Revision == 1 {
		return
	}
	for _, home := range [...]string{"", identity.AEVION, identity.VirtuOZ} {
		approval.Void(ctx, home, func(w *approval.Wish) bool { return approval.InputOf(w.Act, Decide).Case == c.ID })
	}
}

// addFindings adds hits to the subject's active case, or opens a case for them. The caller must store the subject.
func (s *Subject) addFindings(ctx *fsm.Context, fresh []Finding, wayBack string) {
	c, _ := cases.Get(ctx, s.Case)
	if !c.stands() {
		c = newCase(ctx, s.Ref)
	}
	c.Findings = slices.Concat(fresh, c.Findings)
	if len(c.Findings) > maxKept { // Dropped findings get no clearance, so a later check reports them again.
		slices.SortStableFunc(c.Findings, stoppingFirst)
		c.Findings = c.Findings[:c.findingsToKeep(ctx)]
	}
	c.Set = s.Basis.Set
	c.WayBack = wayBack
	c.revise(ctx)
	s.Case = c.ID
	s.Standing = c.standing()
}

// findingsToKeep returns how many findings to keep when there are more than maxKept. They must be sorted with the stopping
// hits first. The case of a payment keeps all stopping hits, because a decision releases the payment at once. The case of a
// customer stays limited, because a customer can add hits without end by changing their name. Such a customer is checked
// again after the decision instead.
func (c *Case) findingsToKeep(ctx *fsm.Context) int {
	kept := maxKept
	if legacyLosesExcessHits(ctx) || !c.Subject.Kind.IsPayment() {
		return kept
	}
	for kept < len(c.Findings) && c.Findings[kept].Stops {
		kept++
	}
	return kept
}

// mayLackStop reports whether addFindings may have dropped a hit that stops the subject.
func (c *Case) mayLackStop() bool {
	return !c.Subject.Kind.IsPayment() && len(c.Findings) == maxKept && c.Findings[maxKept-1].Stops
}

func stoppingFirst(a, b Finding) int {
	switch {
	case a.Stops == b.Stops:
		return 0
	case a.Stops:
		return -1
	}
	return 1
}

// Note adds the chain entry at height to the cases that stop the user or the user's partner. Call it for an entry that was
// booked in spite of the stop, for example because the money had already moved outside Coffer.
func Note(ctx *fsm.Context, tenant string, user store.ID, height uint64) {
	for _, id := range [...]store.ID{user, store.ID(tenant)} {
		s, _ := stopping.Get(ctx, id)
		if c, found := cases.Get(ctx, s.Case); found && c.stands() {
			c.note(height)
			cases.Put(ctx, c)
		}
	}
}

func (c *Case) note(height uint64) {
	if len(c.Booked) == maxKept {
		c.Omitted++
		return
	}
	c.Booked = append(slices.Clip(c.Booked), height)
}

// Overtake records in a payment's active case that the payment has ended outside Coffer, for example because the bank has
// paid it or a blockchain has dropped it. The caller books that outcome afterwards. If the payment was blocked, its money
// first moves back from ledger.Blocked, and the case is reopened.
func Overtake(ctx *fsm.Context, id store.ID) error {
	s, _ := subjects.Get(ctx, id)
	c, found := cases.Get(ctx, s.Case)
	if !found || !c.stands() || c.Overtaken {
		return nil
	}
	was := s.Standing
	c.Status = Open
	c.Overtaken = true
	c.revise(ctx)
	s.Standing = c.standing()
	if was != Blocked {
		return nil
	}
	return change(ctx, Change{Subject: s, Was: was, Overtaken: true})
}

// Park moves the money of a payment from an account of its tenant to the ledger.Blocked account. If the change ends a
// block, Park moves the money back instead.
func Park(ctx *fsm.Context, c *Change, module string, from, blocked store.ID, currency string, amount ledger.Amount) error {
	posting := ledger.Posting{Debit: from, Credit: blocked, Amount: amount}
	if c.Unblocks() {
		posting = ledger.Posting{Debit: blocked, Credit: from, Amount: amount}
	}
	_, err := ledger.Post(ctx, &ledger.Transaction{
		Tenant: c.Ref.Tenant, Module: module, Kind: "settlement", Currency: currency, Amount: int64(amount), Postings: []ledger.Posting{posting},
	})
	return err
}
