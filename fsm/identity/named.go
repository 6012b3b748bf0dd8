package identity

import (
	"coffer/fsm"
	"coffer/store"
)

// Hooks that tell of a new or changed name, date of birth or document. Their listeners cannot refuse it.
var (
	Named        = fsm.NewHook[store.ID]("identity.named")
	PartnerNamed = fsm.NewHook[Tenant]("identity.partner_named")
)

// Identified tells the listeners of Named that another domain knows more of who a user is.
func Identified(ctx *fsm.Context, user store.ID) { tell(ctx, Named, user) }

// putPartner stores a partner, and tells of a new name.
func putPartner(ctx *fsm.Context, t Tenant) {
	before, known := tenants.Get(ctx, t.ID)
	tenants.Put(ctx, t)
	if !known || before.Name != t.Name {
		tell(ctx, PartnerNamed, t)
	}
}
