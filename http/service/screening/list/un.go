package list

import (
	"slices"
	"strings"
)

// unParty is an individual or an entity of the UN Security Council's consolidated list.
type unParty struct {
	kind Type

	Reference string    `xml:"REFERENCE_NUMBER"`
	First     string    `xml:"FIRST_NAME"`
	Second    string    `xml:"SECOND_NAME"`
	Third     string    `xml:"THIRD_NAME"`
	Fourth    string    `xml:"FOURTH_NAME"`
	Original  string    `xml:"NAME_ORIGINAL_SCRIPT"`
	Comments  string    `xml:"COMMENTS1"`
	Aliases   []unAlias `xml:"INDIVIDUAL_ALIAS"`
	Others    []unAlias `xml:"ENTITY_ALIAS"`
	Births    []struct {
		Type  string `xml:"TYPE_OF_DATE"`
		Date  string `xml:"DATE"`
		Year  string `xml:"YEAR"`
		First string `xml:"FROM_YEAR"`
		Last  string `xml:"TO_YEAR"`
	} `xml:"INDIVIDUAL_DATE_OF_BIRTH"`
	Documents []string `xml:"INDIVIDUAL_DOCUMENT>NUMBER"`
}

type unAlias struct {
	Quality string `xml:"QUALITY"`
	Name    string `xml:"ALIAS_NAME"`
	Birth   string `xml:"DATE_OF_BIRTH"` // that goes with this name
}

func (p *unParty) entry() Entry {
	e := Entry{ID: strings.TrimSpace(p.Reference), Type: p.kind}
	e.addNames(false, p.First, p.Second, p.Third, p.Fourth)
	e.addNames(false, p.Original)
	for _, alias := range slices.Concat(p.Aliases, p.Others) {
		e.addNames(alias.Quality == "Low", alias.Name)
	}
	for _, b := range p.Births {
		text := strings.Join([]string{b.Date, b.Year, b.First, b.Last}, " ")
		if b.Type == "APPROXIMATELY" {
			text += " circa"
		}
		e.addBirth(text)
	}
	for _, alias := range p.Aliases {
		if len(e.Births) > 0 { // Otherwise the true one is unknown, and none must lower a score.
			e.addBirth(alias.Birth)
		}
	}
	for _, number := range p.Documents {
		e.addNumbers(number)
	}
	e.addIMONumbers(p.Comments)
	return e
}
