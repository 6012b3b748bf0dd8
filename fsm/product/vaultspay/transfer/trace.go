package transfer

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/ledgerchain"
	"coffer/store"
)

func init() { payment.AddRecordLookup(paymentOfEntry) }

// paymentOfEntry is VaultsPay's payment.RecordLookup.
func paymentOfEntry(r store.Reader, tenant string, f *ledger.Fact) (carrier payment.Payment, external string) {
	if f.Module != identity.VaultsPay {
		return payment.Payment{}, ""
	}
	digits, _ := ledgerchain.Member(f.Private, "transaction")
	number, _ := ledgerchain.ParseInt(digits)
	carrier, isCarried := payment.OfRecord(r, tenant, uint64(number))
	if isCarried {
		return carrier, ""
	}
	t, _ := account.TransactionOf(r, tenant, uint64(number))
	return payment.Payment{Platform: identity.VaultsPay}, t.Reference
}
