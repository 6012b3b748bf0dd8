package staff

import (
	"cmp"
	"iter"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/custody"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/http/console"
	"coffer/store"
)

func showChains(v *console.Visit) (console.Content, error) {
	readRetained(v)
	silent, configured := custody.Silent(v.View, v.Now())
	page := console.Content{
		Headline: "The blockchain scanner is reporting", Lead: "Coffer learns of deposits and confirmations only from the scanner’s reports.",
		Blocks: []console.Block{networkTable(v, silent), console.Titled("Deposits", depositTable(v))},
	}
	if table, restored := branchTable(v); restored {
		page.Blocks = append(page.Blocks, console.Titled("Deposit addresses issued since a backup was restored", table))
	}
	switch {
	case configured == 0:
		page.Headline = "No blockchain network has an extended public key (xpub) to derive deposit addresses from"
	case len(silent) > 0:
		page.Headline, page.Lead = "The blockchain scanner is not reporting on "+strings.Join(silent, ", "), "Until the scanner reports again, no deposit is credited and no withdrawal is confirmed there. Check that the scanner is running."
	}
	return page, nil
}

func networkTable(v *console.Visit, silent []string) console.Table {
	table := console.Table{Columns: []console.Column{
		{Head: "Network", Class: "what"}, console.Free("Scanner"), console.State("Last report"), console.Numeric("Block"), console.Numeric("Addresses"),
	}}
	for _, n := range asset.Networks {
		w, scanner, block := custody.WatchOf(v.View, n.Name), console.HTML("Reporting"), ""
		switch {
		case n.Key.Of(v.View) == "":
			scanner = console.Quiet(n.Key.Name + " is not set")
		case slices.Contains(silent, n.Name):
			scanner = console.Fail("Silent")
		}
		if w.Height > 0 {
			block = console.Number(w.Height)
		}
		table.Add(console.Words(n.Name), scanner, cmp.Or(v.Time(w.HeardAt), "Never"), block, console.Number(w.Count()))
	}
	return table
}

// branchTable tells an operator where a wallet finds the coins that are not on branch 0.
func branchTable(v *console.Visit) (table console.Table, restored bool) {
	table.Columns = []console.Column{{Head: "Network", Class: "what"}, console.Free("Path under the account key"), console.Numeric("Addresses")}
	for _, n := range asset.Networks {
		for _, b := range custody.WatchOf(v.View, n.Name).Branches {
			table.Add(console.Words(n.Name), "/"+strconv.FormatUint(uint64(b.Number), 10)+"/*", console.Number(int64(b.NextIndex)))
			restored = true
		}
	}
	return table, restored
}

func depositTable(v *console.Visit) console.Table {
	deposits, older := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, custody.Deposit] {
		return custody.Deposits(v.View, after)
	})
	table := console.Table{Empty: "No deposit has been reported.", Older: older, Columns: []console.Column{
		console.Main("What"), console.Free("Customer"), console.Free("On the chain"), console.State("Status"), console.State("Seen"), console.Amounts("Amount"),
	}}
	for _, d := range deposits {
		what := console.Text("%v on %v", d.Asset, d.Network)
		if d.Transaction != "" {
			what = console.Link(path("transactions", d.Transaction), what)
		}
		table.Add(what, cmp.Or(person(v, d.User), "Nobody"), console.Hash(d.TxID), depositState(v.View, &d), v.Time(d.CreatedAt), console.Amount(d.Amount, d.Asset))
	}
	return table
}

func depositState(r store.Reader, d *custody.Deposit) console.HTML {
	switch d.Status() {
	case custody.Incoming:
		n, _ := custody.NetworkAt(r, d.Network)
		return console.Text("%v confirmations", depth(d.Confirmations, n.Confirmations))
	case custody.Gone:
		return console.Look("No longer on the blockchain")
	}
	return state(d.Status())
}

// depth is a count of confirmations, and until it is final how many that takes.
func depth(confirmations, final int64) string {
	if confirmations < final {
		return console.Number(confirmations) + " of " + console.Number(final)
	}
	return console.Number(confirmations)
}
