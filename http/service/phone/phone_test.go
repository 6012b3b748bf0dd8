package phone

import (
	"slices"
	"testing"
)

func TestAllSpellingsOfANumberBeginAlike(t *testing.T) {
	for _, c := range [][3]string{
		{"971", "500000123", "971500000123"},
		{"971", "0500000123", "971500000123"},
		{"971", "971500000123", "971500000123"},
		{"971", "00971500000123", "971500000123"},
		{"0971", "0500000123", "971500000123"},
		{"7", "87011234567", "77011234567"},
		{"7", "8001234567", "78001234567"},   // This 8 belongs to the number,
		{"39", "0612345678", "390612345678"}, // and so does this 0.
		{"36", "06301234567", "36301234567"},
		{"1", "14155550123", "14155550123"},
		{"1684", "7331234", "16847331234"},
		{"54", "0111523456789", "5491123456789"},
		{"999", "01234", "99901234"}, // Nobody knows these three.
		{"971", "0123", "9710123"},
		{"0", "0000", "00000"},
	} {
		got := Spellings(c[0], c[1])
		if got[0] != c[2] || got[len(got)-1] != c[0]+c[1] {
			t.Errorf("%s %s: %v, want %s first and what was typed last", c[0], c[1], got, c[2])
		}
	}
}

func TestSpellingsCoverWhatWasStoredAsTyped(t *testing.T) {
	for _, c := range [][3]string{
		{"971", "500000123", "0500000123"}, {"971", "500000123", "971500000123"}, {"7", "7011234567", "87011234567"}, {"36", "301234567", "06301234567"},
	} {
		if !slices.Contains(Spellings(c[0], c[1]), c[0]+c[2]) || !slices.Contains(Spellings(c[0], c[2]), c[0]+c[1]) {
			t.Errorf("%v do not find each other", c)
		}
	}
}

func TestCandidatesHaveANumberWithAndWithoutItsTrunkPrefix(t *testing.T) {
	for _, c := range [][2]string{{"500000123", "0500000123"}, {"7011234567", "87011234567"}, {"301234567", "06301234567"}, {"0", "0"}} {
		if !slices.Contains(Candidates(c[0]), c[1]) || !slices.Contains(Candidates(c[1]), c[0]) {
			t.Errorf("%v do not find each other", c)
		}
	}
	if got := Candidates(""); got != nil {
		t.Errorf("no number has the candidates %v", got)
	}
}
