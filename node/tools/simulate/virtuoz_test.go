package simulate

import (
	"fmt"
	"slices"
	"time"

	"coffer/http/service/bank/banklink/double"
)

// virtuOZAPI has customers with wallets in euros, and two administrators.
type virtuOZAPI struct {
	clerks
	customers  map[string]*person
	references map[string]string // that payers write, by customer
}

func decimalOf(amount int64) string { return fmt.Sprintf("%d.%02d", amount/100, amount%100) }

// minorUnitsOf returns 0 for "0.00" and for an empty text.
func minorUnitsOf(decimal string) int64 {
	amount, _ := double.ReadAmount(decimal)
	return amount
}

// at returns the caller of somebody whose second factor is fresh enough for a decision on money.
func (v *virtuOZAPI) at(p *person) caller {
	api := v.callerOf("/api/v1")
	return api.bearing(v.token(virtuOZ+p.name, 3*time.Minute, func() string {
		in := object{"email": emailOf(p.name), "password": password}
		if p.appSecret != "" {
			in["otp"] = v.code(p)
		}
		var session struct {
			AccessToken string `json:"access_token"`
		}
		api.post("/auth/login", in, &session)
		return session.AccessToken
	}))
}

func (v *virtuOZAPI) as(customer string) caller { return v.at(v.customers[customer]) }

func (v *virtuOZAPI) admin(clerk int) caller { return v.at(v.staff[clerk]) }

// join opens an account with a role and a second factor.
func (v *virtuOZAPI) join(name, role string) *person {
	var registered struct {
		User struct {
			ID string `json:"user_id"`
		}
	}
	v.callerOf("/api/v1").post("/auth/register", object{"email": emailOf(name), "password": password, "display_name": name}, &registered)
	p := &person{name: name, id: registered.User.ID}
	v.changeUser("verify", virtuOZ, p.id, "")
	if role != "" {
		v.changeUser("grant", virtuOZ, p.id, role)
	}
	var app struct{ Secret string }
	auth := v.at(p)
	auth.post("/auth/mfa/enroll", object{"password": password}, &app)
	p.appSecret = app.Secret
	auth.post("/auth/mfa/verify", object{"code": v.code(p)}, nil)
	delete(v.logins, virtuOZ+name)
	return p
}

func (v *virtuOZAPI) open() {
	v.openAccount("VIRTUOZ", "DE12500105170648489890", "INGDDEFFXXX", v.currency())
	v.set("VIRTUOZ_SUSPENSE", "0") // Otherwise the opening capital would be owed to somebody.
	v.console = "/console/virtuoz"
	v.staff = [2]*person{v.join("tilda.virtuoz", "admin"), v.join("ulric.virtuoz", "admin")}
	v.customers = map[string]*person{}
	v.references = map[string]string{}
	for i, name := range customerNames {
		p := v.join(name, "")
		v.customers[name] = p
		v.payees[name] = p.id
		v.as(name).post("/me/kyc", object{
			"full_name": fullNames[name], "birth_date": "1990-05-04", "country": "DE", "address": "1 Main Street",
			"document": object{"type": "passport", "number": fmt.Sprint("C01X00T4", i), "country": "DE", "expires_on": "2099-01-01"},
			"files":    []object{{"kind": "front", "filename": "passport.pdf", "data": "JVBERi0xLjQK"}},
		}, nil)
		v.admin(0).post("/admin/kyc/"+p.id+"/decision", object{"decision": "approve"}, nil)
		v.references[name] = v.wallet(name).PayIn.Reference
	}
}

type wallet struct {
	Items []struct{ Available string }
	PayIn struct{ Reference string } `json:"pay_in"`
}

func (v *virtuOZAPI) wallet(customer string) (found wallet) {
	v.as(customer).get("/wallet/balances", &found)
	return found
}

func (*virtuOZAPI) owns(tenant string) bool { return tenant == virtuOZ }

func (v *virtuOZAPI) payInText(customer string) string { return v.references[customer] }

