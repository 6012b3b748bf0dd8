package wire

import (
	"coffer/fsm/identity/reputation"
	"coffer/fsm/settings"
	"coffer/store"
)

// Ladder returns the ranks that answers show, lowest first. Legacy clients see the seven
// that they know, unless an operator has set ZTIDE_RANKS. Commands always go by that setting,
// so webhooks and notifications tell of its ranks.
func Ladder(r store.Reader) []reputation.Rank {
	if !HasLegacyLadder(r) {
		return reputation.Ladder(r)
	}
	return []reputation.Rank{
		{ID: "seedling", Min: 0, Next: 50}, {ID: "current", Min: 50, Next: 200}, {ID: "wave", Min: 200, Next: 750},
		{ID: "stream", Min: 750, Next: 2_500}, {ID: "tide", Min: 2_500, Next: 8_000}, {ID: "river", Min: 8_000, Next: 25_000},
		{ID: "ocean", Min: 25_000},
	}
}

// HasLegacyLadder reports whether answers show other ranks than commands return.
func HasLegacyLadder(r store.Reader) bool {
	return settings.Compat.Of(r) == settings.Legacy && !settings.RankLadder.IsSet(r)
}
