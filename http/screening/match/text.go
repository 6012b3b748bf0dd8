package match

import "slices"

// maxRepetitions is how often the same word counts in a query. Without it a name of one repeated ligature takes seconds.
const maxRepetitions = 16

func withoutRepetitions(words []word) []word {
	if len(words) <= maxRepetitions {
		return words
	}
	seen := map[string]int{}
	return slices.DeleteFunc(words, func(w word) bool {
		seen[w.plain]++
		return seen[w.plain] > maxRepetitions
	})
}

// maxBetween is how many other words may stand among those of a name in a text.
const maxBetween = 2

// densest keeps the options of the shortest passage of a text that has most of a listed name. So "bank" in
// "bank transfer to Example Bank" does not make the words behind it a part of the name. The options are in the order of the text.
func (x *Index) densest(options []option, n *name) (best []option) {
	most := 0.0
	shortest := 0
	for first := range options {
		var has [maxWords]float64
		weight := 0.0
		for last := first; last < len(options); last++ {
			o := options[last]
			length := o.asked - options[first].asked
			if length >= len(n.words)+maxBetween {
				break
			}
			gain := max(0, x.terms[n.words[o.listed].term].weight*(1-o.loss)-has[o.listed])
			has[o.listed] += gain
			weight += gain
			const rounding = 1e-9
			if weight > most+rounding || weight > most-rounding && length < shortest {
				best = options[first : last+1]
				most = weight
				shortest = length
			}
		}
	}
	return best
}
