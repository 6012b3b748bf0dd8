// Package phone tells whether differently typed telephone numbers are the same. It never refuses
// a number: what libphonenumber does not know is compared digit by digit. Its metadata changes
// between releases, so nothing below the log may use it.
package phone

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/nyaruka/phonenumbers"
)

// Spellings lists the usual ways to write a number after its country code, each as the digits of
// both. The first is the same for all ways, and the last is the one that was typed.
func Spellings(countryCode, number string) []string {
	typed := countryCode + number
	code, _ := strconv.Atoi(countryCode)
	region, text := phonenumbers.GetRegionCodeForCountryCode(code), number
	if len(region) != 2 || region == phonenumbers.UNKNOWN_REGION { // such as 1684, a country code with an area code
		text = "+" + strings.TrimLeft(typed, "0")
	}
	n, err := phonenumbers.Parse(text, region)
	if err != nil || !phonenumbers.IsPossibleNumber(n) {
		return []string{typed}
	}
	country, national := strconv.Itoa(int(n.GetCountryCode())), phonenumbers.GetNationalSignificantNumber(n)
	trunk := phonenumbers.GetNddPrefixForRegion(phonenumbers.GetRegionCodeForCountryCode(int(n.GetCountryCode())), true)
	return slices.Compact([]string{country + national, country + trunk + national, country + country + national, typed})
}

// Same reports whether two numbers of one country reach the same telephone.
func Same(countryCode, one, other string) bool {
	return Spellings(countryCode, one)[0] == Spellings(countryCode, other)[0]
}

// Candidates lists a number whose country is unknown as it was typed, and with and without the
// trunk prefix of each country. A search looks them all up, and keeps what is the Same.
func Candidates(number string) (all []string) {
	for _, typed := range trunkPrefixes() {
		if national, fits := strings.CutPrefix(number, typed); fits && national != "" {
			for _, trunk := range trunkPrefixes() {
				all = append(all, trunk+national)
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// trunkPrefixes are what countries dial before a number at home, such as 0, 8 or nothing.
var trunkPrefixes = sync.OnceValue(func() []string {
	prefixes := map[string]bool{"": true}
	for region := range phonenumbers.GetSupportedRegions() {
		prefixes[phonenumbers.GetNddPrefixForRegion(region, true)] = true
	}
	return slices.Collect(maps.Keys(prefixes))
})
