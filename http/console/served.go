package console

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// The console shows nothing of an API that is switched off. Routes are fixed when a node starts, but COFFER_SURFACES
// changes while it runs, so each request asks anew.

// Serves reports whether the API of a platform is switched on. An API that is unavailable only because it lacks a secret counts
// as switched on, because staff still have to look after its money.
func (c *Console) Serves(platform string) bool {
	return c.trunk == nil || c.trunk.Chosen == nil || c.trunk.Chosen(platform)
}

// ServedParts returns the Parts whose API is switched on.
func (c *Console) ServedParts() []Part {
	return slices.DeleteFunc(slices.Clone(c.Parts), func(p Part) bool { return p.Platform != "" && !c.Serves(p.Platform) })
}

func (c *Console) servedBranches() []*Console {
	return slices.DeleteFunc(slices.Clone(c.trunk.branches), func(b *Console) bool { return !c.Serves(b.tenant) })
}

// shows reports whether a page is currently served, which depends on the APIs that are switched on.
func (c *Console) shows(p *Page) bool {
	if !c.main() {
		return c.Serves(c.tenant)
	}
	return len(p.Needs) == 0 || slices.ContainsFunc(p.Needs, c.Serves)
}

// onlyWith returns copies of pages that are served only while the API of at least one of the platforms is switched on.
func onlyWith(pages []Page, platforms ...string) []Page {
	pages = slices.Clone(pages)
	for i := range pages {
		pages[i].Needs = platforms
	}
	return pages
}

// CustomerPlatforms lists the platforms whose customers the main console shows.
var CustomerPlatforms = []string{identity.AEVION, identity.Qash, identity.VaultsPay}

// HasBooks reports whether the console includes the ledgers of a platform. It includes them even while the platform's API is
// switched off, if that API was ever used, because totals without them would be wrong.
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
