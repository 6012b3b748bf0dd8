package auditlog

import (
	"cmp"
	"fmt"
	"net/url"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// writers put a member of the input into a sentence.
var writers = map[string]func(s *sentence, path string){
	"words":   func(s *sentence, path string) { s.plain(spaced(s.in.text(path))) },
	"sum":     func(s *sentence, path string) { s.plain(money.Text(s.in.number(path), s.in.text("Currency"))) },
	"changes": writeChanges,
	"orAll":   func(s *sentence, path string) { s.plain(cmp.Or(s.in.text(path), "all")) },
	"refunds": writeRefunds,
	"erased":  writeErased,
	"lines":   writeImported,

	"bankAccountTerms": writeBankAccountTerms,
	"bankAccountUse":   writeBankAccountUse,

	"creditLimit": writeCreditLimit,
	"dailyLimits": writeDailyLimits,
	"fileSums":    writeFileSums,
	"lineSums":    writeLineSums,
	"losses":      writeLosses,
	"returns":     writeReturns,
	"rules":       writeCount("rule", "rules"),

	"grantee":      writeGrantee,
	"ledgerKey":    writeLedgerKey,
	"ledgerPayout": writeLedgerPayout,
	"partnerKey":   writePartnerKey,
	"scopes":       writeScopes,

	"user":     func(s *sentence, path string) { s.user(s.id(path)) },
	"party":    writeParty,
	"customer": writeCustomer,
	"payout":   writePayment("payout"),
	"deposit":  writePayment("deposit"),
	"line":     writeLine,
	"lineName": func(s *sentence, path string) { s.lineName(s.bankLine(path)) },
	"lineSum":  writeLineSum,

	"ledgerLine":  writeLedgerLine,
	"lineBooking": writeLineBooking,
	"postings":    writePostings,

	"campaign":    writeID("campaign"),
	"contract":    writeID("contract"),
	"ledger":      writeID("ledger"),
	"ticket":      writeID("ticket"),
	"transaction": writeID("transaction"),
	"vote":        writeID("vote"),
	"withdrawal":  writeID("withdrawal"),

	"payouts":      writeCount("payout", "payouts"),
	"receipts":     writeCount("receipt", "receipts"),
	"transactions": writeCount("transaction", "transactions"),
}

func (s *sentence) id(path string) store.ID { return store.ID(usable(s.in.text(path))) }

func writeID(kind string) func(*sentence, string) {
	return func(s *sentence, path string) { s.object(kind, string(s.id(path)), s.in.text(path)) }
}

func writeCount(one, many string) func(*sentence, string) {
	return func(s *sentence, path string) {
		if n := s.in.number(path); n != 1 {
			s.plain(fmt.Sprint(n, " ", many))
			return
		}
		s.plain("1 " + one)
	}
}

// writeImported words a step of an import, which has no lines if the bank has stated only a balance or known lines.
func writeImported(s *sentence, path string) {
	switch {
	case s.in.number(path) > 0:
		writeCount("bank line", "bank lines")(s, path)
	case s.in.number("Statements") == 1:
		s.plain("a bank statement without new lines")
	case s.in.number("Statements") > 1:
		s.plain(fmt.Sprint(s.in.number("Statements"), " bank statements without new lines"))
	default:
		s.plain("a bank file without new lines")
	}
}

func (r *Reader) findUser(id store.ID) (identity.User, bool) {
	return identity.Get(r.View, identity.TenantOf(r.View, id), id)
}

func (s *sentence) user(id store.ID) {
	u, known := s.findUser(id)
	if !known {
		s.plain(cmp.Or(string(id), "somebody"))
		return
	}
	s.object(userPart, string(id), s.name(u))
}

// writeParty names a wallet by its owner, a partner of Qash, or a user.
func writeParty(s *sentence, path string) {
	portions, _ := s.in.value("Portions").([]payment.Portion)
	if len(portions) == 0 {
		s.party(s.id(path))
	}
	for i, portion := range portions {
		if i > 0 {
			s.plain(", ")
		}
		s.party(portion.Account)
		s.plain(" (" + money.Text(portion.Amount, s.bankLine("ID").Currency) + ")")
	}
}

func (s *sentence) party(id store.ID) {
	if p, isPartner := identity.Partner(s.View, identity.Qash, id); isPartner {
		s.object("partner", string(id), p.Name)
		return
	}
	if app, isApp := identity.Partner(s.View, identity.VaultsPay, id); isApp {
		s.plain(app.Name)
		return
	}
	w, _ := wallet.Get(s.View, identity.AEVION, id)
	ofCards, _ := account.OfWallet(s.View, id)
	owner := cmp.Or(w.Owner, ofCards.Owner)
	if owner == "" {
		s.user(id)
		return
	}
	s.user(owner)
	s.object("wallet", string(id), "’s wallet")
}

// writeCreditLimit adds the new credit limit of a VaultsPay account, if the account is known.
func writeCreditLimit(s *sentence, path string) {
	number, _ := s.in.value("Account").(uint64)
	if a, found := account.Get(s.View, usable(s.Actor.Tenant), number); found {
		s.plain(" to " + money.Text(s.in.number(path), a.Currency))
	}
}

func writeCustomer(s *sentence, path string) {
	id := s.id(path)
	customer, _ := identity.Partner(s.View, identity.MyPayVerse, id)
	s.object("customer", string(id), cmp.Or(customer.Name, string(id)))
}

// tenants are those in which to look for an object of an input that may name none.
func (s *sentence) tenants() []string {
	return []string{s.tenant(), s.Actor.Tenant, identity.AEVION}
}

func writePayment(noun string) func(*sentence, string) {
	return func(s *sentence, path string) {
		id := s.id(path)
		if _, isLedgers := payment.LedgerPayout(s.View, id); isLedgers {
			writeLedgerPayout(s, path)
			return
		}
		for _, tenant := range s.tenants() {
			if p, found := payment.Get(s.View, tenant, id); found {
				s.user(p.Owner)
				s.plain("’s ")
				s.object("payment", string(id), noun+" of "+money.Text(p.Amount, p.Currency))
				return
			}
		}
		s.object("payment", string(id), noun+" "+string(id))
	}
}

func writeLedgerPayout(s *sentence, path string) {
	s.plain("payout " + string(s.id(path)))
	if p, found := payment.LedgerPayout(s.View, s.id(path)); found {
		s.plain(" of " + money.Text(p.Amount, p.Currency))
		if payment.HasSeveralAccounts(s.View, p.Tenant) {
			s.plain(" from the bank account " + payment.BankAccountOf(p.Tenant))
		}
		s.plain(" in the ledger ")
		s.object("ledger", p.Ledger(), p.Ledger())
	}
}

// bankLine has only an id if it is unknown.
func (s *sentence) bankLine(path string) payment.Unmatched {
	for _, tenant := range s.tenants() {
		if u, found := payment.UnmatchedInLedger(s.View, tenant, s.id(path)); found {
			return u
		}
	}
	return payment.Unmatched{ID: s.id(path)}
}

func (s *sentence) lineName(u payment.Unmatched) {
	s.object("line", string(u.ID), cmp.Or(u.External, string(u.ID)))
}

func writeLine(s *sentence, path string) {
	u := s.bankLine(path)
	s.plain("the bank line ")
	s.lineName(u)
	if u.Currency != "" {
		s.plain(" of " + money.Text(u.Amount, u.Currency))
		s.atBankAccount(u.Tenant)
	}
}

func writeLineSum(s *sentence, path string) {
	u := s.bankLine(path)
	if u.Currency == "" {
		s.plain("money")
		return
	}
	s.plain(money.Text(u.Amount, u.Currency))
}

func refundOrders(in input, path string) []wallet.RefundOrder {
	orders, _ := in.value(path).([]wallet.RefundOrder)
	return orders
}

// maxNamed bounds the items of a list that a sentence names.
const maxNamed = 10

func writeRefunds(s *sentence, path string) {
	orders := refundOrders(s.in, path)
	for i, o := range orders[:min(len(orders), maxNamed)] {
		if i > 0 {
			s.plain(", ")
		}
		if o.Amount != ledger.Amount(0) {
			s.plain(money.Text(o.Amount, o.Currency) + " of ")
		}
		s.plain("transaction ")
		s.object("payment", usable(o.Transaction), o.Transaction)
	}
	s.unnamed(len(orders))
}

// unnamed counts what a list of a length has beyond maxNamed.
func (s *sentence) unnamed(length int) {
	if length > maxNamed {
		s.plain(fmt.Sprintf(" and %d more", length-maxNamed))
	}
}

func writeEntries(s *sentence, path string) {
	ids, _ := s.in.value(path).([]string)
	switch len(ids) {
	case 0:
		s.plain("no entry")
	case 1:
		s.plain("entry ")
	default:
		s.plain("entries ")
	}
	for i, id := range ids[:min(len(ids), maxNamed)] {
		if i > 0 {
			s.plain(", ")
		}
		s.object("entry", usable(id), id)
	}
	s.unnamed(len(ids))
}

func writeChanges(s *sentence, path string) {
	changes, _ := s.in.value(path).([]settings.Change)
	if len(changes) == 0 {
		s.plain("nothing")
	}
	for i, c := range changes {
		if i > 0 {
			s.plain(", ")
		}
		if legacyWasSetting(c.Name) { // It has no page to link to.
			s.plain(c.Name)
		} else {
			s.object("setting", usable(c.Name), settings.NameIn(s.View, c.Name))
		}
		if c.Reset {
			s.plain(" to its default")
			continue
		}
		s.plain(" to " + SettingText(c.Name, c.Text))
	}
}

// SettingText is a value without hashes of addresses. Of a URL that nodes call it keeps
// only the host, since the rest may be a credential.
func SettingText(name, text string) string {
	s, known := settings.Find(name)
	switch {
	case text == "":
		return "empty"
	case legacyWasSetting(name):
		return text
	case !known:
		return "not shown"
	case s.Personal():
		if n := len(settings.Words{}.Parse(text)); n != 1 {
			return fmt.Sprint(n, " addresses")
		}
		return "1 address"
	case s == settings.AlertURL.Setting, s == settings.QashRate.Setting && (text[0] < '0' || text[0] > '9'):
		if u, err := url.Parse(text); err == nil && u.Host != "" {
			return u.Scheme + "://" + u.Host + "/…"
		}
		return "not shown"
	}
	return text
}
