// Package architecture tests the source itself: who imports whom, what may skip, what is documented.
package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// root is the top of the repository.
const root = "../../.."

func list(names string) []string { return strings.Fields(names) }

func matches(pattern, name string) bool {
	if prefix, ok := strings.CutSuffix(pattern, "..."); ok {
		return strings.HasPrefix(name+"/", prefix)
	}
	return pattern == name
}

// source is one parsed file.
type source struct {
	folder string // from the top
	path   string
	test   bool
	file   *ast.File
	set    *token.FileSet
}

// parsed holds the files for all tests, which only read them.
var parsed []source

func sources(t *testing.T) []source {
	t.Helper()
	if parsed != nil {
		return parsed
	}
	var all []source
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := entry.Name()
		if entry.IsDir() && path != root && (strings.HasPrefix(name, ".") || name == "testdata" || name == "bin") {
			return filepath.SkipDir
		}
		if entry.IsDir() || !strings.HasSuffix(name, ".go") {
			return nil
		}
		set := token.NewFileSet()
		file, err := parser.ParseFile(set, path, nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		relative, err := filepath.Rel(root, path)
		folder := filepath.ToSlash(filepath.Dir(relative))
		if folder == "." {
			folder = ""
		}
		all = append(all, source{folder: folder, path: relative, test: strings.HasSuffix(name, "_test.go"), file: file, set: set})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(all) < 100 {
		t.Fatalf("only %d files found", len(all))
	}
	parsed = all
	return all
}

func (s source) imports() []string {
	var paths []string
	for _, i := range s.file.Imports {
		paths = append(paths, strings.Trim(i.Path.Value, `"`))
	}
	return paths
}

func TestTopLevelHasOnlyKnownDirectories(t *testing.T) {
	folders := list("main.go main_test.go node fsm store http ledgerchain snapshot cluster testdata go.mod go.sum Makefile README.md LICENSE docs")
	made := list("bin coffer-data coffer-cluster screenshots") // by make
	entries, err := os.ReadDir(root)
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		if name := entry.Name(); !strings.HasPrefix(name, ".") && !slices.Contains(folders, name) && !slices.Contains(made, name) {
			t.Errorf("%s does not belong to the top level", name)
		}
	}
}

// belowTheLog tells whether a file must be a pure function of state and entry.
func (s source) belowTheLog() bool {
	if s.test || strings.HasPrefix(s.folder, "fsm/fsmtest") {
		return false
	}
	return s.folder == "fsm" || strings.HasPrefix(s.folder, "fsm/") || s.folder == "ledgerchain"
}

// exempt are uses that do not touch what is applied: request ids are drawn at
// the door.
var exempt = map[string][]string{
	"fsm/request.go": {"crypto/rand"},
}

// The prohibition "determinism" refuses the imports from which no file is exempt.
func TestNothingBelowTheLogLooksOutside(t *testing.T) {
	clocks := list("Now Since Until After Tick NewTimer NewTicker Sleep AfterFunc")
	for _, s := range sources(t) {
		if !s.belowTheLog() {
			continue
		}
		for _, path := range s.imports() {
			if path == "crypto/rand" && !slices.Contains(exempt[filepath.ToSlash(s.path)], path) {
				t.Errorf("%s imports %s", s.path, path)
			}
		}
		maps := mapsOf(s.file)
		ast.Inspect(s.file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.GoStmt:
				t.Errorf("%s: go statement", s.set.Position(n.Pos()))
			case *ast.BasicLit:
				if n.Kind == token.FLOAT {
					t.Errorf("%s: float", s.set.Position(n.Pos()))
				}
			case *ast.Ident:
				if n.Name == "float64" || n.Name == "float32" {
					t.Errorf("%s: %s", s.set.Position(n.Pos()), n.Name)
				}
			case *ast.SelectorExpr:
				if x, ok := n.X.(*ast.Ident); ok && x.Name == "time" && slices.Contains(clocks, n.Sel.Name) {
					t.Errorf("%s: time.%s", s.set.Position(n.Pos()), n.Sel.Name)
				}
			case *ast.RangeStmt:
				if x, ok := n.X.(*ast.Ident); ok && maps[x.Name] {
					t.Errorf("%s: range over the map %s", s.set.Position(n.Pos()), x.Name)
				}
				if x, ok := n.X.(*ast.SelectorExpr); ok && maps[x.Sel.Name] {
					t.Errorf("%s: range over the map %s", s.set.Position(n.Pos()), x.Sel.Name)
				}
			}
			return true
		})
	}
}

