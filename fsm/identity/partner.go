package identity

import (
	"iter"

	"coffer/fsm"
	"coffer/store"
)

// ErrNoPartner answers an id that is of no partner of the operator's platform.
var ErrNoPartner = fsm.Reject(fsm.NotFound, "partner_not_found")

// Partner returns a partner of a platform.
func Partner(r store.Reader, platform string, id store.ID) (Tenant, bool) {
	t, _ := tenants.Get(r, id)
	return t, t.Platform == platform && platform != ""
}

// PartnerByNumber returns the partner of a platform that has a number.
func PartnerByNumber(r store.Reader, platform string, number uint64) (Tenant, bool) {
	t, ok := partnerNumbers.Get(r, store.Uint64(number))
	return t, ok && t.Platform == platform
}

// Partners visits the partners of a platform, oldest first.
func Partners(r store.Reader, platform string, after store.Cursor) iter.Seq2[store.Cursor, Tenant] {
	return partners.Scan(r, store.Text(platform), after)
}

// Operated returns a partner to an operator of its platform. For others there is none.
func Operated(ctx *fsm.Context, id store.ID) (Tenant, error) {
	t, ok := Partner(ctx, ctx.Actor.Tenant, id)
	if !ok || ctx.Actor.Kind != fsm.Operator {
		return Tenant{}, ErrNoPartner
	}
	return t, nil
}

// NewPartner is the input of AddPartner.
type NewPartner struct {
	Name string `cbor:"1,keyasint"` // of a company
}

// AddPartner opens a tenant on the platform of the acting operator.
var AddPartner = fsm.Command[NewPartner, Tenant]{
	Name: "identity.add_partner/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Act: "add the partner “{Name}”", Group: "customers"},
}

func addPartner(ctx *fsm.Context, c NewPartner) (Tenant, error) {
	if ctx.Actor.Kind != fsm.Operator || !HasTenant(ctx, ctx.Actor.Tenant) {
		return Tenant{}, fsm.ErrNotPermitted
	}
	return OpenPartner(ctx, ctx.Actor.Tenant, c.Name, 0), nil
}

// OpenPartner opens a tenant on a platform. Its number is drawn unless a free one is given.
func OpenPartner(ctx *fsm.Context, platform, name string, number uint64) Tenant {
	t := Tenant{ID: ctx.NewID("ptn"), Name: name, CreatedAt: ctx.Now, Platform: platform, Number: number}
	for !NumberFree(ctx, t.Number) {
		t.Number = ctx.Draw(1_000_000_000)
	}
	putPartner(ctx, t)
	return t
}

// NumberFree tells that a partner may take a number.
func NumberFree(r store.Reader, number uint64) bool {
	_, taken := partnerNumbers.Get(r, store.Uint64(number))
	return number != 0 && !taken
}

// SavePartner stores a changed partner. Who calls it has checked the right to that.
func SavePartner(ctx *fsm.Context, t Tenant) { putPartner(ctx, t) }

// PartnerChange is the input of SuspendPartner.
type PartnerChange struct {
	Partner store.ID `cbor:"1,keyasint"`
	Suspend bool     `cbor:"2,keyasint,omitempty"` // else the suspension ends
}

// SuspendPartner keeps all keys of a partner from holding, or lets them hold again.
var SuspendPartner = fsm.Command[PartnerChange, Tenant]{
	Name: "identity.suspend_partner/1", Rejects: fsm.Rejections{ErrNoPartner},
	Words: fsm.Words{
		Act:          "end the suspension of {party:Partner}",
		Group:        "customers",
		VariantField: "Suspend",
		Variants:     map[string]fsm.Words{"true": {Act: "suspend {party:Partner}"}},
	},
}

func suspendPartner(ctx *fsm.Context, c PartnerChange) (Tenant, error) {
	t, err := Operated(ctx, c.Partner)
	if err != nil || c.Suspend == (t.SuspendedAt != 0) {
		return t, err
	}
	t.SuspendedAt = 0
	if c.Suspend {
		t.SuspendedAt = ctx.Now
	}
	tenants.Put(ctx, t)
	return t, nil
}

// NewPartnerKey is the input of IssuePartnerKey.
type NewPartnerKey struct {
	Partner store.ID `cbor:"1,keyasint"`
	Key     NewKey   `cbor:"2,keyasint"`
}

// IssuePartnerKey makes an API key of a partner, by order of an operator. The key is IssuedByStaff.
var IssuePartnerKey = fsm.Command[NewPartnerKey, Key]{
	Name: "identity.issue_partner_key/1", Rejects: fsm.Rejections{ErrNoPartner, ErrTooManyKeys, fsm.ErrApproverRequired},
	Words: fsm.Words{Act: "issue {partnerKey:Partner}{scopes:Key.Scopes} for {party:Partner}", Group: "access"},
}

func issuePartnerKey(ctx *fsm.Context, c NewPartnerKey) (Key, error) {
	if _, err := Operated(ctx, c.Partner); err != nil {
		return Key{}, err
	}
	if err := approvePartnerKey(ctx, c.Key.Wanted(c.Partner)); err != nil {
		return Key{}, err
	}
	return AddKey(ctx, c.Key, Key{Tenant: string(c.Partner), Exposure: IssuedByStaff})
}

// PartnerKey is the input of RevokePartnerKey.
type PartnerKey struct {
	Partner store.ID `cbor:"1,keyasint"`
	Key     store.ID `cbor:"2,keyasint"`
}

// RevokePartnerKey ends an API key of a partner for good, by order of an operator.
var RevokePartnerKey = fsm.Command[PartnerKey, Key]{
	Name: "identity.revoke_partner_key/1", Rejects: fsm.Rejections{ErrNoPartner, ErrNoKey},
	Words: fsm.Words{Act: "revoke the key {Key} of {party:Partner}", Group: "access"},
}

func revokePartnerKey(ctx *fsm.Context, c PartnerKey) (Key, error) {
	if _, err := Operated(ctx, c.Partner); err != nil {
		return Key{}, err
	}
	return endKey(ctx, string(c.Partner), "", c.Key)
}
