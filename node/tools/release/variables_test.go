package release

import (
	"regexp"
	"strings"
	"testing"

	"coffer/fsm/settings"
)

// variableRow finds the names in the first column of the tables in docs/reference/variables.md.
var variableRow = regexp.MustCompile("(?m)^\\| `([A-Z_]+)` \\|")

// This test stands here, and not in node/tools/manual, because only the inventory of a
// starting node knows which variables the program reads.
func TestTheManualListsEveryVariable(t *testing.T) {
	t.Parallel()
	program := inventory{}
	program.addNode(t)
	listed := inventory{}
	for _, row := range variableRow.FindAllSubmatch(read(t, root+"/docs/reference/variables.md"), -1) {
		listed.add("variable %s", row[1])
		if !program["variable "+string(row[1])] {
			t.Errorf("docs/reference/variables.md lists %s, which no node reads", row[1])
		}
	}
	flags := string(read(t, root+"/docs/reference/commands.md"))
	for _, line := range program.lines() {
		name, isVariable := strings.CutPrefix(strings.TrimSuffix(line, "_FILE"), "variable ")
		// A start reads both variables of --trust-proxy to compare them, and the reference lists them with that flag.
		isOfFlag := strings.HasSuffix(name, "_TRUST_PROXY") && strings.Contains(flags, "`"+name+"`")
		if _, isSetting := settings.Find(settings.PresentName(name)); isVariable && !isSetting && !isOfFlag && !listed["variable "+name] && !listed[line] {
			t.Errorf("docs/reference/variables.md lacks %s", name)
		}
	}
}
