package sso

import (
	"coffer/fsm"
	"coffer/store"
)

// token is an ID token or a logout token that has been used.
type token struct {
	Hash      store.Bytes16 `cbor:"1,keyasint"`
	Visit     store.Bytes16 `cbor:"2,keyasint"` // the provider's session; the person where it names none
	Opened    []Opened      `cbor:"3,keyasint,omitempty"`
	KeepUntil store.Time    `cbor:"4,keyasint"`
}

var (
	tokens  = store.NewTable("sso.tokens", func(t *token) store.Bytes16 { return t.Hash }).Since(2)
	byVisit = store.AddIndex(tokens, "visit", func(t *token) (store.Bytes16, bool) { return t.Visit, len(t.Opened) > 0 })
	byEnd   = store.AddIndex(tokens, "end", func(t *token) (store.Uint64, bool) { return store.Uint64(t.KeepUntil), true })
)

// ErrTokenUsed refuses a token of the provider the second time.
var ErrTokenUsed = fsm.Reject(fsm.Conflict, "sso_token_used")

// remembered is how long a token is known at least. The HTTP layer takes none that is half as old.
const remembered = store.Hour

// forgottenAtOnce bounds how many old tokens make room for a new one.
const forgottenAtOnce = 16

// keep notes a token until its sessions have ended, and forgets old ones.
func (t token) keep(ctx *fsm.Context) {
	oldest, _ := store.Collect(byEnd.Scan(ctx, store.All{}, nil), forgottenAtOnce)
	for _, old := range oldest {
		if old.KeepUntil <= ctx.Clock {
			tokens.Delete(ctx, old.Hash)
		}
	}
	t.KeepUntil = max(t.KeepUntil, ctx.Clock.Add(remembered))
	tokens.Put(ctx, t)
}
