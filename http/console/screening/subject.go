package screening

import (
	"cmp"
	"slices"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/service/screening/cases"
	"coffer/store"
)

// subject is what a case is about, in the words of the domain that has it.
type subject struct {
	title string        // such as "Payout of Ann"
	value console.Value // of a payment
	path  string        // of its own page, if the reader may open that
	// atBank says that a payout has left for its bank, in the file that has the number batch.
	atBank bool
	batch  uint64
}

var kindWords = map[screening.Kind]string{
	screening.Customer: "Customer", screening.Partner: "Partner", screening.Party: "Party", screening.Payout: "Payout",
	screening.Credit: "Credit", screening.Deposit: "Crypto deposit", screening.Payment: "Payment", screening.Alert: "Payments",
	screening.TravelRule: "Travel Rule record",
}

// subjectOf is only a title where the subject's rows lie in an archive that cannot be read.
func subjectOf(v *console.Visit, ref screening.Ref) subject {
	s := subject{title: kindWords[ref.Kind] + " " + string(ref.ID)}
	_ = console.TryArchive(func() {
		switch ref.Kind {
		case screening.Customer:
			s.title = "Customer " + v.Name(ref.Tenant, ref.ID)
		case screening.Partner:
			s.title = "Partner " + v.TenantLabel(ref.Tenant)
		case screening.Party:
			s.title = "Party " + ownerName(v, ref)
		case screening.Alert:
			s.title = "Payments of " + ownerName(v, ref)
		case screening.Payment:
			asked, _ := book.ScreeningOf(v.View, ref.ID)
			s.title = "Payment " + cmp.Or(asked.Reference, string(ref.ID))
		case screening.TravelRule:
			t, _ := compliance.GetTransfer(v.View, ref.ID)
			s.title = kindWords[ref.Kind] + " of " + ownerName(v, ref)
			s.value = console.ValueOf(t.Facts.Amount, t.Facts.Asset)
			s.path = pathInOffice(v, ref, "/travel-rule", ref.ID)
		case screening.Credit:
			s = creditOf(v, ref)
		case screening.Payout, screening.Deposit:
			s = paymentOf(v, ref)
		}
	})
	return s
}

// ownerName is what the user, the party, the account or else the tenant is called whom a subject belongs to.
func ownerName(v *console.Visit, ref screening.Ref) string {
	if party, isParty := book.PartyOf(v.View, ref.ID); isParty {
		return party.Name
	}
	if _, isAccount := ledger.Get(v.View, ref.ID); isAccount {
		return ledger.NameOf(v.View, ref.ID)
	}
	if ref.Owner != "" {
		return v.Name(identity.TenantOf(v.View, ref.Owner), ref.Owner)
	}
	return tenantName(v, ref.Tenant)
}

// isCreditAtRetired reports whether a subject is a credit at a retired bank account, from which no return can leave.
func isCreditAtRetired(v *console.Visit, ref screening.Ref) bool {
	var u payment.Unmatched
	_ = console.TryArchive(func() { u, _ = payment.UnmatchedInLedger(v.View, ref.Tenant, ref.ID) }) // An archived line is resolved.
	return u.ID != "" && payment.IsRetired(v.View, u.Tenant)
}

func creditOf(v *console.Visit, ref screening.Ref) subject {
	u, _ := payment.UnmatchedInLedger(v.View, ref.Tenant, ref.ID)
	s := subject{title: "Credit " + u.External + console.AtBankAccount(v.View, u.Tenant), value: console.ValueOf(u.Amount, u.Currency)}
	if payment.IsBound(v.View, ref.Tenant) {
		line, stated := payment.LineOf(v.View, u.Tenant, u.External)
		if stated && opensLedger(v, ref.Tenant) {
			s.path = console.LinePath(&line)
		}
		return s
	}
	home, clearers := payment.Clearers(ref.Tenant)
	if u.Waits() && home == v.Console().Tenant() && v.Reads(clearers...) {
		s.path = pathIn(v, "/waiting", u.ID)
	}
	return s
}

