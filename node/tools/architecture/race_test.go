package architecture

import (
	"go/ast"
	"slices"
	"testing"
)

// withoutDetector lists the packages that start goroutines and are not in CONCURRENT, and why.
var withoutDetector = map[string]string{
	"node/command/bench": "its tests measure other processes",
	"node/command/probe": "only the scripts test it, as a process",
}

// startsGoroutine reports whether a file has a go statement, or calls a method Go as a wait group has it.
func startsGoroutine(file *ast.File) bool {
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.GoStmt:
			return true
		case *ast.SelectorExpr:
			if node.Sel.Name == "Go" {
				return true
			}
		}
	}
	return false
}

func TestWhatStartsGoroutinesRunsUnderTheRaceDetector(t *testing.T) {
	listed := tierList(t, "CONCURRENT")
	for _, s := range sources(t) {
		isCovered := slices.Contains(listed, "./"+s.folder) || withoutDetector[s.folder] != ""
		if !s.test && isProduct(s.folder) && !isCovered && startsGoroutine(s.file) {
			t.Errorf("%s starts a goroutine: add ./%s to CONCURRENT in .ci/tiers", s.path, s.folder)
		}
	}
}
