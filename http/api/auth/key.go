package auth

import (
	"cmp"
	"crypto/subtle"
	"hash/maphash"
	"net/http"
	"strings"
	"sync/atomic"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/secret"
	"coffer/store"
)

// Keys reads and writes the API keys of a surface. A key is the prefix, the digits
// of its id and a secret. Whether it holds, and for what, is checked in state.
type Keys struct {
	Header string // that carries a key, or "Authorization" for a bearer token
	Prefix string // of every key, such as "qpn_live_"
	ID     string // prefix of their ids, such as "mk"; no other surface has it
	Tokens *secret.Tokens
	// SecretHeader is for surfaces whose keys are pairs: it carries the secret, which begins
	// with SecretPrefix, and Header the rest.
	SecretHeader, SecretPrefix string

	// First is a secret of the environment. Who sends it is the operator's own
	// service in the tenant FirstOf, and makes the first key. Empty matches nothing.
	First   string
	FirstOf string // empty for the only tenant of the surface

	recent [64]atomic.Pointer[readKey] // by the hash of their texts
}

// readKey is what the text of a key says. It proves nothing, so a revocation need not reach it.
type readKey struct{ text, id, proof string }

// longestKept bounds the text of a readKey, in bytes.
const longestKept = 200

var recentSeed = maphash.MakeSeed()

// idDigits is how many digits an id has behind its prefix.
const idDigits = 32

// errKey answers whatever is no key in the way of one that does not hold.
var errKey = &api.Problem{Kind: identity.ErrInvalidKey.Kind, Code: identity.ErrInvalidKey.Code}

// Identify is the key of a request (api.Scheme).
func (k *Keys) Identify(r *http.Request) (fsm.Actor, error) {
	text, err := k.read(r)
	if err != nil {
		return fsm.Actor{}, err
	}
	if k.First != "" && secret.Equal(text, k.First) {
		return fsm.Actor{Kind: fsm.Service, ID: k.ID + "_first", Tenant: k.FirstOf}, nil
	}
	key := k.parse(text)
	if key == nil {
		return fsm.Actor{}, errKey
	}
	return fsm.Actor{Kind: fsm.Key, ID: key.id, Session: key.proof}, nil
}

// parse returns nil for what is no key of the surface. It hashes the secret of a busy key only once.
func (k *Keys) parse(text string) *readKey {
	slot := &k.recent[maphash.String(recentSeed, text)%uint64(len(k.recent))]
	key := slot.Load()
	if key != nil && subtle.ConstantTimeCompare([]byte(key.text), []byte(text)) == 1 {
		return key
	}
	rest, ours := strings.CutPrefix(text, k.Prefix)
	if !ours || len(rest) <= idDigits || !binding.IsID(k.ID+"_"+rest[:idDigits]) {
		return nil
	}
	key = &readKey{text: text, id: k.ID + "_" + rest[:idDigits], proof: k.Tokens.Hash(rest[idDigits:])}
	if len(text) <= longestKept {
		slot.Store(key)
	}
	return key
}

func (k *Keys) read(r *http.Request) (string, error) {
	if k.Header == "Authorization" {
		return Bearer(r)
	}
	if k.SecretHeader == "" {
		return single(r, k.Header)
	}
	if r.Header.Get(k.Header) == "" || r.Header.Get(k.SecretHeader) == "" {
		return "", api.ErrNoCredential
	}
	name, nameErr := single(r, k.Header)
	proof, proofErr := single(r, k.SecretHeader)
	if err := cmp.Or(nameErr, proofErr); err != nil {
		return "", err
	}
	if len(name) != len(k.Prefix)+idDigits {
		return "", errKey
	}
	return name + proof, nil
}

func single(r *http.Request, header string) (string, error) {
	switch values := r.Header[header]; {
	case len(values) == 0:
		return "", api.ErrNoCredential
	case len(values) > 1 || len(values[0]) > maxToken:
		return "", errKey
	default:
		return values[0], nil
	}
}

// Scheme describes the keys under a name of the surface, such as "apiKey".
func (k *Keys) Scheme(name string) api.Scheme {
	s := api.Scheme{Name: name, Identify: k.Identify, Header: k.Header, Description: "API key. It opens what its scopes say."}
	if k.Header == "Authorization" {
		s.Header, s.BearerFormat = "", "API key"
	}
	if k.SecretHeader != "" {
		s.With = []api.Scheme{{Name: name + "Secret", Header: k.SecretHeader, Description: "Secret of the API key."}}
	}
	return s
}

// Create draws an API key, has a command make it, and returns it with its text, which
// nobody can find out later. A repeated request gets the key without its text.
func (k *Keys) Create(n identity.NewKey, submit func(identity.NewKey) (identity.Key, error)) (key identity.Key, text string, err error) {
	drawn, err := k.Tokens.New(k.SecretPrefix, secretBytes)
	if err != nil {
		return key, "", err
	}
	n.Prefix, n.Hash = k.ID, k.Tokens.Hash(drawn)
	key, err = submit(n)
	if err != nil || key.Hash != n.Hash {
		return key, "", err
	}
	return key, k.Shown(key.ID) + drawn, nil
}

// Replace is Create for a command that replaces the calling key. A repeated request gets identity.ErrKeyReplaced and never the
// new secret, because anybody with a copy of the old key could have sent it.
func (k *Keys) Replace(submit func(identity.NewKey) (identity.Key, error)) (key identity.Key, text string, err error) {
	key, text, err = k.Create(identity.NewKey{}, submit)
	if err == nil && text == "" {
		return identity.Key{}, "", identity.ErrKeyReplaced
	}
	return key, text, err
}

// Shown is the part of a key's text that is no secret.
func (k *Keys) Shown(id store.ID) string { return k.Prefix + strings.TrimPrefix(string(id), k.ID+"_") }

// secretBytes is how much of a key nobody can guess.
const secretBytes = 32
