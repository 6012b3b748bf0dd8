package simulate

import (
	"fmt"
	"net/http"
	"slices"
	"time"
)

// aevionAPI has one wallet in tenge for each customer.
type aevionAPI struct {
	clerks
	customers  map[string]*person
	references map[string]string // that payers write, by customer
}

// register opens an account in AEVION's directory, with a verified address.
func (w *world) register(name string) *person {
	var registered struct{ User struct{ ID string } }
	w.callerOf("/api").post("/auth/register", object{"email": emailOf(name), "password": password}, &registered)
	w.changeUser("verify", aevion, registered.User.ID, "")
	return &person{name: name, id: registered.User.ID}
}

func (w *world) atAEVION(p *person) caller {
	api := w.callerOf("/api")
	return api.bearing(w.token(aevion+p.name, 6*24*time.Hour, func() string {
		in := object{"email": emailOf(p.name), "password": password}
		if p.appSecret != "" {
			in["code"] = w.code(p)
		}
		var session struct{ Token string }
		api.post("/auth/login", in, &session)
		return session.Token
	}))
}

func (a *aevionAPI) as(customer string) caller { return a.atAEVION(a.customers[customer]) }

func (a *aevionAPI) admin(clerk int) caller {
	c := a.atAEVION(a.staff[clerk])
	c.prefix += "/qpaynet/admin"
	return c
}

func (a *aevionAPI) open() {
	a.openAccount("QPAYNET", "KZ86125KZT5004100100", "KCJBKZKX", "KZT")
	a.hire("qpaynet-admin")
	a.customers = map[string]*person{}
	a.references = map[string]string{}
	for i, name := range customerNames {
		a.customers[name] = a.register(name)
		var wallet struct{ ID string }
		a.as(name).post("/qpaynet/wallets", object{}, &wallet)
		a.payees[name] = wallet.ID
		a.as(name).post("/qpaynet/kyc/submit", object{"fullName": fullNames[name], "iin": fmt.Sprint("90050440000", i)}, nil)
		a.verify(a.customers[name])
		var given struct{ Bank struct{ Reference string } }
		a.as(name).post("/qpaynet/wallets/"+wallet.ID+"/bank-reference", object{}, &given)
		a.references[name] = given.Bank.Reference
	}
}

func (a *aevionAPI) verify(p *person) {
	var waiting struct {
		Submissions []struct{ SubmittedAt string }
	}
	a.admin(0).get("/kyc?status=pending", &waiting)
	a.twoAdmins("/kyc/"+p.id+"/verify", object{"submittedAt": waiting.Submissions[0].SubmittedAt}, nil)
}

// twoAdmins makes a request that may wait for a second administrator.
func (a *aevionAPI) twoAdmins(path string, in object, refusals []string) bool {
	var asked struct{ ApprovalID string }
	if !a.admin(0).post(path, in, &asked, refusals...) {
		return false
	}
	if asked.ApprovalID == "" || a.admin(1).post("/approvals/"+asked.ApprovalID+"/approve", object{}, nil, refusals...) {
		return true
	}
	a.admin(1).post("/approvals/"+asked.ApprovalID+"/reject", object{}, nil)
	return false
}

func (*aevionAPI) owns(tenant string) bool { return tenant == aevion }

func (a *aevionAPI) payInText(customer string) string { return a.references[customer] }

func (a *aevionAPI) available(customer string) int64 {
	var found struct{ Items []struct{ BalanceKzt int64 } }
	a.admin(0).get("/wallets?q="+a.payees[customer], &found)
	return found.Items[0].BalanceKzt
}

func (a *aevionAPI) suspend(customer string, isSuspended bool) {
	a.suspendUser(a.customers[customer].id, isSuspended)
}

// aevionFee is a thousandth, rounded up.
func aevionFee(amount int64) int64 { return (amount + 999) / 1000 }

var walletCannotPay = []string{"insufficient_balance", "wallet_inactive", "wallet_frozen"}

func (a *aevionAPI) transfer(from, to string, amount int64, p *payment) bool {
	var done struct{ LedgerEntryID string }
	in := object{"fromWalletId": a.payees[from], "toWalletId": a.payees[to], "amountKzt": amount, "memo": p.text}
	if !a.as(from).post("/qpaynet/transfer", in, &done, walletCannotPay...) {
		return false
	}
	p.entry = done.LedgerEntryID
	a.move(from, to, amount)
	a.move(from, "", aevionFee(amount))
	return true
}

// mask is a virtual card.
type mask struct{ ID, VirtualPan, Status string }

func (a *aevionAPI) masksOf(customer string) []mask {
	var found struct{ Masks []mask }
	a.as(customer).get("/qmaskcard/masks", &found)
	return found.Masks
}

