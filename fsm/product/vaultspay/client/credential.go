package client

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/serial"
	"coffer/store"
)

// The scopes that have rules here.
const (
	read     = "read"
	issuing  = "issuing" // includes read
	admin    = "admin"
	platform = "platform" // of the first app alone
)

// Scopes are all that there are.
var Scopes = []string{read, issuing, "transfer", "reveal", "cardpage", "fulfilment", "kyc", "treasury", "network", admin, platform}

// Rejections of credentials.
var (
	ErrOtherApp     = fsm.Reject(fsm.Forbidden, "credential_of_another_app")
	ErrAppSuspended = fsm.Reject(fsm.Forbidden, "app_suspended")
	ErrLastAdmin    = fsm.Reject(fsm.Conflict, "last_admin_credential")
)

// Credential is an API key of an app, with its number.
type Credential struct {
	Number uint64       `cbor:"1,keyasint"`
	Key    identity.Key `cbor:"2,keyasint"`
}

const credentialNumbers serial.Kind = "credential"

// Credentials lists those of an app that are not deleted, newest first.
func Credentials(r store.Reader, tenant string) (all []Credential) {
	for _, k := range identity.Keys(r, tenant, "") {
		if k.RevokedAt == 0 {
			all = append(all, Credential{serial.Of(r, k.ID), k})
		}
	}
	return all
}

// Admit returns the key behind an actor if it holds at a time, for the app of a number.
func Admit(r store.Reader, who fsm.Actor, app uint64, now store.Time) (identity.Key, error) {
	k, holds := identity.KeyOf(r, who, now)
	switch t, ours := identity.Partner(r, identity.VaultsPay, store.ID(k.Tenant)); {
	case !ours, k.OnlyReplacesItself(r): // Its tokens are from a sandbox that has ended, and the next login says what to do.
		return k, identity.ErrInvalidKey
	case t.Number != app:
		return k, ErrOtherApp
	case !holds:
		return k, ErrAppSuspended
	}
	return k, nil
}

// Permit refuses a key that lacks any of some scopes.
func Permit(k identity.Key, scopes ...string) error {
	for _, scope := range scopes {
		if !slices.Contains(k.Scopes, scope) && (scope != read || !slices.Contains(k.Scopes, issuing)) {
			return identity.ErrScopeMissing.With(fsm.Text("required", scope))
		}
	}
	return nil
}

// permit wants an actor who is a credential with a scope, and with those that it passes on.
func permit(ctx *fsm.Context, scope string, passed ...string) error {
	k, _ := identity.KeyOf(ctx, ctx.Actor, ctx.Now)
	if !identity.Within(ctx, k.Tenant, identity.VaultsPay) {
		k.Scopes = nil
	}
	return Permit(k, append([]string{scope}, passed...)...)
}

// CreateCredential makes one for the acting app, with no scope that the actor lacks.
var CreateCredential = fsm.Command[identity.NewKey, Credential]{
	Name: "client.create_credential/1", Rejects: fsm.Rejections{identity.ErrScopeMissing, identity.ErrTooManyKeys, fsm.ErrApproverRequired},
	Words: fsm.Words{Act: "create the credential “{Name}”{scopes:Scopes}", Group: "access"},
}

func createCredential(ctx *fsm.Context, c identity.NewKey) (Credential, error) {
	if err := permit(ctx, admin, c.Scopes...); err != nil {
		return Credential{}, err
	}
	ActsAsStaff(ctx, admin)
	isDangerous := needsApprover(ctx, c.Scopes)
	if isDangerous || identity.ActsWithSeenKey(ctx) { // With a copy of that key, staff could make one of their own unnoticed.
		if err := approveCredential(ctx, c.Wanted(store.ID(ctx.Actor.Tenant))); err != nil {
			return Credential{}, err
		}
	}
	var exposure identity.Exposure
	if creator, _ := identity.FindKey(ctx, store.ID(ctx.Actor.ID)); isDangerous || creator.Exposure != 0 {
		exposure = identity.IssuedByStaff
	}
	return addCredential(ctx, ctx.Actor.Tenant, c, exposure)
}

// credentialPrefix begins the id of each credential.
const credentialPrefix = "cid"

func addCredential(ctx *fsm.Context, tenant string, c identity.NewKey, exposure identity.Exposure) (Credential, error) {
	c.Prefix = credentialPrefix
	k, err := identity.AddKey(ctx, c, identity.Key{Tenant: tenant, Exposure: exposure})
	if err != nil {
		return Credential{}, err
	}
	return Credential{credentialNumbers.Assign(ctx, tenant, k.ID), k}, nil
}

// Deletion is the input of DeleteCredential.
type Deletion struct {
	Number uint64 `cbor:"1,keyasint"`
}

// DeleteCredential ends one of the acting app with its tokens, unless none with admin would hold.
var DeleteCredential = fsm.Command[Deletion, fsm.Nothing]{
	Name: "client.delete_credential/1", Rejects: fsm.Rejections{identity.ErrScopeMissing, identity.ErrNoKey, ErrLastAdmin},
	Words: fsm.Words{Act: "delete credential {Number}", Group: "access"},
}

func deleteCredential(ctx *fsm.Context, c Deletion) (fsm.Nothing, error) {
	if err := permit(ctx, admin); err != nil {
		return fsm.Nothing{}, err
	}
	ActsAsStaff(ctx, admin)
	id, _ := credentialNumbers.Find(ctx, ctx.Actor.Tenant, c.Number)
	if err := endCredential(ctx, ctx.Actor.Tenant, id); err != nil {
		return fsm.Nothing{}, err
	}
	for _, left := range Credentials(ctx, ctx.Actor.Tenant) {
		if _, err := identity.AuthorizeKey(ctx, left.Key.Actor(), admin, ctx.Now); err == nil {
			return fsm.Nothing{}, nil
		}
	}
	return fsm.Nothing{}, ErrLastAdmin
}

func endCredential(ctx *fsm.Context, tenant string, id store.ID) error {
	if _, err := identity.EndTenantKey(ctx, tenant, id); err != nil {
		return err
	}
	logins.Delete(ctx, id)
	return nil
}
