package books

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/http/console"
	"coffer/http/console/tasks"
)

// The form of a journal entry has at least minJournalRows rows, and always spareJournalRows behind the last that is filled in.
const (
	minJournalRows   = 4
	spareJournalRows = 2
	maxJournalRows   = book.MaxPostings
)

// journalEntryLink leads to the form of a journal entry on an account, if the reader may ask for one.
func (v ledgerVisit) journalEntryLink(account string) console.HTML {
	if v.books.BuiltIn() || !tasks.May(v.Visit, book.Post) {
		return ""
	}
	return console.Link(console.WithQuery(console.Path("ledgers", v.books.Name, "correction"), url.Values{"debit": {account}}), "Book a journal entry")
}

// journalRow is one row of the form: an account with an amount on one side.
type journalRow struct {
	name, debit, credit console.Field
	account             ledger.Account // zero unless the ledger has it
	net                 ledger.Amount  // credit less debit; zero while the row is empty or wrong
}

func (r *journalRow) isEmpty() bool { return r.name.Value+r.debit.Value+r.credit.Value == "" }

// showJournalEntry answers: what would this journal entry book?
func showJournalEntry(v ledgerVisit) (console.Content, error) {
	if v.books.BuiltIn() {
		return console.Content{}, console.ErrNotFound
	}
	draft, date, err := v.datedDraft()
	if err != nil {
		return console.Content{}, err
	}
	rows := v.journalRows()
	isComplete := v.checkRows(rows) && date.Wrong == ""
	form := v.Filter()
	form.Button = "Preview"
	form.IsJournal = true
	options := console.AccountOptions(v.View, v.books.Name, "", "")
	for _, row := range rows {
		if row.account.ID == "" {
			row.name.Options = options
		}
		form.Fields = append(form.Fields, row.name, row.debit, row.credit)
	}
	form.Fields = append(form.Fields, date)
	page := console.Content{
		Headline: "Journal entry in " + v.books.Name, Blocks: []console.Block{form},
		Lead: "Debits and credits must be equal in each currency. The preview adds more rows when these are used.",
	}
	if !isComplete {
		return page, nil
	}
	var imbalance console.HTML
	draft.Postings, imbalance = v.postingsOf(rows)
	if imbalance != "" {
		page.Blocks = append(page.Blocks, console.Notice{Tone: console.LookAt, Title: "The entry does not balance", Text: imbalance})
		return page, nil
	}
	page.Blocks = append(page.Blocks, v.confirmation(clerk.TaskOf(v.books.Name, book.Post, draft), draft.Postings))
	return page, nil
}

// journalRows reads the rows from the query. The parameters debit, credit and amount fill in the first two.
func (v ledgerVisit) journalRows() []journalRow {
	first := [][3]string{{v.Param("debit"), v.Param("amount"), ""}, {v.Param("credit"), "", v.Param("amount")}}
	query := v.Request.URL.Query()
	rows := make([]journalRow, maxJournalRows)
	shown := minJournalRows
	for i := range rows {
		var given [3]string
		if i < len(first) {
			given = first[i]
		}
		number := strconv.Itoa(i + 1)
		field := func(name, label, value string) console.Field {
			typed := console.Key(strings.TrimSpace(query.Get(name + number)))
			return console.Field{Name: name + number, Label: label + " " + number, Value: cmp.Or(typed, value), Optional: true}
		}
		rows[i] = journalRow{name: field("account", "Account", given[0]), debit: field("debit", "Debit", given[1]), credit: field("credit", "Credit", given[2])}
		if !rows[i].isEmpty() {
			shown = max(shown, i+1+spareJournalRows)
		}
	}
	return rows[:min(shown, maxJournalRows)]
}

// checkRows reads the accounts and amounts, and marks the fields that are wrong. It reports whether the rows can be booked
// if they balance.
func (v ledgerVisit) checkRows(rows []journalRow) (isComplete bool) {
	hasAmounts := slices.ContainsFunc(rows, func(r journalRow) bool { return r.debit.Value+r.credit.Value != "" })
	isComplete = hasAmounts
	for i := range rows {
		row := &rows[i]
		if row.isEmpty() {
			continue
		}
		v.checkRow(row, hasAmounts)
		isOnOtherSide := func(earlier journalRow) bool {
			return earlier.account.ID == row.account.ID && earlier.net != 0 && (earlier.net < 0) != (row.net < 0)
		}
		if row.net != 0 && slices.ContainsFunc(rows[:i], isOnOtherSide) {
			row.name.Wrong = "This account is both debited and credited. Enter only the difference."
			row.net = 0
		}
		isComplete = isComplete && row.net != 0
	}
	return isComplete
}

func (v ledgerVisit) checkRow(row *journalRow, needsAmount bool) {
	var found bool
	row.account, found = ledger.Named(v.View, v.books.Name, row.name.Value)
	isZero := func(amount string) bool { return amount != "" && strings.Trim(amount, "0.,") == "" }
	if isZero(row.debit.Value) && row.credit.Value != "" { // Spreadsheets have a zero in the unused column.
		row.debit.Value = ""
	} else if isZero(row.credit.Value) && row.debit.Value != "" {
		row.credit.Value = ""
	}
	switch {
	case row.name.Value == "":
		row.name.Wrong = "Enter the account for this amount."
	case !found:
		row.name.Wrong = "The ledger has no such account. Open it under “New account” first."
	case row.debit.Value != "" && row.credit.Value != "":
		row.credit.Wrong = "Enter either a debit or a credit."
	case row.debit.Value != "":
		row.net, row.debit.Wrong = v.readAmount(row.debit.Value, row.account.Currency)
		row.net = -row.net
	case row.credit.Value != "":
		row.net, row.credit.Wrong = v.readAmount(row.credit.Value, row.account.Currency)
	case needsAmount:
		row.debit.Wrong = "Enter a debit or a credit."
	}
}

func (v ledgerVisit) readAmount(text, currency string) (amount ledger.Amount, wrong string) {
	decimals, _ := book.Decimals(v.View, v.books.Name, currency)
	units, err := money.ReadAmountWith(text, currency, decimals)
	switch {
	case err != nil:
		return 0, "This " + err.Error() + "."
	case units == 0:
		return 0, "The amount must be above zero."
	case ledger.Amount(units) > ledger.MaxAmount:
		return 0, "The amount is too large."
	}
	return ledger.Amount(units), ""
}

// postingsOf pairs the debits with the credits of each currency, or says by how much they differ.
func (v ledgerVisit) postingsOf(rows []journalRow) (postings []book.Posting, imbalance console.HTML) {
	var currencies []string
	for _, row := range rows {
		if row.net == 0 || slices.Contains(currencies, row.account.Currency) {
			continue
		}
		currencies = append(currencies, row.account.Currency)
		var legs []ledger.Leg
		var debits, credits ledger.Amount // Even the largest amounts of all rows do not overflow.
		for _, other := range rows {
			if other.net != 0 && other.account.Currency == row.account.Currency {
				legs = append(legs, ledger.Leg{Account: other.account.ID, Net: other.net})
				debits += max(-other.net, 0)
				credits += max(other.net, 0)
			}
		}
		if debits != credits {
			amount := func(units ledger.Amount) console.HTML { return console.AmountOn(v.View, &row.account, units) }
			imbalance += console.Text("The debits are %v and the credits are %v, a difference of %v. ", amount(debits), amount(credits), amount(max(debits-credits, credits-debits)))
		}
		postings = append(postings, book.PairUp(v.View, legs)...)
	}
	return postings, imbalance
}
