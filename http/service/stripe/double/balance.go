package double

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
)

// The prices of the double, in the unit of the settlement currency.
const (
	feePerMille = 29
	disputeFee  = 1500
)

// settled is an amount in the currency in which the account settles.
func (a *Account) settled(amount int, currency any) (int, any) {
	if a.settles == "" || a.settles == currency {
		return amount, currency
	}
	return amount / a.per, a.settles
}

// move changes the balance by a transaction whose source has a currency, and returns it.
func (a *Account) move(kind, category string, source object, amount, fee int) object {
	amount, currency := a.settled(amount, source["currency"])
	if category == "charge" {
		fee = amount * feePerMille / 1000
	}
	t := object{
		"object": "balance_transaction", "id": fmt.Sprint("txn_", len(a.balance)+1), "type": kind, "reporting_category": category,
		"amount": amount, "fee": fee, "net": amount - fee, "currency": currency, "created": a.now(), "source": source,
	}
	if currency != source["currency"] {
		t["exchange_rate"] = 1 / float64(a.per)
	}
	if source["id"] == nil {
		t["source"] = nil
	}
	a.balance = append(a.balance, t)
	a.rounds = 0
	return t
}

// moveDisputed changes the balance for a dispute, which gets a status and lists the transaction.
func (a *Account) moveDisputed(dispute object, status, category string, amount, fee int) {
	listed, _ := dispute["balance_transactions"].([]object)
	t := a.move("adjustment", category, dispute, amount, fee)
	dispute["balance_transactions"] = append(listed, shown(t, ""))
	dispute["status"] = status
}

// Balance is what the account holds in a currency, in Stripe's unit.
func (a *Account) Balance(currency string) (sum int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, t := range a.balance {
		if t["currency"] == currency {
			sum += t["net"].(int)
		}
	}
	return sum
}

// operate does what the owner of the account or Stripe itself does. It is false for another action.
func (a *Account) operate(w http.ResponseWriter, r *http.Request, action, id string, amount int) bool {
	currency := r.FormValue("currency")
	switch action {
	case "settle":
		a.settles = currency
		a.per = max(amount, 1)
	case "clock":
		a.ahead = int64(amount)
	case "mute":
		a.muted = id == "on"
	case "lock":
		a.locked, _ = strconv.Atoi(id) // none ends it
	case "fee":
		a.move("stripe_fee", "fee", object{"currency": currency}, -amount, 0)
	case "sale":
		a.move("charge", "charge", object{"object": "charge", "id": a.id("ch"), "amount": amount, "currency": currency, "status": "succeeded"}, amount, 0)
	case "payout":
		payout := object{"object": "payout", "id": a.id("po"), "amount": amount, "currency": currency}
		a.others[payout["id"].(string)] = payout
		a.move("payout", "payout", payout, -amount, 0)
		answer(w, http.StatusOK, payout)
	case "bounce":
		a.move("payout_failure", "payout_reversal", a.others[id], a.others[id]["amount"].(int), 0)
	case "fail":
		a.fail(w, id, cmp.Or(r.FormValue("reason"), "unknown"))
	default:
		return false
	}
	return true
}

// fail lets the newest refund of a payment fail that has not yet. Its money is in the balance again,
// and the charge no longer counts it as refunded.
func (a *Account) fail(w http.ResponseWriter, intent, reason string) {
	for _, f := range slices.Backward(a.refunds) {
		if f["payment_intent"] != intent || f["status"] == "failed" {
			continue
		}
		a.ahead++
		charge, amount := a.intents[intent], f["amount"].(int)
		charge["amount_refunded"] = charge["amount_refunded"].(int) - amount
		f["status"] = "failed"
		f["failure_reason"] = reason
		f["failure_balance_transaction"] = a.move("refund_failure", "refund_failure", f, amount, 0)
		a.tell(w, "refund.failed", shown(f, ""))
		return
	}
	w.WriteHeader(http.StatusNotFound)
}

// shown is an object with ids in place of the objects that it links to, but for an expanded one.
func shown(o object, expand string) object {
	o = maps.Clone(o)
	for _, link := range []string{"source", "failure_balance_transaction"} {
		if to, ok := o[link].(object); ok && expand == "data."+link {
			o[link] = shown(to, "")
		} else if ok {
			o[link] = to["id"]
		}
	}
	return o
}

// list answers a page of objects, the newest first. All has them in the order in which they were made.
func list(w http.ResponseWriter, r *http.Request, all []object) {
	limit, err := strconv.Atoi(cmp.Or(r.FormValue("limit"), "10"))
	if err != nil || limit < 1 || limit > 100 {
		refuse(w, http.StatusBadRequest, "invalid_request_error", "parameter_invalid_integer")
		return
	}
	if after := r.FormValue("starting_after"); after != "" {
		at := slices.IndexFunc(all, func(o object) bool { return o["id"] == after })
		if at < 0 {
			refuse(w, http.StatusBadRequest, "invalid_request_error", "resource_missing")
			return
		}
		all = all[:at]
	}
	page := []object{}
	for _, o := range slices.Backward(all) {
		if passes(r, o) {
			page = append(page, shown(o, r.FormValue("expand[]")))
		}
	}
	answer(w, http.StatusOK, object{"object": "list", "data": page[:min(limit, len(page))], "has_more": len(page) > limit})
}

// passes reports whether an object fits the filters of a list.
func passes(r *http.Request, o object) bool {
	for _, name := range []string{"payment_intent", "status"} {
		if want := r.FormValue(name); want != "" && o[name] != want {
			return false
		}
	}
	from, noFrom := strconv.ParseInt(r.FormValue("created[gte]"), 10, 64)
	until, noUntil := strconv.ParseInt(r.FormValue("created[lte]"), 10, 64)
	created := o["created"].(int64)
	return (noFrom != nil || created >= from) && (noUntil != nil || created <= until)
}
