package bank

import (
	"maps"
	"slices"
	"strconv"

	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

// chosenLines are the waiting lines that the query names.
func chosenLines(v *console.Visit, tenant string) (chosen []payment.Unmatched) {
	ids := v.Request.URL.Query()["line"]
	for i, id := range ids[:min(len(ids), payment.MaxPieces)] {
		u, found := payment.GetUnmatched(v.View, tenant, store.ID(console.Key(id)))
		if found && u.Waits() && !slices.Contains(ids[:i], id) && (len(chosen) == 0 || goTogether(v, &chosen[0], &u)) {
			chosen = append(chosen, u)
		}
	}
	return chosen
}

// goTogether reports whether two lines can be matched with one transaction.
func goTogether(v *console.Visit, a, b *payment.Unmatched) bool {
	return a.Debit == b.Debit && a.Currency == b.Currency && payment.IsBound(v.View, a.Tenant)
}

func idsOf(lines []payment.Unmatched) (ids []store.ID) {
	for _, u := range lines {
		ids = append(ids, u.ID)
	}
	return ids
}

// linePage has every way to resolve the chosen lines. The listed lines are those of the list from which the reader has come.
func linePage(v *console.Visit, chosen, listed []payment.Unmatched) console.Content {
	u := chosen[0]
	page := console.Content{
		Headline: console.Words(console.Side(u.Debit)) + " " + u.External,
		Lead:     console.Link(ReconcilePath(v, u.Tenant), "All unmatched lines of "+console.BankAccountTitle(v.View, u.Tenant)),
	}
	then := ReconcilePath(v, u.Tenant)
	if next, found := nextLine(v, chosen, listed); found {
		then = ReconcilePath(v, u.Tenant, next)
		page.Lead = console.Dotted([]console.HTML{page.Lead, console.Link(then, "Next line")})
	}
	page.Blocks = workplace(v, chosen, then)
	if !isAsked(v, &u) && mayClear(v, u.Tenant) {
		page.Blocks = append(page.Blocks, companions(v, chosen, listed)...)
	}
	return page
}

// nextLine returns the line that follows the chosen ones in the list, and for which nobody has asked yet.
func nextLine(v *console.Visit, chosen, listed []payment.Unmatched) (id store.ID, found bool) {
	at := slices.Index(idsOf(listed), chosen[0].ID)
	for _, u := range listed[at+1:] {
		if !slices.Contains(idsOf(chosen), u.ID) && !isAsked(v, &u) {
			return u.ID, true
		}
	}
	return "", false
}

// companions offers the lines that can be matched with one transaction together with the chosen ones.
func companions(v *console.Visit, chosen, listed []payment.Unmatched) []console.Block {
	ids := idsOf(chosen)
	table := console.Table{Columns: []console.Column{console.Main("Unmatched line"), console.Amounts("Amount"), console.State("Action")}}
	for _, u := range listed {
		switch {
		case slices.Contains(ids, u.ID):
			table.Add(lineCell(v, &u), amountCell(&u), "Chosen")
		case goTogether(v, &chosen[0], &u) && !isAsked(v, &u):
			table.Add(lineCell(v, &u), amountCell(&u), console.Link(ReconcilePath(v, u.Tenant, append(slices.Clip(ids), u.ID)...), "Add"))
		}
	}
	if len(table.Rows) < 2 {
		return nil
	}
	return []console.Block{console.Fold{Summary: "Match several lines with one transaction", IsOpen: len(chosen) > 1, Blocks: []console.Block{table}}}
}

// workplace has the facts and the forms of the chosen lines, or the request that waits for them. The forms lead on to then.
func workplace(v *console.Visit, chosen []payment.Unmatched, then string) []console.Block {
	u := chosen[0]
	if w, waits := requestFor(v, &u); waits {
		return []console.Block{tasks.CardOf(v, &w)}
	}
	inQueue := console.Link(v.Console().Root()+"/waiting/"+string(u.ID), "Open it in the queue")
	if isAsked(v, &u) || u.Rail != payment.Bank {
		return []console.Block{console.Paragraph(console.Text("This line cannot be resolved here: a request for it is pending approval, or it does not come from a bank statement. %v", inQueue))}
	}
	rows, _ := strconv.Atoi(v.Param("rows")) // What is no number is the least.
	options := formOptions{rows: min(max(rows, 3), payment.MaxPieces-1), search: v.Param("q"), browse: true, others: chosen[1:]}
	card := lineHead(v, u)
	fillLine(v, u, &card, options)
	facts := []console.Block{difference(&lineForms{formOptions: options, u: u}, card.Acts), card.Facts}
	for _, finding := range card.Unusual {
		facts = append(facts, console.Notice{Tone: console.LookAt, Title: "Look at this first", Text: finding + "."})
	}
	if !mayClear(v, u.Tenant) || len(card.Acts) == 0 {
		return facts
	}
	search := []console.Field{{Name: "of", Type: "hidden", Value: u.Tenant}, {Name: "q", Label: "Find a transaction, payout or account", Value: options.search, Optional: true}}
	for _, line := range chosen {
		search = append(search, console.Field{Name: "line", Type: "hidden", Value: string(line.ID)})
	}
	for i := range card.Acts {
		card.Acts[i].Then = then
	}
	forms := slices.Concat(shortcut(card.Acts[0]), openLikeliest(v, card.Acts, ReconcilePath(v, u.Tenant)), []console.Block{v.Filter(search...)})
	if len(chosen) == 1 {
		forms = append(forms, console.Paragraph(console.Link(v.With("rows", strconv.Itoa(options.rows+3)), "More rows for a split")))
	}
	return []console.Block{console.Sides{Left: facts, Right: forms}}
}

// requestFor returns the console's pending request to resolve a line.
func requestFor(v *console.Visit, u *payment.Unmatched) (approval.Wish, bool) {
	if w, waits := clerk.Waiting(v.View, string(u.ID), v.Now()); waits {
		return w, true
	}
	w, _ := approval.Get(v.View, v.Console().Tenant(), v.BookingWish(u.Tenant, u.ID))
	return w, w.Act.Command == payment.ClearLine.Name || w.Act.Command == clerk.Do.Name
}

// shortcut offers one click for what a line names and equals.
func shortcut(match console.Ask) []console.Block {
	for _, tick := range match.Fields[0].Ticks {
		if tick.IsSure {
			match.Open = ""
			match.Button = "Accept the suggestion"
			match.Fields = nil
			match.Request.Body = maps.Clone(match.Request.Body)
			match.Request.Body["matches"] = []string{tick.Value}
			return []console.Block{console.Paragraph(tick.Label), console.Acts{match}}
		}
	}
	return nil
}

// openLikeliest shows the form for matching if it has a suggestion or a search has found something, and else the next one.
func openLikeliest(v *console.Visit, acts []console.Ask, back string) []console.Block {
	ticks, at := acts[0].Fields[0].Ticks, min(1, len(acts)-1)
	if slices.ContainsFunc(ticks, func(t console.Tick) bool { return t.On || v.Param("q") != "" }) {
		at = 0
	}
	return []console.Block{console.Acts(slices.Concat(acts[:at], acts[at+1:])), v.Confirm(acts[at], back)}
}

// difference compares the chosen lines with what is ticked. The script keeps it current, and without that a refusal names it.
func difference(f *lineForms, acts []console.Ask) console.Figures {
	rest := f.sum()
	for _, act := range acts {
		for _, tick := range act.Fields[0].Ticks {
			if tick.On {
				rest -= ledger.Amount(tick.Units)
			}
		}
	}
	currency := f.u.Currency
	output := console.Text(`<output data-units="%v" data-decimals="%v" data-currency="%v">%v</output>`, int64(f.sum()), money.Decimals(currency), currency, console.Sum(rest, currency))
	return console.Figures{console.F(console.Count(len(f.others)+1, "line", "lines"), console.Change(f.sum(), currency)), console.F("Not matched", output)}
}
