package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// versionMachinery lists the files that compare state-machine versions to run an upgrade, and so choose no old behaviour.
var versionMachinery = map[string]string{
	"fsm/command.go":                    "enforces what commands and fields declare with Since",
	"fsm/machine.go":                    "refuses a state or a command that is newer than the program",
	"fsm/membercommands.go":             "puts a newer version in force",
	"fsm/version.go":                    "keeps a request out of the log until its version is in force",
	"http/admin/finalize.go":            "finalizes",
	"http/admin/overview.go":            "reports an upgrade that is not finalized",
	"http/api/answers.go":               "documents the refusal of a route that declares a version",
	"http/api/version.go":               "refuses such a route until its version is in force",
	"node/command/operator/finalize.go": "finalizes",
	"node/command/operator/overview.go": "reports an upgrade that is not finalized",
	"node/command/operator/tokens.go":   "plans no new node for data that is not served",
	"node/environment.go":               "applies a configured setting once its version is in force",
	"node/membership/finalize.go":       "finalizes",
	"node/membership/restored.go":       "finalizes after a restore",
	"node/offline/upgradeplan.go":       "says what a restore will finalize",
	"node/unserved/barrier.go":          "keeps old data from being served",
}

// otherVersions lists the files that compare the version of something else, and what that is.
var otherVersions = map[string]string{
	"fsm/identity/keyversion.go":             "a data key",
	"fsm/product/virtuoz/platform/policy.go": "a policy",
	"fsm/screening/rules.go":                 "the rules of monitoring",
}

var (
	// versionInForce matches an expression that yields the state-machine version.
	versionInForce = regexp.MustCompile(`^(store\.VersionOf\(.*\)|(.*\.)?ctx\.Version|.*[mM]achine\.Version\(\)|.*Applied\(\)\.Version)$`)
	// namedVersion matches a variable, field, constant or call that may hold one.
	namedVersion = regexp.MustCompile(`([vV]ersion|OldestServed)(\(\))?$`)
	// legacyQuestion matches what tells an old ledger from a new one without a comparison.
	legacyQuestion = regexp.MustCompile(`^(fsm\.BeganAt|settings\.(WasBelowLevel|WasOff|Legacy\w+))$`)
)

// asksForVersion reports whether a node makes behaviour depend on a version, a guard level or a switch of an older release.
func asksForVersion(node ast.Node) bool {
	is := func(pattern *regexp.Regexp, e ast.Expr) bool {
		return pattern.MatchString(types.ExprString(ast.Unparen(e)))
	}
	switch n := node.(type) {
	case *ast.SelectorExpr:
		return is(legacyQuestion, n)
	case *ast.SwitchStmt:
		return n.Tag != nil && is(versionInForce, n.Tag)
	case *ast.AssignStmt: // Under another name, its comparisons would go unseen.
		for i, value := range n.Rhs {
			if is(versionInForce, value) && !is(namedVersion, n.Lhs[i]) {
				return true
			}
		}
	case *ast.BinaryExpr:
		isInForce := is(versionInForce, n.X) || is(versionInForce, n.Y)
		switch n.Op {
		case token.EQL, token.NEQ:
			return isInForce
		case token.LSS, token.LEQ, token.GTR, token.GEQ:
			return isInForce || is(namedVersion, n.X) || is(namedVersion, n.Y)
		}
	}
	return false
}

func TestOnlyLegacyFilesCompareVersions(t *testing.T) {
	unseen := maps.Clone(versionMachinery)
	maps.Copy(unseen, otherVersions)
	for _, s := range sources(t) {
		path := filepath.ToSlash(s.path)
		top, _, _ := strings.Cut(path, "/")
		hasBehaviour := top == "fsm" || top == "http" || top == "node" // The other folders have versions of formats.
		if s.test || !hasBehaviour || !isProduct(s.folder) || strings.HasPrefix(filepath.Base(path), "legacy") {
			continue
		}
		for node := range ast.Preorder(s.file) {
			if !asksForVersion(node) {
				continue
			}
			delete(unseen, path)
			if versionMachinery[path] == "" && otherVersions[path] == "" {
				t.Errorf("%s depends on a version: give the old behaviour a name in the package's legacy.go", s.set.Position(node.Pos()))
			}
		}
	}
	for path := range unseen {
		t.Errorf("%s compares no version: take it off the list", path)
	}
}

func TestAComparisonOfVersionsIsFoundInEveryForm(t *testing.T) {
	for statement, want := range map[string]bool{
		"_ = ctx.Version >= 7":                       true,
		"_ = 7 > (b.ctx.Version)":                    true,
		"_ = store.VersionOf(r) == 6":                true,
		"_ = batch.Version < requeueVersion":         true,
		"_ = version < book.UndoLine.Since":          true,
		"_ = fsm.BeganAt(r)":                         true,
		"_ = settings.WasBelowLevel(r, 5)":           true,
		"_ = settings.LegacyCheckPayouts.Text(r)":    true,
		"switch ctx.Version { case 6: }":             true,
		"n := store.VersionOf(r)":                    true,
		"version := store.VersionOf(r)":              false,
		"_ = Batch{Version: ctx.Version}":            false,
		"_ = legacyAllowsSpendingRecalls(r) && size": false,
	} {
		function, err := parser.ParseExpr("func() { " + statement + " }")
		if err != nil {
			t.Fatal(err)
		}
		found := false
		for node := range ast.Preorder(function) {
			found = found || asksForVersion(node)
		}
		if found != want {
			t.Errorf("%s: found is %t", statement, found)
		}
	}
}
