package settings

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/store"
)

// Setting is one business value of any type.
type Setting struct {
	Name        string // also the environment variable that wishes for it
	Former      string // variable that still does, empty for none
	Doc         string
	development string
	production  string
	check       func(text string) error
	checkFirst  func(text string) error  // takes its place before the version widenedIn, where that took fewer values
	widenedIn   uint32                   // the version from which check applies, if there is a checkFirst
	normal      func(text string) string // one spelling of all that mean the same; nil if each text means another value
	addresses   bool                     // its items begin with an e-mail address
	account     bool                     // it names a bank account

	since    uint32         // version that adds it; 0 for all
	defaults []laterDefault // oldest first
}

// Default is the value at the first version while nobody has set it; some depend on the
// mode. DefaultIn is the one in force.
func (s *Setting) Default(mode string) string {
	if mode == Production {
		return s.production
	}
	return s.development
}

// Check tells whether a text is a value of this setting.
func (s *Setting) Check(text string) error { return s.checkIn(fsm.NewestVersion, text) }

// checkIn is Check as a version of the state machine answers it.
func (s *Setting) checkIn(version uint32, text string) error {
	longest := maxText
	if s.addresses {
		longest *= 8 // hashes are longer than some addresses
	}
	if len(text) > longest {
		return fmt.Errorf("is longer than %d bytes", longest)
	}
	if legacyTakesFewerValues(version, s) {
		return s.checkFirst(text)
	}
	return s.check(text)
}

const maxText = 4096

// Personal tells that a value names people by their e-mail addresses. State then
// holds hashes of them.
func (s *Setting) Personal() bool { return s.addresses }

// Canonical returns a value with its e-mail addresses in the form that fold gives
// them: at the door, before a value enters the log, that of users in state. A bank account
// gets its IBAN and BIC in their electronic form.
func (s *Setting) Canonical(text string, fold func(address string) (string, bool)) (string, error) {
	if s.account {
		text, _ = readAccount(text) // the error is for CheckNew
	}
	if !s.addresses {
		return text, nil
	}
	items := words(text)
	for i, item := range items {
		address, limit, limited := strings.Cut(item, ":")
		folded, ok := fold(address)
		if !ok {
			return "", fmt.Errorf("%s is no e-mail address", address)
		}
		if items[i] = folded; limited {
			items[i] += ":" + limit
		}
	}
	return strings.Join(items, ","), nil
}

// Text returns the value in force as text.
func (s *Setting) Text(r store.Reader) string {
	if row, ok := values.Get(r, store.ID(s.Name)); ok {
		return row.Text
	}
	if s.development == s.production && len(s.defaults) == 0 {
		return s.development
	}
	return s.DefaultIn(r, Mode.Of(r))
}

// Same reports whether two valid texts mean the same value, as 2d and 48h do.
func (s *Setting) Same(one, other string) bool {
	return one == other || s.normal != nil && s.normal(one) == s.normal(other)
}

// IsSet tells whether somebody has set a value, be it the default.
func (s *Setting) IsSet(r store.Reader) bool { return values.Has(r, store.ID(s.Name)) }

// Int is a whole number.
type Int struct{ *Setting }

// Of returns the value in force.
func (s Int) Of(r store.Reader) int64 {
	n, err := strconv.ParseInt(s.Text(r), 10, 64)
	mustParse(s.Setting, err)
	return n
}

// Bool is on ("1") or off ("0").
type Bool struct{ *Setting }

// Of returns the value in force.
func (s Bool) Of(r store.Reader) bool { return s.Text(r) == "1" }

// Words is a list of words separated by commas; spaces and empty items do not
// count.
type Words struct{ *Setting }

// Of returns the value in force.
func (s Words) Of(r store.Reader) []string { return s.Parse(s.Text(r)) }

// Parse returns the words of a value that may not be in force.
func (Words) Parse(text string) []string { return words(text) }

// Has tells whether the list holds a word.
func (s Words) Has(r store.Reader, word string) bool {
	rest := s.Text(r)
	for rest != "" {
		var item string
		item, rest, _ = strings.Cut(rest, ",")
		if item = strings.TrimSpace(item); item != "" && item == word {
			return true
		}
	}
	return false
}

