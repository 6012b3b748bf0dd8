package list

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

func FuzzOFAC(f *testing.F) {
	for _, second := range []string{"", altFile, commentsFile, addressesFile, gzipped(altFile)} {
		f.Add([]byte(sdnFile), []byte(second))
	}
	f.Add([]byte(strings.Replace(sdnFile, "SWIFT/BIC", "IMO 1234567; T\xe9mur", 1)), []byte(nil))
	f.Fuzz(func(t *testing.T, first, second []byte) {
		files := []File{{Content: first}}
		if len(second) > 0 {
			files = append(files, File{Content: second})
		}
		checkReading(t, files)
	})
}

func FuzzUN(f *testing.F) {
	fuzzFile(f, unFile, strings.Replace(unFile, "</ENTITY>", "<COMMENTS1>IMO number: 1234567</COMMENTS1></ENTITY>", 1))
}

func FuzzEU(f *testing.F) {
	fuzzFile(f, euFile, strings.Replace(euFile, "UTF-8", "ISO-8859-1", 1), `<export generationDate="2026-05-03T17:35:12+02:00"><sanctionEntity logicalId="8">`+
		`<nameAlias wholeName="Heron (&quot;H&quot;); Q"/><nameAlias wholeName="Abu Q"><remark>low quality alias</remark></nameAlias>`+
		`<identification identificationTypeCode="imo" number="1234567"/></sanctionEntity></export>`)
}

func FuzzUK(f *testing.F) {
	const ship = "<ShipDetails><Ship><IMONumbers><IMONumber>IMO1234567</IMONumber></IMONumbers></Ship></ShipDetails>"
	fuzzFile(f, ukFile, strings.ReplaceAll(ukFile, "</Designation>", ship+"</Designation>"))
}

func FuzzOwn(f *testing.F) {
	fuzzFile(f, ownFile, gzipped(ownFile), ownWith(",", ";", "\n", "\r\n"), ownWith("1971-03-14", "14/03/1971", "é", "\xe9"))
}

func fuzzFile(f *testing.F, seeds ...string) {
	for _, seed := range seeds {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, content []byte) { checkReading(t, []File{{Content: content}}) })
}

// checkReading checks that files are refused with a short message or give a list within its limits, and the same on every node.
func checkReading(t *testing.T, files []File) {
	l, err := Read(files)
	again, errAgain := Read(files)
	equal(t, fmt.Sprint(errAgain), fmt.Sprint(err))
	if err != nil {
		if l != nil || len(err.Error()) > 1000 {
			t.Errorf("the refusal %q comes with the list %v", err, l)
		}
		return
	}
	stored, err := ReadStored(l.Files) // Other nodes have only these.
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(again, l) || !reflect.DeepEqual(stored, l) {
		t.Errorf("the list %+v is read again as %+v, and from the store as %+v", l, again, stored)
	}
	ids := map[string]bool{}
	facts := 0
	for i := range l.Entries {
		checkEntry(t, &l.Entries[i])
		ids[l.Entries[i].ID] = true
		facts += l.Entries[i].facts()
	}
	size := 0
	for _, file := range l.Files {
		size += len(file.Content)
	}
	if len(ids) == 0 || len(ids) != len(l.Entries) || facts > min(size, MaxAllFacts) {
		t.Errorf("%d bytes give %d entries with %d ids and %d facts", size, len(l.Entries), len(ids), facts)
	}
}

func checkEntry(t *testing.T, e *Entry) {
	isKnown := slices.Contains([]Type{Any, Person, Company, Vessel}, e.Type)
	if e.ID == "" || !isKnown || len(e.Names)+len(e.Identifiers) == 0 {
		t.Errorf("the entry %+v", e)
	}
	for i, n := range e.Names {
		isText := n.Text != "" && utf8.ValidString(n.Text) && utf8.RuneCountInString(n.Text) <= MaxName
		if !isText || slices.Index(e.Names, n) != i {
			t.Errorf("the name %q", n.Text)
		}
	}
	for _, b := range e.Births {
		if b.FirstYear <= 0 || b.FirstYear > b.LastYear || b.MonthDay > 1231 {
			t.Errorf("the birth %+v", b)
		}
	}
	for _, id := range e.Identifiers {
		if len(Plain(id.Text)) < minNumberLength {
			t.Errorf("the identifier %+v", id)
		}
	}
}
