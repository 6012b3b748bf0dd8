package list

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"coffer/http/service/bank/statement"
)

// unWith puts something that the reader skips into the UN's first entry.
func unWith(content string) string {
	return strings.Replace(unFile, "<INDIVIDUAL>", "<INDIVIDUAL>"+content, 1)
}

func nested(depth int) string { return strings.Repeat("<a>", depth) + strings.Repeat("</a>", depth) }

// Release 0.3 has accepted each of these files, so each may be stored.
func TestAListBeyondALimitIsRefusedUnlessItIsStored(t *testing.T) {
	long := strings.Repeat("x", statement.MaxRow)
	declaration := `<?xml version="1.0" encoding="ISO-8859-1"?>`
	euEntries := euFile[strings.Index(euFile, "<export"):]
	longComments := strings.Repeat("99001,"+long[:60_000]+"\r\n", 40) + endOfFile
	longNames := numbered(MaxAllNames/MaxName+1, "%d,"+long[:MaxName]+"\n")
	for want, files := range map[string][]string{
		"line 3: the row is longer than the limit of 64 KiB":                    {strings.Replace(sdnFile, "Tanker", long, 1)},
		"the remarks on entry number 1 have more than 2 MiB":                    {sdnFile, longComments},
		"line 2: a tag or a text of the XML is longer than the limit of 64 KiB": {unWith("<a>" + long + "x</a>")},
		"a tag or a text of the XML is longer than the limit of 64 KiB":         {declaration + strings.Replace(euEntries, "EU.1.1", long, 1)},
		"line 2: the XML is nested more than 40 elements deep":                  {unWith(nested(statement.MaxDepth - 2))},
		"line 2: an entry is larger than the limit of 2 MiB":                    {unWith(strings.Repeat("<a>"+long[:60_000]+"</a>", 40))},
		"its XML names its encoding twice":                                      {declaration + declaration + euEntries},
		"the names in the list have more than 16 MiB":                           {"id,name\n" + longNames},
	} {
		t.Run(want, func(t *testing.T) {
			refuses(t, want, files...)
			l, err := ReadStored(filesOf(files...))
			if err != nil || len(l.Entries) == 0 {
				t.Errorf("the stored list does not open: %v", err)
			}
		})
	}
}

func TestAListAtALimitIsRead(t *testing.T) {
	want := mustRead(t, unFile).Entries
	equal(t, mustRead(t, unWith(nested(statement.MaxDepth-3))).Entries, want)
	equal(t, mustRead(t, unWith("<a>"+strings.Repeat("x", statement.MaxRow)+"</a>")).Entries, want)
	const row = `1,V,-0-,-0-,-0-,-0-,-0-,-0-,-0-,-0-,-0-,` + "\r\n"
	full := strings.Replace(row, "\r", strings.Repeat("x", statement.MaxRow-len(row))+"\r", 1)
	equal(t, len(mustRead(t, full+"2"+full[1:]+endOfFile).Entries), 2)
}

func TestAListOfTooManyTinyPartsIsRefused(t *testing.T) {
	aliases := "<ENTITY><FIRST_NAME>" + strings.Repeat("V;", 20_000) + "</FIRST_NAME></ENTITY>"
	attributes := "<a" + strings.Repeat(` b=""`, 10_000) + "/>"
	for want, content := range map[string]string{
		"more than 200000 entries":                           strings.Repeat("<ENTITY/>", MaxEntries+1),
		"more than 1000000 names":                            strings.Repeat(aliases, MaxAllFacts/20_000+1),
		"the XML has more than 4000000 elements, attributes": strings.Repeat(attributes, MaxMarkup/10_000),
	} {
		t.Run(want, func(t *testing.T) { refuses(t, want, "<CONSOLIDATED_LIST>"+content+"</CONSOLIDATED_LIST>") })
	}
}

func TestADamagedListIsRefusedBeforeItFillsMemory(t *testing.T) {
	const size = 16 << 20
	for want, content := range map[string]string{
		"line 1: the row is longer than":               "1" + strings.Repeat(",", size) + endOfFile,
		"a quote in it is never closed":                `1,"` + strings.Repeat("a\r\n", size/3) + endOfFile,
		"the XML is nested more than 40 elements deep": "<export>" + strings.Repeat("<a>", size/3),
		"a tag or a text of the XML is longer than":    "<export" + strings.Repeat(` a=""`, size/5),
		"its XML names its encoding twice":             strings.Repeat(`<?xml version="1.0" encoding="latin1"?>`, size/40),
	} {
		files := filesOf(content)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := Read(files)
		runtime.ReadMemStats(&after)
		allocated := after.TotalAlloc - before.TotalAlloc
		if !strings.Contains(fmt.Sprint(err), want) || allocated > 2*size {
			t.Errorf("got %v after allocating %d bytes, want %s", err, allocated, want)
		}
	}
}

// Decisions on hits are remembered by the digest, so a release must not change that of an entry with the same facts.
func TestTheDigestOfAnEntryIsPermanent(t *testing.T) {
	equal(t, fmt.Sprintf("%x", mustRead(t, sdnFile).Entries[1].Digest()), "7ac7a7d7a122881b324046d35182ced7c7d0e0cf3fd218753a5e037d2ac5feb4")
}
