//go:build linux

package release

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/node/tools/rig"
)

// missedReferences are those of the transactions that the site's webhook has not received.
func missedReferences() []string {
	references := make([]string, 300)
	for i := range references {
		references[i] = fmt.Sprintf("missed-%03d", i)
	}
	return references
}

// webhook returns the state of the site's webhook.
func (s *server) webhook() answer { return s.ask(payCall("GET", "/webhooks/$HOOK", "")) }

func TestAWebhookThatIsBehindCatchesUpAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	eachSiteFromVersion5(t, func(t *testing.T, folder string) {
		n := serveSite(t, folder)
		missed := missedReferences()
		n.aroundFinalizing(func() {
			n.compare([]exchange{{call: payCall("GET", "/webhooks/$HOOK", ""), Answer: answer{"delivery.waiting": strconv.Itoa(len(missed))}}})
		})

		receiver := &eventReceiver{t: t, secret: n.kept["HOOK_SECRET"], references: map[string]bool{}}
		server := httptest.NewServer(receiver)
		defer server.Close()
		n.send(payCall("PATCH", "/webhooks/$HOOK", `{"url":"`+server.URL+`"}`))
		rig.Eventually(t, "the webhook catches up", func() bool { return n.webhook()["delivery.waiting"] == "0" })
		if diff := cmp.Diff(missed, receiver.received()); diff != "" {
			t.Errorf("the transactions that have arrived (-want +got):\n%s", diff)
		}
	})
}

// eventReceiver checks the signature of each event, and keeps the reference of its transaction.
type eventReceiver struct {
	t      *testing.T
	secret string

	mu         sync.Mutex
	references map[string]bool
}

func (e *eventReceiver) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	reference, err := e.referenceOf(r)
	if err != nil {
		e.t.Error(err)
		return
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.references[reference] = true
}

// referenceOf does not use client.VerifyWebhook, which would refuse the timestamps of a node whose clock is set to the day of the recording.
func (e *eventReceiver) referenceOf(r *http.Request) (string, error) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return "", err
	}
	key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(e.secret, "whsec_"))
	if err != nil {
		return "", err
	}
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(r.Header.Get("Webhook-Id") + "." + r.Header.Get("Webhook-Timestamp") + "." + string(body)))
	if r.Header.Get("Webhook-Signature") != "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)) {
		return "", errors.New("an event is not signed with the secret that the release gave out")
	}
	var event struct{ Data struct{ Reference string } }
	err = json.Unmarshal(body, &event)
	return event.Data.Reference, err
}

func (e *eventReceiver) received() []string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.Sorted(maps.Keys(e.references))
}
