// Package list reads sanctions lists as their authorities publish them, and a bank's own list. It
// knows a format by its content. It refuses a file that is empty or cut, so that none replaces a good list.
package list

import (
	"crypto/sha256"
	"encoding/json"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Type says what an entry or a name stands for.
type Type string

// The types. A name of the type Any may be a person's or a company's.
const (
	Any     Type = "any"
	Person  Type = "person"
	Company Type = "company"
	Vessel  Type = "vessel" // or an aircraft
)

// Entry is one listed party.
type Entry struct {
	ID          string       `json:"id"`
	Type        Type         `json:"type"`
	Names       []Name       `json:"names,omitempty"` // the main name first
	Births      []Birth      `json:"births,omitempty"`
	Identifiers []Identifier `json:"identifiers,omitempty"`
}

// Name is a name or an alias. In a person's, what stands before a comma is the surname.
type Name struct {
	Text string `json:"text"`
	Weak bool   `json:"weak,omitempty"` // its authority says that it does not identify anybody alone
}

// Identifier is a crypto address, a BIC, or the number of an account or a document.
type Identifier struct {
	Kind string `json:"kind"`
	Text string `json:"text"`
}

// The kinds of identifier.
const (
	Address  = "address"
	BIC      = "bic"
	Document = "document"
)

// Digest changes with the names, the dates of birth and the identifiers, and with nothing else that a list says.
func (e *Entry) Digest() [32]byte {
	text, _ := json.Marshal(e) // It has only texts and numbers.
	return sha256.Sum256(text)
}

func (e *Entry) addName(weak bool, parts ...string) {
	name := Name{Text: strings.Join(strings.Fields(strings.Join(parts, " ")), " "), Weak: weak}
	if name.Text != "" {
		e.Names = append(e.Names, name)
	}
}

func (e *Entry) addBirth(text string) {
	birth, ok := ParseBirth(text)
	if ok {
		e.Births = append(e.Births, birth)
	}
}

// minNumberLength keeps numbers out that many unrelated documents have.
const minNumberLength = 6

// addIdentifier reports whether the text can identify anybody.
func (e *Entry) addIdentifier(kind, text string) bool {
	id := Identifier{Kind: kind, Text: strings.TrimSpace(text)}
	if len(Plain(text)) < minNumberLength || kind == Document && !strings.ContainsFunc(text, unicode.IsDigit) {
		return false
	}
	e.Identifiers = append(e.Identifiers, id)
	return true
}

// dropRepetitions keeps the first of each fact.
func (e *Entry) dropRepetitions() {
	e.Names = distinct(e.Names)
	e.Births = distinct(e.Births)
	e.Identifiers = distinct(e.Identifiers)
}

func distinct[T comparable](all []T) []T {
	if len(all) < 2 {
		return all
	}
	var kept []T
	seen := map[T]bool{}
	for _, one := range all {
		if !seen[one] {
			seen[one] = true
			kept = append(kept, one)
		}
	}
	return kept
}

// Plain is an identifier as it is compared: its letters and digits, in capitals.
func Plain(identifier string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return -1
		}
		return unicode.ToUpper(r)
	}, norm.NFKC.String(identifier))
}
