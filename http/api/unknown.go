package api

import (
	"net/http"
	"reflect"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/http/api/binding"
	"coffer/http/api/spelling"
	"coffer/store"
)

// Unknown says what a write does about a field of its body, or a parameter of its query, that it does not know.
type Unknown uint8

const (
	// RefuseUnknown is the default, because a misspelt amount or limit would otherwise mean "all" or "no limit".
	RefuseUnknown Unknown = iota
	// IgnoreUnknown is for a route that moves no money, and neither makes nor limits a key or a card. HeaderIgnored names
	// the fields, unless Options.StrictRequests refuses them.
	IgnoreUnknown
	// AcceptUnknown is for a route that must never fail for such a field, such as one that freezes or revokes.
	AcceptUnknown
)

// Accepter is the input of a route for which AcceptUnknown holds only with some values, such as the status that freezes.
type Accepter interface {
	// AcceptsUnknown is asked before the input is validated. The names are written as in HeaderIgnored.
	AcceptsUnknown(names []string) bool
}

// With returns the spec with another rule for unknown fields.
func (s Spec) With(u Unknown) Spec {
	s.Unknown = u
	return s
}

// IgnoringUnknown gives IgnoreUnknown to those of the routes that declare nothing else.
func IgnoringUnknown(routes []Route) []Route {
	routes = slices.Clone(routes)
	for i := range routes {
		if spec := &routes[i].Spec; spec.Unknown == RefuseUnknown {
			spec.Unknown = IgnoreUnknown
		}
	}
	return routes
}

// RepeatTest reports whether the result of a dry run is that of an earlier request. Make one with RepeatIf.
type RepeatTest func(v *store.View, tenant string, out any) bool

// RepeatIf makes the RepeatTest of a route whose handler returns Out.
func RepeatIf[Out any](test func(v *store.View, tenant string, out Out) bool) RepeatTest {
	return func(v *store.View, tenant string, out any) bool { return test(v, tenant, *out.(*Out)) }
}

// mayAcceptUnknown reports whether some requests of the route are never refused for an unknown field.
func (r Route) mayAcceptUnknown() bool {
	return r.Spec.Unknown == AcceptUnknown || reflect.PointerTo(r.In).Implements(reflect.TypeFor[Accepter]())
}

// MayIgnore reports whether a response of the route can have HeaderIgnored.
func (a *Area) MayIgnore(r Route) bool { return !a.StrictFields || r.mayAcceptUnknown() }

// judgeUnknown refuses a request for its unknown fields and parameters, or names them in HeaderIgnored.
func (b *binder) judgeUnknown(c *Call, v reflect.Value, f binding.Found, fields binding.Ignored) *Problem {
	var parameters []string
	if c.guardsUnknown() && !c.area.LaxQuery {
		parameters = b.unknownParameters(c.request.URL.Query())
	}
	all := fields
	for _, name := range parameters {
		all = all.WithParameter(name)
	}
	if all == nil {
		return nil
	}
	refuses, err := b.refusesUnknown(c, v, f, all, fields != nil)
	switch {
	case err != nil:
		return ProblemOf(err, false)
	case !refuses:
		c.set(HeaderIgnored, all.String())
		return nil
	case fields != nil:
		return b.refuseField(c, v)
	}
	return b.refuseParameter(c, parameters[0])
}

// guardsUnknown reports whether the route of the call is a write of RefuseUnknown.
func (c *Call) guardsUnknown() bool {
	return c.target.Writes() && c.target.Spec.Unknown == RefuseUnknown
}

