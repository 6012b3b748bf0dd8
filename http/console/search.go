package console

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/personal"
	"coffer/store"
)

// shortestHash is how many digits of a hash are looked for: as many as tables show.
const shortestHash = 8

// search gathers what the reader sees under one text.
type search struct {
	*Visit
	text  string
	email string // keyed hash of the text, if it is an address
	paths []string
	hits  Table
}

func serveSearch(v *Visit) (answer api.Responder, err error) {
	s := search{Visit: v, text: v.Param("q"), hits: Table{
		Columns: []Column{Main("What"), State("Where")},
		Empty:   "Give a whole e-mail address, id or reference, the number of an entry, or at least 8 digits of a hash. Names are encrypted and cannot be searched.",
	}}
	if s.text == "" {
		return v.Answer(http.StatusOK, Content{Headline: "There is nothing to search for", Blocks: []Block{s.hits}}), nil
	}
	if address, ok := binding.CanonicalMail(s.text); ok {
		if s.email, err = v.console.Personal.Hash(v.Call, personal.Mail, address); err != nil {
			return nil, err
		}
	}
	if err := v.Read(s.run); err != nil {
		return nil, err
	}
	content := Content{Headline: Count(len(s.paths), "hit", "hits") + " for “" + s.text + "”", Blocks: []Block{s.hits}}
	switch len(s.paths) {
	case 0:
		content.Headline = "Nothing was found for “" + s.text + "”"
	case 1:
		return Redirect(s.paths[0]), nil
	}
	if s.hits.Older != "" {
		content.Lead = Text("Hashes and references of transfers are looked for in %v entries at a time. “Older” goes on.", Number(mostExamined))
	}
	return v.Answer(http.StatusOK, content), nil
}

func (s *search) run() error {
	if s.byID(); len(s.paths) > 0 {
		return nil
	}
	if f, ok := s.entryAt(strings.ReplaceAll(s.text, ",", "")); ok {
		s.addEntry(f)
	}
	for _, platform := range s.seenPlatforms() {
		s.onPlatform(platform)
	}
	s.inCreatedLedgers()
	if s.email == "" {
		s.onChain()
	}
	return nil
}

func (s *search) add(tenant, path, what, about string) {
	if !s.Sees(tenant) || slices.Contains(s.paths, path) {
		return
	}
	s.paths = append(s.paths, path)
	s.hits.Add(Text("%v %v", Link(path, what), Quiet(about)), s.tenantLabel(tenant))
}

func (s *search) addEntry(f ledger.Fact) {
	s.add(entryTenant(s.View, &f), entryPath(&f), entryKind(&f)+", entry "+Number(f.Entry.Index+1), s.entryStory(&f))
}

func (s *search) addUser(u identity.User, found bool) {
	if found {
		s.add(u.Tenant, Path("customers", u.ID), s.Name(u.Tenant, u.ID), s.profile(&u).Email)
	}
}

// addPayment leads to its entry, or to its owner while nothing is posted.
func (s *search) addPayment(p payment.Payment, found bool) {
	if m, posted := ledger.Find(s.View, p.Transaction); found && posted {
		s.addEntry(ledger.FactAt(s.View, m.Height-1))
	} else if found {
		s.addUser(identity.Get(s.View, p.Tenant, p.Owner))
	}
}

func (s *search) addPartner(t identity.Tenant, found bool) {
	if found {
		s.add(string(t.ID), Path(cmp.Or(s.support(t.Platform).Partners, "partners"), t.ID), t.Name, "Partner")
	}
}

// byID finds what no two things share.
func (s *search) byID() {
	id := store.ID(s.text)
	s.addUser(identity.Get(s.View, identity.TenantOf(s.View, id), id))
	if a, ok := ledger.Get(s.View, id); ok {
		s.add(a.Tenant, s.accountPath(&a), s.accountName(id), "")
	}
	if m, ok := ledger.Find(s.View, s.text); ok {
		s.addEntry(ledger.FactAt(s.View, m.Height-1))
	}
	if f, ok := ledger.FindEntry(s.View, s.text); ok {
		s.addEntry(f)
	}
}

func (s *search) onPlatform(platform string) {
	s.addPartner(identity.Partner(s.View, platform, store.ID(s.text)))
	if number, err := strconv.ParseUint(s.text, 10, 64); err == nil {
		s.addPartner(identity.PartnerByNumber(s.View, platform, number))
	}
	s.addPayment(payment.Get(s.View, platform, store.ID(s.text)))
	s.addPayment(payment.ByReference(s.View, platform, s.text))
	for _, rail := range statingRails {
		s.addPayment(payment.Find(s.View, platform, rail, s.text))
	}
	tenants, _ := tenantsOn(s.View, platform)
	for _, tenant := range tenants {
		if s.email != "" {
			s.addUser(s.byEmail(tenant))
		}
		s.addPayment(payment.Ordered(s.View, tenant, s.text))
	}
}

// inCreatedLedgers finds one by its name, and in the oldest ones an account or a reference.
func (s *search) inCreatedLedgers() {
	if l, ok := book.Find(s.View, s.text); ok && !l.BuiltIn() {
		s.add(l.Name, Path("ledgers", l.Name), l.Name, "Ledger")
	}
	tenants, _ := tenantsOn(s.View, book.Platform)
	for _, tenant := range tenants {
		if a, ok := ledger.Named(s.View, tenant, s.text); ok {
			s.add(tenant, s.statementPath(&a), s.text, "Account")
		}
		if height, ok := book.ByReference(s.View, tenant, s.text); ok {
			s.addEntry(ledger.FactAt(s.View, height-1))
		}
	}
}

func (s *search) byEmail(tenant string) (identity.User, bool) {
	if own := s.support(tenant).ByEmail; own != nil {
		address, _ := binding.CanonicalMail(s.text)
		return identity.Get(s.View, tenant, own(s.Visit, tenant, address))
	}
	return identity.ByEmail(s.View, tenant, s.email)
}

// onChain looks for what has no index, which would cost every transfer.
func (s *search) onChain() {
	digits := strings.ToLower(s.text)
	entries, older := s.newestEntries(func(f *ledger.Fact) bool {
		return f.PrivateText("paymentRef") == s.text || len(digits) >= shortestHash && strings.HasPrefix(f.Entry.Chain.String(), digits)
	})
	for _, f := range entries {
		s.addEntry(f)
	}
	s.hits.Older = older
}
