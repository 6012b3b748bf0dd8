package simulate

import (
	"crypto/rsa"
	"crypto/x509"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/http/vaultspay/session"
	"coffer/node/command/operator"
)

// credential is one of an app's logins.
type credential struct {
	ClientID, ClientSecret string
	// successor is set for a credential that staff have seen. It is zero until the credential is replaced.
	successor *credential
}

// vaultsPayAPI is the first app. It gives each customer an account in dirhams, and a plastic card.
type vaultsPayAPI struct {
	clerks
	door                   caller
	first                  credential // issues the others
	app, treasury, reading credential
	ownAccount             int64
	holders                map[string]*holder
	contacts               map[string]int64 // by payee
	transfers              map[string]string
	revealed               map[int64]card // by id
	settled                int64          // what the card network has taken from the bank account
}

type holder struct {
	user, account int64
	accountNumber string
}

// data is the envelope of an answer.
type data[T any] struct{ Data T }

// made is what the simulation reads of any answer.
type made = data[struct {
	ID, CardID                                 int64
	Status                                     any
	AccountNumber, PAN, Expiry                 string
	TransactionID, GatewayRefID, DeclineReason string
}]

// as returns a caller whose paths begin with the area, as in /pcs/api/v1/cards.
func (v *vaultsPayAPI) as(who credential) caller {
	return v.door.bearing(v.token(vaultsPay+who.ClientID, 10*time.Minute, func() string {
		var session data[struct{ AccessToken string }]
		v.door.post("/as/api/v1/saas-login", v.replaced(who).body(), &session)
		return session.Data.AccessToken
	}))
}

func (c credential) body() object {
	return object{"clientId": c.ClientID, "clientSecret": c.ClientSecret}
}

// replaced returns the credential to log in with. It tries the replacement at each login, because version 6 has none, and a
// restore may have forgotten it.
func (v *vaultsPayAPI) replaced(who credential) credential {
	if who.successor == nil || v.isUnfinalized && v.restores == 0 {
		return who
	}
	var own data[credential]
	if v.door.post("/as/api/v1/replace-credential", who.body(), &own, "ALREADY_REPLACED") {
		*who.successor = own.Data
	}
	return *who.successor
}

// post is a call of the app. The path lacks /api/v1, as in pcs/cards.
func (v *vaultsPayAPI) post(path string, in object, refusals ...string) (answer made, isDone bool) {
	isDone = v.as(v.app).post(fullPath(path), in, &answer, refusals...)
	return answer, isDone
}

func fullPath(path string) string {
	area, rest, _ := strings.Cut(path, "/")
	return "/" + area + "/api/v1/" + rest
}

func (v *vaultsPayAPI) open() {
	v.first = credential{ClientID: "first", ClientSecret: "the-secret-of-the-first-app-of-the-year"}
	v.configure("VAULTSPAY_CLIENT_ID", v.first.ClientID, "VAULTSPAY_CLIENT_SECRET", v.first.ClientSecret)
	v.openAccount("VAULTSPAY", "AE070331234567890123456", "BOMLAEAD", "AED")
	v.set("VAULTSPAY_BINS", "MASTERCARD=11111100")
	v.set("VAULTSPAY_TIERS", `[{"id":1,"title":"Four months","expiryPeriod":4,"enableAutoRenewalCard":true}]`)
	v.hire("vaultspay-staff")
	v.agreeOnKey()
	v.app = v.newCredential("read", "issuing", "transfer", "reveal", "cardpage", "fulfilment", "kyc", "network", "admin")
	v.treasury = v.newCredential("read", "transfer", "treasury")
	v.reading = v.newCredential("read")
	own, _ := v.post("be/accounts", object{"currencyCode": "AED", "accountType": "DIGITAL"})
	v.ownAccount = own.Data.ID
	v.holders = map[string]*holder{}
	v.revealed = map[int64]card{}
	v.transfers = map[string]string{}
	for i, name := range customerNames {
		v.admit(name, fmt.Sprint("AB12345", i))
		v.issueCard(name)
	}
	v.contacts = map[string]int64{}
	for _, name := range payeeNames {
		contact, _ := v.post("be/direct-payment-contact", object{
			"title": name, "accountTitle": fullNames[name], "iban": payeeAccounts[name], "swiftCode": "BANK" + payeeAccounts[name][:2] + "FF", "address": addressOf(name),
		})
		v.contacts[name] = contact.Data.ID
	}
}

