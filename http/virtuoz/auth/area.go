// Package auth is how people get into VirtuOZ: accounts, tokens and cookies, sessions, the
// second factor and mailed codes.
package auth

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/clock"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type area struct {
	api.Services
	tokens  *auth.Tokens
	door    *auth.Door
	origins func() *[]string // that may use cookies, beside our own
}

// accessLife is how long an access token holds.
const accessLife = 15 * time.Minute

// New makes the areas, and the schemes by which all areas know a user.
func New(s api.Services) ([]api.Area, []api.Scheme, error) {
	tokens, err := auth.NewTokens(auth.Options{
		Secret: []byte(s.Secret("AUTH_JWT_SECRET")), Issuer: wire.Surface, Lifetime: func() time.Duration { return accessLife }, Now: clock.Of(s.Reader),
	})
	if err != nil {
		return nil, nil, fmt.Errorf("AUTH_JWT_SECRET: %w", err)
	}
	a := &area{s, tokens, auth.NewDoor(s), api.Settings(s, func(v *store.View) []string { return settings.VirtuOZOrigins.Of(v) })}
	secrets := wire.Area("auth", "Auth", codes, slices.Concat(a.accountRoutes(), a.loginRoutes(), a.logoutRoutes(), a.factorRoutes(), a.passwordRoutes())...)
	secrets.NoKeys = true // a repeated guess has to count again
	secrets.Sets = []api.Parameter{{Name: "Set-Cookie", Doc: "Sets vtz_access and vtz_refresh when tokens are issued, and clears them at a logout."}}
	return []api.Area{secrets, wire.Area("sessions", "Auth", codes, a.sessionRoutes()...)}, a.schemes(), nil
}

var (
	errAttempts  = fsm.Reject(fsm.Limited, wire.TooManyAttempts.Code)
	errChallenge = fsm.Reject(fsm.Unauthenticated, "challenged")
	errNobody    = fsm.Reject(fsm.Unauthenticated, wire.User.Missing())
)

var codes = api.Codes{
	errChallenge.Code:             {Status: http.StatusUnauthorized, Code: wire.MFARequired.Code, Message: "This account needs a second factor. Send a code and the challenge token to auth/mfa/verify."},
	identity.ErrEmailTaken.Code:   wire.AlreadyExists,
	identity.ErrCodeRequired.Code: wire.CodeInvalid,
	identity.ErrWrongCode.Code:    wire.CodeInvalid,
	identity.ErrWrongToken.Code:   wire.CodeInvalid,
	identity.ErrFactorActive.Code: wire.InvalidState,
	identity.ErrNoFactor.Code:     wire.InvalidState,
	identity.ErrNoSession.Code:    wire.NotFound,
}

// guarded declares a route at which a password or a code can be guessed.
func guarded[In, Out any](pattern string, handle func(*api.Call, In) (Out, error), spec api.Spec) api.Route {
	spec.Rate, spec.NoDryRun, spec.Rejections = api.RateStrict, true, spec.Rejections.And(errAttempts)
	if !spec.Auth.Public() {
		spec.Words = api.Codes{identity.ErrBadCredentials.Code: wire.PasswordWrong}
	}
	return api.Post(pattern, func(c *api.Call, in In) (Out, error) {
		out, err := handle(c, in)
		return out, reworded(err)
	}, spec)
}

// reworded says what the table of codes cannot: guessing is no rate limit, and a state has a name.
func reworded(err error) error {
	r, _ := fsm.AsRejection(err)
	switch {
	case identity.ErrTooManyGuesses.Is(err):
		return errAttempts.With(r.Details...)
	case identity.ErrFactorActive.Is(err):
		return r.With(fsm.Text("status", "enabled"))
	case identity.ErrNoFactor.Is(err):
		return r.With(fsm.Text("status", "disabled"))
	}
	return err
}
