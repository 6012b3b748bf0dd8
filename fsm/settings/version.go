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

// laterDefault takes the place of the defaults before it. Those stay, because commands that
// are replayed from an older log must meet the values that they met then.
type laterDefault struct {
	version                 uint32
	development, production string
	newLedgers              bool // only for ledgers that began at that version or later
}

// DefaultSince gives a setting other defaults from a version on, in every ledger.
func DefaultSince[S typed](version uint32, development, production string, s S) S {
	s.setting().addDefault(laterDefault{version: version, development: development, production: production})
	return s
}

// DefaultForNewLedgers gives a setting other defaults in ledgers that begin at a version or
// later. An upgraded ledger keeps the old ones, so a stricter guard breaks none of its clients.
// A further guard gets no setting of its own: it is a Guard under GuardLevel.
func DefaultForNewLedgers[S typed](version uint32, development, production string, s S) S {
	s.setting().addDefault(laterDefault{version: version, development: development, production: production, newLedgers: true})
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

// DefaultIn is the value in a ledger and a mode while nobody has set one.
func (s *Setting) DefaultIn(r store.Reader, mode string) string {
	for _, d := range slices.Backward(s.defaults) {
		switch {
		case d.version > store.VersionOf(r), d.newLedgers && d.version > fsm.BeganAt(r):
		case mode == Production:
			return d.production
		default:
			return d.development
		}
	}
	return s.Default(mode)
}

// DefaultWillChange reports whether finalizing an upgrade will give the setting another default.
// Whoever wants to keep the present one has to set it.
func (s *Setting) DefaultWillChange(r store.Reader) bool {
	return slices.ContainsFunc(s.defaults, func(d laterDefault) bool { return !d.newLedgers && d.version > store.VersionOf(r) })
}

// Since is the version that adds the setting of the change or its value, and 0 for a name that is unknown.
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

// VersionNeeded keeps an update of a new setting out of the log until its version is in force.
func (u Update) VersionNeeded() (needed uint32) {
	for _, change := range u.Changes {
		needed = max(needed, change.Since())
	}
	return needed
}
