package contract

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/wallet"
	"coffer/http/api/apitest"
	"coffer/http/api/binding"
	"coffer/http/api/clock/clocktest"
	"coffer/http/qash/wire"
	"coffer/node"
	"coffer/store"
)

// qashCaller is somebody whom qashAccount knows.
type qashCaller struct {
	apitest.User
	t        *testing.T
	node     *node.Node
	contract *apiContract // sees the answers, unless it is nil
}

func callQash(t *testing.T, n *node.Node, name string) qashCaller {
	return qashCaller{qashAccount(t, n, name), t, n, nil}
}

// do makes a call such as "GET user/balance".
func (q qashCaller) do(call, key, body string) (reply, error) {
	method, path, _ := strings.Cut(call, " ")
	r, err := http.NewRequest(method, q.node.URL()+"/api/v1/"+path, nil)
	if err != nil {
		return reply{}, err
	}
	r.Header = q.Header.Clone()
	r.Header.Set("Content-Type", "application/json")
	if key != "" {
		r.Header.Set("Idempotency-Key", key)
	}
	response, answer, err := apiSend(r, body)
	if err != nil {
		return reply{}, err
	}
	if q.contract != nil {
		q.contract.saw(q.t, "", r, body, response, answer)
	}
	return reply{status: response.StatusCode, body: answer}, nil
}

// must returns the answer of a call that has to succeed.
func (q qashCaller) must(call, body string) string {
	q.t.Helper()
	r, err := q.do(call, "", body)
	if err != nil || r.status >= http.StatusMultipleChoices {
		q.t.Fatalf("%s answers %d %s %v", call, r.status, r.body, err)
	}
	return string(r.body)
}

// firstMember is the first text or number of a name in an answer, however deep.
func firstMember(answer, name string) string {
	return strings.Trim(strings.TrimPrefix(regexp.MustCompile(`"`+name+`":[^,}]*`).FindString(answer), `"`+name+`":`), `"`)
}

func (q qashCaller) open(asset string) string {
	return firstMember(q.must("POST user/accounts", `{"description":"main","asset":"`+asset+`"}`), "id")
}

func depositBody(account string, amount int, metadata string) string {
	return fmt.Sprintf(`{"toAccountId":%q,"amount":%d,"currency":"COP","provider":"cobre","description":"in","metadata":{%s}}`, account, amount, metadata)
}

func payoutBody(reference int64, number string) string {
	return fmt.Sprintf(`{"transactionId":"00000000-0000-4000-8000-%012d","amount":100,"asset":"COP","destination":{"accountNumber":%q,"accountType":"H",`+
		`"bankNumber":"007","ownerName":"Ana Example","ownerDocumentType":"CC","ownerDocumentNumber":"1020304050"}}`, reference, number)
}

func (q qashCaller) fund(partner string, amount int) {
	entry := q.must("POST admin/qash/entries", fmt.Sprintf(`{"type":"FUNDING","partnerId":%q,"amount":%d,"asset":"COP","bankReference":"line"}`, partner, amount))
	q.must("POST admin/qash/entries/"+firstMember(entry, "id")+"/decision", `{"approve":true}`)
}

