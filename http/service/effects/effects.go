// Package effects words what a request would do, for the console and the command line. Its results are plain text with
// what users have typed, so the caller escapes them.
package effects

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/product/vaultspay/account"
	"coffer/http/api/personal"
	"coffer/http/service/auditlog"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/banklink"
	"coffer/store"
)

// Reader words effects in one view, for one person.
type Reader struct {
	View   *store.View
	People *personal.Reader
	// Name is what the reader may call a user.
	Name func(tenant string, user store.ID) string
}

// Posting is one posting in words. Its Amount is a decimal.
type Posting struct{ Debit, Credit, Amount, Currency string }

func (p Posting) String() string {
	return fmt.Sprintf("%s %s from %s to %s", money.Grouped(p.Amount), p.Currency, p.Debit, p.Credit)
}

// Posting names the two accounts.
func (r *Reader) Posting(m fsm.Movement) Posting {
	decimals, known := book.Decimals(r.View, m.Tenant, m.Currency)
	if !known {
		decimals = money.Decimals(m.Currency)
	}
	return Posting{Debit: r.Account(m.Debit), Credit: r.Account(m.Credit), Amount: money.FormatDecimal(m.Amount, decimals), Currency: m.Currency}
}

// Account tells an account from all others. Users choose their names, so a wallet has its number or id too.
func (r *Reader) Account(id store.ID) string {
	a, _ := ledger.Get(r.View, id)
	numbered, hasNumber := account.OfWallet(r.View, id)
	switch {
	case hasNumber:
		app, _ := identity.Partner(r.View, identity.VaultsPay, store.ID(numbered.Tenant))
		return fmt.Sprintf("%s (%s at %s)", r.Name(numbered.Tenant, numbered.Owner), numbered.Digits, app.Name)
	case id == fsm.NewObjectID:
		return "a new wallet"
	case ledger.IsOwn(id):
		return ledger.NameOf(r.View, id)
	case a.Owner != "":
		return fmt.Sprintf("%s (%s)", r.Name(a.Tenant, a.Owner), id)
	case !ledger.IsSystem(id):
		return r.user(id)
	}
	tenant := strings.Split(string(id), ":")[1]
	if partner, isPartner := identity.Partner(r.View, identity.PlatformOf(r.View, tenant), store.ID(tenant)); isPartner {
		return fmt.Sprintf("%s (%s)", partner.Name, id)
	}
	return string(id)
}

func (r *Reader) user(id store.ID) string {
	return fmt.Sprintf("%s (%s)", r.Name(identity.TenantOf(r.View, id), id), id)
}

// Title names an object, such as "payout rent-5".
func (r *Reader) Title(o *fsm.Object) string {
	if title := r.titleOfTerms(o); title != "" {
		return title
	}
	name := o.ID
	switch {
	case o.ID == fsm.NewObjectID:
		return "new " + o.Kind + r.placeOf(o)
	case o.Kind == fsm.AccountKind:
		name = r.Account(store.ID(o.ID))
	case o.Kind == fsm.UserKind:
		name = r.user(store.ID(o.ID))
	case o.Kind == fsm.PayoutKind:
		p, _ := payment.LedgerPayout(r.View, store.ID(o.ID))
		name = cmp.Or(p.Out.Reference, name)
	}
	return strings.TrimSpace(o.Kind+" "+name) + r.placeOf(o)
}

// Field is the value of a field, or its change as in "requested → approved".
func (r *Reader) Field(o *fsm.Object, f *fsm.Field) string {
	if name := r.bankAccountIn(o, f); name != "" {
		return name
	}
	if !f.Changes || f.Before == "" && f.Format != fsm.AsFlag && f.Format != fsm.AsSetting {
		return r.value(o, f.Format, f.Value)
	}
	return r.value(o, f.Format, f.Before) + " → " + r.value(o, f.Format, f.Value)
}

func (r *Reader) value(o *fsm.Object, format fsm.Format, value string) string {
	switch {
	case format == fsm.AsFlag:
		return cmp.Or(value, "no")
	case value == "":
		return "none"
	}
	switch format {
	case fsm.AsEncrypted:
		return r.People.Text(value)
	case fsm.AsAccount:
		return r.Account(store.ID(value))
	case fsm.AsUser:
		return r.user(store.ID(value))
	case fsm.AsUnits:
		a, _ := ledger.Get(r.View, store.ID(o.ID))
		units, _ := strconv.ParseInt(value, 10, 64) // The state machine has written it, like the two below.
		return money.Text(units, a.Currency)
	case fsm.AsPayee:
		p, _ := payment.PayeeIn(value)
		return r.Payee(&p)
	case fsm.AsLink:
		config, _ := link.ConfigIn(value)
		return banklink.Flags(&config)
	case fsm.AsSetting:
		return auditlog.SettingText(o.ID, value)
	default:
		return value
	}
}

// Payee says what the file for the bank will say of who gets a payout.
func (r *Reader) Payee(p *payment.Payment) string {
	to := bankexport.PayeeOf(r.View, r.People, p)
	parts := []string{to.Owner, to.Number, to.BIC, to.Address.String()}
	if to.BankCode != "" {
		parts = append(parts, "bank code "+to.BankCode)
	}
	if to.Savings {
		parts = append(parts, "a savings account")
	}
	parts = append(parts, strings.TrimSpace(to.DocumentType+" "+to.DocumentNumber))
	if to.Payer.Name != "" {
		parts = append(parts, "on behalf of "+to.Payer.Name)
	}
	if to.Note != "" {
		parts = append(parts, "with the text “"+to.Note+"”")
	}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), ", ")
}

// fact is one posting or field. Facts with the same name are about the same thing.
type fact struct{ name, text string }

func (r *Reader) facts(e *fsm.Effects) (all []fact) {
	for i, m := range e.Postings {
		all = append(all, fact{fmt.Sprint("posting ", i+1), r.Posting(m).String()})
	}
	for _, o := range e.Changes {
		title := r.Title(&o)
		for _, f := range o.Fields {
			all = append(all, fact{title + ", " + f.Name, r.Field(&o, &f)})
		}
	}
	if e.Unlisted > 0 {
		all = append(all, fact{"number of further postings and changes, not listed here", fmt.Sprint(e.Unlisted)})
	}
	return all
}

// Lines has one line for each posting and each field.
func (r *Reader) Lines(e *fsm.Effects) (lines []string) {
	for _, f := range r.facts(e) {
		lines = append(lines, f.name+": "+f.text)
	}
	return lines
}
