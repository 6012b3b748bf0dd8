package match

import "strings"

// sounds gives one spelling to what English, French, German and scholarly transliterations write differently. X stands for all hissing sounds.
var sounds = strings.NewReplacer(
	"schtsch", "X", "chtch", "X", "shch", "X", "tsch", "X", "dsch", "i", "sch", "X", "tch", "X", "dzh", "i", "sh", "X", "ch", "X", "zh", "X",
	"kh", "h", "gh", "g", "gue", "ge", "gui", "gi", "ph", "f", "th", "t", "dh", "d", "dj", "i", "ck", "k", "ce", "se", "ci", "si", "c", "k", "q", "k", "x", "ks",
	"tz", "ts", "z", "s", "w", "v", "ou", "u", "oo", "u", "j", "i", "y", "i",
)

func isVowel(letter byte) bool {
	return letter == 'a' || letter == 'e' || letter == 'i' || letter == 'o' || letter == 'u'
}

// fold is the same for most transliterations of a word. It drops doubled letters, the i that
// only softens a vowel, and silent endings.
func fold(plain string) string {
	if stem, is := strings.CutSuffix(plain, "ff"); is && len(stem) > 3 {
		plain = stem + "v"
	}
	spelt := sounds.Replace(plain)
	folded := make([]byte, 0, len(spelt))
	for i := range len(spelt) {
		letter := spelt[i]
		beforeVowel := i+1 < len(spelt) && isVowel(spelt[i+1])
		softens := letter == 'i' && beforeVowel && (i > 0 || spelt[1] == 'e' || spelt[1] == 'i')
		doubled := len(folded) > 0 && folded[len(folded)-1] == letter && letter > '9'
		if !softens && !doubled {
			folded = append(folded, letter)
		}
	}
	last := len(folded) - 1
	if last > 3 && (folded[last] == 'h' && isVowel(folded[last-1]) || folded[last] == 'e' && folded[last-1] == 'n') {
		folded = folded[:last]
	}
	return string(folded)
}

// withoutVowels keeps the consonants of a folded word. G and h are one letter in Ukrainian and Belarusian.
func withoutVowels(folded string) string {
	var kept []byte
	for i := range len(folded) {
		switch letter := folded[i]; {
		case letter == 'h':
			kept = append(kept, 'g')
		case !isVowel(letter):
			kept = append(kept, letter)
		}
	}
	return string(kept)
}

// costs say what an edit of a word counts.
type costs struct {
	vowel float64 // added, dropped, or changed to another one
	kin   float64 // a consonant for one that other transliterations have in its place
}

var (
	plainCosts = costs{vowel: 1, kin: 1}
	soundCosts = costs{vowel: 0.5, kin: 0.5}
)

func (c costs) of(letter byte) float64 {
	if isVowel(letter) {
		return c.vowel
	}
	return 1
}

func (c costs) change(a, b byte) float64 {
	switch pair := string([]byte{min(a, b), max(a, b)}); {
	case a == b:
		return 0
	case isVowel(a) && isVowel(b):
		return c.vowel
	case pair == "gh" || pair == "Xh" || pair == "Xs" || pair == "Xk" || pair == "uv":
		return c.kin
	}
	return 1
}

// longestWord is how many letters of a word are compared loosely. A longer one must be the same.
const longestWord = 40

// distance counts the edits that turn one word into another. Two swapped letters are one. Words that are far apart get a large number.
func distance(a, b string, c costs) float64 {
	if len(a) > longestWord || len(b) > longestWord || max(len(a)-len(b), len(b)-len(a)) > 3 {
		return longestWord
	}
	var rows [3][longestWord + 1]float64
	older, above, row := &rows[0], &rows[1], &rows[2]
	for j := range len(b) {
		row[j+1] = row[j] + c.of(b[j])
	}
	for i := range len(a) {
		older, above, row = above, row, older
		row[0] = above[0] + c.of(a[i])
		for j := range len(b) {
			row[j+1] = min(above[j+1]+c.of(a[i]), row[j]+c.of(b[j]), above[j]+c.change(a[i], b[j]))
			if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				row[j+1] = min(row[j+1], older[j-1]+1)
			}
		}
	}
	return row[len(b)]
}
