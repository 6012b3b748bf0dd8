package mypayverse_test

import (
	"encoding/json"
	"io"
	"math/big"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/api"
	"coffer/http/mypayverse/wire"
)

func TestTheSignatureIsThatOfTheContract(t *testing.T) {
	h := http.Header{}
	wire.Webhooks.Sign(h, api.Signing{At: time.Unix(1700000000, 0), Secrets: []string{"whsec_test"}, Body: []byte(`{"id":"evt_1"}`)})
	if got := h.Get("X-MyPayVerse-Signature"); got != "t=1700000000,v1=c89214b5b5da833daed6f0b8c5bb6bd58cea9022bd80ccc78230f3942d632925" {
		t.Error(got)
	}
}

// hears lets events happen, and waits until each has come with a good signature.
func (f *firm) hears(work func(), want ...string) {
	type letter struct {
		signature string
		body      []byte
	}
	letters := make(chan letter, 100)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		text, _ := io.ReadAll(r.Body)
		letters <- letter{r.Header.Get("X-MyPayVerse-Signature"), text}
	}))
	defer receiver.Close()
	secret := f.call(http.MethodPatch, "/customers/"+f.id, body{"webhookUrl": receiver.URL}, "webhookSecret")
	for work(); len(want) > 0; {
		var l letter
		select {
		case l = <-letters:
		case <-time.After(2 * time.Minute):
			f.T.Fatalf("nobody hears of %v", want)
		}
		var e struct {
			Type string
			Data struct{ TransacionStatus, Code string }
		}
		at, mac, _ := strings.Cut(strings.TrimPrefix(l.signature, "t="), ",v1=")
		if json.Unmarshal(l.body, &e) != nil || mac != api.MAC(secret, at, l.body) {
			f.T.Fatalf("%s is signed %s", l.body, l.signature)
		}
		want = slices.DeleteFunc(want, func(w string) bool { return w == e.Type+" "+e.Data.TransacionStatus+e.Data.Code })
	}
}

func TestACustomerHearsOfItsTransactions(t *testing.T) {
	f := open(t, builtIn)
	f.hears(func() {
		f.pays("5", f.wallet)
		f.post("/assetsTransaction/withdraw/approve", body{"transactionId": f.pays("500", f.wallet), "approve": false}, "")
		f.post("/assetsTransaction/withdraw/cancel", body{"transactionId": f.pays("5", address("face"))}, "")
	}, "withdraw.completed COMPLETED", "deposit.completed COMPLETED", "withdraw.waiting WAITING_APPROVAL", "withdraw.rejected REJECTED", "withdraw.cancelled CANCELLED")
}

func TestACustomerHearsOfItsProblems(t *testing.T) {
	f := open(t, away)
	f.hears(func() {
		reports(f, hotwallet.Note, hotwallet.Trouble{Customer: f.id, Raise: []hotwallet.Code{hotwallet.ChainChanged}})
	}, "customer.problem CHAIN_CHANGED")
}

func TestAKeyHasALimitOfItsOwn(t *testing.T) {
	f := open(t, builtIn, "MYPAYVERSE_RATE_LIMIT_PER_MIN", "60")
	key := f.post("/customers/"+f.id+"/access", body{"name": "server", "role": "viewer"}, "token")
	for token, want := range map[string]string{f.admin.Token: "60", key: "600", key + "x": "60"} {
		page := f.Stranger().Do(http.MethodGet, "/api/v1/customers", nil, "Authorization", "Bearer "+token)
		if got := page.Header.Get("X-RateLimit-Limit"); got != want {
			t.Errorf("an answer %d has the limit %q, want %s", page.Status, got, want)
		}
	}
}

// What is read is the same number, in a form that JSON allows.
func FuzzTokens(f *testing.F) {
	for _, seed := range []string{`50`, `"007.50"`, `1e-7`, `1.5E+21`, `0e5`, `123e-2`, `100.000000000000000001`, `-1`, `"1."`, `null`, `{}`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		tokens, err := wire.Tokens("amount", api.JSON(text))
		if err != nil || tokens == "" {
			return
		}
		_ = json.Unmarshal([]byte(text), &text) // a number stays as it is
		want, _ := new(big.Rat).SetString(text)
		if got, ok := new(big.Rat).SetString(string(tokens)); !ok || got.Cmp(want) != 0 || !json.Valid([]byte(tokens)) || strings.ContainsAny(string(tokens), "eE-") {
			t.Errorf("%s is read as %s", text, tokens)
		}
	})
}
