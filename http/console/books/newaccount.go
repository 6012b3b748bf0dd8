package books

import (
	"slices"
	"strings"

	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/books"
	"coffer/store"
)

var accountTypes = []console.Choice{
	{Value: "expense", Label: "Expense, such as rent or bank charges"},
	{Value: "revenue", Label: "Revenue, such as fees or interest"},
	{Value: "asset", Label: "Asset, such as a receivable or a prepayment"},
	{Value: "liability", Label: "Liability, such as a loan or a customer’s balance"},
	{Value: "equity", Label: "Equity, such as capital"},
}

// showNewAccount is the form by which an accountant opens an account.
func showNewAccount(v ledgerVisit) (console.Content, error) {
	if v.books.BuiltIn() {
		return console.Content{}, console.ErrNotFound
	}
	page := console.Content{Headline: "New account in " + v.books.Name}
	if !v.mayOpenAccounts() {
		page.Blocks = []console.Block{console.Paragraph("Only an accountant can open an account, and only after an operator has set COFFER_STAFF_TASKS to 1.")}
		return page, nil
	}
	t := clerk.TaskOf(v.books.Name, book.OpenAccount, book.Opening{})
	ask := tasks.AskAt(v.Visit, formsPath+"/account", "", t, console.Value{},
		console.Field{Name: "name", Label: "Name", Value: v.Param("name"), Hint: "Colons group accounts, as in expenses:rent."},
		console.Field{Name: "type", Label: "Type", Choices: accountTypes, Hint: liabilityHint(v)},
		console.Field{Name: "currency", Label: "Currency", Value: v.usualCurrency()},
		console.Field{Name: "note", Label: "Description", Optional: true},
	)
	ask.Refused = "Not opened"
	page.Blocks = []console.Block{v.Confirm(ask, console.Path("ledgers", v.books.Name))}
	return page, nil
}

// liabilityHint says which liabilities count as customers' money, because a loan that counted so would show as owed to them.
func liabilityHint(v ledgerVisit) string {
	bank, err := book.BankOf(v.View, v.books.Name)
	switch {
	case err != nil:
		return ""
	case len(bank.Safeguard) == 0:
		return "Every liability of this ledger counts as money owed to customers. To leave out a loan, an operator must name the customers’ accounts with coffer payment bind --safeguard."
	}
	return "A liability counts as money owed to customers if its name begins with " + strings.Join(bank.Safeguard, " or ")
}

// usualCurrency is that of the ledger's bank account, or else of its first account.
func (v ledgerVisit) usualCurrency() string {
	if bank, err := book.BankOf(v.View, v.books.Name); err == nil && len(bank.Accounts) > 0 {
		return bank.Accounts[0].Currency
	}
	for _, a := range ledger.Chart(v.View, v.books.Name, "") {
		return a.Currency
	}
	return ""
}

type accountForm struct {
	tasks.Form
	Name     string `json:"name" mod:"trim" validate:"required"`
	Type     string `json:"type" validate:"required,oneof=asset liability revenue expense equity"`
	Currency string `json:"currency" mod:"trim" validate:"required,max=32"`
}

func (f forms) completeAccount(call *api.Call, in accountForm) (clerk.Task, error) {
	t, err := in.Decode()
	if err != nil {
		return t, err
	}
	if !book.IsName(in.Name) {
		return t, api.Invalid("name", "must have at most "+console.Number(book.MaxName)+" characters, and only the letters A to Z, digits, _, . and -, with colons between its parts")
	}
	kind := ledger.Kind(slices.Index(book.KindNames[:], in.Type))
	opening := book.Opening{Name: in.Name, Kind: kind, Currency: strings.ToUpper(in.Currency), Overdraft: book.UsualOverdraft(kind)}
	opening.Texts, err = books.Texts{Description: in.Note}.Stored(call, f.Personal, t.Ledger, books.OfAccounts)
	return clerk.TaskOf(t.Ledger, book.OpenAccount, opening), err
}

// checkOpening tells the approver of a new account whether its balance will count as customers' money.
func checkOpening(r store.Reader, name string, o *book.Opening, c *console.Card) {
	bank, err := book.BankOf(r, name)
	if err != nil || o.Name == "" {
		return
	}
	hasCustomersName := bank.Safeguards(o.Name)
	switch {
	case o.Kind == ledger.Liability && hasCustomersName:
		c.Facts = append(c.Facts, console.F("Safeguarded", "Yes: its balance counts as owed to customers"))
	case o.Kind == ledger.Liability:
		c.Unusual = append(c.Unusual, console.Text("This liability is not safeguarded, because its name does not begin with %v. Approve only if it will hold no customer’s money", console.Mono(strings.Join(bank.Safeguard, " or "))))
	case hasCustomersName && len(bank.Safeguard) > 0:
		c.Unusual = append(c.Unusual, "This account is named like a customer’s, but is not a liability. Its balance would not count as owed to a customer")
	}
}
