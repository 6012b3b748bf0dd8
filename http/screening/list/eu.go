package list

import (
	"cmp"
	"strings"
)

// euParty is an entity of the EU's consolidated list of financial sanctions, in the formats 1.0 and 1.1.
type euParty struct {
	ID      string `xml:"logicalId,attr"`
	Subject struct {
		Code string `xml:"code,attr"`
	} `xml:"subjectType"`
	Remarks []string `xml:"remark"`
	Names   []struct {
		Whole  string `xml:"wholeName,attr"`
		First  string `xml:"firstName,attr"`
		Middle string `xml:"middleName,attr"`
		Last   string `xml:"lastName,attr"`
		Strong string `xml:"strong,attr"`
	} `xml:"nameAlias"`
	Births []struct {
		Date     string `xml:"birthdate,attr"`
		Year     string `xml:"year,attr"`
		First    string `xml:"yearRangeFrom,attr"`
		Last     string `xml:"yearRangeTo,attr"`
		Circa    string `xml:"circa,attr"`
		Calendar string `xml:"calendarType,attr"`
	} `xml:"birthdate"`
	Documents []struct {
		Type   string `xml:"identificationTypeCode,attr"`
		Number string `xml:"number,attr"`
	} `xml:"identification"`
}

func (p *euParty) entry() Entry {
	e := Entry{ID: p.ID, Type: Company}
	if p.Subject.Code == "person" {
		e.Type = Person
	}
	for _, n := range p.Names {
		e.addNames(n.Strong == "false", cmp.Or(n.Whole, strings.Join([]string{n.First, n.Middle, n.Last}, " ")))
	}
	for _, b := range p.Births {
		text := cmp.Or(b.Date, strings.Join([]string{b.Year, b.First, b.Last}, " "))
		if b.Circa == "true" {
			text += " circa"
		}
		if b.Calendar != "ISLAMIC" {
			e.addBirth(text)
		}
	}
	for _, d := range p.Documents {
		if d.Type == "swiftbic" {
			e.addIdentifier(BIC, d.Number)
		} else {
			e.addNumbers(d.Number)
		}
	}
	for _, remark := range p.Remarks {
		e.addAddresses(remark)
	}
	return e
}
