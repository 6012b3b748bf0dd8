package contract

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api/auth"
	"coffer/http/api/clock/clocktest"
	"coffer/http/api/secret"
	"coffer/ledgerchain"
	"coffer/node"
	"coffer/store"
)

const headerMerchant = "X-Api-Key"

// keyHashes hashes API keys as all test nodes do.
func keyHashes(t testing.TB) *secret.Tokens {
	t.Helper()
	salt, err := ledgerchain.NewSalt([]byte(apiSalt))
	if err != nil {
		t.Fatal(err)
	}
	hashed := salt.BodyHash([]byte("coffer api keys\n"))
	tokens, err := secret.NewTokens(hashed[:], nil)
	if err != nil {
		t.Fatal(err)
	}
	return tokens
}

// openShop makes a merchant with a wallet and a key of all scopes.
func openShop(t testing.TB, n *node.Node) (till store.ID, key string) {
	t.Helper()
	owner := signUp(t, n, "shopkeeper")
	who := fsm.Actor{Kind: fsm.User, ID: owner.id, Session: owner.session, Tenant: identity.AEVION}
	w, err := wallet.OpenWallet.Submit(askedBy(t, who), n, wallet.Open{Currency: "KZT"})
	if err != nil {
		t.Fatal(err)
	}
	keys := &auth.Keys{Prefix: "qpn_live_", ID: "mk", Tokens: keyHashes(t)}
	_, key, err = keys.Create(identity.NewKey{Scopes: []string{"charge", "read", "refund"}}, func(k identity.NewKey) (identity.Key, error) {
		return wallet.CreateMerchantKey.Submit(askedBy(t, who), n, wallet.NewMerchantKey{Wallet: w.ID, Key: k})
	})
	if err != nil {
		t.Fatal(err)
	}
	return w.ID, key
}

