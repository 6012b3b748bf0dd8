package settings

import (
	"coffer/fsm"
	"coffer/store"
)

// Timezone is the zone in which the days of the built-in ledgers begin. The HTTP layer checks that it exists.
var Timezone = Since(2, parsed("COFFER_TIMEZONE", "UTC", "", "time zone in which the booking days of the built-in ledgers begin, such as Asia/Almaty; it cannot change once a period of one of these ledgers is closed",
	matching(`[A-Z][A-Za-z0-9/_+-]{0,63}`, "a zone such as Europe/Berlin")))

// fixing records that a setting can never be changed again, and what has fixed it.
type fixing struct {
	Name string `cbor:"1,keyasint"`
	By   string `cbor:"2,keyasint"`
}

var fixings = store.NewTable("settings.fixed", func(f *fixing) store.ID { return store.ID(f.Name) }).Since(2)

// Fix makes the setting's current value permanent. The argument by describes what depends on the value, and is shown to
// whoever tries to change it.
func (s *Setting) Fix(ctx *fsm.Context, by string) {
	if !fixings.Has(ctx, store.ID(s.Name)) {
		fixings.Put(ctx, fixing{s.Name, by})
	}
}

// fixedAgainst reports whether the setting is fixed and the change would give it another value. It also returns the
// description that was passed to Fix.
func (s *Setting) fixedAgainst(r store.Reader, c Change) (by string, fixed bool) {
	f, fixed := fixings.Get(r, store.ID(s.Name))
	return f.By, fixed && s.TextAfter(r, []Change{c}) != s.Text(r)
}
