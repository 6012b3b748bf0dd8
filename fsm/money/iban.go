package money

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// IBAN is a valid number, without spaces and in upper case.
type IBAN string

// countries are those of the IBAN registry: how long a number is, and where its bank code
// begins and ends.
var countries = map[string]struct{ length, from, to int }{
	"AD": {24, 4, 8}, "AE": {23, 4, 7}, "AL": {28, 4, 7}, "AT": {20, 4, 9}, "AZ": {28, 4, 8}, "BA": {20, 4, 7}, "BE": {16, 4, 7},
	"BG": {22, 4, 8}, "BH": {22, 4, 8}, "BI": {27, 4, 9}, "BR": {29, 4, 12}, "BY": {28, 4, 8}, "CH": {21, 4, 9}, "CR": {22, 4, 8},
	"CY": {28, 4, 7}, "CZ": {24, 4, 8}, "DE": {22, 4, 12}, "DJ": {27, 4, 9}, "DK": {18, 4, 8}, "DO": {28, 4, 8}, "EE": {20, 4, 6},
	"EG": {29, 4, 8}, "ES": {24, 4, 8}, "FI": {18, 4, 7}, "FK": {18, 4, 6}, "FO": {18, 4, 8}, "FR": {27, 4, 9}, "GB": {22, 4, 8},
	"GE": {22, 4, 6}, "GI": {23, 4, 8}, "GL": {18, 4, 8}, "GR": {27, 4, 7}, "GT": {28, 4, 8}, "HN": {28, 4, 8}, "HR": {21, 4, 11},
	"HU": {28, 4, 7}, "IE": {22, 4, 8}, "IL": {23, 4, 7}, "IQ": {23, 4, 8}, "IS": {26, 4, 6}, "IT": {27, 5, 10}, "JO": {30, 4, 8},
	"KW": {30, 4, 8}, "KZ": {20, 4, 7}, "LB": {28, 4, 8}, "LC": {32, 4, 8}, "LI": {21, 4, 9}, "LT": {20, 4, 9}, "LU": {20, 4, 7},
	"LV": {21, 4, 8}, "LY": {25, 4, 7}, "MC": {27, 4, 9}, "MD": {24, 4, 6}, "ME": {22, 4, 7}, "MK": {19, 4, 7}, "MN": {20, 4, 8},
	"MR": {27, 4, 9}, "MT": {31, 4, 8}, "MU": {30, 4, 10}, "NI": {28, 4, 8}, "NL": {18, 4, 8}, "NO": {15, 4, 8}, "OM": {23, 4, 7},
	"PK": {24, 4, 8}, "PL": {28, 4, 12}, "PS": {29, 4, 8}, "PT": {25, 4, 8}, "QA": {29, 4, 8}, "RO": {24, 4, 8}, "RS": {22, 4, 7},
	"RU": {33, 4, 13}, "SA": {24, 4, 6}, "SC": {31, 4, 10}, "SD": {18, 4, 6}, "SE": {24, 4, 7}, "SI": {19, 4, 9}, "SK": {24, 4, 8},
	"SM": {27, 5, 10}, "SO": {23, 4, 8}, "ST": {25, 4, 8}, "SV": {28, 4, 8}, "TL": {23, 4, 7}, "TN": {24, 4, 6}, "TR": {26, 4, 9},
	"UA": {29, 4, 10}, "VA": {22, 4, 7}, "VG": {24, 4, 8}, "XK": {20, 4, 6}, "YE": {30, 4, 8},
}

var (
	// ibanStart also takes the letter O for a zero, so that this slip is refused.
	ibanStart = regexp.MustCompile(`^(?:IBAN)?([A-Z]{2}(?:\d[\dO]|O\d).*)$`)
	ibanShape = regexp.MustCompile(`^[A-Z]{2}\d{2}[A-Z\d]{11,30}$`)
	// ibanDigits leaves out the check digits 00, 01 and 99: they would be second spellings of 97, 98 and 02.
	ibanDigits = regexp.MustCompile(`^[A-Z]{2}(0[2-9]|[1-8]\d|9[0-8])`)
	// groupedNumber begins like CA-0471-. Nobody groups an IBAN so: its check digits are two.
	groupedNumber = regexp.MustCompile(`^\s*[A-Za-z]{2}[-/.]\d{3,}[-/.]`)
	// creditorReference is the form of ISO 11649.
	creditorReference = regexp.MustCompile(`^RF\d{2}[A-Z\d]{1,21}$`)
	bicLabel          = regexp.MustCompile(`^((BIC|SWIFT)[ :/]+)+`)
	bicForm           = regexp.MustCompile(`^[A-Z\d]{4}[A-Z]{2}[A-Z\d]{2}([A-Z\d]{3})?$`)
	separators        = strings.NewReplacer(" ", "", "-", "", ".", "", ":", "")
)

