package clearing_test

import (
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/clearing"
)

func TestAStopSinceTheQuestionOutweighsThePartnersApproval(t *testing.T) {
	s := newShop(t)
	s.askPartner(true)
	asked := must(s, clearing.Authorize, s.purchase(100, "AED"))
	s.Stop(bank.PartnerRef(s.Tenant.ID))
	answer := must(s, clearing.Decide, clearing.Verdict{Authorization: asked.Authorization.Number, Answered: true, Approved: true})
	s.Equal([]any{answer.Authorization.Standing.Stage, s.Funds(s.card.Account).Held}, []any{clearing.Declined, ledger.Amount(0)})
}
