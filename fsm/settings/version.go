package settings

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// typed is a setting of any type, such as Int or Bool.
type typed interface{ setting() *Setting }

func (s *Setting) setting() *Setting { return s }

// Since declares the version that adds a setting. Before that version the setting has its
// default and cannot be set.
//
//	HoldDays = Since(2, integer("COFFER_HOLD_DAYS", 7, 1, 365, "days until a hold expires"))
func Since[S typed](version uint32, s S) S {
	s.setting().since = version
	return s
}

// laterDefault replaces a setting's earlier defaults from a version on. The earlier defaults are kept, because a command
// that is replayed from an older log must see the same values as when it first ran.
type laterDefault struct {
	version                 uint32
	development, production string
	newLedgers              bool // see legacyOnlyIfBegunAt
}

// DefaultSince gives a setting other defaults from a version on, in every ledger.
func DefaultSince[S typed](version uint32, development, production string, s S) S {
	s.setting().addDefault(laterDefault{version: version, development: development, production: production})
	return s
}

func (s *Setting) addDefault(d laterDefault) {
	for _, text := range []string{d.development, d.production} {
		if err := s.Check(text); err != nil {
			panic("settings: later default of " + s.Name + ": " + err.Error())
		}
	}
	s.defaults = append(s.defaults, d)
	slices.SortStableFunc(s.defaults, func(a, b laterDefault) int { return int(a.version) - int(b.version) })
}

// Since is the version that adds the setting.
func (s *Setting) Since() uint32 { return max(s.since, fsm.FirstVersion) }

// DefaultIn returns the value that the setting has in this ledger and the given mode while nobody has set it.
func (s *Setting) DefaultIn(r store.Reader, mode string) string {
	for _, d := range slices.Backward(s.defaults) {
		if !legacyLacksDefault(r, d) {
			return d.in(mode)
		}
	}
	return s.Default(mode)
}

func (d laterDefault) in(mode string) string {
	if mode == Production {
		return d.production
	}
	return d.development
}

// NewestDefault returns the default in the given mode once the newest version is in force. It is the same in every ledger.
func (s *Setting) NewestDefault(mode string) string {
	if len(s.defaults) == 0 {
		return s.Default(mode)
	}
	return s.defaults[len(s.defaults)-1].in(mode)
}

// DefaultWillChange reports whether finalizing an upgrade will give the setting another default.
// Whoever wants to keep the present one has to set it.
func (s *Setting) DefaultWillChange(r store.Reader) bool {
	changesIn := func(mode string) bool { return s.DefaultIn(r, mode) != s.NewestDefault(mode) }
	return changesIn(Development) || changesIn(Production)
}

// Since returns the first version that accepts the change. That is the version that adds the setting, or a later one if
// only that version allows the new value. It returns 0 for an unknown setting.
func (c Change) Since() uint32 {
	s, known := Find(c.Name)
	switch {
	case !known:
		return 0
	case s.checkFirst != nil && !c.Reset && s.checkFirst(c.Text) != nil && s.Check(c.Text) == nil:
		return max(s.Since(), s.widenedIn)
	}
	return s.Since()
}

// VersionNeeded implements fsm.Versioned. It keeps an update out of the log until the version in force accepts all its
// changes.
func (u Update) VersionNeeded() (needed uint32) {
	for _, change := range u.Changes {
		needed = max(needed, change.Since())
	}
	return needed
}
