package match

import (
	"strings"
)

// maxRepetitions is how often the blessing counts in a query. Without it a name of that repeated ligature takes seconds.
const maxRepetitions = 16

// blessing is one character that stands for four Arabic words, each of which is like many listed names. It names nobody.
const blessing = "ﷺ"

// countedWords returns the words of a query's text. A word counts however often it has come before, since it may be a part of a name this time.
func countedWords(text string) []word {
	parts := strings.SplitAfterN(text, blessing, maxRepetitions+1)
	last := len(parts) - 1
	parts[last] = strings.ReplaceAll(parts[last], blessing, " ")
	return split(strings.Join(parts, ""))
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