func (v *vaultsPayAPI) agreeOnKey() {
	var published data[struct{ PublicKey []byte }]
	v.callerOf("").get("/as/api/v1/encryption-key", &published)
	public, err := x509.ParsePKIXPublicKey(published.Data.PublicKey)
	v.must(err)
	key := &session.Key{1}
	wrapped, err := key.Wrap(public.(*rsa.PublicKey))
	v.must(err)
	v.door = v.callerOf("", "X-Device-Os", "SAAS", "X-Device-Id", "17", "X-Auth-Signature", wrapped)
	v.door.key = key
}

func (v *vaultsPayAPI) newCredential(scopes ...string) credential {
	var issued data[credential]
	in := object{"name": strings.Join(scopes, " "), "scopes": scopes}
	if !v.as(v.first).post("/as/api/v1/credentials", in, &issued, awaitsStaff) {
		v.approveRequest("Allow the key")
		v.as(v.first).post("/as/api/v1/credentials", in, &issued)
	}
	if slices.Contains(scopes, "transfer") {
		issued.Data.successor = new(credential)
		v.replaced(issued.Data)
	}
	return issued.Data
}

// awaitsStaff is in the refusal of a request that staff must approve, as at guard level 6.
const awaitsStaff = "approvalId"

// approveRequest has a clerk approve what a credential has just asked for.
func (v *vaultsPayAPI) approveRequest(button string) {
	shown := v.browserOf(1).open(v.console + "/waiting?kind=second-approvals")
	if outcome := shown.press(button); outcome == nil || !outcome.isGood() {
		v.fail(manualWorks, "staff cannot press %q: %s", button, shown)
	}
}

// admit makes a verified user with an account.
func (v *vaultsPayAPI) admit(name, passport string) {
	first, last, _ := strings.Cut(fullNames[name], " ")
	user, _ := v.post("as/users", object{"firstName": first, "lastName": last, "status": "ACTIVE", "email": emailOf(name)})
	id := user.Data.ID
	v.post("us/kyc/personal", object{
		"userId": id, "firstName": first, "lastName": last, "dob": "1990-05-04", "gender": "FEMALE", "nationality": "PAK", "countryOfResidence": "PAK",
	})
	v.post("us/kyc/addresses", object{"userId": id, "type": "MAILING", "countryId": 167, "stateId": 3169, "cityId": 85475, "addressLine1": "1 Main Street"})
	v.post("us/kyc/identification", object{"userId": id, "documents": []object{{
		"type": "PASSPORT", "number": passport, "issuingCountry": "PAK", "expiryDate": "2099-01-01",
		"front": object{"fileName": "passport.pdf", "mimeType": "application/pdf", "content": "JVBERi0xLjQK"},
	}}})
	v.post(fmt.Sprint("us/kyc-review/", id), object{"status": "VERIFIED"})
	account, _ := v.post("be/accounts", object{"userId": id, "currencyCode": "AED", "accountType": "DIGITAL"})
	v.holders[name] = &holder{user: id, account: account.Data.ID, accountNumber: account.Data.AccountNumber}
	v.payees[name] = account.Data.AccountNumber
}

// owns takes every tenant that no other API has, because the node does not tell an app the id of its tenant.
func (v *vaultsPayAPI) owns(id string) bool {
	others := those(v.tenants, func(t *tenant) bool { return t.name != vaultsPay && t.api.owns(id) })
	return len(others) == 0
}

func (v *vaultsPayAPI) payInText(customer string) string { return v.holders[customer].accountNumber }

func (v *vaultsPayAPI) available(customer string) int64 {
	var account data[struct{ Balance int64 }]
	v.as(v.app).get(fmt.Sprint("/be/api/v1/accounts/", v.holders[customer].account), &account)
	return account.Data.Balance
}

