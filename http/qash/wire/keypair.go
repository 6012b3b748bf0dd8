package wire

import (
	"strings"

	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/store"
)

// KeyPair is a new API key of a partner with its secret.
type KeyPair struct {
	ID        store.ID `json:"keyId"`
	Key       string   `json:"apiKey"`
	Secret    string   `json:"apiSecret,omitzero" doc:"Shown this once"`
	CreatedAt api.Time `json:"createdAt"`
}

// KeyPairOf splits the text that auth.Keys.Create has returned into the key and its secret.
func KeyPairOf(keys *auth.Keys, k *identity.Key, text string) KeyPair {
	shown := keys.Shown(k.ID)
	return KeyPair{ID: k.ID, Key: shown, Secret: strings.TrimPrefix(text, shown), CreatedAt: api.Time(k.CreatedAt)}
}