// mapsOf names the variables and fields of a file that are visibly maps.
func mapsOf(file *ast.File) map[string]bool {
	maps := map[string]bool{}
	isMap := func(e ast.Expr) bool {
		switch e := e.(type) {
		case *ast.MapType:
			return true
		case *ast.CompositeLit:
			_, ok := e.Type.(*ast.MapType)
			return ok
		case *ast.CallExpr:
			if name, ok := e.Fun.(*ast.Ident); ok && name.Name == "make" && len(e.Args) > 0 {
				_, ok := e.Args[0].(*ast.MapType)
				return ok
			}
		}
		return false
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.Field:
			for _, name := range n.Names {
				maps[name.Name] = maps[name.Name] || isMap(n.Type)
			}
		case *ast.ValueSpec:
			for i, name := range n.Names {
				maps[name.Name] = maps[name.Name] || isMap(n.Type) || i < len(n.Values) && isMap(n.Values[i])
			}
		case *ast.AssignStmt:
			for i, left := range n.Lhs {
				if name, ok := left.(*ast.Ident); ok && len(n.Rhs) == len(n.Lhs) {
					maps[name.Name] = maps[name.Name] || isMap(n.Rhs[i])
				}
			}
		}
		return true
	})
	return maps
}

// skips are the functions that may skip a test, and why. Whatever else skips would
// look like a test that passes.
var skips = map[string]string{
	"http/console/journeys/developers_test.go TestTheExamplesRunAsTheyAreWritten": "needs curl, Node.js and Python",
	"cluster/linear_test.go TestLongHistories":                                    "make faults runs it",
	"cluster/votestorm_test.go TestT10StockHeartbeats":                            "make faults runs it",
	"cluster/short_test.go skipIfShort":                                           "another target runs it without the race detector",
	"ledgerchain/short_test.go skipIfShort":                                       "another target runs it without the race detector",
	"node/short_test.go skipIfShort":                                              "another target runs it without the race detector",
	"snapshot/short_test.go skipIfShort":                                          "another target runs it without the race detector",
	"store/short_test.go skipIfShort":                                             "another target runs it without the race detector",
	"node/archiver/short_test.go skipIfShort":                                     "another target runs it without the race detector",
	"http/service/bank/banklink/short_test.go skipIfShort":                        "another target runs it without the race detector",
	"node/task/short_test.go skipIfShort":                                         "another target runs it without the race detector",
	"snapshot/audit/short_test.go skipIfShort":                                    "another target runs it without the race detector",
	"node/tools/rig/slowline_test.go edgeSite":                                    "needs FAULTS and SeaweedFS",
	"node/offsite/offsitetest/servers.go Program":                                 "needs SeaweedFS or Vault",
	"http/contract/ledgerscreening_test.go runTypeScript":                         "needs tsc, which make typescript installs",
	"node/command/bench/evict_linux_test.go mappedFile":                           "make faults runs what calls it",
	"node/command/bench/evict_linux_test.go TestEvictionTakesOnlyItsFile":         "needs CAP_SYS_NICE and a disk",
	"node/command/bench/evict_linux_test.go TestALockedPageFailsTheEviction":      "needs the right to lock memory",
	"node/command/bench/main_test.go TestBenchmarksRunOnTheRealProgram":           "cold-state needs CAP_SYS_NICE and a disk",
	"node/promtool_test.go promtool":                                              "needs promtool",
	"node/tools/dist/main_test.go needsLicenceOfGo":                               "needs the licence of Go, which some distributions move",
	"node/tools/dist/main_test.go TestDebianReadsThePackage":                      "needs dpkg-deb",
	"node/tools/dist/main_test.go TestThePackageHasWhatDebianPolicyAsksFor":       "needs dpkg-deb",
	"node/tools/dist/image_test.go needs":                                         "needs skopeo, umoci, groff, zsh or fish",
	"node/tools/rig/machines_test.go runMachines":                                 "needs user namespaces, iproute2 and curl",
	"node/tools/release/record_test.go TestRecord":                                "it runs once for each release",
	"http/contract/warehouse_test.go findDuckDB":                                  "needs DuckDB",
	"node/tools/release/unfinished_test.go skipUnlessOperatorsCanLogIn":           "needs root, to log in as two operators",
	"node/datadir/handover_test.go newServicesDir":                                "needs root, to make a directory for another user",
	"node/tools/rig/project.go require":                                           "needs npm, tsc, Python with mypy, or DuckDB",
	"node/tools/rig/rig_test.go needsTime":                                        "make faults runs what calls it",
	"node/tools/rig/disk_test.go diskErrors":                                      "needs strace",
	"node/tools/rig/disk_test.go mount":                                           "needs the right to mount a disk",
	"node/tools/rig/tracer_test.go tracing":                                       "needs strace, and a system that lets it kill",
	"http/service/evm/gethtest/geth.go program":                                   "needs geth, which make geth builds",
	"http/service/bank/banklink/linktest/linktest.go program":                     "needs OpenSSH's sshd, or gpg",
	"http/service/page/pagetest/reader.go NewReader":                              "needs Chromium",
	"http/service/oidc/oidctest/certified.go StartCertified":                      "needs oidc-provider, which make provider installs",
	"snapshot/audit/interop_test.go TestTheSecondVerifierAgrees":                  "needs Python",
	"http/virtuoz/staff/evidence_test.go hledgerDebits":                           "needs hledger",
	"http/virtuoz/staff/ivms101_test.go validateIVMS101":                          "needs npm's ivms101, which make ivms101 installs",
	"http/service/books/hledger_test.go hledger":                                  "needs hledger",
	"node/tools/manual/recipes_linux_test.go newMachine":                          "needs openssl",
	"http/service/evm/keys_test.go recoverKeys":                                   "needs openssl",
	"http/mypayverse/strangers_test.go elsewhere":                                 "needs a second loopback address",
	"http/service/books/formats_test.go readWith":                                 "needs pdftotext or xmllint",
	"http/service/books/formats_test.go camtSchema":                               "needs the schema as ISO has published it",
	"http/service/bank/bankfile/schema_test.go schemaOf":                          "needs xmllint, and a schema as ISO has published it",
	"http/contract/clients_test.go TestGeneratedClientsMoveMoney":                 "make clients runs it",
	"http/contract/road_test.go walkRoads":                                        "-run or -update has left out what it needs",
}

