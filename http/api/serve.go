package api

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"runtime/debug"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/http/api/binding"
	"coffer/store"
)

// ServeHTTP answers one request.
func (m *Mux) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	c := &Call{
		Context: r.Context(), mux: m, area: m.fallback, request: r, writer: w, header: w.Header(),
		start: time.Now(), now: m.options.Now(), trace: traceOf(r.Header), ip: m.options.Proxies.Client(r),
	}
	c.meter()
	defer c.turn.end()
	m.answer(c)
}

// answer takes a call from its first header to its line in the log.
func (m *Mux) answer(c *Call) {
	c.header[headerNoSniff] = noSniff
	c.header[headerCache] = noStore
	c.set(headerTrace, c.trace)
	if observe := m.options.Observe.Started; observe != nil {
		observe()
	}
	defer m.end(c)
	m.serve(c)
}

// checks are what a request passes before its handler, in this order. The first
// that fails answers.
var checks = [...]func(*Call) *Problem{
	(*Call).checkTarget,  // its URL and host
	(*Call).findRoute,    // or a preflight
	(*Call).admit,        // by rate, of whoever asks
	(*Call).readDryRun,   // before anybody looks at a password
	(*Call).choose,       // between surfaces that share a path
	(*Call).open,         // the codec of its area
	(*Call).checkVersion, // of the state machine, which a new credential needs too
	(*Call).authenticate, // the credential
	(*Call).checkRights,  // roles and scopes
	(*Call).actFor,       // the user whom a key names
	(*Call).verify,       // the signature of who signs
	(*Call).claim,        // what guards against replay
	(*Call).readKey,
}

// serve takes a request through all checks to its handler, which reads the body.
func (m *Mux) serve(c *Call) {
	for _, check := range checks {
		if problem := check(c); problem != nil {
			c.refuse(problem)
			return
		}
		if c.sent {
			return // a preflight
		}
	}
	t := c.target
	if t.raw != nil {
		c.serveRaw(t.raw)
		return
	}
	out, err := t.run(c, t.binder)
	if refusal := c.vetReplay(); refusal != nil {
		err = refusal
	}
	if refusal := c.turn.refusal(); refusal != nil {
		c.header["Connection"] = []string{"close"} // else net/http waits for more of the body before it answers
		err = refusal
	}
	waiting, waits := errors.AsType[Waiting](err)
	switch {
	case waits:
		c.answer(waiting)
	case err != nil:
		m.checkDamage(err)
		c.refuse(ProblemOf(err, t.Writes()))
	default:
		c.answer(out)
	}
}

// admit finds out who asks, and counts the request.
func (c *Call) admit() *Problem {
	c.actor, c.refused = c.identify()
	if c.actor.Kind == fsm.Key && c.target.Spec.Auth.Public() {
		c.actor = fsm.Actor{} // nobody will prove it, so it has no limit of its own
	}
	return c.limit(c.target.area.surface.Limits, c.target.class)
}

// authenticate refuses whoever has not the credential that the route asks for.
func (c *Call) authenticate() *Problem {
	t := c.target
	if t.Spec.Auth.Public() {
		c.actor = fsm.Actor{}
	} else if c.refused != nil && !t.Spec.Auth.admitsNobody(c.request) {
		if c.refused.Code == CodeAuthRequired {
			c.refused.Code = t.Spec.Auth.Missing()
		}
		return c.refused
	}
	c.actor.Tenant = cmp.Or(c.actor.Tenant, t.area.surface.Tenant)
	return nil
}

// checkDamage stops the node if an error says that its data is damaged.
func (m *Mux) checkDamage(err error) {
	var damage store.Corruption
	if errors.As(err, &damage) {
		m.options.Fatal(damage)
	}
}

var hyphens = strings.NewReplacer("-", "", "_", "")

// readDryRun reads ?dryRun= of a write. What is neither true nor false might mean
// either, so it is refused.
func (c *Call) readDryRun() *Problem {
	if c.request.URL.RawQuery == "" || !c.target.Writes() {
		return nil
	}
	query, err := url.ParseQuery(c.request.URL.RawQuery)
	if err != nil {
		return badRequest("query", "must be percent-encoded", err)
	}
	for name := range query {
		if name != "dryRun" && strings.EqualFold(hyphens.Replace(name), "dryRun") {
			return badRequest(name, "must be written dryRun", nil) // else it would happen
		}
	}
	values, given := query["dryRun"]
	switch {
	case !given, len(values) == 1 && values[0] == "false":
		return nil
	case len(values) == 1 && values[0] == "true" && c.target.Spec.NoDryRun:
		return &Problem{Kind: fsm.Invalid, Code: CodeNoDryRun}
	case len(values) == 1 && values[0] == "true":
		c.dryRun = true
		c.header[headerDryRun] = headerTrue
		return nil
	}
	return badRequest("dryRun", binding.ReasonBool+", once", nil)
}

// end recovers, logs and observes. Nothing about a panic leaves the process.
func (m *Mux) end(c *Call) {
	reason := recover()
	if reason != nil {
		m.recovered(c, reason)
	}
	c.release()
	c.log()
	if observe := m.options.Observe.Finished; observe != nil {
		observe(c.area.surface.Name, c.label(), c.status, time.Since(c.start))
	}
	if reason == http.ErrAbortHandler || (reason != nil && c.broken) {
		panic(http.ErrAbortHandler)
	}
}

func (m *Mux) recovered(c *Call, reason any) {
	if reason == http.ErrAbortHandler {
		return
	}
	if err, ok := reason.(error); ok {
		m.checkDamage(err)
	}
	cause := fmt.Errorf("panic: %v\n%s", reason, debug.Stack())
	if c.sent {
		c.broken, c.cause = true, cause // half an answer is out: the connection ends
		return
	}
	if lacking, ok := reason.(*store.ArchiveError); ok {
		c.refuse(ProblemOf(lacking, false))
		return
	}
	c.refuse(&Problem{Kind: fsm.Internal, Code: CodeInternal, Cause: cause})
}
