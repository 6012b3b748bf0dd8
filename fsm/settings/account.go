package settings

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"coffer/fsm/money"
	"coffer/store"
)

// Account is a bank account as transfers name it. Its number is an IBAN, or a national
// number where a country has none.
type Account struct {
	Name   string `cbor:"1,keyasint,omitempty"`
	Number string `cbor:"2,keyasint,omitempty"`
	BIC    string `cbor:"3,keyasint,omitempty"`
	// Address is that of the holder, and empty unless the operator has set it.
	Address money.Address `cbor:"4,keyasint,omitempty" since:"3"`
}

// BankOf is a setting that names a bank account.
type BankOf struct {
	*Setting
	Address Parsed[money.Address] // of the holder
}

// Of returns the account; ok is false while there is none.
func (s BankOf) Of(r store.Reader) (a Account, ok bool) {
	parts := strings.Split(s.Text(r), ";")
	if len(parts) != 3 {
		return a, false
	}
	return Account{Name: parts[0], Number: parts[1], BIC: parts[2], Address: s.Address.Of(r)}, true
}

// Whether an account may have digits that are no IBAN in version 1. From version 2 on, every
// account may have a national number.
const onlyIBAN, anyNumber = false, true

var (
	accountNumber = regexp.MustCompile(`^[0-9]{4,34}$`)
	// letteredNumber is short or in groups, which an IBAN that has lost its first letter is not.
	letteredNumber = regexp.MustCompile(`^(?:[A-Za-z0-9]{4,14}|[A-Za-z0-9]+(?:[-/.][A-Za-z0-9]+)+)$`)
)

// isNational tells that a number is no IBAN, and is not meant as one.
func isNational(number string) bool {
	_, isIBAN, err := money.ReadAccount(number)
	return accountNumber.MatchString(number) ||
		!isIBAN && err == nil && letteredNumber.MatchString(number) && len(number) <= money.MaxAccount && strings.ContainsAny(number, "0123456789")
}

// accountOf declares an account, which may be none.
func accountOf(name, doc string, plain bool) BankOf {
	digits := func(number string) bool { return plain && accountNumber.MatchString(number) }
	return BankOf{Setting: declare(Setting{
		Name: name, Doc: doc, account: true,
		check:      func(text string) error { return checkAccount(text, isNational) },
		checkFirst: func(text string) error { return checkAccount(text, digits) },
		widenedIn:  2,
	})}
}

var errBICLength = errors.New("has a BIC that has neither 8 nor 11 characters")

func checkAccount(text string, national func(number string) bool) error {
	if text == "" {
		return nil
	}
	parts := strings.Split(text, ";")
	if len(parts) != 3 || parts[0] == "" {
		return errors.New("is not name;IBAN;BIC")
	}
	if !money.CheckDigitsFit(parts[1]) && !national(parts[1]) {
		return errors.New("has an IBAN whose check digits are wrong")
	}
	if length := len(parts[2]); length != 8 && length != 11 {
		return errBICLength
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

// ParseAccount reads name;IBAN;BIC by the rules for a new value of a setting.
func ParseAccount(text string) (Account, error) {
	text, err := readAccount(text)
	parts := strings.Split(text, ";")
	if len(parts) != 3 {
		return Account{}, errors.New("is not name;IBAN;BIC")
	}
	if err == nil {
		err = checkAccount(text, isNational)
	}
	return Account{Name: parts[0], Number: parts[1], BIC: parts[2]}, err
}

// ParseLedgerAccount is ParseAccount, and also takes a US routing number in place of the BIC.
func ParseLedgerAccount(text string) (Account, error) {
	a, err := ParseAccount(text)
	switch {
	case !errors.Is(err, errBICLength) || !accountNumber.MatchString(a.BIC):
		return a, err
	case !money.IsRoutingNumber(a.BIC):
		return a, errors.New("has a routing number that is not nine digits with a fitting check digit")
	case !isNational(a.Number):
		return a, errors.New("has an IBAN, which needs a BIC and no routing number")
	}
	return a, printable(text)
}

// CheckNew refuses what an operator may not set any more. Check still takes such a value, so that
// one in the state or in the environment stops no node.
func (s *Setting) CheckNew(text string) (err error) {
	if !s.account {
		return nil
	}
	if _, err = readAccount(text); err != nil {
		return err
	}
	if parts := strings.Split(text, ";"); len(parts) == 3 && !money.CheckDigitsFit(parts[1]) && !isNational(parts[1]) {
		return errors.New("names neither an IBAN nor a national number, such as 0012345678 or CA-0471-220-01")
	}
	return nil
}
