package client

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Replacement is the input of ReplaceCredential. The door has verified the old secret, and has drawn the new one.
type Replacement struct {
	App     uint64           `cbor:"1,keyasint"` // the number that the client says it has
	Key     store.ID         `cbor:"2,keyasint"`
	Hash    string           `cbor:"3,keyasint"` // of the new secret
	Attempt identity.Attempt `cbor:"4,keyasint"`
}

// ReplaceCredential is identity.ReplaceKey for a credential, whose tokens end with it. It takes the secret and no token, so a
// stolen token cannot be turned into a credential.
var ReplaceCredential = fsm.Command[Replacement, Credential]{
	Name: "client.replace_credential/1", Since: 7,
	Rejects: fsm.Rejections{identity.ErrTooManyGuesses, identity.ErrBadCredentials, ErrOtherApp, ErrAppSuspended, ErrFirstApp, identity.ErrKeyReplaced},
	Words:   fsm.Words{Title: "Replacement of a credential"},
}

func replaceCredential(ctx *fsm.Context, c Replacement) (Credential, error) {
	if err := c.Attempt.Due(ctx, ctx.Clock); err != nil {
		return Credential{}, err
	}
	old, _ := identity.FindKey(ctx, c.Key)
	app, isOurs := identity.Partner(ctx, identity.VaultsPay, store.ID(old.Tenant))
	switch {
	case !isOurs:
		return Credential{}, identity.ErrBadCredentials
	case app.Number != c.App:
		return Credential{}, ErrOtherApp
	case app.SuspendedAt != 0:
		return Credential{}, ErrAppSuspended
	case old.ID == Founded(ctx).Key:
		return Credential{}, ErrFirstApp
	case identity.AuthorizeReplacement(ctx, old.Actor(), ctx.Now) != nil:
		return Credential{}, identity.ErrBadCredentials
	}
	made, err := identity.ReplaceKey(ctx, old.Actor(), identity.NewKey{Prefix: credentialPrefix, Hash: c.Hash})
	if err != nil {
		return Credential{}, err
	}
	logins.Delete(ctx, old.ID)
	return Credential{credentialNumbers.Assign(ctx, made.Tenant, made.ID), made}, nil
}

// Reset is the input of ResetApp.
type Reset struct {
	Number     uint64          `cbor:"1,keyasint"`
	Credential identity.NewKey `cbor:"2,keyasint"`
}

// ResetApp ends all credentials of a partner's app, and issues a new one with no scope that the actor lacks. It is the way back
// for a partner who has lost the response to a replacement, or whose credential somebody else has replaced.
var ResetApp = fsm.Command[Reset, Credential]{
	Name: "client.reset_app/1", Since: 7, Rejects: fsm.Rejections{identity.ErrScopeMissing, identity.ErrNoPartner, ErrFirstApp, fsm.ErrApproverRequired},
	Words: fsm.Words{Act: "reset the credentials of app {Number}", Group: "access"},
}

func resetApp(ctx *fsm.Context, c Reset) (Credential, error) {
	if err := permitForPartner(ctx, c.Credential.Scopes); err != nil {
		return Credential{}, err
	}
	ActsAsStaff(ctx, platform)
	app, isKnown := identity.PartnerByNumber(ctx, identity.VaultsPay, c.Number)
	switch {
	case !isKnown:
		return Credential{}, identity.ErrNoPartner
	case app.ID == Founded(ctx).Tenant:
		return Credential{}, ErrFirstApp
	}
	c.Credential.Name = app.Name
	wanted := c.Credential.Wanted(app.ID)
	wanted.EndsOthers = true
	if err := approveCredential(ctx, wanted); err != nil {
		return Credential{}, err
	}
	for _, old := range Credentials(ctx, string(app.ID)) {
		if err := endCredential(ctx, string(app.ID), old.Key.ID); err != nil {
			return Credential{}, err
		}
	}
	return addCredential(ctx, string(app.ID), c.Credential, identity.IssuedByStaff)
}

// permitForPartner wants an actor who may issue a credential with these scopes for a partner's app.
func permitForPartner(ctx *fsm.Context, scopes []string) error {
	if err := permit(ctx, platform, scopes...); err != nil {
		return err
	}
	if slices.Contains(scopes, platform) {
		return identity.ErrScopeMissing.With(fsm.Text("field", "scopes"), fsm.Text("reason", "platform is for the first app only"))
	}
	return nil
}

// endOrphanedLogins deletes the refresh tokens of the credentials that package identity has revoked after a restore.
func endOrphanedLogins(ctx *fsm.Context, _ fsm.Nothing) error {
	var orphaned []store.ID
	for _, l := range logins.Scan(ctx, store.All{}, nil) {
		if k, _ := identity.FindKey(ctx, l.Key); k.RevokedAt != 0 {
			orphaned = append(orphaned, l.Key)
		}
	}
	for _, key := range orphaned {
		logins.Delete(ctx, key)
	}
	return nil
}
