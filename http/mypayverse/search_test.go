package mypayverse_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/page/pagetest"
)

func TestCustomersFindTheirOwnAndNothingElse(t *testing.T) {
	f := open(t, away)
	payout, hot := f.stuck(), f.call("GET", "/customers/"+f.id, nil, "hotwalletAddress")
	vic, olga, eve := f.enters(f.joins("vic", "viewer")), f.enters(f.joins("olga", "owner")), f.joins("eve", "")
	other := f.post("/customers/create", body{"name": "Rival", "rpcUrl": builtIn}, "customerId")
	f.post("/customers/"+other+"/access", body{"email": eve.Email, "role": "owner"}, "")
	rival, ofAEVION := f.enters(eve), f.Enters(f.Hires("aida", "auditor"))
	for text, says := range map[string]string{
		payout: "Payout of 5 USDT", hash("e"): "Payout of 5 USDT", address("1"): "Payout of 5 USDT", "5 USDT on " + pagetest.Today(): "Payout of 5 USDT",
		strings.ToUpper(hash("d")[2:]): "Funding of", f.id: "Your role viewer", hot: "Hot wallet", f.wallet: "1 transaction", pagetest.Hostile: "User " + pagetest.Hostile,
	} {
		vic.Searches(text).Reads(says).Lacks("Nothing was found")
		rival.Searches(text).Reads("Nothing was found").Lacks("Acme", "Older")
		ofAEVION.Searches(text).Reads("Nothing was found")
	}
	olga.Searches("vic@example.org").Reads("Your role owner")
	for _, c := range []*pagetest.Client{vic, rival} {
		c.Searches("olga@example.org").Reads("Nothing was found")
	}
	f.Wallet(f.Joins("ann"), 5_00)
	for _, text := range []string{"ann@example.org", "1", "5 KZT " + pagetest.Today()} {
		olga.Searches(text).Reads("Nothing was found")
	}
	for query, want := range map[string][]string{
		"min=5&max=5": {"Payout|pending|5|USDT"}, "status=pending&currency=usdt&max=6": {"Payout|pending|5|USDT"}, "currency=EUR": nil, "to=2020-01-01": nil,
		"min=123456.789012345&from=" + pagetest.Today(): {"Funding|completed|123456.789012345678901234|USDT"},
	} {
		if got := vic.Get(root+"/transactions?"+query).Exported("type", "status", "amount", "currency"); !slices.Equal(got, want) {
			t.Errorf("%s has %q, want %q", query, got, want)
		}
	}
	if got := rival.Get(root + "/transactions").Exported("id"); got != nil {
		t.Errorf("another customer exports %v", got)
	}
	rival.Get(root + "/transactions?api=aevion").Reads("API must be")
}

func TestAPayoutIsFoundByItsKeyAndByItsEntries(t *testing.T) {
	f := open(t, away)
	f.stuck()
	order := fmt.Sprintf(`{"customerId":%q,"userId":%q,"walletAddress":%q,"amount":"700"}`, f.id, pagetest.Hostile, address("2"))
	f.Stranger().Sends("POST", "/api/v1/assetsTransaction/WithdrawAsset", "application/json", order, "Authorization", "Bearer "+f.admin.Token, "Idempotency-Key", "order-0001")
	vic := f.enters(f.joins("vic", "viewer"))
	vic.Searches("order-0001").Reads("700 USDT")
	vic.Searches("order-0002").Reads("Nothing was found")
	alma := f.Enters(f.Hires("alma", "accountant"))
	alma.Searches("order-0001").Reads("Nothing was found")
	if own, books := vic.FindsAllOf(root+"/transactions"), alma.FindsAllOf("/console/transactions"); own["mypayverse"] != 3 || books["mypayverse"] == 0 {
		t.Errorf("the exports have %v and %v", own, books)
	}
}

func TestPagesOfTransactionsWithOneTimeLeaveNoneOut(t *testing.T) {
	f := open(t, away)
	f.stuck()
	report := hotwallet.Report{Customer: f.id, After: hotwallet.Block{Number: 2, Hash: hash("2")}, To: hotwallet.Block{Number: 3, Hash: hash("3")}, Head: 3}
	for i := range 300 {
		report.Logs = append(report.Logs, hotwallet.Log{Hash: fmt.Sprintf("0x%064x", i+1), Block: 3, From: address("9"), To: strings.ToLower(f.wallet), Amount: "1000000000000000000"})
	}
	reports(f, hotwallet.Observe, report)
	ada := f.enters(f.admin)
	first := ada.Get(root + "/transactions").Reads("302 transactions")
	ids := first.Exported("id")
	if len(slices.Compact(slices.Sorted(slices.Values(ids)))) != 302 || len(ids) != 302 {
		t.Fatalf("the export has %d rows, or one of them twice", len(ids))
	}
	for _, second := range []*pagetest.Page{first.Follows("Older"), ada.Get(root + "/transactions?from=50")} {
		if got := second.Follows("Deposit").Path; got != root+"/transactions/"+ids[50] {
			t.Errorf("%s begins with %s, want %s", second.Path, got, ids[50])
		}
	}
}
