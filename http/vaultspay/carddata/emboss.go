package carddata

import (
	"slices"
	"strings"

	"coffer/http/service/latin"
)

const longestName = 21

// EmbossingNames are the forms of a name that a card may bear. Those that are too long are cut.
func EmbossingNames(first, last string) (names []string) {
	first, last = capitals(first), capitals(last)
	for _, name := range []string{first, first + " " + last, cut(first, longestName-2) + " " + cut(last, 1), cut(first, 1) + " " + last} {
		if name = cut(name, longestName); name != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func cut(text string, length int) string { return strings.TrimSpace(text[:min(len(text), length)]) }

// capitals writes a name in A to Z, with single blanks.
func capitals(name string) string {
	return strings.Join(strings.Fields(strings.Map(func(letter rune) rune {
		switch {
		case 'A' <= letter && letter <= 'Z':
			return letter
		case letter == ' ' || letter == '-':
			return ' '
		}
		return -1
	}, strings.ToUpper(latin.Spell(name)))), " ")
}
