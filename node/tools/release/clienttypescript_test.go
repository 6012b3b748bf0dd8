package release

import (
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// These patterns rely on the layout of the client's sources, so that no compiler is needed. A declaration
// begins in the first column, and each of its members has one line that is indented by two spaces.
var (
	tsExport      = regexp.MustCompile(`(?m)^export (.*)((?:\n(?: .*)?$)*)`)
	tsReexport    = regexp.MustCompile(`^(?:type )?(?:\*|\{(.*)\}) from "\./(\w+)\.js";$`)
	tsDeclaration = regexp.MustCompile(`^(?:async )?(class|interface|type|function|const) (\w+)`)
	tsMember      = regexp.MustCompile(`(?m)^  ([^ /}\n].*)$`)
	tsPrivate     = regexp.MustCompile(`^(private |(\w+ )*\*?#)`)
	tsChoices     = regexp.MustCompile(`"[^"]*"( \| "[^"]*")+`)
	tsWord        = regexp.MustCompile(`\w+`)
)

// addTypeScriptModule lists what a module exports, also from other modules. If names are given, it lists only those.
func (in inventory) addTypeScriptModule(t *testing.T, folder fs.FS, module string, names ...string) {
	source, err := fs.ReadFile(folder, module+".ts")
	check(t, err)
	for _, export := range tsExport.FindAllStringSubmatch(string(source), -1) {
		head, body := export[1], export[2]
		reexport := tsReexport.FindStringSubmatch(head)
		if reexport != nil && !strings.Contains(head, " as ") {
			in.addTypeScriptModule(t, folder, reexport[2], tsWord.FindAllString(reexport[1], -1)...)
			continue
		}
		declaration := tsDeclaration.FindStringSubmatch(head)
		if declaration == nil {
			t.Fatalf("%s.ts has an export of an unknown form: %s", module, head)
		}
		keyword, name := declaration[1], declaration[2]
		if len(names) > 0 && !slices.Contains(names, name) {
			continue
		}
		in.addTypeScriptLine(head)
		if keyword != "function" {
			in.addTypeScriptMembers(t, name, body)
		}
	}
}

func (in inventory) addTypeScriptMembers(t *testing.T, owner, body string) {
	for _, match := range tsMember.FindAllStringSubmatch(body, -1) {
		line := match[1]
		if tsPrivate.MatchString(line) {
			continue
		}
		continues := strings.Count(line, "(") != strings.Count(line, ")") || strings.HasSuffix(line, ": {")
		if continues {
			t.Fatalf("a member of %s must stand on one line to be listed: %s", owner, line)
		}
		in.addTypeScriptLine("member of " + owner + ": " + line)
	}
}

// addTypeScriptLine gives each string of a union its own line, so that a new status or event changes no line.
func (in inventory) addTypeScriptLine(line string) {
	choices := tsChoices.FindString(line)
	if choices == "" {
		in.add("typescript %s", strings.TrimRight(line, " {;"))
		return
	}
	for choice := range strings.SplitSeq(choices, " | ") {
		in.addTypeScriptLine(strings.Replace(line, choices, choice, 1))
	}
}
