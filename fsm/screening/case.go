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

// The states of a case. Each but Open is made by a Verdict.
const (
	Open        Status = "open"
	WasCleared  Status = "cleared"
	WasBlocked  Status = "blocked"
	WasRejected Status = "rejected"
	WasReleased Status = "released"
	WasReported Status = "reported"
)

// Case is what people have to decide about a subject. It is kept permanently, also when its customer is deleted.
type Case struct {
	ID       store.ID   `cbor:"1,keyasint"`
	Subject  Ref        `cbor:"2,keyasint"`
	Status   Status     `cbor:"3,keyasint"`
	Set      uint64     `cbor:"4,keyasint,omitempty"` // of its latest finding
	OpenedAt store.Time `cbor:"5,keyasint"`
	// Revision rises with all that is added. A decision names it, so nobody decides what they have not seen.
	Revision  uint64    `cbor:"6,keyasint"`
	Findings  []Finding `cbor:"7,keyasint,omitempty"`
	Alerts    []Raised  `cbor:"8,keyasint,omitempty"`
	Omitted   int64     `cbor:"9,keyasint,omitempty"`  // alerts and bookings beyond maxKept
	Booked    []uint64  `cbor:"10,keyasint,omitempty"` // heights of what had happened outside, and was booked in spite of it
	Overtaken bool      `cbor:"11,keyasint,omitempty"` // the payment itself is among that
	WayBack   string    `cbor:"12,keyasint,omitempty"` // see Check
	Decisions []Decided `cbor:"13,keyasint,omitempty"`
	Report    store.ID  `cbor:"14,keyasint,omitempty"` // its latest compliance report
	Filed     bool      `cbor:"15,keyasint,omitempty"` // by FileReport
	Platform  string    `cbor:"16,keyasint"`           // of its tenant
}

// maxKept bounds each list of a case, except for the hits that stop a payment.
const maxKept = 100

// Stops reports whether a finding is on a list with the effect Stop.
func (c *Case) Stops() bool {
	return slices.ContainsFunc(c.Findings, func(f Finding) bool { return f.Stops })
}

// stands reports whether further findings on the subject belong to this case.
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

// ErrNoCase answers an id that is of no case, or of one that the actor must not know of.
var ErrNoCase = fsm.Reject(fsm.NotFound, "case_not_found")

// CaseOf returns a case. The caller asks Sees.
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

// Officers returns the role whose holders in a tenant decide cases. VirtuOZ's decide only those of that API.
func Officers(tenant string) string {
	if tenant == identity.VirtuOZ {
		return identity.Compliance
	}
	return identity.ScreeningOfficer
}

// Sees reports whether an operator or an officer may know of a case. Nobody may know of their own.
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

// revise stores a case to which something was added, and ends the decisions on it that wait for a second person.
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

// addFindings puts hits into the case that stands, or opens one. The caller stores the subject.
func (s *Subject) addFindings(ctx *fsm.Context, fresh []Finding, wayBack string) {
	c, _ := cases.Get(ctx, s.Case)
	if !c.stands() {
		c = newCase(ctx, s.Ref)
	}
	c.Findings = slices.Concat(fresh, c.Findings)
	if len(c.Findings) > maxKept { // Those that are dropped are not cleared with the case, and so come again.
		slices.SortStableFunc(c.Findings, stoppingFirst)
		c.Findings = c.Findings[:c.findingsToKeep(ctx)]
	}
	c.Set = s.Basis.Set
	c.WayBack = wayBack
	c.revise(ctx)
	s.Case = c.ID
	s.Standing = c.standing()
}

// findingsToKeep is how many of more than maxKept sorted findings stay. A decision lets a payment go at once, so its case
// keeps all hits that stop. A customer can add hits without end by changing their name, and is checked again instead.
func (c *Case) findingsToKeep(ctx *fsm.Context) int {
	kept := maxKept
	if ctx.Version < 6 || !c.Subject.Kind.IsPayment() {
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

// Note puts the chain entry at a height into the cases that stop its customer. It has booked what had happened outside.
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

// Overtake tells the case of a payment that the outside has ended it: a bank has paid it, or a chain has lost it. The
// caller books that next. Money that was blocked comes back first, and the case is open again.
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

// Park moves the money of a payment from an account of its tenant to ledger.Blocked, or back, as a change asks.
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
