package command

import (
	"strings"
	"testing"

	"github.com/alecthomas/kong"
)

func TestAFlagFromAnUnsetVariableIsRefused(t *testing.T) {
	for line, want := range map[string]string{
		"payment export --batch=0":                     "--batch is 0",
		"payment export --currency=":                   "--currency is empty",
		"ledger key create shop --scope=read --rate=0": "--rate is 0",
		"screening case decide c1 clear --revision=0":  "--revision is 0",
		"backup create file --recipient=":              "--recipient is empty",
		"books journal --ledger=":                      "--ledger is empty",
		"audit list --person=":                         "--person is empty",
		"token create --node-id=":                      "--node-id is empty",
		"serve --data-dir=":                            "--data-dir is empty",
		"payment export --batch=1":                     "",
		"payment export":                               "",
		"audit list --after=0":                         "",
		"serve --metrics-addr=":                        "",
	} {
		parser, err := kong.New(&program{}, append(mappers(), kong.Bind(&sources{}))...)
		if err != nil {
			t.Fatal(err)
		}
		parsed, err := parser.Parse(strings.Fields(line))
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		err = checkFlagsGiven(parsed)
		if (err == nil) != (want == "") || err != nil && !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", line, err, want)
		}
	}
}
