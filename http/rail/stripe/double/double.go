// Package double stands in for Stripe in tests: it speaks its API over HTTP, and signs
// and sends events as Stripe does. Nothing of it is part of the product.
package double

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/stripe/stripe-go/v85/webhook"
)

// Account is one account at Stripe. Besides the API it serves what people do:
//
//	POST /pay/SESSION                  the customer pays on the page of the session
//	POST /refund/INTENT?amount=N       somebody refunds in the dashboard
//	POST /outage?calls=N               the API does what the next calls want, and loses its answers
//	GET /refunded/INTENT/AMOUNT        404 until so much was refunded
//	POST /dispute/INTENT?amount=N      the customer's bank calls money back
//	POST /won/DISPUTE                  and returns it
//	POST /again?age=SECONDS            the latest event is sent once more, signed then
//
// The answer is what the receiver of the event has answered.
type Account struct {
	Key     string // secret key that callers have
	Signing string // secret of events
	Webhook string // where events go; empty for nowhere

	mu       sync.Mutex
	made     int
	sessions map[string]object // by the idempotency key of their request, too
	intents  map[string]object
	disputes map[string]object
	outage   int // calls whose answers are lost
	refunds  []object
	latest   []byte
}

// object is one of Stripe's, as JSON shows it.
type object map[string]any

// ServeHTTP answers the API and the people.
func (a *Account) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.sessions == nil {
		a.sessions, a.intents, a.disputes = map[string]object{}, map[string]object{}, map[string]object{}
	}
	action, id, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	amount, _ := strconv.Atoi(r.FormValue("amount")) // 0 is refused by whom it reaches
	switch action {
	case "v1":
		a.api(w, r)
	case "pay":
		a.pay(w, a.sessions[id])
	case "refund":
		a.refund(w, id, amount)
	case "refunded":
		intent, sum, _ := strings.Cut(id, "/")
		if fmt.Sprint(a.intents[intent]["amount_refunded"]) != sum {
			http.NotFound(w, r)
		}
	case "outage":
		a.outage, _ = strconv.Atoi(r.FormValue("calls")) // 0 ends it
	case "dispute":
		dispute := object{"object": "dispute", "id": a.id("dp"), "payment_intent": id, "amount": amount, "currency": a.intents[id]["currency"]}
		a.disputes[dispute["id"].(string)] = dispute
		a.tell(w, "charge.dispute.funds_withdrawn", dispute)
	case "won":
		a.tell(w, "charge.dispute.funds_reinstated", a.disputes[id])
	case "again":
		age, _ := strconv.Atoi(r.FormValue("age")) // none is now
		a.send(w, time.Duration(age)*time.Second)
	default:
		http.NotFound(w, r)
	}
}

func (a *Account) id(prefix string) string {
	a.made++
	return fmt.Sprintf("%s_%d", prefix, a.made)
}

// pay tells of a payment twice, as Stripe does: of the money and of the session.
func (a *Account) pay(w http.ResponseWriter, session object) {
	id := a.id("pi")
	a.intents[id] = object{
		"object": "charge", "id": a.id("ch"), "payment_intent": id, "amount": session["amount_total"], "amount_refunded": 0,
		"currency": session["currency"], "metadata": session["inner"],
	}
	session = maps.Clone(session)
	session["payment_status"], session["payment_intent"] = "paid", id
	a.tell(discard{}, "checkout.session.completed", session)
	a.tell(w, "payment_intent.succeeded", object{
		"object": "payment_intent", "id": id, "amount": session["amount_total"], "amount_received": session["amount_total"],
		"currency": session["currency"], "metadata": session["inner"], "status": "succeeded",
	})
}

func (a *Account) tell(w http.ResponseWriter, kind string, about object) {
	a.latest = Event(a.id("evt"), kind, about)
	a.send(w, 0)
}

// send posts the latest event, signed so long ago, and passes the answer on.
func (a *Account) send(w http.ResponseWriter, age time.Duration) {
	if a.Webhook == "" {
		answer(w, http.StatusOK, object{})
		return
	}
	request, err := http.NewRequest(http.MethodPost, a.Webhook, bytes.NewReader(a.latest))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	request.Header.Set("Content-Type", "application/json; charset=utf-8")
	request.Header.Set("Stripe-Signature", Sign(a.latest, a.Signing, time.Now().Add(-age)))
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	defer response.Body.Close()
	w.WriteHeader(response.StatusCode)
	_, _ = io.Copy(w, response.Body) // a test that misses it fails
}

// Event is an event about an object, as Stripe writes it.
func Event(id, kind string, about map[string]any) []byte {
	body, err := json.Marshal(object{"object": "event", "id": id, "type": kind, "api_version": "2020-08-27", "data": object{"object": about}})
	if err != nil {
		panic(err) // objects are made here
	}
	return body
}

// Sign is the header that proves an event.
func Sign(body []byte, secret string, at time.Time) string {
	return fmt.Sprintf("t=%d,v1=%x", at.Unix(), webhook.ComputeSignature(at, body, secret))
}