// refusesUnknown decides about a request that has unknown names, in its body or else only in its query.
func (b *binder) refusesUnknown(c *Call, v reflect.Value, f binding.Found, names []string, inBody bool) (bool, error) {
	accepter, mayAccept := v.Addr().Interface().(Accepter)
	if c.target.Spec.Unknown == AcceptUnknown || mayAccept && accepter.AcceptsUnknown(names) {
		return false, nil
	}
	if c.area.StrictQuery || c.area.StrictFields && inBody {
		return true, nil
	}
	o := &c.mux.options
	isGuarded := c.guardsUnknown()
	if isGuarded && o.LegacyIgnoresUnknown != nil && o.LegacyIgnoresUnknown() {
		isGuarded = false
		if c.relay == nil && c.again == nil {
			o.Ignored.add(c.target.label, names)
		}
	}
	isStrict := isGuarded || inBody && o.StrictRequests != nil && o.StrictRequests()
	if !isStrict {
		return false, nil
	}
	refuses, err := c.mayBeRefused()
	if err != nil || !refuses {
		return false, err
	}
	repeats, err := b.repeatsByReference(c, v, f)
	return !repeats, err
}

// repeatsByReference finds out by a dry run whether the request only repeats an earlier one with the same reference.
// A refusal would tell its client that money has not moved when in fact it has.
func (b *binder) repeatsByReference(c *Call, v reflect.Value, f binding.Found) (repeats bool, err error) {
	isRepeat := c.target.Spec.IsRepeat
	if isRepeat == nil || b.check(c, v, f) != nil {
		return false, nil
	}
	trial := &Call{
		Context: c.Context, mux: c.mux, target: c.target, area: c.area, request: c.request, header: http.Header{}, start: c.start, now: c.now,
		trace: c.trace, ip: c.ip, params: c.params, body: c.body, actor: c.actor, exchange: c.exchange, dryRun: true,
	}
	defer trial.release()
	out, err := c.target.handle(trial, v.Addr().Interface())
	if err != nil {
		if kind := ProblemOf(err, false).Kind; kind == fsm.Unavailable || kind == fsm.Internal {
			return false, err
		}
		return false, nil // A repeat would have succeeded.
	}
	err = c.mux.options.Reader.Read(c, fsm.Linearizable, func(view *store.View) error {
		repeats = isRepeat(view, trial.actor.Tenant, out)
		return nil
	})
	return repeats, err
}

// refuseField reads the request again, and this time takes an unknown field of its body for a fault.
func (b *binder) refuseField(c *Call, v reflect.Value) *Problem {
	var f binding.Found
	body := []byte(c.body)
	if err := b.decode(c, body, v, &f, &tolerance{refuseUnknown: true}); err != nil {
		return c.malformed(body, err)
	}
	if problem := b.readParameters(c, v, &f); problem != nil {
		return problem
	}
	return b.check(c, v, f)
}

func (b *binder) refuseParameter(c *Call, name string) *Problem {
	violation := &Violation{Field: name, Reason: reasonNoParameter, Code: CodeUnknownField}
	if c.area.StrictQuery { // Its other routes answer so.
		violation = &Violation{Field: name, Reason: reasonNoParameter, Fields: []Field{{Name: "allowed", Value: b.parameters()}}}
	}
	if meant := spelling.Nearest(name, b.plan.Names(binding.FromBody)); meant != "" {
		return withHint(violation, "send "+meant+" in the body")
	}
	return withHint(violation, suggest(name, b.parameters()))
}

// hintForField says what was probably meant by an unknown field of the body, or nothing.
func (b *binder) hintForField(c *Call, unknown *Violation) string {
	name := unknown.Field[strings.LastIndexByte(unknown.Field, '.')+1:]
	if hint := suggest(name, unknown.Known); hint != "" {
		return hint
	}
	meant := spelling.Nearest(name, b.parameters())
	if meant == "" || meant == "dryRun" && c.target.Spec.NoDryRun {
		return ""
	}
	return "send " + meant + " in the query"
}

func suggest(name string, known []string) string {
	if meant := spelling.Nearest(name, known); meant != "" {
		return "did you mean " + meant + "?"
	}
	return ""
}

// withHint is Violated with a hint, which may be empty.
func withHint(v *Violation, hint string) *Problem {
	if hint != "" {
		v.Reason += "; " + hint
	}
	problem := Violated(v)
	problem.Hint = hint
	return problem
}
