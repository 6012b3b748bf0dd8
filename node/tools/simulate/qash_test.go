package simulate

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"strings"
	"time"
)

var qashTokens = [2]string{"7f3a9c1e5b8d2046e1c7a5930b6d4f28", "c41e8a07d95b3f62a0c8e17b4d93f5a6"}

// qashAPI has one partner for each customer, since a payer's money reaches the partner first. So a customer's money is
// that of the user and of the partner together. Each partner has a second user, whom the customer pays.
type qashAPI struct {
	clerks
	partners map[string]*partner
}

type partner struct {
	caller
	id, reference                string
	user, account, friendAccount string
}

func (q *qashAPI) admin(member int) caller {
	return q.callerOf("/api/v1/admin/qash", "X-Admin-Token", qashTokens[member])
}

func (q *qashAPI) open() {
	q.configure("QASH_ADMIN_TOKEN", "tilda:"+qashTokens[0]+",ulric:"+qashTokens[1])
	q.openAccount("QASH", "DE75512108001245126199", "SOGEDEFFXXX", "COP")
	q.hire("qash-operator")
	q.partners = map[string]*partner{}
	for i, name := range customerNames {
		var made struct {
			Data struct {
				Partner           struct{ ID string }
				APIKey, APISecret string
				PayIn             struct{ Reference string }
			}
		}
		q.admin(0).post("/partners", object{"name": fmt.Sprint("Partner ", i)}, &made)
		q.admin(0).post("/partners/"+made.Data.Partner.ID+"/keys", object{}, &made)
		q.callerOf("/api/v1", "X-Api-Key", made.Data.APIKey, "X-Api-Secret", made.Data.APISecret).post("/partner/key/replace", object{}, &made)
		p := &partner{id: made.Data.Partner.ID, caller: q.callerOf("/api/v1", "X-Api-Key", made.Data.APIKey, "X-Api-Secret", made.Data.APISecret)}
		p.get("/partner/settlement", &made)
		p.reference = made.Data.PayIn.Reference
		p.user, p.account = q.admit(p, name, fullNames[name])
		_, p.friendAccount = q.admit(p, name+".friend", "Fenwick Ardolay")
		q.partners[name] = p
		q.payees[name] = p.id
	}
}

// admit makes a verified user with an account in pesos.
func (q *qashAPI) admit(p *partner, name, fullName string) (user, account string) {
	var made struct {
		ID, InquiryID string
		Data          struct{ User struct{ ID string } }
	}
	p.post("/partner/users", object{"userType": "personal", "email": emailOf(name), "countryCode": "CO"}, &made)
	user = made.Data.User.ID
	first, last, _ := strings.Cut(fullName, " ")
	p.post("/partner/kyc", object{"userId": user, "firstName": first, "lastName": last, "email": emailOf(name)}, &made)
	q.admin(0).post("/kyc/"+made.InquiryID, object{"decision": "approve", "reason": "Seen in person"}, nil)
	q.asUser(p, name, user).post("/user/accounts", object{"description": "Pesos", "asset": "COP"}, &made)
	return user, made.ID
}

func (q *qashAPI) asUser(p *partner, name, user string) caller {
	return p.bearing(q.token(qash+name, 30*time.Minute, func() string {
		var issued struct{ AccessToken string }
		p.post("/partner/auth/token", object{"userId": user}, &issued)
		return issued.AccessToken
	}))
}

func (q *qashAPI) as(customer string) caller {
	p := q.partners[customer]
	return q.asUser(p, customer, p.user)
}

func (q *qashAPI) owns(tenant string) bool {
	for _, p := range q.partners {
		if p.id == tenant {
			return true
		}
	}
	return tenant == qash
}

func (q *qashAPI) payInText(customer string) string { return q.partners[customer].reference }

// settlementOf is the money of a customer's partner.
func (q *qashAPI) settlementOf(customer string) (sum int64) {
	var settlement struct {
		Data struct{ Balances []struct{ Balance int64 } }
	}
	q.partners[customer].get("/partner/settlement", &settlement)
	for _, b := range settlement.Data.Balances {
		sum += b.Balance
	}
	return sum
}

func (q *qashAPI) available(customer string) int64 {
	sum := q.settlementOf(customer)
	var accounts struct{ Items []struct{ Balance int64 } }
	q.as(customer).get("/user/balance", &accounts)
	for _, b := range accounts.Items {
		sum += b.Balance
	}
	return sum
}