// With a reference or a key it happens once. Without, it happens as often as there is money.
func TestSixtyFourIdenticalCallsAtOnce(t *testing.T) {
	t.Parallel()
	n := startAPI(t, map[string]string{"COFFER_SANDBOX": "0", "QASH_BANK_ACCOUNT": "Qash SAS;0012345678;COLOCOBM"})
	ann, bob := callQash(t, n, "ann"), callQash(t, n, "bob")
	from, to := ann.open("COP"), bob.open("COP")
	callQash(t, n, "ana").fund(ann.Vars["partner"], 2050)
	same := func(body string) func() string { return func() string { return body } }
	transfer := same(`{"toAccountId":"` + to + `","amount":100,"description":"rent"}`)
	var references atomic.Int64
	for _, c := range []struct {
		who               qashCaller
		call, key         string
		body              func() string
		succeed, distinct int
		balance           string
	}{
		{ann, "deposit", "", same(depositBody(from, 100, `"externalId":"x"`)), 64, 1, "100"},
		{ann, "deposit", "k", same(depositBody(from, 100, "")), 64, 1, "200"},
		{ann, "deposit", "", same(depositBody(from, 100, "")), 18, 18, "2000"},
		{ann, "transfer", "k", transfer, 64, 1, "1900"},
		{ann, "transfer", "", transfer, 19, 19, "0"},
		{bob, "payout", "", same(payoutBody(0, "1234")), 64, 1, "1900"},
		{bob, "payout", "", func() string { return payoutBody(references.Add(1), "1234") }, 19, 19, "0"},
	} {
		succeeded, ids := 0, map[string]bool{}
		for _, r := range together(t, 64, func() (reply, error) { return c.who.do("POST user/"+c.call, c.key, c.body()) }) {
			if r.status != http.StatusUnprocessableEntity {
				succeeded, ids[firstMember(string(r.body), "id")] = succeeded+1, true
			}
		}
		if balance := firstMember(c.who.must("GET user/balance", ""), "balance"); succeeded != c.succeed || len(ids) != c.distinct || balance != c.balance {
			t.Fatalf("%s %s: %d succeed as %d transactions, and leave %s", c.call, c.body(), succeeded, len(ids), balance)
		}
	}
	checkHealth(t, n)
}

func TestAPartnerHearsOfItsOwnUsersAlone(t *testing.T) {
	t.Parallel()
	n, shop := startAPI(t, nil), newReceiver(t)
	ann, ana := callQash(t, n, "ann"), callQash(t, n, "ana")
	callQash(t, n, "rival").must("PUT partner/webhook", `{"url":"`+shop.URL+`/rival"}`)
	key := firstMember(ann.must("PUT partner/webhook", `{"url":"`+shop.URL+`/own"}`), "signingSecret")
	farWallet(t, n)
	from, to := ann.open("COP"), ann.open("COP")
	ann.open("USDC")
	ana.fund(ann.Vars["partner"], 5000)
	ann.must("POST user/deposit", depositBody(from, 1000, ""))
	ann.must("POST partner/deposits/"+firstMember(ann.must("POST user/deposit", depositBody(from, 1, "")), "id")+"/reverse", `{"reason":"wrong"}`)
	ann.must("POST user/transfer", `{"toAccountId":"`+to+`","amount":100,"description":"saved"}`)
	quote := ann.must("POST user/exchange/calculate", `{"fromAsset":"COP","toAsset":"USDC","fromAmount":1}`)
	ann.must("POST user/exchange/execute", `{"signatureVersion":"v1","signature":"`+firstMember(quote, "signature")+`"}`)
	ann.must("POST user/payout", payoutBody(1, "1234"))
	ann.must("POST user/payout", payoutBody(2, "9999"))

	want := slices.Concat([]string{"payout.completed", "payout.failed", "settlement.funded"}, slices.Repeat([]string{"transaction.completed"}, 5))
	eventually(t, "all is told", func() bool { return len(shop.at("/own")) >= len(want) })
	var heard []string
	for _, got := range shop.at("/own") {
		heard = append(heard, got.Type)
		seconds, signature, _ := strings.Cut(strings.TrimPrefix(got.header.Get("X-Qash-Signature"), "t="), ",v1=")
		mac := hmac.New(sha256.New, []byte(key))
		if mac.Write([]byte(seconds + "." + got.raw)); hex.EncodeToString(mac.Sum(nil)) != signature {
			t.Errorf("%s is signed %v", got.raw, got.header)
		}
		call := fmt.Sprint("GET user/transactions/", got.Data["id"])
		if got.Type == "settlement.funded" {
			call = "GET partner/statement?asset=COP"
		}
		if _, data, _ := strings.Cut(strings.TrimSuffix(got.raw, "}"), `"data":`); !strings.Contains(ann.must(call, ""), data) {
			t.Errorf("%s is not what %s shows", got.raw, call)
		}
	}
	equalLists(t, "events", want, heard)

	ana.must("PUT admin/qash/users/"+ann.Vars["ann"]+"/status", `{"status":"banned","reason":"fraud"}`)
	eventually(t, "the ban is told", func() bool { return len(shop.at("/own")) > len(want) })
	if last := shop.at("/own")[len(want)]; last.Type != "user.status_changed" || last.Data["status"] != "banned" || len(shop.at("/rival")) > 0 {
		t.Errorf("the partner hears %s, its rival %v", last.raw, shop.at("/rival"))
	}
}

