package architecture

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// clientFolders hold the modules of the clients for TypeScript and Python. None of them has modules in a subfolder.
var clientFolders = list("http/ledger/client/typescript http/ledger/client/python/coffer_ledger http/aevion/sdk/typescript")

// These patterns also match imports of types, and imports inside a function or a condition.
var (
	typeScriptImport = regexp.MustCompile(`\b(?:from|import)[ (]*["']\./([\w.-]+)\.js["']`)
	pythonImport     = regexp.MustCompile(`(?m)^ *(?:from (?:\.|coffer_ledger\b\.?)(\w*) import|import coffer_ledger\b\.?(\w*))`)
)

// clientImports returns the modules of a folder, each with the modules that it imports from that folder.
// In Python, an import from the package itself counts as an import of __init__.
func clientImports(t *testing.T, folder fs.FS) map[string][]string {
	t.Helper()
	entries, err := fs.ReadDir(folder, ".")
	if err != nil {
		t.Fatal(err)
	}
	patterns := map[string]*regexp.Regexp{".ts": typeScriptImport, ".py": pythonImport}
	imports := map[string][]string{}
	for _, entry := range entries {
		pattern := patterns[path.Ext(entry.Name())]
		if pattern == nil {
			continue
		}
		text, err := fs.ReadFile(folder, entry.Name())
		if err != nil {
			t.Fatal(err)
		}
		name := strings.TrimSuffix(strings.TrimSuffix(entry.Name(), path.Ext(entry.Name())), ".d")
		for _, match := range pattern.FindAllStringSubmatch(string(text), -1) {
			imported := strings.Join(match[1:], "")
			if imported == "" {
				imported = "__init__"
			}
			imports[name] = append(imports[name], imported)
		}
	}
	return imports
}

// modulesInCycles returns the sorted names of the modules that import themselves, directly or not.
func modulesInCycles(imports map[string][]string) []string {
	var names []string
	for name, imported := range imports {
		if reachable(imports, imported...)[name] {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

func TestTheModulesOfAClientHaveNoImportCycle(t *testing.T) {
	for _, folder := range clientFolders {
		imports := clientImports(t, os.DirFS(filepath.Join(root, folder)))
		if len(imports) == 0 {
			t.Errorf("%s: no imports found", folder)
		}
		if names := modulesInCycles(imports); len(names) > 0 {
			t.Errorf("%s: the modules %v import each other in a circle: move what they share into a lower module", folder, names)
		}
	}
}

func TestAnImportCycleInAClientIsFound(t *testing.T) {
	for _, c := range []struct{ name, file, text, want string }{
		{"a type", "low.ts", "import type {\n  Top,\n} from \"./index.js\";", "index low middle"},
		{"an export", "low.ts", `export * from "./middle.js";`, "low middle"},
		{"a dynamic import", "low.ts", `const middle = await import("./middle.js");`, "low middle"},
		{"a file of declarations", "low.d.ts", `import type { Middle } from "./middle.js";`, "low middle"},
		{"another package in TypeScript", "low.ts", `import { Middle } from "middle.js";`, ""},
		{"a condition", "models.py", "if TYPE_CHECKING:\n    from .ledger import Ledger", "ledger models"},
		{"a function", "models.py", "def load():\n    import coffer_ledger.ledger", "ledger models"},
		{"the package", "models.py", "from . import Ledger", "__init__ ledger models"},
		{"the package by its name", "models.py", "from coffer_ledger import Ledger", "__init__ ledger models"},
		{"another package in Python", "models.py", "from ledger import Ledger", ""},
	} {
		folder := fstest.MapFS{
			"index.ts":    {Data: []byte(`import { Middle } from "./middle.js";`)},
			"middle.ts":   {Data: []byte(`import { Low } from "./low.js";`)},
			"__init__.py": {Data: []byte("from .ledger import Ledger")},
			"ledger.py":   {Data: []byte("from .models import Account")},
			c.file:        {Data: []byte(c.text)},
		}
		if got := modulesInCycles(clientImports(t, folder)); !slices.Equal(got, list(c.want)) {
			t.Errorf("%s: got %v, want [%s]", c.name, got, c.want)
		}
	}
}
