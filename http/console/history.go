package console

import (
	"net/url"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// history lists the newest movements of a customer, or of one wallet.
func (v *Visit) history(tenant string, holder store.ID, most int) []Block {
	table, unreadable := v.historyAfter(tenant, holder, nil, most)
	return table.UpToArchive(unreadable)
}

// historyAfter goes on behind a cursor. Behind that of another history there is nothing. The error
// says that the table ends early, at an archive file that cannot be read.
func (v *Visit) historyAfter(tenant string, holder store.ID, after store.Cursor, most int) (table Table, unreadable error) {
	table = Table{Columns: []Column{Main("What"), State("When"), Amounts("Change")}, Empty: "No money has moved yet."}
	history, filter, of := ledger.HistoryOfOwner(v.View, holder), "customer", identity.TenantOf(v.View, holder)
	if account, ok := ledger.Get(v.View, holder); ok {
		history, filter, of = ledger.HistoryOf(v.View, holder), "wallet", account.Tenant
	}
	if of != tenant || !v.Sees(tenant) {
		return table, nil
	}
	movements, next, err := history.Page(after, most, func(*ledger.Movement) bool { return true })
	if LacksArchive(err) {
		unreadable = err
	} else if err != nil {
		table.Empty = "This page of the history does not exist. Go back to the first page."
	}
	for _, m := range movements {
		f := ledger.FactAt(v.View, m.Height-1)
		table.Add(v.EntryLine(&f), v.Time(m.At), Change(m.Net, m.Currency))
	}
	if next != nil {
		table.Older = Path("transactions") + "?" + url.Values{filter: {string(holder)}, "after": {next.String()}}.Encode()
	}
	return table, unreadable
}
