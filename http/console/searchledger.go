package console

import (
	"cmp"
	"iter"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// minHashLength is the shortest prefix of an entry's hash that the search accepts. It is the number of digits that tables show.
const minHashLength = 8

// chainScan is the name of the Scan over the hash chain, and so the query parameter that holds its cursor.
const chainScan = "below"

// byID looks the search text up as the unique id of a customer, an account, a transaction, a hold or an entry. It reports
// whether it has added a result.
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

// onPlatform searches a platform for the objects that all APIs of the main console have: partners, payments, customers by
// e-mail address or identity check, and amounts on a day.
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
			s.AddOfCustomer(p.Owner, "Payment of "+Sum(p.Amount, p.Currency)+", "+strings.ToLower(Words(p.Status)))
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

// inLedgers finds an entry by its number, a ledger by its name, and the objects of created ledgers. It also scans the hash
// chain for what has no index: an entry's payment reference, or a prefix of its hash. Unless the text is the whole name or
// reference of something, it may also be a part of an account's name or of a reference.
func (s *Search) inLedgers() {
	if f, ok := s.entryAt(strconv.FormatUint(s.Number, 10)); ok {
		s.addEntry(f)
	}
	before := len(s.found.hits)
	if l, ok := book.Find(s.View, s.Text); ok && (!l.BuiltIn() || s.OnlyBooks(l.Name)) {
		s.addInBooks(l.Name, Path("ledgers", l.Name), l.Name, "Ledger")
	}
	for _, api := range apis {
		switch {
		case api.Value == book.Platform && s.SeesBooks(api.Value):
			s.inCreatedLedgers()
			s.inBoundLedgers()
		case api.Value != allAPIs && s.OnlyBooks(api.Value):
			s.onDay(api.Value, s.Tenants(api.Value))
		}
	}
	// The journal is still being indexed, so onDay finds nothing. Scan the entries instead.
	if s.Date != 0 && !ledger.Ready(s.View) {
		entryList(s.Visit).Find(s)
	}
	if !s.MayBeReference() {
		return
	}
	mayBePart := len(s.found.hits) == before && len(s.Text) >= minPartLength
	if mayBePart && s.SeesBooks(book.Platform) {
		s.amongAccountNames()
	}
	s.amongEntries(mayBePart)
}

// minPartLength is the shortest text that the search takes for a part of a name or a reference.
const minPartLength = 2

// amongEntries scans the hash chain, newest entry first.
func (s *Search) amongEntries(mayBePart bool) {
	lower, scale := strings.ToLower(s.Text), s.scales()
	mayBePart = mayBePart && (s.Number == 0 || s.Number >= 1000) // Nearly every short number is a part of some reference.
	Scan(s, chainScan, func(after string) iter.Seq2[string, *ledger.Fact] { return s.entriesBelow(&Selection{}, after) }, func(f *ledger.Fact) {
		before := len(s.found.hits)
		switch {
		case f.PrivateText("paymentRef") == s.Text, len(lower) >= minHashLength && strings.HasPrefix(f.Entry.Chain.String(), lower):
			s.addEntry(*f)
		case s.IsAmountAlone() && s.moves(f, scale), mayBePart && strings.Contains(strings.ToLower(book.ReferenceOf(f)), lower):
			s.addEntry(*f)
			s.found.listed = s.found.listed || len(s.found.hits) > before // Older entries may fit too.
		}
	})
}

// moves reports whether an entry has the query's amount. The amount may also match what a single account has paid or received,
// because a customer's statement shows the amount including its fee.
func (s *Search) moves(f *ledger.Fact, scale scales) bool {
	want := s.Selection()
	moved := func(leg ledger.Leg) bool {
		return want.Admits(scale.value(f, leg.Net, cmp.Or(leg.Currency, f.Currency)))
	}
	return len(f.Legs) > 0 && (want.Admits(scale.shown(f)...) || slices.ContainsFunc(f.Legs, moved))
}

// inCreatedLedgers searches the oldest created ledgers, as Tenants limits them, for an account name, the reference of a
// transaction or a hold, or an amount on a day.
func (s *Search) inCreatedLedgers() {
	tenants := s.Tenants(book.Platform)
	for _, tenant := range tenants {
		if a, ok := ledger.Named(s.View, tenant, s.Text); ok {
			s.addInBooks(tenant, s.StatementPath(&a), s.Text, "Account")
		}
		if height, ok := book.ByReference(s.View, tenant, s.Text); ok {
			s.addEntry(ledger.FactAt(s.View, height-1))
		}
		s.addHold(book.HoldByReference(s.View, tenant, s.Text))
	}
	s.onDay(book.Platform, tenants)
}

// onDay finds the entries that have the query's day as their value date, and the query's amount.
func (s *Search) onDay(platform string, tenants []string) {
	if s.Date == 0 || !ledger.Ready(s.View) {
		return
	}
	journal := func(tenant, after string) iter.Seq2[string, ledger.Fact] {
		return func(yield func(string, ledger.Fact) bool) {
			height, _ := strconv.ParseUint(after, 10, 64) // A malformed cursor starts at the beginning of the day.
			for at := range ledger.Journal(s.View, tenant, ledger.Position{Day: s.Date, Height: height}, s.Date) {
				if !yield(strconv.FormatUint(at.Height, 10), ledger.FactAt(s.View, at.Height-1)) {
					return
				}
			}
		}
	}
	scale := s.scales()
	Scan(s, "journal-"+platform, Across(tenants, journal), func(f ledger.Fact) {
		if s.moves(&f, scale) {
			s.addEntry(f)
		}
	})
}
