package payment

import (
	"reflect"
	"testing"
)

func TestEveryPlatformFillsEachColumn(t *testing.T) {
	for _, p := range banks {
		for column, value := range reflect.ValueOf(p).Fields() {
			if value.IsZero() {
				t.Errorf("the row of %s in banks leaves %s empty", p.tenant, column.Name)
			}
		}
	}
}

func TestOnlyPlatformsWhosePayeesArePartnersHaveSettlementCurrencies(t *testing.T) {
	for _, p := range banks {
		if hasCurrencies := len(p.currencies) > 0; hasCurrencies != (p.payee == aPartner) {
			t.Errorf("%s has the currencies %v and the kind of payee %d", p.tenant, p.currencies, p.payee)
		}
	}
}

func TestTheMessagePrefixesOfReleasedFilesStay(t *testing.T) {
	released := map[string]string{"aevion": "AEVION", "qash": "QASH", "vaultspay": "VAULTSPA", "virtuoz": "VIRTUOZ"}
	for tenant, want := range released {
		if got := MessagePrefix(tenant); got != want {
			t.Errorf("the files of %s begin with %s, want %s", tenant, got, want)
		}
	}
}
