package journeys

import (
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

const bankAccount = "Example LLP;KZ86125KZT5004100100;KCJBKZKX"

func TestStaffAreNotOfferedThePayoutOfTheirOwnCustomerAccount(t *testing.T) {
	b := openBank(t, "AEVION_FOUR_EYES", "1", "AEVION_RATE_STRICT", "0")
	alma := b.Joins("alma")
	if _, err := b.Operator.ChangeUser(t.Context(), "verify", identity.AEVION, alma.ID, ""); err != nil {
		t.Fatal(err)
	}
	order := map[string]any{"walletId": b.Wallet(alma, 70_000), "amountKzt": 33_300, "method": "kaspi", "destination": "+77015554821"}
	card := consoletest.WaitingPath + "/" + pagetest.Call[struct{ ID string }](b.Bank, alma, "/api/qpaynet/payouts", order).ID
	for subject, c := range map[string]struct {
		claims said
		says   string
	}{
		"verified": {said{"email": " Alma@Example.org"}, "Another person must decide this item"},
		"unsaid":   {said{"email": alma.Email, "email_verified": nil}, "Another person must decide this item"},
		"doubted":  {said{"email": alma.Email, "email_verified": false}, "This item needs your decision"},
		"another":  {nil, "This item needs your decision"},
	} {
		b.enters(saying(employee(subject, "treasury"), c.claims), identity.AEVION).Get(card).Reads(c.says)
	}
}

func TestTheQueueOffersNoApprovalOfALapsedRequest(t *testing.T) {
	for why, lapse := range map[string]func(bank){
		"is suspended": func(b bank) {
			if _, err := b.Operator.ChangeUser(b.T.Context(), "suspend", identity.AEVION, b.linkedUser(identity.AEVION, "dora@example.org"), ""); err != nil {
				b.T.Fatal(err)
			}
		},
		"no longer has the required role": func(b bank) { b.enters(employee("dora", "ops")) },
	} {
		t.Run(why, func(t *testing.T) {
			b := openBank(t, "AEVION_FOUR_EYES", "1", "QPAYNET_BANK_ACCOUNT", bankAccount)
			payee := b.Wallet(b.Joins("ann"), 0)
			consoletest.BankStates(b.Bank, identity.AEVION, "STRAY,700,KZT,no reference")
			b.enters(employee("dora", "treasury"), identity.AEVION).Get(consoletest.WaitingPath).Presses("Credit 7.00 KZT", "payee", payee)
			bert := b.enters(employee("bert", "treasury"), identity.AEVION)
			loadedBefore := bert.Get(consoletest.WaitingPath).Reads("Approve…")

			lapse(b)
			loadedBefore.Presses("Credit 7.00 KZT").Reads("Not approved", "because the person who made it is suspended, or no longer has")
			bert.Get(consoletest.WaitingPath).Reads("The requester " + why).Lacks("Approve…").Presses("Reject request").Reads("Rejected the request")
		})
	}
}
