package match

import "strings"

// Arabic script leaves short vowels out, so its words are compared with Latin ones by their consonants.

// arabicLetters are the ways in which Latin spellings write each consonant, in the letters of consonantsOf.
var arabicLetters = map[rune]string{
	'ب': "b", 'پ': "b", 'ت': "t", 'ط': "t", 'ث': "ts", 'ج': "jg", 'چ': "X", 'ح': "h", 'خ': "h", 'ه': "h", 'ھ': "h", 'ہ': "h", 'د': "d", 'ډ': "d", 'ذ': "dz", 'ض': "dz",
	'ظ': "zd", 'ر': "r", 'ز': "z", 'ژ': "jz", 'س': "s", 'ص': "s", 'ش': "X", 'غ': "g", 'گ': "g", 'ګ': "g", 'ف': "f", 'ق': "kg", 'ك': "k", 'ک': "k",
	'ل': "l", 'م': "m", 'ن': "n", 'ټ': "t", 'ړ': "r", 'ڼ': "n", 'ځ': "zj", 'څ': "sX", 'ښ': "Xh", 'ږ': "zg",
}

var latinConsonants = strings.NewReplacer(
	"tch", "X", "sch", "X", "sh", "X", "ch", "X", "kh", "h", "gh", "g", "th", "t", "dh", "d", "zh", "j", "dj", "j", "ph", "f",
	"ce", "s", "ci", "s", "c", "k", "q", "k", "x", "ks", "p", "b", "a", "", "e", "", "i", "", "o", "", "u", "", "y", "", "w", "", "v", "",
)

// consonantsOf returns the consonants of a Latin word.
func consonantsOf(plain string) string { return tidy(latinConsonants.Replace(plain)) }

// tidy drops what the two scripts write differently: doubled letters, and an h at the end.
func tidy(consonants string) string {
	var kept []byte
	for i := range len(consonants) {
		if i == 0 || consonants[i] != consonants[i-1] {
			kept = append(kept, consonants[i])
		}
	}
	if len(kept) > 1 {
		return strings.TrimSuffix(string(kept), "h")
	}
	return string(kept)
}

// maxReadings bounds the readings of one word.
const maxReadings = 8

// readings returns the consonants that a Latin spelling of an Arabic word may have.
func readings(arabic string) []string {
	all := []string{""}
	for _, letter := range arabic {
		ways, earlier := arabicLetters[letter], all
		if ways == "" {
			continue
		}
		all = nil
		for _, way := range ways {
			for _, start := range earlier {
				all = append(all, start+string(way))
			}
		}
		all = all[:min(len(all), maxReadings)]
	}
	for i := range all {
		all[i] = tidy(all[i])
	}
	return all
}

// vowelsAgree compares what Arabic does write of its vowels: the long ones, and those at the start and at the end.
func vowelsAgree(arabic, plain string) bool {
	letters := []rune(arabic)
	first, last := letters[0], letters[len(letters)-1]
	startsOpen := strings.ContainsAny(plain[:1], "aeiou")
	endsOpen := strings.ContainsAny(plain[len(plain)-1:], "aeiouyw")
	switch {
	case strings.ContainsRune(arabic, 'و') && !strings.ContainsAny(plain, "ouwv"):
	case strings.ContainsAny(arabic, "يیې") && !strings.ContainsAny(plain, "eiy"):
	case strings.ContainsRune(arabic, 'ا') && !strings.ContainsAny(plain, "ae") && first != 'ا':
	case arabicLetters[first] != "" && (startsOpen || strings.ContainsAny(plain[:1], "wyv")):
	case strings.ContainsRune("اأإآع", first) && !startsOpen:
	case strings.ContainsRune("يیىةاو", last) && !endsOpen && !strings.HasSuffix(plain, "h"):
	case arabicLetters[last] != "" && arabicLetters[last] != "h" && endsOpen && !strings.HasSuffix(plain, "e"):
	default:
		return true
	}
	return false
}

// arabicParticles are words that weigh nothing, or that have one usual spelling.
var arabicParticles = map[string]string{"بن": "bin", "ابن": "bin", "بنت": "bint", "ولد": "ould", "آل": "al", "ال": "al", "عبد": "abd", "الله": "allah"}

// arabicWords takes the article off a word, and cuts a name such as Abdulhamid in two.
func arabicWords(text string) []word {
	if plain, known := arabicParticles[text]; known {
		return []word{{plain: plain}}
	}
	if rest, is := strings.CutPrefix(text, "عبد"); is && strings.HasPrefix(rest, "ال") {
		return append(arabicWords("عبد"), arabicWords(rest)...)
	}
	if rest, is := strings.CutPrefix(text, "ال"); is && len([]rune(rest)) > 2 && spell(rest) != "" {
		return []word{{plain: "al"}, {plain: spell(rest), arabic: rest}}
	}
	if spell(text) == "" {
		return nil
	}
	return []word{{plain: spell(text), arabic: text}}
}
