package match

import "slices"

// maxVariants bounds the ways to divide, and the ways to join, the words of one name.
const maxVariants = 4

// maxPieces is into how many words one is divided.
const maxPieces = 4

// divided returns the name with one word divided into words of the lists.
func (r *reader) divided(words []word) (variants [][]word) {
	for i, w := range words {
		number, isListed := r.numbers[w.plain]
		isUsual := isListed && len(r.terms[number].names) > 3 || legalParts[w.plain] || titles[w.plain]
		if isUsual || len(w.plain) < 4 || len(w.plain) > 2*maxWordLength || w.arabic != "" {
			continue
		}
		for _, pieces := range r.divisions(w.plain) {
			variants = append(variants, joinAbbreviations(slices.Concat(words[:i], pieces, words[i+1:])))
		}
	}
	slices.SortStableFunc(variants, func(a, b []word) int { return len(a) - len(b) })
	return variants[:min(len(variants), 2*maxVariants)]
}

// divisions returns the ways with the fewest pieces.
func (r *reader) divisions(plain string) (ways [][]word) {
	isWord := func(text string) bool {
		_, isListed := r.numbers[text]
		return isListed || legalParts[text] || particles[text] || text == "abdul" || text == "abdullah"
	}
	var divide func(done []word, rest string, pieces int)
	divide = func(done []word, rest string, pieces int) {
		if pieces == 1 && isWord(rest) {
			ways = append(ways, slices.Concat(done, wordsOf(rest, false)))
		}
		for at := len(rest) - 1; pieces > 1 && at > 0 && len(ways) < maxVariants; at-- {
			isLetter := at == 1 || at == len(rest)-1
			if (!isLetter || len(done) == 0 && pieces == 2) && isWord(rest[:at]) {
				divide(slices.Concat(done, wordsOf(rest[:at], false)), rest[at:], pieces-1)
			}
		}
	}
	for pieces := 2; pieces <= maxPieces && len(ways) < 2 && pieces <= 1+len(plain)/4; pieces++ {
		divide(nil, plain, pieces)
	}
	return ways
}

// joined returns the name with neighbours joined that the lists have as one word.
func (r *reader) joined(words []word) (variants [][]word) {
	for i := 0; i+1 < len(words) && len(variants) < maxVariants; i++ {
		both := word{plain: words[i].plain + words[i+1].plain}
		if words[i].arabic != "" && words[i+1].plain == "allah" {
			both.arabic = words[i].arabic + "الله"
		}
		_, isListed := r.numbers[both.plain]
		if isListed || both.arabic != "" {
			variants = append(variants, slices.Concat(words[:i], []word{both}, words[i+2:]))
		}
	}
	return variants
}
