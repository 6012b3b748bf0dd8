package transfers

import (
	"slices"
	"strings"
	"unicode"

	"coffer/http/service/latin"
)

// nameMatch says how a name that a payer has given fits the holder of an account.
type nameMatch string

const (
	fullMatch  nameMatch = "MATCH"
	closeMatch nameMatch = "CLOSE_MATCH"
	noMatch    nameMatch = "NO_MATCH"
	notChecked nameMatch = "NOT_CHECKED"
)

// matchNames ignores case, accents, punctuation and spacing. A close match has the same words in another order, or with
// initials, with a middle name more or less, or with up to two typos. One word alone is never close to a longer name.
func matchNames(given, holder string) nameMatch {
	givenWords, holderWords := wordsOf(given), wordsOf(holder)
	switch {
	case given == "" || len(holderWords) == 0:
		return notChecked
	case strings.Join(givenWords, "") == strings.Join(holderWords, ""):
		return fullMatch
	case areClose(givenWords, holderWords):
		return closeMatch
	}
	return noMatch
}

func wordsOf(name string) (words []string) {
	isBreak := func(r rune) bool {
		return !unicode.In(r, unicode.Letter, unicode.Digit, unicode.Mark) && r != '\'' && r != '’'
	}
	isIgnored := func(r rune) bool { return !unicode.In(r, unicode.Letter, unicode.Digit, unicode.Mc) }
	for _, word := range strings.FieldsFunc(name, isBreak) {
		if latin.IsScriptOf(word) {
			word = latin.Spell(word)
		}
		letters := slices.DeleteFunc([]rune(strings.ToLower(word)), isIgnored)
		if len(letters) > 0 {
			words = append(words, string(letters))
		}
	}
	return words
}

const maxTypos = 2

// areClose pairs each word of the shorter name with one of the longer. At least one pair must be whole words, and the
// longer name must not keep its first or last word unpaired.
func areClose(given, holder []string) bool {
	shorter, longer := given, slices.Clone(holder)
	if len(given) > len(holder) {
		shorter, longer = holder, slices.Clone(given)
	}
	if len(shorter) < min(2, len(longer)) || len(longer)-len(shorter) > 2 {
		return false
	}
	ends := []string{longer[0], longer[len(longer)-1]}
	var unpaired []string
	for _, word := range shorter {
		at := slices.Index(longer, word)
		if at < 0 {
			unpaired = append(unpaired, word)
		} else {
			longer = slices.Delete(longer, at, at+1)
		}
	}
	typos, initials := 0, 0
	for _, word := range unpaired {
		at := slices.IndexFunc(longer, func(other string) bool { return isTypoOf(word, other) || isInitialOf(word, other) })
		if at < 0 {
			return false
		}
		if isInitialOf(word, longer[at]) {
			initials++
		} else {
			typos += editDistance([]rune(word), []rune(longer[at]))
		}
		longer = slices.Delete(longer, at, at+1)
	}
	lacksEnd := slices.ContainsFunc(longer, func(word string) bool { return slices.Contains(ends, word) })
	return typos <= maxTypos && initials < len(shorter) && !lacksEnd
}

func isInitialOf(a, b string) bool {
	x, y := []rune(a), []rune(b)
	return min(len(x), len(y)) == 1 && x[0] == y[0]
}

// isTypoOf allows one typo from four letters on, and two from eight.
func isTypoOf(a, b string) bool {
	x, y := []rune(a), []rune(b)
	return editDistance(x, y) <= min(max(len(x), len(y))/4, maxTypos)
}

// editDistance counts the letters that are added, dropped or replaced, and the pairs that are swapped.
func editDistance(a, b []rune) int {
	rows := make([][]int, len(a)+1)
	for i := range rows {
		rows[i] = make([]int, len(b)+1)
		for j := range rows[i] {
			if i == 0 || j == 0 {
				rows[i][j] = i + j
				continue
			}
			replaced := rows[i-1][j-1]
			if a[i-1] != b[j-1] {
				replaced++
			}
			rows[i][j] = min(replaced, rows[i-1][j]+1, rows[i][j-1]+1)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				rows[i][j] = min(rows[i][j], rows[i-2][j-2]+1)
			}
		}
	}
	return rows[len(a)][len(b)]
}
