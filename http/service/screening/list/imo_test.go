package list

import (
	"strings"
	"testing"
)

func TestEachListsIMONumbersAreRead(t *testing.T) {
	const ukShip = "<IndividualEntityShip>Ship</IndividualEntityShip>"
	ukWith := func(number string) string {
		return strings.Replace(ukFile, ukShip, ukShip+"<ShipDetails><Ship><IMONumbers><IMONumber>"+number+"</IMONumber></IMONumbers></Ship></ShipDetails>", 1)
	}
	ofacWith := func(remarks string) string {
		return `1,"SEA HERON","vessel","IRAN"` + strings.Repeat(",-0- ", 7) + `,"` + remarks + "\"\r\n\x1a"
	}
	euWith := func(content string) string {
		return `<export><sanctionEntity logicalId="1"><nameAlias wholeName="Sea Heron"/>` + content + `</sanctionEntity></export>`
	}
	number := Identifier{Document, "IMO 1234567"}
	for name, c := range map[string]struct {
		content string
		want    []Identifier
	}{
		"the UK's":                  {ukWith("IMO1234567"), []Identifier{number}},
		"the UK's without letters":  {ukWith("1234567"), []Identifier{number}},
		"OFAC's of a ship":          {ofacWith("Vessel Registration Identification IMO 1234567; MMSI 123456789."), []Identifier{number}},
		"OFAC's of a company, once": {ofacWith("Identification Number IMO 1234567."), []Identifier{number}},
		"the EU's in a remark":      {euWith(`<remark>IMO Number: 1234567</remark>`), []Identifier{number}},
		"the EU's as a document":    {euWith(`<identification identificationTypeCode="imo" number="1234567"/>`), []Identifier{{Document, "1234567"}, number}},
		"none of a person":          {euWith(`<subjectType code="person"/><remark>Master of IMO 1234567</remark>`), nil},
		"the UN's":                  {strings.Replace(unFile, "</ENTITY>", "<COMMENTS1>Organization (IMO) Number: 1234567.</COMMENTS1></ENTITY>", 1), []Identifier{number}},
		"an own one":                {"id,type,name,identifier\n1,vessel,Sea Heron,IMO 1234567\n", []Identifier{number}},
	} {
		t.Run(name, func(t *testing.T) {
			entries := mustRead(t, c.content).Entries
			equal(t, entries[len(entries)-1].Identifiers, c.want)
		})
	}
}
