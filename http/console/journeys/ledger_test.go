package journeys_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestADeveloperFollowsAPayment(t *testing.T) {
	b := pagetest.Open(t)
	r := pagetest.NewReader(t)
	r.Enters(b, b.Hires("dana", identity.MoneyAdmin))
	r.Reads("Your node is running", "Live")
	consoletest.AnnPaysBob(b)
	r.Reads("ann to bob: Ann's "+pagetest.Hostile, "−2,502.50") // without being loaded anew
	r.Looks("overview")
	r.Presses("Make a test payment")
	r.Reads("between own wallets", "8,798.80", "Copy as curl", "checked just now")
	r.Looks("entry")
	r.Presses("Transactions")
	r.Reads("The latest transactions", pagetest.Hostile)
	r.Looks("transactions")
	r.Presses("Money supply")
	r.Reads("The books balance with what is owed", "19,996.30")
	r.Looks("supply")
	r.Presses("Overview")
	r.Presses("New wallet")
	r.Reads("wallet.open")
	r.Looks("command")
	r.Open(b.URL + "/console/search?q=" + pagetest.Hostile)
	r.Looks("search")
}

func TestTheFeedShowsRefusalsAndRepeatsButNoSecrets(t *testing.T) {
	b := pagetest.Open(t)
	ann, from, _, _ := consoletest.AnnPaysBob(b)
	dana := b.Enters(b.Hires("dana", identity.MoneyAdmin))
	overview := dana.Get("/console").Reads("Held for customers 9,997.50 KZT").Lacks("System: found")
	if body := overview.Follows("Registration").Reads("identity.register/1").Body; strings.Contains(body, pagetest.Password) {
		t.Error("a password is shown")
	}
	if curl := overview.Follows("Transfer").Code()[0]; strings.Contains(curl, ann.Token) || !strings.Contains(curl, `"memo": "Ann'\''s `) {
		t.Errorf("a token is shown, or a memo ends its quotes: %s", curl)
	}
	overview.Follows("Show all").Reads("by System")

	overview.Presses("Make a test payment").Reads("Entry 4,")
	overview.Presses("Make a test payment").Reads("Entry 4,", "received 1 more time")
	request, _ := http.NewRequest(http.MethodPost, b.URL+"/api/qpaynet/withdraw", strings.NewReader(`{"walletId":"`+from+`","amountKzt":900000}`))
	request.Header = http.Header{"Authorization": {"Bearer " + ann.Token}, "Content-Type": {"application/json"}}
	if response, err := http.DefaultClient.Do(request); err != nil || response.Body.Close() != nil {
		t.Fatal(err)
	}
	dana.Get("/console").Reads("Transfer sent again", "ann: Insufficient balance").Follows("Withdrawal refused").Reads("balance=749750", `"amountKzt": 900000`)
	dana.Get("/console/commands/0-0").Reads("no longer has the details")
}

func TestProductionKeepsNoRequestsAndMakesNoTestPayments(t *testing.T) {
	b := pagetest.OpenProduction(t)
	timur := b.Hires("timur", identity.MoneyAdmin)
	b.Wallet(timur, 0)
	c := b.Enters(timur)
	c.Get("/console").Reads("Nothing waits for you").Lacks("test payment").Follows("New wallet").Reads("wallet.open/1").Lacks("curl")
	if p := c.Do(http.MethodPost, "/console/test-payment", nil); p.Status != http.StatusNotFound {
		t.Errorf("a test payment is answered %d", p.Status)
	}
}

