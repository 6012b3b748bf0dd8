package auth

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"fmt"

	"github.com/golang-jwt/jwt/v5"
	lru "github.com/hashicorp/golang-lru/v2"
)

// Signer hands values to clients and knows them again, unchanged: each is a compact JWS
// with HS256 (RFC 7515). Clients can read them.
type Signer[T any] struct {
	key  func() []byte
	seen *lru.Cache[[sha256.Size]byte, signed[T]] // by the hash of their text: a token comes with every call
}

// remembered is how many verified values a Signer keeps.
const remembered = 4096

// NewSigner derives a key from a secret. What is signed for one purpose fits no other.
func NewSigner[T any](secret, purpose string) Signer[T] {
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(purpose))
	key := mac.Sum(nil)
	seen, _ := lru.New[[sha256.Size]byte, signed[T]](remembered) // fails for a wrong size only
	return Signer[T]{func() []byte { return key }, seen}
}

type signed[T any] struct {
	Value T `json:"data"`
	jwt.RegisteredClaims
}

// Sign binds a value to a subject, under a random id.
func (s Signer[T]) Sign(subject string, value T) (string, error) {
	return jwt.NewWithClaims(jwt.SigningMethodHS256, signed[T]{value, jwt.RegisteredClaims{Subject: subject, ID: rand.Text()}}).SignedString(s.key())
}

// Verify returns a value that was signed for a subject, and its id.
func (s Signer[T]) Verify(subject, text string) (value T, id string, err error) {
	sum := sha256.Sum256([]byte(text))
	if known, ok := s.seen.Get(sum); ok && known.Subject == subject {
		return known.Value, known.ID, nil
	}
	var claims signed[T]
	_, err = jwt.ParseWithClaims(text, &claims, func(*jwt.Token) (any, error) { return s.key(), nil },
		jwt.WithValidMethods([]string{jwt.SigningMethodHS256.Alg()}), jwt.WithStrictDecoding(), jwt.WithSubject(subject))
	if err != nil {
		return value, "", fmt.Errorf("verify a signature: %w", err)
	}
	s.seen.Add(sum, claims)
	return claims.Value, claims.ID, nil
}
