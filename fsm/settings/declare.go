package settings

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"coffer/store"
)

// declared lists all settings in the order of values.go. It is filled while
// the package's variables are initialised and never changed later.
var declared []*Setting

// All lists every setting.
func All() []*Setting { return slices.Clone(declared) }

// Find returns the setting of a name.
func Find(name string) (*Setting, bool) {
	at := slices.IndexFunc(declared, func(s *Setting) bool { return s.Name == name })
	if at < 0 {
		return nil, false
	}
	return declared[at], true
}

func declare(s Setting) *Setting {
	if _, taken := Find(s.Name); taken {
		panic("settings: " + s.Name + " is declared twice")
	}
	for _, text := range []string{s.development, s.production} {
		if err := s.Check(text); err != nil {
			panic("settings: default of " + s.Name + ": " + err.Error())
		}
	}
	declared = append(declared, &s)
	return &s
}

func integer(name string, value, low, high int64, doc string) Int {
	text := strconv.FormatInt(value, 10)
	return Int{declare(Setting{Name: name, Doc: doc, development: text, production: text, normal: normalNumber, check: wholeNumber(low, high)})}
}

// wholeNumber returns the check of a text that must be a number from low to high.
func wholeNumber(low, high int64) func(text string) error {
	inRange := between(low, high)
	return func(text string) error {
		n, err := strconv.ParseInt(text, 10, 64)
		if err != nil {
			return errors.New("is not a whole number")
		}
		return inRange(n)
	}
}

// boolean declares a switch with its defaults in development and production.
func boolean(name string, development, production bool, doc string) Bool {
	return Bool{declare(Setting{Name: name, Doc: doc, development: digit(development), production: digit(production), check: zeroOrOne})}
}

func zeroOrOne(text string) error {
	if text != "0" && text != "1" {
		return errors.New("is neither 0 nor 1")
	}
	return nil
}

func digit(on bool) string {
	if on {
		return "1"
	}
	return "0"
}

func wordList(name, value, doc string) Words {
	return Words{declare(Setting{Name: name, Doc: doc, development: value, production: value, normal: normalWords, check: printable})}
}

// addressList declares a list of e-mail addresses.
func addressList(name, doc string) Words {
	list := wordList(name, "", doc)
	list.addresses = true
	return list
}

func oneOf(name, development, production, doc string, allowed ...string) String {
	return String{declare(Setting{Name: name, Doc: doc, development: development, production: production, check: func(text string) error {
		if !slices.Contains(allowed, text) {
			return fmt.Errorf("is none of %s", strings.Join(allowed, ", "))
		}
		return nil
	}})}
}

func freeText(name, value, doc string) String {
	return String{declare(Setting{Name: name, Doc: doc, development: value, production: value, check: printable})}
}

func printable(text string) error {
	for _, letter := range text {
		if letter < ' ' || letter == 0x7f {
			return errors.New("holds a control character")
		}
	}
	return nil
}

// hours declares hours of the day; an empty text is none.
func hours(name, value, doc string) Hours {
	return Hours{declare(Setting{Name: name, Doc: doc, development: value, production: value, check: func(text string) error {
		if text == "" {
			return nil
		}
		_, _, err := parseHours(text)
		return err
	}})}
}

func duration(name, value, doc string) Duration { return durationFrom(0, name, value, doc) }

// durationFrom declares a duration of at least so many microseconds.
func durationFrom(least int64, name, value, doc string) Duration {
	return Duration{declare(Setting{Name: name, Doc: doc, development: value, production: value, normal: normalDurations, check: func(text string) error {
		d, err := parseDuration(text)
		if err == nil && d < least {
			err = fmt.Errorf("must be at least %d seconds", least/store.Second)
		}
		return err
	}})}
}

// durations declares a list of them with its defaults in development and production.
func durations(name, development, production, doc string) Durations {
	return Durations{declare(Setting{Name: name, Doc: doc, development: development, production: production, normal: normalDurations, check: func(text string) error {
		_, err := parseDurations(text)
		return err
	}})}
}

// pairList declares name:number items; extra may refuse a list as a whole.
func pairList(name, value, doc string, extra func([]Pair) error) Pairs {
	return Pairs{parsed(name, value, "", doc, func(text string) ([]Pair, error) {
		pairs, err := parsePairs(text)
		if err != nil {
			return nil, err
		}
		return pairs, extra(pairs)
	})}
}

// addressPairs declares address:number items.
func addressPairs(name, doc string, extra func([]Pair) error) Pairs {
	pairs := pairList(name, "", doc, extra)
	pairs.addresses = true
	return pairs
}

func positive(pairs []Pair) error {
	for _, p := range pairs {
		if p.Number < 1 {
			return fmt.Errorf("%s:%d is not positive", p.Name, p.Number)
		}
	}
	return nil
}

// ladder accepts ranks whose bounds start at 0 and rise.
func ladder(pairs []Pair) error {
	if len(pairs) == 0 || pairs[0].Number != 0 {
		return errors.New("the first bound is not 0")
	}
	for i := range pairs[1:] {
		if pairs[i+1].Number <= pairs[i].Number {
			return errors.New("the bounds do not rise")
		}
	}
	return nil
}
