package architecture

import (
	"cmp"
	"fmt"
	"go/ast"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// layer is a set of packages that may import the layers before it.
type layer struct {
	name     string
	packages string
	within   peerRule // Without one, the packages of the layer may import each other.
	reason   string
}

// peerRule limits the imports between the packages of one layer.
type peerRule int

const (
	inOrder       peerRule = iota + 1 // No package imports one that the layer lists after it.
	packagesApart                     // No package imports another.
	surfacesApart                     // No package imports one of another surface.
)

// prohibition forbids the packages in from, unless they are exempt, to import those in to, apart from those in except.
type prohibition struct {
	name         string
	from, exempt string
	to, except   string
	standard     string // These packages of the standard library are forbidden too, even if nothing uses them.
	reason       string
}

// violation names the rule that refuses an import, and says why.
type violation struct {
	rule   string
	reason string
}

// position holds the index of a package's layer, and that of its pattern in the layer.
type position struct {
	layer   int
	pattern int
}

// module holds what the rules need to know of the source. All packages go by their import paths.
type module struct {
	surfaces []string
	packages map[string]bool // These are our packages, and all that they import.
}

func readModule(t *testing.T) module {
	t.Helper()
	m := module{packages: map[string]bool{}}
	for _, s := range sources(t) {
		if s.test {
			continue
		}
		m.packages[importPath(s.folder)] = true
		for _, path := range s.imports() {
			m.packages[path] = true
		}
		if filepath.ToSlash(s.path) == "http/surfaces.go" {
			m.surfaces = listedSurfaces(s.file)
		}
	}
	return m
}

// listedSurfaces returns the packages whose function New stands in the variable surfaces.
func listedSurfaces(file *ast.File) []string {
	var paths []string
	for node := range ast.Preorder(file) {
		variable, isVariable := node.(*ast.ValueSpec)
		if !isVariable || variable.Names[0].Name != "surfaces" {
			continue
		}
		for value := range ast.Preorder(variable) {
			name, isConstructor := strings.CutSuffix(qualifiedName(value), ".New")
			if isConstructor {
				paths = append(paths, importPath("http/"+name))
			}
		}
	}
	return paths
}

// importPath returns the import path of a folder. That of the top folder ends in a slash.
func importPath(folder string) string {
	return "coffer/" + folder
}

// isLibrary reports whether a package lies outside this module and the standard library.
func isLibrary(path string) bool {
	host, _, _ := strings.Cut(path, "/")
	return strings.Contains(host, ".")
}

// isProduct reports whether a folder may be part of the program.
func isProduct(folder string) bool {
	file := source{folder: folder}
	isTestHelper := file.forTests() || matches("fsm/fsmtest/...", folder)
	return !isTestHelper && !matches("node/tools/...", folder)
}

// surfaceOf returns the surface that a package is part of, or an empty string.
func (m module) surfaceOf(path string) string {
	for _, surface := range m.surfaces {
		if matches(surface+"/...", path) {
			return surface
		}
	}
	return ""
}

// covers reports whether one of the patterns covers a package.
func (m module) covers(patterns, path string) bool {
	name, isOurs := strings.CutPrefix(path, "coffer/")
	return slices.ContainsFunc(list(patterns), func(pattern string) bool {
		switch pattern {
		case "...":
			return isOurs
		case "MAIN":
			return name == ""
		case "SURFACES":
			return m.surfaceOf(path) != ""
		case "TESTING":
			return isOurs && !isProduct(name)
		case "LIBRARIES":
			return isLibrary(path)
		default:
			return matches(pattern, name)
		}
	})
}

// closeness ranks the patterns that cover a package. A group beats an exact name, which beats the longest prefix.
func closeness(pattern string) int {
	switch {
	case pattern == strings.ToUpper(pattern):
		return math.MaxInt
	case strings.HasSuffix(pattern, "..."):
		return len(pattern)
	default:
		return math.MaxInt - 1
	}
}

// positionOf finds one of our packages in the layers. Of two groups that cover it, the later one counts.
func (m module) positionOf(path string) (at position, found bool) {
	closest := 0
	for i, l := range layers {
		for j, pattern := range list(l.packages) {
			if m.covers(pattern, path) && closeness(pattern) >= closest {
				closest = closeness(pattern)
				at = position{layer: i, pattern: j}
			}
		}
	}
	return at, closest > 0
}

// check returns the first rule that refuses an import, or nil.
func (m module) check(importer, imported string) *violation {
	var refused *violation
	if isLibrary(imported) {
		refused = m.checkLibraries(importer, imported)
	} else if m.covers("...", imported) {
		refused = cmp.Or(m.checkOwner(importer, imported), m.checkLayers(importer, imported))
	}
	if refused != nil {
		return refused
	}
	return m.checkProhibitions(importer, imported)
}

func (m module) checkLayers(importer, imported string) *violation {
	from, hasFrom := m.positionOf(importer)
	to, hasTo := m.positionOf(imported)
	if !hasFrom || !hasTo {
		return &violation{"layers", "Every package must belong to a layer."}
	}
	own := layers[from.layer]
	if to.layer < from.layer {
		return nil
	}
	if to.layer > from.layer {
		higher := layers[to.layer]
		reason := fmt.Sprintf("This layer lies below %q. %s %s", higher.name, own.reason, higher.reason)
		return &violation{own.name, reason}
	}
	isAllowed := true
	switch own.within {
	case inOrder:
		isAllowed = to.pattern <= from.pattern
	case packagesApart:
		isAllowed = false
	case surfacesApart:
		isAllowed = m.surfaceOf(importer) == m.surfaceOf(imported)
	}
	if isAllowed {
		return nil
	}
	return &violation{own.name, own.reason}
}

func (m module) checkLibraries(importer, imported string) *violation {
	if m.covers("TESTING", importer) {
		return nil
	}
	reason := "The product imports only the libraries that are listed."
	for library, owners := range libraries {
		if !matches(library+"/...", imported) {
			continue
		}
		if m.covers(owners, importer) {
			return nil
		}
		reason = "This library stays in: " + owners
	}
	return &violation{"libraries", reason}
}

func (m module) checkProhibitions(importer, imported string) *violation {
	for _, p := range prohibitions {
		isBound := m.covers(p.from, importer) && !m.covers(p.exempt, importer)
		isForbidden := m.covers(p.to+" "+p.standard, imported) && !m.covers(p.except, imported)
		if isBound && isForbidden {
			return &violation{p.name, p.reason}
		}
	}
	return nil
}

// stalePatterns returns the patterns of all rules that cover no package.
func (m module) stalePatterns() []string {
	var lists []string
	for _, l := range layers {
		lists = append(lists, l.packages)
	}
	for _, p := range prohibitions {
		lists = append(lists, p.from, p.exempt, p.to, p.except)
	}
	for library, owners := range libraries {
		lists = append(lists, library+"/...", owners)
	}
	patterns := list(strings.Join(lists, " "))
	slices.Sort(patterns)
	return slices.DeleteFunc(slices.Compact(patterns), m.hasPackage)
}

func (m module) hasPackage(pattern string) bool {
	for path := range m.packages {
		if m.covers(pattern, path) {
			return true
		}
	}
	return false
}

func TestImportsFollowTheArchitecture(t *testing.T) {
	m := readModule(t)
	for _, s := range sources(t) {
		if s.test {
			continue
		}
		for _, path := range s.imports() {
			refused := m.check(importPath(s.folder), path)
			if isExcepted(s, path) {
				refused = m.checkProhibitions(importPath(s.folder), path)
			}
			if refused != nil {
				t.Errorf("%s may not import %s: the rule %q refuses it. %s", s.path, path, refused.rule, refused.reason)
			}
		}
	}
}

// A rule about a package that was renamed would forbid nothing, and pass in silence.
func TestEveryImportRuleNamesAPackage(t *testing.T) {
	for _, pattern := range readModule(t).stalePatterns() {
		t.Errorf("%s in layers_test.go names no package", pattern)
	}
}
