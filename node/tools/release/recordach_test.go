//go:build linux

package release

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"

	"coffer/node/tools/rig"
)

// recordACH gives the site the ledger pay, with a bank account in the US and an ACH profile.
// One payout has left in a NACHA file, and a second one is approved and waits for the next file.
func recordACH(p program, s *server, folder string) {
	p.run("ledger", "create", "pay")
	key := p.run("ledger", "key", "create", "pay", "--scope", "read,write,bank,payout")
	s.kept["PAY"] = strings.TrimSpace(string(key))
	s.send(payCall("POST", "/accounts", `{"name":"bank","type":"asset","currency":"USD"}`))
	for _, name := range []string{"ann", "bob"} {
		s.send(payCall("POST", "/accounts", `{"name":"`+name+`","type":"liability","currency":"USD"}`))
	}
	p.run("payment", "bind", "--tenant", "pay", "--bank", "Example Inc;"+achAccount+";"+achRouting, "--account", "bank", "--daily-limit", "USD:100000")
	p.run("payment", "ach", "--tenant", "pay", "--routing", achRouting, "--company-id", "1999999999", "--description", "RENT", "--balanced")
	reference := s.ask(payCall("POST", "/accounts/ann/bank-reference", "{}"))["reference"]
	importBAI2(p, "251201", "165", 10000, "IN-1", reference)

	s.kept["ACH_SENT"] = s.ask(achPayout("sent", 2500))["id"]
	write(p.t, filepath.Join(folder, siteACHFixture), p.run("payment", "export", "--tenant", "pay", "--format", "nacha"))
	s.kept["ACH_NEXT"] = s.ask(achPayout("next", 700))["id"]
}

func achPayout(reference string, cents int) call {
	const payee = `{"name":"Bob Example","accountNumber":"7700123","bankCode":"987654320","accountType":"savings"}`
	return payCall("POST", "/payouts", fmt.Sprintf(`{"reference":%q,"debit":"ann","amount":%d,"payee":%s}`, reference, cents, payee))
}

// recordWebhookBacklog gives the ledger pay a webhook that has received one event, and whose receiver then goes away.
// The transactions that it misses are enough to fill packed bundles of the journals.
func recordWebhookBacklog(p program, s *server) {
	p.run("settings", "set", "AEVION_WEBHOOK_ALLOW_PRIVATE", "1")
	receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer receiver.Close()
	added := s.ask(payCall("POST", "/webhooks", `{"url":"`+receiver.URL+`","types":["transaction.created"]}`))
	s.kept["HOOK"] = added["id"]
	s.kept["HOOK_SECRET"] = added["secret"]
	s.send(payCall("POST", "/transactions", centForBob("delivered")))
	rig.Eventually(s.t, "the first event arrives", func() bool {
		hook := s.webhook()
		return hook["delivery.lastDeliveredAt"] != "" && hook["delivery.waiting"] == "0"
	})

	// Copies of the fixture call this address for good, so it must be one that no test can have.
	s.send(payCall("PATCH", "/webhooks/$HOOK", `{"url":"http://127.0.0.1:1/events"}`))
	var missed []string
	for _, reference := range missedReferences() {
		missed = append(missed, centForBob(reference))
	}
	s.send(payCall("POST", "/transactions/batch", `{"atomic":true,"transactions":[`+strings.Join(missed, ",")+`]}`))
	rig.Eventually(s.t, "a delivery fails", func() bool { return s.webhook()["delivery.nextRetryAt"] != "" })
}

func centForBob(reference string) string {
	return fmt.Sprintf(`{"reference":%q,"postings":[{"debit":"ann","credit":"bob","amount":1}]}`, reference)
}
