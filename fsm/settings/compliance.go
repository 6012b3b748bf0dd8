package settings

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"coffer/fsm/money"
)

// These settings configure VirtuOZ's regulatory reports and Travel Rule exports.
var (
	FilingDays = Since(4, pairList("VIRTUOZ_FILING_DAYS", "",
		"filing deadlines of new compliance reports, in days after detection; each applies to a jurisdiction or to one report type in it, such as US:30,DE:1,CA.CTR:15; the default is 30 days, or 15 for a currency transaction report (CTR)", filingDays))
	OwnVASP = Since(4, parsed("VIRTUOZ_VASP", "", "",
		"name;street;building number;postcode;town;country of this institution, and optionally ;LEI, for Travel Rule exports", parseVASP))
)

var filingKey = regexp.MustCompile(`^[A-Z]{2}(\.(SAR|STR|CTR))?$`)

func filingDays(pairs []Pair) error {
	const maxDays = 365
	for _, p := range pairs {
		if !filingKey.MatchString(p.Name) {
			return fmt.Errorf("%q is no jurisdiction such as DE or EU, nor one with a type such as US.CTR", p.Name)
		}
		if p.Number < 1 || p.Number > maxDays {
			return fmt.Errorf("%s needs 1 to %d days", p.Name, maxDays)
		}
	}
	return distinct(pairs, func(p Pair) string { return p.Name })
}

// VASP is a virtual asset service provider. It is zero if none is set.
type VASP struct {
	Name    string
	Address money.Address
	LEI     string
}

var leiForm = regexp.MustCompile(`^[0-9A-Z]{18}[0-9]{2}$`)

// IsLEI reports whether a text has the form of a legal entity identifier.
func IsLEI(text string) bool { return leiForm.MatchString(text) }

func parseVASP(text string) (VASP, error) {
	const maxName = 100
	if text == "" {
		return VASP{}, nil
	}
	parts := strings.Split(text, ";")
	if len(parts) != 6 && len(parts) != 7 {
		return VASP{}, errors.New("is not name;street;building number;postcode;town;country, with or without ;LEI")
	}
	address, err := ParseAddress(strings.Join(parts[1:6], ";"))
	if err != nil {
		return VASP{}, err
	}
	vasp := VASP{Name: strings.TrimSpace(parts[0]), Address: address}
	if len(parts) == 7 {
		vasp.LEI = strings.TrimSpace(parts[6])
	}
	switch {
	case vasp.Name == "" || utf8.RuneCountInString(vasp.Name) > maxName:
		return VASP{}, fmt.Errorf("needs a name of 1 to %d characters", maxName)
	case address.Street == "":
		return VASP{}, errors.New("needs a street")
	case vasp.LEI != "" && !IsLEI(vasp.LEI):
		return VASP{}, errors.New("has an LEI that is not 18 capitals or digits and two check digits")
	}
	return vasp, printable(text)
}
