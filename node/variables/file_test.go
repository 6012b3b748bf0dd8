package variables

import (
	"encoding/binary"
	"fmt"
	"os/exec"
	"runtime"
	"strings"
	"testing"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

// assignments give A a value. Those marked shell mean the same to sh.
var assignments = []struct {
	text, want, warning string
	shell               bool
}{
	{"A=1", "1", "", true},
	{"export A=1\nexport A", "1", "", true},
	{"#!/bin/sh\nset -a\n\n  # it's A=2\n\tA=1  \n", "1", "", true},
	{"; A=2\nA = 1", "1", "", false},
	{"\u00a0export\u00a0A\u00a0=\u00a01\u00a0\u200b", "1", "", false},
	{"A=", "", "", true},
	{`A=""`, "", "", true},
	{"A=a#b=c", "a#b=c", "", true},
	{"A=#b", "#b", "", true},
	{"A=O'Brien  Bank;1;2", "O'Brien  Bank;1;2", "", false},
	{`A=' $b #c \n "d" '`, ` $b #c \n "d" `, "", true},
	{`A="\$b \"c\" \\ \n #'"`, `$b "c" \ \n #'`, "", true},
	{`A='it'\''s'`, "it's", "", true},
	{`A="Bank" <a@b.example>`, "Bank <a@b.example>", "", false},
	{`A=a\ b\\\ `, `a b\ `, "", true},
	{"A=a,\\\nb", "a,b", "", true},
	{"A=\"a,\\\nb\"", "a,b", "", true},
	{"A='a\\\nb'", "a\\\nb", "", true},
	{"A=\"first \n\n# no comment\nnext: second\"", "first \n\n# no comment\nnext: second", "", true},
	{"A=pa$$word${B}", "pa$$word${B}", "a shell would expand", false},
	{"A=1 # one", "1", "the # begins a comment", true},
	{"A='1' #one", "1", "the # begins a comment", true},
	{`A=C:\data`, "C:data", "a backslash outside quotes", true},
	{"A=Soci\xe9t\xe9", "Société", "Windows-1252", false},
	{"# caf\xe9\nA=Société", "Société", "", true},
	{"A=1\nA=2", "2", "f:2: A is given twice, also in line 1", true},
}

func TestValuesAreReadAsSystemdOrAShellReadsThem(t *testing.T) {
	for _, c := range assignments {
		f := Parse("f", []byte(c.text))
		if len(f.Mistakes) > 0 || len(f.Entries) != 1 || f.Entries[0].Name != "A" || f.Entries[0].Value != c.want {
			t.Errorf("%q gives %+v, want A=%q", c.text, f, c.want)
		}
		if got := strings.Join(f.Warnings, "\n"); !strings.Contains(got, c.warning) || c.warning == "" && got != "" {
			t.Errorf("%q warns %q, want %q", c.text, got, c.warning)
		}
		if sh, err := exec.LookPath("sh"); c.shell && err == nil && runtime.GOOS != "windows" {
			if got, err := exec.Command(sh, "-c", c.text+"\nprintf %s \"$A\"").Output(); err != nil || string(got) != c.want {
				t.Errorf("%q is %q to sh (%v), and %q to us", c.text, got, err, c.want)
			}
		}
	}
}

func wide(order binary.AppendByteOrder, text string) (data []byte) {
	for _, unit := range utf16.Encode([]rune(text)) {
		data = order.AppendUint16(data, unit)
	}
	return data
}

func TestAFileMeansTheSameHoweverItWasSaved(t *testing.T) {
	const text = "A=é€😀\n\nB='1\nnext: 2'\nC=3,\\\n4"
	want := &File{Path: "f", Entries: []Entry{{"A", "é€😀", 1}, {"B", "1\nnext: 2", 3}, {"C", "3,4", 5}}}
	for _, end := range []string{"\n", "\r\n", "\r", "\r\r\n"} {
		for _, frame := range []string{"%s", "%s\n", "\ufeff%s\n", "%s\n\x1a"} {
			saved := strings.ReplaceAll(fmt.Sprintf(frame, text), "\n", end)
			for _, data := range [][]byte{[]byte(saved), wide(binary.LittleEndian, saved), wide(binary.BigEndian, saved)} {
				if difference := cmp.Diff(want, Parse("f", data), cmpopts.IgnoreUnexported(File{})); difference != "" {
					t.Errorf("%q (-want +got):\n%s", data, difference)
				}
			}
		}
	}
}

func TestMistakesNameTheirLineAndNoValue(t *testing.T) {
	for text, want := range map[string]string{
		"\nhush":                                 "f:2: this line is not NAME=value",
		"SMTP_PASS: hush":                        "f:1: SMTP_PASS is not followed by =",
		"SMTP_PASS='hush":                        "f:1: SMTP_PASS has a quote that is not closed",
		"SMTP_PORT=\"1\nSMTP_PASS=\"hush\"":      "f:1: SMTP_PORT has a quote that is not closed",
		"SMTP_PORT=1\\\nSMTP_PASS=hush":          "f:1: SMTP_PORT ends with a backslash",
		"export SMTP_PORT=1 SMTP_PASS=hush":      "f:1: SMTP_PORT has a second entry",
		"SMTP_PASS=hush #1":                      "f:1: SMTP_PASS has a # after a space",
		"SMTP_PASS=“hush”":                       "f:1: SMTP_PASS begins with a typographic quote",
		"hushA1hushB2hushC3='":                   "f:1: the text before = has a quote",
		"A=hush\x00":                             "f: the file is not text",
		"\xff\xfeA\x00=":                         "f: the file is damaged UTF-16",
		"A=" + strings.Repeat("hush", 16<<10+1):  "f:1: A is longer than 64 KiB",
		"A=" + strings.Repeat("hush", 256<<10+1): "f: the file is larger than 1 MiB",
		strings.Repeat("A=hush\n", 1001):         "f:1001: the rest of the file is not read",
	} {
		f := Parse("f", []byte(text))
		if len(f.Mistakes) != 1 || !strings.HasPrefix(f.Mistakes[0], want) || strings.Contains(f.Mistakes[0], "hush") {
			t.Errorf("%.40q gives %q, want %q", text, f.Mistakes, want)
		}
	}
}

func TestReadingGoesOnAfterAMistake(t *testing.T) {
	f := Parse("f", []byte("A_A='1\nB_B=2\nnonsense\nC_C=3"))
	if len(f.Mistakes) != 2 || !cmp.Equal(f.Entries, []Entry{{"B_B", "2", 2}, {"C_C", "3", 4}}) {
		t.Errorf("got %+v", f)
	}
	if f := Parse("f", []byte(strings.Repeat("nonsense\n", 500))); len(f.Mistakes) != maxMistakes+1 {
		t.Errorf("%d mistakes are reported", len(f.Mistakes))
	}
}

// Whatever is read can be put into an environment, and is read again from its quoted form.
func FuzzParse(f *testing.F) {
	for _, c := range assignments {
		f.Add([]byte(c.text))
	}
	f.Add(wide(binary.BigEndian, "A='1\r\n2'"))
	f.Fuzz(func(t *testing.T, data []byte) {
		for _, e := range Parse("f", data).Entries {
			if !utf8.ValidString(e.Value) || strings.ContainsAny(e.Name+e.Value, "\x00\r") || len(e.Value) > maxValueBytes {
				t.Fatalf("%+v is no variable", e)
			}
			quoted := e.Name + "='" + strings.NewReplacer("'", `'\''`, "\n", "\n''").Replace(e.Value) + "'"
			if again := Parse("f", []byte(quoted)); !cmp.Equal(again.Entries, []Entry{{e.Name, e.Value, 1}}) {
				t.Fatalf("%+v is read from %q as %+v", e, quoted, again)
			}
		}
	})
}
