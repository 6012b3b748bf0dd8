package screening_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

var (
	leader = fsm.Actor{Kind: fsm.Node, ID: "node-1"}
	carol  = fsm.Actor{Kind: fsm.Operator, ID: "carol", From: "carol@a"}
	dave   = fsm.Actor{Kind: fsm.Operator, ID: "dave", From: "dave@b"}
)

// office has one list and two officers. The customer Ann has 1,000 in her wallet, and Bob's is empty.
type office struct {
	*bank.Bank
	ann, bob, olga, otto fsm.Actor
	anns, bobs           store.ID
}

func start(t *testing.T) *office { return open(bank.New(t, fsmtest.Options{})) }

func open(b *bank.Bank) *office {
	o := &office{Bank: b}
	o.olga = o.hire(b.Register("olga@example.org"))
	o.otto = o.hire(b.Register("otto@example.org"))
	o.bob = b.Register("bob@example.org")
	o.bobs = b.Open("KZT", "", 0)
	o.ann = b.Register("ann@example.org")
	o.anns = b.Open("KZT", "", 1000)
	b.ImportList()
	return o
}

func officerRole(who fsm.Actor) identity.RoleChange {
	return identity.RoleChange{Subject: identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}, Role: identity.ScreeningOfficer}
}

func (o *office) hire(who fsm.Actor) fsm.Actor {
	bank.By(o.Bank, bank.Root, identity.GrantRole, officerRole(who))
	return who
}

// inProduction switches off each setting that asks for a second person, or for a second factor.
func (o *office) inProduction() {
	o.Set(settings.Mode.Name, settings.Production)
	for _, name := range []string{settings.FourEyes.Name, settings.RequireFactor.Name} {
		o.Set(name, "0")
	}
}

func (o *office) annsRef() screening.Ref { return bank.CustomerRef(o.ann) }

func (o *office) annsCase() screening.Case { return o.CaseOf(o.annsRef().ID) }

// annPays reports whether Ann can send money to Bob.
func (o *office) annPays() bool {
	o.Helper()
	o.As(o.ann)
	err := bank.Submit(o.Bank, wallet.TransferFunds, wallet.Transfer{From: o.anns, To: o.bobs, Amount: 1})
	if err != nil && !wallet.ErrSenderInactive.Is(err) {
		o.Fatal(err)
	}
	return err == nil
}

// asks has an officer ask for a verdict that has to wait for a second one.
func (o *office) asks(who fsm.Actor, c screening.Case, v screening.Verdict) approval.Decide {
	o.Helper()
	asked := bank.By(o.Bank, who, approval.AskFor, bank.Decision(c, v).Act(who.Tenant))
	o.Equal(asked.Wish.Status, approval.Waiting)
	return approval.Decide{ID: asked.Wish.ID}
}

func refuses[In, Out any](b *bank.Bank, who fsm.Actor, c fsm.Command[In, Out], in In, want *fsm.Rejection) *fsm.Rejection {
	b.Helper()
	b.As(who)
	return fsmtest.Rejects(b.Machine, c, in, want)
}

func stateOf(b *bank.Bank) (s screening.State) {
	b.Read(func(v *store.View) { s = screening.StateOf(v) })
	return s
}

func chainSize(b *bank.Bank) (size uint64) {
	b.Read(func(v *store.View) { size = ledger.Size(v) })
	return size
}

// finishRound records a round of one step that finds nobody.
func finishRound(b *bank.Bank) {
	b.Helper()
	bank.By(b, leader, screening.RecordChecks, screening.Checks{Basis: b.Basis(), Step: &screening.Step{}})
}
