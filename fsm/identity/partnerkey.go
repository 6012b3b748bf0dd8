package identity

import (
	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// IssuingFirstKey is fired before one operator issues the first key of a partner. A listener that knows the partner to have
// money calls RequireKeyApproval.
var IssuingFirstKey = fsm.NewHook[WantedKey]("identity.issuing_first_key")

// approvePartnerKey asks for an approver of a partner's key. The first key of a partner without money needs none: it can move
// nobody's money, and the partner can replace it before paying in.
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

// ReplaceOwnKey revokes the acting key of a partner, and makes one with the same scopes and a new secret. The operator who has
// issued the old key has seen its secret, and only the partner sees the new one. A key can make no second key beside itself,
// so a partner whose key still works knows that nobody else has replaced it.
var ReplaceOwnKey = fsm.Command[NewKey, Key]{Name: "identity.replace_own_key/1", Since: 6, Rejects: fsm.Rejections{ErrForbidden}}

func replaceOwnKey(ctx *fsm.Context, c NewKey) (Key, error) {
	if !IsTenant(ctx) || !Within(ctx, ctx.Actor.Tenant, Qash) {
		return Key{}, ErrForbidden
	}
	old, err := endKey(ctx, ctx.Actor.Tenant, "", store.ID(ctx.Actor.ID))
	if err != nil {
		return Key{}, err
	}
	c.Scopes = old.Scopes
	c.ExpiresAt = old.ExpiresAt
	made, err := AddKey(ctx, c, Key{})
	if err != nil {
		return Key{}, err
	}
	return made, KeyReplaced.Fire(ctx, Replacement{Old: old, New: made})
}
