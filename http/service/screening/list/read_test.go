package list

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func filesOf(contents ...string) (files []File) {
	for i, content := range contents {
		files = append(files, File{Name: fmt.Sprint("file", i+1), Content: []byte(content)})
	}
	return files
}

func mustRead(t *testing.T, contents ...string) *List {
	t.Helper()
	l, err := Read(filesOf(contents...))
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func equal(t *testing.T, got, want any) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func refuses(t *testing.T, want string, contents ...string) {
	t.Helper()
	l, err := Read(filesOf(contents...))
	if l != nil || err == nil || !strings.Contains(err.Error(), want) {
		t.Fatalf("got %v, want %s", err, want)
	}
	if strings.Contains(strings.ToLower(err.Error()), "vorlane") {
		t.Errorf("%v names a party", err)
	}
}

func gzipped(content string) string {
	var packed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&packed, gzip.BestSpeed)
	_, _ = w.Write([]byte(content))
	_ = w.Close()
	return packed.String()
}

func names(texts ...string) (all []Name) {
	for _, text := range texts {
		weak, isWeak := strings.CutPrefix(text, "weak: ")
		all = append(all, Name{Text: weak, Weak: isWeak})
	}
	return all
}

// numbered repeats a format with the numbers from zero.
func numbered(count int, format string) string {
	var text strings.Builder
	for i := range count {
		fmt.Fprintf(&text, format, i)
	}
	return text.String()
}

var samples = map[string]string{SDN: sdnFile, UN: unFile, EU: euFile, UK: ukFile, Own: ownFile}

func TestAFormatIsKnownByItsContentGzippedOrNot(t *testing.T) {
	for format, content := range samples {
		plain := mustRead(t, content)
		equal(t, plain.Format, format)
		equal(t, mustRead(t, gzipped(content)), plain)
		equal(t, mustRead(t, "\ufeff"+content).Entries, plain.Entries)
	}
}

func TestAFileOfAnAuthorityThatIsCutAnywhereIsRefused(t *testing.T) {
	for _, content := range []string{sdnFile, unFile, euFile, ukFile, gzipped(ownFile)} {
		for length := range len(content) {
			if _, err := Read(filesOf(content[:length])); err == nil {
				t.Fatalf("%q is taken for a list", content[:length])
			}
		}
	}
	for length := range len(altFile) {
		if _, err := Read(filesOf(sdnFile, altFile[:length])); err == nil {
			t.Fatalf("%q is taken for aliases", altFile[:length])
		}
	}
}

func TestWhatIsNoListIsRefusedWithItsCause(t *testing.T) {
	for name, c := range map[string]struct {
		want  string
		files []string
	}{
		"no file":                {"no file was given", nil},
		"an empty file":          {"file1: the file is empty", []string{" \r\n"}},
		"an empty gzip":          {"file2: the file is empty", []string{sdnFile, gzipped("")}},
		"a cut gzip":             {"file1: its gzip is incomplete", []string{gzipped(unFile)[:90]}},
		"only a header":          {"the list has no entries", []string{"id,type,name,birth,identifier\n"}},
		"only a root":            {"the list has no entries", []string{"<export/>"}},
		"a server's error page":  {`the root "html"`, []string{"<!DOCTYPE html><html><body>Try later</body></html>"}},
		"a picture":              {"the file is not plain text", []string{"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR"}},
		"two lists":              {"import each of these files separately", []string{unFile, euFile}},
		"OFAC's and another":     {"file2: it is not one of OFAC's files", []string{sdnFile, unFile}},
		"OFAC's entries twice":   {"file2: another file has the same columns", []string{sdnFile, sdnFile}},
		"only OFAC's aliases":    {"the file with the entries is missing", []string{altFile}},
		"other columns":          {"has 3 columns, which none of OFAC's files has", []string{"1,Vorlane,x\r\n\x1a"}},
		"an id twice":            {"entry number 2 needs a unique id", []string{strings.Replace(sdnFile, "99002", "99001", 1)}},
		"too long a name":        {"a name of more than 500 characters", []string{"id,name\n1,Vorlane" + strings.Repeat("é", MaxName)}},
		"too many names":         {"more than 2000 names", []string{"id,name\n" + numbered(MaxFacts+1, "1,Vorlane %d\n")}},
		"too many entries":       {"more than 200000 entries", []string{"id,name\n" + numbered(MaxEntries+1, "%d,V\n")}},
		"too many rows":          {"more than 400000 rows", []string{strings.Repeat("1,V\n", maxRows+1) + endOfFile}},
		"too many bytes in all":  {"file2: the list is larger than the limit of 64 MiB", []string{sdnFile, strings.Repeat("x", MaxBytes)}},
		"a gzip that is too big": {"file1: the list is larger than the limit of 64 MiB", []string{strings.Repeat(gzipped(strings.Repeat("x", 1<<20)), 1000)}},
	} {
		t.Run(name, func(t *testing.T) { refuses(t, c.want, c.files...) })
	}
}

func TestDatesOfBirth(t *testing.T) {
	for text, want := range map[string]string{
		"1971-03-14": "1971-03-14", "19710314": "1971-03-14", "1971-03-14T00:00:00Z": "1971-03-14", "14 Mar 1971": "1971-03-14", "March 14, 1971": "1971-03-14",
		"4.3.1971": "1971-03-04", "14/03/1971": "1971-03-14", "03/14/1971": "1971-03-14", "04/03/1971": "1971", "03/03/1971": "1971-03-03",
		"1971": "1971", "Mar 1971": "1971", "1971-02-30": "1971", "circa 1971": "1969 to 1973", "01 Jan 1970 to 31 Dec 1972": "1970 to 1972",
		"": "", "14/03/71": "", "26006": "",
	} {
		birth, ok := ParseBirth(text)
		equal(t, []any{text, birth.String(), ok}, []any{text, want, want != ""})
	}
}
