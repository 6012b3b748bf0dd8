package transfer

import (
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

// ByReference returns the transactions of an app that have a reference. A transfer, a funding and
// an entry of the bank may each have the same.
func ByReference(r store.Reader, tenant, text string) (found []account.Transaction) {
	sent, _ := orders.Find(r, tenant, text)
	funded, _ := fundings.Find(r, tenant, text)
	first, _ := bankReferences.Find(r, tenant, text)
	entry, _ := EntryOf(r, tenant, first.Number)
	for _, id := range [...]string{sent.UUID, funded.UUID, entry.Report.Transaction} {
		if t, ok := account.FindTransaction(r, tenant, id); ok {
			found = append(found, t)
		}
	}
	return found
}
