// Package clients makes the packages of the ledger API's clients and of AEVION's SDK from the sources that the program carries. So a
// builder needs neither a registry nor a compiler to install one. coffer client writes them, and make dist packs the ledger's.
package clients

import (
	"bytes"
	"embed"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"coffer/http/aevion/sdk"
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

// ledgerTypeScript is the folder of the client for TypeScript in ledger.ClientSources.
const ledgerTypeScript = "client/typescript"

// ForGo returns a module of its own, so that a program which uses it requires nothing else.
func (r Release) ForGo() Files {
	files := Files{"go.mod": []byte("module " + goModule + "\n\ngo 1.27\n"), "LICENSE": r.License}
	files.add(ledger.ClientSources, "", "client/*.go")
	return files
}

// ForTypeScript returns a package for npm with an ES module, a CommonJS module, and the declarations of both.
func (r Release) ForTypeScript() Files {
	return r.forNpm(ledger.ClientSources, ledgerTypeScript)
}

// ForAEVION returns AEVION's SDK in the form of ForTypeScript, with the files by which that client sends and retries.
func (r Release) ForAEVION() Files {
	files := r.forNpm(sdk.Sources, "typescript")
	for _, module := range []string{"answer", "error", "json", "retry", "transport"} {
		files.addCompiled(ledger.ClientSources, ledgerTypeScript, module)
	}
	for _, dir := range []string{"", "cjs"} {
		files.add(sdk.Sources, dir, "typescript/schemas.d.ts")
	}
	files["quickstart.mjs"] = []byte(sdk.Quickstart)
	return files
}

func (r Release) forNpm(sources embed.FS, project string) Files {
	files := Files{"cjs/package.json": []byte(`{ "type": "commonjs" }` + "\n"), "LICENSE": r.License}
	files.add(sources, "", project+"/package.json")
	files.addCompiled(sources, project, "*")
	files["package.json"] = bytes.Replace(files["package.json"], []byte(`"0.0.0"`), []byte(`"`+r.NpmVersion()+`"`), 1)
	return files
}

// ForPython returns the folder coffer_ledger, and beside it a wheel with the same files.
func (r Release) ForPython() (Files, error) {
	files := Files{"coffer_ledger/LICENSE": r.License}
	files.add(ledger.ClientSources, "coffer_ledger", "client/python/coffer_ledger/*")
	wheel, err := r.wheelOf(files)
	files[r.WheelName()] = wheel
	return files, err
}

// addCompiled copies both forms of the TypeScript modules that match a pattern, each with its declarations.
func (f Files) addCompiled(sources embed.FS, project, modules string) {
	esm, cjs := project+"/compiled/esm/"+modules, project+"/compiled/cjs/"+modules
	f.add(sources, "", esm+".js", esm+".d.ts")
	f.add(sources, "cjs", cjs+".js", esm+".d.ts")
}

// add copies the sources that match some patterns into a folder, without their tests.
func (f Files) add(sources embed.FS, dir string, patterns ...string) {
	for _, pattern := range patterns {
		names, _ := fs.Glob(sources, pattern) // The patterns are well-formed, and embedded files can be read.
		for _, name := range names {
			if !strings.HasSuffix(name, "_test.go") {
				f[path.Join(dir, path.Base(name))], _ = sources.ReadFile(name)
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
