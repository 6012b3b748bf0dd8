package fsm_test

import (
	"strconv"
	"testing"

	"coffer/fsm"
	"coffer/store"
)

func TestAVariantReplacesOnlyTheTextsThatItHas(t *testing.T) {
	words := fsm.Words{
		Act: "book it", Button: "Book", Group: "money",
		Variant:  fsm.VariantOf(func(amount int64) string { return strconv.FormatBool(amount < 0) }),
		Variants: map[string]fsm.Words{"true": {Act: "take it back", Grave: true}},
	}
	cases := []struct {
		name    string
		payload []byte
		act     string
		isGrave bool
	}{
		{"an input with a variant", store.Encode(new(int64(-5))), "take it back", true},
		{"an input without one", store.Encode(new(int64(5))), "book it", false},
		{"an input that cannot be decoded", []byte{0xff}, "book it", false},
	}
	for _, c := range cases {
		got := words.ForInput(c.payload)
		if got.Act != c.act || got.Grave != c.isGrave || got.Button != "Book" || got.Group != "money" {
			t.Errorf("%s has the words %+v", c.name, got)
		}
	}
}

func TestVariantsForAnotherInputAreRefusedAtTheStart(t *testing.T) {
	words := fsm.Words{Variant: fsm.VariantOf(func(added) string { return "" })}
	command := fsm.Command[add, added]{Name: "probe.misworded/1", Words: words}
	defer func() {
		const want = "command probe.misworded/1 takes a fsm_test.add, but the variants of its words are for a fsm_test.added"
		if got := recover(); got != want {
			t.Errorf("got %v, want %s", got, want)
		}
	}()
	fsm.Handle(command, func(*fsm.Context, add) (added, error) { return added{}, nil })
}
