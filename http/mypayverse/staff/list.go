package staff

import (
	"cmp"
	"encoding/hex"
	"iter"
	"strconv"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/console"
	"coffer/store"
)

func listPages() []console.Page {
	return []console.Page{
		{Path: "/pending", Title: "Pending", Menu: console.Money, Roles: members, Show: showPending},
		{Path: "/transactions", Title: "Transactions", Menu: console.Money, Roles: members, Show: showTransactions},
		console.ExportPage(members, transactionList),
	}
}

func visible(v *console.Visit, customer store.ID, status hotwallet.Status) hotwallet.Filter {
	f := treasury.Visible(v.View, v.Actor(), customer)
	f.Status = status
	return f
}

func transactionTable(v *console.Visit, f hotwallet.Filter) (table console.Table, total int) {
	page, total := hotwallet.List(v.View, f, skipped(v), console.PageRows)
	return tableOf(v, page, older(v, total)), total
}

func tableOf(v *console.Visit, page []hotwallet.Transaction, older string) console.Table {
	table := console.Table{
		Columns: []console.Column{console.Main("What"), console.Free("Customer"), console.Free("Progress"), console.State("Since"), console.Amounts("Amount")},
		Empty:   "No transactions were found.", Older: older,
	}
	for _, t := range page {
		c := treasury.CustomerOf(v.View, t)
		what := console.Text("%v %v", console.Link(path("transactions", t.ID), kinds[t.Kind]), console.Quiet(t.User))
		table.Add(what, c.Profile.Name, standing(v, c, t), v.Time(t.CreatedAt), sum(c, t.Amount))
	}
	return table
}

func showPending(v *console.Visit) (console.Content, error) {
	table, total := transactionTable(v, visible(v, "", hotwallet.Pending))
	if total == 0 {
		return console.Content{Headline: "No transactions are pending", Lead: "Transactions that the blockchain has not confirmed yet appear here, with the reason.", Live: live}, nil
	}
	return console.Content{
		Headline: console.Count(total, "transaction is pending", "transactions are pending"),
		Lead:     "If a transaction is not mined, its network fee is raised automatically. Open a payout to speed it up or cancel it.", Blocks: []console.Block{table}, Live: live,
	}, nil
}

func showTransactions(v *console.Visit) (console.Content, error) {
	if _, err := strconv.Atoi(v.Param("from")); err != nil {
		return transactionList(v).Show(v)
	}
	// Older links have in "from" how many rows to skip.
	query, f := v.Request.URL.Query(), visible(v, "", hotwallet.Status(v.Param("status")))
	query.Del("from")
	f.User = v.Param("user")
	if before, _ := hotwallet.List(v.View, f, skipped(v)-1, min(skipped(v), 1)); len(before) > 0 {
		query.Set("after", hex.EncodeToString(before[0].Cursor()))
	}
	return console.Content{Redirect: path("transactions") + "?" + query.Encode()}, nil
}

func transactionList(v *console.Visit) console.List[hotwallet.Transaction] {
	customers := map[string]treasury.Customer{}
	valueOf := func(t *hotwallet.Transaction) console.Value {
		if _, known := customers[t.Customer]; !known {
			customers[t.Customer] = treasury.CustomerOf(v.View, *t)
		}
		c := customers[t.Customer]
		return console.Value{Decimal: string(c.Tokens(t.Amount)), Currency: cmp.Or(c.Custody.Chain.Symbol, "tokens")}
	}
	l := console.List[hotwallet.Transaction]{
		Cursor: "after", Fields: []console.Field{{Name: "user", Label: "User", Value: v.Param("user"), Optional: true}},
		Fits: func(s *console.Selection, t hotwallet.Transaction) bool { return s.Admits(valueOf(&t)) },
	}
	for _, s := range []hotwallet.Status{hotwallet.Waiting, hotwallet.Pending, hotwallet.Completed, hotwallet.Rejected, hotwallet.Cancelled} {
		l.Statuses = append(l.Statuses, console.Choice{Value: string(s), Label: console.Words(s)})
	}
	l.Rows = func(s *console.Selection, after string) iter.Seq2[string, hotwallet.Transaction] {
		return console.Behind(after, func(after store.Cursor) iter.Seq2[store.Cursor, hotwallet.Transaction] {
			return func(yield func(store.Cursor, hotwallet.Transaction) bool) {
				hotwallet.Newest(v.View, selected(v, s), after)(func(t hotwallet.Transaction) bool { return yield(t.Cursor(), t) })
			}
		})
	}
	l.Record = func(t hotwallet.Transaction) console.Record {
		values := []console.Value{valueOf(&t)}
		return console.Record{
			Path: path("transactions", t.ID), ID: string(t.ID), At: t.CreatedAt, API: identity.MyPayVerse, Ledger: t.Customer, Type: kinds[t.Kind],
			Status: strings.ToLower(string(t.Status())), Values: values, Reference: t.Hash,
			Description: strings.TrimSuffix(customers[t.Customer].Profile.Name+": "+t.User, ": "),
		}
	}
	l.Page = func(s *console.Selection, rows []hotwallet.Transaction, older string) console.Content {
		total, where := len(rows), ""
		if !s.Priced() && s.Since == 0 && s.Until == 0 {
			_, total = hotwallet.List(v.View, selected(v, s), 0, 0)
		} else if older != "" || v.Param("after") != "" {
			where = " on this page"
		}
		return console.Content{Headline: console.Count(total, "transaction", "transactions") + where, Blocks: []console.Block{tableOf(v, rows, older)}}
	}
	return l
}

// selected is the part of a selection that indexes serve.
func selected(v *console.Visit, s *console.Selection) hotwallet.Filter {
	f := visible(v, "", hotwallet.Status(s.Status))
	f.User, f.From, f.To = v.Param("user"), s.Since, s.Until
	return f
}
