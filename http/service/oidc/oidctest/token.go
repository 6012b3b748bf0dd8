package oidctest

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"maps"
	"math/big"
	"net/http"
	"sync"
	"time"

	"github.com/golang-jwt/jwt/v5"
)

// Claims are the members of a token.
type Claims = map[string]any

// Signature says how a token is signed.
type Signature int

// Only the first is one that a client may accept.
const (
	Genuine    Signature = iota // RS256 with the published key
	OtherKey                    // RS256 with a key that was never published, under the id of the published one
	Unsigned                    // the algorithm "none"
	WithSecret                  // HS256 with the client's secret, which the metadata do not offer
	RetiredKey                  // RS256 with the key from before Rotate
)

// Token describes a token by how it differs from a correct one about nobody.
type Token struct {
	Claims    Claims // are added or replace those of the provider; nil removes one
	Signature Signature
}

// A key takes long to make, so all providers of a process share three.
var firstKey, secondKey, otherKey = sync.OnceValue(newKey), sync.OnceValue(newKey), sync.OnceValue(newKey)

func newKey() *rsa.PrivateKey {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		panic(err) // only for a size that is not supported
	}
	return key
}

var encode = base64.RawURLEncoding.EncodeToString

func digest(of []byte) string {
	sum := sha256.Sum256(of)
	return encode(sum[:])
}

// Rotate replaces the signing key at once, and stops publishing the old one. It works one time.
func (p *Provider) Rotate() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.key = secondKey()
}

// publishKeys answers with a key set of RFC 7517.
func (p *Provider) publishKeys(w http.ResponseWriter, _ *http.Request) {
	answer(w, http.StatusOK, Claims{"keys": []Claims{{
		"kty": "RSA", "use": "sig", "alg": "RS256", "kid": digest(p.key.N.Bytes()),
		"n": encode(p.key.N.Bytes()), "e": encode(big.NewInt(int64(p.key.E)).Bytes()),
	}}})
}

// LogoutEvent is the member of the claim "events" that makes a token a logout token.
const LogoutEvent = "http://schemas.openid.net/event/backchannel-logout"

// LogoutToken makes the token of Back-Channel Logout, 2.4. The caller gives "sub", "sid" or both.
func (p *Provider) LogoutToken(token Token) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.sign("logout+jwt", Claims{"jti": rand.Text(), "events": Claims{LogoutEvent: Claims{}}}, token)
}

// sign adds the claims that all tokens have.
func (p *Provider) sign(kind string, usual Claims, token Token) string {
	now := p.Now()
	claims := jwt.MapClaims{"iss": p.Issuer, "aud": ClientID, "iat": now.Unix(), "exp": now.Add(2 * time.Minute).Unix()}
	maps.Copy(claims, usual)
	maps.Copy(claims, token.Claims)
	maps.DeleteFunc(claims, func(_ string, value any) bool { return value == nil })

	method, key, named := jwt.SigningMethod(jwt.SigningMethodRS256), any(p.key), p.key
	switch token.Signature {
	case OtherKey:
		key = otherKey()
	case Unsigned:
		method, key = jwt.SigningMethodNone, jwt.UnsafeAllowNoneSignatureType
	case WithSecret:
		method, key = jwt.SigningMethodHS256, []byte(ClientSecret)
	case RetiredKey:
		key, named = firstKey(), firstKey()
	}
	unsigned := jwt.NewWithClaims(method, claims)
	unsigned.Header["typ"], unsigned.Header["kid"] = kind, digest(named.N.Bytes())
	signed, err := unsigned.SignedString(key)
	if err != nil {
		panic(err) // only for claims that are no JSON
	}
	return signed
}
