package contract

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/screener"
	"coffer/store"
)

// walkStopped reaches the refusals that only screening leads to, on the APIs where they are not those of a frozen wallet.
func walkStopped(t *testing.T, c *apiContract) {
	const bank = "Example LLP;KZ86125KZT5004100100;KCJBKZKX"
	stoppedAtQash(bareRoad(t, c, startAPI(t, nil)))
	stoppedAtVirtuOZ(bareRoad(t, c, startAPI(t, map[string]string{"VIRTUOZ_OPENING_BALANCE": "USD:1000,BTC:1"})))
	stoppedAtAEVION(bareRoad(t, c, startAPI(t, nil)))
	recallAtAEVION(bareRoad(t, c, startAPI(t, map[string]string{"QPAYNET_BANK_ACCOUNT": bank})))
	heldLineAtAEVION(bareRoad(t, c, startAPI(t, map[string]string{"QPAYNET_BANK_ACCOUNT": bank})))
}

// stop puts a subject under review with a hit, after the first list if there is none.
func (r *apiRoad) stop(ref screening.Ref) {
	r.t.Helper()
	own := list.File{Name: "own.csv", Content: []byte("id,type,name,birth,identifier\n1,person,Temur Vorlane,,\n")}
	s := screener.Screener{Reader: r.node, Personal: r.node.Personal()}
	if _, err := s.Import(r.t.Context(), r.node, screener.Import{Origin: fsm.Origin{Actor: ledgerOperator}, Files: []list.File{own}, List: "own"}); err != nil {
		r.t.Fatal(err)
	}
	hit := screening.Check{Ref: ref, Findings: []screening.Finding{{Pair: string(ref.ID), Stops: true}}}
	var basis screening.Basis
	look(r.t, r.node, func(v *store.View) {
		subject, _ := screening.SubjectOf(v, ref.ID)
		hit.Asked = subject.Asked
		basis = screening.BasisOf(v, 1)
	})
	submit(r.t, r.node, fsm.Actor{Kind: fsm.Node, ID: "node-1"}, screening.RecordChecks, screening.Checks{Basis: basis, Checks: []screening.Check{hit}})
}

func (r *apiRoad) stopCustomer(tenant, id string) {
	r.t.Helper()
	r.stop(screening.Ref{ID: store.ID(id), Kind: screening.Customer, Tenant: tenant, Owner: store.ID(id)})
}

var namesScreening = regexp.MustCompile(`(?i)cas_|screen|sanction`)

// wantUsualRefusal fails for an answer that lacks some words, or says more than they do.
func wantUsualRefusal(t *testing.T, answer, words string) {
	t.Helper()
	if !strings.Contains(answer, words) || namesScreening.MatchString(answer) {
		t.Errorf("got %s, want %s", answer, words)
	}
}

func stoppedAtQash(r *apiRoad) {
	ann := callQash(r.t, r.node, "ann")
	ann.contract = r.contract
	first, second := ann.open("COP"), ann.open("COP")
	deposit := firstMember(ann.must("POST user/deposit", depositBody(first, 1000, "")), "id")
	r.stop(screening.Ref{ID: store.ID(ann.Vars["partner"]), Kind: screening.Partner, Tenant: ann.Vars["partner"]})
	for call, body := range map[string]string{
		"user/deposit":  depositBody(first, 1, ""),
		"user/transfer": fmt.Sprintf(`{"fromAccountId":%q,"toAccountId":%q,"amount":1,"description":"Rent"}`, first, second),
		"user/payout":   payoutBody(1, "00123456789"),

		"partner/deposits/" + deposit + "/reverse": `{"reason":"wrong"}`,
	} {
		answer, _ := ann.do("POST "+call, "", body)
		wantUsualRefusal(r.t, string(answer.body), "User account is suspended")
	}
}

func stoppedAtVirtuOZ(r *apiRoad) {
	post := func(name, path, body string, status int) string {
		r.t.Helper()
		return postOnRoad(r, virtuoz, name, "/api/v1/"+path, body, status)
	}
	ann := r.user(virtuoz, "ann2fa").Vars["ann2fa"]
	r.user(virtuoz, "bob")
	post("ann2fa", "me/kyc", `{"full_name":"Ann Example","birth_date":"1990-05-04","country":"DE","address":"1 Main Street",`+
		`"document":{"type":"passport","number":"C01X00T47","country":"DE","expires_on":"2099-01-01"},`+
		`"files":[{"kind":"front","filename":"passport.pdf","data":"JVBERi0xLjcgcGFzc3BvcnQ="}]}`, http.StatusCreated)
	post("compliance2fa", "admin/kyc/"+ann+"/decision", `{"decision":"approve"}`, http.StatusOK)
	contract := func() string {
		made := post("ann2fa", "escrow", `{"title":"Racks","amount":"2.00","currency":"USD","counterparty_email":"bob@example.org"}`, http.StatusCreated)
		return "escrow/" + firstMember(made, "escrow_id")
	}
	created, funded := contract(), contract()
	post("ann2fa", funded+"/fund", `{}`, http.StatusOK)
	r.user(virtuoz, "operator2fa")
	r.stopCustomer(virtuoz, ann)

	for path, body := range map[string]string{
		created + "/fund":           `{}`,
		funded + "/release":         `{}`,
		funded + "/dispute/resolve": `{"outcome":"release_to_seller"}`,

		"wallet/payouts":                      `{"amount":"10","currency":"USD","beneficiary_name":"Ann Example","account":"DE89370400440532013000","country":"DE"}`,
		"platform/crypto/withdrawals/request": `{"asset":"BTC","network":"bitcoin","amount":"0.001","to_address":"bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"}`,
	} {
		wantUsualRefusal(r.t, post("ann2fa", path, body, http.StatusForbidden), "account_suspended")
	}
	debit := `{"type":"manual_debit","user_id":"` + ann + `","amount":"1","currency":"USD","external_reference":"W-1","description":"By hand"}`
	wantUsualRefusal(r.t, post("operator2fa", "admin/transactions", debit, http.StatusForbidden), "account_suspended")
}

