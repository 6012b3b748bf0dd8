package binding

import (
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
)

// The tests over all routes are outside this package, because the APIs import it. These are their tools.
var (
	Everything      = reflect.TypeFor[everything]()
	AppendByLibrary = appendByLibrary
)

// AppendByLayout is AppendJSON without its second attempt.
func AppendByLayout(dst []byte, out any) ([]byte, error) { return appendAny(dst, reflect.ValueOf(out)) }

func (f *Found) HasFault() bool { return f.fault != nil }

// CompareShortcuts fails if a shortcut accepts a member that the validator library refuses.
func (p *Plan) CompareShortcuts(t *testing.T, v reflect.Value) {
	t.Helper()
	for i := range p.Steps {
		m := &p.Steps[i].Member
		value := At(v, m.Index)
		if m.sure != nil && m.sure(value) && m.judge(value, At(v, m.Index[:len(m.Index)-1])) != nil {
			t.Fatalf("%s: the shortcut of %q accepts %+v", p.Of, m.rules, value)
		}
		inner := reflect.Indirect(value)
		if m.limit > 0 && value.Len() > 0 {
			inner = reflect.Indirect(value.Index(value.Len() - 1))
		}
		if m.nested != nil && inner.Kind() == reflect.Struct {
			m.nested.CompareShortcuts(t, inner)
		}
	}
}

var (
	someTexts   = strings.Fields(`"" "a" "bank" "EUR" "12" "wal_0123456789abcdef" "2026-03-04T06:06:07Z" "éé😀" "a\n\/\u00e9" "<&>" "A@example.org"`)
	someNumbers = strings.Fields(`0 -0 1 -1 7 128 100 999999999999999 9007199254740993 1.0 1e3 12.50`)
	someOthers  = strings.Fields(`null true false {} [] {"b":"1","a":"}"} {"b":[1.50,{"y":0,"x":-0}],"a":1} {"a":1,"a":2} "\ud800"`)
)

// RandomValue is one value, which is nearly always valid JSON.
func RandomValue(random *rand.Rand) string {
	return oneOf(random, oneOf(random, someTexts, someNumbers, someOthers)...)
}

func oneOf[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

// RandomBody has some members of a plan in any order, mostly with values of the right kind.
func (p *Plan) RandomBody(random *rand.Rand) string {
	var members []string
	share := 1.5 * random.Float64()
	blank := oneOf(random, "", "", " ", "\r\n\t")
	for _, i := range random.Perm(len(p.Steps)) {
		s := &p.Steps[i]
		if s.Check || s.Source != FromBody || random.Float64() > share {
			continue
		}
		value := s.randomValue(random)
		if s.limit > 0 {
			items := []string{value, s.randomValue(random), value, value}
			value = "[" + blank + strings.Join(items[:random.IntN(5)], ","+blank) + "]"
		}
		members = append(members, strings.Join([]string{"", `"` + s.Name + `"`, ":", value, ""}, blank))
	}
	return blank + "{" + strings.Join(members, ",") + "}" + blank
}

func (m *Member) randomValue(random *rand.Rand) string {
	switch {
	case random.IntN(20) == 0:
	case m.nested != nil:
		return m.nested.RandomBody(random)
	case m.scalar == scalarBool:
		return oneOf(random, "true", "false")
	case m.scalar == scalarInt, m.scalar == scalarInteger:
		return oneOf(random, someNumbers...)
	case m.scalar != scalarNone && random.IntN(5) == 0:
		return `"` + strings.Repeat("é", oneOf(random, 2, 64, 100, 200)+random.IntN(2)) + `"`
	case m.scalar != scalarNone:
		return oneOf(random, someTexts...)
	}
	return RandomValue(random)
}
