package banklink

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/payment/link"
	"coffer/store"
)

func TestAnAcceptedFileNamesThePeopleWhoAcceptedIt(t *testing.T) {
	s := newSite(t, Values{})
	s.offer("held.xml", s.credit("A"))
	s.must(s.run())
	s.SwitchDualControlOn()
	s.As(bank.FirstOperator)
	acceptance := link.Acceptance{Tenant: tenant, Hash: hashOf([]byte(s.credit("A")))}
	id, _ := fsmtest.Rejects(s.Machine, link.Accept, acceptance, fsm.ErrSecondOperator).Detail("approvalId")
	bank.By(s.Bank, bank.SecondOperator, approval.ApproveDanger, approval.Decide{ID: store.ID(id.Text)})
	s.must(s.run())
	s.Equal(s.BankAuthors(), [][2]string{s.ChainIDs(bank.FirstOperator, bank.SecondOperator)})
}
