//go:build linux

package release

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

// The first of these steps switches screening on, and the second one dual control.
var operatorLoopholes = []loophole{
	{name: "COFFER_STRICT_SCREENING", prepare: drawLoanOfListedParty, refusal: ledger.ErrFrozen},
	{name: "AddressesTakeTwo", prepare: replaceAddressAlone, refusal: fsm.ErrSecondOperator},
	{name: "MembersTakeTwo", prepare: inviteNodeAlone, refusal: fsm.ErrSecondOperator},
	{name: "COFFER_DUAL_CONTROL_KEYS", prepare: issueLedgerKeyAlone, refusal: fsm.ErrSecondOperator},
	{name: "COFFER_DUAL_CONTROL_STRICT", prepare: raiseLimitAlone, refusal: fsm.ErrSecondOperator},
	{name: "ApprovalsBind", prepare: approveStaleRequest, refusal: approval.ErrStale},
}

func drawLoanOfListedParty(s *story) func() {
	s.openLedger("screened")
	s.OpenAccounts(ledger.Asset, "EUR", 0, "loan")
	s.ImportList()
	who := book.Who{Sealed: s.seal(map[string]string{"type": "person", "name": "Temur Vorlane"}), Facts: "Temur"}
	party := fsmtest.Must(s.Machine, book.PutParty, book.Naming{Name: "temur", Who: who, Accounts: []string{"loan"}})
	s.Check(party.Ref(), screening.Finding{Pair: "Temur and his entry", Stops: true, Sealed: s.seal(struct{}{})})
	s.PassChecks()
	return func() { s.Book(bank.Move("loan", "bob", 500)) }
}

func replaceAddressAlone(s *story) func() {
	s.openLedger("addressed")
	payout := s.payOut("abroad", "ann", 50)
	s.SwitchDualControlOn()
	address := s.seal(map[string]string{"town": "Berlin", "country": "DE"})
	return func() {
		bank.By(s.Bank, bank.FirstOperator, payment.SupplyAddress, payment.Addressed{Tenant: "addressed", Payout: payout.ID, Address: address})
	}
}

func inviteNodeAlone(s *story) func() {
	return func() {
		bank.By(s.Bank, bank.FirstOperator, fsm.CreateToken, fsm.TokenCreated{Hash: "aa", Lifetime: store.Hour})
	}
}

func issueLedgerKeyAlone(s *story) func() {
	order := book.KeyOrder{Ledger: "addressed", Key: identity.NewKey{Prefix: "key", Scopes: []string{book.Write}, Hash: "kept by the operator"}}
	return func() { bank.By(s.Bank, bank.FirstOperator, book.IssueKey, order) }
}

func settingChange(name, text string) settings.Update {
	return settings.Update{By: "operator", Changes: []settings.Change{{Name: name, Text: text}}}
}

func raiseLimitAlone(s *story) func() {
	return func() {
		bank.By(s.Bank, bank.FirstOperator, settings.UpdateSettings, settingChange("QPAYNET_MAX_TRANSFER", "1000000"))
	}
}

// The fee changes between the request and its approval.
func approveStaleRequest(s *story) func() {
	ask := func(fee string) approval.Decide {
		s.As(bank.FirstOperator)
		id, _ := fsmtest.Rejects(s.Machine, settings.UpdateSettings, settingChange("QPAYNET_FEE_PPM", fee), fsm.ErrSecondOperator).Detail("approvalId")
		return approval.Decide{ID: store.ID(id.Text)}
	}
	stale := ask("0")
	bank.By(s.Bank, bank.SecondOperator, approval.ApproveDanger, ask("9"))
	return func() { bank.By(s.Bank, bank.SecondOperator, approval.ApproveDanger, stale) }
}
