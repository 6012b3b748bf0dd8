package screening_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/screening"
	"coffer/store"
)

func TestABlockLastsUntilItIsReleased(t *testing.T) {
	o := start(t)
	o.Stop(o.annsRef())
	for _, unfit := range []screening.Verdict{screening.Reject, screening.Release, screening.Report, "forget"} {
		_ = refuses(o.Bank, o.olga, screening.Decide, bank.Decision(o.annsCase(), unfit), screening.ErrUnfit)
	}
	blocked := o.Decide(o.annsRef().ID, screening.Block)
	o.ImportList()
	o.Check(o.annsRef())
	o.Equal([]any{o.Stop(o.annsRef()).ID, o.annsCase().Status, o.annPays()}, []any{blocked.ID, screening.WasBlocked, false})
	_ = refuses(o.Bank, o.olga, screening.Decide, bank.Decision(o.annsCase(), screening.FalseAlarm), screening.ErrUnfit)
	released := o.Decide(o.annsRef().ID, screening.Release)
	o.Equal([]any{len(released.Decisions), o.annPays()}, []any{2, true})
}

func TestInProductionTwoOfficersDecideWhateverTheSettingsSay(t *testing.T) {
	o := start(t)
	o.inProduction()
	wish := o.asks(o.olga, o.Stop(o.annsRef()), screening.FalseAlarm)
	_ = refuses(o.Bank, o.olga, approval.ApproveWish, wish, identity.ErrSecondPerson)
	_ = refuses(o.Bank, o.bob, approval.ApproveWish, wish, approval.ErrNotFound)
	o.Equal(o.annPays(), false)
	bank.By(o.Bank, o.otto, approval.ApproveWish, wish)
	made := o.annsCase().Decisions[0]
	o.Equal([]any{made.By, made.Second, made.Reason, o.annPays()}, []any{o.olga.ID, o.otto.ID, "sealed", true})
}

// operatorAsks returns the wish that waits for a second operator.
func (o *office) operatorAsks(d screening.Decision) approval.Decide {
	o.Helper()
	_, err := o.DecideAs(carol, d)
	refusal, _ := fsm.AsRejection(err)
	o.Equal(fsm.ErrSecondOperator.Is(err), true)
	id, _ := refusal.Detail("approvalId")
	return approval.Decide{ID: store.ID(id.Text)}
}

func TestInProductionTwoOperatorsDecideWhateverTheSettingsSay(t *testing.T) {
	for name, second := range map[string]func(*office, screening.Decision, approval.Decide){
		"by an approval": func(o *office, _ screening.Decision, wish approval.Decide) {
			bank.By(o.Bank, dave, approval.ApproveDanger, wish)
		},
		"by the same command": func(o *office, d screening.Decision, _ approval.Decide) {
			d.Reason = "of the second"
			_, err := o.DecideAs(dave, d)
			o.Equal(err, nil)
		},
	} {
		t.Run(name, func(t *testing.T) {
			o := start(t)
			o.inProduction()
			d := bank.Decision(o.Stop(o.annsRef()), screening.FalseAlarm)
			wish := o.operatorAsks(d)
			o.Equal([]any{o.operatorAsks(d), o.annPays()}, []any{wish, false})
			second(o, d, wish)
			made := o.annsCase().Decisions[0]
			o.Equal([]any{made.By, made.Second, made.Reason, o.annPays()}, []any{carol.From, dave.From, "sealed", true})
		})
	}
}

func TestANewHitVoidsTheDecisionsThatWait(t *testing.T) {
	o := start(t)
	o.inProduction()
	seen := o.Stop(o.annsRef())
	ofOfficer, ofOperator := o.asks(o.olga, seen, screening.FalseAlarm), o.operatorAsks(bank.Decision(seen, screening.FalseAlarm))
	ofAnother := o.asks(o.olga, o.Stop(bank.CustomerRef(o.bob)), screening.FalseAlarm)
	o.Stop(o.annsRef())
	_ = refuses(o.Bank, o.otto, approval.ApproveWish, ofOfficer, approval.ErrDecided)
	_ = refuses(o.Bank, dave, approval.ApproveDanger, ofOperator, approval.ErrDecided)
	_ = refuses(o.Bank, o.olga, screening.Decide, bank.Decision(seen, screening.FalseAlarm), screening.ErrRevised)
	o.Equal(bank.By(o.Bank, o.otto, approval.ApproveWish, ofAnother).Status, approval.Approved)
}

func TestADecisionVoidsItsRivals(t *testing.T) {
	o := start(t)
	o.inProduction()
	c := o.Stop(o.annsRef())
	toClear, toBlock := o.asks(o.olga, c, screening.FalseAlarm), o.asks(o.olga, c, screening.Block)
	o.Equal(bank.By(o.Bank, o.otto, approval.ApproveWish, toBlock).Status, approval.Approved)
	_ = refuses(o.Bank, o.otto, approval.ApproveWish, toClear, approval.ErrDecided)
}

func TestNobodySeesOrDecidesTheirOwnCase(t *testing.T) {
	o := start(t)
	o.inProduction()
	hers := o.Stop(bank.CustomerRef(o.olga))
	o.Read(func(v *store.View) { o.Equal([]bool{hers.Sees(v, o.olga), hers.Sees(v, o.otto)}, []bool{false, true}) })
	_ = refuses(o.Bank, o.olga, approval.AskFor, bank.Decision(hers, screening.FalseAlarm).Act(identity.AEVION), screening.ErrNoCase)
	_ = refuses(o.Bank, o.olga, screening.FileReport, screening.Filing{Case: hers.ID}, screening.ErrNoCase)
	wish := o.asks(o.otto, hers, screening.Block)
	_ = refuses(o.Bank, o.olga, approval.ApproveWish, wish, approval.ErrNotFound)
	_ = refuses(o.Bank, o.olga, approval.RejectWish, wish, approval.ErrNotFound)
}

func TestVirtuOZsComplianceDecidesOnlyTheCasesOfItsAPI(t *testing.T) {
	o := start(t)
	ours, theirs := o.Stop(bank.CustomerRef(o.Customer("vera"))), o.Stop(o.annsRef())
	cora := o.Staff("cora", rbac.Compliance)
	_ = refuses(o.Bank, cora, screening.Decide, bank.Decision(theirs, screening.Block), screening.ErrNoCase)
	_ = refuses(o.Bank, o.Staff("sam", rbac.Support), screening.Decide, bank.Decision(ours, screening.Block), identity.ErrForbidden)
	blocked := bank.By(o.Bank, cora, screening.Decide, bank.Decision(ours, screening.Block))
	o.Equal(bank.By(o.Bank, o.olga, screening.Decide, bank.Decision(blocked, screening.Release)).Status, screening.WasReleased)
}
