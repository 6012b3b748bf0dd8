package identity

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// Exposure says whether staff know the secret of a key that belongs to a customer of a payment API. It is zero if they do not.
// It is recorded in every mode, and limits the key only where money is real, so a key from a sandbox gains nothing when that
// ends. The values are stored.
type Exposure uint8

const (
	// IssuedByStaff is a key that can do nothing but replace itself.
	IssuedByStaff Exposure = 1
	// SeenByStaff is a key from before version 7 that staff may have seen. It works, but needs an approver to move money.
	SeenByStaff Exposure = 2
)

// Rejections of keys with an Exposure.
var (
	ErrMustReplace = fsm.Reject(fsm.Forbidden, "key_must_be_replaced")
	ErrKeyReplaced = fsm.Reject(fsm.Unauthenticated, "key_already_replaced")
)

// LimitsExposedKeys reports whether an Exposure has any effect. It has none in development mode and in a sandbox.
func LimitsExposedKeys(r store.Reader) bool {
	return settings.InProduction(r) && !settings.Sandbox.Of(r)
}

// MustBeReplaced reports whether the key is limited until its holder replaces it.
func (k *Key) MustBeReplaced(r store.Reader) bool {
	return k.Exposure != 0 && k.RevokedAt == 0 && LimitsExposedKeys(r)
}

// OnlyReplacesItself reports whether every other use of the key is refused.
func (k *Key) OnlyReplacesItself(r store.Reader) bool {
	return k.Exposure == IssuedByStaff && k.MustBeReplaced(r)
}

// PartnerKeys returns the keys of all partners of a platform that are not revoked, partner by partner.
func PartnerKeys(r store.Reader, platform string) (all []Key) {
	for _, partner := range Partners(r, platform, nil) {
		for _, k := range Keys(r, string(partner.ID), "") {
			if k.RevokedAt == 0 {
				all = append(all, k)
			}
		}
	}
	return all
}

// AuthorizeReplacement checks the key with which somebody asks for its replacement. It admits a key that has an Exposure and
// is replaced already, so that ReplaceKey can record the attempt.
func AuthorizeReplacement(r store.Reader, who fsm.Actor, now store.Time) error {
	if _, holds := KeyOf(r, who, now); holds {
		return nil
	}
	k, isProved := provedKey(r, who)
	if isProved && k.ReplacedBy != "" && LimitsExposedKeys(r) {
		return nil
	}
	return ErrInvalidKey
}

// ReplaceKey revokes the key of a tenant itself, and makes one with the same name, scopes and end, but a secret that only the
// caller sees. So of all who know the old secret, only the first gets a key. If staff were among them, the audit log records
// the replacement, and anybody who comes later gets ErrKeyReplaced.
func ReplaceKey(ctx *fsm.Context, holder fsm.Actor, c NewKey) (Key, error) {
	if err := AuthorizeReplacement(ctx, holder, ctx.Now); err != nil {
		return Key{}, err
	}
	old, _ := keys.Get(ctx, store.ID(holder.ID))
	switch {
	case old.Owner != "":
		return Key{}, ErrForbidden
	case old.ReplacedBy != "":
		return Key{}, contest(ctx, old)
	}
	old, err := endKey(ctx, old.Tenant, "", old.ID)
	if err != nil {
		return Key{}, err
	}
	c.Scopes, c.ExpiresAt = old.Scopes, old.ExpiresAt
	if !legacyDropsNameOfKey(ctx) {
		c.Name = cmp.Or(c.Name, old.Name)
	}
	made, err := AddKey(ctx, c, Key{Tenant: old.Tenant})
	if err != nil {
		return Key{}, err
	}
	if old.Exposure != 0 {
		old.ReplacedBy = made.ID
		if keys.Has(ctx, old.ID) { // It may have made room for the new one.
			keys.Put(ctx, old)
		}
		recordReplacement(ctx, &old, "")
	}
	return made, KeyReplaced.Fire(ctx, Replacement{Old: old, New: made})
}

// contest refuses a second replacement. It records only the first such attempt, because the audit log is kept for ever.
func contest(ctx *fsm.Context, old Key) error {
	if old.IsContested {
		return ErrKeyReplaced
	}
	old.IsContested = true
	keys.Put(ctx, old)
	recordReplacement(ctx, &old, ErrKeyReplaced.Code)
	return fsm.Declined(ErrKeyReplaced)
}

func recordReplacement(ctx *fsm.Context, old *Key, refusal string) {
	who := fsm.Actor{Kind: fsm.Key, ID: string(old.ID), Tenant: old.Tenant}
	fsm.Record(ctx, fsm.AuditRecord{Actor: who, Command: ReplaceOwnKey.Name, Input: store.Encode(&NewKey{}), Refused: refusal})
}

// revokeIssuedKeys ends the keys that a restored state has as IssuedByStaff. Their holders may have replaced them since and
// thrown them away, so that only the copy of an employee could claim them.
func revokeIssuedKeys(ctx *fsm.Context, _ fsm.Nothing) error {
	for _, platform := range []string{Qash, VaultsPay, MyPayVerse} {
		for _, k := range PartnerKeys(ctx, platform) {
			if k.OnlyReplacesItself(ctx) {
				k.RevokedAt = ctx.Now
				keys.Put(ctx, k)
			}
		}
	}
	return nil
}
