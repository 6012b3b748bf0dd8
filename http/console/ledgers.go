package console

import (
	"encoding/json"
	"iter"
	"maps"
	"slices"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

func (c *Console) ledgerPages() []Page {
	return []Page{
		{Path: "/ledgers", Title: "Ledgers and accounts", Menu: Money, Roles: c.bookReaders(), Show: showLedgers},
		{Path: "/ledgers/{ledger}", Title: "Accounts", Under: "/ledgers", Roles: c.bookReaders(), Show: inLedger(showAccounts)},
		{Path: "/ledgers/{ledger}/accounts/{account}", Title: "Account", Under: "/ledgers", Roles: c.bookReaders(), Show: inLedger(showAccount)},
		{Path: "/ledgers/{ledger}/holds", Title: "Holds", Under: "/ledgers", Roles: c.bookReaders(), Show: inLedger(showHolds)},
	}
}

// ledgerVisit is a visit to one ledger that the reader sees.
type ledgerVisit struct {
	*Visit
	books book.Ledger
}

// inLedger makes a page about the ledger in its path. It answers only once that ledger can be read.
func inLedger(show func(ledgerVisit) (Content, error)) func(*Visit) (Content, error) {
	return func(v *Visit) (Content, error) {
		l, found := book.Find(v.View, v.Param("ledger"))
		switch {
		case !found || !v.SeesBooks(l.Name):
			return Content{}, ErrNotFound
		case !l.Ready(v.View):
			return beingIndexed(), nil
		}
		return show(ledgerVisit{v, l})
	}
}

func beingIndexed() Content {
	return Content{Headline: "History is being indexed", Live: 5 * time.Second, Lead: Text(
		"This happens once, after an upgrade is finalized. Payments go on meanwhile, and are among the %v.", Link(Path("transactions"), "transactions"))}
}

func showLedgers(v *Visit) (Content, error) {
	if !ledger.Ready(v.View) {
		return beingIndexed(), nil
	}
	table := Table{Columns: []Column{Main("Ledger"), Free("Kept by"), Free("Time zone"), State("Created")}, Empty: "Your role sees no ledger yet."}
	var tenants []identity.Tenant
	tenants, table.Next = Paged(v, v.seenLedgers)
	for _, t := range tenants {
		l, _ := book.Find(v.View, string(t.ID))
		name, keeper := Link(Path("ledgers", l.Name), l.Name), "Ledger API"
		if l.BuiltIn() {
			name, keeper = Text("%v %v", name, Quiet(t.Name)), v.tenantLabel(l.API)+", built in"
		}
		table.Add(name, keeper, l.Zone, v.Time(t.CreatedAt))
	}
	return Content{
		Headline: "Ledgers", Blocks: []Block{table},
		Lead: Text("Each is one closed set of books. An operator adds one with %v.", Mono("coffer ledger create NAME")),
	}, nil
}

// seenLedgers visits the tenants whose ledgers the reader sees, the created ones first. A cursor is
// the number of a platform, followed by a place among its partners.
func (v *Visit) seenLedgers(after store.Cursor) iter.Seq2[store.Cursor, identity.Tenant] {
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
func (v ledgerVisit) link() HTML { return Link(Path("ledgers", v.books.Name), v.books.Name) }

// amountOn is Amount in the currency of an account, which may be its ledger's own.
func amountOn[U Units](r store.Reader, a *ledger.Account, units U) HTML {
	decimals, _ := book.Decimals(r, a.Tenant, a.Currency)
	return amountWith(units, a.Currency, decimals)
}

// changeOn is Change in the currency of an account.
func changeOn(r store.Reader, a *ledger.Account, units ledger.Amount) HTML {
	if units > 0 {
		return "+" + amountOn(r, a, units)
	}
	return amountOn(r, a, units)
}

// bookTexts are what a client of a ledger has written about an account or a transaction.
type bookTexts struct {
	Description string            `json:"description"`
	Metadata    map[string]string `json:"metadata"`
}

// texts decrypts them. They are empty where none were given, and once they are erased.
func (v *Visit) texts(sealed string) (t bookTexts) {
	if json.Unmarshal([]byte(v.People.Text(sealed)), &t) != nil {
		return bookTexts{}
	}
	return t
}

// metadataBlocks is a section with the pairs by key, or nothing.
func (t bookTexts) metadataBlocks() []Block {
	table := Table{Columns: []Column{Main("Key"), Free("Value")}}
	for _, key := range slices.Sorted(maps.Keys(t.Metadata)) {
		table.Add(key, t.Metadata[key])
	}
	if table.Rows == nil {
		return nil
	}
	return []Block{Titled("Metadata", table)}
}
