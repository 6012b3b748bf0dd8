package mypayverse_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/http/service/page/pagetest"
)

type body = map[string]any

const root = "/console/mypayverse"

func address(digits string) string { return "0x" + strings.Repeat(digits, 40)[:40] }
func hash(digit string) string     { return "0x" + strings.Repeat(digit, 64) }

// firm is a node with one customer, whose name and user are hostile texts.
type firm struct {
	*pagetest.Bank
	admin  pagetest.Person
	id     string
	wallet string
}

const builtIn, away = "https://bsc-dataseed.binance.org/", "http://127.0.0.1:1"

func open(t *testing.T, rpc string, variables ...string) *firm {
	t.Parallel()
	f := &firm{Bank: pagetest.Open(t, append(variables,
		"MYPAYVERSE_ADMIN_EMAILS", "ada@example.org", "MYPAYVERSE_RATE_LIMIT_PER_MIN", "0", "AEVION_RATE_STRICT", "0", "MYPAYVERSE_SYNC_WAIT", "1s")...)}
	f.admin = f.joins("ada", "")
	f.id = f.post("/customers/create", body{"name": "Acme " + pagetest.Hostile, "rpcUrl": rpc, "tokenAddress": address("7")}, "customerId")
	f.wallet = f.post("/customers/wallet", body{"customerId": f.id, "userId": pagetest.Hostile}, "address")
	return f
}

// call returns one text of the result that the administrator gets.
func (f *firm) call(method, path string, with any, member string) string {
	f.T.Helper()
	var reply struct{ Result body }
	if err := json.Unmarshal(f.Send(method, f.admin, "/api/v1"+path, with), &reply); err != nil {
		f.T.Fatal(err)
	}
	text, _ := reply.Result[member].(string)
	return text
}

func (f *firm) post(path string, with body, member string) string {
	f.T.Helper()
	return f.call(http.MethodPost, path, with, member)
}

func (f *firm) pays(amount, to string) string {
	f.T.Helper()
	return f.post("/assetsTransaction/WithdrawAsset", body{"customerId": f.id, "userId": pagetest.Hostile, "walletAddress": to, "amount": amount}, "_id")
}

func (f *firm) mailedCode() string {
	f.T.Helper()
	request, _ := http.NewRequest(http.MethodGet, f.URL+"/dev/mail", nil)
	request.Header.Set("Accept", "application/json")
	var box struct{ Mails []struct{ Code string } }
	if err := json.Unmarshal(f.Answer(request), &box); err != nil {
		f.T.Fatal(err)
	}
	return box.Mails[0].Code
}

func (f *firm) joins(name, role string) pagetest.Person {
	f.T.Helper()
	who := pagetest.Person{Email: name + "@example.org"}
	pagetest.Call[body](f.Bank, who, "/api/auth/register", body{"email": who.Email, "password": pagetest.Password, "country": "India", "mobile": "+911234567"})
	who.Token = pagetest.Call[struct{ Token string }](f.Bank, who, "/api/auth/verify-otp", body{"email": who.Email, "otp": f.mailedCode()}).Token
	if role != "" {
		f.post("/customers/"+f.id+"/access", body{"email": who.Email, "role": role}, "")
	}
	return who
}

func (f *firm) enters(who pagetest.Person) *pagetest.Client {
	f.T.Helper()
	c := f.Stranger()
	c.Get(root).Presses("Sign in", "email", who.Email, "password", pagetest.Password).Lacks("Sign in to")
	return c
}

// reports says what the rail would.
func reports[In, Out any](f *firm, command fsm.Command[In, Out], in In) {
	f.T.Helper()
	leader := &fsmtest.Caller{Context: f.T.Context(), From: fsm.Origin{Actor: fsm.Actor{Kind: fsm.Node, ID: "test"}, RequestID: fsm.NewRequestID()}}
	if _, err := command.Submit(leader, f.Node, in); err != nil {
		f.T.Fatal(err)
	}
}
