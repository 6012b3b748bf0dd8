package architecture

import (
	"go/ast"
	"maps"
	"path/filepath"
	"slices"
	"testing"
)

// rawOutputs are the files of the command line that write without package visible, and what they write.
var rawOutputs = map[string]string{
	"node/command/airgap.go":           "a witness's request and reply, which a program reads",
	"node/command/paymentlinkshow.go":  "the copy of a bank file, unless it goes to a terminal",
	"node/command/witness.go":          "a signed checkpoint",
	"node/command/operator/payouts.go": "a file for the bank",
	"node/command/operator/signers.go": "a policy file",
	"node/command/probe/watch.go":      "the sequence that clears the screen",
}

// A command that prints with package visible is safe whatever its values hold.
func TestTheCommandLinePrintsOnlyVisibleText(t *testing.T) {
	unseen := maps.Clone(rawOutputs)
	for _, s := range sources(t) {
		if s.test || !slices.Contains(list("node/command node/offline node/command/operator node/command/probe"), s.folder) {
			continue
		}
		path := filepath.ToSlash(s.path)
		ast.Inspect(s.file, func(n ast.Node) bool {
			call, isCall := n.(*ast.CallExpr)
			if !isCall {
				return true
			}
			switch {
			case writesRawBytes(call) && rawOutputs[path] != "":
				delete(unseen, path)
			case writesRawBytes(call) || formatsRawValues(call):
				t.Errorf("%s: print with package visible", s.set.Position(n.Pos()))
			}
			return true
		})
	}
	for path := range unseen {
		t.Errorf("%s writes nothing raw: take it off the list", path)
	}
}

func writesRawBytes(call *ast.CallExpr) bool {
	method, isMethod := call.Fun.(*ast.SelectorExpr)
	isOfStream := isMethod && slices.Contains(list("os.Stdout os.Stderr"), qualifiedName(method.X))
	if isOfStream {
		return slices.Contains(list("Write WriteString"), method.Sel.Name)
	}
	return slices.Contains(list("fmt.Print fmt.Fprint io.WriteString"), qualifiedName(call.Fun))
}

func formatsRawValues(call *ast.CallExpr) bool {
	name := qualifiedName(call.Fun)
	if name == "json.NewEncoder" {
		out, isCall := call.Args[0].(*ast.CallExpr)
		return !isCall || qualifiedName(out.Fun) != "visible.JSON"
	}
	return slices.Contains(list("fmt.Printf fmt.Println fmt.Fprintf fmt.Fprintln tabwriter.NewWriter"), name)
}
