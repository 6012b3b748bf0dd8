package modules_test

import (
	"testing"

	"github.com/hashicorp/raft"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/modules"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

// pending is a request of a history that waits for a second person, on the state before it.
type pending struct {
	*bank.Bank
	wish      store.ID
	approver  fsm.Actor
	following []*raft.Log // begins with the request itself
}

func firstRequest(l *raft.Log) (request fsm.Request, at store.Time) {
	entry, err := fsm.OpenEntry(l.Data)
	if err == nil {
		_ = store.Decode(entry.Requests[0], &request) // A zero request has no guard.
	}
	return request, entry.Time
}

// actOf returns what a request asks for, as staff would.
func actOf(request fsm.Request) approval.Act {
	act := approval.Act{Command: request.Command, Payload: request.Payload, Roles: []string{identity.MoneyAdmin}}
	switch request.Command {
	case approval.AskFor.Name:
		return approval.InputOf(act, approval.AskFor)
	case screening.Decide.Name:
		act.Roles = []string{identity.ScreeningOfficer}
	case donation.RefundDonation.Name:
		act.Roles = []string{identity.QGoodAdmin}
	}
	return act
}

// askAt returns nil unless the request at a place of a history can be made to wait.
func askAt(t *testing.T, history []*raft.Log, at int) *pending {
	p := &pending{Bank: replayed(t, history[:at]), following: history[at:], approver: bank.SecondOperator}
	for range 2 * len(history) {
		p.Caller() // These request ids are those of the history.
	}
	request, now := firstRequest(history[at])
	p.Clock = now
	act := actOf(request)
	if request.Actor.Tenant == "" {
		p.SwitchDualControlOn()
		request.Actor = bank.FirstOperator
	} else {
		p.approver = p.hireBeside(request.Actor, act.Roles)
		p.Set(settings.FourEyes.Name, "1")
		request.Command = approval.AskFor.Name
		request.Payload = store.Encode(&act)
	}
	p.Apply(request)
	p.Read(func(v *store.View) {
		newest, _ := store.Collect(approval.In(v, request.Actor.Tenant, approval.Waiting, nil), 1)
		if len(newest) == 1 && newest[0].CreatedAt >= now {
			p.wish = newest[0].ID
		}
	})
	if p.wish == "" {
		return nil
	}
	return p
}

func (p *pending) hireBeside(asker fsm.Actor, roles []string) fsm.Actor {
	if asker.Kind == fsm.Operator {
		return fsm.Actor{Kind: fsm.Operator, Tenant: asker.Tenant, ID: "colleague", From: "colleague@" + asker.Tenant}
	}
	p.As(fsm.Actor{Tenant: identity.AEVION})
	who := p.Register("colleague@example.org")
	bank.By(p.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}, Role: roles[0]})
	return who
}

// goOn lets some of the following requests of the history happen, without a second person.
func (p *pending) goOn(from, to int) {
	off := settings.Update{By: "operator", Changes: []settings.Change{{Name: settings.DualControl.Name, Text: "0"}, {Name: settings.FourEyes.Name, Text: "0"}}}
	for _, who := range []fsm.Actor{bank.FirstOperator, bank.SecondOperator} {
		p.As(who)
		_ = bank.Submit(p.Bank, settings.UpdateSettings, off) // The first of them may only ask.
	}
	for _, l := range p.following[from:min(to, len(p.following))] {
		request, _ := firstRequest(l)
		request.RequestID = fsm.NewRequestID()
		p.Apply(request)
	}
}

// refundedDonation has a donor who is not the administrator, because nobody may ask for their own refund.
func refundedDonation(b *bank.Bank) {
	ann, bob, admin := b.Register("ann@example.org"), b.Register("bob@example.org"), b.Register("admin@example.org")
	role := identity.RoleChange{Subject: identity.Subject{Tenant: admin.Tenant, User: store.ID(admin.ID)}, Role: identity.QGoodAdmin}
	bank.By(b, bank.Root, identity.GrantRole, role)
	campaign := bank.By(b, ann, donation.StartCampaign, donation.Start{Category: "health", Currency: "KZT", Target: 300}).ID
	bank.By(b, admin, donation.ApproveCampaign, donation.Approval{ID: campaign})
	b.Set("COFFER_SANDBOX", "1")
	b.As(bob)
	gift := donation.Gift{Campaign: campaign, Wallet: b.Open("KZT", "", 5000), Amount: 200}
	bank.By(b, admin, donation.RefundDonation, donation.Return{ID: bank.By(b, bob, donation.Donate, gift).Donation.ID})
}

// The tasks of staff have such a test in package clerk, and the requests of credentials in employeeapproval_test.go.
func TestEachGuardedCommandDoesWhatItsCardSaysOrNothing(t *testing.T) {
	unwalked := map[string]bool{}
	for name, h := range modules.Handlers() {
		isOfKey := requestsOfCredentials[name] != nil || name == identity.AllowKeyUse.Name // staffkeys_test.go approves the card of the latter.
		if h.Words().RequestTitle != "" && h.Guard().Staff == nil && !isOfKey {
			unwalked[name] = true
		}
	}
	for _, story := range []func(*bank.Bank){dangers, everything, refundedDonation} {
		recorded := bank.New(t, fsmtest.Options{Unchecked: true})
		story(recorded)
		for at, l := range recorded.History() {
			request, _ := firstRequest(l)
			command := actOf(request).Command
			if unwalked[command] && request.Actor.Kind != fsm.Node {
				unwalked[command] = false // It stays so if -run leaves this command out.
				t.Run(command, func(t *testing.T) { unwalked[command] = !walkCard(t, recorded.History(), at) })
			}
		}
	}
	for command, isLeft := range unwalked {
		if isLeft {
			t.Errorf("%s has a guard and never waits: set Operators in it, and let dangers or everything submit the command", command)
		}
	}
}

func walkCard(t *testing.T, history []*raft.Log, at int) (waits bool) {
	p := askAt(t, history, at)
	if p == nil {
		return false
	}
	card := p.Card(p.wish)
	p.Advance(store.Minute)
	p.As(fsm.Actor{Tenant: identity.AEVION})
	p.AsNode(func() { fsmtest.Must(p.Machine, fsm.Assert, fsm.Assertion{Index: 5}) })
	if err := p.ApproveCard(p.approver, p.wish, card); err != nil {
		t.Errorf("time and another entry stop the approval: %v", err)
	}
	for _, span := range [][2]int{{0, 1}, {1, 8}} {
		p = askAt(t, history, at)
		card = p.Card(p.wish)
		p.goOn(span[0], span[1])
		err := p.ApproveCard(p.approver, p.wish, card)
		request, _ := firstRequest(history[at])
		isDoneAlready := span[0] == 0 && request.Actor.Kind == fsm.User
		if isDoneAlready && len(card.Postings) > 0 && err == nil {
			t.Error("the approval has moved the money a second time")
		}
	}
	return true
}