func (s Bool) formerly(name string) Bool {
	s.Former = name
	return s
}

// Hours are hours of the day in UTC, such as "22-5", the last one included.
type Hours struct{ *Setting }

// Has tells whether an hour is one of them.
func (s Hours) Has(r store.Reader, hour int) bool {
	text := s.Text(r)
	if text == "" {
		return false
	}
	first, last, err := parseHours(text)
	mustParse(s.Setting, err)
	if first > last { // over midnight
		return hour >= first || hour <= last
	}
	return first <= hour && hour <= last
}

func parseHours(text string) (first, last int, err error) {
	from, to, _ := strings.Cut(text, "-")
	first, err = strconv.Atoi(from)
	last, err2 := strconv.Atoi(to)
	if err != nil || err2 != nil || min(first, last) < 0 || max(first, last) > 23 {
		return 0, 0, fmt.Errorf("%q is not two hours like 22-5", text)
	}
	return first, last, nil
}

// String is free text.
type String struct{ *Setting }

// Of returns the value in force.
func (s String) Of(r store.Reader) string { return s.Text(r) }

// Duration is a length of time, such as "7d" or "90m".
type Duration struct{ *Setting }

// Of returns the value in force in microseconds.
func (s Duration) Of(r store.Reader) int64 {
	d, err := parseDuration(s.Text(r))
	mustParse(s.Setting, err)
	return d
}

// Durations is a list of lengths of time.
type Durations struct{ *Setting }

// Of returns the value in force in microseconds.
func (s Durations) Of(r store.Reader) []int64 {
	list, err := parseDurations(s.Text(r))
	mustParse(s.Setting, err)
	return list
}

func parseDurations(text string) (list []int64, err error) {
	for _, item := range words(text) {
		d, err := parseDuration(item)
		if err != nil {
			return nil, err
		}
		list = append(list, d)
	}
	return list, nil
}

// Pairs is a list of name:number items.
type Pairs struct{ Parsed[[]Pair] }

// Pair is one item of Pairs.
type Pair struct {
	Name   string
	Number int64
}

// Number returns the number of a name.
func (s Pairs) Number(r store.Reader, name string) (int64, bool) {
	pairs := s.Of(r)
	at := slices.IndexFunc(pairs, func(p Pair) bool { return p.Name == name })
	if at < 0 {
		return 0, false
	}
	return pairs[at].Number, true
}

// mustParse fails on a stored text that Check would refuse: no update lets one
// in, so the row is damaged.
func mustParse(s *Setting, err error) {
	if err != nil {
		store.Corrupt("settings.values", []byte(s.Name), err)
	}
}

func words(text string) []string {
	list := []string{}
	for item := range strings.SplitSeq(text, ",") {
		if item = strings.TrimSpace(item); item != "" {
			list = append(list, item)
		}
	}
	return list
}

func parsePairs(text string) ([]Pair, error) {
	pairs := []Pair{}
	for _, item := range words(text) {
		at := strings.LastIndexByte(item, ':')
		if at < 1 {
			return nil, fmt.Errorf("%q is not name:number", item)
		}
		n, err := strconv.ParseInt(item[at+1:], 10, 64)
		if err != nil {
			return nil, fmt.Errorf("%q is not name:number", item)
		}
		pairs = append(pairs, Pair{Name: item[:at], Number: n})
	}
	return pairs, nil
}

// parseDuration reads Go durations and whole days ("7d"), in microseconds.
func parseDuration(text string) (int64, error) {
	if days, ok := strings.CutSuffix(text, "d"); ok {
		n, err := strconv.ParseInt(days, 10, 32)
		if err != nil || n < 0 || n > maxDays {
			return 0, fmt.Errorf("%q is not a duration", text)
		}
		return n * store.Day, nil
	}
	if text == "0" {
		return 0, nil
	}
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 || d.Microseconds() > maxDays*store.Day {
		return 0, fmt.Errorf("%q is not a duration", text)
	}
	return d.Microseconds(), nil
}

// maxDays bounds durations, a hundred years, far from where times overflow.
const maxDays = 36_500

func between[T cmp.Ordered](low, high T) func(T) error {
	return func(n T) error {
		if n < low || n > high {
			return fmt.Errorf("must be between %v and %v", low, high)
		}
		return nil
	}
}
