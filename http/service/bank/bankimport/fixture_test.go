package bankimport_test

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

const iban = "DE89370400440532013000"

var operator = fsm.Actor{Kind: fsm.Operator, ID: "root"}

// books are a platform with a bank account, and a partner who pays in.
type books struct {
	*bank.Partner
	importer bankimport.Importer
	payIn    string // the partner's reference
}

type reader struct{ *bank.Bank }

func (r reader) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	r.Bank.Read(func(v *store.View) { err = read(v) })
	return err
}

func newBooks(t testing.TB, o fsmtest.Options) *books {
	t.Helper()
	b := &books{Partner: bank.New(t, o).NewPartner().OnBankRail()}
	b.Set("QASH_BANK_ACCOUNT", "Qash SAS;"+iban+";COBADEFFXXX")
	given, err := secret.NewDataKeys("the-data-key-of-the-import-tests!!")
	b.must(err)
	keys, err := personal.New(personal.Options{Given: given, Reader: reader{b.Bank}})
	b.must(err)
	first, err := keys.First()
	b.must(err)
	b.AsNode(func() { fsmtest.Must(b.Machine, identity.UseKeyVersion, first) })
	b.importer, b.payIn = bankimport.Importer{Reader: reader{b.Bank}, Proposer: b.Proposer(), Personal: keys}, payment.PayInReference(b.Tenant)
	return b
}

func (b *books) must(err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

// request imports a text in which PAYIN stands for the partner's reference.
func (b *books) request(file string) bankimport.Request {
	return bankimport.Request{
		Origin: fsm.Origin{Actor: operator}, Tenant: identity.Qash, File: strings.NewReader(strings.ReplaceAll(file, "PAYIN", b.payIn)),
	}
}

// take imports a file, and checks that its totals account for every line.
func (b *books) take(file string) bankimport.Result {
	b.Helper()
	done, err := b.importer.Import(b.Context(), b.request(file))
	b.must(err)
	for _, t := range done.Totals {
		b.Equal(t.File, bankimport.Sum{Lines: t.Booked.Lines + t.Waiting.Lines + t.Known.Lines, Amount: t.Booked.Amount + t.Waiting.Amount + t.Known.Amount})
	}
	return done
}

// partnerMoney is what the partner was credited in pesos, and what waits with its reason.
type partnerMoney struct {
	Credited ledger.Amount
	Waiting  map[string]ledger.Amount
}

func (b *books) standing() (s partnerMoney) {
	b.Read(func(v *store.View) {
		account, _ := ledger.Get(v, settlement.Account(b.Server.Tenant, "COP"))
		s.Credited = account.Balance()
		for _, u := range payment.AllUnmatched(v, identity.Qash, true, nil) {
			if s.Waiting == nil {
				s.Waiting = map[string]ledger.Amount{}
			}
			if u.Debit {
				u.Amount = -u.Amount
			}
			s.Waiting[u.Reason] += u.Amount
		}
	})
	return s
}

func (b *books) line(external string) (l payment.Line, d payment.Details) {
	b.Read(func(v *store.View) {
		l, _ = payment.LineOf(v, identity.Qash, external)
		d = personal.Value[payment.Details](b.importer.Personal.In(v), l.Details)
	})
	return l, d
}

// entry is a booking in pesos on a day of March 2026, or a part of one.
type entry struct {
	day, valueDay       int
	amount              int64
	ref, uetr, endToEnd string
	txID                string
	text                string
	reversal            bool
	count               int // of a batch whose parts are not listed
	parts               []entry
}

func element(name, text string) string {
	if text == "" {
		return ""
	}
	return "<" + name + ">" + text + "</" + name + ">"
}

func march(day int) string {
	if day == 0 {
		return ""
	}
	return element("Dt", fmt.Sprintf("2026-03-%02d", day))
}

func pesos(amount int64) string {
	side := "CRDT"
	if amount < 0 {
		side, amount = "DBIT", -amount
	}
	return `<Amt Ccy="COP">` + money.Format(amount, "COP") + "</Amt>" + element("CdtDbtInd", side)
}

func (e entry) details(own string) string {
	return element("TxDtls", element("Refs", element("AcctSvcrRef", own)+element("EndToEndId", e.endToEnd)+element("UETR", e.uetr)+element("TxId", e.txID))+
		pesos(e.amount)+element("RmtInf", element("Ustrd", e.text)))
}

func (e entry) xml() string {
	details := e.details("")
	if e.count > 0 {
		details = element("Btch", element("NbOfTxs", fmt.Sprint(e.count)))
	}
	if len(e.parts) > 0 {
		var all strings.Builder
		for _, part := range e.parts {
			all.WriteString(part.details(part.ref))
		}
		details = all.String()
	}
	return element("Ntry", pesos(e.amount)+element("RvslInd", fmt.Sprint(e.reversal))+"<Sts><Cd>BOOK</Cd></Sts>"+
		element("BookgDt", march(e.day))+element("ValDt", march(e.valueDay))+element("AcctSvcrRef", e.ref)+element("NtryDtls", details)) + "\n"
}

func camt(message, outer, inner, head string, entries []entry) string {
	var body strings.Builder
	for _, e := range entries {
		body.WriteString(e.xml())
	}
	return `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.` + message + `.001.08">` +
		element(outer, element(inner, element("Acct", element("Id", element("IBAN", iban)))+head+body.String())) + "</Document>\n"
}

func notice(id string, entries ...entry) string {
	return camt("054", "BkToCstmrDbtCdtNtfctn", "Ntfctn", element("Id", id), entries)
}

// page is one of a camt.053 without balances.
func page(number int, last bool, entries ...entry) string {
	return camt("053", "BkToCstmrStmt", "Stmt", element("Id", "P")+element("StmtPgntn", element("PgNb", fmt.Sprint(number))+element("LastPgInd", fmt.Sprint(last))), entries)
}

func report(id string, entries ...entry) string {
	return camt("052", "BkToCstmrAcctRpt", "Rpt", element("Id", id), entries)
}

// statementOf is a camt.053 from the day of its first entry to that of its last.
func statementOf(number int, opening int64, entries ...entry) string {
	closing := opening
	for _, e := range entries {
		closing += e.amount
	}
	balance := func(code string, amount int64, day int) string {
		return element("Bal", element("Tp", element("CdOrPrtry", element("Cd", code)))+pesos(amount)+element("Dt", march(day)))
	}
	return camt("053", "BkToCstmrStmt", "Stmt", element("Id", fmt.Sprint("S", number))+element("ElctrncSeqNb", fmt.Sprint(number))+
		balance("OPBD", opening, entries[0].day)+balance("CLBD", closing, entries[len(entries)-1].day), entries)
}

// topUp is a credit that names the partner.
func topUp(day int, amount int64, ref string, text ...string) entry {
	return entry{day: day, amount: amount, ref: ref, text: cmp.Or(strings.Join(text, " "), "Top-up") + " PAYIN"}
}

// numbered repeats an entry under references that count from 1 behind a prefix.
func numbered(prefix string, count int, e entry) (entries []entry) {
	for i := range count {
		e.ref = fmt.Sprint(prefix, i+1)
		entries = append(entries, e)
	}
	return entries
}

func csv(rows ...string) string {
	return "reference,amount_minor,currency,details\n" + strings.Join(rows, "\n") + "\n"
}
