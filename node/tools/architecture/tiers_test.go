package architecture

import (
	"go/ast"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
)

// testPattern finds the patterns by which the Makefile picks tests.
var testPattern = regexp.MustCompile(`\^Test\w+\$?`)

// A pattern that matches no test would pass in silence.
func TestEveryTestThatTheMakefileNamesExists(t *testing.T) {
	makefile, err := os.ReadFile(filepath.Join(root, "Makefile"))
	if err != nil {
		t.Fatal(err)
	}
	var functions []string
	for _, s := range sources(t) {
		for _, declaration := range s.file.Decls {
			function, isFunction := declaration.(*ast.FuncDecl)
			if isFunction && s.test {
				functions = append(functions, function.Name.Name)
			}
		}
	}
	patterns := testPattern.FindAllString(string(makefile), -1)
	if len(patterns) == 0 {
		t.Fatal("the Makefile names no test")
	}
	for _, pattern := range patterns {
		if !slices.ContainsFunc(functions, regexp.MustCompile(pattern).MatchString) {
			t.Errorf("no test matches %s of the Makefile", pattern)
		}
	}
}
