package store

import (
	"bytes"
	"math/big"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

type (
	embedded struct {
		A int64 `cbor:"1,keyasint"`
	}
	crate[T any] struct {
		Before int64 `cbor:"1,keyasint"`
		Held   T     `cbor:"2,keyasint,omitempty"`
		After  int64 `cbor:"3,keyasint"`
	}
	inTurn struct {
		_ struct{} `cbor:",toarray"`
		A int64    `cbor:"1,keyasint"`
	}
	twice struct {
		A int64 `cbor:"1,keyasint"`
		B int64 `cbor:"1,keyasint"`
	}
)

// TestUnusualTypesGoThroughTheLibrary has one type for each reason not to plan.
func TestUnusualTypesGoThroughTheLibrary(t *testing.T) {
	now := time.Unix(1_790_000_000, 0)
	for name, value := range map[string]any{
		"a float":               &crate[float64]{Held: 1.5},
		"a map":                 &crate[map[string]int64]{Held: map[string]int64{"b": 1, "a": 2}},
		"an interface":          &crate[any]{Held: "text"},
		"a narrow number":       &crate[int16]{Held: -300},
		"a list of numbers":     &crate[[2]int64]{Held: [2]int64{1, 2}},
		"a time":                &crate[time.Time]{Held: now},
		"a large number":        &crate[big.Int]{Held: *big.NewInt(5)},
		"an own form, left out": &crate[sealedBox]{},
		"fields with names":     &crate[struct{ A int64 }]{},
		"an embedded type":      &struct{ embedded }{embedded{5}},
		"fields in turn":        &inTurn{A: 5},
		"a key used twice":      &twice{1, 2},
		"a long key": &struct {
			A int64 `cbor:"256,keyasint"`
		}{5},
		"a field without zero": &struct {
			A int64 `cbor:"1,keyasint,omitzero"`
		}{},
	} {
		if Planned(value) {
			t.Errorf("%s has a plan", name)
		}
		sameAsLibrary(t, name, value)
	}
}

// sealedBox has a form of its own.
type sealedBox struct{ content []byte }

func (b *sealedBox) AppendBinary(dst []byte) ([]byte, error) { return append(dst, b.content...), nil }
func (b *sealedBox) MarshalBinary() ([]byte, error)          { return b.AppendBinary(nil) }
func (b *sealedBox) UnmarshalBinary(data []byte) error {
	b.content = bytes.Clone(data)
	return nil
}

func TestPlannedTypesAreEncodedAsByTheLibrary(t *testing.T) {
	number, nested := int64(-1<<63), Raw(Encode(&parcel{Contents: []parcel{{Contents: []parcel{{}}}}}))
	for name, value := range map[string]any{
		"a pointer to a pointer": &crate[**int64]{Held: pointerTo(&number)},
		"an array of nothing":    &crate[[0]byte]{},
		"an own form":            &crate[*sealedBox]{Held: &sealedBox{bytes.Repeat([]byte{7}, 300)}},
		"nothing":                &struct{}{},
		"a type within itself":   &parcel{Contents: []parcel{{Label: "é", Contents: []parcel{{Seal: []byte{}}}}}},
		"encoded values":         &crate[[]Raw]{Held: []Raw{nil, nested}},
		"an empty crate":         &crate[crate[string]]{},
		"a number":               &number,
	} {
		if !Planned(value) {
			t.Errorf("%s has no plan", name)
		}
		sameAsLibrary(t, name, value)
	}
}

func pointerTo[T any](value T) *T { return &value }

func sameAsLibrary(t *testing.T, name string, value any) {
	t.Helper()
	want, err := encoder.Marshal(value)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	if got := Encode(value); !bytes.Equal(got, want) {
		t.Errorf("%s: %x, the library has %x", name, got, want)
	}
	ours, theirs := reflect.New(reflect.TypeOf(value).Elem()), reflect.New(reflect.TypeOf(value).Elem())
	err, wantErr := Decode(want, ours.Interface()), decoder.Unmarshal(want, theirs.Interface())
	if (err == nil) != (wantErr == nil) || !reflect.DeepEqual(ours.Interface(), theirs.Interface()) {
		t.Errorf("%s: decoded %+v with error %v, the library %+v with %v", name, ours, err, theirs, wantErr)
	}
}

// TestDecodeHasTheLimitsOfTheLibrary goes up to each limit and beyond.
func TestDecodeHasTheLimitsOfTheLibrary(t *testing.T) {
	nested := func(levels int) []byte {
		return slices.Concat([]byte{0xa2, 1, 0, 6}, bytes.Repeat([]byte{0x81}, levels-1), []byte{5})
	}
	type carrier struct {
		A int64 `cbor:"1,keyasint"`
		B Raw   `cbor:"6,keyasint"`
	}
	long := func(elements int) []byte { return Encode(&crate[[]bool]{Held: make([]bool, elements)}) }
	for _, c := range []struct {
		name string
		data []byte
		into any
		says string
	}{
		{"16 levels", nested(MaxNesting), new(carrier), ""},
		{"17 levels", nested(MaxNesting + 1), new(carrier), "nested level"},
		{"a full list", long(MaxElements), new(crate[[]bool]), ""},
		{"a list too long", long(MaxElements + 1), new(crate[[]bool]), "exceeded"},
		{"fields in any order", []byte{0xa2, 3, 1, 1, 2}, new(crate[int64]), ""},
		{"a number in a long form", []byte{0xa1, 1, 0x19, 0, 1}, new(crate[int64]), ""},
		{"null for a number", []byte{0xa1, 1, 0xf6}, new(crate[int64]), ""},
	} {
		err := Decode(c.data, c.into)
		if (err == nil) != (c.says == "") || err != nil && !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: error %v, expected %q", c.name, err, c.says)
		}
		if wantErr := decoder.Unmarshal(c.data, reflect.New(reflect.TypeOf(c.into).Elem()).Interface()); (err == nil) != (wantErr == nil) {
			t.Errorf("%s: error %v, the library has %v", c.name, err, wantErr)
		}
	}
}
