package contract

import (
	"cmp"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"path"
	"strings"
	"time"

	"coffer/http/api/clock/clocktest"
)

// The key of the operators of VirtuOZ on all test nodes.
var (
	operatorKey  = ed25519.NewKeyFromSeed([]byte(apiTokenKey[:ed25519.SeedSize]))
	operatorKeys = "ops:" + base64.RawURLEncoding.EncodeToString(operatorKey[ed25519.SeedSize:])
)

// signPayload makes the body of a reload. What the members leave out is right.
func signPayload(route, members string) string {
	purpose, now := strings.ReplaceAll(path.Base(path.Dir(route)), "-", "_")+".reload", clocktest.Now()
	payload := map[string]any{"purpose": purpose, "audience": "virtuoz-test", "issued_at": now, "expires_at": now.Add(5 * time.Minute), "nonce": rand.Text()}
	misread := json.Unmarshal([]byte(members), &payload)
	text, err := json.Marshal(payload)
	if err := cmp.Or(misread, err); err != nil {
		panic(err)
	}
	encode := base64.RawURLEncoding.EncodeToString
	signature := ed25519.Sign(operatorKey, []byte("virtuoz-operator-v1\n"+purpose+"\n"+encode(text)))
	return fmt.Sprintf(`{"key_id":"ops","algorithm":"Ed25519","payload":%q,"signature":%q}`, encode(text), encode(signature))
}

// payloadSigner signs what a script sends with header:Sign=payload.
type payloadSigner struct{ next http.RoundTripper }

func (s payloadSigner) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Header.Get("Sign") == "payload" {
		members, err := io.ReadAll(r.Body)
		if err != nil {
			return nil, err
		}
		r = r.Clone(r.Context())
		r.Header.Del("Sign")
		r.Body = io.NopCloser(strings.NewReader(signPayload(r.URL.Path, string(members))))
	}
	return s.next.RoundTrip(r)
}
