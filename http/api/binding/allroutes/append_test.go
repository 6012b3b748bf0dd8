package allroutes

import (
	"bytes"
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"coffer/http/api/binding"
)

type named struct {
	Name string `json:"name,omitempty"`
}

type hiding struct {
	named
	Name int `json:"name"`
}

type optionals struct {
	Maybe  binding.Optional[string] `json:"maybe,omitzero"`
	Always binding.Optional[*int]   `json:"always,omitempty"`
}

type ownZero struct {
	At *binding.Time `json:"at,omitzero"`
}

// unusual has what few answers have, and what a layout has to leave to the library.
type unusual struct {
	named
	Raw       binding.JSON     `json:"raw"`
	Omitted   binding.JSON     `json:"omitted,omitempty"`
	Inner     *named           `json:"inner,omitempty"`
	Any       any              `json:"any,omitempty"`
	Bytes     []byte           `json:"bytes,omitzero"`
	Map       map[string]int   `json:"map,omitempty"`
	Next      []unusual        `json:"next,omitzero"`
	OwnZero   ownZero          `json:"ownZero"`
	Hiding    hiding           `json:"hiding"`
	Optionals optionals        `json:"optionals,omitempty"`
	Integer   *binding.Integer `json:"integer,omitempty"`
	Untagged  struct{ N int }  `json:"untagged"`
	Duration  *time.Duration   `json:"duration"`
}

// fill gives a value random content, in which a text may be the given one.
func fill(v reflect.Value, random *rand.Rand, text string, depth int) {
	switch kind := v.Kind(); {
	case kind == reflect.Struct:
		for _, field := range v.Fields() {
			fill(field, random, text, depth)
		}
	case !v.CanSet() || random.IntN(5) <= depth:
	case v.Type() == reflect.TypeFor[binding.JSON]():
		v.SetBytes([]byte(randomValue(random)))
	case kind == reflect.String:
		v.SetString([]string{text, "plain", "<é\u2028\x7f>", "\"\\\n\x01"}[random.IntN(4)])
	case kind == reflect.Bool:
		v.SetBool(true)
	case v.CanInt():
		v.SetInt(int64(random.Uint64()) >> random.IntN(64))
	case v.CanUint():
		v.SetUint(random.Uint64() >> random.IntN(64))
	case v.CanFloat():
		v.SetFloat(random.NormFloat64())
	case kind == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), random, text, depth+1)
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), random.IntN(3), 2))
		for _, item := range v.Seq2() {
			fill(item, random, text, depth+1)
		}
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(reflect.Zero(v.Type().Key()), reflect.Zero(v.Type().Elem()))
	case v.Type() == reflect.TypeFor[any]():
		v.Set(reflect.ValueOf([]any{text, 1.5, named{}, (*named)(nil), []any{nil, binding.Time(1)}}[random.IntN(5)]))
	}
}

func compareAppending(t *testing.T, out any) {
	t.Helper()
	got, err := binding.AppendByLayout([]byte("before"), out)
	want, wantErr := binding.AppendByLibrary([]byte("before"), out)
	if (err == nil) != (wantErr == nil) || err == nil && !bytes.Equal(got, want) {
		t.Fatalf("%T:\n got %s, %v\nwant %s, %v", out, got, err, want, wantErr)
	}
}

func compareRandomAnswer(t *testing.T, of reflect.Type, random *rand.Rand, text string) {
	t.Helper()
	if of == nil {
		return
	}
	out := reflect.New(of)
	fill(out.Elem(), random, text, 0)
	compareAppending(t, out.Interface())
	compareAppending(t, out.Elem().Interface())
}

func TestEveryAnswerHasTheBytesOfTheLibrary(t *testing.T) {
	random := seeded(t)
	for _, r := range routes() {
		for range 20 {
			compareRandomAnswer(t, r.Out, random, "")
		}
		compareRandomAnswer(t, r.Out, random, "\xff")
		compareRandomAnswer(t, reflect.TypeFor[unusual](), random, "")
	}
}

func FuzzAppendJSON(f *testing.F) {
	for i, text := range []string{``, `{}`, `{"a":1,"b":"é"}`, `{"a":1,"a":1}`, `{"a":1,}`, `{"a":01}`, `{ "a":1}`, `-0`, `"\u0041"`, "\"\xff\"", `1 `} {
		f.Add(uint64(i), text)
	}
	f.Fuzz(func(t *testing.T, seed uint64, text string) {
		random := rand.New(rand.NewPCG(seed, 0))
		compareRandomAnswer(t, routes()[random.IntN(len(routes()))].Out, random, text)
		compareAppending(t, &unusual{named: named{text}, Raw: binding.JSON(text)})
		compareAppending(t, &unusual{Omitted: binding.JSON(text)})
	})
}
