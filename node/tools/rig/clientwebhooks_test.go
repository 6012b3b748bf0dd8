//go:build linux

package rig

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// signedWebhook is a delivery, and the secret with which a client is to verify it.
type signedWebhook struct {
	Secret  string            `json:"secret"`
	Headers map[string]string `json:"headers"`
	Body    string            `json:"body"`
}

// receiveWebhooks starts a receiver that responds with 500 at /down. The function waits for the next delivery to another path.
func receiveWebhooks(t *testing.T) (address string, next func() signedWebhook) {
	caught := make(chan signedWebhook, 16)
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/down" {
			w.WriteHeader(http.StatusInternalServerError)
			return
		}
		body, _ := io.ReadAll(r.Body) // A cut body fails its signature.
		hook := signedWebhook{Headers: map[string]string{}, Body: string(body)}
		for _, name := range []string{"Webhook-Id", "Webhook-Timestamp", "Webhook-Signature"} {
			hook.Headers[name] = r.Header.Get(name)
		}
		select {
		case caught <- hook:
		default:
		}
	}))
	t.Cleanup(receiver.Close)
	return receiver.URL, func() (hook signedWebhook) {
		select {
		case hook = <-caught:
		case <-time.After(Patience):
			t.Fatal("no webhook has come")
		}
		return hook
	}
}

// checkWebhookCalls lets a client mend a failing webhook. Its event arrives during the overlap of the first
// two secrets, and is sent again after a third has replaced them without an overlap.
func checkWebhookCalls(t *testing.T, c *Cluster, l Language, call func(*testing.T, callOrder) callResult) {
	key, urls, books := createLedger(t, c, l.Name+"-hooks")
	openAccounts(t, books, map[string]string{"bank": "asset", "ann": "liability"})
	if _, err := books.Post(t.Context(), paying("bank", "ann", 1000)); err != nil {
		t.Fatal(err)
	}
	address, next := receiveWebhooks(t)
	urls = urls[1:] // The program keeps a client, with its key, for each list of addresses.
	mended := call(t, callOrder{URLs: urls, Key: key, Receiver: address, TimeoutMs: Patience.Milliseconds()})
	const want = `[1,"status 500",true,["hold.created","transaction.erased"],1,"invalid_request","history_diverged",true]`
	if mended.Message != want {
		t.Fatalf("the calls of webhooks give %s: %s, want %s", mended.Code, mended.Message, want)
	}
	nextVerdicts := func() string {
		hook := next()
		var codes []string
		for _, secret := range mended.Secrets {
			hook.Secret = secret
			codes = append(codes, call(t, callOrder{URLs: urls, Key: key, Verify: &hook}).Code)
		}
		return strings.Join(codes, " ")
	}
	const inOverlap, afterOverlap = "ok ok invalid_signature", "invalid_signature invalid_signature ok"
	got := nextVerdicts()
	if got != inOverlap {
		t.Fatalf("during the overlap the secrets give %q, want %q", got, inOverlap)
	}
	for got == inOverlap { // An election may repeat the first delivery.
		got = nextVerdicts()
	}
	if got != afterOverlap {
		t.Errorf("after the overlap the secrets give %q, want %q", got, afterOverlap)
	}
}
