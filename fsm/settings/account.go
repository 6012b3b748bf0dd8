package settings

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"coffer/fsm/money"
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
	return BankOf{declare(Setting{Name: name, Doc: doc, account: true, check: func(text string) error { return checkAccount(text, plain) }})}
}

func checkAccount(text string, plain bool) error {
	if text == "" {
		return nil
	}
	parts := strings.Split(text, ";")
	if len(parts) != 3 || parts[0] == "" {
		return errors.New("is not name;IBAN;BIC")
	}
	if !money.CheckDigitsFit(parts[1]) && !(plain && accountNumber.MatchString(parts[1])) {
		return errors.New("has an IBAN whose check digits are wrong")
	}
	if length := len(parts[2]); length != 8 && length != 11 {
		return errors.New("has a BIC that has neither 8 nor 11 characters")
	}
	return printable(text)
}

// readAccount returns the value of an account with its number and BIC in their electronic form,
// as far as they can be read. The error says what is wrong with the number.
func readAccount(text string) (string, error) {
	parts := strings.Split(text, ";")
	if len(parts) != 3 {
		return text, nil // Check says what is wrong with it
	}
	number, _, err := money.ReadAccount(strings.TrimSpace(parts[1]))
	if err != nil {
		err = fmt.Errorf("names a number that %w", err)
	}
	bic, _ := money.ReadBIC(parts[2]) // a national code will do for files in CSV
	return parts[0] + ";" + number + ";" + bic, err
}

// CheckNew refuses what an operator may not set any more. Check still takes such a value, so that
// one in the state or in the environment stops no node.
func (s *Setting) CheckNew(text string) (err error) {
	if s.account {
		_, err = readAccount(text)
	}
	return err
}
