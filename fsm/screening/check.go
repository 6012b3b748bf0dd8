package screening

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Finding is one hit.
type Finding struct {
	// Pair is a keyed hash of who was checked and of the listed entry, with the names, births and identifiers of both.
	Pair   string `cbor:"1,keyasint"`
	Stops  bool   `cbor:"2,keyasint,omitempty"` // its list has the effect Stop
	Sealed string `cbor:"3,keyasint"`           // both sides, under the appliance's key
	// Listed is the set since which the entry has stood on its list as it is.
	Listed uint64 `cbor:"4,keyasint,omitempty" since:"4"`
}

// Check is what a node has found for one subject.
type Check struct {
	Ref      Ref       `cbor:"1,keyasint,omitempty"`
	Asked    uint64    `cbor:"2,keyasint,omitempty"` // as the subject had it: a check of an earlier name does not count
	Findings []Finding `cbor:"3,keyasint,omitempty"`
	// WayBack is the payer of a credit as a payment.BankAccount under the appliance's key, if the bank has stated an account.
	WayBack string `cbor:"4,keyasint,omitempty"`
}

// IsNew reports whether a hit on a subject needs people: it is not in the case that stands, and no decision covers it.
func IsNew(r store.Reader, subject store.ID, f *Finding, now store.Time) bool {
	s, _ := subjects.Get(r, subject)
	c, _ := cases.Get(r, s.Case)
	isSameHit := func(known Finding) bool {
		beginsToStop := f.Stops && !known.Stops
		return known.Pair == f.Pair && !beginsToStop
	}
	if c.stands() && slices.ContainsFunc(c.Findings, isSameHit) {
		return false
	}
	return !isCovered(r, subject, f, now)
}

// Checks is the input of RecordChecks.
type Checks struct {
	Basis  Basis   `cbor:"1,keyasint"`
	Checks []Check `cbor:"2,keyasint,omitempty"`
	Step   *Step   `cbor:"3,keyasint,omitempty"` // of a round, which has only the checks of payments and those with findings
}

// ErrOutdated refuses what a node has found under an older set, or behind another node's back. It looks again.
var ErrOutdated = fsm.Reject(fsm.Conflict, "screening_outdated")

// RecordChecks opens the cases for what a node has found, and lets the clear subjects go on.
var RecordChecks = fsm.Command[Checks, fsm.Nothing]{
	Name: "screening.record_checks/1", Since: Since, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrOutdated},
	Words: fsm.Words{Title: "Screening"},
}

func recordChecks(ctx *fsm.Context, in Checks) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if !in.Basis.IsCurrent(ctx) {
		return fsm.Nothing{}, ErrOutdated
	}
	hits := 0
	for i := range in.Checks {
		hits += min(1, len(in.Checks[i].Findings))
		if err := Record(ctx, in.Basis, &in.Checks[i]); err != nil {
			return fsm.Nothing{}, err
		}
	}
	if in.Step == nil {
		return fsm.Nothing{}, nil
	}
	return fsm.Nothing{}, in.Step.take(ctx, in.Basis, hits)
}

// IsCurrent reports whether a check has used the set that counts now.
func (b Basis) IsCurrent(r store.Reader) bool { return b.Set != 0 && b.Set == StateOf(r).Set }

// Record takes one check whose basis is current. It leaves out one of a subject that has changed since, and is due.
func Record(ctx *fsm.Context, basis Basis, c *Check) error {
	s, _ := subjects.Get(ctx, c.Ref.ID)
	if s.Asked != c.Asked || s.Exempt {
		return nil
	}
	was := s.Standing
	s.Ref = c.Ref
	s.Due = 0
	s.DueAt = 0
	s.Basis = basis
	fresh := slices.DeleteFunc(slices.Clone(c.Findings), func(f Finding) bool { return !IsNew(ctx, c.Ref.ID, &f, ctx.Now) })
	if len(fresh) > 0 && s.Standing != Rejected {
		s.addFindings(ctx, fresh, c.WayBack)
	}
	if err := recordCheck(ctx, &s); err != nil {
		return err
	}
	return change(ctx, Change{Subject: s, Was: was})
}

// Cite has the chain entries that a command makes until the returned function is called name the last check of a payment.
// One that the outside has paid in spite of its case names none, so no proof can call it cleared.
func Cite(ctx *fsm.Context, id store.ID) (done func()) {
	s, _ := subjects.Get(ctx, id)
	if s.Basis.Set == 0 {
		return func() {}
	}
	size := ledger.Size(ctx)
	uncite := func() {}
	if !s.Stops() {
		uncite = s.Basis.Cite(ctx, id)
	}
	return func() {
		uncite()
		if ledger.Size(ctx) > size {
			s, _ = subjects.Get(ctx, id)
			s.Paid = size + 1
			subjects.Put(ctx, s)
		}
	}
}
