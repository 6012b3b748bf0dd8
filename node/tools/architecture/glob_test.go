package architecture

import (
	"go/ast"
	"slices"
	"strings"
	"testing"
)

// forTests reports whether a file is a test, or belongs to a package that only tests use.
func (s source) forTests() bool {
	return s.test || strings.HasSuffix(s.folder, "test") || s.folder == "node/tools/rig" || s.folder == "http/service/stripe/double"
}

// A path may hold [, *, ? and \, which mean something else in a pattern.
func TestNoPathIsUsedAsAPattern(t *testing.T) {
	for _, s := range sources(t) {
		if s.forTests() {
			continue
		}
		ast.Inspect(s.file, func(n ast.Node) bool {
			call, isCall := n.(*ast.CallExpr)
			if !isCall || !slices.Contains(list("filepath.Glob template.ParseGlob"), qualifiedName(call.Fun)) {
				return true
			}
			if _, fixed := call.Args[0].(*ast.BasicLit); !fixed {
				t.Errorf("%s: the pattern is not a literal: read the directory with os.ReadDir", s.set.Position(n.Pos()))
			}
			return true
		})
	}
}

// qualifiedName is a name such as os.Remove, and empty for any other expression.
func qualifiedName(n ast.Node) string {
	selector, ok := n.(*ast.SelectorExpr)
	if !ok {
		return ""
	}
	qualifier, ok := selector.X.(*ast.Ident)
	if !ok {
		return ""
	}
	return qualifier.Name + "." + selector.Sel.Name
}