// paymentOf finds a payout or a crypto deposit in whichever domain has it.
func paymentOf(v *console.Visit, ref screening.Ref) subject {
	s := subject{title: kindWords[ref.Kind] + " of " + ownerName(v, ref)}
	p, _ := payment.GetInLedger(v.View, ref.Tenant, ref.ID)
	s.atBank = cases.IsAtBank(&p)
	s.batch = p.Out.Batch
	if w, found := custody.GetWithdrawal(v.View, ref.ID); found {
		s.value = console.ValueOf(w.Terms.Amount, w.Terms.Asset)
		s.path = pathInOffice(v, ref, "/withdrawals", w.ID)
		return s
	}
	if t, found := funds.Get(v.View, ref.ID); found {
		s.value = console.ValueOf(t.Amount, t.Currency)
		s.path = pathInOffice(v, ref, "/transactions", t.ID)
		return s
	}
	if t, found := hotwallet.Get(v.View, ref.ID); found {
		c := treasury.CustomerOf(v.View, t)
		s.value = console.Value{Decimal: string(c.Tokens(t.Amount)), Currency: cmp.Or(c.Custody.Chain.Symbol, "tokens")}
		return s
	}
	s.value = console.ValueOf(p.Amount, p.Currency)
	if p.OfLedger() {
		s.title = "Payout " + p.Out.Reference + " of " + ledger.NameOf(v.View, p.Wallet) + console.AtBankAccount(v.View, p.Tenant)
		if opensLedger(v, p.Ledger()) {
			s.path = console.PayoutPath(&p)
		}
		return s
	}
	if height := ledger.HeightOf(p.Transaction); height != 0 && v.Opens("/ledger/{height}") && v.SeesBooks(p.Tenant) {
		s.path = console.Path("ledger", height)
	}
	return s
}

// opensLedger reports whether the reader may open the pages of a ledger.
func opensLedger(v *console.Visit, name string) bool {
	return v.Opens("/ledgers/{ledger}") && v.SeesBooks(name)
}

// pathInOffice is the page of something of VirtuOZ. Only that API's own office has it.
func pathInOffice(v *console.Visit, ref screening.Ref, list string, id store.ID) string {
	if v.Console().Tenant() != ref.Tenant || !v.Opens(list+"/{id}") {
		return ""
	}
	return pathIn(v, list, id)
}

// customerOf names the user whom a case concerns, with a link if the reader may open their page.
func customerOf(v *console.Visit, ref screening.Ref) console.HTML {
	if ref.Owner == "" {
		return ""
	}
	tenant := identity.TenantOf(v.View, ref.Owner)
	if path := pathInOffice(v, ref, "/users", ref.Owner); path != "" {
		return console.Link(path, v.Name(tenant, ref.Owner))
	}
	return v.Person(tenant, ref.Owner)
}

// apiName is what the platform of a case is called.
func apiName(platform string) string {
	i := slices.IndexFunc(console.Platforms, func(p console.Choice) bool { return p.Value == platform })
	if i < 0 {
		return "Ledger API"
	}
	return console.Platforms[i].Label
}

// tenantName is that of an API, a partner or a ledger.
func tenantName(v *console.Visit, tenant string) string {
	switch identity.PlatformOf(v.View, tenant) {
	case tenant:
		return apiName(tenant)
	case book.Platform:
		return tenant
	}
	return v.TenantLabel(tenant)
}

// whereOf names the API of a case, and its partner, app or ledger.
func whereOf(v *console.Visit, c *screening.Case) string {
	if c.Subject.Tenant == c.Platform {
		return apiName(c.Platform)
	}
	return apiName(c.Platform) + ": " + tenantName(v, c.Subject.Tenant)
}

// officerName is the name of an officer, or the account of an operator. An office gets only the id of the main console's officers.
func officerName(v *console.Visit, who string) string {
	tenant := identity.TenantOf(v.View, store.ID(who))
	isKnown := v.Console().Tenant() == identity.AEVION || v.Console().Tenant() == tenant
	if tenant == "" || !isKnown {
		return who
	}
	return v.Name(tenant, store.ID(who))
}
