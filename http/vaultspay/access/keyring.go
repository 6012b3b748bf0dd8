package access

import (
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"fmt"
	"slices"
	"sync"

	lru "github.com/hashicorp/golang-lru/v2"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/client"
	"coffer/http/api"
	"coffer/http/vaultspay/session"
	"coffer/store"
)

// keyRing unwraps session keys with the pairs in state.
type keyRing struct {
	api.Services
	private  *lru.Cache[string, *rsa.PrivateKey] // by the public half
	sessions *lru.Cache[[32]byte, session.Key]   // by the hash of that half and the header

	drawing sync.Mutex
	drawn   client.KeyPair // the latest
}

// MaxKeptKeys is how many unwrapped keys are kept: who sends one again pays no RSA.
const MaxKeptKeys = 4096

func newKeyRing(s api.Services) *keyRing {
	private, _ := lru.New[string, *rsa.PrivateKey](2) // only a size below 1 fails
	sessions, _ := lru.New[[32]byte, session.Key](MaxKeptKeys)
	return &keyRing{Services: s, private: private, sessions: sessions}
}

// unwrap reads x-auth-signature. This node may not have heard of a new pair yet, so it asks
// the newest state before it refuses. Pay may refuse a key that would take RSA.
func (r *keyRing) unwrap(c *api.Call, header string, pay func() error) (session.Key, error) {
	var tried []client.KeyPair
	for _, level := range []fsm.Level{fsm.Stale, fsm.Linearizable} {
		pairs, err := r.serving(c, level)
		if err != nil {
			return session.Key{}, err
		}
		if slices.Equal(pairs, tried) {
			continue
		}
		if key, err := r.try(c, pairs, header, pay); !errBadKey.Is(err) {
			return key, err
		}
		tried = pairs
	}
	return session.Key{}, errBadKey
}

func (r *keyRing) serving(c *api.Call, level fsm.Level) (pairs []client.KeyPair, err error) {
	err = r.Reader.Read(c, level, func(v *store.View) error {
		pairs = client.KeyPairs(v, store.TimeOf(c.Time()))
		return nil
	})
	return pairs, err
}

func (r *keyRing) try(c *api.Call, pairs []client.KeyPair, header string, pay func() error) (session.Key, error) {
	name := func(pair client.KeyPair) [32]byte { return sha256.Sum256([]byte(pair.Public + " " + header)) }
	for _, pair := range pairs {
		if key, known := r.sessions.Get(name(pair)); known {
			return key, nil
		}
	}
	if err := pay(); err != nil {
		return session.Key{}, err
	}
	for _, pair := range pairs {
		private, err := r.privateOf(c, pair)
		if err != nil {
			return session.Key{}, fmt.Errorf("open the private key: %w", err)
		}
		if key, ok := session.Unwrap(private, header); ok {
			r.sessions.Add(name(pair), key)
			return key, nil
		}
	}
	return session.Key{}, errBadKey
}

func (r *keyRing) privateOf(c *api.Call, pair client.KeyPair) (*rsa.PrivateKey, error) {
	if private, known := r.private.Get(pair.Public); known {
		return private, nil
	}
	own, err := r.Personal.Of(c, "")
	if err != nil {
		return nil, err
	}
	text, err := own.Open(pair.Private)
	if err != nil {
		return nil, err
	}
	der, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return nil, err
	}
	private, err := x509.ParsePKCS1PrivateKey(der)
	if err == nil {
		r.private.Add(pair.Public, private)
	}
	return private, err
}
