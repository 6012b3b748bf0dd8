package identity

import (
	"coffer/fsm"
	"coffer/store"
)

// These hooks are fired when the name, date of birth or identity document of a user, or the name of a partner, is set or
// changed. Their listeners cannot refuse the change, and must not return an error.
var (
	Named        = fsm.NewHook[store.ID]("identity.named")
	PartnerNamed = fsm.NewHook[Tenant]("identity.partner_named")
)

// Identified fires Named. Other domains call it when they have stored new details of a user's identity, such as KYC data.
func Identified(ctx *fsm.Context, user store.ID) { tell(ctx, Named, user) }

// putPartner stores a partner, and fires PartnerNamed if the partner is new or its name has changed.
func putPartner(ctx *fsm.Context, t Tenant) {
	before, known := tenants.Get(ctx, t.ID)
	tenants.Put(ctx, t)
	if !known || before.Name != t.Name {
		tell(ctx, PartnerNamed, t)
	}
}
