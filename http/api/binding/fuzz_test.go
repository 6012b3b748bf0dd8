package binding

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"coffer/store"
)

type everything struct {
	Text    string            `json:"text"`
	Flag    bool              `json:"flag"`
	Int     int               `json:"int"`
	Small   int8              `json:"small"`
	Amount  Integer           `json:"amount"`
	At      Time              `json:"at"`
	Cursor  Cursor            `json:"cursor"`
	Pointer *string           `json:"pointer"`
	Maybe   Optional[string]  `json:"maybe"`
	Number  Optional[int]     `json:"number"`
	List    []string          `json:"list" validate:"max=3"`
	Rows    []inner           `json:"rows" validate:"max=3"`
	Nested  inner             `json:"nested"`
	Words   map[string]string `json:"words"`
	Typed   store.ID          `json:"typed"`
	Ignored string            `json:"-"`
}

type inner struct {
	A string  `json:"a"`
	B Integer `json:"b"`
}

func pointerText(text string) *string { return &text }

// decodeBody is what the binder does with a body.
func decodeBody(p *Plan, body []byte, v reflect.Value, strict bool) (*Violation, error) {
	r := Reading{Plan: p, Into: v, Text: string(body), Strict: strict}
	err := json.Unmarshal(body, &r)
	if err == nil {
		err = CheckShape(body)
	}
	if err != nil {
		return nil, err
	}
	violation, _ := p.Check(v, r.Found)
	return violation, nil
}

// What the binder accepts, the library must decode to the same values.
func FuzzBindBody(f *testing.F) {
	for _, seed := range []string{
		`{}`, `{"text":"x","flag":true,"int":-7,"small":127,"amount":5}`, `{"amount":"12","at":"2026-03-04T06:06:07.0895+01:00"}`,
		`{"maybe":null,"number":3,"list":["a"],"rows":[{"a":"x","b":"1"},{}],"nested":{"b":2},"words":{"a":"b"}}`,
		`{"text":"a\"b\\\\\"c\/\b\f\n\r\té😀\\u0000","cursor":"AQID"}`, `{"u":{"v":[1,2,{"w":"]}"}]},"text":"x"}`,
		`{"text":1}`, `[]`, `{"a":1}x`, "{\"text\":\"\xff\"}", `{"text":"\ud83d\ude00\ud800"}`, `{"te\u0078t":"x"}`, ` { "text" : "y" } `,
		`{"rows":[{"a":"x","unknown":[{}]}],"pointer":"p"}`, `{"text":"a\u0000"}`, `{"list":["a","b","c","d"]}`,
	} {
		f.Add([]byte(seed))
	}
	p, err := compiler{}.plan(reflect.TypeFor[everything]())
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		var ours, theirs everything
		violation, err := decodeBody(p, body, reflect.ValueOf(&ours).Elem(), false)
		theirErr := json.Unmarshal(body, &theirs)
		if err != nil {
			_, excused := errors.AsType[Because](err)
			if theirErr == nil && !excused {
				t.Fatalf("%q: ours %v, theirs none", body, err)
			}
			return
		}
		if violation != nil {
			return
		}
		if theirErr != nil {
			t.Fatalf("%q: accepted as %+v, theirs %v", body, ours, theirErr)
		}
		if diff := cmp.Diff(theirs, ours, cmpopts.EquateEmpty()); diff != "" {
			t.Fatalf("%q:\n%s", body, diff)
		}
	})
}

// The binder accepts a body exactly when the library's own strict decoder does,
// but for what it refuses on purpose.
func FuzzAcceptance(f *testing.F) {
	for _, seed := range []string{
		`{}`, `{"text":"x","small":128}`, `{"small":-128,"int":1e3}`, `{"unknown":1}`, `{"nested":{"c":1}}`, `{"rows":[{"a":"x"},{"a":1}]}`,
		`{"words":{"a":"b","a":"c"}}`, `{"maybe":"x","maybe":null}`, `{"at":"2026-03-04T06:06:07Z","at\u0000":1}`, `{"list":["a",null]}`, `{"number":9223372036854775808}`,
	} {
		f.Add([]byte(seed))
	}
	p, err := compiler{}.plan(reflect.TypeFor[everything]())
	if err != nil {
		f.Fatal(err)
	}
	stricter := map[string]bool{
		errTooDeep.Error(): true, errZero.Error(): true, errNotObject.Error(): true, "must not contain null": true, "must have at most 3 items": true,
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		var ours, theirs everything
		violation, err := decodeBody(p, body, reflect.ValueOf(&ours).Elem(), true)
		if violation != nil {
			err = Because(violation.Reason)
		}
		if own, ok := errors.AsType[Because](err); ok && stricter[string(own)] {
			return
		}
		if theirErr := json.Unmarshal(body, &theirs, json.RejectUnknownMembers(true)); (err == nil) != (theirErr == nil) {
			t.Fatalf("%q: ours %v, theirs %v", body, err, theirErr)
		}
	})
}

// The checks beyond grammar must agree with a reader that decodes everything.
func FuzzCheckShape(f *testing.F) {
	for _, seed := range []string{`{"a":"\u0000"}`, `{"a":"\\u0000"}`, `{"a":"\\\u0000"}`, `{"\u0000":1}`, `{"a":[[["]]"]]]}`, `{"a":"\"{{{{"}`} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		if !jsontext.Value(body).IsValid() {
			return
		}
		d := jsontext.NewDecoder(bytes.NewReader(body))
		deepest, zero := 0, false
		for {
			token, err := d.ReadToken()
			if err != nil {
				break
			}
			deepest = max(deepest, d.StackDepth())
			zero = zero || token.Kind() == '"' && strings.Contains(token.String(), "\x00")
		}
		if got, _ := measure(body); got != deepest {
			t.Fatalf("%q nests %d deep, not %d", body, deepest, got)
		}
		if got := holdsZero(body); got != zero {
			t.Fatalf("%q holds U+0000: %v, not %v", body, zero, got)
		}
	})
}