// send posts a body with headers and returns status and answer.
func (c *client) send(t *testing.T, path, body string, headers map[string]string) (int, string) {
	t.Helper()
	r, err := http.NewRequest(http.MethodPost, c.url+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	for name, value := range headers {
		r.Header.Set(name, value)
	}
	response, answer, err := apiSend(r, body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(answer)
}

// A key that signs needs a signature of now, of this body and with itself.
func TestSignedChargesAreOfTheKeyTheTimeAndTheBody(t *testing.T) {
	t.Parallel()
	clock := &clocktest.Clock{}
	n := startAPIOn(t, clock, t.TempDir(), nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	shop, ann := signUp(t, n, "shop"), signUp(t, n, "ann")
	till, purse := openWallet(t, c, shop.token, "till"), openWallet(t, c, ann.token, "purse")
	must[any](t, c, "POST", "/api/qpaynet/deposit", ann.token, fmt.Sprintf(`{"walletId":%q,"amount":10000}`, purse))
	key := must[struct{ Key string }](t, c, "POST", "/api/qpaynet/merchant/keys", shop.token, fmt.Sprintf(`{"walletId":%q,"requireSignature":true}`, till)).Key

	body := fmt.Sprintf(`{ "customerWalletId": %q, "amountKzt": 1000 }`, purse) // as it came, with its spaces
	try := func(body, signed string, at time.Time) (int, string) {
		timestamp := strconv.FormatInt(at.Unix(), 10)
		return c.send(t, "/api/qpaynet/merchant/charge", body, map[string]string{
			headerMerchant: key, wire.HeaderTimestamp: timestamp, wire.HeaderSignature: wire.Signature(key, timestamp, []byte(signed)),
		})
	}
	clock.Pause()
	for name, wrong := range map[string]struct {
		body, signed string
		at           time.Time
		code         string
	}{
		"another body":        {body, body + " ", clock.Now(), "signature_mismatch"},
		"no JSON":             {"no JSON", "", clock.Now(), "signature_mismatch"}, // before the body is read
		"too old":             {body, body, clock.Now().Add(-wire.MaxDrift - 2*time.Second), "signature_timestamp_drift"},
		"too far in the time": {body, body, clock.Now().Add(wire.MaxDrift + 10*time.Second), "signature_timestamp_drift"},
	} {
		if status, answer := try(wrong.body, wrong.signed, wrong.at); status != http.StatusUnauthorized || !strings.Contains(answer, wrong.code) {
			t.Errorf("%s: answered %d %s", name, status, answer)
		}
	}
	if status, answer := try(body, body, clock.Now().Add(-wire.MaxDrift/2)); status != http.StatusOK {
		t.Errorf("a good signature is answered %d %s", status, answer)
	}
	if left := c.balance(t, ann.token, purse); left != 10_000-1001 {
		t.Errorf("%d are left", left)
	}
	checkHealth(t, n)
}

// Of many who pay a request at once exactly one succeeds.
func TestARequestHasOnePayer(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	payee := signUp(t, n, "payee")
	link := must[struct{ Token string }](t, c, "POST", "/api/qpaynet/requests", payee.token,
		fmt.Sprintf(`{"toWalletId":%q,"amountKzt":100}`, openWallet(t, c, payee.token, "till"))).Token
	var paid, late atomic.Int32
	var payers sync.WaitGroup
	for i := range 12 {
		who := signUp(t, n, fmt.Sprint("payer", i))
		purse := openWallet(t, c, who.token, "purse")
		must[any](t, c, "POST", "/api/qpaynet/deposit", who.token, fmt.Sprintf(`{"walletId":%q,"amount":1000}`, purse))
		payers.Go(func() {
			r, err := c.do("POST", "/api/qpaynet/requests/"+link+"/pay", who.token, "", fmt.Appendf(nil, `{"fromWalletId":%q}`, purse))
			switch {
			case err == nil && r.status == http.StatusOK:
				paid.Add(1)
			case err == nil && strings.Contains(string(r.body), `"request_paid"`):
				late.Add(1)
			default:
				t.Errorf("a payer is answered %d %s %v", r.status, r.body, err)
			}
		})
	}
	payers.Wait()
	if paid.Load() != 1 || late.Load() != 11 {
		t.Errorf("%d have paid, %d were late", paid.Load(), late.Load())
	}
	checkHealth(t, n)
}

// Whatever comes first of a refund, a transfer of the same money and the end of a
// wallet: the money is somewhere, once.
func TestRefundTransferAndCloseAtOnce(t *testing.T) {
	t.Parallel()
	n := startAPI(t, map[string]string{"QPAYNET_FEE_PPM": "0"})
	c := newClient(n.URL())
	t.Cleanup(c.close)
	shop, ann := signUp(t, n, "shop"), signUp(t, n, "ann")
	home := openWallet(t, c, shop.token, "home")
	owners := map[string]string{home: shop.token} // a refund to a closed wallet goes on to an open one
	for round := range int64(8) {
		till, purse := openWallet(t, c, shop.token, fmt.Sprint("till", round)), openWallet(t, c, ann.token, fmt.Sprint("purse", round))
		owners[till], owners[purse] = shop.token, ann.token
		must[any](t, c, "POST", "/api/qpaynet/deposit", ann.token, fmt.Sprintf(`{"walletId":%q,"amount":1000}`, purse))
		key := must[struct{ Key string }](t, c, "POST", "/api/qpaynet/merchant/keys", shop.token, fmt.Sprintf(`{"walletId":%q,"scopes":["charge","refund"]}`, till)).Key
		headers := map[string]string{headerMerchant: key}
		if status, answer := c.send(t, "/api/qpaynet/merchant/charge", fmt.Sprintf(`{"customerWalletId":%q,"amount":1000,"paymentRef":"r"}`, purse), headers); status != http.StatusOK {
			t.Fatalf("the charge is answered %d %s", status, answer)
		}
		var all sync.WaitGroup
		for range 3 {
			all.Go(func() { c.send(t, "/api/qpaynet/merchant/refund", `{"paymentRef":"r"}`, headers) })
		}
		all.Go(func() {
			_, _ = c.do("POST", "/api/qpaynet/transfer", shop.token, "", fmt.Appendf(nil, `{"fromWalletId":%q,"toWalletId":%q,"amount":1000}`, till, home))
		})
		all.Go(func() { _, _ = c.do("POST", "/api/qpaynet/wallets/"+purse+"/close", ann.token, "", nil) })
		all.Go(func() { _, _ = c.do("POST", "/api/qpaynet/wallets/"+till+"/close", shop.token, "", nil) })
		all.Wait()
		var sum int64
		for wallet, token := range owners {
			sum += c.balance(t, token, wallet)
		}
		if want := 1000 * (round + 1); sum != want {
			t.Errorf("round %d: there are %d of %d", round, sum, want)
		}
	}
	checkHealth(t, n)
}

// walkExpired pays a request whose time has come, before and after the leader has
// noticed.
func walkExpired(t *testing.T, c *apiContract) {
	clock := &clocktest.Clock{}
	r := newRoad(t, c, startAPIOn(t, clock, t.TempDir(), nil))
	client := newClient(r.node.URL())
	t.Cleanup(client.close)
	payee, payer := signUp(t, r.node, "payee"), signUp(t, r.node, "payer")
	purse := openWallet(t, client, payer.token, "purse")
	link := must[struct{ Token string }](t, client, "POST", "/api/qpaynet/requests", payee.token, fmt.Sprintf(`{"toWalletId":%q,"amountKzt":1,"expiresAt":%q}`,
		openWallet(t, client, payee.token, "till"), clock.Now().Add(time.Hour).Format(time.RFC3339Nano))).Token
	pay := func() string {
		request, err := http.NewRequest(http.MethodPost, r.node.URL()+"/api/qpaynet/requests/"+link+"/pay", nil)
		if err != nil {
			t.Fatal(err)
		}
		request.Header.Set("Content-Type", "application/json")
		request.Header.Set("Authorization", "Bearer "+payer.token)
		_, answer := r.send(request, fmt.Sprintf(`{"fromWalletId":%q}`, purse))
		return answer
	}
	clock.Advance(time.Hour)
	eventually(t, "the request cannot be paid any more", func() bool { return strings.Contains(pay(), `"request_expired"`) })
	eventually(t, "the leader ends it", func() bool {
		return must[struct{ PaymentRequests struct{ Expired int } }](t, client, "GET", "/api/qpaynet/me/dashboard", payee.token, "").PaymentRequests.Expired == 1
	})
	if answer := pay(); !strings.Contains(answer, `"request_expired"`) {
		t.Errorf("an expired request is answered %s", answer)
	}
	checkHealth(t, r.node)
}
