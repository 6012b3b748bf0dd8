package staff

import (
	"coffer/fsm/custody/hotwallet"
	"coffer/fsm/custody/treasury"
	"coffer/http/console"
	"coffer/store"
)

func listPages() []console.Page {
	return []console.Page{
		{Path: "/pending", Title: "Pending", Menu: console.Money, Roles: members, Show: showPending},
		{Path: "/transactions", Title: "Transactions", Menu: console.Money, Roles: members, Show: showTransactions},
	}
}

func visible(v *console.Visit, customer store.ID, status hotwallet.Status) hotwallet.Filter {
	f := treasury.Visible(v.View, v.Actor(), customer)
	f.Status = status
	return f
}

func transactionTable(v *console.Visit, f hotwallet.Filter) (table console.Table, total int) {
	page, total := hotwallet.List(v.View, f, skipped(v), console.PageRows)
	table = console.Table{
		Columns: []console.Column{console.Main("What"), console.Free("Customer"), console.Free("Progress"), console.State("Since"), console.Amounts("Amount")},
		Empty:   "There is no such transaction.", Older: older(v, total),
	}
	for _, t := range page {
		c := treasury.CustomerOf(v.View, t)
		what := console.Text("%v %v", console.Link(path("transactions", t.ID), kinds[t.Kind]), console.Quiet(t.User))
		table.Add(what, c.Profile.Name, standing(v, c, t), v.Time(t.CreatedAt), sum(c, t.Amount))
	}
	return table, total
}

func showPending(v *console.Visit) (console.Content, error) {
	table, total := transactionTable(v, visible(v, "", hotwallet.Pending))
	if total == 0 {
		return console.Content{Headline: "Nothing is on its way", Lead: "What waits for the chain appears here, with the reason.", Live: live}, nil
	}
	return console.Content{
		Headline: console.Count(total, "transaction is on its way", "transactions are on their way"),
		Lead:     "What no block takes gets a higher fee by itself. Open a payout to speed it up or cancel it.", Blocks: []console.Block{table}, Live: live,
	}, nil
}

func showTransactions(v *console.Visit) (console.Content, error) {
	f, choices := visible(v, "", ""), []console.Choice{{Label: "Any"}}
	for _, s := range []hotwallet.Status{hotwallet.Waiting, hotwallet.Pending, hotwallet.Completed, hotwallet.Rejected, hotwallet.Cancelled} {
		if choices = append(choices, console.Choice{Value: string(s), Label: console.Words(s)}); string(s) == v.Param("status") {
			f.Status = s
		}
	}
	f.User = v.Param("user")
	table, total := transactionTable(v, f)
	return console.Content{Headline: console.Count(total, "transaction", "transactions"), Blocks: []console.Block{
		console.Form{Path: path("transactions"), Get: true, Button: "Show", Fields: []console.Field{
			{Name: "status", Label: "Status", Choices: choices, Value: string(f.Status), Optional: true},
			{Name: "user", Label: "User", Value: f.User, Optional: true},
		}},
		table,
	}}, nil
}
