package carddata

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/gosimple/unidecode"
	"golang.org/x/text/unicode/norm"
)

const longestName = 21

// EmbossingNames are the forms of a name that a card may bear. Those that are too long are cut.
func EmbossingNames(first, last string) (names []string) {
	first, last = capitals(first), capitals(last)
	for _, name := range []string{first, first + " " + last, cut(first, longestName-2) + " " + cut(last, 1), cut(first, 1) + " " + last} {
		if name = cut(name, longestName); name != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func cut(text string, length int) string { return strings.TrimSpace(text[:min(len(text), length)]) }

// capitals writes a name in A to Z, with single blanks.
func capitals(name string) string {
	return strings.Join(strings.Fields(strings.Map(func(letter rune) rune {
		switch {
		case 'A' <= letter && letter <= 'Z':
			return letter
		case letter == ' ' || letter == '-':
			return ' '
		}
		return -1
	}, strings.ToUpper(latin(name)))), " ")
}

// lacking spells small letters for which unidecode has only a sign, or nothing. The Cyrillic soft
// sign, the Arabic hamza and the silent initial of Hangul stand for no letter of their own.
var lacking = map[rune]string{
	'ə': "a", 'ǝ': "e", 'ʌ': "v", 'ә': "a", 'ӛ': "a", 'ӏ': "i", 'ԛ': "q", 'ԝ': "w", 'ԥ': "p", 'ӷ': "g", 'ъ': "a",
	'ا': "a", 'أ': "a", 'ٱ': "a", 'إ': "i", 'ع': "a", 'ة': "a", 'ۃ': "a", 'ى': "a", 'ې': "e", 'ۑ': "y",
	'א': "a", 'ע': "a", 'อ': "o", 'ኢ': "i", 'ь': "", 'ء': "", 'ᄋ': "",
}

// hardSign is silent before these vowels. Anywhere else it is the Bulgarian vowel.
var hardSign = regexp.MustCompile(`(?i)ъ([еёюя])`)

// latin writes a name in ASCII. A letter without a known spelling becomes X, so that whoever
// picks a name for the card sees the gap.
func latin(name string) string {
	var out strings.Builder
	for _, letter := range hardSign.ReplaceAllString(name, "$1") {
		spelt, plain := unidecode.Unidecode(string(letter)), norm.NFKC.String(string(letter))
		switch own, known := lacking[unicode.ToLower(letter)]; {
		case !unicode.IsLetter(letter) || strings.ContainsFunc(spelt, unicode.IsLetter):
		case known:
			spelt = own
		case plain != string(letter): // a presentation form
			spelt = latin(plain)
		case unicode.IsUpper(letter) && unicode.ToLower(letter) != letter:
			spelt = latin(string(unicode.ToLower(letter)))
		case !unicode.Is(unicode.Lm, letter): // those are apostrophes and marks of length
			spelt = "X"
		}
		out.WriteString(spelt)
	}
	return out.String()
}
