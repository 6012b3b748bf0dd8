package node

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// alarmKinds returns the one list of the kinds of alarm, as a scrape shows it.
func (s scraped) alarmKinds() (kinds []string) {
	for labels := range s.series("coffer_alarm") {
		kinds = append(kinds, strings.TrimSuffix(strings.TrimPrefix(labels, `{type="`), `"}`))
	}
	slices.Sort(kinds)
	return kinds
}

// scrapeOfANewNode returns the metrics of a node to which nothing has happened.
func scrapeOfANewNode(t *testing.T) scraped {
	t.Helper()
	h := mustHost(t, filepath.Join(t.TempDir(), "data"))
	defer h.end(t)
	return h.scrape(t)
}

func manualPage(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "docs", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestEveryKindOfAlarmHasAMetricARuleAndAProcedure(t *testing.T) {
	t.Parallel()
	listed, raised := scrapeOfANewNode(t).alarmKinds(), raisedKinds(t)
	for _, kind := range slices.Sorted(maps.Keys(raised)) {
		if !slices.Contains(listed, kind) {
			t.Errorf("%s raises the alarm %s, which is not in modules.AlarmKinds", raised[kind], kind)
		}
	}
	rules, procedures := readAlerts(t), manualPage(t, "reference/alarms.md")
	for _, kind := range listed {
		if raised[kind] == "" {
			t.Errorf("nothing raises the alarm %s", kind)
		}
		if !slices.ContainsFunc(rules, func(a alert) bool { return a.watches(kind) }) {
			t.Errorf("the alarm %s has no rule in docs/alerts.yml", kind)
		}
		if !strings.Contains(procedures, "\n| `"+kind+"` | ") {
			t.Errorf("the alarm %s has no row in docs/reference/alarms.md: run make golden", kind)
		}
	}
}

// watches reports whether a rule names a kind of alarm.
func (a alert) watches(kind string) bool {
	words := strings.FieldsFunc(a.expr, func(r rune) bool { return r == '"' || r == '|' })
	return strings.Contains(a.expr, "coffer_alarm{") && slices.Contains(words, kind)
}

// goFile is a source file of the program, and its folder below the top of the repository.
type goFile struct {
	*ast.File
	path, folder string
}

// raisedKinds reads the program's sources, and returns for each kind of alarm a file that raises it.
// It finds the Kind of every Alarm and AlarmChange, and the kinds that the command RaiseAlarm accepts.
func raisedKinds(t *testing.T) map[string]string {
	t.Helper()
	kinds := map[string]string{}
	for _, file := range sourcesWith(t, ".", "Alarm") {
		ast.Inspect(file.File, func(n ast.Node) bool {
			for _, kind := range kindsIn(n) {
				text, constant := file.evaluate(t, kind)
				if constant {
					kinds[text] = file.path
				} else if !passesKindOn(kind) {
					t.Errorf("%s makes an alarm whose kind is no constant", file.path)
				}
			}
			return true
		})
	}
	return kinds
}

// passesKindOn reports whether an expression is a kind that was chosen elsewhere: a parameter kind, or a field Kind.
func passesKindOn(e ast.Expr) bool { return strings.EqualFold(nameOf(e), "kind") }

// kindsIn returns the expressions that one node of a syntax tree uses as kinds of alarm.
func kindsIn(n ast.Node) (kinds []ast.Expr) {
	switch n := n.(type) {
	case *ast.ValueSpec:
		if n.Names[0].Name == "freezing" && len(n.Values) == 1 {
			for _, element := range n.Values[0].(*ast.CompositeLit).Elts {
				kinds = append(kinds, element.(*ast.KeyValueExpr).Key)
			}
		}
	case *ast.CompositeLit:
		if isAlarmType(n.Type) {
			return kindField(n)
		}
		list, isList := n.Type.(*ast.ArrayType)
		if !isList || !isAlarmType(list.Elt) {
			return nil
		}
		for _, element := range n.Elts {
			if literal, ok := element.(*ast.CompositeLit); ok {
				kinds = append(kinds, kindField(literal)...)
			}
		}
	}
	return kinds
}

func isAlarmType(e ast.Expr) bool { return nameOf(e) == "Alarm" || nameOf(e) == "AlarmChange" }

// kindField returns the field Kind of a literal, which is the first one if the fields have no names.
func kindField(literal *ast.CompositeLit) []ast.Expr {
	for _, element := range literal.Elts {
		field, named := element.(*ast.KeyValueExpr)
		if !named {
			return []ast.Expr{element}
		}
		if nameOf(field.Key) == "Kind" {
			return []ast.Expr{field.Value}
		}
	}
	return nil
}

// nameOf returns X for the expressions X and y.X, and nothing for any other.
func nameOf(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	}
	return ""
}

// evaluate returns the text of a string literal, or of a constant of this package or an imported one.
func (f goFile) evaluate(t *testing.T, e ast.Expr) (text string, constant bool) {
	t.Helper()
	switch e := e.(type) {
	case *ast.BasicLit:
		text, err := strconv.Unquote(e.Value)
		return text, err == nil
	case *ast.Ident:
		return constantOf(t, f.folder, e.Name)
	case *ast.SelectorExpr:
		for _, imported := range f.Imports {
			folder, ours := strings.CutPrefix(strings.Trim(imported.Path.Value, `"`), "coffer/")
			if ours && path.Base(folder) == nameOf(e.X) {
				return constantOf(t, folder, e.Sel.Name)
			}
		}
	}
	return "", false
}

func constantOf(t *testing.T, folder, name string) (text string, constant bool) {
	t.Helper()
	for _, file := range sourcesWith(t, folder, name) {
		for _, declaration := range file.Decls {
			group, ok := declaration.(*ast.GenDecl)
			if !ok || group.Tok != token.CONST {
				continue
			}
			for _, spec := range group.Specs {
				value := spec.(*ast.ValueSpec)
				if value.Names[0].Name == name && len(value.Values) > 0 {
					return file.evaluate(t, value.Values[0])
				}
			}
		}
	}
	return "", false
}

// sourcesWith parses the Go files that contain a word, except tests. It reads one folder, or all of them for ".".
func sourcesWith(t *testing.T, folder, word string) (files []goFile) {
	t.Helper()
	top := os.DirFS("..")
	err := fs.WalkDir(top, folder, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || name == folder:
			return err
		case entry.IsDir() && (folder != "." || entry.Name() == "testdata" || entry.Name()[0] == '.'):
			return fs.SkipDir
		case !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		text, err := fs.ReadFile(top, name)
		if err != nil || !bytes.Contains(text, []byte(word)) {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
		files = append(files, goFile{file, name, path.Dir(name)})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}