// MaxAccount is how many characters the number of an account may have in a file for a bank.
const MaxAccount = 34

// ReadAccount reads the number of a bank account as people type it: in groups, in lower case, or
// behind the word IBAN. An IBAN comes back in its electronic form. Anything else, such as a national
// number, comes back as it is. So does a text that is meant as an IBAN and is none, with an error
// that says why and does not repeat the number.
func ReadAccount(text string) (number string, isIBAN bool, err error) {
	parts := ibanStart.FindStringSubmatch(separators.Replace(plain(text)))
	if parts == nil {
		return text, false, nil
	}
	number = parts[1]
	country, registered := countries[number[:2]]
	switch length := len([]rune(number)); {
	case !registered && !ibanShape.MatchString(number):
		return text, false, nil // a national number that begins with letters
	case groupedNumber.MatchString(text) && !CheckDigitsFit(number) && max(length-country.length, country.length-length) > 4:
		return text, false, nil // likewise: it is not within a group of the length of an IBAN
	case length > MaxAccount && strings.ContainsFunc(number[country.length:], unicode.IsLetter):
		return text, false, nil // a description in words
	case registered && length != country.length:
		return text, false, fmt.Errorf("has %d letters and digits, but an IBAN of %s has %d", length, number[:2], country.length)
	case !ibanDigits.MatchString(number) || !CheckDigitsFit(number):
		return text, false, errors.New("is an IBAN whose check digits do not fit: look for a typing error")
	}
	return number, true, nil
}

// ParseIBAN is ReadAccount where only an IBAN of a country in the registry will do.
func ParseIBAN(text string) (IBAN, bool) {
	number, isIBAN, _ := ReadAccount(text)
	if !isIBAN || countries[number[:2]].length == 0 {
		return "", false
	}
	return IBAN(number), true
}

// ReadBIC reads a BIC (ISO 9362) as people type it. Any other text comes back as it is.
func ReadBIC(text string) (bic string, ok bool) {
	if bic = separators.Replace(bicLabel.ReplaceAllString(plain(text), "")); bicForm.MatchString(bic) {
		return bic, true
	}
	return text, false
}

// CheckDigitsFit checks an IBAN in its electronic form by ISO 7064 alone. Stored settings have
// passed this check, so it must never become stricter. Input goes through ReadAccount.
func CheckDigitsFit(text string) bool {
	return len(text) >= 15 && len(text) <= 34 && remainderFits(text)
}

// ReadCreditorReference returns the electronic form of a text that is a creditor reference
// (ISO 11649) and nothing else, such as "RF18 5390 0754 7034".
func ReadCreditorReference(text string) (reference string, ok bool) {
	reference = strings.ReplaceAll(plain(text), " ", "")
	return reference, creditorReference.MatchString(reference) && remainderFits(reference)
}

// remainderFits checks a text whose third and fourth characters are its check digits.
func remainderFits(text string) bool {
	rest := 0
	for _, letter := range text[4:] + text[:4] {
		switch {
		case letter >= '0' && letter <= '9':
			rest = (rest*10 + int(letter-'0')) % 97
		case letter >= 'A' && letter <= 'Z':
			rest = (rest*100 + int(letter-'A') + 10) % 97
		default:
			return false
		}
	}
	return rest == 1
}

// Country is a code of ISO 3166-1 alpha-2.
func (n IBAN) Country() string { return string(n[:2]) }

// sepaCountries begin the IBANs of the Single Euro Payments Area.
var sepaCountries = strings.Fields(`AD AL AT BE BG CH CY CZ DE DK EE ES FI FR GB GI GR HR HU IE IS IT LI LT LU LV
	MC MD ME MK MT NL NO PL PT RO RS SE SI SK SM VA`)

// InSEPA reports whether the account is in the Single Euro Payments Area.
func (n IBAN) InSEPA() bool { return slices.Contains(sepaCountries, n.Country()) }

// Bank is the code of the bank within its country.
func (n IBAN) Bank() string {
	c := countries[n.Country()]
	return string(n[c.from:c.to])
}
