package access

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// exposure is that of a key whose secret the actor is about to see.
func exposure(ctx *fsm.Context) identity.Exposure {
	if IsAdmin(ctx, ctx.Actor) {
		return identity.IssuedByStaff
	}
	return 0
}

// grantID is made of the digits of a key's id, so that payouts and the list of grants name the key alike.
func grantID(key store.ID, prefix string) store.ID { return key[len(prefix)+1:][:identity.ShortDigits] }

// ReplaceKey is identity.ReplaceKey for the acting key of a customer. The new key takes the grant over, and so still counts as
// the person who made the old one: an administrator who replaces a key gains no independence by that.
var ReplaceKey = fsm.Command[identity.NewKey, Granted]{
	Name: "access.replace_key/1", Since: 7, ChecksKey: true, Rejects: fsm.Rejections{identity.ErrForbidden, identity.ErrKeyReplaced},
	Words: fsm.Words{Title: "Replacement of a key"},
}

func replaceKey(ctx *fsm.Context, c identity.NewKey) (Granted, error) {
	if ctx.Actor.Kind != fsm.Key || !identity.Within(ctx, ctx.Actor.Tenant, identity.MyPayVerse) {
		return Granted{}, identity.ErrForbidden
	}
	made, err := identity.ReplaceKey(ctx, ctx.Actor, c)
	if err != nil {
		return Granted{}, err
	}
	old := store.PairOf(store.ID(ctx.Actor.ID), store.ID(ctx.Actor.Tenant))
	g, _ := grants.Get(ctx, old)
	grants.Delete(ctx, old)
	g.Holder = made.ID
	g.ID = grantID(made.ID, c.Prefix)
	g.CreatedAt = ctx.Now
	grants.Put(ctx, g)
	return Granted{Grant: g, Key: made}, nil
}

// endGrantsOfIssuedKeys deletes the grants of the keys that package identity revokes at a restore, whether it has done so yet or not.
func endGrantsOfIssuedKeys(ctx *fsm.Context, _ fsm.Nothing) error {
	var ended []Grant
	for _, g := range grants.Scan(ctx, store.All{}, nil) {
		k, _ := identity.FindKey(ctx, g.Holder)
		if k.Exposure == identity.IssuedByStaff && identity.LimitsExposedKeys(ctx) {
			ended = append(ended, g)
		}
	}
	for _, g := range ended {
		grants.Delete(ctx, store.PairOf(g.Holder, g.Customer))
	}
	return nil
}
