package identity

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// legacyChecksEveryKeyFirst reports whether the acting key is checked, and its use noted, even for a command that would do so
// itself. That was so before version 7.
func legacyChecksEveryKeyFirst(ctx *fsm.Context) bool { return ctx.Version < 7 }

// legacyDropsNameOfKey reports whether a replacement that is given no name has none. That was so before version 7.
func legacyDropsNameOfKey(ctx *fsm.Context) bool { return ctx.Version < 7 }

// LegacySeenQashKeys returns the keys of Qash's partners that staff may have seen, in a state that records no Exposure yet.
// These are all but the results of ReplaceOwnKey, which were made at the very time at which another key was revoked. No two
// commands have the same time.
func LegacySeenQashKeys(r store.Reader) []Key {
	return slices.DeleteFunc(PartnerKeys(r, Qash), func(k Key) bool {
		for _, other := range Keys(r, k.Tenant, "") {
			if other.RevokedAt == k.CreatedAt {
				return true
			}
		}
		return false
	})
}

// LegacyMarkSeen makes keys from before version 7 SeenByStaff. Listeners of fsm.ChecksSwitchedOn call it.
func LegacyMarkSeen(ctx *fsm.Context, seen []Key) {
	for _, k := range seen {
		k.Exposure = SeenByStaff
		keys.Put(ctx, k)
	}
}

func markSeenPartnerKeys(ctx *fsm.Context, _ fsm.Nothing) error {
	LegacyMarkSeen(ctx, LegacySeenQashKeys(ctx))
	return nil
}
