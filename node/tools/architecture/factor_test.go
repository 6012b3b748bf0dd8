package architecture

import (
	"go/ast"
	"path/filepath"
	"slices"
	"testing"
)

// An API that reads one of these itself would have a check of its own beside identity.Admit.
func TestOneCheckDecidesOnTheSecondFactor(t *testing.T) {
	guarded := list("RequireFactor StaffMFA MyPayVerseMFA")
	// The files of http/admin only tell operators what is still to do or what an upgrade changes, and the last sets them for tests.
	readers := list("fsm/identity/admit.go http/admin/checklist.go http/admin/legacychecks.go http/admin/legacynotices.go fsm/fsmtest/bank/production.go")
	for _, s := range sources(t) {
		if s.test || slices.Contains(readers, filepath.ToSlash(s.path)) {
			continue
		}
		ast.Inspect(s.file, func(n ast.Node) bool {
			if selector, ok := n.(*ast.SelectorExpr); ok && slices.Contains(guarded, selector.Sel.Name) {
				t.Errorf("%s reads %s; call identity.Admit", s.set.Position(n.Pos()), selector.Sel.Name)
			}
			return true
		})
	}
}