func (v *vaultsPayAPI) suspend(customer string, isSuspended bool) {
	v.suspendUser(fmt.Sprint(v.holders[customer].user), isSuspended)
}

var accountCannotPay = []string{"INSUFFICIENT", "ACCOUNT_NOT_ACTIVE", "USER_NOT_ACTIVE", "LIMIT_EXCEEDED"}

func (v *vaultsPayAPI) transferOrder(from string, amount int64, text string) object {
	return object{"senderAccountId": v.holders[from].account, "amount": amount, "purpose": "PERSONAL", "description": text}
}

func (v *vaultsPayAPI) transfer(from, to string, amount int64, p *payment) bool {
	in := v.transferOrder(from, amount, p.text)
	in["receiverAccountId"] = v.holders[to].account
	_, isDone := v.post("tc/direct-transfer", in, accountCannotPay...)
	if isDone {
		v.move(from, to, amount)
	}
	return isDone
}

func (v *vaultsPayAPI) submit(o *order) bool {
	if v.gone[o.customer] {
		return false
	}
	in := v.transferOrder(o.customer, o.amount, "Rent")
	in["paymentContactId"] = v.contacts[o.payee]
	ordered, isOrdered := v.post("tc/direct-transfer", in, accountCannotPay...)
	o.id = ordered.Data.GatewayRefID
	v.transfers[ordered.Data.TransactionID] = o.id
	return isOrdered
}

// approve has nothing to do, because no transfer of VaultsPay waits for an approval.
func (*vaultsPayAPI) approve(*order) {}

// cancel is an operator's CSV of outcomes, because the API has no route for it.
func (v *vaultsPayAPI) cancel(o *order) bool {
	if o.isSent {
		return false
	}
	path := v.outcomeOf(o)
	err := v.together(func(by *operator.Operator) error {
		_, err := by.ImportFile(v.ctx, v.name, path)
		return err
	})
	if !isRefusedAs(err, "invalid_state_transition") {
		v.must(err)
	}
	return err == nil
}

func (v *vaultsPayAPI) payouts(at stage) (ids []string) {
	status, isListed := map[stage]string{underWay: "PENDING", givenBack: "REVERSED"}[at]
	for number := 1; isListed; number++ {
		var page data[[]struct{ TransactionID string }]
		v.as(v.app).get(fmt.Sprintf("/tme/api/v1/transactions?transactionType=Transfer&status=%s&perPage=100&page=%d", status, number), &page)
		for _, t := range page.Data {
			id, isKnown := v.transfers[t.TransactionID]
			if isKnown || !v.isWindingUp { // The list does not tell the id of a payout that clerks have ordered.
				ids = append(ids, id)
			}
		}
		isListed = len(page.Data) == 100
	}
	return ids
}

func (v *vaultsPayAPI) leave(customer string) bool {
	return v.as(v.app).attempt(http.MethodDelete, fmt.Sprint("/as/api/v1/users/", v.holders[customer].user), nil, nil, "INVALID_STATE")
}

func (v *vaultsPayAPI) tryAlone(customer string) string {
	in := v.transferOrder(heir, 777, "Forged")
	in["receiverAccountId"] = v.holders[customer].account
	if v.as(v.reading).call(http.MethodPost, "/tc/api/v1/direct-transfer", in, nil).isGood() {
		return "a transfer with a reading credential"
	}
	return v.clearsAlone(customer)
}

// work moves the money of customers who have left to the app's own account.
func (v *vaultsPayAPI) work() {
	for _, name := range those(customerNames, func(name string) bool { return v.gone[name] }) {
		amount := v.available(name)
		in := v.transferOrder(name, amount, "Unclaimed")
		in["receiverAccountId"] = v.ownAccount
		if amount > 0 && v.as(v.treasury).post("/tc/api/v1/direct-transfer", in, nil, accountCannotPay...) {
			v.noteLeaving(name, "unclaimed money")
			v.move(name, "", amount)
		}
	}
}

func (v *vaultsPayAPI) undone() error {
	for _, w := range v.waiting() {
		if w.Reason == "unclaimed" {
			return fmt.Errorf("%d is unclaimed in %s", w.Amount, w.ID)
		}
	}
	return nil
}
