package contract

import (
	"crypto/rand"
	"crypto/rsa"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	apps "coffer/fsm/product/vaultspay/client"
	"coffer/http/api/apitest"
	"coffer/http/vaultspay/access"
	"coffer/http/vaultspay/session"
	"coffer/node"
	"coffer/store"
)

var someNode = fsm.Actor{Kind: fsm.Node, ID: "test"}

// appAccount makes whom scripts of VaultsPay name with as=. app and second are credentials
// of the first app with every scope, and the name of a scope is one with that alone. visitor
// has headers but no token. Any other name is another app, with all scopes but platform.
// $app is the number of app, $appUser that of its own user. expired, deleted, suspended and
// full are what they say.
func appAccount(t testing.TB, n *node.Node, name string) apitest.User {
	t.Helper()
	made := submit(t, n, someNode, apps.FoundApp, newApp(t, n, "Operator", identity.NewKey{Name: "Settings", Hash: keyHashes(t).Hash(apiTokenKey + "\n" + apiTokenKey)}))
	first, key, issued := made.Credential.Key.Actor(), identity.NewKey{Name: name, Scopes: apps.Scopes, Hash: rand.Text()}, n.Now()
	switch {
	case name == "app" || name == "visitor":
	case name == "expired":
		issued = issued.Add(-time.Hour)
	case slices.Contains(apps.Scopes, name):
		key.Scopes = []string{name}
		fallthrough
	case name == "second" || name == "deleted":
		made.Credential = submit(t, n, first, apps.CreateCredential, key)
	default:
		key.Scopes = apps.Scopes[:len(apps.Scopes)-1]
		made = submit(t, n, first, apps.CreateApp, newApp(t, n, name, key))
	}
	token, err := access.NewTokens(apiTokenKey).Issue(apps.Granted{Actor: made.Credential.Key.Actor(), At: store.TimeOf(issued)})
	if err != nil {
		t.Fatal(err)
	}
	number := fmt.Sprint(made.App.Tenant.Number)
	header := http.Header{"Authorization": {"Bearer " + token.Token}, "X-Device-Os": {"SAAS"}, "X-Device-Id": {number}, headerEncryption: {"false"}}
	switch name {
	case "visitor":
		header.Del("Authorization")
	case "full":
		var all sync.WaitGroup
		for range identity.MaxAppKeys - 1 {
			all.Go(func() {
				if _, err := apps.CreateCredential.Submit(askedBy(t, made.Credential.Key.Actor()), n, identity.NewKey{}); err != nil {
					t.Error(err)
				}
			})
		}
		all.Wait()
	case "deleted":
		submit(t, n, first, apps.DeleteCredential, apps.Deletion{Number: made.Credential.Number})
	case "suspended":
		submit(t, n, first, apps.ChangeApp, apps.AppChange{Number: made.App.Tenant.Number, Suspend: true})
	}
	return apitest.User{Header: header, Vars: map[string]string{name: number, name + "User": fmt.Sprint(made.App.User)}}
}

func newApp(t testing.TB, n *node.Node, name string, credential identity.NewKey) apps.NewApp {
	t.Helper()
	_, key, err := n.Personal().Draw(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return apps.NewApp{Name: name, Credential: credential, DataKey: key}
}

// drawnParts are what VaultsPay draws anew for a dry run.
var drawnParts = regexp.MustCompile(`vp_secret_[\w-]+|\d{4}-\d\d-\d\dT[\d:.]+\+00:00`)

// drawnMembers are the same by name, in the envelope of VaultsPay.
var drawnMembers = regexp.MustCompile(`"(transactionId|transactionRefId|gatewayRefId|token|cardToken|lastFourDigits|accountNumber|iban|` +
	`username|authorizationCode|hostedUrl)":("[^"]*"|\d+)`)

func withoutDrawn(body string) string {
	if !strings.HasPrefix(body, `{"data":`) {
		return body
	}
	return drawnParts.ReplaceAllString(drawnMembers.ReplaceAllString(body, `"$1":…`), "…")
}

const headerEncryption = "X-Enable-Encryption"

// vectorKey is K of the contract's test vectors.
var vectorKey = func() (k session.Key) {
	for i := range k {
		k[i] = byte(i)
	}
	return k
}()

// testPair is the key pair of all test nodes, with vectorKey wrapped for it. It is short,
// since one of full length takes seconds.
var testPair = sync.OnceValues(func() (*rsa.PrivateKey, string) {
	private, err := rsa.GenerateKey(rand.Reader, 1024)
	if err != nil {
		panic(err)
	}
	wrapped, err := vectorKey.Wrap(&private.PublicKey)
	if err != nil {
		panic(err)
	}
	return private, wrapped
})

func offerTestPair(t testing.TB, n *node.Node) {
	t.Helper()
	private, _ := testPair()
	pair, err := access.SealPair(t.Context(), n.Personal(), private)
	if err != nil {
		t.Fatal(err)
	}
	submit(t, n, someNode, apps.UseKeyPair, pair)
}

// encrypts tells that apiSend is to encrypt a request under vectorKey, and to open its answer.
func encrypts(r *http.Request) bool { return r.Header.Get(headerEncryption) == "true" }

// encrypt keeps a nonce and a wrapped key that the request has.
func encrypt(r *http.Request, body string) string {
	_, wrapped := testPair()
	for name, value := range map[string]string{"X-Auth-Signature": wrapped, "X-Session-Nonce": session.NewNonce().String()} {
		if r.Header.Get(name) == "" {
			r.Header.Set(name, value)
		}
	}
	if nonce, _ := session.ParseNonce(r.Header.Get("X-Session-Nonce")); body != "" {
		return string(vectorKey.Seal(nonce, []byte(body)))
	}
	return ""
}

func decrypt(r *http.Response, answer []byte) ([]byte, error) {
	if r.Header.Get(headerEncryption) != "true" {
		return answer, nil
	}
	nonce, ok := session.ParseNonce(r.Header.Get("X-Session-Nonce"))
	if !ok || nonce.String() == r.Request.Header.Get("X-Session-Nonce") {
		return nil, errors.New("an encrypted answer has no fresh nonce")
	}
	return vectorKey.Open(nonce, answer)
}
