package match

import (
	"strings"
	"testing"

	"coffer/http/service/screening/list"
)

// crowdedQueries hide a listed name behind many other parts, or behind many repetitions of its words.
var crowdedQueries = map[string]struct {
	query Query
	want  string
}{
	"the seventh holder": {
		Query{Name: strings.Repeat("Annika Lindqvist & ", 6) + "Temur Vorlane"}, "vorlane: exact joint",
	},
	"the seventh holder, who shares the surname": {
		Query{Name: strings.Repeat("Annika & ", 6) + "Temur & Gustav Olof Vorlane"}, "vorlane: exact joint",
	},
	"the seventh holder before a place": {
		Query{Name: strings.Repeat("Annika Lindqvist & ", 6) + "Temur Vorlane, Ghent, Belgium"}, "vorlane: address joint",
	},
	"the seventh party around c/o": {
		Query{Name: strings.Repeat("Annika Lindqvist dba ", 6) + "Temur Vorlane"}, "vorlane: extra_word",
	},
	"the seventeenth surname of a text": {
		Query{Name: strings.Repeat("Vorlane ", maxRepetitions) + "paid this invoice for Temur Vorlane", IsText: true}, "vorlane: in_text",
	},
	"the seventeenth of both words of a text": {
		Query{Name: strings.Repeat("Vorlane 1 2 3 Temur 4 5 6 ", maxRepetitions) + "Temur Vorlane", IsText: true}, "vorlane: in_text",
	},
	"the seventeenth word of a name": {
		Query{Name: strings.Repeat("Maritime ", maxRepetitions) + "Oberau, Quillback Maritime Ltd", Type: list.Company}, "quillback: extra_word",
	},
}

func TestANameIsFoundBehindAnyNumberOfHoldersOrRepetitions(t *testing.T) {
	x := companies()
	for kind, c := range crowdedQueries {
		t.Run(kind, func(t *testing.T) { expect(t, x, c.query, c.want) })
	}
}

func TestManyHoldersWithALongSurnameMakeFewWords(t *testing.T) {
	const holders = MaxName / 4
	q := Query{Name: strings.Repeat("a&", holders) + "b " + strings.Repeat("c-", holders-1)}
	words := 0
	for _, holder := range q.holders() {
		words += len(split(holder.Name))
	}
	if words > holders*(maxSurnameWords+2) {
		t.Errorf("they have %d words", words)
	}
}

func TestTitlesPushNoSharedSurnameOut(t *testing.T) {
	q := Query{Name: "Temur & Annika Marie " + strings.Repeat("Dr-", maxSurnameWords) + "Vorlane"}
	expect(t, index(), q, "vorlane: exact joint")
}
