package modules

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/settings"
	"coffer/store"
)

// stripeAlarms warns if StripeLiveOnly is off in a production ledger that has credited top-ups by card and is no sandbox.
// Payments with Stripe's test cards would then be credited to real wallets.
func stripeAlarms(r store.Reader) []fsm.Alarm {
	if settings.StripeLiveOnly.Of(r) || settings.Sandbox.Of(r) || settings.Mode.Of(r) != settings.Production {
		return nil
	}
	for s := range ledger.Supplies(r, identity.AEVION) {
		if payment.TotalOf(r, identity.AEVION, payment.Stripe, s.Currency).Credited == 0 {
			continue
		}
		reason := "payments in Stripe's test mode would credit real wallets; run coffer settings set " + settings.StripeLiveOnly.Name + " 1"
		if store.VersionOf(r) < 2 {
			reason += ", once the upgrade is finalized with coffer cluster finalize-upgrade"
		}
		return []fsm.Alarm{{Kind: access.GuardOff, Node: settings.StripeLiveOnly.Name, Reason: reason}}
	}
	return nil
}
