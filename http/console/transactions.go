package console

import (
	"math"
	"strconv"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

func (c *Console) moneyPages() []Page {
	return []Page{
		{Path: "/transactions", Title: "Transactions", Menu: Money, Roles: c.bookReaders(), Show: showTransactions},
		{Path: "/ledger/{height}", Title: "Ledger entry", Under: "/transactions", Roles: c.bookReaders(), Show: showEntry},
		{Path: "/ledger/{height}/proof", Roles: c.bookReaders(), Serve: serveProof},
		{Path: "/supply", Title: "Reconciliation", Menu: Money, Roles: c.staff(), Show: showSupply},
	}
}

func showTransactions(v *Visit) (Content, error) {
	if id := store.ID(v.Param("wallet")); id != "" {
		a, _ := ledger.Get(v.View, id)
		if (ledger.IsOwn(a.ID) || v.onlyBooks(a.Tenant)) && v.SeesBooks(a.Tenant) {
			return Content{Redirect: v.statementPath(&a)}, nil
		}
		lead := Text("%v, newest first.", Mono(id))
		if a.Owner != "" {
			lead = Text("%v of %v, newest first.", Mono(id), v.Person(a.Tenant, a.Owner))
		}
		content, err := v.withHistory(a.Tenant, id, Content{Headline: v.accountName(id) + " holds " + Sum(a.Balance(), a.Currency), Lead: lead})
		content.Blocks = append(content.Blocks, v.walletFiles(&a)...)
		return content, err
	}
	if id := store.ID(v.Param("customer")); id != "" {
		tenant := identity.TenantOf(v.View, id)
		return v.withHistory(tenant, id, Content{Headline: "Transactions of " + v.Name(tenant, id), Lead: Text("All wallets of %v, newest first.", v.Person(tenant, id))})
	}
	entries, older := v.newestEntries(func(f *ledger.Fact) bool { return len(f.Legs) > 0 })
	table := v.entryTable(entries, "No money has moved in this part of the ledger.")
	table.Older = older
	content := Content{Headline: "The latest transactions", Lead: "Newest first.", Blocks: []Block{
		v.Filter(Field{Name: "day", Label: "Up to the day", Type: "date", Value: v.Param("day"), Optional: true}),
		table,
	}}
	if v.Reads(v.console.staff()...) {
		content.Lead += " The search finds one by its id, hash or reference."
	}
	if v.belowHeight() <= ledger.Size(v.View) {
		content.Headline = "Earlier transactions"
	}
	return content, nil
}

func (v *Visit) withHistory(tenant string, holder store.ID, content Content) (Content, error) {
	after, err := store.ParseCursor(v.Param("after"))
	if err != nil || !v.Sees(tenant) {
		return Content{}, ErrNotFound
	}
	content.Blocks = []Block{v.historyAfter(tenant, holder, after, PageRows)}
	return content, nil
}

// belowHeight is where the reader wants a walk down the chain to begin.
func (v *Visit) belowHeight() uint64 {
	if height, err := strconv.ParseUint(v.Param("below"), 10, 64); err == nil {
		return max(height, 1)
	}
	if day, err := time.ParseInLocation(time.DateOnly, v.Param("day"), v.zone); err == nil {
		return ledger.HeightAfter(v.View, store.TimeOf(day.AddDate(0, 0, 1))-1)
	}
	return math.MaxUint64
}

// mostExamined bounds the entries that one page looks at.
const mostExamined = 2000

// newestEntries returns a page of the entries that fit and that the reader sees, and the
// address of the next. A page may be empty and still have one.
func (v *Visit) newestEntries(fits func(*ledger.Fact) bool) (entries []ledger.Fact, older string) {
	examined := 0
	for f := range ledger.Entries(v.View, v.belowHeight(), func(*ledgerchain.Entry) bool { return true }) {
		if len(entries) == PageRows || examined == mostExamined {
			return entries, v.With("below", strconv.FormatUint(f.Entry.Index+2, 10))
		}
		if examined++; fits(f) && v.seesEntry(f) {
			entries = append(entries, *f)
		}
	}
	return entries, ""
}

func (v *Visit) entryTable(entries []ledger.Fact, empty string) Table {
	table := Table{Columns: []Column{Main("What"), State("When"), Numeric("Entry"), Amounts("Amount")}, Empty: empty}
	for _, f := range entries {
		var amount HTML
		if ofCreatedLedger(&f) {
			amount = v.bookAmounts(&f)
		} else if len(f.Legs) > 0 {
			amount = Amount(f.Amount, f.Currency)
		}
		table.Add(v.entryLine(&f), v.Time(store.Time(f.Entry.Time)), Quiet(Number(f.Entry.Index+1)), amount)
	}
	return table
}
