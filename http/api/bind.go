package api

import (
	"fmt"
	"net/http"
	"reflect"

	"coffer/fsm"
	"coffer/http/api/binding"
)

// binder fills the input of one route from requests.
type binder struct {
	plan     *binding.Plan
	strict   bool     // refuses unknown members whatever else the request says
	accepts  []string // see Spec.Accepts
	limit    int64    // bytes of a body
	writes   bool     // takes a body
	form     bool     // the body is a form
	raw      bool     // the body is taken as it comes
	pairs    bool     // see Spec.Pairs
	parts    bool     // the body is multipart
	query    bool     // takes parameters of the query
	closed   bool     // takes no others, see unknown
	common   []string // see Area.Parameters
	prefixed string   // see Spec.Prefixed
	path     []string // names of the parameters, in the order of the pattern
	notFound *Problem // for a path that breaks a rule
}

// bind reads, decodes and validates the request into v.
func (b *binder) bind(c *Call, v reflect.Value) *Problem {
	var f binding.Found
	t := tolerance{refuseUnknown: b.strict}
	if b.writes {
		if problem := b.readBody(c, v, &f, &t); problem != nil {
			return problem
		}
	}
	if problem := b.readParameters(c, v, &f); problem != nil {
		return problem
	}
	if b.pairs {
		t.ignored = nil // The handler reads them.
	}
	if t.ignored != nil || b.writes && c.request.URL.RawQuery != "" {
		if problem := b.judgeUnknown(c, v, f, t.ignored); problem != nil {
			return problem
		}
	}
	return b.check(c, v, f)
}

// check validates an input that has been read.
func (b *binder) check(c *Call, v reflect.Value, f binding.Found) *Problem {
	violation, from := b.plan.Check(v, f)
	switch {
	case violation == nil:
		return nil
	case from == binding.FromPath:
		return b.notFound
	case violation.Code == CodeUnknownField:
		return withHint(violation, b.hintForField(c, violation))
	}
	return Violated(violation)
}

// newBinder compiles the input of a route with parameters path.
func newBinder(r *Route, area *Area, path []string) (*binder, error) {
	b := &binder{accepts: r.Spec.Accepts, limit: r.Spec.MaxBody(), writes: r.HasBody(), path: path, common: area.Parameters, prefixed: r.Spec.Prefixed}
	b.raw, b.parts = r.Spec.RawBody, len(r.Spec.Parts) > 0
	b.pairs = r.Spec.Pairs
	b.strict = area.StrictFields && !b.pairs && !r.mayAcceptUnknown()
	b.notFound = &Problem{Kind: fsm.NotFound, Code: CodeNotFound}
	if r.Spec.NotFound != nil {
		b.notFound = rejected(r.Spec.NotFound)
	}
	if r.In.Kind() != reflect.Struct {
		return nil, fmt.Errorf("input %s is no struct", r.In)
	}
	var err error
	if b.plan, err = binding.PlanOf(r.In); err != nil {
		return nil, err
	}
	err = b.matches(path)
	b.closed = area.StrictQuery && !r.mayAcceptUnknown() || !b.writes && (b.query || hasRows(r.Out))
	if r.Writes() {
		b.common = append([]string{"dryRun"}, b.common...)
	}
	return b, err
}

// matches tells whether the input takes exactly the parameters of the pattern.
func (b *binder) matches(path []string) error {
	taken := map[string]bool{}
	json := false
	for i := range b.plan.Steps {
		s := &b.plan.Steps[i]
		switch {
		case s.Check:
		case s.Source == binding.FromPath:
			taken[s.Name] = true
		case s.Source == binding.FromQuery:
			b.query = true
		case s.Source == binding.FromHeader && http.CanonicalHeaderKey(s.Name) != s.Name:
			return fmt.Errorf("header %s is written %s", s.Name, http.CanonicalHeaderKey(s.Name))
		case s.Source == binding.FromForm:
			b.form = true
		case s.Source == binding.FromBody:
			json = true
		}
	}
	if (json || b.form) && !b.writes {
		return fmt.Errorf("%s has members of a body, but a GET has none", b.plan.Of)
	}
	if (json || b.form) && (b.raw || b.parts || b.pairs) {
		return fmt.Errorf("%s has members of a body that is not decoded", b.plan.Of)
	}
	if json && b.form {
		return fmt.Errorf("%s has members of JSON and of a form", b.plan.Of)
	}
	for _, name := range path {
		if !taken[name] {
			return fmt.Errorf("no member of %s takes the path parameter %s", b.plan.Of, name)
		}
		delete(taken, name)
	}
	for name := range taken {
		return fmt.Errorf("the pattern has no parameter %s", name)
	}
	return nil
}
