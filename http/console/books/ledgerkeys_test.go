package books_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestALedgerShowsItsKeysAndFailedWebhooksButNoSecret(t *testing.T) {
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) }))
	defer receiver.Close()
	b := pagetest.Open(t, "QPAYNET_WEBHOOK_RETRY", "1s")
	shop := consoletest.CreateLedger(b, "shop")
	consoletest.CreateLedger(b, "other")
	operates := func(path string, body any) (key struct{ ID, Key string }) {
		if err := b.Operator.Call(t.Context(), http.MethodPost, "/admin/v1"+path, body, &key); err != nil {
			t.Fatal(err)
		}
		return key
	}
	reading := operates("/ledgers/shop/keys", object{"scopes": []string{"read"}, "rate": 1200})
	operates("/ledger-keys/"+reading.ID+"/revoke", nil)
	builtIn := operates("/ledgers/aevion/keys", object{"scopes": []string{"read"}})
	hook := pagetest.Call[struct{ ID, Secret string }](b, shop.Key, "/ledger/v1/webhooks", object{"url": receiver.URL + "/private-path"})
	shop.Opens("asset", "EUR", "bank")
	shop.Opens("liability", "EUR", "ann")
	shop.Posts("/transactions", object{"postings": []any{consoletest.Posting("bank", "ann", 5_00)}})

	dana := b.Hires("dana", identity.MoneyAdmin)
	c, keys := b.Enters(dana), "/console/ledgers/shop/keys"
	settled(c, keys, "status 502")
	page := c.Get("/console/ledgers/shop").Follows("Keys and webhooks").
		Reads(reading.ID+" read 1,200", "Revoked", "No limit", "Active", strings.TrimPrefix(receiver.URL, "http://")+" "+hook.ID, "Never status 502").Lacks(builtIn.ID)
	for _, secret := range []string{shop.Key.Token[len(shop.Key.Token)-20:], reading.Key[len(reading.Key)-20:], hook.Secret, "private-path"} {
		if strings.Contains(page.Body, secret) {
			t.Errorf("the page has %s", secret)
		}
	}
	c.Get("/console/ledgers/other/keys").Reads("This ledger has no webhook").Lacks(reading.ID, "status 502")
	c.Get("/console/ledgers/aevion").Follows("Keys").Reads(builtIn.ID).Lacks(reading.ID, "Deliveries")
	c.Get("/console/ledgers/virtuoz/keys").Reads("There is no such page")
	for _, role := range []string{identity.Accountant, identity.QashOperator} {
		other := b.Enters(b.Hires(role, role))
		other.Get("/console/ledgers/shop").Lacks("Keys")
		other.Get(keys).Reads("do not have a role that can open")
	}

	r := pagetest.NewReader(t)
	r.Enters(b, dana)
	r.Open(b.URL + keys)
	r.Looks("ledger-keys")
}

func TestFailingWebhooksOfALedgerAreFoundAndToldApart(t *testing.T) {
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) }))
	defer receiver.Close()
	b := pagetest.Open(t, "QPAYNET_WEBHOOK_RETRY", "1s")
	shop := consoletest.CreateLedger(b, "shop")
	shop.Opens("asset", "EUR", "bank")
	shop.Opens("liability", "EUR", "ann")
	var rows []string
	for _, path := range []string{"/one", "/other"} {
		hook := pagetest.Call[struct{ ID string }](b, shop.Key, "/ledger/v1/webhooks", object{"url": receiver.URL + path})
		rows = append(rows, strings.TrimPrefix(receiver.URL, "http://")+" "+hook.ID)
	}
	shop.Posts("/transactions", object{"postings": []any{consoletest.Posting("bank", "ann", 5_00)}})

	c := b.Enters(b.Hires("dana", identity.MoneyAdmin))
	settled(c, "/console/deliveries", "2 webhooks have not been delivered yet").Follows("Ledger shop").Reads(rows...)
	c.Get("/console/deliveries?tenant=shop").Reads("2 webhooks have not been delivered yet")
	b.Enters(b.Hires("quim", identity.QashOperator)).Get("/console/deliveries").Reads("No webhook is queued").Lacks("shop")
}