func (r *apiRoad) postToQPayNet(name, path, body string, status int) string {
	r.t.Helper()
	return postOnRoad(r, identity.AEVION, name, "/api/qpaynet/"+path, body, status)
}

// stoppedAtAEVION has an administrator try to reject a held payout, and to pay out what a stopped customer has left behind.
func stoppedAtAEVION(r *apiRoad) {
	requests := func(name string) (wallet, payout string) {
		wallet = firstMember(r.postToQPayNet(name, "wallets", `{}`, http.StatusCreated), "id")
		r.postToQPayNet(name, "deposit", `{"walletId":"`+wallet+`","amountKzt":1001}`, http.StatusOK)
		order := `{"walletId":"` + wallet + `","amountKzt":1000,"method":"card","destination":"4400 4301 2345 6789"}`
		return wallet, firstMember(r.postToQPayNet(name, "payouts", order, http.StatusCreated), "id")
	}
	closed, returned := requests("ann")
	r.postToQPayNet("admin", "admin/payouts/"+returned+"/approve", `{}`, http.StatusOK)
	r.postToQPayNet("admin", "admin/payouts/"+returned+"/mark-paid", `{"externalRef":"bank-1"}`, http.StatusOK)
	r.postToQPayNet("ann", "wallets/"+closed+"/close", `{}`, http.StatusOK)
	r.postToQPayNet("admin", "admin/payouts/"+returned+"/reject", `{"reason":"The card is closed"}`, http.StatusOK)
	_, held := requests("bob")
	r.stopCustomer(identity.AEVION, r.user(identity.AEVION, "ann").Vars["ann"])
	r.stop(screening.Ref{ID: store.ID(held), Kind: screening.Payout, Tenant: identity.AEVION})

	for path, body := range map[string]string{
		"admin/payouts/" + held + "/reject":     `{"reason":"Not wanted"}`,
		"admin/unclaimed/" + closed + "/payout": `{"destination":"KZ86125KZT5004100100","payeeName":"Ann Example"}`,
	} {
		wantUsualRefusal(r.t, r.postToQPayNet("admin", path, body, http.StatusBadRequest), "wallet_inactive")
	}
}

func heldLineAtAEVION(r *apiRoad) {
	wallet := firstMember(r.postToQPayNet("ann", "wallets", `{}`, http.StatusCreated), "id")
	checkout := firstMember(r.postToQPayNet("ann", "deposit/checkout", `{"walletId":"`+wallet+`","amountKzt":500000}`, http.StatusOK), "id")
	r.user(identity.AEVION, "admin")
	submit(r.t, r.node, ledgerOperator, payment.CreditReceipts, payment.Receipts{
		Tenant: identity.AEVION, Rail: payment.Bank, Rows: []payment.Receipt{{External: "line-1", Amount: 500000, Currency: "KZT"}},
	})
	var line payment.Unmatched
	look(r.t, r.node, func(v *store.View) { line, _ = payment.FindUnmatched(v, identity.AEVION, payment.Bank, "line-1") })
	r.stop(line.Ref())
	for path, body := range map[string]string{
		"admin/deposits/" + checkout + "/confirm":     `{"externalRef":"line-1","amountKzt":500000}`,
		"admin/unmatched/" + string(line.ID) + "/end": `{"reason":"Sent back by hand"}`,
	} {
		if answer := r.postToQPayNet("admin", path, body, http.StatusConflict); !strings.Contains(answer, payment.ErrLineScreened.Code) {
			r.t.Errorf("%s answers %s", path, answer)
		}
	}
}

func recallAtAEVION(r *apiRoad) {
	wallet := firstMember(r.postToQPayNet("ann", "wallets", `{}`, http.StatusCreated), "id")
	reference := firstMember(r.postToQPayNet("ann", "wallets/"+wallet+"/bank-reference", `{}`, http.StatusOK), "reference")
	submit(r.t, r.node, ledgerOperator, payment.RecordLines, payment.Step{Tenant: identity.AEVION, Lines: []payment.Stated{{
		Line: payment.Line{Number: 1, Undated: true, Amount: -5, Currency: "KZT", Reversal: true}, Receipt: payment.Receipt{External: "R", Reference: reference},
	}}})
	var line payment.Unmatched
	look(r.t, r.node, func(v *store.View) { line, _ = payment.FindUnmatched(v, identity.AEVION, payment.Bank, "R") })
	answer := r.postToQPayNet("admin", "admin/unmatched/"+string(line.ID)+"/end", `{"reason":"Not ours"}`, http.StatusConflict)
	wantUsualRefusal(r.t, answer, payment.ErrRecallOpen.Code)
}
