package double

import (
	"encoding/json"
	"net/http"
	"slices"
	"strconv"
	"strings"
)

// steps are some currencies that cards can be charged in, and what their amounts are multiples of.
var steps = map[string]int{"eur": 1, "kzt": 1, "usd": 1, "jpy": 1, "mga": 1, "huf": 1, "twd": 1, "isk": 100, "ugx": 100, "kwd": 10}

// minimums are those of a charge in some settlement currencies. No charge has more than eight digits.
var minimums = map[any]int{"eur": 50, "usd": 50, "jpy": 50}

const maximum = 99_999_999

// api answers programs, as far as they ask properly.
func (a *Account) api(w http.ResponseWriter, r *http.Request) {
	if a.outage > 0 && r.Method == http.MethodPost {
		a.outage--
		w.WriteHeader(http.StatusServiceUnavailable)
		w = discard{}
	}
	charge := a.intents[strings.TrimPrefix(r.URL.Path, "/v1/payment_intents/")]
	switch {
	case r.Header.Get("Authorization") != "Bearer "+a.Key:
		refuse(w, http.StatusUnauthorized, "invalid_request_error", "")
	case a.locked != 0:
		refuse(w, a.locked, "invalid_request_error", "")
	case r.URL.Path == "/v1/balance_transactions":
		if r.FormValue("starting_after") == "" {
			a.rounds++
		}
		list(w, r, a.balance)
	case r.URL.Path == "/v1/checkout/sessions" && r.Method == http.MethodGet:
		list(w, r, a.opened)
	case charge != nil:
		answer(w, http.StatusOK, intentOf(charge))
	case r.URL.Path == "/v1/refunds" && r.Method == http.MethodGet:
		list(w, r, a.refunds)
	case r.URL.Path == "/v1/refunds":
		a.newRefund(w, r)
	case r.URL.Path == "/v1/checkout/sessions" && r.Method == http.MethodPost:
		a.open(w, r)
	default:
		refuse(w, http.StatusNotFound, "invalid_request_error", "resource_missing")
	}
}

// newRefund refunds by a call of the API, once for each key.
func (a *Account) newRefund(w http.ResponseWriter, r *http.Request) {
	key, intent := r.Header.Get("Idempotency-Key"), r.FormValue("payment_intent")
	at := slices.IndexFunc(a.refunds, func(f object) bool { return f["key"] == key })
	amount, err := strconv.Atoi(r.FormValue("amount"))
	charge := a.intents[intent]
	switch {
	case err != nil || key == "" || charge == nil:
		refuse(w, http.StatusBadRequest, "invalid_request_error", "parameter_missing")
	case at >= 0:
		answer(w, http.StatusOK, shown(a.refunds[at], ""))
	case charge["amount_refunded"].(int)+amount > charge["amount"].(int):
		refuse(w, http.StatusBadRequest, "invalid_request_error", "charge_already_refunded")
	default:
		made := object{"id": a.id("re"), "payment_intent": intent, "amount": amount, "key": key, "metadata": metadata(r, "metadata[")}
		a.refund(discard{}, made)
		answer(w, http.StatusOK, made)
	}
}

// refund completes and counts a refund, and tells of all together.
func (a *Account) refund(w http.ResponseWriter, made object) {
	charge, amount := a.intents[made["payment_intent"].(string)], made["amount"].(int)
	a.ahead++
	made["object"], made["currency"], made["status"], made["created"] = "refund", charge["currency"], "succeeded", a.now()
	a.refunds = append(a.refunds, made)
	a.move("refund", "refund", made, -amount, 0)
	charge["amount_refunded"] = charge["amount_refunded"].(int) + amount
	a.tell(w, "charge.refunded", charge)
}

// open opens a checkout session, if it is asked for one properly.
func (a *Account) open(w http.ResponseWriter, r *http.Request) {
	key, currency := r.Header.Get("Idempotency-Key"), r.FormValue("line_items[0][price_data][currency]")
	amount, err := strconv.Atoi(r.FormValue("line_items[0][price_data][unit_amount]"))
	settled, in := a.settled(amount, currency)
	switch {
	case err != nil || r.FormValue("mode") != "payment" || r.FormValue("line_items[0][quantity]") != "1" || key == "":
		refuse(w, http.StatusBadRequest, "invalid_request_error", "parameter_missing")
	case steps[currency] == 0:
		refuse(w, http.StatusBadRequest, "invalid_request_error", "invalid_currency")
	case amount%steps[currency] != 0:
		refuse(w, http.StatusBadRequest, "invalid_request_error", "parameter_invalid_integer")
	case amount > maximum:
		refuse(w, http.StatusBadRequest, "invalid_request_error", "amount_too_large")
	case settled < minimums[in]:
		refuse(w, http.StatusBadRequest, "invalid_request_error", "amount_too_small")
	default:
		session, repeated := a.sessions[key]
		if !repeated {
			session = a.session(r, amount, currency)
			a.sessions[key], a.sessions[session["id"].(string)] = session, session
			a.opened = append(a.opened, session)
		}
		answer(w, http.StatusOK, session)
	}
}

func (a *Account) session(r *http.Request, amount int, currency string) object {
	id := a.id("cs_test")
	return object{
		"object": "checkout.session", "id": id, "url": "http://" + r.Host + "/pay/" + id, "mode": "payment", "payment_status": "unpaid",
		"status": "open", "livemode": a.live(), "created": a.now(),
		"amount_total": amount, "currency": currency, "client_reference_id": r.FormValue("client_reference_id"),
		"metadata": metadata(r, "metadata["), "inner": metadata(r, "payment_intent_data[metadata]["), "success_url": r.FormValue("success_url"),
	}
}

// metadata is what a caller wants to find again.
func metadata(r *http.Request, prefix string) object {
	found := object{}
	for name, values := range r.Form {
		if name, ok := strings.CutPrefix(name, prefix); ok {
			found[strings.TrimSuffix(name, "]")] = values[0]
		}
	}
	return found
}

func refuse(w http.ResponseWriter, status int, kind, code string) {
	answer(w, status, object{"error": object{"type": kind, "code": code, "message": "no"}})
}

func answer(w http.ResponseWriter, status int, body object) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // a test that misses it fails
}

// discard is the answer that nobody reads.
type discard struct{}

func (discard) Header() http.Header         { return http.Header{} }
func (discard) Write(b []byte) (int, error) { return len(b), nil }
func (discard) WriteHeader(int)             {}
