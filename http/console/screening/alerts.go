package screening

import (
	"fmt"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/service/screening/cases"
	"coffer/http/service/screening/monitor"
	"coffer/store"
)

// ruleWords says what a rule has found, with its parameters as they were then.
func ruleWords(v *console.Visit, tenant string, r cases.Rule) string {
	decimals, _ := book.Decimals(v.View, tenant, r.Currency)
	sum := console.Decimal(fmt.Sprintf("%d", r.Amount), decimals) + "\u00a0" + r.Currency
	within := " within " + console.Count(r.Hours, "hour", "hours")
	switch r.Name {
	case monitor.Large:
		return "A payment of " + sum + " or more"
	case monitor.Structuring:
		return console.Number(r.Count) + " or more payments just below " + sum + within
	case monitor.PassThrough:
		return sum + " or more was received, and nearly all of it was paid out again" + within
	case monitor.Fan:
		return console.Number(r.Count) + " or more different payers or payees" + within
	case monitor.Dormant:
		return "A payment of " + sum + " or more after " + console.Count(r.Days, "day", "days") + " without any payment"
	case screening.TooManyEntries:
		if r.Days != 0 {
			within = " within " + console.Count(r.Days, "day", "days")
		}
		return "Too many transactions to check in full: a monitoring rule examined only the latest " + console.Number(r.Count) + " entries" + within
	}
	return console.Words(r.Name)
}

// entriesOfAlert is how many of its latest transactions an alert shows. A case has up to 100 alerts.
const entriesOfAlert = 20

// alertSections has the newest alert first.
func alertSections(v *console.Visit, c *cases.Case) (sections []console.Block) {
	for _, a := range slices.Backward(c.Alerts) {
		earlier := max(0, len(a.Transactions)-entriesOfAlert)
		var heights []uint64
		for _, id := range a.Transactions[earlier:] {
			heights = append(heights, ledger.HeightOf(id))
		}
		section := console.Section{
			Title: ruleWords(v, c.Tenant, a.Rule), Note: console.Text("Rule %v, version %v", a.Name, a.Version), Blocks: entryTable(v, heights),
		}
		if earlier > 0 {
			rest := console.Text("%v lists %v.", console.Mono("coffer screening case show "+c.ID), console.Count(earlier, "earlier transaction", "earlier transactions"))
			section.Blocks = append(section.Blocks, console.Paragraph(rest))
		}
		sections = append(sections, section)
	}
	return sections
}

// alertSummary has a line for each rule that has fired.
func alertSummary(v *console.Visit, c *cases.Case) (all console.HTML) {
	var rules []cases.Rule
	times := map[cases.Rule]int{}
	for _, a := range c.Alerts {
		if times[a.Rule] == 0 {
			rules = append(rules, a.Rule)
		}
		times[a.Rule]++
	}
	for _, r := range rules {
		all += console.Text("<div>%v %v</div>", ruleWords(v, c.Tenant, r), console.Quiet("("+console.Count(times[r], "alert", "alerts")+")"))
	}
	return all
}

// bookedSection lists what had happened outside, and was booked although the case stops its customer.
func bookedSection(v *console.Visit, c *cases.Case) []console.Block {
	if len(c.Booked) == 0 {
		return nil
	}
	return []console.Block{console.Section{
		Title: "Booked despite the sanctions hold", Note: "These payments had already been made outside Coffer, so they had to be booked", Blocks: entryTable(v, c.Booked),
	}}
}

// entryTable lists entries by their heights, the last one first. It ends early at an archive that cannot be read.
func entryTable(v *console.Visit, heights []uint64) []console.Block {
	table := console.Table{Columns: []console.Column{console.Main("Transaction"), console.State("When"), console.Amounts("Amount")}}
	unreadable := console.TryArchive(func() {
		for _, height := range slices.Backward(heights) {
			if height == 0 || height > ledger.Size(v.View) {
				continue
			}
			f := ledger.FactAt(v.View, height-1)
			what, values := v.EntryMention(&f)
			var amounts console.HTML
			for _, value := range values {
				amounts += console.Text("<div>%v</div>", value.Amount())
			}
			table.Add(what, v.Time(store.Time(f.Entry.Time)), amounts)
		}
	})
	return table.UpToArchive(unreadable)
}
