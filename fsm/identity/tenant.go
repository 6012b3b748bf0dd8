package identity

import (
	"cmp"

	"coffer/fsm"
	"coffer/store"
)

// The tenants of surfaces. They always exist.
const (
	AEVION     = "aevion"
	VirtuOZ    = "virtuoz"
	MyPayVerse = "mypayverse"
	Qash       = "qash"      // has no users itself: its partners have
	VaultsPay  = "vaultspay" // likewise; they are called apps
)

// Tenant is one closed world of users, accounts, files and events. A partner is a
// tenant on a platform, whose operators, surface and bank account it shares with others.
type Tenant struct {
	ID          store.ID   `cbor:"1,keyasint"`
	Name        string     `cbor:"2,keyasint"`
	CreatedAt   store.Time `cbor:"3,keyasint"`
	Platform    string     `cbor:"4,keyasint,omitempty"` // tenant whose partner it is
	Number      uint64     `cbor:"5,keyasint,omitempty"` // of a partner: nine digits that no other has
	SuspendedAt store.Time `cbor:"6,keyasint,omitempty"` // since then none of its keys holds
}

var (
	tenants  = store.NewTable("identity.tenants", func(t *Tenant) store.ID { return t.ID }).Popular()
	partners = store.AddIndex(tenants, "platform", func(t *Tenant) (store.Pair[store.Text, store.Time], bool) {
		return store.PairOf(store.Text(t.Platform), t.CreatedAt), t.Platform != ""
	})
	partnerNumbers = store.AddUnique(tenants, "number", func(t *Tenant) (store.Uint64, bool) { return store.Uint64(t.Number), t.Platform != "" })
)

// PlatformOf returns the platform of a partner. Any other tenant is its own.
func PlatformOf(r store.Reader, tenant string) string {
	t, _ := tenants.Get(r, store.ID(tenant))
	return cmp.Or(t.Platform, tenant)
}

// Within tells that a tenant is a platform itself, or one of its partners.
func Within(r store.Reader, tenant, platform string) bool {
	return tenant == platform || PlatformOf(r, tenant) == platform
}

// Operates tells that somebody is an operator of a tenant: of its platform, or of the
// whole appliance.
func Operates(r store.Reader, who fsm.Actor, tenant string) bool {
	return who.Kind == fsm.Operator && (who.Tenant == "" || Within(r, tenant, who.Tenant))
}

// HasTenant tells whether a tenant exists.
func HasTenant(r store.Reader, id string) bool {
	switch id {
	case AEVION, VirtuOZ, MyPayVerse, Qash, VaultsPay:
		return true
	case "":
		return false
	}
	return tenants.Has(r, store.ID(id))
}

// ErrTenantExists refuses a second tenant with an id.
var ErrTenantExists = fsm.Reject(fsm.Conflict, "tenant_exists")

// NewTenant is the input of CreateTenant.
type NewTenant struct {
	ID   string `cbor:"1,keyasint"`
	Name string `cbor:"2,keyasint"`
}

// CreateTenant opens a new world beside the built-in ones. Only operators may.
var CreateTenant = fsm.Command[NewTenant, Tenant]{
	Name: "identity.create_tenant/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrTenantExists}, Audited: true,
	Words: fsm.Words{Act: "create the tenant {ID}", Group: "access"},
}

func createTenant(ctx *fsm.Context, c NewTenant) (Tenant, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Tenant{}, fsm.ErrNotPermitted
	}
	if HasTenant(ctx, c.ID) {
		return Tenant{}, ErrTenantExists
	}
	t := Tenant{ID: store.ID(c.ID), Name: c.Name, CreatedAt: ctx.Now}
	tenants.Put(ctx, t)
	return t, nil
}

// CreatedAt is when a tenant was opened.
func CreatedAt(r store.Reader, tenant string) store.Time {
	t, _ := tenants.Get(r, store.ID(tenant))
	return t.CreatedAt
}
