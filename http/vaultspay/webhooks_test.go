package vaultspay_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/http/api"
)

// receiver is a real endpoint. It fails the first freeze, and declines all payments.
type receiver struct {
	*testing.T
	url     string
	secrets []string
	arrived chan arrival
}

type arrival struct {
	header http.Header
	body   []byte
}

func newReceiver(t *testing.T) *receiver {
	r := &receiver{T: t, secrets: []string{"the first of two secrets"}, arrived: make(chan arrival, 100)}
	var failed atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		body, _ := io.ReadAll(request.Body)
		r.arrived <- arrival{request.Header, body}
		if request.Header.Get("VaultsPay-Event") == "card.status.freeze" && !failed.Swap(true) {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprint(w, `{"approved":false}`)
	}))
	t.Cleanup(server.Close)
	r.url = server.URL
	return r
}

// hears wants these types next, signed with all secrets. It returns the last body.
func (r *receiver) hears(types ...string) string {
	r.Helper()
	var a arrival
	for _, want := range types {
		select {
		case a = <-r.arrived:
		case <-time.After(time.Minute):
			r.Fatal("nothing came for", want)
		}
		signature, _, _ := strings.Cut(a.header.Get("VaultsPay-Signature"), ",")
		at := strings.TrimPrefix(signature, "t=")
		for _, secret := range r.secrets {
			signature += ",v1=" + api.MAC(secret, at, a.body)
		}
		head := fmt.Sprintf(`{"id":%q,"type":%q,`, a.header.Get("VaultsPay-Event-Id"), want)
		if !strings.HasPrefix(string(a.body), head) || a.header.Get("VaultsPay-Signature") != signature {
			r.Fatalf("want %s, got %v %s", want, a.header, a.body)
		}
	}
	return string(a.body)
}

func TestAReceiverHearsOfEverythingInOrder(t *testing.T) {
	t.Parallel()
	p, r, decider := logIn(t), newReceiver(t), newReceiver(t)
	_, card := p.issue()
	p.post("/v1/webhooks/endpoints", `{"url":%q,"secret":%q}`, r.url, r.secrets[0])
	r.hears("ping")

	// What happened while nobody listened is listed, and comes when it is asked for.
	for _, kind := range []string{"user.kyc.status_changed", "TRANSACTION_PERFORMED", "card.status.active"} {
		events := call[[]struct {
			ID   string
			Body json.RawMessage
		}](p, http.MethodGet, "/v1/webhooks/events?type="+kind, "")
		if len(events) != 1 {
			t.Fatalf("%s is listed as %s", kind, events)
		}
		call[any](p, http.MethodPost, "/v1/webhooks/events/"+events[0].ID+"/resend", "")
		if body := r.hears(kind); body != string(events[0].Body) {
			t.Errorf("%s came, %s is listed", body, events[0].Body)
		}
	}

	r.secrets = slices.Insert(r.secrets, 0, "the second of two secrets")
	p.post("/v1/webhooks/endpoints/1/rotate", `{"secret":%q}`, r.secrets[0])
	p.post("/pcs/api/v1/toggle-freeze-card", `{"cardId":%d}`, card)
	p.post("/pcs/api/v1/toggle-freeze-card", `{"cardId":%d}`, card)
	p.pay(card, "payment-1")
	r.hears("card.status.freeze", "card.status.freeze", "card.status.active", "card.transaction.authorised")
	failures := call[[]struct{ Attempt, HTTPStatus int }](p, http.MethodGet, "/v1/webhooks/endpoints/1/deliveries?status=PENDING", "")
	if fmt.Sprint(failures) != "[{1 503}]" {
		t.Errorf("failed attempts: %v", failures)
	}

	p.post("/v1/webhooks/endpoints", `{"url":%q,"secret":%q,"events":["card.authorization.request"],"onTimeout":"APPROVE"}`, decider.url, decider.secrets[0])
	decider.hears("ping")
	if paid := p.pay(card, "payment-2"); paid.Status != "DECLINED" || paid.DecidedBy != "PARTNER" {
		t.Errorf("the partner declines: %+v", paid)
	}
	decider.hears("card.authorization.request")
	r.hears("card.transaction.declined")
}
