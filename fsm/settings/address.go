package settings

import (
	"errors"
	"strings"

	"coffer/fsm/money"
)

// withAddress declares the setting for the postal address of the bank account's holder, and returns s with that setting.
func (s BankOf) withAddress(name string) BankOf {
	doc := "street;building number;postcode;town;country of the holder of " + s.Name + ", which payouts abroad need"
	s.Address = Since(3, parsed(name, "", "", doc, ParseAddress))
	return s
}

// ParseAddress parses "street;building number;postcode;town;country". Only the town and the country must be filled in. An
// empty text yields the zero address.
func ParseAddress(text string) (money.Address, error) {
	if text == "" {
		return money.Address{}, nil
	}
	parts := strings.Split(text, ";")
	if len(parts) != 5 {
		return money.Address{}, errors.New("is not street;building number;postcode;town;country")
	}
	for i, part := range parts {
		parts[i] = strings.TrimSpace(part)
	}
	address := money.Address{Street: parts[0], Building: parts[1], Postcode: parts[2], Town: parts[3], Country: parts[4]}
	if err := address.Check(); err != nil {
		return money.Address{}, err
	}
	return address, printable(text)
}
