package match

import "strings"

// sounds gives one spelling to what English, French, German and scholarly transliterations write differently. X stands for all hissing sounds.
var sounds = strings.NewReplacer(
	"schtsch", "X", "chtch", "X", "shch", "X", "tsch", "X", "dsch", "i", "sch", "X", "tch", "X", "dzh", "i", "sh", "X", "ch", "X", "zh", "X",
	"kh", "h", "gh", "g", "gue", "ge", "gui", "gi", "ph", "f", "th", "t", "dh", "d", "dj", "i", "ck", "k", "ce", "se", "ci", "si", "c", "k", "q", "k", "x", "ks",
	"tz", "ts", "z", "s", "w", "v", "ou", "u", "oo", "u", "j", "i", "y", "i",
)

var vowels = [256]bool{'a': true, 'e': true, 'i': true, 'o': true, 'u': true}

func isVowel(letter byte) bool { return vowels[letter] }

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

// costs say what the edits of a word count, by letter. They are tables because matching spends most of its time on them.
type costs struct {
	of     [256]float32 // a letter that is added or dropped
	change [256][256]float32
}

var (
	plainCosts = newCosts(1)
	soundCosts = newCosts(0.5)
)

// newCosts gives the cost to an edit of vowels, and to a consonant for one that other transliterations have in its place. Other edits count 1.
func newCosts(cost float32) *costs {
	c := new(costs)
	for a := range c.of {
		c.of[a] = 1
		if vowels[a] {
			c.of[a] = cost
		}
		for b := range c.of {
			c.change[a][b] = 1
			if vowels[a] && vowels[b] {
				c.change[a][b] = cost
			}
		}
		c.change[a][a] = 0
	}
	for _, kin := range []string{"gh", "Xh", "Xs", "Xk", "uv"} {
		c.change[kin[0]][kin[1]] = cost
		c.change[kin[1]][kin[0]] = cost
	}
	return c
}

// maxWordLength is how many letters of a word are compared loosely. A longer one must be the same.
const maxWordLength = 40

// distance counts the edits that turn one word into another. Two swapped letters are one. Words that are further apart than most get a large number.
func distance(a, b string, c *costs, most float64) float64 {
	lengths := max(len(a)-len(b), len(b)-len(a))
	if len(a) > maxWordLength || len(b) > maxWordLength || lengths > 3 || float64(lengths)*float64(c.of['a']) > most {
		return maxWordLength
	}
	var rows [3][maxWordLength + 1]float32
	older, above, row := &rows[0], &rows[1], &rows[2]
	for j := range len(b) {
		row[j+1] = row[j] + c.of[b[j]]
	}
	for i := range len(a) {
		older, above, row = above, row, older
		dropped, changed := c.of[a[i]], &c.change[a[i]]
		row[0] = above[0] + dropped
		least := row[0]
		for j := range len(b) {
			edits := smaller(smaller(above[j+1]+dropped, row[j]+c.of[b[j]]), above[j]+changed[b[j]])
			if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				edits = smaller(edits, older[j-1]+1)
			}
			row[j+1] = edits
			least = smaller(least, edits)
		}
		if float64(least) > most { // No later row has a smaller one.
			return maxWordLength
		}
	}
	return float64(row[len(b)])
}

// smaller is min without its care for NaN and negative zero.
func smaller(a, b float32) float32 {
	if a < b {
		return a
	}
	return b
}
