package money_test

import (
	"strings"
	"testing"

	"coffer/fsm/money"
)

// banks are empty for what is no IBAN.
var banks = map[string]string{
	"AE220300000000000000042": "030", "ae60 0440 0000 0000 0000 042": "044", "AE879990000000000000001": "999",
	"DE89370400440532013000": "37040044", "GB29NWBK60161331926819": "NWBK", "IT60X0542811101000000123456": "05428",
	"NO9386011117947": "8601", "PK36SCBL0000001123456702": "SCBL", "SA0380000000608010167519": "80",
	"": "", "AE": "", "AE000000000000000000000": "", "AE220300000000000000043": "", "AE22-300000000000000042": "",
	"AE2200300000000000000042": "", // the remainder is right, the length is not
	"DE02120300000000202051":   "12030000", "DE99120300000000202051": "",
	"MA64011519000001205000534921": "", // not in the registry
}

func TestNumbersAreCheckedAndNameTheirBank(t *testing.T) {
	for text, want := range banks {
		if n, ok := money.ParseIBAN(text); ok != (want != "") || ok && n.Bank() != want {
			t.Errorf("%q is %q, %v; want the bank %q", text, n, ok, want)
		}
	}
}

const german = "DE89370400440532013000"

var typedIBANs = map[string]string{
	"DE89 3704 0044 0532 0130 00": german, " de89370400440532013000\n": german, "DE89-3704-0044-0532-0130-00": german,
	"DE89\u00a03704\u202f0044\u20090532\t0130 00": german, "\ufeff\u202aDE89370400440532013000\u202c": german,
	"IBAN DE89 3704 0044 0532 0130 00": german, "iban: de89370400440532013000": german, "IBANDE89370400440532013000": german,
	"KW81 CBKU 0000 0000 0000 1234 5601 01": "KW81CBKU0000000000001234560101",
	"ma64 0115 1900 0001 2050 0053 4921":    "MA64011519000001205000534921",
}

func TestAnIBANIsReadAsPeopleTypeIt(t *testing.T) {
	for text, want := range typedIBANs {
		if got, isIBAN, err := money.ReadAccount(text); got != want || !isIBAN || err != nil {
			t.Errorf("%q is %q, %v, %v", text, got, isIBAN, err)
		}
	}
}

func TestAMistypedIBANIsRefusedWithItsCause(t *testing.T) {
	for text, cause := range map[string]string{
		"DE89370400440532013001": "check digits", "DE89370400440532031000": "check digits", "DEO2120300000000202051": "check digits",
		"DR89370400440532013000": "check digits", "DE8937040044053201300О": "check digits",
		"DE8937040044053201300": "has 21 letters and digits, but an IBAN of DE has 22", "DE89": "has 4", german + german[4:]: "has 40",
		"AE2200300000000000000042": "has 24", "DE-8937-0400-4405-3201-3001": "check digits", "DE-8937-0400-4405-3201": "has 18",
		"DR-89-3704-0044-0532-0130-00": "check digits",
	} {
		if got, isIBAN, err := money.ReadAccount(text); got != text || isIBAN || err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("%q is %q, %v, %v; want %q", text, got, isIBAN, err, cause)
		}
	}
}

func TestOtherAccountNumbersStayAsTheyAre(t *testing.T) {
	for _, text := range []string{
		"", "0012345678", "4400 4301 2345 6789", "+7 701 123 45 67", "12-34-56/7890", "ab123456", "Ibanez 12345", "SEEDED-ACCOUNT",
		"CA-0471-220-01", "SA-0471-220-01", "CA-0471-2200-0123-45", german + " at Commerzbank in Cologne",
	} {
		if got, isIBAN, err := money.ReadAccount(text); got != text || isIBAN || err != nil {
			t.Errorf("%q is %q, %v, %v", text, got, isIBAN, err)
		}
	}
}

func TestACreditorReferenceStandsAloneAndItsCheckDigitsFit(t *testing.T) {
	for text, want := range map[string]string{
		"RF18 5390 0754 7034": "RF18539007547034", "rf712348231": "RF712348231",
		"RF19539007547034": "", "Invoice RF18539007547034": "", "RF18": "", "": "",
	} {
		if got, ok := money.ReadCreditorReference(text); ok != (want != "") || ok && got != want {
			t.Errorf("%q is %q, %v; want %q", text, got, ok, want)
		}
	}
}

var bics = map[string]string{
	"COBADEFF": "COBADEFF", "testdebbxxx": "TESTDEBBXXX", " coba de ff\u00a0xxx ": "COBADEFFXXX", "BIC: COBADEFF": "COBADEFF",
	"swift/bic COBADEFF": "COBADEFF", "BICSFRPP": "BICSFRPP",
	"": "", "37040044": "", "HDFC0001234": "", "20-00-00": "", "COBADEFFX": "",
}

func TestABICIsReadAsPeopleTypeIt(t *testing.T) {
	for text, want := range bics {
		if got, ok := money.ReadBIC(text); ok != (want != "") || ok && got != want || !ok && got != text {
			t.Errorf("%q is %q, %v; want %q", text, got, ok, want)
		}
	}
}

func FuzzBankDetails(f *testing.F) {
	for _, seeds := range []map[string]string{banks, typedIBANs, bics} {
		for text := range seeds {
			f.Add(text, uint8(7))
		}
	}
	f.Fuzz(func(t *testing.T, text string, at uint8) {
		if bic, ok := money.ReadBIC(text); ok {
			if again, _ := money.ReadBIC(strings.ToLower(bic)); again != bic || len(bic) != 8 && len(bic) != 11 {
				t.Errorf("%q is %q, and then %q", text, bic, again)
			}
		}
		if n, ok := money.ParseIBAN(text); ok && n.Bank() == "" {
			t.Errorf("%q has no bank", text)
		}
		number, isIBAN, err := money.ReadAccount(text)
		if !isIBAN {
			if number != text {
				t.Errorf("%q became %q", text, number)
			}
			return
		}
		if again, _, _ := money.ReadAccount("iban " + strings.ToLower(number)); again != number || err != nil {
			t.Errorf("%q is %q, and then %q", text, number, again)
		}
		slip := []byte(number)
		if digit := &slip[int(at)%len(slip)]; *digit <= '9' {
			*digit = '0' + (*digit-'0'+1)%10
			if _, _, err := money.ReadAccount(string(slip)); err == nil {
				t.Errorf("%s passes for %s", slip, number)
			}
		}
	})
}
