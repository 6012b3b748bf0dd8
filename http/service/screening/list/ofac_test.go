package list

import (
	"strings"
	"testing"
)

const (
	sdnFile = `99001,"VORLANE, Temur","individual","SDGT",-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,"DOB 14 Mar 1971; alt. DOB circa 1975; Passport P4471902 (Nowhere) issued 01 Jan 2010; ` +
		`National ID No. 123; a.k.a. 'THE HERON'; Digital Currency Address - ETH 0x00112233445566778899"` + "\r\n" +
		`99002,"QUILLMARK BANK",-0- ,"IRAN] [CAPTA",-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,"SWIFT/BIC QUILZZ2X; Registration Number 55 66 77 (Nowhere)."` + "\r\n" +
		`99003,"SEA HERON","vessel","IRAN",-0- ,-0- ,"Tanker",-0- ,-0- ,-0- ,-0- ,-0- ` + "\r\n\x1a"
	altFile       = `99001,1,"aka","VORLAN, Timur",-0- ` + "\r\n" + `77777,2,"aka","NOBODY, Known",-0- ` + "\r\n\x1a"
	commentsFile  = `99001,"aabbccddeeff00112233; alt. Digital Currency Address - XBT 1ExampLeAddressOfNobody1234567."` + "\r\n" + `77777,"more"` + "\r\n\x1a"
	addressesFile = `99001,5,"1 Example Street","Sampletown","Nowhere",-0- ` + "\r\n\x1a"
)

func TestOFACsFilesAreReadTogetherInAnyOrder(t *testing.T) {
	l := mustRead(t, commentsFile, addressesFile, altFile, sdnFile)
	equal(t, l.Entries, []Entry{
		{
			ID: "99001", Type: Person, Names: names("VORLANE, Temur", "VORLAN, Timur", "weak: THE HERON"), Births: []Birth{{1971, 1971, 314}, {1973, 1977, 0}},
			Identifiers: []Identifier{{Document, "P4471902"}, {Address, "0x00112233445566778899aabbccddeeff00112233"}, {Address, "1ExampLeAddressOfNobody1234567"}},
		},
		{ID: "99002", Type: Company, Names: names("QUILLMARK BANK"), Identifiers: []Identifier{{BIC, "QUILZZ2X"}, {Document, "55 66 77"}}},
		{ID: "99003", Type: Vessel, Names: names("SEA HERON")},
	})
	equal(t, []any{l.Format, l.Skipped, l.Aliases()}, []any{SDN, 2, 2})
	equal(t, l.SHA256(), mustRead(t, sdnFile, gzipped(altFile), addressesFile, commentsFile).SHA256())
	equal(t, l.SHA256() == mustRead(t, sdnFile).SHA256(), false)
}

func TestOFACsOtherListIsKnownByItsPrograms(t *testing.T) {
	equal(t, mustRead(t, strings.Replace(sdnFile, "SDGT", "NS-PLC", 1)).Format, NonSDN)
	equal(t, mustRead(t, strings.Replace(sdnFile, "SDGT", "NS-PLC", 1), altFile).Missing, []string{"cons_comments.csv"})
}

func TestOFACsFilesMayBeInWindows1252AndHaveNoRows(t *testing.T) {
	l := mustRead(t, strings.Replace(sdnFile, "Temur", "T\xe9mur", 1)+"\r\n", endOfFile)
	equal(t, l.Entries[0].Names[0].Text, "VORLANE, Témur")
}

func TestADigestChangesOnlyWithWhatIsMatched(t *testing.T) {
	digest := func(old, changed string) [32]byte {
		return mustRead(t, strings.Replace(sdnFile, old, changed, 1)).Entries[0].Digest()
	}
	for old, changed := range map[string]string{"Temur": "Timur", "14 Mar": "15 Mar", "P4471902": "P4471903"} {
		equal(t, digest(old, changed) == digest("", ""), false)
	}
	equal(t, digest("SDGT", "SYRIA"), digest("", ""))
}

func TestTheAliasesOfAnotherListAreRefused(t *testing.T) {
	foreign := strings.Repeat(`77777,2,"aka","NOBODY, Known",-0- `+"\r\n", 101) + endOfFile
	_, err := Read([]File{{Name: "sdn.csv", Content: []byte(sdnFile)}, {Name: "alt.csv", Content: []byte(foreign)}})
	if err == nil || !strings.Contains(err.Error(), "not of one list") {
		t.Errorf("the error is %v", err)
	}
}
