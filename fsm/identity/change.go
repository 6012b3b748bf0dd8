package identity

import (
	"coffer/fsm"
	"coffer/store"
)

// What of an account can change.
const (
	OfPassword = "password"
	OfFactor   = "mfa"
	OfAddress  = "email"
	OfRole     = "role"
)

// Change is something new about how a user gets in, or what they may do.
type Change struct {
	User    store.ID
	Of      string
	Granted string // the role that an operator has given
}

// Ending is the end of a session before its time.
type Ending struct {
	Session Session
	Reused  bool // somebody has sent one of its old refresh tokens
}

// Hooks that tell what has happened. Their listeners cannot refuse it.
var (
	Changed      = fsm.NewHook[Change]("identity.changed")
	SessionEnded = fsm.NewHook[Ending]("identity.session_ended")
)

func tell[T any](ctx *fsm.Context, hook fsm.Hook[T], event T) {
	if err := hook.Fire(ctx, event); err != nil {
		panic(err) // a mistake of the listener, which fails the command
	}
}
