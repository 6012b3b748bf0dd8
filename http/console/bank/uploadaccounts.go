package bank

import (
	"bytes"
	"compress/gzip"
	"slices"
	"strings"

	"coffer/fsm/clerk"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

// uploadChoices offers every bank account. A ledger with several also has a choice that leaves the bank account to the file.
// That choice has the ledger's name as its value, so each of the ledger's bank accounts has the form LEDGER@NAME.
func uploadChoices(r store.Reader) (choices []console.Choice) {
	for _, tenant := range payment.BankTenants(r) {
		choice := console.Choice{Value: tenant, Label: console.BankAccountLabel(r, tenant)}
		if tenant == payment.LedgerOf(tenant) && payment.HasSeveralAccounts(r, tenant) {
			choices = append(choices, console.Choice{Value: tenant, Label: tenant + ", the bank account that the file names"})
			choice.Value += "@" + payment.MainAccount
		}
		choices = append(choices, choice)
	}
	return choices
}

// tenantsOfUpload returns the bank accounts for which a compressed file is tried, given one of the uploadChoices. Even if the
// reader has chosen one bank account, the result has all others of the ledger for which the file has something too.
func tenantsOfUpload(v *console.Visit, choice string, packed []byte) ([]string, error) {
	name, bankAccount, isChosen := strings.Cut(choice, "@")
	chosen := payment.TenantOf(name, bankAccount)
	latest := v.Console().Latest()
	hasSeveral := payment.HasSeveralAccounts(latest, name)
	latest.Close()
	if !hasSeveral {
		return []string{chosen}, nil
	}
	content, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}
	named, err := importerOf(v.Console()).AccountsOf(v.Request.Context(), name, content)
	if isChosen && bankimport.ErrFile.Is(err) { // The file may name no account. The dry run reports any other fault.
		return []string{chosen}, nil
	}
	if isChosen && err == nil && !slices.Contains(named, chosen) { // The dry run says whose file it is.
		return []string{chosen}, nil
	}
	return named, err
}

// previewOfSeveral shows what a file would book at each of several bank accounts. Its form makes one request for each.
func previewOfSeveral(v *console.Visit, trials []trial, upload screening.Bundle) console.Content {
	page := console.Content{
		Headline: "This file is for " + console.Count(len(trials), "bank account", "bank accounts"),
		Lead:     "This is a preview, and nothing has been booked. The file is imported separately for each bank account.",
	}
	mayImport := tasks.May(v, payment.AllowFile)
	var task clerk.Task
	var items []console.Item
	for i := range trials {
		found := &trials[i]
		title := console.BankAccountTitle(v.View, found.file.Tenant)
		blocks := resultBlocks(&found.result, wouldWords)
		subject := payment.FileSubject(found.file.Tenant, found.file.SHA256)
		switch {
		case !mayImport:
		case tasks.IsAsked(v, subject):
			blocks = append(blocks, tasks.Blocks(v, subject)...)
		default:
			blocks = append(blocks, planBlocks(v, found.file.Tenant, found.file.SHA256, found.file.Plan, 0, cardRows)...)
			task = found.task(upload)
			label := console.Link(importPath(clerk.FileID{Tenant: found.file.Tenant, SHA256: found.file.SHA256}), title)
			items = append(items, console.Item{Label: label, Request: tasks.Request(tasks.AskRoute, task)})
		}
		page.Blocks = append(page.Blocks, console.Titled(console.Count(int(found.result.New), "line", "lines")+" would be booked for "+title, blocks...))
	}
	if len(items) == 0 {
		page.Blocks = append(page.Blocks, console.Paragraph(console.Link(bankFilesPath, "Back")))
		return page
	}
	ask := importAsk(v, task)
	ask.Request = console.Request{}
	ask.Items = items
	ask.Then = bankFilesPath
	ask.Refused = "Not imported"
	page.Blocks = append(page.Blocks, v.Confirm(ask, bankFilesPath))
	return page
}