func TestEverySkipIsListed(t *testing.T) {
	unseen := maps.Clone(skips)
	for _, s := range sources(t) {
		for _, declaration := range s.file.Decls {
			function, ok := declaration.(*ast.FuncDecl)
			if !ok || !s.test && isProduct(s.folder) {
				continue
			}
			name := filepath.ToSlash(s.path) + " " + function.Name.Name
			ast.Inspect(function, func(n ast.Node) bool {
				call, ok := n.(*ast.SelectorExpr)
				if !ok || !slices.Contains(list("Skip Skipf SkipNow"), call.Sel.Name) {
					return true
				}
				if skips[name] == "" {
					t.Errorf("%s skips a test and is not listed in skips", s.set.Position(n.Pos()))
				}
				delete(unseen, name)
				return true
			})
		}
	}
	for name := range unseen {
		t.Errorf("%s skips nothing: take it off the list", name)
	}
}

// wellKnown methods are documented by the interfaces they belong to.
var wellKnown = list("Error String Unwrap")

func TestEveryExportedNameIsDocumented(t *testing.T) {
	for _, s := range sources(t) {
		if s.test || s.file.Name.Name == "main" {
			continue
		}
		for _, declaration := range s.file.Decls {
			switch d := declaration.(type) {
			case *ast.FuncDecl:
				if d.Name.IsExported() && exportedReceiver(d) && d.Doc == nil && !slices.Contains(wellKnown, d.Name.Name) {
					t.Errorf("%s: %s is not documented", s.set.Position(d.Pos()), d.Name.Name)
				}
			case *ast.GenDecl:
				s.checkDocs(t, d)
			}
		}
	}
}

// exportedReceiver tells whether a function, or the type of its receiver, is
// seen from outside.
func exportedReceiver(d *ast.FuncDecl) bool {
	if d.Recv == nil {
		return true
	}
	e := d.Recv.List[0].Type
	for {
		switch x := e.(type) {
		case *ast.StarExpr:
			e = x.X
		case *ast.IndexExpr:
			e = x.X
		case *ast.IndexListExpr:
			e = x.X
		case *ast.Ident:
			return x.IsExported()
		default:
			return false
		}
	}
}

func (s source) checkDocs(t *testing.T, d *ast.GenDecl) {
	for _, spec := range d.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			if spec.Name.IsExported() && d.Doc == nil && spec.Doc == nil {
				t.Errorf("%s: %s is not documented", s.set.Position(spec.Pos()), spec.Name.Name)
			}
		case *ast.ValueSpec:
			for _, name := range spec.Names {
				if name.IsExported() && d.Doc == nil && spec.Doc == nil && spec.Comment == nil {
					t.Errorf("%s: %s is not documented", s.set.Position(spec.Pos()), name.Name)
				}
			}
		}
	}
}