func (q *qashAPI) suspend(customer string, isSuspended bool) {
	status := "active"
	if isSuspended {
		status = "suspended"
	}
	q.admin(0).attempt(http.MethodPut, "/users/"+q.partners[customer].user+"/status", object{"status": status, "reason": "As the story says"}, nil)
}

var userCannotPay = []string{"Insufficient", "User account is suspended"}

// topUp moves money from the partner to the user.
func (q *qashAPI) topUp(customer string, amount int64) {
	in := object{"toAccountId": q.partners[customer].account, "amount": amount, "currency": "COP", "provider": "bank", "description": "Top-up"}
	q.as(customer).post("/user/deposit", in, nil, userCannotPay...)
}

func (q *qashAPI) transfer(from, _ string, amount int64, p *payment) bool {
	q.topUp(from, amount)
	in := object{"toAccountId": q.partners[from].friendAccount, "amount": amount, "description": p.text}
	if !q.as(from).post("/user/transfer", in, nil, userCannotPay...) {
		return false
	}
	q.move(from, "", amount)
	return true
}

// uuidOf returns the same UUID for the same text.
func uuidOf(text string) string {
	digits := fmt.Sprintf("%x", sha256.Sum256([]byte(text)))
	return digits[:8] + "-" + digits[8:12] + "-4" + digits[13:16] + "-8" + digits[17:20] + "-" + digits[20:32]
}

func (q *qashAPI) submit(o *order) bool {
	if !q.canSignIn(o.customer) {
		return false
	}
	q.topUp(o.customer, o.amount)
	number := strings.Map(onlyDigits, payeeAccounts[o.payee][4:18])
	destination := object{
		"accountNumber": number, "accountType": "H", "bankNumber": "007", "bankBic": "COLOCOBM", "ownerName": fullNames[o.payee],
		"ownerDocumentType": "CC", "ownerDocumentNumber": "1020304050", "ownerAddress": object{"town": "Bogota", "country": "CO"},
	}
	var ordered struct{ PaymentID string }
	in := object{"transactionId": uuidOf(o.reference), "amount": o.amount, "asset": "COP", "destination": destination}
	isOrdered := q.as(o.customer).post("/user/payout", in, &ordered, userCannotPay...)
	o.id = ordered.PaymentID
	return isOrdered
}

func onlyDigits(r rune) rune {
	if r < '0' || r > '9' {
		return -1
	}
	return r
}

// approve has nothing to do, because no payout of Qash waits for an approval.
func (*qashAPI) approve(*order) {}

// enter asks for a manual entry, and reports whether the other member of staff has approved it.
func (q *qashAPI) enter(entry object, approver int, refusals ...string) bool {
	var asked struct {
		Data struct{ Entry struct{ ID string } }
	}
	if !q.admin(0).post("/entries", entry, &asked, refusals...) {
		return false
	}
	decision := "/entries/" + asked.Data.Entry.ID + "/decision"
	if q.admin(approver).post(decision, object{"approve": true}, nil, refusals...) {
		return true
	}
	q.admin(1).post(decision, object{"approve": false}, nil)
	return false
}

// cancel is a manual entry, which staff make only for a payout that is in no file.
func (q *qashAPI) cancel(o *order) bool {
	return !o.isSent && q.enter(object{"type": "PAYOUT_RETURNED", "paymentId": o.id, "bankReference": "cancel-" + o.reference}, 1, "Payout", "payout")
}

func (q *qashAPI) payouts(at stage) (ids []string) {
	status, isListed := map[stage]string{underWay: "PENDING", givenBack: "FAILED"}[at]
	for cursor := ""; isListed; {
		var page struct {
			Data struct {
				Payouts    []struct{ PaymentID string }
				NextCursor string
			}
		}
		q.admin(0).get("/payouts?limit=100&status="+status+cursor, &page)
		for _, p := range page.Data.Payouts {
			ids = append(ids, p.PaymentID)
		}
		isListed = page.Data.NextCursor != ""
		cursor = "&cursor=" + page.Data.NextCursor
	}
	return ids
}

func (q *qashAPI) tryAlone(customer string) string {
	entry := object{"type": "FUNDING", "partnerId": q.partners[customer].id, "amount": 77, "asset": "COP", "bankReference": q.reference("forged")}
	if q.enter(entry, 0, "person") {
		return "one operator's manual entry"
	}
	return q.clearsAlone(customer)
}
