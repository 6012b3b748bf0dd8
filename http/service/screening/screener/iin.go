package screener

import (
	"regexp"
	"time"
)

// iinForm is that of a person's identification number in Kazakhstan: the birth as YYMMDD, a digit for
// century and sex, a serial number of four digits, and a check digit.
var iinForm = regexp.MustCompile(`^[0-9]{6}[1-6][0-9]{5}$`)

// birthOfIIN returns the date of birth that an IIN encodes. It is empty unless form, date and check digit fit,
// so the number of a company gives none.
func birthOfIIN(iin string) string {
	if !iinForm.MatchString(iin) || checkDigitOf(iin) != int(iin[11]-'0') {
		return ""
	}
	century := [...]string{"18", "19", "20"}[(iin[6]-'1')/2]
	born, err := time.Parse("20060102", century+iin[:6])
	if err != nil {
		return ""
	}
	return born.Format(time.DateOnly)
}

// checkDigitOf weighs the first eleven digits from 1 on, and from 3 on if that gives no digit.
// It returns 10 for a number that is never issued.
func checkDigitOf(iin string) int {
	const modulus, noDigit = 11, 10
	for _, shift := range [...]int{0, 2} {
		sum := 0
		for i := range modulus {
			weight := (i+shift)%modulus + 1
			sum += weight * int(iin[i]-'0')
		}
		if sum%modulus != noDigit {
			return sum % modulus
		}
	}
	return noDigit
}
