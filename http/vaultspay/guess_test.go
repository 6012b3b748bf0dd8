package vaultspay_test

import "testing"

func TestARepeatedReferenceTellsNothingOfPINAndCVV(t *testing.T) {
	p := logIn(t)
	_, card := p.issue()
	pan := p.post("/pcs/api/v1/get-card-pan", `{"cardId":%d}`, card).PAN
	guess := func(pin, cvv string) answer {
		return p.post("/cn/api/v1/authorizations", `{"networkReference":"repeated","pan":%q,"pin":%q,"cvv":%q,"transactionType":"PURCHASE","entryMode":"CONTACTLESS",
			"amount":2500,"currencyCode":"AED","merchant":{"name":"Books","mcc":"5942","city":"Dubai","countryCode":"ARE"}}`, pan, pin, cvv)
	}
	first := guess("4071", "215")
	for _, again := range []answer{guess("4072", "215"), guess("4071", "216")} {
		if first.ID == 0 || again != first {
			t.Errorf("a guess is answered %+v, the message was answered %+v", again, first)
		}
	}
}
