package allroutes

import (
	"math/rand/v2"
	"reflect"
	"strings"

	"coffer/http/api/binding"
	"coffer/store"
)

// everything has every kind of member, also those that no route has.
type everything struct {
	Text    string                   `json:"text"`
	Flag    bool                     `json:"flag"`
	Int     int                      `json:"int"`
	Small   int8                     `json:"small"`
	Amount  binding.Integer          `json:"amount"`
	At      binding.Time             `json:"at"`
	Cursor  binding.Cursor           `json:"cursor"`
	Pointer *string                  `json:"pointer"`
	Maybe   binding.Optional[string] `json:"maybe"`
	Number  binding.Optional[int]    `json:"number"`
	List    []string                 `json:"list" validate:"max=3"`
	Rows    []inner                  `json:"rows" validate:"max=3"`
	Nested  inner                    `json:"nested"`
	Words   map[string]string        `json:"words"`
	Typed   store.ID                 `json:"typed"`
	Ignored string                   `json:"-"`
}

type inner struct {
	A string          `json:"a"`
	B binding.Integer `json:"b"`
}

var (
	someTexts   = strings.Fields(`"" "a" "bank" "EUR" "12" "wal_0123456789abcdef" "2026-03-04T06:06:07Z" "éé😀" "a\n\/\u00e9" "<&>" "A@example.org"`)
	someNumbers = strings.Fields(`0 -0 1 -1 7 128 100 999999999999999 9007199254740993 1.0 1e3 12.50`)
	someOthers  = strings.Fields(`null true false {} [] {"b":"1","a":"}"} {"b":[1.50,{"y":0,"x":-0}],"a":1} {"a":1,"a":2} "\ud800"`)
)

// randomValue is one value, which is nearly always valid JSON.
func randomValue(random *rand.Rand) string {
	return oneOf(random, oneOf(random, someTexts, someNumbers, someOthers)...)
}

func oneOf[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

// randomBody has some members of a plan in any order, mostly with values of the right kind.
func randomBody(p *binding.Plan, random *rand.Rand) string {
	var members []string
	share := 1.5 * random.Float64()
	blank := oneOf(random, "", "", " ", "\r\n\t")
	for _, i := range random.Perm(len(p.Steps)) {
		s := &p.Steps[i]
		if s.Check || s.Source != binding.FromBody || random.Float64() > share {
			continue
		}
		shape := s.Shape()
		value := randomMember(shape, random)
		if shape.MaxItems > 0 {
			items := []string{value, randomMember(shape, random), value, value}
			value = "[" + blank + strings.Join(items[:random.IntN(5)], ","+blank) + "]"
		}
		members = append(members, strings.Join([]string{"", `"` + s.Name + `"`, ":", value, ""}, blank))
	}
	return blank + "{" + strings.Join(members, ",") + "}" + blank
}

func randomMember(shape binding.Shape, random *rand.Rand) string {
	switch {
	case random.IntN(20) == 0:
	case shape.Nested != nil:
		return randomBody(shape.Nested, random)
	case shape.Scalar == reflect.Bool:
		return oneOf(random, "true", "false")
	case shape.Scalar == reflect.Int:
		return oneOf(random, someNumbers...)
	case shape.Scalar == reflect.String && random.IntN(5) == 0:
		return `"` + strings.Repeat("é", oneOf(random, 2, 64, 100, 200)+random.IntN(2)) + `"`
	case shape.Scalar == reflect.String:
		return oneOf(random, someTexts...)
	}
	return randomValue(random)
}
