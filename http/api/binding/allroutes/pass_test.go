// Package allroutes tests the fast paths of package binding on the types of every route. It has only
// tests. In the folder of binding, they would make Go compile all APIs a second time.
package allroutes

import (
	"bytes"
	"encoding/json/v2"
	"math/rand/v2"
	"reflect"
	"strings"
	"sync"
	"testing"

	coffer "coffer/http"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/node/tools/testenv"
)

// routes are those of all six APIs.
var routes = sync.OnceValue(func() (all []api.Route) {
	for _, surface := range coffer.Surfaces(api.Services{Secret: func(string) string { return strings.Repeat("5a", 32) }}) {
		if surface.Off != "" {
			panic(surface.Name + " has no routes: " + surface.Off)
		}
		for _, area := range surface.Areas {
			all = append(all, area.Routes...)
		}
	}
	return all
})

// plans are those of the routes that take a body, and first one with every kind of member.
func plans(t testing.TB) (all []*binding.Plan) {
	inputs := []reflect.Type{reflect.TypeFor[everything]()}
	for _, r := range routes() {
		if r.In != nil && r.HasBody() {
			inputs = append(inputs, r.In)
		}
	}
	for _, input := range inputs {
		plan, err := binding.PlanOf(input)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, plan)
	}
	return all
}

func seeded(t *testing.T) *rand.Rand {
	seed := testenv.Seed(t)
	return rand.New(rand.NewPCG(seed, 0))
}

// compareReading holds a Pass against the general path, and reports whether it has taken the body. Where it
// gives up, the general path starts from the zero value, so the refusals are the same.
func compareReading(t *testing.T, plan *binding.Plan, body []byte, strict, keyed bool) (taken bool) {
	t.Helper()
	if binding.CheckShape(body) != nil {
		return false
	}
	pass := binding.Pass{Body: bytes.Clone(body), Text: string(body), Strict: strict, Nulls: binding.Nulls{Refuse: strict}}
	if keyed {
		pass.Canonical = []byte("path")
	}
	value := reflect.New(plan.Of).Elem()
	found, taken := pass.Read(plan, value)
	general := binding.Reading{Plan: plan, Into: reflect.New(plan.Of).Elem(), Text: string(body), Strict: strict, Nulls: binding.Nulls{Refuse: strict}}
	err := json.Unmarshal(body, &general)
	canonical, errCanonical := binding.CanonicalJSON([]byte("path"), body)
	isSound := err == nil && general.Ignored == nil && !general.Found.HasFault() && (errCanonical == nil || !keyed)
	mayEscapeNames := bytes.Contains(body, []byte(`\u`))
	switch {
	case !bytes.Equal(pass.Body, body):
		t.Fatalf("%s: %q is changed", plan.Of, body)
	case !taken && (!value.IsZero() || isSound && !mayEscapeNames):
		t.Fatalf("%s: gives up on %q, and leaves %+v", plan.Of, body, value)
	case !taken:
	case !isSound:
		t.Fatalf("%s: takes %q despite %v, %v, %+v", plan.Of, body, err, general.Ignored, general.Found)
	case found != general.Found || pass.Nulls != general.Nulls || !reflect.DeepEqual(value.Interface(), general.Into.Interface()):
		t.Fatalf("%s: %q is %+v, want %+v", plan.Of, body, value, general.Into)
	case keyed && !bytes.Equal(pass.Canonical, canonical):
		t.Fatalf("%s: %q has the canonical form %q, want %q", plan.Of, body, pass.Canonical, canonical)
	}
	if err := plan.CheckShortcuts(general.Into); err != nil {
		t.Fatal(err)
	}
	return taken
}

func TestOnePassReadsEveryRouteAsTheGeneralPathDoes(t *testing.T) {
	random := seeded(t)
	for _, plan := range plans(t) {
		taken := 0
		for round := 0; round < 200 || taken == 0 && round < 20_000; round++ {
			body := []byte(randomBody(plan, random))
			if round%5 == 0 {
				const marks = "{}[]\",:\\ -0e.n\xff"
				body[random.IntN(len(body))] = marks[random.IntN(len(marks))]
			}
			if compareReading(t, plan, body, round&1 == 0, round&2 == 0) {
				taken++
			}
		}
		if taken == 0 {
			t.Errorf("%s: no body is read in one pass", plan.Of)
		}
	}
}

func FuzzPass(f *testing.F) {
	all := plans(f)
	random := rand.New(rand.NewPCG(1, 0))
	for i, plan := range all {
		f.Add(uint16(i), []byte(randomBody(plan, random)), i%2 == 0, true)
	}
	for _, body := range []string{`{"int":1,"int":1}`, `{"list":["a",]}`, `{"flag":truefalse}`, `{"text":"a",}`, `{"words":{"a":"","a":""}}`, `{} x`, `{"int":-0}`} {
		f.Add(uint16(0), []byte(body), false, false)
	}
	f.Fuzz(func(t *testing.T, route uint16, body []byte, strict, keyed bool) {
		compareReading(t, all[int(route)%len(all)], body, strict, keyed)
	})
}
