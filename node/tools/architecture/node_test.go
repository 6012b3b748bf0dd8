package architecture

import (
	"go/ast"
	"go/types"
	"slices"
	"testing"
)

// maxNodeMethods keeps node.Node to wiring. New work belongs in a package of its own, as node/parts.go shows.
const maxNodeMethods = 180

func TestTheNodeOnlyWires(t *testing.T) {
	methods := map[string]bool{}
	for _, s := range sources(t) {
		if s.test || s.folder != "node" {
			continue
		}
		for _, declaration := range s.file.Decls {
			function, ok := declaration.(*ast.FuncDecl)
			if ok && function.Recv != nil && types.ExprString(function.Recv.List[0].Type) == "*Node" {
				methods[function.Name.Name] = true
			}
		}
	}
	t.Logf("Node has %d methods", len(methods))
	if len(methods) == 0 || len(methods) > maxNodeMethods {
		t.Errorf("Node has %d methods, want 1 to %d", len(methods), maxNodeMethods)
	}
}

// Commands raise alarms with fsm.Raise, and operators disarm them through the admin API.
func TestOnlyPackageAlarmSubmitsTheAlarmsOfANode(t *testing.T) {
	commands := list("fsm.RaiseAlarm fsm.RestateAlarm fsm.DisarmAlarm")
	for _, s := range sources(t) {
		if s.test || !matches("node/...", s.folder) || s.folder == "node/alarm" {
			continue
		}
		for node := range ast.Preorder(s.file) {
			if slices.Contains(commands, qualifiedName(node)) {
				t.Errorf("%s: use an alarm.Raiser", s.set.Position(node.Pos()))
			}
		}
	}
}
