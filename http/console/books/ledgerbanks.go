package books

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/bank"
	"coffer/http/console/tasks"
)

func (v ledgerVisit) hasSeveralBanks() bool { return payment.HasSeveralAccounts(v.View, v.books.Name) }

// bankTitle is the title of the page with the ledger's bank accounts.
func (v ledgerVisit) bankTitle() string {
	if v.hasSeveralBanks() {
		return "Bank accounts"
	}
	return "Bank account"
}

// bankTerms shows on which terms the ledger uses its bank accounts. The details of an only bank account stand in the aside.
func (v ledgerVisit) bankTerms() (blocks []console.Block, aside console.Facts) {
	banks := book.BanksOf(v.View, v.books.Name)
	main := &banks[0]
	safeguarded := console.F("Safeguarded", cmp.Or(strings.Join(main.Safeguard, ", "), "All liabilities"))
	change := console.F("To change these settings", console.Mono("coffer payment bind"))
	if len(banks) == 1 {
		aside = append(v.bankDetails(main), safeguarded, console.F("Added", v.Day(main.BoundAt)), change)
		if main.Own {
			aside = append(aside, console.F("Holds", holdingOf(main)))
		}
		mirrors := console.Section{Title: "Accounts that mirror the bank account", Note: limitNote, Blocks: []console.Block{v.boundAccounts(main)}}
		return []console.Block{mirrors}, aside
	}
	for i := range banks {
		blocks = append(blocks, v.bankSection(&banks[i]))
	}
	return blocks, console.Facts{safeguarded, console.F("Daily limits", limitNote), change}
}

const limitNote = "Payouts that exceed the daily limit need approval"

func (v ledgerVisit) bankDetails(b *book.Bank) console.Facts {
	binding, _ := payment.BindingOf(v.View, b.Tenant)
	return console.Facts{console.F("Holder", binding.Account.Name), console.F("Account", console.Mono(binding.Account.Number)), console.F("BIC", binding.Account.BIC)}
}

func holdingOf(b *book.Bank) string {
	if b.Own {
		return "Your company’s own money, which covers no customer"
	}
	return "Customers’ money"
}

// bankSection describes one of several bank accounts.
func (v ledgerVisit) bankSection(b *book.Bank) console.Section {
	binding, _ := payment.BindingOf(v.View, b.Tenant)
	facts := append(v.bankDetails(b),
		console.F("Holds", holdingOf(b)), console.F("Default for", strings.Join(b.DefaultFor(v.View), ", ")), console.F("Added", v.Day(b.BoundAt)),
	)
	section := console.Titled("Bank account " + b.Name())
	if binding.RetiredAt != 0 {
		facts = append(facts, console.F("Retired", console.Text("%v. No more payouts leave from it, but its statements can still be imported.", v.Day(binding.RetiredAt))))
		section = console.Titled("Bank account " + b.Name() + " (retired)")
	}
	query := "?" + bankParameter + "=" + b.Name()
	links := []console.HTML{
		console.Link(console.Path("ledgers", v.books.Name, "lines")+query, "Bank lines"), console.Link(console.Path("ledgers", v.books.Name, "payouts")+query, "Payouts"),
	}
	if tasks.May(v.Visit, book.BookLine) {
		links = append(links, console.Link(bank.ReconcilePath(v.Visit, b.Tenant), "Reconciliation"))
	}
	section.Note = console.Dotted(links)
	section.Blocks = []console.Block{facts, v.boundAccounts(b)}
	return section
}

func (v ledgerVisit) boundAccounts(b *book.Bank) console.Table {
	table := console.Table{Columns: []console.Column{console.Main("Account"), console.Numeric("Daily limit"), console.Amounts("Balance now")}}
	for _, bound := range b.Accounts {
		a, _ := ledger.Get(v.View, bound.ID)
		table.Add(statementLink(v.Visit, a.ID), console.Amount(bound.DailyLimit, a.Currency), console.Amount(a.Signed(a.Balance()), a.Currency))
	}
	return table
}

// bankParameter is the parameter by which a list of lines or payouts is narrowed to one bank account.
const bankParameter = "bankAccount"

// bankFilter returns the filter of a list of lines or payouts, and the tenant of the bank account that the reader has chosen.
// That is empty if the list covers all of the ledger's.
func (v ledgerVisit) bankFilter(status console.Field) (filter console.Form, tenant string) {
	if !v.hasSeveralBanks() {
		return v.Filter(status), ""
	}
	choices := []console.Choice{{Value: "", Label: "All"}}
	for _, b := range book.BanksOf(v.View, v.books.Name) {
		choices = append(choices, console.Choice{Value: b.Name(), Label: b.Name()})
	}
	chosen := v.Choose(bankParameter, "Bank account", choices...)
	if chosen.Value != "" {
		tenant = payment.TenantOf(v.books.Name, chosen.Value)
	}
	return v.Filter(status, chosen), tenant
}

// bankColumns adds a second column for the bank account, if the ledger has several.
func (v ledgerVisit) bankColumns(columns ...console.Column) []console.Column {
	if !v.hasSeveralBanks() {
		return columns
	}
	return slices.Insert(columns, 1, console.State("Bank account"))
}

// bankCells returns a row for a table with bankColumns.
func (v ledgerVisit) bankCells(tenant string, cells ...any) []any {
	if !v.hasSeveralBanks() {
		return cells
	}
	return slices.Insert(cells, 1, any(payment.BankAccountOf(tenant)))
}

// accountBankFacts has the virtual account numbers of an account, and the one of several bank accounts that it mirrors.
func (v ledgerVisit) accountBankFacts(a *ledger.Account) (facts console.Facts) {
	for _, virtual := range book.VirtualAccountsOf(v.View, a) {
		facts = append(facts, console.F("Virtual account number"+console.AtBankAccount(v.View, virtual.Tenant), console.Mono(virtual.Number)))
	}
	if b, mirrors := book.MirroredBank(v.View, v.books.Name, a.ID); mirrors && v.hasSeveralBanks() {
		facts = append(facts, console.F("Mirrors", console.Link(console.Path("ledgers", v.books.Name, "bank"), "Bank account "+b.Name())))
	}
	return facts
}