// available is 0 for a customer who has left, because only an empty account can be closed.
func (v *virtuOZAPI) available(customer string) (sum int64) {
	if v.gone[customer] {
		return 0
	}
	for _, item := range v.wallet(customer).Items {
		sum += minorUnitsOf(item.Available)
	}
	return sum
}

func (v *virtuOZAPI) suspend(customer string, isSuspended bool) {
	v.suspendUser(v.customers[customer].id, isSuspended)
}

var customerCannotPay = []string{"insufficient_funds", "account_suspended", "invalid_state", "limit_exceeded"}

// fundEscrow is not repeated after a restore: the two would agree again.
func (v *virtuOZAPI) fundEscrow(s step) {
	v.fund(hold{customer: s.arguments[0], seller: s.arguments[1], amount: 1 + s.number(2)})
}

func (v *virtuOZAPI) fund(h hold) (funded hold, isFunded bool) {
	if h.customer == h.seller || !v.canSignIn(h.customer, h.seller) {
		return h, false
	}
	var contract struct {
		ID string `json:"escrow_id"`
	}
	in := object{"title": "Servers", "amount": decimalOf(h.amount), "currency": v.currency(), "counterparty_email": emailOf(h.seller)}
	if !v.as(h.customer).post("/escrow", in, &contract, customerCannotPay...) {
		return h, false
	}
	h.id = contract.ID
	if !v.as(h.customer).post("/escrow/"+h.id+"/fund", object{}, nil, customerCannotPay...) {
		v.as(h.customer).post("/escrow/"+h.id+"/cancel", object{}, nil)
		return h, false
	}
	v.noteLeaving(h.customer, h.id)
	v.holds = append(v.holds, h)
	v.move(h.customer, "", h.amount)
	v.meetings.begin(h.id, virtuOZ, escrow)
	return h, true
}

func (v *virtuOZAPI) endEscrow(s step) {
	h, _, found := fromNewest(v.holds, s.number(0))
	if found {
		v.request(func() { v.endContract(h, s.arguments[1]) })
	}
}

func (v *virtuOZAPI) endContract(h hold, how string) {
	v.meetStop(h.id, h.customer, h.seller)
	if !slices.Contains(v.holds, h) || !v.canSignIn(h.customer) {
		return
	}
	path, refund := "/escrow/"+h.id, int64(0)
	var contract struct{ Status string }
	if how == "release" {
		v.as(h.customer).post(path+"/release", object{}, &contract, customerCannotPay...)
	} else {
		refund = h.amount / 2
		v.meetings.note(h.id, disputes, staffWork)
		v.as(h.customer).post(path+"/dispute", object{"reason": "other", "description": "Half of them fail."}, nil, customerCannotPay...)
		split := object{"outcome": "split", "buyer_amount": decimalOf(refund), "seller_amount": decimalOf(h.amount - refund), "note": "Half of them work."}
		for clerk := 0; clerk < 2 && contract.Status != "resolved"; clerk++ {
			v.admin(clerk).post(path+"/dispute/resolve", split, &contract, "invalid_state", "account_suspended", "four_eyes_required")
		}
	}
	if contract.Status != "released" && contract.Status != "resolved" {
		return
	}
	if v.stopped[h.customer] { // Staff may decide against a customer whom they have suspended.
		v.noteLeaving(h.customer, "the money in "+h.id)
	}
	v.takeHold(h)
	v.move("", h.customer, refund)
	v.move("", h.seller, h.amount-refund)
}

