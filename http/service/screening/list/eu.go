package list

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// euParty is an entity of the EU's consolidated list of financial sanctions, in the formats 1.0 and 1.1.
type euParty struct {
	ID      string `xml:"logicalId,attr"`
	Subject struct {
		Code string `xml:"code,attr"`
	} `xml:"subjectType"`
	Remarks []string `xml:"remark"`
	Names   []euName `xml:"nameAlias"`
	Births  []struct {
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

type euName struct {
	Whole   string   `xml:"wholeName,attr"`
	First   string   `xml:"firstName,attr"`
	Middle  string   `xml:"middleName,attr"`
	Last    string   `xml:"lastName,attr"`
	Strong  string   `xml:"strong,attr"`
	Remarks []string `xml:"remark"`
}

var (
	lowQuality  = regexp.MustCompile(`(?i)\blow[\s-]+quality`)
	goodQuality = regexp.MustCompile(`(?i)\b(?:good|high)[\s-]+quality`)
)

func (n euName) text() string {
	return cmp.Or(n.Whole, strings.Join([]string{n.First, n.Middle, n.Last}, " "))
}

// isOfLowQuality reports whether the remarks say so, and nothing else. The EU marks such an alias as strong all the same.
func (n euName) isOfLowQuality() bool {
	return slices.ContainsFunc(n.Remarks, lowQuality.MatchString) && !slices.ContainsFunc(n.Remarks, goodQuality.MatchString)
}

func (n euName) isGood() bool {
	return n.Strong != "false" && !n.isOfLowQuality() && strings.TrimSpace(n.text()) != ""
}

func (p *euParty) entry() Entry {
	e := Entry{ID: p.ID, Type: Company}
	if p.Subject.Code == "person" {
		e.Type = Person
	}
	hasGoodName := slices.ContainsFunc(p.Names, euName.isGood) // Otherwise a remark would leave no name that can hit.
	for _, n := range p.Names {
		e.addNames(n.Strong == "false" || hasGoodName && n.isOfLowQuality(), n.text())
		e.addIMONumbers(n.text())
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
		if d.Type == "imo" {
			e.addIMONumbers("IMO " + d.Number)
		}
	}
	for _, remark := range p.Remarks {
		e.addAddresses(remark)
	}
	e.addIMONumbers(p.Remarks...)
	return e
}
