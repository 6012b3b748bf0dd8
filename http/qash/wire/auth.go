package wire

import (
	"net/http"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/secret"
)

// Scope is the one that keys of partners have.
const Scope = "partner"

// Names of the schemes in the OpenAPI document.
const (
	partnerScheme  = "partnerKey"
	userScheme     = "actingKey"
	operatorScheme = "adminToken"
)

const codeNoKey = "api_key_required"

var (
	errNoToken  = fsm.Reject(fsm.Unauthenticated, "user_token_required")
	errBadToken = fsm.Reject(fsm.Unauthenticated, "invalid_user_token")
)

// Who may call a route (contract, section 1). AnyUser goes with api.Spec.AnyStatus.
var (
	AnyKey   = api.Require(partnerScheme).Saying(codeNoKey).Refusing(identity.ErrInvalidKey) // also one that can only replace itself
	Partner  = AnyKey.Refusing(identity.ErrMustReplace)
	AnyUser  = api.Require(userScheme).Saying(codeNoKey).Refusing(identity.ErrInvalidKey, identity.ErrMustReplace, errNoToken, errBadToken, identity.ErrForeignUser)
	User     = AnyUser.Refusing(identity.ErrNotActive)
	Operator = api.Require(operatorScheme)
)

// NewKeys reads and writes the key pairs of partners.
func NewKeys(hashes *secret.Tokens) *auth.Keys {
	return &auth.Keys{
		Header: "X-Api-Key", Prefix: "qash_key_live_", SecretHeader: "X-Api-Secret", SecretPrefix: "qash_secret_live_", ID: "key", Tokens: hashes,
	}
}

// NewTokensOn is NewTokens with the clock by which the tokens expire.
func NewTokensOn(now func() time.Time, key string) (*auth.Tokens, error) {
	return auth.NewTokens(auth.Options{Secret: []byte(key), Issuer: Surface, Lifetime: func() time.Duration { return time.Hour }, Now: now})
}

// Schemes are the credentials behind the policies.
func Schemes(keys *auth.Keys, tokens *auth.Tokens, operators *auth.Operators) []api.Scheme {
	acting := keys.Scheme(userScheme)
	acting.With = append(acting.With, api.Scheme{Name: "userToken", BearerFormat: "JWT", Description: "From partner/auth/token."})
	acting.User = func(r *http.Request) (string, error) {
		if r.Header.Get("Authorization") == "" {
			return "", errNoToken
		}
		who, err := tokens.Identify(r)
		if err != nil {
			return "", errBadToken
		}
		return who.ID, nil
	}
	return []api.Scheme{keys.Scheme(partnerScheme), acting, operators.Scheme(operatorScheme)}
}
