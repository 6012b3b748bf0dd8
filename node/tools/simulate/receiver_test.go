package simulate

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/go-cmp/cmp"
)

// The states of a receiver. It refuses events by their type, because their ids and their order differ between two runs of a seed.
const (
	receiverUp        = "up"
	receiverDown      = "down"                // It drops each connection.
	failsAfterStoring = "fails-after-storing" // So it gets each event again.
	refuses           = "refuses-"
)

var receiverStates = []string{receiverDown, failsAfterStoring, refuses + "hold.created", refuses + "transaction.created", refuses + "ledger.restored"}

// receiver is the server behind the ledger's webhook. No crash or restore of the node takes anything from it.
type receiver struct {
	path string // of the webhook, in the ledger API

	mu      sync.Mutex
	key     []byte
	state   string
	taken   map[string]event // by id
	offered map[string]event // also those that it has refused, which only the judge knows
}

// addWebhook must come before the ledger's first event.
func (s *shop) addWebhook() {
	r := &receiver{state: receiverUp, taken: map[string]event{}, offered: map[string]event{}}
	server := httptest.NewServer(r)
	s.closers = append(s.closers, server.Close)
	s.set("AEVION_WEBHOOK_ALLOW_PRIVATE", "1")
	var added struct{ ID, Secret string }
	s.program.post("/webhooks", object{"url": server.URL}, &added)
	key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(added.Secret, "whsec_"))
	s.must(err)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.key = key
	r.path = "/webhooks/" + added.ID
	s.receiver = r
}

func (r *receiver) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	body, err := io.ReadAll(request.Body)
	r.mu.Lock()
	defer r.mu.Unlock()
	if err != nil || r.state == receiverDown {
		panic(http.ErrAbortHandler)
	}
	var e event
	err = json.Unmarshal(body, &e)
	if err != nil || !r.isSigned(request.Header, body) {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	r.offered[e.ID] = e
	if r.state == refuses+e.Type {
		w.WriteHeader(http.StatusUnprocessableEntity)
		return
	}
	r.taken[e.ID] = e
	if r.state == failsAfterStoring {
		w.WriteHeader(http.StatusInternalServerError)
	}
}

func (r *receiver) isSigned(h http.Header, body []byte) bool {
	mac := hmac.New(sha256.New, r.key)
	mac.Write(fmt.Appendf(nil, "%s.%s.%s", h.Get("Webhook-Id"), h.Get("Webhook-Timestamp"), body))
	return slices.Contains(strings.Fields(h.Get("Webhook-Signature")), "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)))
}

// setState is for the story's goroutine, which may therefore read the state without the lock.
func (r *receiver) setState(state string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.state = state
}

func (r *receiver) takenEvents() []event { return r.surviving(r.taken) }

// surviving sorts events, and leaves out those that a ledger.restored among them calls lost.
func (r *receiver) surviving(byID map[string]event) (events []event) {
	r.mu.Lock()
	defer r.mu.Unlock()
	lostAfter := ""
	for _, id := range slices.Backward(slices.Sorted(maps.Keys(byID))) {
		if lostAfter != "" && id > lostAfter {
			continue
		}
		e := byID[id]
		events = append(events, e)
		if e.Type == "ledger.restored" {
			lostAfter = e.Data.LastEventID
		}
	}
	slices.Reverse(events)
	return events
}

// delivery is what a builder can see of a webhook.
type delivery struct {
	Waiting     int64
	NextRetryAt time.Time
	LastError   struct{ Reason string }
}

// copyFromWebhooks has a copy only if nothing waits. It asks for a retry only if none is due, so that the node's own retries are tried too.
func (s *shop) copyFromWebhooks() (ledgerCopy, error) {
	var shown struct{ Delivery delivery }
	a := s.program.call(http.MethodGet, s.receiver.path, nil, &shown)
	d := shown.Delivery
	switch {
	case !a.isGood():
		s.fail(manualWorks, "%s", a)
	case d.Waiting == 0:
		return replay(s.receiver.takenEvents()), nil
	case !d.NextRetryAt.IsZero() && s.explainsBacklog(d.LastError.Reason):
		return ledgerCopy{}, fmt.Errorf("%w: %+v", errExcused, d)
	case d.NextRetryAt.After(s.clock.Now()):
		s.program.post(s.receiver.path+"/resend", object{}, nil)
	}
	lacking := cmp.Diff(s.readLedger(), replay(s.receiver.surviving(s.receiver.offered)))
	return ledgerCopy{}, fmt.Errorf("webhooks do not reach a receiver in the state %s: %+v (-ledger +offered):\n%s", s.receiver.state, d, lacking)
}

// explainsBacklog reports whether the last error of the webhook has a cause that lasts. A refused event excuses only itself.
func (s *shop) explainsBacklog(lastError string) bool {
	r := s.receiver
	switch {
	case lastError == "":
		return false
	case r.state == receiverUp:
		return s.isArchiveAway && strings.Contains(lastError, "archive")
	case r.state == receiverDown || s.isArchiveAway:
		return true
	}
	return replay(r.surviving(r.offered)).equals(s.readLedger())
}
