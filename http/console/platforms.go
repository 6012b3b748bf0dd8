package console

import (
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/store"
)

// Platforms are the five APIs that keep built-in ledgers.
var Platforms = []Choice{
	{identity.AEVION, "AEVION"}, {identity.Qash, "Qash"}, {identity.VaultsPay, "VaultsPay"}, {identity.VirtuOZ, "VirtuOZ"}, {identity.MyPayVerse, "MyPayVerse"},
}

// MaxSummed is the maximum number of one platform's partners that a page reads.
const MaxSummed = 300

// TenantsOn returns a platform followed by its oldest partners, at most MaxSummed of them. It reports whether these are all
// partners.
func TenantsOn(r store.Reader, platform string) (tenants []string, complete bool) {
	partners, next := store.Collect(identity.Partners(r, platform, nil), MaxSummed)
	tenants = []string{platform}
	for _, p := range partners {
		tenants = append(tenants, string(p.ID))
	}
	return tenants, next == nil
}

// StatingRails are the payment rails whose statements report incoming payments.
var StatingRails = [...]string{payment.Bank, payment.Stripe, payment.Sandbox}
