package bank

import (
	"slices"

	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/bank/bankimport"
)

// showBankFiles answers: which statements do the books have, and is one missing?
func (f *files) showBankFiles(v *console.Visit) (console.Content, error) {
	const latest = 10
	page := console.Content{Headline: "No bank account is set", Lead: console.Text("An operator adds a bank account to a ledger with %v. For a payment API, the operator sets that API’s setting whose name ends in _BANK_ACCOUNT.", console.Mono("coffer payment bind"))}
	missing := 0
	for _, tenant := range payment.BankTenants(v.View) {
		name := console.BankAccountLabel(v.View, tenant)
		if payment.IsRetired(v.View, tenant) {
			name += " (retired)"
		}
		all, section := payment.Statements(v.View, tenant), console.Titled(name)
		for _, gap := range payment.Gaps(all) {
			section.Blocks, missing = append(section.Blocks, console.Notice{
				Tone: console.LookAt, Title: "Get the missing statement from the bank, and import it", Text: console.Plain(bankimport.DescribeGap(gap)),
			}), missing+1
		}
		table := console.Table{
			Columns: []console.Column{console.Main("Closes on"), console.Free("Statement"), console.Numeric("Entries"), console.Amounts("Closing balance")},
			Empty:   "No bank statement with opening and closing balances has been imported yet.",
		}
		for _, s := range slices.Backward(all[max(0, len(all)-latest):]) {
			table.Add(s.Closing.Day.String(), s.Format+" "+s.Sequence, console.Number(s.Entries), console.Amount(s.Closing.Amount, s.Currency))
		}
		section.Blocks = append(section.Blocks, table)
		section.Blocks = append(section.Blocks, f.linkBlocks(v, tenant)...)
		page.Blocks = append(page.Blocks, section)
	}
	if len(page.Blocks) == 0 {
		return page, nil
	}
	page.Headline = "No statement is missing"
	page.Lead = "Coffer checks that the opening balance of each bank statement equals the closing balance of the previous one."
	if missing > 0 {
		page.Headline = console.Count(missing, "gap", "gaps") + " in the imported bank statements"
	}
	title := "Preview a bank file without importing it"
	if tasks.May(v, payment.AllowFile) {
		title = "Upload a statement"
	}
	page.Blocks = append(page.Blocks, console.Titled(title, uploadForm(v)))
	return page, nil
}

func mayUpload(v *console.Visit) bool {
	return tasks.May(v, payment.AllowFile) && len(payment.BankTenants(v.View)) > 0
}

// showUpload has only the form for the day's statement, so that the menu can lead straight to it.
func showUpload(v *console.Visit) (console.Content, error) {
	if !mayUpload(v) {
		return console.Content{Redirect: bankFilesPath}, nil
	}
	lead := console.Text("You see what the file would book before anything is imported. %v lists the statements so far.", console.Link(bankFilesPath, "Bank files"))
	return console.Content{Headline: "Upload a statement", Lead: lead, Blocks: []console.Block{uploadForm(v)}}, nil
}
