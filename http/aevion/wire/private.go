package wire

import (
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/service/chainlog"
	"coffer/store"
)

// ErrPrivate answers a stranger who asks about payments while AEVION_PRIVATE_LEDGER is on.
var ErrPrivate = chainlog.ErrPrivate

// SeesPayments reports whether the caller may learn of payments that are not their own: everybody
// on a public ledger, and otherwise only the roles that see money.
func SeesPayments(c *api.Call, v *store.View) bool {
	return !settings.PrivateLedger.Of(v) || identity.Holds(v, c.Presented(v), identity.MoneyAdmin, identity.Accountant, identity.Auditor)
}

// SeesCounts reports whether the caller may learn how many wallets and users there are. Anybody can register, so a
// customer's token is not enough.
func SeesCounts(c *api.Call, v *store.View) bool {
	return settings.ChainIsPublic(v) || SeesPayments(c, v)
}

// ReadPayments is Call.Read for those who pass SeesPayments. All others get ErrPrivate.
func ReadPayments(c *api.Call, read func(*store.View) error) error {
	return c.Read(func(v *store.View) error {
		if !SeesPayments(c, v) {
			return ErrPrivate
		}
		return read(v)
	})
}

// Private completes the declaration of a public route that answers ErrPrivate.
func Private(spec api.Spec) api.Spec {
	if !spec.Auth.Optional() {
		spec.Auth = api.PublicOrBearer
	}
	if spec.Description != "" {
		spec.Description += " "
	}
	spec.Description += "While AEVION_PRIVATE_LEDGER is on, only a qpaynet-admin, an accountant or an auditor learns here of the payments of others."
	spec.Rejections = spec.Rejections.And(ErrPrivate)
	return spec
}