func TestRatesComeFromTheirFeed(t *testing.T) {
	t.Parallel()
	feed := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		day := func(ahead int) string {
			return clocktest.Now().AddDate(0, 0, ahead).Format(time.DateOnly) + "T00:00:00.000"
		}
		fmt.Fprintf(w, `[{"valor":"5000.00","vigenciadesde":%q,"vigenciahasta":%[1]q},{"valor":"4000.50","vigenciadesde":%q,"vigenciahasta":%q}]`, day(3), day(-2), day(2))
	}))
	t.Cleanup(feed.Close)
	ann := callQash(t, startAPI(t, map[string]string{"QASH_TRM": feed.URL}), "ann")
	eventually(t, "today's rate is quoted", func() bool {
		r, _ := ann.do("POST user/exchange/calculate", "", `{"fromAsset":"USD","toAsset":"COP","fromAmount":1}`)
		return firstMember(string(r.body), "rate") == "3960.495"
	})
}

func TestALookAtDestinationsIsOnTheRecord(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	callQash(t, n, "ben").must("GET admin/qash/payouts?status=PENDING", "")
	look(t, n, func(v *store.View) {
		if !slices.ContainsFunc(fsm.Audit(v, 0, 100), func(r fsm.AuditRecord) bool {
			return r.Actor.ID == "ben" && strings.Contains(string(r.Input), "/payouts?status=PENDING")
		}) {
			t.Error("nobody knows that ben has looked")
		}
	})
}

// walkTurnover moves the largest amount to and fro until an account takes part in nothing more.
func walkTurnover(t *testing.T, c *apiContract) {
	n := startAPI(t, nil)
	ann := callQash(t, n, "ann")
	ann.contract = c
	first, second := ann.open("COP"), ann.open("COP")
	ann.open("USDC")
	deposit := firstMember(ann.must("POST user/deposit", depositBody(first, binding.MaxInteger, "")), "id")
	transfer := func(from, to string) string {
		return fmt.Sprintf(`{"fromAccountId":%q,"toAccountId":%q,"amount":%d,"description":"round"}`, from, to, binding.MaxInteger)
	}
	server, _ := qashPartner(t, n, "partner")
	round := []wallet.Transfer{{From: store.ID(first), To: store.ID(second), Amount: binding.MaxInteger}, {From: store.ID(second), To: store.ID(first), Amount: binding.MaxInteger}}
	submit(t, n, fsm.Actor{Kind: fsm.User, ID: ann.Vars["ann"], Key: server.ID, Session: server.Session, Tenant: server.Tenant},
		wallet.TransferMany, wallet.Transfers{Rows: slices.Repeat(round, 256), Booking: wire.Booking})
	quote := ann.must("POST user/exchange/calculate", `{"fromAsset":"COP","toAsset":"USDC","fromAmount":1}`)
	for call, body := range map[string]string{
		"user/transfer": transfer(first, second), "user/payout": payoutBody(1, "9999"), "partner/deposits/" + deposit + "/reverse": `{"reason":"wrong"}`,
		"user/exchange/execute": `{"signatureVersion":"v1","signature":"` + firstMember(quote, "signature") + `"}`,
	} {
		if r, err := ann.do("POST "+call, "", body); firstMember(string(r.body), "error") != "Amount too large" {
			t.Errorf("%s answers %s %v", call, r.body, err)
		}
	}
}

func TestThePublicChainShowsNoPaymentOfAPartner(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	ann := callQash(t, n, "ann")
	id := firstMember(ann.must("POST user/deposit", depositBody(ann.open("COP"), 918273645546, "")), "id")
	entries := string(fetchOK(t, "GET", n.URL()+"/api/veilnetx-ledger/entries", nil, ""))
	for _, path := range []string{"entries", "stats", "entries/" + firstMember(entries, "id"), "search?hash=" + firstMember(entries, "entryHash")} {
		if answer := fetchOK(t, "GET", n.URL()+"/api/veilnetx-ledger/"+path, nil, ""); regexp.MustCompile(id + "|918273645546|COP|qash").Match(answer) {
			t.Errorf("%s shows %s", path, answer)
		}
	}
}
