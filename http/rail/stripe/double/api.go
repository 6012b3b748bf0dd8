package double

import (
	"encoding/json"
	"net/http"
	"slices"
	"strconv"
	"strings"
)

// currencies are some that cards can be charged in.
var currencies = []string{"eur", "kzt", "usd"}

// api answers programs, as far as they ask properly.
func (a *Account) api(w http.ResponseWriter, r *http.Request) {
	if a.outage > 0 && r.Method == http.MethodPost {
		a.outage--
		w.WriteHeader(http.StatusServiceUnavailable)
		w = discard{}
	}
	switch {
	case r.Header.Get("Authorization") != "Bearer "+a.Key:
		refuse(w, http.StatusUnauthorized, "invalid_request_error", "")
	case r.URL.Path == "/v1/refunds" && r.Method == http.MethodGet:
		mine := slices.DeleteFunc(slices.Clone(a.refunds), func(f object) bool { return f["payment_intent"] != r.FormValue("payment_intent") })
		answer(w, http.StatusOK, object{"object": "list", "data": mine})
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
		answer(w, http.StatusOK, a.refunds[at])
	case charge["amount_refunded"].(int)+amount > charge["amount"].(int):
		refuse(w, http.StatusBadRequest, "invalid_request_error", "charge_already_refunded")
	default:
		made := object{"object": "refund", "id": a.id("re"), "payment_intent": intent, "amount": amount, "currency": charge["currency"],
			"status": "succeeded", "key": key, "metadata": metadata(r, "metadata[")}
		a.refunds = append(a.refunds, made)
		a.refund(discard{}, intent, amount)
		answer(w, http.StatusOK, made)
	}
}

// refund counts a refund, and tells of all together.
func (a *Account) refund(w http.ResponseWriter, intent string, amount int) {
	charge := a.intents[intent]
	charge["amount_refunded"] = charge["amount_refunded"].(int) + amount
	a.tell(w, "charge.refunded", charge)
}

// open opens a checkout session, if it is asked for one properly.
func (a *Account) open(w http.ResponseWriter, r *http.Request) {
	key, currency := r.Header.Get("Idempotency-Key"), r.FormValue("line_items[0][price_data][currency]")
	amount, err := strconv.Atoi(r.FormValue("line_items[0][price_data][unit_amount]"))
	switch {
	case err != nil || r.FormValue("mode") != "payment" || r.FormValue("line_items[0][quantity]") != "1" || key == "":
		refuse(w, http.StatusBadRequest, "invalid_request_error", "parameter_missing")
	case !slices.Contains(currencies, currency):
		refuse(w, http.StatusBadRequest, "invalid_request_error", "invalid_currency")
	default:
		session, repeated := a.sessions[key]
		if !repeated {
			session = a.session(r, amount, currency)
			a.sessions[key], a.sessions[session["id"].(string)] = session, session
		}
		answer(w, http.StatusOK, session)
	}
}

func (a *Account) session(r *http.Request, amount int, currency string) object {
	id := a.id("cs_test")
	return object{
		"object": "checkout.session", "id": id, "url": "http://" + r.Host + "/pay/" + id, "mode": "payment", "payment_status": "unpaid",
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
