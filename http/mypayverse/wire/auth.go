package wire

import (
	"net/http"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/secret"
	"coffer/store"
)

// Bearer wants a person's token or a customer's key.
var Bearer = anyBearer.Refusing(identity.ErrMustReplace)

// anyBearer also takes a key that can only replace itself.
var anyBearer = api.Bearer.Refusing(identity.KeyRejections...)

// NewTokensOn is NewTokens with the clock by which the tokens expire.
func NewTokensOn(now func() time.Time, key string) (*auth.Tokens, error) {
	return auth.NewTokens(auth.Options{Secret: []byte(key), Issuer: Surface, Lifetime: func() time.Duration { return 7 * 24 * time.Hour }, Now: now})
}

// NewKeys reads and writes the keys of customers.
func NewKeys(hashes *secret.Tokens) *auth.Keys {
	return &auth.Keys{Header: "Authorization", Prefix: "mpv_live_", ID: "mpv", Tokens: hashes}
}

// Scheme tells keys from tokens by their prefix.
func Scheme(tokens *auth.Tokens, keys *auth.Keys) api.Scheme {
	s := tokens.Scheme()
	s.BearerFormat, s.Description = "JWT or API key", "A person's token from login or verify-otp, or the key of a customer."
	s.Identify = func(r *http.Request) (fsm.Actor, error) {
		if text, _ := auth.Bearer(r); strings.HasPrefix(text, keys.Prefix) {
			return keys.Identify(r)
		}
		return tokens.Identify(r)
	}
	return s
}

// ID is that of a person or a key as answers show it.
func ID(id store.ID) string {
	digits := string(id[strings.IndexByte(string(id), '_')+1:])
	return digits[:min(len(digits), identity.ShortDigits)]
}
