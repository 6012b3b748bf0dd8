package ztide

import (
	"coffer/fsm/identity/reputation"
	"coffer/fsm/settings"
	"coffer/http/aevion/wire"
	"coffer/store"
)

// The most users on a page of the leaderboard.
const (
	pageLimit       = 100
	legacyPageLimit = 10_000
)

// pageLimitOf is the limit in force.
func pageLimitOf(v *store.View) int {
	if settings.Compat.Of(v) == settings.Legacy {
		return legacyPageLimit
	}
	return pageLimit
}

// legacyLadderOf returns the ranks of legacy clients, or nil while answers do not show them.
func legacyLadderOf(v *store.View) []reputation.Rank {
	if !wire.HasLegacyLadder(v) {
		return nil
	}
	return wire.Ladder(v)
}

// shown places the result of an event of some weight on the ladder that answers show.
func (a *Area) shown(done reputation.Added, weight int64) reputation.Added {
	if ladder := *a.legacyLadder(); ladder != nil {
		done.Previous, done.Rank = reputation.RankOf(ladder, done.Score-weight), reputation.RankOf(ladder, done.Score)
	}
	return done
}

// LegacyMember is the new rank as an object.
func (r eventResponse) LegacyMember() (name string, value any) { return "rank", rankOf(r.rank) }
