package architecture

import (
	"go/ast"
	"path/filepath"
	"slices"
	"testing"
)

// A rule that asked for an API by name would be missing for the next API, and no test would say so.
func TestPackagePaymentNamesTheAPIsOnlyInItsTableOfPlatforms(t *testing.T) {
	tenants := list("identity.AEVION identity.Qash identity.VaultsPay identity.VirtuOZ identity.MyPayVerse")
	table := list("rail.go platform.go")
	for _, s := range sources(t) {
		if s.test || s.folder != "fsm/payment" || slices.Contains(table, filepath.Base(s.path)) {
			continue
		}
		for node := range ast.Preorder(s.file) {
			if name := qualifiedName(node); slices.Contains(tenants, name) {
				t.Errorf("%s names %s: make the difference a column of banks in rail.go", s.set.Position(node.Pos()), name)
			}
		}
	}
}
