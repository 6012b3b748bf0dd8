package match

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"coffer/http/service/latin"
)

// word is one word of a name.
type word struct {
	plain   string // in small Latin letters and digits
	arabic  string // as it is written, if that is in Arabic script
	surname bool   // it stands before a comma
	dotted  bool   // a dot follows it

	beforeBreak bool // a comma, a bracket, a dash or the like follows it
	// beforeForm and behindForm say that weighty has left out a legal form beside it.
	beforeForm, behindForm bool
}

// split cuts a name into words, whatever its case, accents and script. An apostrophe or an invisible
// character ends no word. Each Chinese or Korean character is a word.
func split(name string) (words []word) {
	var letters []rune
	end := func(next rune) {
		if len(letters) > 0 {
			words = append(words, wordsOf(string(letters), next == '.')...)
		}
		letters = letters[:0]
	}
	hasComma := false
	previous := ' '
	for _, r := range norm.NFKC.String(name) {
		switch {
		case unicode.In(r, unicode.M, unicode.Cf) || strings.ContainsRune("'`’‘ʻʼʿʾ´ـ", r):
		case unicode.In(r, unicode.Han, unicode.Hangul):
			end(' ')
			letters = append(letters, r)
			end(' ')
		case unicode.IsLetter(r) || unicode.IsDigit(r):
			letters = append(letters, unicode.ToLower(r))
		default:
			end(r)
		}
		for i := 0; r == ',' && !hasComma && i < len(words); i++ {
			words[i].surname = true
		}
		hasComma = hasComma || r == ','
		if len(words) > 0 && isBreak(previous, r) {
			words[len(words)-1].beforeBreak = true
		}
		previous = r
	}
	end(' ')
	return joinAbbreviations(words)
}

// isBreak reports whether a character sets two parts of a line apart. A hyphen does so only behind a space.
func isBreak(previous, r rune) bool {
	return strings.ContainsRune(",;:/|()[]\"«»“”–—\n", r) || r == '-' && previous == ' '
}

// servant is the start of names such as Abdul Hamid, which are written in one, two or three words.
var servant = regexp.MustCompile(`^abd(?:(?:ou|[aeiou])l?|l)(.*)$`)

func wordsOf(text string, dotted bool) []word {
	if strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Arabic, r) }) {
		return arabicWords(text)
	}
	plain := spell(text)
	found := servant.FindStringSubmatch(plain)
	switch {
	case plain == "":
		return nil
	case found != nil && strings.HasPrefix("lah", found[1]) && len(found[1]) > 1, found != nil && found[1] == "ah":
		return []word{{plain: "abd"}, {plain: "allah"}}
	case found != nil && found[1] == "" && strings.HasSuffix(plain, "l"):
		return []word{{plain: "abd"}}
	case found != nil && len(found[1]) > 3:
		return []word{{plain: "abd"}, {plain: found[1]}}
	}
	return []word{{plain: plain, dotted: dotted}}
}

// lookalikes are Cyrillic and Greek letters that pass for Latin ones. spell replaces them in a word
// that is mostly Latin, since that is how a name is hidden from a search.
var lookalikes = strings.NewReplacer("а", "a", "в", "b", "е", "e", "к", "k", "м", "m", "н", "h", "о", "o", "р", "p", "с", "c", "т", "t", "у", "y", "х", "x",
	"і", "i", "ј", "j", "ѕ", "s", "α", "a", "ε", "e", "ι", "i", "κ", "k", "ν", "v", "ο", "o", "ρ", "p", "τ", "t")

func spell(text string) string {
	ascii, others := 0, 0
	for _, r := range text {
		if r <= unicode.MaxASCII {
			ascii++
		} else {
			others++
		}
	}
	if others == 0 {
		return text
	}
	if ascii >= others {
		text = lookalikes.Replace(text)
	}
	return strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, latin.Spell(text))
}

// joinAbbreviations makes one word of letters such as S.A.R.L., where that is a legal form.
func joinAbbreviations(words []word) []word {
	for i := 0; i < len(words); i++ {
		joined, longest := "", 0
		for n := 1; i+n <= len(words) && n <= 6 && len(words[i+n-1].plain) == 1; n++ {
			joined += words[i+n-1].plain
			if n > 1 && legalWords[joined] {
				longest = n
			}
		}
		if longest > 0 {
			words = slices.Replace(words, i, i+longest, word{plain: joined[:longest], surname: words[i].surname})
		}
	}
	return words
}
