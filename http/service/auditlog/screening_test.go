package auditlog

import (
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/screening"
)

func TestADecisionIsToldWithoutItsSubjectOrItsReason(t *testing.T) {
	o := openOffice(t, 3)
	olga, ann := o.signsIn("Olga", identity.ScreeningOfficer), o.idOf("Ann")
	c := o.Stop(screening.Ref{ID: ann, Kind: screening.Customer, Tenant: identity.AEVION, Owner: ann})
	blocked := bank.By(o.Bank, olga, screening.Decide, bank.Decision(c, screening.Block))
	o.Decide(ann, screening.Release)

	var got []string
	for _, l := range o.lines(Filter{Act: "screening.decide"}, 10) {
		got = append(got, l.Sentence()+l.Note)
	}
	ofCase := " on screening case " + string(blocked.ID)
	o.Equal(got, []string{"Olga gave the verdict “block”" + ofCase, "root gave the verdict “release”" + ofCase})
	o.Equal(o.sentences(Filter{Words: "Ann"}), []string(nil))
	o.Equal(o.sentences(Filter{Act: "screening.switch"}), []string{"root imported the sanctions list own with 100 entries and the effect “stop”"})
}
