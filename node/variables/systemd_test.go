package variables

import (
	"encoding/binary"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// The values are those that load_env_file of systemd 252 returns.
func TestValuesAreReadAsSystemd252ReadsThem(t *testing.T) {
	for text, want := range map[string][]Entry{
		" A = b c \t\r\n\r\nB=":    {{"A", "b c", 1}, {"B", "", 3}},
		"A=1 # one":                {{"A", "1 # one", 1}},
		`A="Bank" <a@b> 'c'`:       {{"A", "Bank<a@b> 'c'", 1}},
		`A='a\' "\$\n\""`:          {{"A", `a\$\n"`, 1}},
		"A=a\\ \nB=b\\\nc":         {{"A", "a ", 1}, {"B", "bc", 2}},
		"A=a\\\r\nB=b":             {{"A", "a", 1}, {"B", "b", 2}},
		"A='1\r\n2'\nB=\"3\\\n4\"": {{"A", "1\r\n2", 1}, {"B", "34", 3}},
		"# a\\\nA=1\n; b\\\\\nB=2": {{"B", "2", 4}},
		"set -a\nexport A=1":       {{"export A", "1", 2}},
		"A='1\nB=2":                {{"A", "1\nB=2", 1}},
	} {
		if difference := cmp.Diff(want, readAsSystemd(text)); difference != "" {
			t.Errorf("%q (-want +got):\n%s", text, difference)
		}
	}
}

func TestEachLineThatSystemdReadsDifferentlyIsNamedWithItsCause(t *testing.T) {
	for text, want := range map[string]string{
		"B=1\nexport A=hush":                     "f:2: systemd ignores A because of the word export",
		"A=1\nexport A=hush":                     "f:2: systemd ignores A because of the word export",
		"\ufeffA=hush":                           "f:1: systemd ignores A because of a byte order mark",
		"\u00a0A=hush":                           "f:1: systemd ignores A because of an invisible character",
		"A\u00a0=hush":                           "f:1: systemd ignores A because of an invisible character",
		"a.b=hush":                               "f:1: systemd ignores a.b because a variable name may have only",
		"# C:\\\nA=hush":                         "f:2: systemd ignores A before version 254, because the comment above",
		"\ufeff# b='\nA=hush":                    "f:2: systemd ignores A because it takes the line as part of an earlier one",
		"A=hush\u00a0":                           "f:1: systemd would read a different value for A than Coffer does: the line has an invisible character",
		"A=hush # one":                           "f:1: systemd would read a different value for A than Coffer does: put the whole value in one pair of quotes",
		`A="hush" <a@b.example>`:                 "f:1: systemd would read a different value for A than Coffer does: put",
		"A='hush\r\nnext: 2'\r\n":                "f:1: systemd would read a different value for A than Coffer does: put",
		"A=hush,\\\r\nb\r\n":                     "f:1: systemd would read a different value for A than Coffer does: put",
		"A=a\\\r\nhush=1\r\nA=2":                 "f:2: systemd reads an entry in this line",
		"B=1\nA=hush\xe9":                        "f:2: systemd does not start a service with this line",
		"A=hush\uffff":                           "f:1: systemd does not start a service with this line",
		"\ufeff# b=\uffff\nA=hush":               "f:1: systemd does not start a service with this line",
		string(wide(binary.BigEndian, "A=hush")): "f: systemd does not start a service with a file in UTF-16",
	} {
		got := Parse("f", []byte(text)).SystemdDifferences()
		if len(got) != 1 || !strings.HasPrefix(got[0], want) || strings.Contains(got[0], "hush") {
			t.Errorf("%q gives %q, want %q", text, got, want)
		}
	}
}

func TestWhatBothReadAlikeIsNoDifference(t *testing.T) {
	for _, text := range []string{
		"", "A=1\r\nB='2'\r\n", "\ufeff# A node\nA = 1", "set -a\nA=pa$word\nexport A", "# caf\xe9\nA=Société", "# C:\\\r\nA=1", "# C:\\\n\nA=1",
		"A='1\nnext: 2'", "A=a,\\\nb", `A="a\"b"`, `A=O'Brien`, "export A=1\nA=2",
	} {
		f := Parse("f", []byte(text))
		if got := f.SystemdDifferences(); len(got) > 0 || len(f.Mistakes) > 0 {
			t.Errorf("%q gives %q and %q", text, got, f.Mistakes)
		}
	}
}
