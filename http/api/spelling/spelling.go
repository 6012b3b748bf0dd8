// Package spelling finds the name that somebody has probably meant.
package spelling

import "strings"

// maxSlips is the most changes by which Nearest takes a name for a misspelling.
const maxSlips = 2

var separators = strings.NewReplacer("-", "", "_", "", " ", "")

// Nearest returns the first of the known names that is most like a name, or nothing if none is close. Letter case and
// the separators between words do not count. A third of the name may differ, up to maxSlips characters.
func Nearest(name string, known []string) (nearest string) {
	name = fold(name)
	least := min(len(name)/3, maxSlips) + 1
	for _, candidate := range known {
		folded := fold(candidate)
		if len(name) > len(folded)+maxSlips { // This bounds the work for a long name.
			continue
		}
		if d := Distance(name, folded); d < least {
			nearest, least = candidate, d
		}
	}
	return nearest
}

func fold(name string) string { return strings.ToLower(separators.Replace(name)) }

// Distance counts the insertions, deletions, replacements and swaps of neighbours that turn a into b.
func Distance(a, b string) int {
	before, last, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		before, last, row = last, row, before
		row[0] = i + 1
		for j := range len(b) {
			row[j+1] = min(last[j+1], row[j], last[j]) + 1
			if a[i] == b[j] {
				row[j+1] = last[j]
			} else if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				row[j+1] = min(row[j+1], before[j-1]+1)
			}
		}
	}
	return row[len(b)]
}
