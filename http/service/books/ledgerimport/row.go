package ledgerimport

import (
	"cmp"
	"errors"
	"strings"
	"unicode"
	"unicode/utf8"

	"coffer/fsm/ledger/book"
	"coffer/http/service/bank/statement"
)

// entry is the rows of one transaction, or the row of one balance.
type entry struct {
	id, reference, description string
	reverses                   string // the id of another entry
	metadata                   map[string]string
	rows                       []row
}

type row struct {
	line, account       int
	date, debit, credit statement.Cell // the date is zero where the cell is empty
}

func (r *reader) row(in statement.SheetRow) error {
	line, cell, exported := in.Line(), in.Cell, isExported(in)
	if exported {
		r.origin.journalRows++
	}
	if r.isWhole && cell(closedColumn) != "" {
		r.origin.accountRows++
		return r.closing(in)
	}
	if r.isWhole && cell(usedByColumn) != "" {
		r.origin.accountRows++
		return r.usedReference(in)
	}
	if r.isWhole && cell(statedColumn) != "" {
		r.origin.accountRows++
		return r.lastStated(in)
	}
	before := len(r.Accounts)
	at, err := r.accountOf(line, cell)
	if err == nil && r.isCopy {
		err = r.status(line, at, cell(statusColumn))
	}
	if err == nil && r.isWhole && declaresAccount(in) {
		err = r.accountTexts(&r.Accounts[at], in)
	}
	if err != nil || r.kind == Accounts {
		return err
	}
	if r.isWhole && cell(holdColumn) != "" {
		r.origin.accountRows++
		return r.hold(at, in)
	}
	if r.isCopy && declaresAccount(in) {
		r.origin.accountRows++
		return nil
	}
	a, one := &r.Accounts[at], row{line: line, account: at}
	switch err := r.readCells(&one, cell("date"), cell(r.debit), cell(r.credit)); {
	case err != nil:
		return err
	case r.kind == Journal:
		return r.join(one, cell("transaction"), in, exported)
	case at < before:
		return faultAt(line, "%s has a balance in line %d already: keep one row for each account", a.Name, a.line)
	case r.debit == "balance" && a.Type == "":
		return faultAt(line, "the column type must give the type of %s, such as asset or liability, which decides whether its balance is a debit or a credit", a.Name)
	}
	r.entries = append(r.entries, &entry{reference: openingReference(a.Name), description: "Opening balance", rows: []row{one}})
	return nil
}

// readCells fills in the date and the amounts of a row that has its line and its account.
func (r *reader) readCells(one *row, date, debit, credit string) error {
	var errDate, errDebit, errCredit error
	if date != "" {
		one.date, errDate = r.date(one.line, date)
	}
	currency := r.Accounts[one.account].Currency
	one.debit, errDebit = r.amount(one.line, r.debit, debit, currency)
	one.credit, errCredit = r.amount(one.line, r.credit, credit, currency)
	return cmp.Or(errDate, errDebit, errCredit)
}

func (r *reader) amount(line int, column, text, currency string) (statement.Cell, error) {
	r.origin.seeAmount(text, r.decimals[currency])
	cell, err := r.amounts.Amount(line, column, text, currency, r.decimals[currency])
	return cell, underRule("amount", err)
}

// types are the other words for the types of accounts.
var types = map[string]string{"assets": "asset", "liabilities": "liability", "revenues": "revenue", "income": "revenue", "expenses": "expense"}

// accountOf returns the place of a row's account. All its rows must agree, but one is enough to give its type.
func (r *reader) accountOf(line int, cell func(string) string) (int, error) {
	kind := strings.ToLower(cell("type"))
	given := Account{Name: cell(r.account), Type: cmp.Or(types[kind], kind), Currency: r.Options.currencyOf(cell(r.currency)), line: line}
	switch {
	case given.Name == "":
		return 0, faultAt(line, "the row has no account: if it is a total or a note, delete it")
	case statement.Rounded(given.Name):
		return 0, rounded(line, "account", given.Name)
	case !book.IsName(given.Name):
		return 0, faultAt(line, "the account %.60q must be at most 200 letters, digits, _, . and - in segments joined by :, and begin with a letter or digit", given.Name)
	case given.Type != "" && given.kind() == 0:
		return 0, faultAt(line, "the type %.30q must be asset, liability, equity, revenue or expense", given.Type)
	case given.Currency == "":
		return 0, faultAt(line, "the row has no currency: if it is a total or a note, delete it")
	}
	if err := r.knowCurrency(line, given.Currency); err != nil {
		return 0, err
	}
	at := r.place(given)
	a := &r.Accounts[at]
	a.Type = cmp.Or(a.Type, given.Type)
	hasOtherType := given.Type != "" && a.Type != given.Type
	if a.Currency != given.Currency || hasOtherType {
		return 0, faultAt(line, "%s has another type or currency above, from line %d on: all rows of an account must agree", a.Name, a.line)
	}
	return at, cmp.Or(r.limit(line, at, "overdraft", cell("overdraft"), r.overdrafts), r.limit(line, at, "ceiling", cell("ceiling"), r.ceilings))
}

