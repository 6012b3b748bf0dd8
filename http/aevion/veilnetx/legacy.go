package veilnetx

import (
	"iter"
	"slices"

	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// causedBy reports whether a user has caused an entry.
func causedBy(salts *ledgerchain.KeyRing, f *ledger.Fact, user store.ID) bool {
	if f.Legacy {
		return hides(salts, f, f.PublicText("actor"), "user:"+string(user))
	}
	return f.Actor() == user
}

// legacyFrom reports whether a legacy entry names an identifier as the side that pays.
func legacyFrom(salts *ledgerchain.KeyRing, f *ledger.Fact, identifier string) bool {
	if !f.Legacy {
		return false
	}
	from, _ := f.BlindedSides()
	return hides(salts, f, from, identifier)
}

func hides(salts *ledgerchain.KeyRing, f *ledger.Fact, blinded, identifier string) bool {
	salt, known := salts.Salt(f.Entry.SaltID)
	return known && salt.Blinded(blinded, identifier)
}

// ofActor is where to look for what a user has caused. No link leads to legacy entries of
// the module external, so where there may be any, all legacy entries are looked at.
func ofActor(v *store.View, f *filter) entriesOf {
	linked := ledger.HistoryOfOwner(v, f.actor).Entries
	external := func(s ledger.KindSum) bool { return s.Module == ledger.ExternalModule }
	if f.module != "" && f.module != ledger.ExternalModule || !slices.ContainsFunc(ledger.KindSums(v), external) {
		return linked
	}
	last := ledger.LegacyHeight(v)
	return func(below uint64) iter.Seq[*ledger.Fact] {
		return func(yield func(*ledger.Fact) bool) {
			if below > last+1 {
				for e := range linked(below) {
					if e.Entry.Index < last {
						break
					}
					if !yield(e) {
						return
					}
				}
			}
			ledger.Entries(v, min(below, last+1), f.glance)(yield)
		}
	}
}
