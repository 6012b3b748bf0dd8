package payee_test

import (
	"testing"

	"coffer/http/service/bank/payee"
)

func TestABirthIsADateOrAYear(t *testing.T) {
	for text, isValid := range map[string]bool{
		"": true, "1980-02-01": true, "1980": true, "1900": true,
		"1899-12-31": false, "1980-02-30": false, "1980-2-1": false, "01.02.1980": false, "80": false, "+980": false, "soon": false,
	} {
		if wrong := payee.CheckBirth("birth", text); (wrong == nil) != isValid {
			t.Errorf("%q: got %v, want valid %t", text, wrong, isValid)
		}
	}
}
