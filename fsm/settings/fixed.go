package settings

import (
	"coffer/fsm"
	"coffer/store"
)

// Timezone is the zone in which the days of the built-in ledgers begin. The HTTP layer checks that it exists.
var Timezone = Since(2, parsed("COFFER_TIMEZONE", "UTC", "", "time zone of the days of the built-in ledgers, such as Asia/Almaty; the first closing of one of them fixes it",
	matching(`[A-Z][A-Za-z0-9/_+-]{0,63}`, "a zone such as Europe/Berlin")))

// fixing says that a setting keeps its value permanently.
type fixing struct {
	Name string `cbor:"1,keyasint"`
	By   string `cbor:"2,keyasint"`
}

var fixings = store.NewTable("settings.fixed", func(f *fixing) store.ID { return store.ID(f.Name) }).Since(2)

// Fix keeps the present value permanently. By says what depends on it, in words for whoever tries to change it.
func (s *Setting) Fix(ctx *fsm.Context, by string) {
	if !fixings.Has(ctx, store.ID(s.Name)) {
		fixings.Put(ctx, fixing{s.Name, by})
	}
}

// fixedAgainst returns what has fixed a setting, if a change would give it another value.
func (s *Setting) fixedAgainst(r store.Reader, c Change) (by string, fixed bool) {
	f, fixed := fixings.Get(r, store.ID(s.Name))
	return f.By, fixed && s.TextAfter(r, []Change{c}) != s.Text(r)
}
