// Package atlas knows countries, their states and their cities. Each list is unpacked when
// it is first needed. The data is under the Open Database License: see NOTICE.
package atlas

//go:generate python3 generate.py

import (
	"archive/zip"
	_ "embed"
	"encoding/json"
	"io/fs"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// Credit is the notice that the licence wants wherever the data is shown.
const Credit = "Contains information from the Countries States Cities Database (github.com/dr5hn), available under the Open Database License 1.0."

// Place is a country, a state or a city.
type Place struct {
	ID        uint64  `json:"id"`
	Name      string  `json:"name"`
	Latitude  *string `json:"latitude"`
	Longitude *string `json:"longitude"`
	Parent    uint64  `json:"-"` // the country of a state, the state of a city
}

// Country is one of ISO 3166-1, or Kosovo.
type Country struct {
	Place
	ISO2           string `json:"iso2"`
	ISO3           string `json:"iso3"`
	PhoneCode      string `json:"phoneCode"`
	Capital        string `json:"capital"`
	Currency       string `json:"currency"`
	CurrencySymbol string `json:"currencySymbol"`
	Region         string `json:"region"`
	Nationality    string `json:"nationality"`
}

//go:embed atlas.zip
var packed string

var (
	archive = sync.OnceValue(func() *zip.Reader { return must(zip.NewReader(strings.NewReader(packed), int64(len(packed)))) })
	states  = sync.OnceValue(func() []Place { return unpack("states") })
	cities  sync.Map // []Place by the id of their country
)

// Countries lists them all. The list is not to be changed.
var Countries = sync.OnceValue(func() (all []Country) {
	err := json.Unmarshal(must(fs.ReadFile(archive(), "countries")), &all)
	return must(all, err)
})

// IsCountry tells whether a country has this code of three capitals.
func IsCountry(code string) bool {
	return slices.ContainsFunc(Countries(), func(c Country) bool { return c.ISO3 == code })
}

// FindCountry returns the country of an id.
func FindCountry(id uint64) (Country, bool) {
	return first(Countries(), func(c Country) bool { return c.ID == id })
}

// FindState returns the state of an id.
func FindState(id uint64) (Place, bool) {
	return first(states(), func(p Place) bool { return p.ID == id })
}

// FindCity returns a city of a state.
func FindCity(state Place, id uint64) (Place, bool) {
	return first(citiesOf(state.Parent), func(p Place) bool { return p.ID == id && p.Parent == state.ID })
}

// States lists those of a country by name.
func States(country Country) []Place { return within(states(), country.ID) }

// Cities lists those of a state by name.
func Cities(state Place) []Place { return within(citiesOf(state.Parent), state.ID) }

func citiesOf(country uint64) []Place {
	all, known := cities.Load(country)
	if !known {
		all, _ = cities.LoadOrStore(country, unpack(strconv.FormatUint(country, 10)))
	}
	return all.([]Place)
}

func within(all []Place, parent uint64) (some []Place) {
	for _, p := range all {
		if p.Parent == parent {
			some = append(some, p)
		}
	}
	slices.SortStableFunc(some, func(a, b Place) int { return strings.Compare(a.Name, b.Name) })
	return some
}

func first[T any](all []T, fits func(T) bool) (found T, ok bool) {
	if i := slices.IndexFunc(all, fits); i >= 0 {
		return all[i], true
	}
	return found, false
}

// unpack reads what columns of generate.py has written.
func unpack(file string) []Place {
	var columns [][]string
	for line := range strings.SplitSeq(string(must(fs.ReadFile(archive(), file))), "\n") {
		columns = append(columns, strings.Split(line, "\t"))
	}
	all, id := make([]Place, len(columns[0])), 0
	for i, name := range columns[0] {
		id += must(strconv.Atoi(columns[1][i]))
		all[i] = Place{uint64(id), name, degrees(columns[3][i]), degrees(columns[4][i]), uint64(must(strconv.Atoi(columns[2][i])))}
	}
	return all
}

func degrees(scaled string) *string {
	if scaled == "" {
		return nil
	}
	return new(strconv.FormatFloat(float64(must(strconv.Atoi(scaled)))/1e5, 'f', 8, 64))
}

// must is for the embedded data, all of which a test reads.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
