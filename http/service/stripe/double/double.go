// Package double stands in for Stripe in tests: it speaks its API over HTTP, and signs
// and sends events as Stripe does. Nothing of it is part of the product.
package double

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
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
//	POST /lost/DISPUTE?amount=N        or returns only the part that had been refunded
//	POST /again?age=SECONDS            the latest event is sent once more, signed then
//	POST /fail/INTENT?reason=CODE      its newest refund fails
//	POST /settle?currency=C&amount=N   the account converts N units of any other currency to one of C
//	POST /fee?currency=C&amount=N      Stripe charges a fee by itself
//	POST /sale?currency=C&amount=N     the account sells something else
//	POST /payout?currency=C&amount=N   Stripe pays out to the bank
//	POST /bounce/PAYOUT                and the bank refuses it
//	POST /clock?amount=SECONDS         the clock of the account is so far ahead
//	POST /mute/on, /mute/off           events are lost
//	POST /lock/STATUS                  the key is refused so; without a status it holds again
//	GET /read                          404 until two rounds have begun since the newest balance transaction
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
	others   map[string]object // disputes and payouts
	opened   []object          // the sessions, like refunds and balance the oldest first
	balance  []object
	rounds   int    // requests for the first page of balance, since it has changed
	settles  string // currency; empty for that of each payment
	per      int
	ahead    int64 // seconds, so that no refund shares its second with a failure
	muted    bool
	locked   int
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
		a.sessions, a.intents, a.others = map[string]object{}, map[string]object{}, map[string]object{}
	}
	action, id, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	amount, _ := strconv.Atoi(r.FormValue("amount")) // 0 is refused by whom it reaches
	switch action {
	case "v1":
		a.api(w, r)
	case "pay":
		a.pay(w, a.sessions[id])
	case "refund":
		a.refund(w, object{"id": fmt.Sprint("re_dashboard_", len(a.refunds)), "payment_intent": id, "amount": amount})
	case "read":
		if a.rounds < 2 {
			http.NotFound(w, r)
		}
	case "refunded":
		intent, sum, _ := strings.Cut(id, "/")
		if fmt.Sprint(a.intents[intent]["amount_refunded"]) != sum {
			http.NotFound(w, r)
		}
	case "outage":
		a.outage, _ = strconv.Atoi(r.FormValue("calls")) // 0 ends it
	case "dispute":
		dispute := object{"object": "dispute", "id": a.id("dp"), "payment_intent": id, "amount": amount, "currency": a.intents[id]["currency"]}
		a.others[dispute["id"].(string)] = dispute
		a.moveDisputed(dispute, "needs_response", "dispute", -amount, disputeFee)
		a.tell(w, "charge.dispute.funds_withdrawn", dispute)
	case "won":
		a.moveDisputed(a.others[id], "won", "dispute_reversal", a.others[id]["amount"].(int), 0)
		a.tell(w, "charge.dispute.funds_reinstated", a.others[id])
	case "lost":
		a.moveDisputed(a.others[id], "lost", "dispute_reversal", amount, 0)
		a.tell(w, "charge.dispute.funds_reinstated", a.others[id])
	case "again":
		age, _ := strconv.Atoi(r.FormValue("age")) // none is now
		a.send(w, time.Duration(age)*time.Second)
	default:
		if !a.operate(w, r, action, id, amount) {
			http.NotFound(w, r)
		}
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
		"currency": session["currency"], "metadata": session["inner"], "status": "succeeded", "livemode": a.live(),
	}
	a.move("charge", "charge", a.intents[id], session["amount_total"].(int), 0)
	session["status"], session["payment_status"], session["payment_intent"] = "complete", "paid", id
	a.tell(discard{}, "checkout.session.completed", session)
	a.tell(w, "payment_intent.succeeded", intentOf(a.intents[id]))
}

func intentOf(charge object) object {
	return object{
		"object": "payment_intent", "id": charge["payment_intent"], "amount": charge["amount"], "amount_received": charge["amount"],
		"currency": charge["currency"], "metadata": charge["metadata"], "status": "succeeded", "livemode": charge["livemode"],
	}
}

func (a *Account) live() bool { return strings.Contains(a.Key, "_live_") }

func (a *Account) now() int64 { return time.Now().Unix() + a.ahead }

func (a *Account) tell(w http.ResponseWriter, kind string, about object) {
	a.latest = event(a.id("evt"), kind, about, a.live(), a.now())
	a.send(w, 0)
}

// send posts the latest event, signed so long ago, and passes the answer on.
func (a *Account) send(w http.ResponseWriter, age time.Duration) {
	if a.Webhook == "" || a.muted {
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

// Event is an event of live mode about an object, as Stripe writes it.
func Event(id, kind string, about map[string]any) []byte {
	return event(id, kind, about, true, time.Now().Unix())
}

func event(id, kind string, about object, live bool, created int64) []byte {
	body, err := json.Marshal(object{"object": "event", "id": id, "type": kind, "api_version": "2020-08-27", "livemode": live, "created": created,
		"data": object{"object": about}})
	if err != nil {
		panic(err) // objects are made here
	}
	return body
}

// Sign is the header that proves an event.
func Sign(body []byte, secret string, at time.Time) string {
	return fmt.Sprintf("t=%d,v1=%x", at.Unix(), webhook.ComputeSignature(at, body, secret))
}
