package bank

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/screening"
	"coffer/store"
)

// Matcher is the version of the matcher that the checks of a bank name.
const Matcher = 1

// NextVersion is the import of a list's next version, which has 100 entries and no files.
func (b *Bank) NextVersion(list string, effect screening.Effect) screening.Import {
	var before screening.Version
	b.Read(func(v *store.View) { before, _ = screening.VersionOf(v, list, 0) })
	number := before.Number + 1
	return screening.Import{Version: screening.Version{
		List: list, Number: number, Effect: effect, SHA256: fmt.Sprintf("%064x", number), Entries: 100, Aliases: 100, AllFresh: true,
	}}
}

// ImportList begins a new set with the next version of the list "own". The first call turns screening on.
func (b *Bank) ImportList() screening.Version {
	b.Helper()
	return By(b, Root, screening.Switch, b.NextVersion("own", screening.Stop))
}

// Basis is that of a check that is made now.
func (b *Bank) Basis() (basis screening.Basis) {
	b.Read(func(v *store.View) { basis = screening.BasisOf(v, Matcher) })
	return basis
}

// Hit is a finding on a list that stops. The pair stands for who was checked and the listed entry.
func Hit(pair string) screening.Finding {
	return screening.Finding{Pair: pair, Stops: true, Sealed: "sealed"}
}

// CustomerRef names a user as a subject.
func CustomerRef(who fsm.Actor) screening.Ref {
	return screening.Ref{ID: store.ID(who.ID), Kind: screening.Customer, Tenant: who.Tenant, Owner: store.ID(who.ID)}
}

// PartnerRef names a partner, an app or a customer of MyPayVerse as a subject.
func PartnerRef(id store.ID) screening.Ref {
	return screening.Ref{ID: id, Kind: screening.Partner, Tenant: string(id)}
}

// Subject returns the row of a subject, which is zero if it has none.
func (b *Bank) Subject(id store.ID) (s screening.Subject) {
	b.Read(func(v *store.View) { s, _ = screening.SubjectOf(v, id) })
	return s
}

// CaseOf returns the latest case of a subject, which is zero if it has none.
func (b *Bank) CaseOf(subject store.ID) (c screening.Case) {
	id := b.Subject(subject).Case
	b.Read(func(v *store.View) { c, _ = screening.CaseOf(v, id) })
	return c
}

// PassChecks answers all subjects that are due as clear, as the leader does when it finds nobody.
func (b *Bank) PassChecks() {
	b.Helper()
	var checks []screening.Check
	b.Read(func(v *store.View) {
		for _, s := range screening.Due(v) {
			checks = append(checks, screening.Check{Ref: s.Ref, Asked: s.Asked})
		}
	})
	b.RecordChecks(checks...)
}

// RecordChecks records what the leader has found under the current set.
func (b *Bank) RecordChecks(checks ...screening.Check) {
	b.Helper()
	b.AsNode(func() {
		fsmtest.Must(b.Machine, screening.RecordChecks, screening.Checks{Basis: b.Basis(), Checks: checks})
	})
}

// Check records a check of one subject, which need not be due, and returns its latest case.
func (b *Bank) Check(ref screening.Ref, findings ...screening.Finding) screening.Case {
	b.Helper()
	b.RecordChecks(screening.Check{Ref: ref, Asked: b.Subject(ref.ID).Asked, Findings: findings})
	return b.CaseOf(ref.ID)
}

// Stop puts a subject under review with a hit that it has not had before. It imports a list if there is none.
func (b *Bank) Stop(ref screening.Ref) screening.Case {
	b.Helper()
	if b.Basis().Set == 0 {
		b.ImportList()
	}
	return b.Check(ref, Hit(fmt.Sprint("pair ", len(b.History()))))
}

// Decision is a verdict on a case as it stands, with a reason.
func Decision(c screening.Case, v screening.Verdict) screening.Decision {
	return screening.Decision{Case: c.ID, Revision: c.Revision, Verdict: v, Reason: "sealed"}
}

// DecideAs has an operator submit a decision. Its reason becomes that of the request.
func (b *Bank) DecideAs(operator fsm.Actor, d screening.Decision) (screening.Case, error) {
	caller := b.Caller()
	caller.From.Actor = operator
	caller.From.Reason = d.Reason
	d.Reason = ""
	return screening.Decide.Submit(caller, b.Proposer(), d)
}

// Decide has one operator decide the latest case of a subject, as is possible in development.
func (b *Bank) Decide(subject store.ID, v screening.Verdict) screening.Case {
	b.Helper()
	c, err := b.DecideAs(Root, Decision(b.CaseOf(subject), v))
	if err != nil {
		b.Fatalf("%s the case of %s: %v", v, subject, err)
	}
	return c
}