// place finds an account by its name, or adds it.
func (r *reader) place(a Account) int {
	at, seen := r.named[a.Name]
	if !seen {
		a.Name, a.Currency = strings.Clone(a.Name), strings.Clone(a.Currency)
		at, r.named[a.Name], r.Accounts = len(r.Accounts), len(r.Accounts), append(r.Accounts, a)
	}
	return at
}

// knows asks the ledger once for each code.
func (r *reader) knows(code string) (bool, error) {
	if _, asked := r.decimals[code]; !asked {
		if r.decimals[code] = -1; len(code) <= maxCurrency && book.IsName(code) {
			decimals, known, err := r.ask(code)
			if err != nil {
				return false, err
			} else if known {
				r.decimals[code] = decimals
			}
		}
	}
	return r.decimals[code] >= 0, nil
}

func (r *reader) knowCurrency(line int, code string) error {
	known, err := r.knows(code)
	if !known && err == nil {
		return faultAt(line, "the currency %.20q is not one of ISO 4217, and the ledger has not defined it (%s): "+
			"correct the code, or define it with coffer ledger currency", code, book.ErrUnknownCurrency.Code)
	}
	return err
}

var unlimited = statement.Cell{int64(book.Unlimited), int64(book.Unlimited), int64(book.Unlimited)}

// limit reads the overdraft or the ceiling of an account.
func (r *reader) limit(line, at int, column, text string, limits map[int]statement.Cell) (err error) {
	a, limit := &r.Accounts[at], unlimited
	switch {
	case text == "":
		return nil
	case strings.ContainsAny(text, "-−–("):
		return faultAt(line, "the %s must be an amount without a sign, or unlimited", column)
	case !strings.EqualFold(text, "unlimited"):
		limit, err = r.amount(line, column, text, a.Currency)
	}
	if before, given := limits[at]; given && before != limit {
		return cmp.Or(err, faultAt(line, "%s has another %s above, from line %d on: all rows of an account must agree", a.Name, column, a.line))
	}
	limits[at] = limit
	return err
}

// join adds a row to its transaction, wherever the others stand.
func (r *reader) join(one row, id string, in statement.SheetRow, exported bool) error {
	reference, description := textsOf(in, exported)
	if err := errors.Join(checkID(one.line, "transaction", id), checkID(one.line, "reference", reference), checkDescription(one.line, description)); err != nil {
		return err
	}
	key := "t" + id
	switch {
	case id == "" && reference == "":
		return faultAt(one.line, "the row needs a transaction or a reference, which says what rows belong together")
	case id == "":
		key = "r" + reference
	}
	e := r.byID[key]
	if e == nil {
		e = &entry{id: strings.Clone(plainNumber(id))}
		r.byID[key], r.entries = e, append(r.entries, e)
	}
	if e.reference = cmp.Or(e.reference, strings.Clone(reference)); reference != "" && reference != e.reference {
		return faultAt(one.line, "the transaction has another reference above, from line %d on: all its rows must have the same reference", e.rows[0].line)
	}
	// Of several descriptions the same one is kept however the rows are sorted.
	if description != "" && (e.description == "" || description < e.description) {
		e.description = strings.Clone(description)
	}
	if r.isCopy && e.reverses == "" {
		e.reverses = strings.Clone(plainNumber(in.Cell("reverses")))
	}
	e.rows = append(e.rows, one)
	if r.isWhole {
		return addMetadata(&e.metadata, in)
	}
	return nil
}

func checkID(line int, column, text string) error {
	if statement.Rounded(text) {
		return rounded(line, column, text)
	}
	if strings.ContainsFunc(text, unicode.IsControl) || utf8.RuneCountInString(text) > maxReference {
		return faultAt(line, "the %s must be one line of at most %d characters", column, maxReference)
	}
	return nil
}

func rounded(line int, column, text string) error {
	return faultAt(line, "the %s %.30s is a number that a spreadsheet has rounded: take the file as it was exported, or open it with that column as text", column, text)
}
