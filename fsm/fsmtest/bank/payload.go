package bank

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"time"

	"coffer/fsm/product/virtuoz/platform"
)

// Payload is one that holds now, for the ledger of the bank.
func (b *Bank) Payload(purpose, body string) platform.Payload {
	now := b.Clock.Std().UTC()
	return platform.Payload{
		Purpose: purpose, Audience: "ledger.example.com/main", IssuedAt: now, ExpiresAt: now.Add(5 * time.Minute),
		Nonce: fmt.Sprintf("n-%016d", len(b.History())), Body: json.RawMessage(body),
	}
}

// Sign signs a payload for a purpose, with a key that the settings name from now on.
func (b *Bank) Sign(purpose string, p platform.Payload) platform.Signed {
	b.Helper()
	key, encode := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), base64.RawURLEncoding.EncodeToString
	b.Set("VIRTUOZ_OPERATOR_KEYS", "ops:"+encode(key[ed25519.SeedSize:]))
	text, err := json.Marshal(p)
	if err != nil {
		b.Fatal(err)
	}
	signature := ed25519.Sign(key, []byte("virtuoz-operator-v1\n"+purpose+"\n"+encode(text)))
	return platform.Signed{Key: "ops", Algorithm: "Ed25519", Payload: encode(text), Signature: encode(signature)}
}

// Signed is a Payload with its signature.
func (b *Bank) Signed(purpose, body string) platform.Signed {
	return b.Sign(purpose, b.Payload(purpose, body))
}
