// Package iban reads international bank account numbers (ISO 13616).
package iban

import (
	"regexp"
	"strings"

	"coffer/fsm/settings"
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

// form leaves out the check digits 00, 01 and 99: they would be second spellings of 97, 98 and 02.
var form = regexp.MustCompile(`^[A-Z]{2}(0[2-9]|[1-8]\d|9[0-8])`)

// Parse reads a number as people write it, and checks its length and check digits.
func Parse(text string) (IBAN, bool) {
	text = strings.ToUpper(strings.Join(strings.Fields(text), ""))
	if !form.MatchString(text) || countries[text[:2]].length != len(text) || !settings.IsIBAN(text) {
		return "", false
	}
	return IBAN(text), true
}

// Country is a code of ISO 3166-1 alpha-2.
func (n IBAN) Country() string { return string(n[:2]) }

// Bank is the code of the bank within its country.
func (n IBAN) Bank() string {
	c := countries[n.Country()]
	return string(n[c.from:c.to])
}
