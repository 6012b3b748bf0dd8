package architecture

import (
	"go/ast"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// testPattern finds the patterns by which the Makefile picks tests.
var testPattern = regexp.MustCompile(`\^Test\w+\$?`)

// makeVariable returns all that the Makefile assigns to a variable.
func makeVariable(t *testing.T, name string) string {
	makefile, err := os.ReadFile(filepath.Join(root, "Makefile"))
	if err != nil {
		t.Fatal(err)
	}
	lines := regexp.MustCompile(`(?m)^`+name+` +:=.*`).FindAllString(string(makefile), -1)
	if len(lines) == 0 {
		t.Fatalf("the Makefile has no %s", name)
	}
	return strings.Join(lines, " ")
}

// foldersWithTest returns the folder of each test whose name matches a pattern.
func foldersWithTest(t *testing.T, pattern string) []string {
	wanted := regexp.MustCompile(pattern)
	var folders []string
	for _, s := range sources(t) {
		for _, declaration := range s.file.Decls {
			function, isFunction := declaration.(*ast.FuncDecl)
			if isFunction && s.test && wanted.MatchString(function.Name.Name) {
				folders = append(folders, s.folder)
			}
		}
	}
	return folders
}

// A pattern that matches no test would pass in silence.
func TestEveryTestThatTheMakefileNamesExists(t *testing.T) {
	for _, variable := range list("SMOKE SLOW TIMED UNDATED") {
		for _, pattern := range testPattern.FindAllString(makeVariable(t, variable), -1) {
			if len(foldersWithTest(t, pattern)) == 0 {
				t.Errorf("no test matches %s of %s", pattern, variable)
			}
		}
	}
}

// Go does not report a test that -skip has left out, so the list of skips would not show it.
func TestTheSystemTierHasEverySlowTest(t *testing.T) {
	packages := list(makeVariable(t, "SLOW_PACKAGES"))
	for _, pattern := range testPattern.FindAllString(makeVariable(t, "SLOW"), -1) {
		for _, folder := range foldersWithTest(t, pattern) {
			if !slices.Contains(packages, "./"+folder) {
				t.Errorf("no tier runs %s of %s: add the package to SLOW_PACKAGES", pattern, folder)
			}
		}
	}
}

func TestTheManualAndTheMakefileGiveFaultsTheSameNames(t *testing.T) {
	page, err := os.ReadFile(filepath.Join(root, "docs", "contribute", "faults.md"))
	if err != nil {
		t.Fatal(err)
	}
	var inManual []string
	for _, row := range regexp.MustCompile("(?m)^\\| `([a-z-]+)` \\| (\\w+) \\|").FindAllStringSubmatch(string(page), -1) {
		inManual = append(inManual, row[1]+":"+row[2])
	}
	inMakefile := regexp.MustCompile(`[a-z-]+:\w+`).FindAllString(makeVariable(t, "FAULT_NAMES"), -1)
	if len(inManual) == 0 || !slices.Equal(inManual, inMakefile) {
		t.Errorf("the manual has %v\nthe Makefile has %v", inManual, inMakefile)
	}
}
