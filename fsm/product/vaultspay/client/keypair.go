package client

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// KeyPair is the RSA key with which clients wrap their session keys.
type KeyPair struct {
	Public  string `cbor:"1,keyasint"`           // Base64 of the DER SubjectPublicKeyInfo
	Private string `cbor:"2,keyasint,omitempty"` // encrypted under the data key of the appliance
}

type keyRing struct {
	Current KeyPair    `cbor:"1,keyasint"`
	Former  KeyPair    `cbor:"2,keyasint"`
	Since   store.Time `cbor:"3,keyasint"`
}

var keyRings = store.NewTable("client.key_pairs", func(*keyRing) store.ID { return "ring" })

// KeyPairs returns those that serve at a time: the current one, and for a day the one before.
func KeyPairs(r store.Reader, now store.Time) []KeyPair {
	switch ring, made := keyRings.Get(r, "ring"); {
	case !made:
		return nil
	case ring.Former.Public != "" && now < ring.Since.Add(store.Day):
		return []KeyPair{ring.Current, ring.Former}
	default:
		return []KeyPair{ring.Current}
	}
}

// UseKeyPair returns the public half of the current pair. A node offers the first pair,
// and the first offer wins; a credential with platform replaces it.
var UseKeyPair = fsm.Command[KeyPair, KeyPair]{Name: "client.use_key_pair/1", Rejects: fsm.Rejections{identity.ErrScopeMissing}}

func useKeyPair(ctx *fsm.Context, c KeyPair) (KeyPair, error) {
	offered := ctx.Actor.Kind == fsm.Node
	if err := permit(ctx, platform); err != nil && !offered {
		return KeyPair{}, err
	}
	ring, made := keyRings.Get(ctx, "ring")
	if !made || !offered && c.Public != ring.Current.Public {
		ring = keyRing{c, ring.Current, ctx.Now}
		keyRings.Put(ctx, ring)
	}
	return KeyPair{Public: ring.Current.Public}, nil
}
