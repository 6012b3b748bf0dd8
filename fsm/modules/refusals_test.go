package modules_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
)

// The rejections of a domain have a checklist in its own tests; that of the machine itself
// stands here.
func TestEveryCommandHasAChecklist(t *testing.T) {
	listed := map[string]bool{}
	checklist := regexp.MustCompile(`CheckRefusals\(t, "(\w+)\."`)
	paths, _ := filepath.Glob("../*/*_test.go")
	grouped, _ := filepath.Glob("../*/*/*_test.go")
	ofProducts, _ := filepath.Glob("../product/*/*/*_test.go")
	for _, path := range slices.Concat(paths, grouped, ofProducts) {
		source, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if found := checklist.FindSubmatch(source); found != nil {
			listed[string(found[1])] = true
		}
	}
	for name := range handlers(t) {
		if domain, _, _ := strings.Cut(name, "."); !listed[domain] {
			t.Errorf("nobody checks that the rejections of %s are reached: call bank.CheckRefusals in the tests of %s", name, domain)
		}
	}
}

func TestEveryRejectionOfTheMachineIsReached(t *testing.T) {
	// by submits as a kind of actor.
	by := func(kind fsm.ActorKind, ask func(*bank.Bank) error) func(*bank.Bank) error {
		return func(b *bank.Bank) error { b.As(fsm.Actor{Kind: kind, Tenant: identity.AEVION, ID: "x"}); return ask(b) }
	}
	found := func(b *bank.Bank) error { return bank.Submit(b, fsm.Found, fsm.FoundCluster{LedgerID: "x"}) }
	begin := func(b *bank.Bank) error { return bank.Submit(b, fsm.BeginTerm, fsm.TermBegun{Term: 2}) }
	assert := func(b *bank.Bank) error { return bank.Submit(b, fsm.Assert, fsm.Assertion{}) }
	raise := func(b *bank.Bank) error { return bank.Submit(b, fsm.RaiseAlarm, fsm.AlarmChange{Kind: "tired"}) }
	restate := func(b *bank.Bank) error { return bank.Submit(b, fsm.RestateAlarm, fsm.AlarmChange{Kind: fsm.NoSpace}) }
	disarm := func(b *bank.Bank) error { return bank.Submit(b, fsm.DisarmAlarm, fsm.AlarmChange{Kind: fsm.NoSpace}) }
	admit := func(b *bank.Bank) error { return bank.Submit(b, fsm.Admit, fsm.Admission{Node: "node-1"}) }
	remove := func(b *bank.Bank) error { return bank.Submit(b, fsm.RemoveMember, fsm.Removal{Node: "node-1"}) }
	vote := func(b *bank.Bank) error { return bank.Submit(b, fsm.LetVote, fsm.Voters{Nodes: []string{"node-1"}}) }
	plan := func(b *bank.Bank) error { return bank.Submit(b, fsm.PlanMembers, fsm.Founding{}) }
	endPlan := func(b *bank.Bank) error { return bank.Submit(b, fsm.EndPlan, fsm.Voters{}) }
	token := func(b *bank.Bank) error { return bank.Submit(b, fsm.CreateToken, fsm.TokenCreated{}) }
	announce := func(b *bank.Bank) error { return bank.Submit(b, fsm.Announce, fsm.Announcement{Node: "node-1"}) }
	finalize := func(version uint32) func(*bank.Bank) error {
		return func(b *bank.Bank) error { return bank.Submit(b, fsm.FinalizeUpgrade, fsm.Upgrade{Version: version}) }
	}
	beginLedger := func(b *bank.Bank) error { return bank.Submit(b, fsm.BeginLedger, fsm.Beginning{Version: 2}) }
	fill := func(b *bank.Bank) error { return bank.Submit(b, fsm.FillIndexes, fsm.Nothing{}) }
	epoch := func(b *bank.Bank) error { return bank.Submit(b, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2}) }
	note := func(b *bank.Bank) error { return bank.Submit(b, fsm.RecordAction, fsm.Note{}) }
	// after submits one command of a node before another.
	after := func(first, then func(*bank.Bank) error) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			if err := by(fsm.Node, first)(b); err != nil {
				return err
			}
			return then(b)
		}
	}
	add := func(node, replaces string) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			return bank.Submit(b, fsm.AddMembers, fsm.Addition{Nodes: []fsm.Admission{{Node: node}}, Replaces: replaces})
		}
	}
	demote := func(b *bank.Bank) error { return bank.Submit(b, fsm.LetDemote, fsm.Voters{}) }
	revoke := func(b *bank.Bank) error { return bank.Submit(b, fsm.RevokeToken, fsm.Revocation{}) }
	bank.CheckRefusals(t, "system.", []bank.Refusal{
		bank.On("system.add_members/1", "not_permitted", by(fsm.Node, add("b", ""))),
		bank.On("system.add_members/1", "member_unknown", by(fsm.Operator, add("b", "c"))),
		bank.On("system.add_members/1", "member_exists", after(admit, by(fsm.Operator, add("node-1", "")))),
		bank.On("system.add_members/1", "address_taken", after(admit, by(fsm.Operator, add("b", "")))),
		bank.On("system.add_members/1", "member_removed", after(admit, after(remove, by(fsm.Operator, add("node-1", ""))))),
		bank.On("system.let_demote/1", "not_permitted", by(fsm.Node, demote)),
		bank.On("system.revoke_token/1", "not_permitted", by(fsm.Node, revoke)),
		bank.On("system.revoke_token/1", "token_unknown", by(fsm.Operator, revoke)),
		bank.On("system.let_vote/1", "not_permitted", by(fsm.Node, vote)),
		bank.On("system.let_vote/1", "member_unknown", by(fsm.Operator, vote)),
		bank.On("system.plan_members/1", "not_permitted", by(fsm.Operator, plan)),
		bank.On("system.plan_members/1", "member_exists", after(admit, plan)),
		bank.On("system.end_plan/1", "not_permitted", by(fsm.Operator, endPlan)),
		bank.On("system.admit/1", "not_permitted", by(fsm.Operator, admit)),
		bank.On("system.admit/1", "member_exists", after(admit, admit)),
		bank.On("system.admit/1", "member_removed", after(admit, after(remove, admit))),
		bank.On("system.admit/1", "token_invalid", after(admit, func(b *bank.Bank) error {
			return bank.Submit(b, fsm.Admit, fsm.Admission{Node: "node-2", Token: "00"})
		})),
		bank.On("system.remove_member/1", "not_permitted", by(fsm.Service, remove)),
		bank.On("system.remove_member/1", "member_unknown", by(fsm.Node, remove)),
		bank.On("system.create_token/1", "not_permitted", by(fsm.Node, token)),
		bank.On("system.create_token/1", "token_lifetime", by(fsm.Operator, token)),
		bank.On("system.announce/1", "not_permitted", by(fsm.Operator, announce)),
		bank.On("system.announce/1", "member_unknown", by(fsm.Node, announce)),
		bank.On("system.announce/1", "member_removed", after(admit, after(remove, announce))),
		bank.On("system.finalize_upgrade/1", "not_permitted", by(fsm.Node, finalize(2))),
		bank.On("system.finalize_upgrade/1", "version_not_newer", by(fsm.Operator, finalize(1))),
		bank.On("system.finalize_upgrade/1", "member_too_old", after(admit, by(fsm.Operator, finalize(fsm.NewestVersion+1)))),
		bank.On("system.begin_ledger/1", "not_permitted", by(fsm.Operator, beginLedger)),
		bank.On("system.begin_ledger/1", "already_founded", by(fsm.Node, beginLedger)),
		bank.On("system.fill_indexes/1", "not_permitted", by(fsm.Operator, fill)),
		bank.On("system.begin_epoch/1", "not_permitted", by(fsm.Operator, epoch)),
		bank.On("system.begin_epoch/1", "epoch_exists", after(epoch, epoch)),
		bank.On("system.record_action/1", "not_permitted", by(fsm.Node, note)),
		bank.On("system.record_action/1", "note_too_long", by(fsm.Operator, note)),
		bank.On("system.found/1", "not_permitted", by(fsm.Operator, found)),
		bank.On("system.found/1", "already_founded", by(fsm.Node, found)),
		bank.On("system.begin_term/1", "not_permitted", by(fsm.Operator, begin)),
		bank.On("system.assert/1", "not_permitted", by(fsm.Operator, assert)),
		bank.On("system.raise_alarm/1", "not_permitted", by(fsm.Service, raise)),
		bank.On("system.raise_alarm/1", "unknown_alarm", by(fsm.Node, raise)),
		bank.On("system.restate_alarm/1", "not_permitted", by(fsm.Operator, restate)),
		bank.On("system.restate_alarm/1", "alarm_not_found", by(fsm.Node, restate)),
		bank.On("system.disarm_alarm/1", "not_permitted", by(fsm.Service, disarm)),
		bank.On("system.disarm_alarm/1", "alarm_not_found", by(fsm.Operator, disarm)),
	})
}
