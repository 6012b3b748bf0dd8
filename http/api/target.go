package api

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"coffer/http/api/binding"
	"coffer/http/api/router"
)

// target is a Route at work.
type target struct {
	Route
	area    *area
	full    string   // pattern with prefix
	label   string   // method and full, for logs
	params  []string // names of the parameters, in order
	binder  *binder
	class   class
	keyed   bool            // honours Idempotency-Key
	schemes []Scheme        // in the order they are tried
	rivals  []*target       // all that answer this method and path, if there are several
	only    []string        // members of a body that no rival knows
	known   map[string]bool // codes it may answer, beside the standard ones
}

// target checks one route and makes it work.
func (m *Mux) target(at *area, r Route, classes classNumbers) (*target, error) {
	t := &target{Route: r, area: at, full: at.Prefix + r.Pattern}
	t.label = r.Method + " " + t.full
	t.keyed = at.Idempotent(r)
	t.Spec.Status = cmp.Or(r.Spec.Status, 200)
	t.class = classes.of(at.surface, rateOf(r.Method, r.Spec.Rate))
	if r.Pattern != "" && r.Pattern[0] != '/' {
		return nil, errors.New("its pattern does not begin with a slash")
	}
	segments, err := router.ParsePattern(t.full)
	if err != nil {
		return nil, err
	}
	var mistakes []error
	if t.schemes, err = schemesOf(at.surface, r.Spec.Auth); err != nil {
		mistakes = append(mistakes, err)
	}
	if err := m.checkSpec(at, r); err != nil {
		mistakes = append(mistakes, err)
	}
	for _, s := range segments {
		if s.Kind != router.Literal {
			t.params = append(t.params, s.Text)
		}
	}
	if r.raw == nil && !r.unbound {
		if t.binder, err = newBinder(&t.Route, &at.Area, t.params); err != nil {
			mistakes = append(mistakes, err)
		}
		if err := checkOutput(r.Out); err != nil {
			mistakes = append(mistakes, err)
		}
	}
	if t.known, err = t.codes(); err != nil {
		mistakes = append(mistakes, err)
	}
	return t, errors.Join(mistakes...)
}

// schemesOf are those of a policy; on a public route any may set the tier.
func schemesOf(s *Surface, a Auth) ([]Scheme, error) {
	if !a.declared {
		return nil, errors.New("declares no Auth")
	}
	if a.Public() {
		return s.Schemes, nil
	}
	var schemes []Scheme
	for _, name := range a.schemes {
		i := slices.IndexFunc(s.Schemes, func(s Scheme) bool { return s.Name == name })
		if i < 0 {
			return nil, fmt.Errorf("surface %s has no scheme %s", s.Name, name)
		}
		schemes = append(schemes, s.Schemes[i])
	}
	return schemes, nil
}

// checkOutput tells whether a result can be encoded at all.
func checkOutput(t reflect.Type) error {
	out := reflect.New(t).Interface()
	if _, itself := out.(Responder); itself {
		return nil
	}
	if _, err := binding.AppendJSON(nil, out); err != nil {
		return fmt.Errorf("output: %w", err)
	}
	return nil
}

// checkSpec looks for declarations that contradict each other.
func (m *Mux) checkSpec(at *area, r Route) error {
	s := r.Spec
	switch {
	case s.Summary == "" && !s.Hidden:
		return errors.New("declares no Summary")
	case (len(s.Roles) > 0 || s.Scope != "") && (s.Auth.Public() || s.Auth.optional):
		return errors.New("asks for a role or a scope, but the caller may stay nobody")
	case at.Idempotent(r) && m.options.BodyHash == nil:
		return errors.New("is idempotent, but there is no Options.BodyHash")
	case r.raw != nil && !s.Auth.Public():
		return errors.New("is protected, but a raw handler checks no session")
	case s.Shared && len(s.Parts) > 0:
		return errors.New("is shared, but streams its body: choosing a surface would keep all of it")
	case s.FourEyes != "" && (!r.Writes() || len(s.Roles) == 0 || s.RawBody || len(s.Parts) > 0):
		return errors.New("waits for a second person, but changes nothing, asks for no role, or takes no JSON")
	case s.Audited && (r.Writes() || m.options.Proposer == nil):
		return errors.New("is audited, but no read, or there is no Options.Proposer")
	case s.NoDryRun && !r.Writes():
		return errors.New("refuses dry runs, but changes nothing")
	case s.BodyLimit < 0 || s.BodyLimit > limitOf(s) && !r.unbound: // an unbound handler need not keep its body
		return fmt.Errorf("has a body limit outside 0 to %d", limitOf(s))
	case (s.RawBody || len(s.Parts) > 0) && !r.Writes():
		return errors.New("takes a body, but changes nothing")
	case s.RawBody && len(s.Parts) > 0:
		return errors.New("takes a body both raw and in parts")
	case !s.Auth.Public() && r.raw == nil && (m.options.Reader == nil || m.options.Authorise == nil):
		return errors.New("is protected, but there is no Options.Reader or no Options.Authorise")
	}
	return nil
}

// limitOf is the largest body that a route may allow.
func limitOf(s Spec) int {
	if len(s.Parts) > 0 {
		return MaxStreamLimit
	}
	return MaxBodyLimit
}

// codes are those the route may answer beside the standard ones. Each must be in the area's table.
func (t *target) codes() (map[string]bool, error) {
	known := map[string]bool{}
	declared := t.Spec.rejections().And(t.area.Rejections...)
	if t.Spec.NotFound != nil {
		declared = declared.And(t.Spec.NotFound)
	}
	for _, rejection := range declared {
		known[rejection.Code] = true
	}
	for _, code := range slices.Concat(t.area.Codec.Codes, t.Spec.Codes, []string{t.Spec.Auth.Missing(), cmp.Or(t.area.Malformed, CodeValidation)}) {
		known[code] = true
	}
	if t.binder != nil && t.binder.plan != nil {
		t.binder.plan.Codes(known)
	}
	var missing []error
	for _, code := range slices.Sorted(maps.Keys(known)) {
		if !t.area.Codes.covers(code) && !t.Spec.Words.covers(code) {
			missing = append(missing, fmt.Errorf("code %s is not in the table of area %s", code, t.area.Name))
		}
	}
	return known, errors.Join(missing...)
}

// Pattern returns the method and the pattern under which the router keeps the target.
func (t *target) Pattern() (method, pattern string) { return t.Method, t.full }

// On reports whether the target answers requests from outside.
func (t *target) On() bool { return t.area.AlwaysOn || t.area.surface.on() }
