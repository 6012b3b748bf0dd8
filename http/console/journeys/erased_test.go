package journeys_test

import (
	"crypto/rand"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/audit/seal"
	"coffer/fsm/identity"
	"coffer/fsm/modules"
	"coffer/http/admin"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
	"coffer/store"
)

func sealAndErase(b *pagetest.Bank, entry string) {
	var period seal.Period
	if err := b.Node.Read(b.T.Context(), fsm.Linearizable, func(v *store.View) error { period = seal.PeriodOf(v, [32]byte{1}, modules.All()); return nil }); err != nil {
		b.T.Fatal(err)
	}
	for _, r := range []fsm.Request{
		{Command: seal.ClosePeriod.Name, Payload: store.Encode(&period)},
		{Command: seal.EraseOpenings.Name, Payload: store.Encode(&seal.Erasure{Entries: []string{entry}})},
	} {
		r.RequestID, r.Actor = fsm.NewRequestID(), fsm.Actor{Kind: fsm.Operator, ID: "olga", From: "olga@n1"}
		if outcome, err := b.Node.Propose(b.T.Context(), r); err != nil || outcome.Rejection != nil {
			b.T.Fatal(err, outcome.Rejection)
		}
	}
}

func TestPagesShowNothingOfAnErasedEntry(t *testing.T) {
	b := pagetest.Open(t)
	_, from, _, done := consoletest.AnnPaysBob(b)
	dana := b.Enters(b.Hires("dana", identity.MoneyAdmin))
	dana.Get("/console/ledger/2").Reads("order-17", "--data-raw")
	sealAndErase(b, done.LedgerEntryID)
	dana.Get("/console/ledger/2").Reads("The content of this entry was erased", "checked just now").Lacks("order-17", "--data-raw")
	dana.Get("/console/ledger/1").Reads("checked just now")
	for _, path := range []string{"", "/transactions", "/transactions?wallet=" + from} {
		dana.Get("/console"+path).Reads("Transactions").Lacks("Ann's", "order-17")
	}
}

func TestNoPageOrRememberedResponseShowsTheTextsOfAnErasedHoldOrAccount(t *testing.T) {
	t.Parallel()
	const secret = "Zebulonia"
	o := openTreasury(t, identity.Accountant)
	send := func(request [3]string) string {
		r, _ := http.NewRequestWithContext(t.Context(), request[0], o.URL+"/ledger/v1"+request[1], strings.NewReader(request[2]))
		r.Header = http.Header{"Authorization": {"Bearer " + o.shop.Key.Token}, "Content-Type": {"application/json"}, "Idempotency-Key": {request[0] + request[1]}}
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = response.Body.Close() }()
		body, err := io.ReadAll(response.Body)
		if err != nil || response.StatusCode >= http.StatusMultipleChoices {
			t.Fatalf("%s: %s, %v", request[1], body, err)
		}
		return string(body)
	}
	requests := [][3]string{{http.MethodPost, "/holds", `{"debit":"customers:ann","credit":"bank","amount":50,"description":"` + secret + `"}`}}
	var hold struct{ ID string }
	if err := json.Unmarshal([]byte(send(requests[0])), &hold); err != nil {
		t.Fatal(err)
	}
	requests = append(requests, [][3]string{
		{http.MethodPost, "/holds/" + hold.ID + "/adjust", `{"amount":60}`},
		{http.MethodPost, "/holds/" + hold.ID + "/capture", `{"amount":10}`},
		{http.MethodPost, "/accounts", `{"name":"eve","type":"liability","currency":"EUR","metadata":{"name":"` + secret + `"}}`},
		{http.MethodPatch, "/accounts/eve", `{"status":"frozen"}`},
		{http.MethodPatch, "/accounts/eve/metadata", `{"tier":"gold"}`},
	}...)
	var first []string
	for _, request := range requests {
		first = append(first, send(request))
	}
	for i, request := range requests {
		if again := send(request); again != first[i] || !strings.Contains(again, secret) {
			t.Errorf("%s gave %s, and then %s", request[1], first[i], again)
		}
	}
	o.tess.Get("/console/ledgers/shop/accounts/eve").Reads(secret)

	if _, err := o.Operator.Erase(t.Context(), admin.Erasure{Holds: []string{hold.ID}, Ledger: "shop", Accounts: []string{"eve"}}); err != nil {
		t.Fatal(err)
	}
	for _, request := range requests {
		if again := send(request); strings.Contains(again, secret) {
			t.Errorf("%s still gives %s", request[1], again)
		}
	}
	o.tess.Get("/console/ledgers/shop/accounts/eve").Lacks(secret)
}

