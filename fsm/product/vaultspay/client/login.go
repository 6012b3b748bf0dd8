package client

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Bounds of tokens. Access tokens are signed at the door, and hold while their credential does.
const (
	AccessLife  = store.Hour
	RefreshLife = 5 * store.Day
	MaxTokens   = 20 // refresh tokens of a credential
)

// loginRow holds the refresh tokens of a credential, the newest first.
type loginRow struct {
	Key    store.ID `cbor:"1,keyasint"`
	Tokens []token  `cbor:"2,keyasint"`
}

type token struct {
	Hash      string        `cbor:"1,keyasint"`
	ExpiresAt store.Time    `cbor:"2,keyasint"`
	Visit     store.Bytes16 `cbor:"3,keyasint"` // see identity.Attempt
}

var logins = store.NewTable("client.logins", func(l *loginRow) store.ID { return l.Key })

// Knows tells that one of the latest logins of a credential came from a source.
func Knows(r store.Reader, key store.ID, visit store.Bytes16) bool {
	l, _ := logins.Get(r, key)
	return slices.ContainsFunc(l.Tokens, func(t token) bool { return t.Visit == visit })
}

// Token is a refresh token as a client shows it, and the input of Refresh.
type Token struct {
	App  uint64   `cbor:"1,keyasint"` // the number that the client says it has
	Key  store.ID `cbor:"2,keyasint"`
	Hash string   `cbor:"3,keyasint"`
}

// Login is the input of LogIn: the door has verified the secret and drawn the token.
type Login struct {
	Token   Token            `cbor:"1,keyasint"`
	Attempt identity.Attempt `cbor:"2,keyasint"`
}

// Granted says for whom the door may sign an access token, and from when tokens count.
type Granted struct {
	Actor fsm.Actor  `cbor:"1,keyasint"`
	At    store.Time `cbor:"2,keyasint"` // by the clock of the leader
}

// LogIn gives a credential one more refresh token.
var LogIn = fsm.Command[Login, Granted]{
	Name: "client.log_in/1", Rejects: fsm.Rejections{identity.ErrTooManyGuesses, identity.ErrBadCredentials, ErrOtherApp, ErrAppSuspended,
		identity.ErrMustReplace},
	Words: fsm.Words{Title: "Sign-in"},
}

func logIn(ctx *fsm.Context, c Login) (Granted, error) {
	if err := c.Attempt.Due(ctx, ctx.Clock); err != nil {
		return Granted{}, err
	}
	if k, _ := identity.FindKey(ctx, c.Token.Key); k.OnlyReplacesItself(ctx) {
		return Granted{}, identity.ErrMustReplace
	}
	granted, err := grant(ctx, c.Token, identity.ErrBadCredentials)
	if err != nil {
		return Granted{}, err
	}
	l, _ := logins.Get(ctx, c.Token.Key)
	tokens := append([]token{{c.Token.Hash, ctx.Clock.Add(RefreshLife), c.Attempt.Visit}}, l.Tokens...)
	logins.Put(ctx, loginRow{c.Token.Key, tokens[:min(len(tokens), MaxTokens)]})
	return granted, nil
}

// ErrBadToken answers a refresh token that has ended, or never was one.
var ErrBadToken = fsm.Reject(fsm.Unauthenticated, "invalid_refresh_token")

// Refresh grants access for a refresh token, which stays as it is.
var Refresh = fsm.Command[Token, Granted]{
	Name: "client.refresh/1", Rejects: fsm.Rejections{ErrBadToken, ErrOtherApp, ErrAppSuspended},
	Words: fsm.Words{Title: "New token"},
}

func refresh(ctx *fsm.Context, c Token) (Granted, error) {
	l, _ := logins.Get(ctx, c.Key)
	if !slices.ContainsFunc(l.Tokens, func(t token) bool { return t.Hash == c.Hash && ctx.Clock < t.ExpiresAt }) {
		return Granted{}, ErrBadToken
	}
	return grant(ctx, c, ErrBadToken)
}

// grant answers ended for a credential that is deleted or expired.
func grant(ctx *fsm.Context, t Token, ended error) (Granted, error) {
	k, _ := identity.FindKey(ctx, t.Key)
	switch _, err := Admit(ctx, k.Actor(), t.App, ctx.Now); {
	case identity.ErrInvalidKey.Is(err):
		return Granted{}, ended
	case err != nil:
		return Granted{}, err
	}
	return Granted{k.Actor(), ctx.Clock}, identity.UseKey(ctx, k)
}
