package api

import (
	"net/http"
	"slices"
	"time"

	"coffer/fsm"
)

// Credential is somebody whom this process has identified by other means than a scheme,
// such as a cookie. It opens only routes that take the scheme, and sessions, roles and
// limits are checked as for everybody. The zero value is nobody.
type Credential struct {
	Scheme string
	Actor  fsm.Actor
	Tenant string // whose surface is meant where paths are shared; may be empty
}

// Refusal is a problem with the words that its area has for it.
type Refusal struct {
	Answer  Answer
	Problem *Problem
}

func (r *Refusal) Error() string { return r.Problem.Error() }

// Unwrap returns the problem.
func (r *Refusal) Unwrap() error { return r.Problem }

// relay is what a call has that another one has made.
type relay struct {
	as      Credential
	refusal error
}

// Relay answers another request of the same client, without the network. A refusal is
// not written but returned, as a *Refusal. It also reaches the routes of a surface that is switched
// off, because staff sign in through those of AEVION.
func (c *Call) Relay(w http.ResponseWriter, r *http.Request, as Credential) error {
	r.Host, r.RemoteAddr, r.TLS = c.request.Host, c.request.RemoteAddr, c.request.TLS
	r.Header.Set("User-Agent", c.Header("User-Agent"))
	inner := &Call{
		Context: c.Context, mux: c.mux, area: c.mux.fallback, request: r, writer: w, header: w.Header(),
		start: time.Now(), now: c.mux.options.Now(), trace: c.trace, ip: c.ip, relay: &relay{as: as},
	}
	inner.slot.FindsOff = true
	c.mux.answer(inner)
	return inner.relay.refusal
}

// identify says who asks, or why a protected route refuses.
func (c *Call) identify() (fsm.Actor, *Problem) {
	if c.relay != nil && slices.Contains(c.target.Spec.Auth.schemes, c.relay.as.Scheme) {
		return c.relay.as.Actor, nil
	}
	return identify(c.request, c.target.schemes)
}
