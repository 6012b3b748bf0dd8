package console

import (
	"iter"
	"net/url"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// AddIn adds a result that belongs to a tenant of the main console, if the reader may see that tenant.
func (s *Search) AddIn(tenant, path, what, about string) {
	if s.Sees(tenant) {
		s.Add(Hit{path, what, about, s.where(tenant)})
	}
}

// addInBooks is like AddIn, for an object in a tenant's books. Accountants get such results too.
func (s *Search) addInBooks(tenant, path, what, about string) {
	if s.SeesBooks(tenant) {
		s.Add(Hit{path, what, about, s.where(tenant)})
	}
}

// where returns the location that a result shows: the tenant's API, followed by the partner, app or ledger if the tenant is
// one. A reader who may see only the books gets the tenant's id instead of its name.
func (s *Search) where(tenant string) string {
	platform := identity.PlatformOf(s.View, tenant)
	name := platform
	if i := slices.IndexFunc(apis, func(c Choice) bool { return c.Value == platform }); i >= 0 {
		name = apis[i].Label
	}
	switch {
	case tenant == platform:
		return name
	case s.OnlyBooks(tenant):
		return name + ": " + tenant
	}
	return name + ": " + s.TenantLabel(tenant)
}

// AddOfCustomer adds a result for an object that has no page of its own. The result links to the page of the object's owner.
func (s *Search) AddOfCustomer(owner store.ID, what string) {
	u, ok := identity.Get(s.View, identity.TenantOf(s.View, owner), owner)
	if !ok || !s.Sees(u.Tenant) {
		return
	}
	about := slices.Compact([]string{s.Name(u.Tenant, owner), s.ProfileOf(&u).Email})
	hit := Hit{Path("customers", owner), what, strings.TrimSuffix(strings.Join(about, ", "), ", "), s.where(u.Tenant)}
	if s.found.listed = true; !slices.Contains(s.found.hits, hit) {
		s.found.hits = append(s.found.hits, hit)
	}
}

// AddTransaction adds the entry of the transaction with the given id to the results, if the reader may see it. It reports
// whether the transaction exists.
func (s *Search) AddTransaction(id string) bool {
	m, posted := ledger.Find(s.View, id)
	if posted {
		s.addEntry(ledger.FactAt(s.View, m.Height-1))
	}
	return posted
}

// AddCustomer adds the user with the given id to the results, if one of the main console's APIs has such a user. Accountants
// see that id in place of a name and cannot open the customer's page, so they get the user's wallets instead.
func (s *Search) AddCustomer(id store.ID) {
	switch u, ok := identity.Get(s.View, identity.TenantOf(s.View, id), id); {
	case ok && s.Sees(u.Tenant):
		s.Add(s.customerHit(&u))
	case ok && s.SeesBooks(u.Tenant):
		owned := func(after store.Cursor) iter.Seq2[store.Cursor, wallet.Wallet] {
			return wallet.ByOwner(s.View, id, after)
		}
		wallets := func(after string) iter.Seq2[string, wallet.Wallet] { return Behind(after, owned) }
		Scan(s, "wallets", wallets, func(w wallet.Wallet) { s.AddAccount(w.ID) })
	}
}

// AddAccount adds the ledger account with the given id to the results, if it exists and the reader may see it.
func (s *Search) AddAccount(id store.ID) {
	if a, ok := ledger.Get(s.View, id); ok {
		s.addInBooks(a.Tenant, s.accountPath(&a), s.AccountName(id), "")
	}
}

// Tenants returns the tenants that a search covers on a platform: the platform itself and its oldest partners. If there are
// more partners, the results page says that they were not searched.
func (s *Search) Tenants(platform string) []string {
	tenants, complete := TenantsOn(s.View, platform)
	if !complete {
		s.found.lacksTenants = true
	}
	return tenants
}

func (s *Search) addEntry(f ledger.Fact) {
	if !s.seesEntry(&f) {
		return
	}
	what := entryKind(&f)
	if len(f.Legs) > 0 {
		what += " of " + s.scales().shown(&f)[0].String()
	}
	s.addInBooks(EntryTenant(s.View, &f), entryPath(&f), what+", entry "+Number(f.Entry.Index+1), s.entryStory(&f))
}

func (s *Search) addHold(id store.ID) {
	if h, ok := ledger.HoldOf(s.View, id); ok {
		a, _ := ledger.Get(s.View, h.Account)
		name := ledger.NameOf(s.View, a.ID)
		s.addInBooks(a.Tenant, WithQuery(Path("ledgers", a.Tenant, "holds"), url.Values{"account": {name}}), "Hold on "+name, h.Reference)
	}
}
