package architecture

import (
	"go/ast"
	"go/types"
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

// This test reads the source, because a test inside package payment would make Go compile most domains twice.
func TestEveryPlatformFillsEachColumn(t *testing.T) {
	columns, rows := platformTable(t)
	if len(columns) == 0 || len(rows) == 0 {
		t.Fatalf("found %d columns of the type platform and %d rows of banks in fsm/payment", len(columns), len(rows))
	}
	zeros := list(`nil "" 0 false`)
	for _, row := range rows {
		for _, column := range columns {
			if row[column] == "" || slices.Contains(zeros, row[column]) {
				t.Errorf("the row of %s in banks leaves %s empty", row["tenant"], column)
			}
		}
	}
}

// platformTable returns the fields of the type platform, and the source of each value in the rows of banks.
func platformTable(t *testing.T) (columns []string, rows []map[string]string) {
	for _, s := range sources(t) {
		if s.test || s.folder != "fsm/payment" {
			continue
		}
		for node := range ast.Preorder(s.file) {
			switch node := node.(type) {
			case *ast.TypeSpec:
				if node.Name.Name == "platform" {
					columns = fieldNames(node.Type.(*ast.StructType))
				}
			case *ast.ValueSpec:
				if node.Names[0].Name == "banks" {
					rows = rowsOf(node.Values[0].(*ast.CompositeLit))
				}
			}
		}
	}
	return columns, rows
}

func fieldNames(structure *ast.StructType) (names []string) {
	for _, field := range structure.Fields.List {
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}
	return names
}

func rowsOf(table *ast.CompositeLit) (rows []map[string]string) {
	for _, literal := range table.Elts {
		row := map[string]string{}
		for _, element := range literal.(*ast.CompositeLit).Elts {
			pair := element.(*ast.KeyValueExpr)
			row[types.ExprString(pair.Key)] = types.ExprString(pair.Value)
		}
		rows = append(rows, row)
	}
	return rows
}
