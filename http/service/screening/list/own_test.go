package list

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

const ownFile = `id,type,name,birth,identifier
7,person,"VORLANE, Témur",1971-03-14,4471902
7,,Timur Vorlan,1971-04-03,
B2,company,Quillmark Bank,,QUILZZXX
C3,,,,0x00112233445566778899aabbccddeeff00112233
`

var ownEntries = []Entry{
	{ID: "7", Type: Person, Names: names("VORLANE, Témur", "Timur Vorlan"), Births: []Birth{{1971, 1971, 314}, {1971, 1971, 403}}, Identifiers: []Identifier{{Document, "4471902"}}},
	{ID: "B2", Type: Company, Names: names("Quillmark Bank"), Identifiers: []Identifier{{BIC, "QUILZZXX"}}},
	{ID: "C3", Type: Any, Identifiers: []Identifier{{Address, "0x00112233445566778899aabbccddeeff00112233"}}},
}

func ownWith(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(ownFile) }

func TestAnOwnListReadsTheSameHoweverItWasSaved(t *testing.T) {
	windows, _ := charmap.Windows1252.NewEncoder().String(ownFile)
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(ownFile)
	for name, content := range map[string]string{
		"clean":                   ownFile,
		"semicolons and CRLF":     ownWith(", ", ", ", ",", ";", "\n", "\r\n"),
		"Windows-1252":            windows,
		"UTF-16":                  wide,
		"a title and empty rows":  "Our own list\n\n" + ownWith("\nB2", "\n,,,,\nB2"),
		"a total":                 ownFile + "Total,,,,4471902\n",
		"a further column":        ownWith("identifier\n", "identifier,note\n", "\n", ",\n"),
		"days first":              ownWith("1971-03-14", "14/03/1971", "1971-04-03", "03/04/1971"),
		"months first":            ownWith("1971-03-14", "3/14/1971", "1971-04-03", "4/3/1971"),
		"numbers with a point":    ownWith("\n7,", "\n7.0,", "4471902", "4471902.0"),
		"wide letters and digits": ownWith("person", "ｐｅｒｓｏｎ", "4471902", "４４７１９０２"),
		"other words for types":   ownWith("person", "Individual", "company", "Entity."),
		"words for nothing":       ownWith("04-03,", "04-03,NaN", "Bank,,", "Bank,n/a,", "C3,,,,", "C3,-,,unknown,"),
	} {
		t.Run(name, func(t *testing.T) { equal(t, mustRead(t, content).Entries, ownEntries) })
	}
}

func TestADateThatNoOtherRowExplainsCountsByItsYear(t *testing.T) {
	equal(t, mustRead(t, ownWith("1971-04-03", "03/04/1971")).Entries[0].Births, []Birth{{1971, 1971, 314}, {1971, 1971, 0}})
}

func TestAFaultOfAnOwnListNamesItsLine(t *testing.T) {
	for want, content := range map[string]string{
		"not a CSV with the header id,type,name,birth,identifier": ownWith("name", "who"),
		"line 1: the header has unknown columns":                  ownWith("identifier", "wallet"),
		"line 2: the type must be":                                ownWith("person", "Vorlane"),
		"the row has 6 cells, but line 1 has 5":                   ownWith("Timur Vorlan", "Vorlan, Timur"),
		"line 2: the column birth must be":                        ownWith("1971-03-14", "14/03/71"),
		"line 2: a spreadsheet has rounded a number":              ownWith("4471902", "4.4719E+11"),
		"line 2: the identifier must be":                          ownWith("4471902", "44719"),
		"line 3: an earlier row with this id has another type":    ownWith("7,,", "7,company,"),
		"line 4: the id is missing":                               ownWith("B2", ""),
		"line 6: the first row of an id needs a name":             ownFile + "Checked by Vorlane,,,,\n",
		"line 2": ownWith(`"`, ""),
	} {
		t.Run(want, func(t *testing.T) { refuses(t, want, content) })
	}
}
