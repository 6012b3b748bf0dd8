package bank

import (
	"net/url"
	"strconv"
	"strings"

	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/bank/bankimport"
)

// cardRows is how many lines of a file stand on a card. A link leads to the others.
const cardRows = 10

// showPlan answers: what does each line of this file book?
func showPlan(v *console.Visit) (console.Content, error) {
	from, _ := strconv.Atoi(v.Param("from")) // What is no number is the beginning.
	blocks := planBlocks(v, v.Param("tenant"), v.Param("sha256"), payment.PlanID(v.Param("plan")), max(from, 0), console.PageRows)
	if blocks == nil {
		return console.Content{}, console.ErrNotFound
	}
	return console.Content{Headline: "What the file books", Lead: "The largest amount comes first.", Blocks: blocks}, nil
}

// planBlocks show some rows of a file's plan. There are none for a file without a plan.
func planBlocks(v *console.Visit, tenant, sha256 string, plan payment.PlanID, from, limit int) []console.Block {
	if plan == "" {
		return nil
	}
	rows, all, err := bankimport.ReadPlan(v.View, v.Console().Personal, plan, from, limit)
	if err != nil {
		return []console.Block{console.Notice{Tone: console.Failed, Title: "The lines of this file cannot be shown", Text: "Upload or fetch the file again."}}
	}
	table := console.Table{Columns: []console.Column{console.Main("Party"), console.Free("What it books"), console.Amounts("Amount")}, Empty: "This file books nothing."}
	for _, row := range rows {
		party := console.Text("%v <small>%v</small> <small>%v</small>", row.Party, row.Account, row.Text)
		table.Add(party, strings.Join(tasks.ReaderOf(v).Row(tenant, &row), "; "), console.Change(row.Amount, row.Currency))
	}
	if from+len(rows) < all {
		table.Next = console.WithQuery(console.Path("bank-files", tenant, sha256, "lines"), url.Values{}, "plan", string(plan), "from", strconv.Itoa(from+len(rows)))
	}
	return []console.Block{console.Section{Title: console.Count(all, "line", "lines"), Note: "The import books each line exactly as shown here, or not at all.", Blocks: []console.Block{table}}}
}