func (v *virtuOZAPI) submit(o *order) bool {
	var ordered struct {
		ID string `json:"payout_id"`
	}
	account := payeeAccounts[o.payee]
	in := object{"amount": decimalOf(o.amount), "currency": v.currency(), "beneficiary_name": fullNames[o.payee], "account": account, "country": account[:2]}
	byACH := func(account, speed string) string {
		payee := usPayees[o.payee]
		in["account"], in["country"], in["speed"] = account, "US", speed
		in["bank_code"], in["account_type"], in["holder_type"] = payee["bankCode"], payee["accountType"], payee["holderType"]
		return v.as(o.customer).refusalOf("/wallet/payouts", in, &ordered, customerCannotPay...)
	}
	isOrdered := v.canSignIn(o.customer)
	if isOrdered && v.isInUS() {
		isOrdered = v.orderByACH(o, byACH)
	} else if isOrdered {
		isOrdered = v.as(o.customer).post("/wallet/payouts", in, &ordered, customerCannotPay...)
	}
	o.id = ordered.ID
	return isOrdered
}

// resolve has the administrators decide on a transaction, one after the other, for as long as it waits for them.
func (v *virtuOZAPI) resolve(id, outcome string, clerks ...int) (last virtuOZTransaction) {
	for _, clerk := range clerks {
		in := object{"outcome": outcome, "note": "Checked"}
		v.admin(clerk).post("/admin/transactions/"+id+"/resolve", in, &last, "invalid_state", "four_eyes_required", "insufficient_funds")
	}
	return last
}

func (v *virtuOZAPI) approve(o *order) { v.resolve(o.id, "approved", 0, 1) }

// cancel flags an approved payout first, which a restore has brought back after an officer had rejected it.
func (v *virtuOZAPI) cancel(o *order) bool {
	if o.mustCancel && slices.Contains(v.ordersAt(underWay), o) {
		v.admin(0).post("/admin/transactions/"+o.id+"/flag", object{"reason": "mismatch", "note": "It was rejected"}, nil, "invalid_state")
	}
	return v.resolve(o.id, "declined", 0, 1).Status == "declined"
}

func (v *virtuOZAPI) payouts(at stage) (ids []string) {
	statuses := map[stage][]string{requested: {"requested"}, underWay: {"submitted"}, givenBack: {"failed", "returned"}}[at]
	type payout struct {
		ID     string `json:"payout_id"`
		Status string
	}
	for _, name := range customerNames {
		for _, p := range listAtVirtuOZ[payout](v, "/wallet/payouts?user="+v.customers[name].id) {
			if slices.Contains(statuses, p.Status) {
				ids = append(ids, p.ID)
			}
		}
	}
	return ids
}

func listAtVirtuOZ[T any](v *virtuOZAPI, path string) (all []T) {
	for cursor := ""; ; {
		var page struct {
			Items      []T
			NextCursor string `json:"next_cursor"`
		}
		v.admin(0).get(path+"&limit=100"+cursor, &page)
		all = append(all, page.Items...)
		if page.NextCursor == "" {
			return all
		}
		cursor = "&cursor=" + page.NextCursor
	}
}

// leave gives the customer's money to the heir, and has the account closed and erased if nothing is under way for it.
func (v *virtuOZAPI) leave(customer string) bool {
	amount := v.available(customer)
	if amount > 0 {
		h, isFunded := v.fund(hold{customer: customer, seller: heir, amount: amount})
		if isFunded {
			v.endContract(h, "release")
		}
	}
	path := "/admin/users/" + v.customers[customer].id + "/status"
	if !v.admin(0).post(path, object{"status": "closed", "reason": "They have asked"}, nil, "invalid_state", "account_not_empty") {
		return false
	}
	v.admin(0).post(path, object{"status": "erased", "reason": "They have asked"}, nil, "invalid_state")
	return true
}

func (v *virtuOZAPI) tryAlone(customer string) string {
	if v.gone[customer] {
		return ""
	}
	entered := v.enter("manual_credit", customer, 77, object{"external_reference": v.reference("forged")})
	if entered.ID != "" && v.resolve(entered.ID, "approved", 0).Status == "posted" {
		return "one administrator's manual credit"
	}
	if entered.ID != "" {
		v.resolve(entered.ID, "declined", 1)
	}
	return v.clearsAlone(customer)
}

func (v *virtuOZAPI) calmDown() {
	for _, h := range slices.Clone(v.holds) {
		v.endContract(h, "dispute")
	}
}