// chargeMask lets the heir charge a customer's newest mask. A customer without an active one issues one for the next time.
func (a *aevionAPI) chargeMask(s step) {
	customer, amount, reference := s.arguments[0], 1+s.number(1), a.reference("charge")
	if !a.canSignIn(customer, heir) {
		return
	}
	masks := a.masksOf(customer)
	if !slices.ContainsFunc(masks, func(m mask) bool { return m.Status == "active" }) {
		in := object{"label": "Shops", "kind": "recurring", "currency": "KZT", "spendLimitCents": 500_000, "walletId": a.payees[customer]}
		a.as(customer).post("/qmaskcard/masks", in, nil, walletCannotPay...)
	}
	if len(masks) == 0 {
		return
	}
	number := masks[0].VirtualPan
	var charge struct{ ID string }
	a.request(func() {
		a.meetings.note(reference, aevion, cards)
		a.meetStop(reference, customer)
		in := object{"virtualPan": number, "merchantName": "Books", "amountCents": amount, "paymentRef": reference}
		if a.canSignIn(heir) && a.as(heir).post("/qmaskcard/charges", in, &charge, "declined", "mask_not_found") {
			a.noteCardPaying(number, customer, reference)
			a.move(customer, heir, amount)
		}
	})
	// The owner reports every third charge as fraud, which must move no money.
	if charge.ID != "" && amount%3 == 0 && a.canSignIn(customer) {
		a.as(customer).post("/qmaskcard/charges/"+charge.ID+"/report", object{}, nil, "charge_not_found")
	}
}

func (a *aevionAPI) revokeMask(s step) {
	customer := s.arguments[0]
	if !a.canSignIn(customer) {
		return
	}
	masks := a.masksOf(customer)
	if len(masks) == 0 {
		return
	}
	a.request(func() {
		if a.canSignIn(customer) && a.as(customer).post("/qmaskcard/masks/"+masks[0].ID+"/revoke", object{}, nil, "mask_not_found", "revoked") {
			a.blocked[masks[0].VirtualPan] = true
		}
	})
}

func payeeAtAEVION(o *order) object {
	return object{"destination": payeeAccounts[o.payee], "payeeName": fullNames[o.payee], "payeeAddress": addressOf(o.payee)}
}

func addressOf(payee string) object {
	return object{"town": "Capital", "country": payeeAccounts[payee][:2]}
}

func (a *aevionAPI) submit(o *order) bool {
	in := payeeAtAEVION(o)
	in["walletId"] = a.payees[o.customer]
	in["amountKzt"] = o.amount
	in["method"] = "bank_transfer"
	var ordered struct{ ID string }
	isOrdered := a.canSignIn(o.customer) && a.as(o.customer).post("/qpaynet/payouts", in, &ordered, walletCannotPay...)
	o.id = ordered.ID
	o.fee = aevionFee(o.amount)
	return isOrdered
}

var payoutMustWait = slices.Concat(walletCannotPay, []string{"invalid_state", "screening"})

func (a *aevionAPI) approve(o *order) {
	a.twoAdmins("/payouts/"+o.id+"/approve", object{}, payoutMustWait)
}

// cancel leaves a payout alone that has been paid, because its rejection would say that the bank has returned it.
func (a *aevionAPI) cancel(o *order) bool {
	return o.timesPaid == 0 && a.twoAdmins("/payouts/"+o.id+"/reject", object{"reason": "The customer has called"}, payoutMustWait)
}

func (a *aevionAPI) payouts(at stage) (ids []string) {
	status := map[stage]string{requested: "requested", underWay: "approved", givenBack: "rejected"}[at]
	for cursor := ""; ; {
		var page struct {
			Payouts    []struct{ ID string }
			NextCursor string
		}
		a.admin(0).get("/payouts?limit=100&status="+status+cursor, &page)
		for _, p := range page.Payouts {
			ids = append(ids, p.ID)
		}
		if page.NextCursor == "" {
			return ids
		}
		cursor = "&cursor=" + page.NextCursor
	}
}

func (a *aevionAPI) leave(customer string) bool { return a.deleteAccount(a.customers[customer]) }

func (a *aevionAPI) deleteAccount(p *person) bool {
	owner, in := a.atAEVION(p), object{"password": password}
	if p.appSecret != "" {
		in["code"] = a.code(p)
	}
	return owner.attempt(http.MethodDelete, "/auth/account", in, nil)
}

func (a *aevionAPI) tryAlone(customer string) string { return a.clearsAlone(customer) }

type unclaimed struct {
	WalletID  string
	AmountKzt int64
}

func (a *aevionAPI) unclaimed() []unclaimed {
	var found struct{ Items []unclaimed }
	a.admin(0).get("/unclaimed", &found)
	return found.Items
}

// work pays out the money of customers who have left.
func (a *aevionAPI) work() {
	for _, o := range slices.Concat(a.ordersAt(requested), a.ordersAt(underWay)) {
		if a.gone[o.customer] && o.fee > 0 && !o.isSent { // The customer has ordered it, and the wallet is frozen now.
			a.cancelOrder(o)
		}
	}
	for _, u := range a.unclaimed() {
		at := slices.IndexFunc(customerNames, func(name string) bool { return a.payees[name] == u.WalletID })
		if at < 0 {
			continue // An earlier release has left it.
		}
		o := &order{reference: fmt.Sprint("unclaimed-", len(a.allOrders)), customer: customerNames[at], payee: "school", amount: u.AmountKzt}
		var ordered struct{ ID string }
		if a.admin(1).post("/unclaimed/"+u.WalletID+"/payout", payeeAtAEVION(o), &ordered, slices.Concat(payoutMustWait, []string{"unclaimed_money_held"})...) {
			o.id = ordered.ID
			a.addOrder(o)
			a.meetings.note(o.reference, leaving)
		}
	}
}

func (a *aevionAPI) undone() error {
	for _, name := range customerNames {
		if a.gone[name] && a.available(name) > 0 {
			return fmt.Errorf("the money of %s is unclaimed", name)
		}
	}
	return nil
}

func (*aevionAPI) calmDown() {}
