package bankfile

import (
	"regexp"
	"strings"
	"unicode"

	"coffer/fsm/money"
)

// isSwiss reports whether the banks of a country follow the Swiss Payment Standards.
func isSwiss(country string) bool { return country == "CH" || country == "LI" }

// swissText keeps the characters that the Swiss schema allows, and spells each word that has
// another one in those of SEPA.
func swissText(text string) string {
	words := strings.Fields(oneLine(text))
	for i, word := range words {
		if strings.ContainsFunc(word, notSwiss) {
			words[i] = sepaText(word)
		}
	}
	return oneLine(strings.Join(words, " "))
}

func notSwiss(letter rune) bool {
	const lastOfLatinExtendedA = 0x17f
	return letter > lastOfLatinExtendedA && !strings.ContainsRune("€ȘșȚț", letter)
}

// isQRIBAN reports whether an account takes only payments with a QR reference. The codes of banks
// from 30000 to 31999 are kept for such accounts.
func isQRIBAN(number string) bool {
	iban, isIBAN := money.ParseIBAN(number)
	return isIBAN && isSwiss(iban.Country()) && iban.Bank() >= "30000" && iban.Bank() <= "31999"
}

var qrReferenceForm = regexp.MustCompile(`^[0-9]{27}$`)

// readQRReference returns the electronic form of a text that is a QR reference and nothing else.
// Its last digit checks the others by the recursive modulo 10.
func readQRReference(text string) (reference string, ok bool) {
	reference = strings.Join(strings.FieldsFunc(text, unicode.IsSpace), "")
	if !qrReferenceForm.MatchString(reference) || strings.Trim(reference, "0") == "" {
		return "", false
	}
	carries := [10]int{0, 9, 4, 6, 8, 2, 7, 1, 3, 5}
	carry := 0
	for _, digit := range reference {
		carry = carries[(carry+int(digit-'0'))%10]
	}
	return reference, carry == 0
}
