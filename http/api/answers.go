package api

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/http/api/binding"
)

// Answers lists what a route may answer besides its result, as its area puts it
// on the wire, by status and code. Documents and tests of coverage read it.
func (a *Area) Answers(r Route) ([]Answer, error) {
	problems, err := a.problems(r)
	if err != nil {
		return nil, err
	}
	var answers []Answer
	for _, p := range problems {
		answers = append(answers, a.Answer(&r, p))
	}
	slices.SortStableFunc(answers, func(x, y Answer) int { // Of equal codes the first one gives the words.
		return cmp.Or(cmp.Compare(x.Status, y.Status), strings.Compare(x.Code, y.Code))
	})
	return slices.CompactFunc(answers, func(x, y Answer) bool { return x.Status == y.Status && x.Code == y.Code }), nil
}

// Answer is how a route of the area puts a problem on the wire.
func (a *Area) Answer(r *Route, p *Problem) Answer {
	if _, own := r.Spec.Words[p.Code]; own {
		return r.Spec.Words.Answer(p)
	}
	return a.Codes.Answer(p)
}

// problems are those of the road and those of the route.
func (a *Area) problems(r Route) ([]*Problem, error) {
	problems := []*Problem{{Kind: fsm.Internal, Code: CodeInternal}, {Kind: fsm.Limited, Code: CodeRateLimit}}
	add := func(kind fsm.Kind, codes ...string) {
		for _, code := range codes {
			problems = append(problems, &Problem{Kind: kind, Code: code})
		}
	}
	for _, rejection := range r.Spec.rejections() {
		add(rejection.Kind, rejection.Code)
	}
	for _, rejection := range a.Rejections {
		if _, ofRoad := standard[rejection.Code]; !ofRoad { // those depend on the route, see below
			add(rejection.Kind, rejection.Code)
		}
	}
	if !r.Spec.Auth.Public() {
		add(fsm.Unauthenticated, r.Spec.Auth.Missing())
	}
	if r.raw == nil { // it reads: see Call.Read
		add(fsm.Invalid, CodeValidation)
		add(fsm.Unavailable, CodeUnavailable)
	}
	if len(r.Spec.Roles) > 0 && r.Spec.Permission == nil {
		add(fsm.Forbidden, CodeForbidden, CodeWeakSession)
	}
	if r.Spec.Version > fsm.FirstVersion {
		add(fsm.Conflict, CodeNotFinalized)
	}
	if r.Spec.NoDryRun {
		add(fsm.Invalid, CodeNoDryRun)
	}
	add(fsm.Invalid, r.Spec.Codes...)
	add(fsm.Invalid, a.Codec.Codes...)
	if r.Writes() {
		add(fsm.Unavailable, CodeOutcomeUnknown, CodeWritesFrozen, CodeNoSpace)
	}
	if r.HasBody() {
		add(fsm.Invalid, CodePayloadTooLarge)
		if !r.Spec.RawBody {
			add(fsm.Invalid, CodeMediaType, cmp.Or(a.Malformed, CodeValidation))
		}
		if (a.StrictFields || r.ReadsJSON()) && r.Spec.Unknown != AcceptUnknown { // Options.StrictRequests may say so.
			add(fsm.Invalid, CodeUnknownField)
		}
	}
	if a.Idempotent(r) {
		add(fsm.Conflict, CodeKeyReused)
	}
	if r.raw != nil {
		return problems, nil
	}
	ofInput, err := a.inputProblems(r)
	return append(problems, ofInput...), err
}

// inputProblems are those of the members of the input.
func (a *Area) inputProblems(r Route) (problems []*Problem, err error) {
	p, err := binding.PlanOf(r.In)
	if err != nil {
		return nil, err
	}
	add := func(kind fsm.Kind, code string) { problems = append(problems, &Problem{Kind: kind, Code: code}) }
	known := map[string]bool{}
	p.Codes(known)
	for code := range known {
		add(fsm.Invalid, code)
	}
	for _, f := range reflect.VisibleFields(r.In) {
		switch _, fromPath := f.Tag.Lookup("path"); {
		case fromPath && r.Spec.NotFound != nil:
			add(r.Spec.NotFound.Kind, r.Spec.NotFound.Code)
		case fromPath:
			add(fsm.NotFound, CodeNotFound)
		case f.Type == reflect.TypeFor[Cursor]():
			add(fsm.Invalid, CodeInvalidCursor)
		}
	}
	return problems, nil
}
