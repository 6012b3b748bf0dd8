// Command vet runs the analyzers of go vet from source, for each target OS/ARCH[,TAG...].
// It compiles nothing. Every target has the whole module type-checked; a package is
// analyzed once for each set of files that it has.
package main

import (
	"errors"
	"flag"
	"fmt"
	"go/token"
	"log"
	"strings"
	"sync"

	"golang.org/x/tools/go/analysis/checker"
	"golang.org/x/tools/go/analysis/suite/vet"
	"golang.org/x/tools/go/packages"
)

func main() {
	log.SetFlags(0)
	flag.Parse()
	if flag.NArg() == 0 {
		log.Fatal("usage: vet OS/ARCH[,TAG...] ...")
	}
	if err := run(".", flag.Args()...); err != nil {
		log.Fatal(err)
	}
}

// module is what all targets share.
type module struct {
	dir      string
	set      *token.FileSet
	parsed   sync.Map        // by path, a function that parses once
	analyzed map[string]bool // lists of files
}

func run(dir string, targets ...string) error {
	m := &module{dir: dir, set: token.NewFileSet(), analyzed: map[string]bool{}}
	for _, target := range targets {
		if err := m.vet(target); err != nil {
			return fmt.Errorf("%s:\n%w", target, err)
		}
	}
	return nil
}

// vet reads the function bodies of all libraries for the first target only.
func (m *module) vet(target string) error {
	ours, err := m.list(target)
	if err != nil {
		return err
	}
	var fresh []*packages.Package
	depths, checked := map[*packages.Package]depth{}, map[string]bool{}
	if len(m.analyzed) == 0 {
		packages.Visit(ours, nil, func(p *packages.Package) { depths[p] = source })
	}
	for _, p := range ours {
		files := strings.Join(p.GoFiles, " ")
		if !checked[files] {
			checked[files], depths[p] = true, max(depths[p], bodies)
		}
		if !m.analyzed[files] {
			m.analyzed[files], depths[p], fresh = true, source, append(fresh, p)
			for _, imported := range p.Imports {
				depths[imported] = source // its bodies tell which functions are like Printf
			}
		}
	}
	if err := m.checkAll(ours, depths); err != nil {
		return err
	}
	return analyze(fresh)
}

func analyze(fresh []*packages.Package) error {
	graph, err := checker.Analyze(vet.Suite, fresh, nil)
	if err != nil {
		return err
	}
	var findings strings.Builder
	if err := graph.PrintText(&findings, -1); err != nil || findings.Len() == 0 {
		return err
	}
	return errors.New(findings.String())
}
