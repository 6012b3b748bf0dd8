package contract

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

func TestALedgersWebhookNeedsReadAndStopsWithItsKey(t *testing.T) {
	t.Parallel()
	b, contractor, backEnd := openShopBooks(t), newReceiver(t), newReceiver(t)
	target := `{"url":"` + contractor.URL + `/ok"}`
	b.responds(ledgerKey(t, b.node, "shop.write"), "POST /webhooks", target, 403, "scope read")
	hook := must[struct {
		ID    string
		KeyID store.ID
	}](t, b.client, "POST", "/webhooks", ledgerKey(t, b.node, "shop"), target)
	must[any](t, b.client, "POST", "/webhooks", b.key, `{"url":"`+backEnd.URL+`/ok"}`)
	path := "/webhooks/" + hook.ID

	submit(t, b.node, ledgerOperator, book.RevokeKey, identity.EndKey{ID: hook.KeyID})
	b.topUp()
	eventually(t, "the other webhook hears", func() bool { return len(backEnd.at("/ok")) == 1 })
	b.responds(b.key, "GET "+path, "", 200, `"stopped":true,"delivery":{"waiting":1,`)
	b.responds(ledgerKey(t, b.node, "shop.write"), "POST "+path+"/take-over", "{}", 403, "scope read")
	b.responds(ledgerKey(t, b.node, "shop.all"), "PATCH "+path, `{"types":["party.updated"]}`, 400, "take the webhook over first")
	if got := contractor.at("/ok"); len(got) > 0 {
		t.Errorf("the stopped webhook gets %s", got[0].raw)
	}

	b.responds(b.key, "POST "+path+"/take-over", "{}", 200, `"keyId"`)
	eventually(t, "the backlog arrives", func() bool { return len(contractor.at("/ok")) == 1 })
}

func TestAnAppsEndpointIsNotAskedAfterItsCredentialIsDeleted(t *testing.T) {
	t.Parallel()
	p := newProcessor(t)
	partner := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write([]byte(`{"approved":true}`)) // A failure shows as a declined payment.
	}))
	defer partner.Close()
	leaver := processor{t, p.node, appAccount(t, p.node, "second").Header}
	target := `"url":"` + partner.URL + `"`
	leaver.call("POST", "/v1/webhooks/endpoints", "", `{`+target+`,"events":["card.authorization.request"]}`)
	p.payAtOnce("before", "HELD PARTNER <nil>")

	deleted := p.call("DELETE", "/as/api/v1/credentials/2", "", "")
	if stopped, _ := deleted["stoppedEndpoints"].([]any); len(stopped) != 1 || p.call("GET", "/v1/webhooks/endpoints/1", "", "")["stopped"] != true {
		t.Errorf("the deletion returns %v", deleted)
	}
	p.payAtOnce("stopped", "DECLINED TIMEOUT DECISION_TIMEOUT")
	p.call("PATCH", "/v1/webhooks/endpoints/1", "", `{`+target+`}`)
	p.payAtOnce("resumed", "HELD PARTNER <nil>")
}
