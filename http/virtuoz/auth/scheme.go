package auth

import (
	"errors"
	"net/http"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/virtuoz/wire"
)

// streamPath takes an expired token: browsers cannot refresh before they reconnect.
const streamPath = wire.Prefix + "/notifications/stream"

func (a *area) schemes() []api.Scheme {
	return []api.Scheme{
		{Name: wire.BearerScheme, Identify: a.byHeader, BearerFormat: "JWT", Description: "Access token of a login. It holds for 15 minutes, and ends with its session."},
		{Name: wire.CookieScheme, Identify: a.byCookie, Cookie: accessCookie.name, Description: "The same token. Over TLS the name begins with __Host-."},
		a.machineScheme(),
	}
}

func (a *area) byHeader(r *http.Request) (fsm.Actor, error) {
	token, err := auth.Bearer(r)
	if err != nil {
		return fsm.Actor{}, err
	}
	return a.identify(r, token)
}

func (a *area) byCookie(r *http.Request) (fsm.Actor, error) {
	token, err := a.cookie(r, accessCookie)
	if err != nil {
		return fsm.Actor{}, err
	}
	if token == "" {
		return fsm.Actor{}, api.ErrNoCredential
	}
	return a.identify(r, token)
}

// identify takes only user and session from a token. All else is asked of the state.
func (a *area) identify(r *http.Request, token string) (fsm.Actor, error) {
	claims, expired, err := a.tokens.Inspect(token)
	if err != nil {
		return fsm.Actor{}, err
	}
	if expired && r.URL.Path != streamPath {
		return fsm.Actor{}, api.ProblemOf(wire.ErrTokenExpired, false)
	}
	return fsm.Actor{Kind: fsm.User, ID: claims.Subject, Session: claims.Session}, nil
}

// cookie is one of the two in which a browser keeps its tokens.
type cookie struct {
	name, prefix, path string // the prefix is for TLS
	site               http.SameSite
}

var (
	accessCookie  = cookie{"vtz_access", "__Host-", "/", http.SameSiteLaxMode}
	refreshCookie = cookie{"vtz_refresh", "__Secure-", wire.Prefix + "/auth", http.SameSiteStrictMode}

	sameOrigin = http.NewCrossOriginProtection()
)

// cookie returns the value of one, empty without it. It refuses a write from a foreign origin.
func (a *area) cookie(r *http.Request, k cookie) (string, error) {
	sent, err := r.Cookie(k.prefix + k.name)
	if err != nil && r.TLS == nil {
		sent, _ = r.Cookie(k.name)
	}
	if sent == nil {
		return "", nil
	}
	if sameOrigin.Check(r) != nil && !slices.Contains(*a.origins(), r.Header.Get("Origin")) {
		return "", api.ProblemOf(identity.ErrForbidden, false)
	}
	return sent.Value, nil
}

func (k cookie) set(c *api.Call, value string, seconds int) {
	if c.Secure() {
		k.name = k.prefix + k.name
	}
	c.SetCookie(&http.Cookie{Name: k.name, Value: value, Path: k.path, MaxAge: seconds, HttpOnly: true, Secure: c.Secure(), SameSite: k.site})
}

func clearCookies(c *api.Call) {
	if !c.DryRun() {
		accessCookie.set(c, "", -1)
		refreshCookie.set(c, "", -1)
	}
}

// whyNobody is the refusal that a route which also takes nobody has not made.
func (a *area) whyNobody(c *api.Call) error {
	_, err := a.byCookie(c.Request())
	if problem, ok := errors.AsType[*api.Problem](err); ok {
		return problem
	}
	return errNobody
}
