package main

import (
	"bytes"
	"fmt"
	"log"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"strings"
)

const (
	goClient         = "http/ledger/client"
	typeScriptClient = goClient + "/typescript"
)

// clients packs those of the ledger API. Without a compiler it leaves out the one for TypeScript, and says so.
func (r release) clients() (tree, error) {
	packs := tree{}
	packed, err := r.packGo()
	if err != nil {
		return nil, err
	}
	packs["coffer-ledger-go_"+r.packageVersion()+".tar.gz"] = file{0o644, packed}
	compiler, err := exec.LookPath(r.tsc)
	if err != nil {
		log.Print("there is no tsc, so the client for TypeScript is left out: make typescript installs it, with npm")
		return packs, nil
	}
	packed, err = r.packTypeScript(compiler)
	packs["coffer-ledger-"+r.npmVersion()+".tgz"] = file{0o644, packed}
	return packs, err
}

// packGo makes the package a module of its own, so that a program which uses it requires nothing else.
func (r release) packGo() ([]byte, error) {
	const dir = "coffer-ledger/"
	files := tree{dir + "go.mod": {0o644, []byte("module coffer/" + goClient + "\n\ngo 1.24\n")}}
	if err := files.add(dir, 0o644, os.DirFS(goClient), "*.go"); err != nil {
		return nil, err
	}
	if err := files.add(dir, 0o644, os.DirFS("."), "LICENSE"); err != nil {
		return nil, err
	}
	maps.DeleteFunc(files, func(name string, _ file) bool { return strings.HasSuffix(name, "_test.go") })
	return r.tarballBelow("", files)
}

// packTypeScript makes what npm pack would, with JavaScript and its declarations.
func (r release) packTypeScript(compiler string) ([]byte, error) {
	const dir = "package/"
	built, err := os.MkdirTemp("", "coffer-dist-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(built) }() // The system clears what is left.
	if out, err := exec.Command(compiler, "--project", typeScriptClient, "--outDir", built).CombinedOutput(); err != nil {
		return nil, fmt.Errorf("tsc: %w\n%s", err, out)
	}
	manifest, err := os.ReadFile(typeScriptClient + "/package.json")
	if err != nil {
		return nil, err
	}
	files := tree{dir + "package.json": {0o644, bytes.Replace(manifest, []byte(`"0.0.0"`), []byte(`"`+r.npmVersion()+`"`), 1)}}
	if err := files.add(dir, 0o644, os.DirFS(built), "*.js", "*.d.ts"); err != nil {
		return nil, err
	}
	if err := files.add(dir, 0o644, os.DirFS("."), "LICENSE"); err != nil {
		return nil, err
	}
	return r.tarballBelow("", files)
}

var semantic = regexp.MustCompile(`^v?(\d+\.\d+\.\d+(-[0-9A-Za-z.-]+)?)$`)

// npmVersion is the release's version if npm takes that, and otherwise one before all releases.
func (r release) npmVersion() string {
	if parts := semantic.FindStringSubmatch(r.version); parts != nil {
		return parts[1]
	}
	return "0.0.0-g" + strings.NewReplacer("+", "-", ".", "-").Replace(r.version)
}
