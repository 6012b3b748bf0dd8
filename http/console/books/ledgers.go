package books

import (
	"iter"
	"maps"
	"slices"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/console"
	"coffer/store"
)

// ledgerVisit is a visit to one ledger that the reader sees.
type ledgerVisit struct {
	*console.Visit
	books book.Ledger
}

// inLedger makes a page about the ledger in its path. It answers only once that ledger can be read.
func inLedger(show func(ledgerVisit) (console.Content, error)) func(*console.Visit) (console.Content, error) {
	return func(v *console.Visit) (console.Content, error) {
		l, found := book.Find(v.View, v.Param("ledger"))
		switch {
		case !found || !v.SeesBooks(l.Name):
			return console.Content{}, console.ErrNotFound
		case !l.Ready(v.View):
			return beingIndexed(), nil
		}
		return show(ledgerVisit{v, l})
	}
}

func beingIndexed() console.Content {
	return console.Content{Headline: "History is being indexed", Live: 5 * time.Second, Lead: console.Text(
		"This page is available once Coffer has indexed the existing entries, which it does once after a software upgrade. Payments continue meanwhile, and are listed under %v.", console.Link(console.Path("transactions"), "transactions"))}
}

func showLedgers(v *console.Visit) (console.Content, error) {
	if !ledger.Ready(v.View) {
		return beingIndexed(), nil
	}
	table := console.Table{
		Columns: []console.Column{console.Main("Ledger"), console.Free("Kept by"), console.Free("Time zone"), console.State("Created")},
		Empty:   "There is no ledger yet that your role can see.",
	}
	var tenants []identity.Tenant
	tenants, table.Next = console.Paged(v, seenLedgers(v))
	for _, t := range tenants {
		l, _ := book.Find(v.View, string(t.ID))
		name, keeper := console.Link(console.Path("ledgers", l.Name), l.Name), "Ledger API"
		if l.BuiltIn() {
			name = console.Text("%v %v", name, console.Quiet(t.Name))
			keeper = v.TenantLabel(l.API) + ", built in"
		}
		table.Add(name, keeper, l.Zone, v.Time(t.CreatedAt))
	}
	return console.Content{
		Headline: "Ledgers", Blocks: []console.Block{table},
		Lead: console.Text("Each ledger is a separate set of books. An operator adds a ledger with %v.", console.Mono("coffer ledger create NAME")),
	}, nil
}

// seenLedgers is ledgersAfter as a scan for console.Paged.
func seenLedgers(v *console.Visit) func(store.Cursor) iter.Seq2[store.Cursor, identity.Tenant] {
	return func(after store.Cursor) iter.Seq2[store.Cursor, identity.Tenant] { return ledgersAfter(v, after) }
}

// ledgersAfter iterates over the tenants whose ledgers the reader sees, the created ones first. A cursor is
// the number of a platform, followed by a place among its partners.
func ledgersAfter(v *console.Visit, after store.Cursor) iter.Seq2[store.Cursor, identity.Tenant] {
	return func(yield func(store.Cursor, identity.Tenant) bool) {
		for i, platform := range []string{book.Platform, identity.AEVION, identity.Qash, identity.VaultsPay, identity.VirtuOZ, identity.MyPayVerse} {
			start, within := store.Cursor{byte(i)}, store.Cursor(nil)
			switch {
			case !v.SeesBooks(platform) || len(after) > 0 && start[0] < after[0]:
				continue
			case len(after) > 0 && start[0] == after[0]:
				within = after[1:]
			case platform != book.Platform && platform != identity.MyPayVerse && !yield(start, identity.Tenant{ID: store.ID(platform)}):
				return
			}
			for at, t := range identity.Partners(v.View, platform, within) {
				if !yield(slices.Concat(start, at), t) {
					return
				}
			}
		}
	}
}

// link leads to the top of the ledger's tree of accounts.
func (v ledgerVisit) link() console.HTML {
	return console.Link(console.Path("ledgers", v.books.Name), v.books.Name)
}

// metadataBlocks is a section with the pairs by key, or nothing.
func metadataBlocks(t console.BookTexts) []console.Block {
	table := console.Table{Columns: []console.Column{console.Main("Key"), console.Free("Value")}}
	for _, key := range slices.Sorted(maps.Keys(t.Metadata)) {
		table.Add(key, t.Metadata[key])
	}
	if table.Rows == nil {
		return nil
	}
	return []console.Block{console.Titled("Metadata", table)}
}
