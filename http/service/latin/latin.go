// Package latin spells names of any script in ASCII, for cards and for files to banks.
package latin

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/gosimple/unidecode"
	"golang.org/x/text/unicode/norm"
)

// lacking spells small letters for which unidecode has only a sign, or nothing. The Cyrillic soft
// sign, the Arabic hamza and the silent initial of Hangul stand for no letter of their own.
var lacking = map[rune]string{
	'ə': "a", 'ǝ': "e", 'ʌ': "v", 'ә': "a", 'ӛ': "a", 'ӏ': "i", 'ԛ': "q", 'ԝ': "w", 'ԥ': "p", 'ӷ': "g", 'ъ': "a",
	'ا': "a", 'أ': "a", 'ٱ': "a", 'إ': "i", 'ع': "a", 'ة': "a", 'ۃ': "a", 'ى': "a", 'ې': "e", 'ۑ': "y",
	'א': "a", 'ע': "a", 'อ': "o", 'ኢ': "i", 'ь': "", 'ء': "", 'ᄋ': "",
}

// hardSign is silent before these vowels. Anywhere else it is the Bulgarian vowel.
var hardSign = regexp.MustCompile(`(?i)ъ([еёюя])`)

// Spell writes a name in ASCII. A letter without a known spelling becomes X, so that whoever
// reads the name sees the gap.
func Spell(name string) string {
	var out strings.Builder
	for _, letter := range hardSign.ReplaceAllString(name, "$1") {
		spelt, plain := unidecode.Unidecode(string(letter)), norm.NFKC.String(string(letter))
		switch own, known := lacking[unicode.ToLower(letter)]; {
		case !unicode.IsLetter(letter) || strings.ContainsFunc(spelt, unicode.IsLetter):
		case known:
			spelt = own
		case plain != string(letter): // a presentation form
			spelt = Spell(plain)
		case unicode.IsUpper(letter) && unicode.ToLower(letter) != letter:
			spelt = Spell(string(unicode.ToLower(letter)))
		case !unicode.Is(unicode.Lm, letter): // those are apostrophes and marks of length
			spelt = "X"
		}
		out.WriteString(spelt)
	}
	return out.String()
}
