package books

import (
	"iter"
	"math/big"
	"net/url"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/console"
	"coffer/store"
)

// maxInBranch bounds the accounts that are added up for one row of the tree.
const maxInBranch = 1000

// treeRow is one account, or a branch: all accounts whose names share the next segment.
type treeRow struct {
	name     string // that of a branch ends with a colon
	accounts int    // at most maxInBranch + 1
	sums     []treeSum
}

// treeSum is the balance of the accounts of one type and currency.
type treeSum struct {
	first   ledger.Account
	balance *big.Int
}

// showAccounts answers: which accounts are there below a prefix, and what is on them?
func showAccounts(v ledgerVisit) (console.Content, error) {
	prefix := v.Param("prefix")
	if a, found := ledger.Named(v.View, v.books.Name, prefix); found {
		return console.Content{Redirect: v.StatementPath(&a)}, nil
	}
	content := console.Content{Headline: "Accounts of " + v.books.Name, Lead: "Balances are positive on the account’s normal side: debit for assets and expenses, credit for the other types."}
	find := console.Field{Name: "prefix", Label: "Name of an account", Value: prefix, Optional: true}
	if !v.books.BuiltIn() {
		find.Label = "Name of an account, or its beginning"
	}
	table := console.Table{
		Columns: []console.Column{console.Main("Name"), console.State("Type"), console.Amounts("Balance")},
		Empty:   "This ledger has no account yet.",
	}
	if prefix != "" {
		content.Lead = v.trail(prefix)
		table.Empty = "No account has such a name."
	}
	var rows []treeRow
	rows, table.Next = console.Paged(v.Visit, func(after store.Cursor) iter.Seq2[store.Cursor, treeRow] { return v.tree(prefix, after) })
	for _, row := range rows {
		v.addTreeRow(&table, row)
	}
	content.Blocks = []console.Block{v.Filter(find), table}
	return content, nil
}

func (v ledgerVisit) branchPath(prefix string) string {
	return console.Path("ledgers", v.books.Name) + "?" + url.Values{"prefix": {prefix}}.Encode()
}

// trail is a name with a link to the ledger and to each branch above it.
func (v ledgerVisit) trail(name string) console.HTML {
	trail, prefix := v.link(), ""
	segments := strings.Split(strings.TrimSuffix(name, ":"), ":")
	for i, segment := range segments {
		prefix += segment + ":"
		if i == len(segments)-1 || i > 0 && v.books.BuiltIn() {
			trail += console.Text(" / %v", segment)
		} else {
			trail += console.Text(" / %v", console.Link(v.branchPath(prefix), segment))
		}
	}
	return trail
}

// tree iterates over the rows directly below a prefix. It jumps over the rest of a large branch, so a page
// costs the same however many accounts the ledger has.
func (v ledgerVisit) tree(prefix string, after store.Cursor) iter.Seq2[store.Cursor, treeRow] {
	return func(yield func(store.Cursor, treeRow) bool) {
		for {
			var row treeRow
			for at, a := range ledger.Accounts(v.View, v.books.Name, prefix, after) {
				name, past := v.rowOf(prefix, at, &a)
				if row.accounts > maxInBranch || row.accounts > 0 && name != row.name {
					break
				}
				row.name = name
				after = past
				row.add(&a)
			}
			if row.accounts == 0 || !yield(after, row) {
				return
			}
		}
	}
}

// rowOf returns the name of the row that an account at a cursor belongs to, and the cursor behind that row.
func (v ledgerVisit) rowOf(prefix string, at store.Cursor, a *ledger.Account) (string, store.Cursor) {
	const last = 0xff // No text has this byte.
	name := ledger.NameOf(v.View, a.ID)
	segment, _, deeper := strings.Cut(strings.TrimPrefix(name, prefix), ":")
	switch branch := prefix + segment + ":"; {
	case !deeper || v.books.BuiltIn() && prefix != "":
		return name, slices.Clone(at)
	default:
		return branch, append(store.Cursor(branch), last)
	}
}

func (row *treeRow) add(a *ledger.Account) {
	i := slices.IndexFunc(row.sums, func(s treeSum) bool { return s.first.Kind == a.Kind && s.first.Currency == a.Currency })
	if i < 0 {
		i = len(row.sums)
		row.sums = append(row.sums, treeSum{*a, new(big.Int)})
	}
	addUp(row.sums[i].balance, a.Signed(a.Balance()))
	row.accounts++
}

func (v ledgerVisit) addTreeRow(table *console.Table, row treeRow) {
	first := &row.sums[0].first
	path, about := v.branchPath(row.name), console.Count(row.accounts, "account", "accounts")
	switch {
	case row.accounts > maxInBranch:
		table.Add(
			console.Text("%v %v", console.Link(path, row.name), console.Quiet("More than "+console.Number(maxInBranch)+" accounts")),
			"", console.Quiet("Not added up"),
		)
		return
	case !strings.HasSuffix(row.name, ":"):
		path = v.StatementPath(first)
		about = aboutAccount(v.Visit, first)
	}
	kind, balances := console.Words(book.KindNames[first.Kind]), console.HTML("")
	mixed := slices.ContainsFunc(row.sums, func(s treeSum) bool { return s.first.Kind != first.Kind })
	for _, s := range row.sums {
		amount := console.AmountOn(v.View, &s.first, s.balance)
		if mixed {
			kind = "Several types"
			amount = console.Text("%v %v", console.Quiet(console.Words(book.KindNames[s.first.Kind])), amount)
		}
		balances += console.Text("<div>%v</div>", amount)
	}
	table.Add(console.Text("%v %v", console.Link(path, row.name), console.Quiet(about)), kind, balances)
}
