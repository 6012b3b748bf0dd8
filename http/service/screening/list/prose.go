package list

import (
	"regexp"
	"strings"
	"unicode"
)

// The UN, the EU and the UK write notes into names, and sentences around numbers.

var (
	brackets    = regexp.MustCompile(`\(([^()]*)\)`)
	betweenName = regexp.MustCompile(`;| [b-h]\) |, born .*`)
)

// addNames takes a text such as "Example Bank (EB); Sample Bank". A name with brackets counts with them and without.
// What stands in them is a name too, if it is quoted or in another script.
func (e *Entry) addNames(weak bool, parts ...string) {
	text := strings.Join(parts, " ")
	outside := brackets.ReplaceAllString(text, " ")
	add := func(names string) {
		for _, name := range betweenName.Split(names, -1) {
			e.addName(weak, clip(name))
		}
	}
	if !betweenName.MatchString(text) {
		add(text)
	}
	add(outside)
	for _, found := range brackets.FindAllStringSubmatch(text, -1) {
		inside := strings.TrimPrefix(found[1], "original script:")
		isQuoted := strings.HasPrefix(inside, `"`)
		isOtherScript := strings.ContainsFunc(inside, unicode.IsLetter) && hasLatin(inside) != hasLatin(outside)
		if isQuoted || isOtherScript {
			add(strings.Trim(inside, `"`))
		}
	}
}

func hasLatin(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Latin, r) })
}

// clip shortens a name to MaxName, so that no authority's list is refused for a single one.
func clip(name string) string {
	letters := []rune(strings.Join(strings.Fields(name), " "))
	return string(letters[:min(len(letters), MaxName)])
}

// numberInText is some groups with digits, and perhaps one or two capitals before them.
var numberInText = regexp.MustCompile(`\b(?:[A-Z]{1,2} )?[\pL/-]*\d[\pL\d./-]*(?: [A-Z]*\d[A-Z\d./-]*)*`)

// addNumbers takes the numbers of documents out of a text such as "Passport number AB 123456 (expired 2016)".
func (e *Entry) addNumbers(text string) {
	if !strings.ContainsFunc(text, unicode.IsLower) && !strings.ContainsAny(text, "(,;:") {
		e.addIdentifier(Document, text)
	}
	for _, found := range numberInText.FindAllString(brackets.ReplaceAllString(text, ","), -1) {
		e.addIdentifier(Document, strings.TrimRight(found, "./-"))
	}
}

// addressInText is one of Ethereum and its like, of Bitcoin, or of Tron.
var addressInText = regexp.MustCompile(`\b(?:0x[0-9a-fA-F]{40}|bc1[a-z0-9]{25,87}|[13T][a-km-zA-HJ-NP-Z1-9]{25,34})\b`)

// addAddresses takes the crypto addresses out of a remark.
func (e *Entry) addAddresses(remark string) {
	for _, found := range addressInText.FindAllString(remark, -1) {
		e.addIdentifier(Address, strings.Clone(found))
	}
}