func TestMoneyIsFoundOnlyByWhoSeesItsPlatform(t *testing.T) {
	b := pagetest.Open(t)
	ann, from, _, done := consoletest.AnnPaysBob(b)
	auditor, other, onCall := b.Enters(b.Hires("aida", identity.Auditor)), b.Enters(b.Hires("quim", identity.QashOperator)), b.Enters(b.Hires("olga", identity.OnCall))
	entry, history := "/console/ledger/2", "/console/transactions?wallet="+from
	hash := consoletest.ProvedEntry(t, auditor, entry).Chain.String()
	for text, path := range map[string]string{
		"ANN@example.org": "/console/customers/" + ann.ID, ann.ID: "/console/customers/" + ann.ID, from: history,
		done.TransactionID: entry, done.LedgerEntryID: entry, hash: entry, hash[:8]: entry, "order-17": entry, "2": entry,
	} {
		query := "/console/search?q=" + url.QueryEscape(text)
		if p := auditor.Get(query); p.Path != path || p.Status != http.StatusOK {
			t.Errorf("%s leads to %s (%d), want %s", text, p.Path, p.Status, path)
		}
		other.Get(query).Reads("Nothing was found")
	}
	auditor.Get("/console/search?q="+url.QueryEscape(pagetest.Hostile)).Reads("Nothing was found", pagetest.Hostile)
	for _, path := range []string{entry, entry + "/proof", history, "/console/transactions?customer=" + ann.ID, "/console/ledger/0", "/console/ledger/3"} {
		other.Get(path).Reads("There is no such page")
		onCall.Get(path).Reads("do not have a role that can open")
	}
	for _, path := range []string{"/console", "/console?show=all", "/console/transactions", "/console/supply"} {
		auditor.Get(path).Reads("KZT").Lacks("test payment")
		other.Get(path).Lacks("KZT", "bob", "Registration")
		onCall.Get(path).Lacks("KZT", "bob", "Recent activity")
	}
	other.Get(auditor.Get("/console").Follows("New wallet").Reads("bob").Path).Lacks("bob")
	auditor.Do(http.MethodPost, "/console/test-payment", nil).Reads("do not have a role that can open")
}

func TestALongLedgerIsReadInParts(t *testing.T) {
	b := pagetest.Open(t)
	ann, from, to, _ := consoletest.AnnPaysBob(b)
	c := b.Enters(b.Hires("dana", identity.MoneyAdmin))
	c.Get("/console/ledger/1").Reads("+10,000.00 KZT 10,000.00 KZT") // not what it holds now
	row := map[string]any{"fromWalletId": from, "toWalletId": to, "amountKzt": 100}
	b.Send(http.MethodPost, ann, "/api/qpaynet/transfers/batch", map[string]any{"transfers": slices.Repeat([]any{row}, 2100), "atomic": true})

	c.Get("/console").Reads("only the first 2 ledger entries").Follows("Batch of transfers").Reads("The first 50")
	c.Get("/console/transactions").Reads("2,102", "2,053").Lacks("2,052").Follows("Older").Reads("2,052").Lacks("2,053")
	c.Get("/console/transactions?day=2001-01-01").Reads("No money has moved")
	c.Get("/console/transactions?wallet="+to).Reads("holds 4,600.00 KZT").Follows("Older").Follows("Transfer").Reads("Entry 2,052,", "4,550.00 KZT")
	c.Get("/console/search?q=order-17").Reads("Nothing was found").Follows("Older").Reads("ann sent bob 2,500.00 KZT", "−2,502.50 KZT 7,497.50 KZT", "+2,500.00 KZT 2,500.00 KZT")
	consoletest.ProvedEntry(t, c, "/console/ledger/2")
}

func TestTheSupplyIsExactBeyondFloats(t *testing.T) {
	b := pagetest.Open(t, "QPAYNET_DAILY_DEPOSIT_CAP", "1000000000000000")
	dana := b.Hires("dana", identity.MoneyAdmin)
	b.Wallet(dana, 1<<53-1)
	b.Wallet(b.Joins("ann"), 102)
	c := b.Enters(dana)
	c.Get("/console/supply").Reads("90,071,992,547,410.93 KZT None")
	c.Get("/console").Reads("90,071,992,547,410.93 KZT")
}
