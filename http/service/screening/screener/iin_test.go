package screener

import "testing"

func TestAnIINGivesABirthOnlyIfItsFormAndCheckDigitFit(t *testing.T) {
	for _, c := range []struct{ name, iin, want string }{
		{"a man of the last century", "710822300126", "1971-08-22"},
		{"a woman of this century", "040229600120", "2004-02-29"},
		{"the second weights count", "710822300806", "1971-08-22"},
		{"another check digit", "710822300127", ""},
		{"a company", "080140300125", ""},
		{"a day that does not exist", "710230300128", ""},
		{"no century", "710822000127", ""},
		{"too short", "71082230012", ""},
		{"none", "", ""},
	} {
		if got := birthOfIIN(c.iin); got != c.want {
			t.Errorf("%s: %s gives %q, want %q", c.name, c.iin, got, c.want)
		}
	}
}
