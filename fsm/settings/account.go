package settings

import (
	"errors"
	"regexp"
	"strings"

	"coffer/store"
)

// Account is a bank account as transfers name it. Its number is an IBAN, or digits where
// a country has none.
type Account struct{ Name, Number, BIC string }

// BankOf is a setting that names a bank account.
type BankOf struct{ *Setting }

// Of returns the account; ok is false while there is none.
func (s BankOf) Of(r store.Reader) (a Account, ok bool) {
	parts := strings.Split(s.Text(r), ";")
	if len(parts) != 3 {
		return a, false
	}
	return Account{Name: parts[0], Number: parts[1], BIC: parts[2]}, true
}

// Whether an account may have a number that is no IBAN.
const onlyIBAN, anyNumber = false, true

var accountNumber = regexp.MustCompile(`^[0-9]{4,34}$`)

// accountOf declares an account, which may be none.
func accountOf(name, doc string, plain bool) BankOf {
	return BankOf{declare(Setting{Name: name, Doc: doc, check: func(text string) error { return checkAccount(text, plain) }})}
}

func checkAccount(text string, plain bool) error {
	if text == "" {
		return nil
	}
	parts := strings.Split(text, ";")
	if len(parts) != 3 || parts[0] == "" {
		return errors.New("is not name;IBAN;BIC")
	}
	if !IsIBAN(parts[1]) && !(plain && accountNumber.MatchString(parts[1])) {
		return errors.New("has an IBAN whose check digits are wrong")
	}
	if length := len(parts[2]); length != 8 && length != 11 {
		return errors.New("has a BIC that has neither 8 nor 11 characters")
	}
	return printable(text)
}

// IsIBAN checks the form and the check digits (ISO 13616): what a typing error turns
// into another account would get everybody's money.
func IsIBAN(text string) bool {
	if len(text) < 15 || len(text) > 34 {
		return false
	}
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
