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

// MaxSummed bounds the partners of one platform that a page looks at.
const MaxSummed = 300

// TenantsOn lists a platform and its oldest partners, and reports whether these are all.
func TenantsOn(r store.Reader, platform string) (tenants []string, complete bool) {
	partners, next := store.Collect(identity.Partners(r, platform, nil), MaxSummed)
	tenants = []string{platform}
	for _, p := range partners {
		tenants = append(tenants, string(p.ID))
	}
	return tenants, next == nil
}

// StatingRails are the rails whose statements say what has come in.
var StatingRails = [...]string{payment.Bank, payment.Stripe, payment.Sandbox}
