package payment_test

import (
	"testing"

	"coffer/fsm/payment"
)

func TestTheMessagePrefixesOfReleasedFilesStay(t *testing.T) {
	released := map[string]string{"aevion": "AEVION", "qash": "QASH", "vaultspay": "VAULTSPA", "virtuoz": "VIRTUOZ"}
	for tenant, want := range released {
		if got := payment.MessagePrefix(tenant); got != want {
			t.Errorf("the files of %s begin with %s, want %s", tenant, got, want)
		}
	}
}
