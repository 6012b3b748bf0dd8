package command

import (
	"cmp"
	"errors"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"coffer/fsm/modules"
	"coffer/node/command/help"
	"coffer/node/display"
)

// parseOnly parses a command line without the hook that would read a configuration file.
func parseOnly(t *testing.T, line string) (*kong.Context, error) {
	t.Helper()
	parser, err := kong.New(&program{}, mappers()...)
	if err != nil {
		t.Fatal(err)
	}
	parsed, err := kong.Trace(parser, strings.Fields(line)[1:])
	if err != nil || parsed.Error != nil {
		return nil, errors.Join(err, parsed.Error)
	}
	if err := parsed.Reset(); err != nil {
		return nil, err
	}
	if _, err := parsed.Apply(); err != nil {
		return nil, err
	}
	return parsed, parsed.Validate()
}

func TestEveryCommandInTheRemedyOfAnAlarmIsComplete(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := errors.Join(os.WriteFile("FILE", nil, 0o600), os.Mkdir("DIR", 0o700)); err != nil {
		t.Fatal(err)
	}
	count := 0
	for _, kind := range modules.AlarmKinds {
		for _, line := range display.CommandClause.FindAllString(kind.RemedyFor("shop"), -1) {
			count++
			before, _, _ := strings.Cut(kind.RemedyFor("shop"), line)
			if !regexp.MustCompile(`(?i)(run|see|with|or|:) $`).MatchString(before) {
				t.Errorf("%s names %q in a way that gets no --data-dir", kind.Name, line)
			}
			parsed, err := parseOnly(t, line)
			if err != nil {
				t.Errorf("%s recommends %q: %v", kind.Name, line, err)
				continue
			}
			isForAnyLedger := strings.HasPrefix(line, "coffer payment approve ") || strings.HasPrefix(line, "coffer payment reject ")
			if strings.HasPrefix(parsed.Command(), "payment ") && !isForAnyLedger && !strings.Contains(line, " --ledger ") {
				t.Errorf("%s recommends %q, which names no ledger", kind.Name, line)
			}
		}
	}
	if count < 20 {
		t.Errorf("only %d commands were found in the remedies", count)
	}
}

func TestARecommendedCommandGetsTheFlagsThatLedToTheNode(t *testing.T) {
	parsed, err := parseOnly(t, "coffer payment export --data-dir it's --tenant shop")
	if err != nil {
		t.Fatal(err)
	}
	advice := completerOf(parsed)
	advice.Running = parsed.Selected()
	const dir = ` --data-dir 'it'\''s'`
	for text, want := range map[string]string{
		"see coffer payment waiting.":                                   "see coffer payment waiting" + dir + " --ledger shop.",
		"(coffer payment waiting --ledger rent, or coffer status)":      "(coffer payment waiting" + dir + " --ledger rent, or coffer status" + dir + ")",
		"run coffer alarm disarm no_space a":                            "run coffer alarm disarm" + dir + " no_space a",
		"run coffer serve --data-dir other":                             "",
		"Stop it, and run coffer status there.":                         "",
		"run coffer cluster remove b on a voting node":                  "",
		"coffer payment export has written nothing":                     "",
		"coffer setup writes a bundle; see coffer recover --help":       "",
		"X is not set, and coffer serve does not generate it":           "",
		"run this on a voting node: coffer cluster add b=10.0.0.2:7001": "",
		"To give these writes up, run coffer recover --accept-loss.":    "",
		"the coffer package":                                            "",
	} {
		if got := advice.Complete(text); got != cmp.Or(want, text) {
			t.Errorf("%q becomes %q, want %q", text, got, cmp.Or(want, text))
		}
	}
	if got := (help.Completer{}).Complete("see coffer status"); got != "see coffer status" {
		t.Errorf("without flags the text becomes %q", got)
	}
}
