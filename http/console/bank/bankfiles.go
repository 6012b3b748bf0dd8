package bank

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/rail/bankimport"
)

// showBankFiles answers: which statements do the books have, and is one missing?
func showBankFiles(v *console.Visit) (console.Content, error) {
	const latest = 10
	page := console.Content{Headline: "No bank account is set", Lead: console.Text("An operator sets one with %v.", console.Mono("coffer settings set"))}
	var accounts []console.Choice
	missing := 0
	for _, tenant := range payment.BankTenants(v.View) {
		account, _ := payment.BankOf(v.View, tenant)
		name := tenant + ", " + account.Number
		accounts = append(accounts, console.Choice{Value: tenant, Label: name})
		all, section := payment.Statements(v.View, tenant), console.Titled(name)
		for _, gap := range payment.Gaps(all) {
			section.Blocks, missing = append(section.Blocks, console.Notice{
				Tone: console.LookAt, Title: "Fetch it from the bank", Text: console.Plain(bankimport.DescribeGap(gap)),
			}), missing+1
		}
		table := console.Table{
			Columns: []console.Column{console.Main("Closes on"), console.Free("Statement"), console.Numeric("Entries"), console.Amounts("Closing balance")},
			Empty:   "No statement with balances was imported.",
		}
		for _, s := range slices.Backward(all[max(0, len(all)-latest):]) {
			table.Add(s.Closing.Day.String(), s.Format+" "+s.Sequence, console.Number(s.Entries), console.Amount(s.Closing.Amount, s.Currency))
		}
		section.Blocks = append(section.Blocks, table)
		section.Blocks = append(section.Blocks, linkBlocks(v, tenant)...)
		page.Blocks = append(page.Blocks, section)
	}
	if len(accounts) == 0 {
		return page, nil
	}
	page.Headline = "No statement is missing"
	page.Lead = "Each statement has to open with the balance that the one before has closed with."
	if missing > 0 {
		page.Headline = console.Count(missing, "gap lies", "gaps lie") + " between the statements"
	}
	page.Blocks = append(page.Blocks, console.Titled("See what a file would do", console.Form{Path: console.Path("bank-files"), Button: "Preview", Fields: []console.Field{
		{Name: "tenant", Label: "Bank account", Choices: accounts},
		{Name: "columns", Label: "Columns", Optional: true, Hint: "Only for a bank’s own CSV whose columns were not named before, as for --columns."},
		{Name: "file", Label: "File", Type: "file", Hint: fmt.Sprintf("Up to %d MiB; a ZIP holds more. Nothing is booked or stored.", api.MaxBodyLimit>>20)},
	}}))
	return page, nil
}

// previewBankFile makes a dry run. The console never imports: a file creates money, and anybody
// can write one, so importing takes an operator's access to a node.
func previewBankFile(v *console.Visit) (api.Responder, error) {
	c := v.Console()
	r := bankimport.Request{Origin: fsm.Origin{Actor: fsm.Actor{Kind: fsm.Operator, ID: v.Actor().ID, From: console.FromConsole}, DryRun: true}}
	if err := readUpload(v.Request, &r); err != nil {
		return v.NotDone("The file was not read", console.Path("bank-files"), err), nil
	}
	done, err := bankimport.Importer{Reader: c.Personal.Reader, Proposer: c.Proposer, Personal: c.Personal, Screener: c.Screener}.Import(v.Request.Context(), r)
	if _, tooLarge := errors.AsType[*http.MaxBytesError](err); tooLarge {
		err = bankimport.ErrFile.With(fsm.Text("reason", fmt.Sprintf("the console takes %d MiB: use coffer payment import --dry-run", api.MaxBodyLimit>>20)))
	}
	if refusal, refused := fsm.AsRejection(err); refused {
		at, _ := refusal.Detail("name")
		why, _ := refusal.Detail("reason")
		return v.Answer(http.StatusUnprocessableEntity, console.Content{Headline: "This file would be refused", Blocks: []console.Block{
			console.Notice{Tone: console.Failed, Title: refusal.Code, Text: console.Plain(at.Text + " " + why.Text)},
			console.Paragraph(console.Link(console.Path("bank-files"), "Back")),
		}}), nil
	}
	return v.Answer(http.StatusOK, preview(r.Tenant, &done)), err
}

// readUpload reads a form up to its file, which comes last.
func readUpload(from *http.Request, into *bankimport.Request) error {
	const longest = 2000
	parts, err := from.MultipartReader()
	for err == nil {
		part, next := parts.NextPart()
		if err = next; err != nil {
			break
		}
		if part.FormName() == "file" {
			into.File = part
			return nil
		}
		text, _ := io.ReadAll(io.LimitReader(part, longest)) // a broken form fails at its next part
		if part.FormName() == "tenant" && !slices.Contains(text, 0) {
			into.Tenant = string(text)
		} else if part.FormName() == "columns" {
			into.Columns = string(text)
		}
	}
	return api.Invalid("file", "is required")
}

func preview(tenant string, done *bankimport.Result) console.Content {
	page := console.Content{
		Headline: console.Count(int(done.New), "line", "lines") + " would be booked",
		Lead:     console.Text("Nothing has changed. An operator imports the file with %v.", console.Mono("coffer payment import --tenant "+tenant+" FILE")),
	}
	for _, note := range done.Notes {
		page.Blocks = append(page.Blocks, console.Notice{Tone: console.LookAt, Title: "Note", Text: console.Plain(note)})
	}
	for _, t := range done.Totals {
		sums := console.Table{Columns: []console.Column{console.Main("In " + t.Currency), console.Numeric("Lines"), console.Amounts("Credits less debits")}}
		for i, sum := range []bankimport.Sum{t.Booked, t.Waiting, t.Known, t.File} {
			sums.Add(
				[]string{"Would be booked", "Would wait", "Known before", "The whole file"}[i], console.Number(sum.Lines),
				console.Amount(sum.Amount, t.Currency),
			)
		}
		page.Blocks = append(page.Blocks, sums)
	}
	waiting := console.Table{Columns: []console.Column{console.Main("The bank’s id"), console.Free("Why"), console.Amounts("Amount")}}
	for _, w := range done.Waiting[:min(len(done.Waiting), console.PageRows)] {
		waiting.Add(console.Mono(w.Reference), console.WhyItWaits(w.Reason), console.Amount(w.Amount, w.Currency))
	}
	if len(waiting.Rows) > 0 {
		page.Blocks = append(page.Blocks, console.Section{
			Title: "What would wait for a person", Note: console.Text("The first %v", len(waiting.Rows)),
			Blocks: []console.Block{waiting},
		})
	}
	page.Blocks = append(page.Blocks, console.Paragraph(console.Link(console.Path("bank-files"), "Back")))
	return page
}
