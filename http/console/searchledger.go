package console

import (
	"cmp"
	"iter"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// shortestHash is how many digits of a hash are looked for: as many as tables show.
const shortestHash = 8

// chainScan names the walk down the chain.
const chainScan = "below"

// AddIn lists something of a tenant of the main console, if the reader sees that tenant.
func (s *Search) AddIn(tenant, path, what, about string) {
	if s.Sees(tenant) {
		s.Add(Hit{path, what, about, s.tenantLabel(tenant)})
	}
}

// AddTransaction lists the entry of a transaction's id, and tells whether there is one.
func (s *Search) AddTransaction(id string) bool {
	m, posted := ledger.Find(s.View, id)
	if posted {
		s.addEntry(ledger.FactAt(s.View, m.Height-1))
	}
	return posted
}

// AddCustomer lists a user of the main console's APIs, if there is one with the id.
func (s *Search) AddCustomer(id store.ID) {
	if u, ok := identity.Get(s.View, identity.TenantOf(s.View, id), id); ok && s.Sees(u.Tenant) {
		s.AddIn(u.Tenant, Path("customers", u.ID), s.Name(u.Tenant, u.ID), s.profile(&u).Email)
	}
}

// AddAccount lists an account of the ledger, if there is one with the id.
func (s *Search) AddAccount(id store.ID) {
	if a, ok := ledger.Get(s.View, id); ok {
		s.AddIn(a.Tenant, s.accountPath(&a), s.accountName(id), "")
	}
}

// Tenants lists a platform and its oldest partners, which are those that a search reads.
func (s *Search) Tenants(platform string) []string {
	tenants, _ := tenantsOn(s.View, platform)
	return tenants
}

func (s *Search) addEntry(f ledger.Fact) {
	what := entryKind(&f)
	if len(f.Legs) > 0 {
		what += " of " + s.scales().shown(&f)[0].String()
	}
	s.AddIn(entryTenant(s.View, &f), entryPath(&f), what+", entry "+Number(f.Entry.Index+1), s.entryStory(&f))
}

func (s *Search) addHold(id store.ID) {
	if h, ok := ledger.HoldOf(s.View, id); ok {
		a, _ := ledger.Get(s.View, h.Account)
		name := ledger.NameOf(s.View, a.ID)
		s.AddIn(a.Tenant, withQuery(Path("ledgers", a.Tenant, "holds"), url.Values{"account": {name}}), "Hold on "+name, h.Reference)
	}
}

// byID finds what no two things share, and tells whether it has.
func (s *Search) byID() bool {
	id, before := store.ID(s.Text), len(s.found.hits)
	s.AddCustomer(id)
	s.AddAccount(id)
	s.AddTransaction(s.Text)
	s.addHold(id)
	if f, ok := ledger.FindEntry(s.View, s.Text); ok {
		s.addEntry(f)
	}
	return len(s.found.hits) > before
}

// onPlatform finds what all APIs of the main console have.
func (s *Search) onPlatform(platform string) {
	addPartner := func(t identity.Tenant, found bool) {
		if found {
			s.AddIn(string(t.ID), Path(cmp.Or(s.support(t.Platform).Partners, "partners"), t.ID), t.Name, "Partner")
		}
	}
	addPartner(identity.Partner(s.View, platform, store.ID(s.Text)))
	if s.Number != 0 {
		addPartner(identity.PartnerByNumber(s.View, platform, s.Number))
	}
	tenants := s.Tenants(platform)
	for _, p := range s.Payments(platform, tenants...) {
		if !s.AddTransaction(p.Transaction) {
			s.AddCustomer(p.Owner)
		}
	}
	for _, tenant := range tenants {
		if s.Address != "" {
			s.AddCustomer(s.byEmail(tenant))
		} else if k, ok := kyc.Get(s.View, tenant, store.ID(s.Text)); ok {
			s.AddCustomer(k.User)
		}
	}
	s.onDay(platform, tenants)
}

func (s *Search) byEmail(tenant string) store.ID {
	if own := s.support(tenant).ByEmail; own != nil {
		return own(s.Visit, tenant, s.Address)
	}
	u, _ := identity.ByEmail(s.View, tenant, s.Email)
	return u.ID
}

// inLedgers finds an entry by its number, what created ledgers have, and what only the chain tells.
func (s *Search) inLedgers() {
	if f, ok := s.entryAt(strconv.FormatUint(s.Number, 10)); ok {
		s.addEntry(f)
	}
	if s.Sees(book.Platform) {
		s.inCreatedLedgers()
	}
	if s.Date != 0 && !ledger.Ready(s.View) { // The journal is not complete yet.
		entryList(s.Visit).Find(s)
	}
	if !s.MayBeReference() {
		return
	}
	digits := strings.ToLower(s.Text)
	Scan(s, chainScan, func(after string) iter.Seq2[string, *ledger.Fact] { return s.entriesBelow(&Selection{}, after) }, func(f *ledger.Fact) {
		if f.PrivateText("paymentRef") == s.Text || len(digits) >= shortestHash && strings.HasPrefix(f.Entry.Chain.String(), digits) {
			s.addEntry(*f)
		}
	})
}

// inCreatedLedgers finds one by its name, and in the oldest ones an account, a reference or an amount.
func (s *Search) inCreatedLedgers() {
	if l, ok := book.Find(s.View, s.Text); ok && !l.BuiltIn() {
		s.AddIn(l.Name, Path("ledgers", l.Name), l.Name, "Ledger")
	}
	tenants := s.Tenants(book.Platform)
	for _, tenant := range tenants {
		if a, ok := ledger.Named(s.View, tenant, s.Text); ok {
			s.AddIn(tenant, s.statementPath(&a), s.Text, "Account")
		}
		if height, ok := book.ByReference(s.View, tenant, s.Text); ok {
			s.addEntry(ledger.FactAt(s.View, height-1))
		}
		s.addHold(book.HoldByReference(s.View, tenant, s.Text))
	}
	s.onDay(book.Platform, tenants)
}

// onDay finds the amount among the entries with the day as their value date. It may also be what one
// account has paid or got, because a customer's statement shows the amount with its fee.
func (s *Search) onDay(platform string, tenants []string) {
	if s.Date == 0 || !ledger.Ready(s.View) {
		return
	}
	journal := func(tenant, after string) iter.Seq2[string, ledger.Fact] {
		return func(yield func(string, ledger.Fact) bool) {
			height, _ := strconv.ParseUint(after, 10, 64) // What is no number is the beginning.
			for at := range ledger.Journal(s.View, tenant, ledger.Position{Day: s.Date, Height: height}, s.Date) {
				if !yield(strconv.FormatUint(at.Height, 10), ledger.FactAt(s.View, at.Height-1)) {
					return
				}
			}
		}
	}
	want, scale := s.Selection(), s.scales()
	Scan(s, "journal-"+platform, Across(tenants, journal), func(f ledger.Fact) {
		moved := func(leg ledger.Leg) bool {
			return want.Admits(scale.value(&f, leg.Net, cmp.Or(leg.Currency, f.Currency)))
		}
		if len(f.Legs) > 0 && (want.Admits(scale.shown(&f)...) || slices.ContainsFunc(f.Legs, moved)) {
			s.addEntry(f)
		}
	})
}
