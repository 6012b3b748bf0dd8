package release

import (
	"io/fs"
	"path"
	"regexp"
	"strings"
	"testing"
)

// These patterns rely on the layout that ruff gives the sources, so that no Python is needed.
var (
	pyDocstring = regexp.MustCompile(`(?s)""".*?"""`)
	pyComment   = regexp.MustCompile(`(?m) *#.*$`)
	// pyContinued is a line break within brackets.
	pyContinued = regexp.MustCompile(`,?\n *([)\]}])|([(\[{,])\n *`)
	pyPublic    = regexp.MustCompile(`^(class |def )?(__init__|[A-Za-z])\w*(\(|:| =)`)
	pyClass     = regexp.MustCompile(`^class (\w+)`)
	pyChoices   = regexp.MustCompile(`"[^"]*"(,"[^"]*")+`)
)

// addPythonClient lists the classes, functions and fields of the public modules, and the names of the package.
func (in inventory) addPythonClient(t *testing.T, sources fs.FS) {
	files, err := fs.Glob(sources, "python/coffer_ledger/*.py")
	check(t, err)
	for _, file := range files {
		module := strings.TrimSuffix(path.Base(file), ".py")
		if strings.HasPrefix(module, "_") && module != "__init__" {
			continue
		}
		source, err := fs.ReadFile(sources, file)
		check(t, err)
		in.addPythonModule(module, string(source))
	}
}

func (in inventory) addPythonModule(module, source string) {
	source = pyDocstring.ReplaceAllString(source, "")
	source = pyComment.ReplaceAllString(source, "")
	source = pyContinued.ReplaceAllString(source, "$1$2")
	source = strings.ReplaceAll(source, ", ", ",")
	var class []string
	for line := range strings.SplitSeq(source, "\n") {
		text, isMember := strings.CutPrefix(line, "    ")
		if !isMember && line != "" {
			class = pyClass.FindStringSubmatch(line)
		}
		isPublic := pyPublic.MatchString(text) || strings.HasPrefix(text, "__all__")
		switch {
		case isPublic && !isMember:
			in.addPythonLine(module + ": " + text)
		case isPublic && class != nil:
			in.addPythonLine(module + "." + class[1] + ": " + text)
		}
	}
}

// addPythonLine gives each string of a list its own line, so that a new status or name changes no line.
func (in inventory) addPythonLine(line string) {
	choices := pyChoices.FindString(line)
	if choices == "" {
		in.add("python %s", strings.TrimSuffix(line, ":"))
		return
	}
	for choice := range strings.SplitSeq(choices, ",") {
		in.addPythonLine(strings.Replace(line, choices, choice, 1))
	}
}
