package access

import (
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"fmt"

	"coffer/fsm/product/vaultspay/client"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (r *keyRing) routes() []api.Route {
	return []api.Route{
		api.Get("/encryption-key", r.publish, api.Spec{Summary: "The public key that wraps session keys", Scope: wire.None}),
		api.Post("/encryption-key/rotate", r.rotate, api.Spec{
			Summary: "Replace the public key", Description: "The former one serves for 24 hours, or until this is called again.",
			Scope: wire.Platform, NoDryRun: true,
		}),
	}
}

type publicKey struct {
	ID               string `json:"kid"`
	Algorithm        string `json:"algorithm"`
	ContentAlgorithm string `json:"contentAlgorithm"`
	Key              string `json:"publicKey" doc:"Base64 of the DER SubjectPublicKeyInfo"`
}

func publicOf(pair client.KeyPair) publicKey {
	id := sha256.Sum256([]byte(pair.Public))
	return publicKey{hex.EncodeToString(id[:]), "RSA-OAEP-256", "A256GCM", pair.Public}
}

// publish makes the first pair when somebody asks for it: that takes seconds.
func (r *keyRing) publish(c *api.Call, _ api.Empty) (publicKey, error) {
	var pairs []client.KeyPair
	err := c.Read(func(v *store.View) error {
		pairs = client.KeyPairs(v, store.TimeOf(c.Time()))
		return nil
	})
	if err != nil {
		return publicKey{}, err
	}
	if pairs != nil {
		return publicOf(pairs[0]), nil
	}
	pair, err := r.draw(c, false)
	if err == nil {
		pair, err = client.UseKeyPair.Submit(node{c}, r.Proposer, pair)
	}
	return publicOf(pair), unprepared(err)
}

func (r *keyRing) rotate(c *api.Call, _ api.Empty) (publicKey, error) {
	if err := c.Read(func(*store.View) error { return nil }); err != nil { // before seconds are spent
		return publicKey{}, err
	}
	pair, err := r.draw(c, true)
	if err != nil {
		return publicKey{}, unprepared(err)
	}
	pair, err = client.UseKeyPair.Submit(c, r.Proposer, pair)
	return publicOf(pair), err
}

const keyBits = 3072

// draw makes one pair at a time. Unless a fresh one is wanted it is the same for all callers,
// so strangers make a node draw once. The call's deadline begins anew.
func (r *keyRing) draw(c *api.Call, fresh bool) (client.KeyPair, error) {
	r.drawing.Lock()
	defer r.drawing.Unlock()
	defer c.Insist()
	if r.drawn.Public != "" && !fresh {
		return r.drawn, nil
	}
	private, err := rsa.GenerateKey(rand.Reader, keyBits)
	if err != nil {
		return client.KeyPair{}, fmt.Errorf("draw a key pair: %w", err)
	}
	r.drawn, err = SealPair(context.WithoutCancel(c), r.Personal, private)
	return r.drawn, err
}

// SealPair is a private key as state may hold it.
func SealPair(ctx context.Context, keys *personal.Keys, private *rsa.PrivateKey) (client.KeyPair, error) {
	own, err := keys.Of(ctx, "")
	if err != nil {
		return client.KeyPair{}, err
	}
	public, err := x509.MarshalPKIXPublicKey(&private.PublicKey)
	text := base64.StdEncoding.EncodeToString
	return client.KeyPair{Public: text(public), Private: own.Seal(text(x509.MarshalPKCS1PrivateKey(private)))}, err
}
