package console

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// The console shows nothing of an API that is switched off. Routes are fixed when a node starts, but COFFER_SURFACES
// changes while it runs, so each request asks anew.

// Serves reports whether the API of a platform is switched on. One that only lacks a secret counts, because its money still needs staff.
func (c *Console) Serves(platform string) bool {
	return c.trunk == nil || c.trunk.Chosen == nil || c.trunk.Chosen(platform)
}

// ServedParts are those of Parts whose API is switched on.
func (c *Console) ServedParts() []Part {
	return slices.DeleteFunc(slices.Clone(c.Parts), func(p Part) bool { return p.Platform != "" && !c.Serves(p.Platform) })
}

func (c *Console) servedBranches() []*Console {
	return slices.DeleteFunc(slices.Clone(c.trunk.branches), func(b *Console) bool { return !c.Serves(b.tenant) })
}

// shows reports whether a page exists now.
func (c *Console) shows(p *Page) bool {
	if !c.main() {
		return c.Serves(c.tenant)
	}
	return len(p.Needs) == 0 || slices.ContainsFunc(p.Needs, c.Serves)
}

// onlyWith lets pages exist only while the API of one of some platforms is on.
func onlyWith(pages []Page, platforms ...string) []Page {
	pages = slices.Clone(pages)
	for i := range pages {
		pages[i].Needs = platforms
	}
	return pages
}

// CustomerPlatforms are those whose customers the main console shows.
var CustomerPlatforms = []string{identity.AEVION, identity.Qash, identity.VaultsPay}

// HasBooks reports whether the ledgers of a platform count. Those of an API that is off do if it was ever
// used, because sums without them would be wrong.
func (v *Visit) HasBooks(platform string) bool {
	return v.console.Serves(platform) || wasUsed(v.View, platform)
}

func wasUsed(r store.Reader, platform string) bool {
	for range ledger.Supplies(r, platform) {
		return true
	}
	for range identity.Partners(r, platform, nil) {
		return true
	}
	return false
}
