package modules

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// This file answers what the plan of an upgrade asks about the domains of single APIs, which shared code may not import.

// HoldersDependOnFirstCredential reports whether the operator's own app of VaultsPay has card holders, and no credential but
// the first can move their money.
func HoldersDependOnFirstCredential(r store.Reader) bool {
	for range holder.List(r, string(client.Founded(r).Tenant), holder.Filter{}) {
		return client.OnlyFirstCanSpend(r)
	}
	return false
}

// OwnersAndApprovers returns the ids of the people and keys that own or approve for a customer of MyPayVerse, in order.
func OwnersAndApprovers(r store.Reader) (holders []store.ID) {
	for _, customer := range identity.Partners(r, identity.MyPayVerse, nil) {
		for _, g := range access.Grants(r, customer.ID) {
			if g.Role.May(access.Decide) {
				holders = append(holders, g.Holder)
			}
		}
	}
	slices.Sort(holders)
	return slices.Compact(holders)
}

// CountVirtuOZAdministrators returns how many active administrators VirtuOZ has.
func CountVirtuOZAdministrators(r store.Reader) (count int) {
	for _, m := range member.WithRole(r, rbac.Admin, nil) {
		if m.Status == member.Active {
			count++
		}
	}
	return count
}

// UnbranchedNetworks names the networks with an account key that have not begun a new branch of it since the last restore.
func UnbranchedNetworks(r store.Reader) (names []string) {
	restores := fsm.Restores(r)
	if len(restores) == 0 {
		return nil
	}
	isCurrent := func(b custody.Branch) bool { return b.Epoch >= restores[len(restores)-1].Epoch }
	for _, n := range asset.Networks {
		if n.Key.Of(r) != "" && !slices.ContainsFunc(custody.WatchOf(r, n.Name).Branches, isCurrent) {
			names = append(names, n.Name)
		}
	}
	return names
}

// LegacyKeysSeenByStaff returns the keys of a payment API that finalizing version 7 makes identity.SeenByStaff.
func LegacyKeysSeenByStaff(r store.Reader, api string) []identity.Key {
	switch api {
	case identity.Qash:
		return identity.LegacySeenQashKeys(r)
	case identity.VaultsPay:
		return client.LegacySeenCredentials(r)
	case identity.MyPayVerse:
		return access.LegacySeenKeys(r)
	}
	return nil
}