func TestARepeatAfterAnErasureSucceedsAndRestoresNoText(t *testing.T) {
	t.Parallel()
	const secret = "Zebulonia"
	const metadata = `"metadata":{"name":"` + secret + `"}}`
	o := openTreasury(t, identity.Accountant)
	send := func(method, path, body string, status int) string {
		t.Helper()
		r, _ := http.NewRequestWithContext(t.Context(), method, o.URL+"/ledger/v1"+path, strings.NewReader(body))
		r.Header = http.Header{"Authorization": {"Bearer " + o.shop.Key.Token}, "Content-Type": {"application/json"}, "Idempotency-Key": {rand.Text()}}
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = response.Body.Close() }()
		answer, err := io.ReadAll(response.Body)
		if err != nil || response.StatusCode != status {
			t.Fatalf("%s %s: status %d, %s, %v", path, body, response.StatusCode, answer, err)
		}
		return string(answer)
	}
	const eve, posting = `{"name":"eve","type":"liability","currency":"EUR",`, `"debit":"customers:ann","credit":"bank","amount":5`
	requests := [][2]string{
		{"/accounts", eve + metadata},
		{"/holds", `{"reference":"room",` + posting + `,` + metadata},
		{"/transactions", `{"reference":"order","postings":[{` + posting + `}],` + metadata},
	}
	made := make([]struct{ ID, Entry string }, len(requests))
	for i, request := range requests {
		if err := json.Unmarshal([]byte(send(http.MethodPost, request[0], request[1], http.StatusCreated)), &made[i]); err != nil {
			t.Fatal(err)
		}
	}
	send(http.MethodPost, "/accounts", eve+`"metadata":{"name":"another"}}`, http.StatusConflict)
	sealAndErase(o.Bank, made[2].Entry)
	erasure := admin.Erasure{Holds: []string{made[1].ID}, Ledger: "shop", Accounts: []string{"eve"}}
	if _, err := o.Operator.Erase(t.Context(), erasure); err != nil {
		t.Fatal(err)
	}

	var shown string
	for _, request := range requests[:2] {
		shown += send(http.MethodPost, request[0], request[1], http.StatusOK)
	}
	// The response to a repeated transaction has the texts that the request itself has sent.
	if again := send(http.MethodPost, requests[2][0], requests[2][1], http.StatusOK); !strings.Contains(again, made[2].ID) {
		t.Errorf("the repeated transaction gave %s", again)
	}
	send(http.MethodPatch, "/accounts/eve", `{"overdraft":7}`, http.StatusOK)
	shown += send(http.MethodPost, "/accounts", eve+metadata, http.StatusOK)
	for _, path := range []string{"/accounts/eve", "/holds/" + made[1].ID, "/transactions/" + made[2].ID, "/events"} {
		shown += send(http.MethodGet, path, "", http.StatusOK)
	}
	if strings.Contains(shown, secret) {
		t.Errorf("an erased text is back: %s", shown)
	}
	if refusal := send(http.MethodPost, "/accounts", eve+`"overdraft":9,`+metadata, http.StatusConflict); !strings.Contains(refusal, "differs in overdraft.") {
		t.Errorf("other limits gave %s", refusal)
	}
}
