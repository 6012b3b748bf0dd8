package client

import (
	"coffer/fsm"
	"coffer/store"
)

// Nonce is the input of ClaimNonce.
type Nonce struct {
	Name store.Bytes16 `cbor:"1,keyasint"` // keyed hash of the nonce and of who uses it
}

type claim struct {
	Name store.Bytes16 `cbor:"1,keyasint"`
	At   store.Time    `cbor:"2,keyasint"`
}

var nonces = store.NewPartitioned("client.nonces", func(c *claim) store.Bytes16 { return c.Name }).Scattered()

// ErrReplayed refuses a nonce that is claimed.
var ErrReplayed = fsm.Reject(fsm.Conflict, "nonce_replayed")

// ClaimNonce takes a nonce for as long as an access token lives. It comes ahead of the
// command of a write, so that a refusal of that leaves it taken.
var ClaimNonce = fsm.Command[Nonce, fsm.Nothing]{Name: "client.claim_nonce/1", Rejects: fsm.Rejections{ErrReplayed}}

func claimNonce(ctx *fsm.Context, c Nonce) (fsm.Nothing, error) {
	since := ctx.Now.Add(-AccessLife)
	if known, ok := nonces.Get(ctx, c.Name); ok && known.At > since {
		return fsm.Nothing{}, ErrReplayed
	}
	nonces.Put(ctx, ctx.Now, claim{c.Name, ctx.Now})
	nonces.Drop(ctx, since)
	return fsm.Nothing{}, nil
}
