package console

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/rail/bankimport"
)

func (c *Console) bankFilePages() []Page {
	return []Page{{
		Path: "/bank-files", Title: "Bank files", Menu: Money, Roles: []string{identity.OnCall},
		Show: showBankFiles, Do: c.previewBankFile, FormLimit: api.MaxBodyLimit,
	}}
}

// showBankFiles answers: which statements do the books have, and is one missing?
func showBankFiles(v *Visit) (Content, error) {
	const latest = 10
	page := Content{Headline: "No bank account is set", Lead: Text("An operator sets one with %v.", Mono("coffer settings set"))}
	var accounts []Choice
	missing := 0
	for _, tenant := range payment.BankTenants(v.View) {
		account, _ := payment.BankOf(v.View, tenant)
		name := tenant + ", " + account.Number
		accounts = append(accounts, Choice{Value: tenant, Label: name})
		all, section := payment.Statements(v.View, tenant), Titled(name)
		for _, gap := range payment.Gaps(all) {
			section.Blocks, missing = append(section.Blocks, Notice{LookAt, "Fetch it from the bank", Plain(bankimport.DescribeGap(gap))}), missing+1
		}
		table := Table{Columns: []Column{Main("Closes on"), Free("Statement"), Numeric("Entries"), Amounts("Closing balance")}, Empty: "No statement with balances was imported."}
		for _, s := range slices.Backward(all[max(0, len(all)-latest):]) {
			table.Add(s.Closing.Day.String(), s.Format+" "+s.Sequence, Number(s.Entries), Amount(s.Closing.Amount, s.Currency))
		}
		section.Blocks = append(section.Blocks, table)
		page.Blocks = append(page.Blocks, section)
	}
	if len(accounts) == 0 {
		return page, nil
	}
	page.Headline, page.Lead = "No statement is missing", "Each statement has to open with the balance that the one before has closed with."
	if missing > 0 {
		page.Headline = Count(missing, "gap lies", "gaps lie") + " between the statements"
	}
	page.Blocks = append(page.Blocks, Titled("See what a file would do", Form{Path: Path("bank-files"), Button: "Preview", Fields: []Field{
		{Name: "tenant", Label: "Bank account", Choices: accounts},
		{Name: "columns", Label: "Columns", Optional: true, Hint: "Only for a bank’s own CSV whose columns were not named before, as for --columns."},
		{Name: "file", Label: "File", Type: "file", Hint: fmt.Sprintf("Up to %d MiB; a ZIP holds more. Nothing is booked or stored.", api.MaxBodyLimit>>20)},
	}}))
	return page, nil
}

// previewBankFile makes a dry run. The console never imports: a file creates money, and anybody
// can write one, so importing takes an operator's access to a node.
func (c *Console) previewBankFile(v *Visit) (api.Responder, error) {
	r := bankimport.Request{Origin: fsm.Origin{Actor: fsm.Actor{Kind: fsm.Operator, ID: v.who.ID, From: fromConsole}, DryRun: true}}
	if err := readUpload(v.Request, &r); err != nil {
		return v.notDone("The file was not read", Path("bank-files"), err), nil
	}
	done, err := bankimport.Importer{Reader: c.Personal.Reader, Proposer: c.Proposer, Personal: c.Personal}.Import(v.Request.Context(), r)
	if _, tooLarge := errors.AsType[*http.MaxBytesError](err); tooLarge {
		err = bankimport.ErrFile.With(fsm.Text("reason", fmt.Sprintf("the console takes %d MiB: use coffer payment import --dry-run", api.MaxBodyLimit>>20)))
	}
	if refusal, refused := fsm.AsRejection(err); refused {
		at, _ := refusal.Detail("name")
		why, _ := refusal.Detail("reason")
		return v.Answer(http.StatusUnprocessableEntity, Content{Headline: "This file would be refused", Blocks: []Block{
			Notice{Failed, refusal.Code, Plain(at.Text + " " + why.Text)}, Paragraph(Link(Path("bank-files"), "Back")),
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

func preview(tenant string, done *bankimport.Result) Content {
	page := Content{
		Headline: Count(int(done.New), "line", "lines") + " would be booked",
		Lead:     Text("Nothing has changed. An operator imports the file with %v.", Mono("coffer payment import --tenant "+tenant+" FILE")),
	}
	for _, note := range done.Notes {
		page.Blocks = append(page.Blocks, Notice{LookAt, "Note", Plain(note)})
	}
	for _, t := range done.Totals {
		sums := Table{Columns: []Column{Main("In " + t.Currency), Numeric("Lines"), Amounts("Credits less debits")}}
		for i, sum := range []bankimport.Sum{t.Booked, t.Waiting, t.Known, t.File} {
			sums.Add([]string{"Would be booked", "Would wait", "Known before", "The whole file"}[i], Number(sum.Lines), Amount(sum.Amount, t.Currency))
		}
		page.Blocks = append(page.Blocks, sums)
	}
	waiting := Table{Columns: []Column{Main("The bank’s id"), Free("Why"), Amounts("Amount")}}
	for _, w := range done.Waiting[:min(len(done.Waiting), PageRows)] {
		waiting.Add(Mono(w.Reference), whyItWaits(w.Reason), Amount(w.Amount, w.Currency))
	}
	if len(waiting.Rows) > 0 {
		page.Blocks = append(page.Blocks, Section{Title: "What would wait for a person", Note: Text("The first %v", len(waiting.Rows)), Blocks: []Block{waiting}})
	}
	page.Blocks = append(page.Blocks, Paragraph(Link(Path("bank-files"), "Back")))
	return page
}

func whyItWaits(reason string) string { return cmp.Or(whyUnmatched[reason], Words(reason)) }
