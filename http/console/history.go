package console

import (
	"net/url"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// history lists the newest movements of a customer, or of one wallet.
func (v *Visit) history(tenant string, holder store.ID, most int) Table {
	return v.historyAfter(tenant, holder, nil, most)
}

// historyAfter goes on behind a cursor. Behind that of another history there is nothing.
func (v *Visit) historyAfter(tenant string, holder store.ID, after store.Cursor, most int) Table {
	table := Table{Columns: []Column{Main("What"), State("When"), Amounts("Change")}, Empty: "No money has moved yet."}
	history, filter, of := ledger.HistoryOfOwner(v.View, holder), "customer", identity.TenantOf(v.View, holder)
	if account, ok := ledger.Get(v.View, holder); ok {
		history, filter, of = ledger.HistoryOf(v.View, holder), "wallet", account.Tenant
	}
	if of != tenant || !v.Sees(tenant) {
		return table
	}
	movements, next, err := history.Page(after, most, func(*ledger.Movement) bool { return true })
	if err != nil {
		table.Empty = "This history has no such page."
	}
	for _, m := range movements {
		f := ledger.FactAt(v.View, m.Height-1)
		table.Add(v.entryLine(&f), v.Time(m.At), Change(m.Net, m.Currency))
	}
	if next != nil {
		table.Older = Path("transactions") + "?" + url.Values{filter: {string(holder)}, "after": {next.String()}}.Encode()
	}
	return table
}
