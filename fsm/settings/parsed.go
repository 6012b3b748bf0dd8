package settings

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"

	"coffer/store"
)

// Parsed is a value with a form of its own. While it is empty, a test installation may
// have a test value in its place.
type Parsed[T any] struct {
	*Setting
	sandbox string
	parse   func(text string) (T, error)
	latest  *atomic.Pointer[parsedText[T]]
}

// parsedText is the latest text with what it means: a memory of a pure function, no state.
type parsedText[T any] struct {
	text  string
	value T
}

func parsed[T any](name, value, sandbox, doc string, parse func(string) (T, error)) Parsed[T] {
	declared := declare(Setting{Name: name, Doc: doc, development: value, production: value, check: func(text string) error {
		_, err := parse(text)
		return err
	}})
	return Parsed[T]{declared, sandbox, parse, new(atomic.Pointer[parsedText[T]])}
}

// Of returns the value in force. It belongs to the setting.
func (s Parsed[T]) Of(r store.Reader) T {
	text := s.Text(r)
	if text == "" && s.sandbox != "" && Sandbox.Of(r) {
		text = s.sandbox
	}
	if latest := s.latest.Load(); latest != nil && latest.text == text {
		return latest.value
	}
	value, err := s.parse(text)
	mustParse(s.Setting, err)
	s.latest.Store(&parsedText[T]{text, value})
	return value
}

// After returns the value that would be in force after some changes. A change that the command
// would refuse does not count.
func (s Parsed[T]) After(r store.Reader, changes []Change) T {
	value, err := s.parse(s.TextAfter(r, changes))
	if err != nil {
		return s.Of(r)
	}
	return value
}

// fromJSON reads a value without unknown members. An empty text is the zero value.
func fromJSON[T any](text string) (value T, err error) {
	if text == "" {
		return value, nil
	}
	if !json.Valid([]byte(text)) {
		return value, errors.New("is not JSON")
	}
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.DisallowUnknownFields()
	err = decoder.Decode(&value)
	return value, err
}

// listOf reads a JSON array of items that say what is wrong with them.
func listOf[T interface{ check() error }](text string) ([]T, error) {
	list, err := fromJSON[[]T](text)
	for i := 0; i < len(list) && err == nil; i++ {
		if err = list[i].check(); err != nil {
			err = fmt.Errorf("item %d: %w", i+1, err)
		}
	}
	return list, err
}

// matching takes the texts of one form.
func matching(form, words string) func(string) (string, error) {
	pattern := regexp.MustCompile("^(" + form + ")$")
	return func(text string) (string, error) {
		if !pattern.MatchString(text) {
			return "", errors.New("is not " + words)
		}
		return text, nil
	}
}

func among(member, value string, allowed ...string) error {
	return unless(slices.Contains(allowed, value), member+" is none of "+strings.Join(allowed, ", "))
}

func unless(holds bool, fault string) error {
	if holds {
		return nil
	}
	return errors.New(fault)
}
