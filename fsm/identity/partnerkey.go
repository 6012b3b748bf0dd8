package identity

import (
	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// IssuingFirstKey is fired before one operator issues the first key of a partner. A listener that knows the partner to have
// money calls RequireKeyApproval.
var IssuingFirstKey = fsm.NewHook[WantedKey]("identity.issuing_first_key")

// approvePartnerKey asks for an approver of a partner's key. Whoever issues a key could replace it before the partner does.
// The first key of a partner without money needs no approver, because the partner notices that before it pays in.
func approvePartnerKey(ctx *fsm.Context, wanted WantedKey) error {
	if !settings.InProduction(ctx) || legacyIssuesPartnerKeysAlone(ctx) {
		return nil
	}
	earlier, _ := store.Collect(Keys(ctx, string(wanted.Partner), ""), 1)
	if len(earlier) == 0 {
		return IssuingFirstKey.Fire(ctx, wanted)
	}
	return RequireKeyApproval(ctx, wanted)
}

// ReplaceOwnKey is ReplaceKey for the acting key of a partner of Qash. Its words stand in the audit log for the replacements of
// all APIs.
var ReplaceOwnKey = fsm.Command[NewKey, Key]{
	Name: "identity.replace_own_key/1", Since: 6, ChecksKey: true, Rejects: fsm.Rejections{ErrForbidden, ErrKeyReplaced},
	Words: fsm.Words{Act: "replace itself with a new key", Group: "access"},
}

func replaceOwnKey(ctx *fsm.Context, c NewKey) (Key, error) {
	if ctx.Actor.Kind != fsm.Key || !Within(ctx, ctx.Actor.Tenant, Qash) {
		return Key{}, ErrForbidden
	}
	return ReplaceKey(ctx, ctx.Actor, c)
}
