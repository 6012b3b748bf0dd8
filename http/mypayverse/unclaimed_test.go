package mypayverse_test

import (
	"net/http"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/http/admin"
	"coffer/http/service/page/pagetest"
)

// granted is what the built-in chain gives a customer, in millionths.
const granted = 1_000_000_000_000

func (f *firm) changes(verb string, who pagetest.Person, role string) {
	f.T.Helper()
	if _, err := f.Operator.ChangeUser(f.T.Context(), verb, identity.MyPayVerse, who.Email, role); err != nil {
		f.T.Fatal(err)
	}
}

// hasUnclaimed compares the sum that coffer payment waiting lists.
func (f *firm) hasUnclaimed(want ledger.Amount) {
	f.T.Helper()
	var waiting admin.WaitingLines
	if err := f.Operator.Call(f.T.Context(), http.MethodGet, "/admin/v1/payments/waiting?tenant=mypayverse", nil, &waiting); err != nil {
		f.T.Fatal(err)
	}
	var got ledger.Amount
	for _, line := range waiting.Lines {
		got += line.Amount
	}
	if got != want {
		f.T.Fatalf("unclaimed is %+v, want %d", waiting.Lines, want)
	}
}

func TestTwoAdministratorsPayOutAllTokensOfACustomerWithoutPeople(t *testing.T) {
	f := open(t, builtIn, "AEVION_FOUR_EYES", "1")
	f.hasUnclaimed(0) // Only administrators have run it so far.
	olga, vic, second := f.joins("olga", "owner"), f.joins("vic", "viewer"), f.joins("ben", "")
	f.changes("grant", second, identity.Admin)
	ada, ben := f.enters(f.admin), f.enters(second)
	f.pays("5", f.wallet)
	f.hasUnclaimed(0)

	f.changes("suspend", olga, "")
	ada.Get(root + "/customers/" + f.id).Presses("Rotate the hot wallet")
	ben.Get(root + "/customers/" + f.id).Presses("Rotate the hot wallet").Reads("There is a new hot wallet")
	f.hasUnclaimed(granted)
	f.enters(vic).Get(root).Lacks("Unclaimed money")
	ada.Get(root).Reads("Unclaimed money: Acme", "Free in the hot wallet 999,995 TEST").
		Presses("Sweep deposits").Reads("Free in the hot wallet 1,000,000 TEST").
		Presses("Request the payout", "walletAddress", address("1")).Reads("Requested the payout", "is already pending approval").Lacks("Approve…")
	f.changes("resume", olga, "")
	ben.Get(root).Reads("staff have access again")
	f.changes("suspend", olga, "")
	ben.Get(root).Reads("The tokens are unclaimed").Presses("Send 1,000,000 TEST").Reads("Nothing waits for you")
	f.hasUnclaimed(0)
}

func TestASmallPayoutOfUnclaimedTokensWaits(t *testing.T) {
	f := open(t, builtIn)
	access, payer := "/customers/"+f.id+"/access", body{"email": f.joins("pat", "").Email, "role": "payer"}
	f.call(http.MethodDelete, access+"/"+f.post(access, payer, "_id"), body{}, "")
	f.hasUnclaimed(granted)
	order := body{"customerId": f.id, "userId": pagetest.Hostile, "walletAddress": address("1"), "amount": "5"}
	if got := f.post("/assetsTransaction/WithdrawAsset", order, "transacionStatus"); got != "WAITING_APPROVAL" {
		t.Errorf("the payout is %s", got)
	}
	key := f.post(access, body{"name": "shop", "role": "payer"}, "_id")
	f.hasUnclaimed(0) // Its program goes on without people.
	f.call(http.MethodDelete, access+"/"+key, body{}, "")
	f.post(access, payer, "")
	f.hasUnclaimed(0)
}
