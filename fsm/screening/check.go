package screening

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Finding is one hit: a match between a subject and an entry of a sanctions list.
type Finding struct {
	// Pair identifies the hit. It is a keyed hash of the names, birth details and identifiers of both the checked party and
	// the list entry.
	Pair   string `cbor:"1,keyasint"`
	Stops  bool   `cbor:"2,keyasint,omitempty"` // its list has the effect Stop
	Sealed string `cbor:"3,keyasint"`           // the checked party and the list entry, encrypted under the appliance's key
	// Listed is the number of the set since which the list entry has been unchanged.
	Listed uint64 `cbor:"4,keyasint,omitempty" since:"4"`
}

// Check is the result of screening one subject on a node.
type Check struct {
	Ref      Ref       `cbor:"1,keyasint,omitempty"`
	Asked    uint64    `cbor:"2,keyasint,omitempty"` // Subject.Asked when the check began, to detect a later change
	Findings []Finding `cbor:"3,keyasint,omitempty"`
	// WayBack is the account to which a rejected credit is returned: the payer's payment.BankAccount, encrypted under the
	// appliance's key. It is empty if the bank has not reported the payer's account.
	WayBack string `cbor:"4,keyasint,omitempty"`
}

// IsNew reports whether a hit on a subject needs a decision by people. It does unless the subject's active case already has
// it, or an earlier decision covers it. A hit in the case counts as new again if its list has since got the effect Stop.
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
	Step   *Step   `cbor:"3,keyasint,omitempty"` // set in a round; Checks then has only payments and subjects with hits
}

// ErrOutdated refuses results that a node has computed from an older set of lists, or that do not continue from the
// recorded progress, for example because another node has advanced it. The node then repeats the work on the current state.
var ErrOutdated = fsm.Reject(fsm.Conflict, "screening_outdated")

// RecordChecks records a node's screening results. It opens cases for new hits, and ends the wait of subjects that are
// clear.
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

// IsCurrent reports whether a check has used the current set of lists.
func (b Basis) IsCurrent(r store.Reader) bool { return b.Set != 0 && b.Set == StateOf(r).Set }

// Record stores the result of one check. The caller must have verified that basis is current. Record ignores the check if
// the subject is exempt, or has changed since the check began. A changed subject stays due, and is checked again.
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

// Cite makes the chain entries that the command writes refer to the last check of a payment, until done is called. The
// entries of a payment that was paid outside Coffer in spite of a stop refer to no check, so that no proof can present the
// payment as cleared. The function done also stores the height of the first new entry in Subject.Paid.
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
