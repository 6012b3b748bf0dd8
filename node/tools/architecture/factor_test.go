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
	// The second raises the alarm, the third tells operators what is still to do, and the fourth sets them for tests.
	readers := list("fsm/identity/admit.go fsm/product/mypayverse/access/sponsor.go http/admin/checklist.go fsm/fsmtest/bank/production.go")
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
