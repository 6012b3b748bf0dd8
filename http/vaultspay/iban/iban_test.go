package iban

import (
	"strings"
	"testing"
)

// banks are empty for what is no IBAN.
var banks = map[string]string{
	"AE220300000000000000042": "030", "ae60 0440 0000 0000 0000 042": "044", "AE879990000000000000001": "999",
	"DE89370400440532013000": "37040044", "GB29NWBK60161331926819": "NWBK", "IT60X0542811101000000123456": "05428",
	"NO9386011117947": "8601", "PK36SCBL0000001123456702": "SCBL", "SA0380000000608010167519": "80",
	"": "", "AE": "", "AE000000000000000000000": "", "AE220300000000000000043": "", "AE22-300000000000000042": "",
	"AE2200300000000000000042": "", // the remainder is right, the length is not
	"DE02120300000000202051":   "12030000", "DE99120300000000202051": "",
}

func TestNumbersAreCheckedAndNameTheirBank(t *testing.T) {
	for text, want := range banks {
		if n, ok := Parse(text); ok != (want != "") || ok && n.Bank() != want {
			t.Errorf("%q is %q, %v; want the bank %q", text, n, ok, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for text := range banks {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		n, ok := Parse(text)
		if again, _ := Parse(strings.ToLower(string(n))); again != n || ok && n.Bank() == "" {
			t.Errorf("%q is %q, and then %q", text, n, again)
		}
	})
}
