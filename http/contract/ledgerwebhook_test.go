package contract

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
)

type ledgerWebhook struct {
	ID, Secret string
	Delivery   *struct {
		Waiting, LagSeconds int
		LastError           struct{ EventID, Reason string }
	}
}

func (b shopBooks) topUp() {
	must[any](b.t, b.client, "POST", "/transactions", b.key, `{"postings":[{"debit":"bank","credit":"ann","amount":5}]}`)
}

func (b shopBooks) eventsBy(query string) []letter {
	return must[struct{ Items []letter }](b.t, b.client, "GET", "/events?"+query, b.key, "").Items
}

// responds checks the status of a response, and a text in its body.
func (b shopBooks) responds(key, route, body string, status int, text string) {
	b.t.Helper()
	method, path, _ := strings.Cut(route, " ")
	r, err := b.do(method, path, key, "", []byte(body))
	if err != nil || r.status != status || !strings.Contains(string(r.body), text) {
		b.t.Errorf("%s %s: got %d %s (%v), want %d with %s", route, body, r.status, r.body, err, status, text)
	}
}

func TestABuilderRunsAWebhookAlone(t *testing.T) {
	t.Parallel()
	b, shop := openShopBooks(t), newReceiver(t)
	first := must[ledgerWebhook](t, b.client, "POST", "/webhooks", b.key, `{"url":"`+shop.URL+`/fails","types":["transaction.created"]}`)
	path := "/webhooks/" + first.ID
	read := func() ledgerWebhook { return must[ledgerWebhook](t, b.client, "GET", path, b.key, "") }
	arrival := func(count int) received {
		eventually(t, "all arrives", func() bool { return len(shop.at("/ok")) == count && read().Delivery.Waiting == 0 })
		return shop.at("/ok")[count-1]
	}
	must[any](t, b.client, "POST", "/holds", b.key, `{"debit":"ann","credit":"sales","amount":1}`)
	b.topUp()
	paid := b.eventsBy("types=transaction.created")
	b.clock.Advance(time.Minute)
	eventually(t, "the failure shows", func() bool { return read().Delivery.LastError.Reason == "status 500" })
	if d := read().Delivery; d.Waiting != 1 || d.LagSeconds < 59 || d.LastError.EventID != paid[1].ID {
		t.Errorf("the delivery is %+v", d)
	}

	must[any](t, b.client, "PATCH", path, b.key, `{"url":"`+shop.URL+`/ok"}`)
	if got := arrival(1); got.ID != paid[1].ID {
		t.Errorf("the new address gets %s", got.raw)
	}
	second := must[ledgerWebhook](t, b.client, "POST", path+"/secret", b.key, `{"overlapSeconds":120}`)
	b.responds(b.key, "POST "+path+"/resend", fmt.Sprintf(`{"from":%q,"through":%[1]q}`, paid[0].ID), 204, "")
	if got := arrival(2); got.ID != paid[0].ID || !verifiesAsStandardWebhook(got, first.Secret) || !verifiesAsStandardWebhook(got, second.Secret) {
		t.Errorf("during the overlap comes %s with %v", got.raw, got.header)
	}
	b.clock.Advance(121 * time.Second)
	b.topUp()
	if got := arrival(3); verifiesAsStandardWebhook(got, first.Secret) || !verifiesAsStandardWebhook(got, second.Secret) {
		t.Errorf("after the overlap comes %v", got.header)
	}
}

func TestNoChangeOfAWebhookBringsAKeyWhatItMayNotRead(t *testing.T) {
	t.Parallel()
	b := openShopBooks(t)
	target := `{"url":"` + shopURL() + `/ok"}`
	plain := "/webhooks/" + must[ledgerWebhook](t, b.client, "POST", "/webhooks", b.key, target).ID
	screened := "/webhooks/" + must[ledgerWebhook](t, b.client, "POST", "/webhooks", ledgerKey(t, b.node, "shop.all"), target).ID
	for route, body := range map[string]string{"PATCH %s": target, "POST %s/secret": "{}", "POST %s/resend": "{}"} {
		b.responds(ledgerKey(t, b.node, "shop.write"), fmt.Sprintf(route, plain), body, 403, "scope read")
		b.responds(b.key, fmt.Sprintf(route, screened), body, 403, "scope screening")
		b.responds(ledgerKey(t, b.node, "rival"), fmt.Sprintf(route, plain), body, 404, "webhook_not_found")
	}
	b.responds(b.key, "PATCH "+plain, `{"types":["party.updated"]}`, 403, "scope screening")
	b.responds(b.key, "PATCH "+plain, `{"types":["hold.gone"]}`, 400, "hold.expired")
	b.responds(b.key, "PATCH "+plain, `{"types":[]}`, 400, "must name a type")
	b.responds(ledgerKey(t, b.node, "shop.all"), "PATCH "+plain, `{"types":["*"]}`, 200, `"types":["*"]`)
	b.responds(b.key, "POST "+plain+"/resend", `{"from":"evt_0000000000000000","through":""}`, 400, "through must be the id")
	if d := must[ledgerWebhook](t, b.client, "GET", screened, b.key, "").Delivery; d != nil {
		t.Errorf("a key without the scope sees %+v", d)
	}
}

func TestReadersOfEventsAreToldOfARestore(t *testing.T) {
	t.Parallel()
	b, shop := openShopBooks(t), newReceiver(t)
	must[any](t, b.client, "POST", "/webhooks", b.key, `{"url":"`+shop.URL+`/ok","types":["hold.expired"]}`)
	kept := b.eventsBy("types=transaction.created")[0].ID
	rival := ledgerKey(t, b.node, "rival")
	must[any](t, b.client, "POST", "/accounts", rival, `{"name":"bank","type":"asset","currency":"EUR"}`)
	unknown := must[struct{ Items []letter }](t, b.client, "GET", "/events", rival, "").Items[0].ID
	submit(t, b.node, fsm.Actor{Kind: fsm.Node, ID: "test"}, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"})
	b.topUp()

	b.responds(b.key, "GET /events?after="+unknown, "", 409, `"lastEventId":"`+kept)
	eventually(t, "the webhook hears", func() bool { return len(shop.at("/ok")) > 0 })
	if got := shop.at("/ok")[0]; got.Type != "ledger.restored" || got.Data["lastEventId"] != kept {
		t.Errorf("the webhook gets %s", got.raw)
	}
}
