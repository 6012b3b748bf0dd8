// Package clients makes the packages of the ledger API's clients from the sources that the program carries. So a
// builder needs neither a registry nor a compiler to install one. coffer client writes them, and make dist packs them.
package clients

import (
	"bytes"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"coffer/http/ledger"
)

// Files are the contents of a package by their paths, which have forward slashes.
type Files map[string][]byte

// Release is the program from which a package comes.
type Release struct {
	Version string
	License []byte
}

// goModule is the path under which programs import the client for Go.
const goModule = "coffer/http/ledger/client"

// ForGo returns a module of its own, so that a program which uses it requires nothing else.
func (r Release) ForGo() Files {
	files := Files{"go.mod": []byte("module " + goModule + "\n\ngo 1.24\n"), "LICENSE": r.License}
	files.add("", "client/*.go")
	return files
}

// ForTypeScript returns a package for npm with an ES module, a CommonJS module, and the declarations of both.
func (r Release) ForTypeScript() Files {
	const compiled = "client/typescript/compiled/"
	files := Files{"cjs/package.json": []byte(`{ "type": "commonjs" }` + "\n"), "LICENSE": r.License}
	files.add("", "client/typescript/package.json", compiled+"esm/*")
	files.add("cjs", compiled+"cjs/*", compiled+"esm/*.d.ts")
	files["package.json"] = bytes.Replace(files["package.json"], []byte(`"0.0.0"`), []byte(`"`+r.NpmVersion()+`"`), 1)
	return files
}

// ForPython returns the folder coffer_ledger, and beside it a wheel with the same files.
func (r Release) ForPython() (Files, error) {
	files := Files{"coffer_ledger/LICENSE": r.License}
	files.add("coffer_ledger", "client/python/coffer_ledger/*")
	wheel, err := r.wheelOf(files)
	files[r.WheelName()] = wheel
	return files, err
}

// add copies the sources that match some patterns into a folder, without their tests.
func (f Files) add(dir string, patterns ...string) {
	for _, pattern := range patterns {
		names, _ := fs.Glob(ledger.ClientSources, pattern) // The patterns are well-formed, and embedded files can be read.
		for _, name := range names {
			if !strings.HasSuffix(name, "_test.go") {
				f[path.Join(dir, path.Base(name))], _ = ledger.ClientSources.ReadFile(name)
			}
		}
	}
}

var semantic = regexp.MustCompile(`^v?((\d+\.\d+\.\d+)(-[0-9A-Za-z.-]+)?)$`)

// NpmVersion is the release's version if npm takes that, and otherwise one before all releases.
func (r Release) NpmVersion() string {
	if parts := semantic.FindStringSubmatch(r.Version); parts != nil {
		return parts[1]
	}
	return "0.0.0-g" + strings.NewReplacer("+", "-", ".", "-").Replace(r.Version)
}
