package funds

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

func init() { payment.AddRecordLookup(paymentOfEntry) }

// paymentOfEntry is VirtuOZ's payment.RecordLookup. A reversal leads to the payment of the transaction that it reverses.
func paymentOfEntry(r store.Reader, tenant string, f *ledger.Fact) (carrier payment.Payment, external string) {
	if tenant != identity.VirtuOZ {
		return payment.Payment{}, ""
	}
	t, _ := transactions.Get(r, store.ID(f.PrivateText(transactionID)))
	if t.Type == Reversal && t.External != "" {
		return payment.Payment{Tenant: tenant}, t.External
	}
	if t.Type == Reversal {
		t, _ = transactions.Get(r, t.Reference.ID)
	}
	return t.carrier(r), ""
}
