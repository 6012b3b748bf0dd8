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

// rule says what one folder may import: ours, then theirs. A name ending in /...
// stands for everything below.
type rule struct {
	folder string
	ours   []string
	theirs []string
}

// rules are the architecture. The first rule whose folder matches counts.
var rules = []rule{
	{"", list("node/command"), nil},
	{"node/command", list("node/datadir node/help node/setup fsm/ledger fsm/money fsm/screening http/admin http/books node node/clients node/risk node/warehouse node/display node/variables node/exit node/keystore node/offline node/operator node/pki snapshot/audit node/bench node/probe node/witness node/offsite/... node/transit http/egress http/secret"), list("github.com/alecthomas/kong github.com/dustin/go-humanize/...")},
	{"node/probe", list("node node/exit http http/api http/rail/statement"), nil},
	{"store/osfile", nil, list("golang.org/x/sys/...")},
	{"store/visible", nil, list("golang.org/x/text/width")},
	{"store/boltpage", nil, nil},
	{"store/archivefile", nil, list("github.com/klauspost/compress/zstd")},
	{"store/runs", nil, list("github.com/cespare/xxhash/v2")},
	{"store", list("store/archivefile store/boltpage store/osfile store/runs"), list("github.com/klauspost/compress/s2 go.etcd.io/bbolt/... github.com/fxamacker/cbor/v2 github.com/tidwall/btree")},
	{"ledgerchain", list("store"), list("golang.org/x/mod/sumdb/...")},
	{"snapshot", list("store ledgerchain store/osfile"), list("github.com/hashicorp/raft filippo.io/age golang.org/x/time/rate github.com/fxamacker/cbor/v2")},
	{"snapshot/audit", list("ledgerchain store/osfile"), list("golang.org/x/mod/sumdb/note github.com/go-json-experiment/json")},
	{"fsm", list("store snapshot ledgerchain"), list("github.com/hashicorp/raft github.com/fxamacker/cbor/v2")},
	{"fsm/money", nil, nil},
	{"fsm/custody/address", nil, list("github.com/btcsuite/btcd/... golang.org/x/crypto/sha3")},
	{"fsm/modules", list("fsm/... store"), nil},
	{"fsm/fsmtest/...", list("fsm/... store store/archivefile ledgerchain"), list("github.com/... go.etcd.io/bbolt/...")},
	{"cluster", list("store/boltpage store/osfile"), list("github.com/hashicorp/... go.etcd.io/bbolt/... github.com/cespare/xxhash/v2")},
	{"http/api/binding", list("fsm store"), list("github.com/go-playground/validator/v10 github.com/go-json-experiment/json/... golang.org/x/net/idna golang.org/x/text/secure/precis golang.org/x/text/unicode/norm")},
	{"http/api/budget", nil, nil},
	{"http/api/ratelimit", nil, nil},
	{"http/api/router", nil, list("github.com/julienschmidt/httprouter")},
	{"http/api", list("http/api/... fsm fsm/identity fsm/outbox fsm/approval store ledgerchain http/secret http/personal"), list("github.com/go-json-experiment/json/...")},
	{"http/apitest", list("http/secret"), list("github.com/google/go-cmp/...")},
	{"http/secret", nil, list("golang.org/x/crypto/...")},
	{"http/personal", list("http/secret fsm store fsm/identity fsm/file"), list("github.com/hashicorp/golang-lru/v2")},
	{"http/personal/hide", list("fsm/settings http/personal"), nil},
	{"http/auth", list("http/api http/personal http/secret fsm store fsm/identity fsm/settings"), list("github.com/golang-jwt/jwt/v5 github.com/hashicorp/golang-lru/v2")},
	{"http/names", list("http/latin http/personal fsm/identity fsm/identity/kyc store"), list("golang.org/x/text/unicode/norm")},
	{"http/latin", nil, list("github.com/gosimple/unidecode golang.org/x/text/unicode/norm")},
	{"http/clock", list("fsm"), nil},
	{"http/clock/clocktest", nil, nil},
	{"http/collector", nil, nil},
	{"http/phone", nil, list("github.com/nyaruka/phonenumbers")},
	{"http/notice", list("fsm/money fsm/outbox"), nil},
	{"http/egress", nil, list("code.dny.dev/ssrf golang.org/x/net/http/httpproxy")},
	{"http/markdown", list("fsm/product/content"), list("github.com/yuin/goldmark/... github.com/microcosm-cc/bluemonday golang.org/x/net/html")},
	{"http/mail", list("http/auth http/egress http/markdown http/notice http/personal fsm store fsm/money/asset fsm/product/content fsm/outbox/history fsm/identity fsm/ledger fsm/identity/member fsm/outbox fsm/product/platform fsm/settings"), list("github.com/wneessen/go-mail/... golang.org/x/oauth2/...")},
	{"http/oidc/oidctest", nil, list("github.com/golang-jwt/jwt/v5")},
	{"http/mail/smtptest", nil, list("github.com/emersion/...")},
	{"http/rail/banklink/folder", list("store/osfile"), list("github.com/pkg/sftp golang.org/x/crypto/ssh")},
	{"http/rail/banklink/pgp", nil, list("github.com/ProtonMail/go-crypto/openpgp/...")},
	{"http/rail/banklink/linktest", nil, list("golang.org/x/crypto/ssh")},
	{"http/rail/banklink/double", nil, nil},
	{"http/rail/evm/eth", nil, nil},
	{"http/rail/evm/gethtest", list("http/api http/egress http/personal fsm fsm/custody fsm/custody/hotwallet fsm/settings store"), list("github.com/ethereum/go-ethereum/rlp github.com/ethereum/go-ethereum/common/... github.com/btcsuite/btcd/btcec/v2/... golang.org/x/crypto/sha3")},
	{"http/rail/evm", list("http/api http/egress http/personal fsm fsm/custody fsm/custody/hotwallet fsm/settings store http/rail/evm/eth"), list("github.com/btcsuite/btcd/btcec/v2/... golang.org/x/crypto/sha3")},
	{"http/rail/stripe", list("fsm fsm/ledger fsm/money fsm/payment store"), list("github.com/stripe/stripe-go/v85/...")},
	{"http/rail/stripe/double", nil, list("github.com/stripe/stripe-go/v85/...")},
	{"http/rail/bankexport", list("http/personal http/rail/bankfile fsm fsm/identity fsm/money fsm/payment fsm/settings store"), nil},
	{"http/rail/banklink", list("http/books http/personal http/rail/bankexport http/rail/bankfile http/rail/bankimport http/rail/banklink/folder http/rail/banklink/pgp http/rail/statement fsm fsm/payment fsm/payment/link store store/osfile"), list("golang.org/x/crypto/ssh")},
	{"http/payee", list("http/api fsm fsm/money store"), list("github.com/go-playground/validator/v10")},
	{"http/rail/bankfile", list("http/api http/latin store fsm/ledger fsm/money fsm/payment fsm/settings"), nil},
	{"http/screening/list", list("http/rail/statement"), list("golang.org/x/text/...")},
	{"http/screening/match", list("http/latin http/screening/list"), list("golang.org/x/text/...")},
	{"http/screening/screener", list("http/collector http/personal http/screening/list http/screening/match http/secret fsm/... store"), nil},
	{"http/screening/identified", list("http/api http/personal fsm/... store"), nil},
	{"http/screening/monitor", list("fsm/... ledgerchain store"), nil},
	{"http/screening/cases", list("http/api http/personal http/screening/screener fsm/... ledgerchain store"), nil},
	{"http/ledger/client", nil, nil},
	{"http/books/ledgerimport", list("http/api http/books http/latin http/personal http/rail/statement fsm/... store ledgerchain"), nil},
	{"http/rail/bankimport", list("fsm/ledger/book http/books http/collector http/personal http/secret http/rail/bankfile http/rail/statement http/screening/screener fsm fsm/ledger fsm/money fsm/payment fsm/payment/link fsm/settings fsm/wallet/account fsm/wallet/funds store"), nil},
	{"http/rail/statement", list("fsm/money"), list("golang.org/x/text/...")},
	{"http/vaultspay/carddata", list("http/latin http/personal http/secret fsm/wallet/account fsm/card/issuing fsm/settings fsm store"), nil},
	{"http/books/typeset", nil, list("codeberg.org/go-pdf/fpdf codeberg.org/go-fonts/dejavu/... github.com/go-text/typesetting/bidi golang.org/x/image/font/sfnt golang.org/x/text/unicode/norm")},
	{"http/books/...", list("http/api http/api/binding http/books/... http/personal fsm/... store ledgerchain"), list("github.com/go-json-experiment/json/... codeberg.org/go-pdf/fpdf")},
	{"http/oidc", list("http/egress fsm/identity"), list("github.com/coreos/go-oidc/v3/oidc golang.org/x/oauth2")},
	{"http/page", nil, nil},
	{"http/page/pagetest", list("node node/offline node/operator node/tools/testenv http/secret fsm/identity fsm/settings"), list("github.com/chromedp/... golang.org/x/net/html")},
	{"http/auditlog", list("http/api http/names fsm/... store"), nil},
	{"http/console", list("http/admin http/api http/auditlog http/rail/bankimport http/mail http/names http/oidc http/page http/screening/screener http/personal http/secret fsm/... store ledgerchain"), list("github.com/mileusna/useragent github.com/boombuler/barcode/qr github.com/dustin/go-humanize")},
	{"http/console/tasks", list("http/console http/api fsm/... store"), nil},
	{"http/console/books", list("http/console http/console/bank http/console/tasks http/payee http/rail/bankimport http/api http/books/... http/personal fsm/... store"), list("github.com/dustin/go-humanize/...")},
	{"http/console/bank", list("http/console http/console/tasks http/rail/statement http/api http/rail/bankimport http/rail/banklink http/payee http/personal fsm/... store"), nil},
	{"http/console/screening", list("http/console http/console/tasks http/api http/names http/screening/... fsm/... store"), nil},
	{"http/console/consoletest", list("http/page/pagetest fsm/identity ledgerchain"), nil},
	{"http/console/journeys", nil, nil},
	{"http/openapi", list("http/api http/secret fsm store fsm/identity fsm/settings"), list("github.com/swaggest/... github.com/go-json-experiment/json/...")},
	{"http/admin", list("http/api http/auditlog http/auth http/books/... http/payee http/rail/... http/screening/... http/personal http/secret fsm/... store ledgerchain"), list("github.com/go-json-experiment/json/jsontext golang.org/x/mod/sumdb/note")},
	{"http", list("http/... fsm/... store"), list("github.com/swaggest/swgui/...")},
	{"node/alarm", list("fsm store"), nil},
	{"node/alarm/alarmtest", list("node/alarm fsm/fsmtest"), nil},
	{"node/keyring", list("cluster node/datadir node/exit node/keystore node/offline node/pki node/task fsm fsm/audit/checkpoint fsm/identity fsm/settings http/personal http/secret ledgerchain snapshot store"), list("github.com/hashicorp/raft golang.org/x/mod/sumdb/note")},
	{"node/membership", list("cluster node/alarm node/datadir node/exit node/keystore node/pki node/task fsm fsm/settings http/admin store"), nil},
	{"node/backup", list("node/datadir node/keystore node/offline fsm snapshot store store/osfile"), list("filippo.io/age")},
	{"node/offsite/site", list("cluster node/alarm node/backup node/datadir node/keystore node/offline node/offsite/... fsm http/api http/egress http/secret snapshot store"), list("github.com/hashicorp/raft")},
	{"node/task", list("fsm/... store ledgerchain node/alarm http/api http/books/... http/egress http/personal http/rail/stripe http/screening/... http/secret"), nil},
	{"node/tools/measure", list("node/bench"), nil},
	{"node/bench", list("node/exit http/ledger/client http/rail/banklink/double"), list("go.etcd.io/bbolt/... github.com/alecthomas/kong github.com/prometheus/procfs golang.org/x/net/html golang.org/x/sys/unix")},
	{"node/witness", list("fsm fsm/audit/checkpoint fsm/settings ledgerchain node/task store store/osfile"), list("golang.org/x/mod/sumdb/note golang.org/x/net/netutil")},
	{"node/upgrade/legacy", list("store"), nil},
	{"node/upgrade", list("node/upgrade/legacy fsm/... store store/osfile snapshot http/api http/personal/... http/secret ledgerchain"), nil},
	{"node/archiver", list("node/alarm fsm fsm/audit/archive fsm/ledger ledgerchain store/..."), nil},
	{"node/tools/dist", list("node/clients node/command node/help"), list("github.com/google/go-containerregistry/pkg/v1/... golang.org/x/crypto/x509roots/fallback/bundle")},
	{"node/help", list("node/display"), list("github.com/alecthomas/kong")},
	{"node/setup", list("cluster node/datadir node/exit node/keyring node/keystore node/membership node/offsite node/offsite/place node/pki node/transit node/variables fsm fsm/identity fsm/settings http/rail/evm store store/osfile"), nil},
	{"http/chainlog", list("http/api fsm fsm/audit/checkpoint fsm/ledger fsm/settings ledgerchain store"), nil},
	{"node/clients", list("node/exit http/ledger"), nil},
	{"node/warehouse", list("node/display node/exit http/api http/books/changes http/ledger/client store/osfile"), list("github.com/parquet-go/parquet-go")},
	{"node/risk", list("node/display node/exit http/admin http/rail/statement fsm/card/mask fsm/card/risk fsm/ledger fsm/money"), list("golang.org/x/text/width")},
	{"node/tools/simulate", nil, nil},
	{"node/tools/testenv", nil, nil},
	{"node/tools/testreport", nil, nil},
	{"node/tools/vet", nil, list("golang.org/x/tools/...")},
	{"node/tools/rig", list("cluster node node/datadir node/exit node/offline node/operator node/tools/testenv http/admin snapshot"), list("github.com/anishathalye/porcupine")},
	{"node/offsite/place", list("http/egress store store/osfile"), list("github.com/aws/aws-sdk-go-v2/aws/... github.com/aws/aws-sdk-go-v2/service/s3/... github.com/aws/smithy-go/... golang.org/x/sys/unix")},
	{"node/offsite", list("node/exit node/offsite/place http/secret store/..."), list("filippo.io/age")},
	{"node/offsite/replay", list("node/exit node/keystore node/offsite node/offsite/place fsm fsm/modules snapshot store"), list("github.com/hashicorp/raft")},
	{"node/offsite/shipper", list("cluster node/offsite/... fsm fsm/audit/archive http/secret snapshot store"), list("github.com/hashicorp/raft")},
	{"node/offsite/offsitetest", list("node/offsite/place node/tools/testenv"), list("github.com/aws/aws-sdk-go-v2/aws/...")},
	{"node/transit", list("http/egress"), nil},
	{"node/exit", list("cluster"), nil},
	{"node/display", nil, list("golang.org/x/term")},
	{"node/variables", list("fsm/settings"), list("golang.org/x/text/encoding/... github.com/dustin/go-humanize")},
	{"node/logging", nil, nil},
	{"node/listen", list("http/api store/osfile"), nil},
	{"node/datadir", list("node/exit node/upgrade/legacy snapshot store store/osfile"), list("golang.org/x/sys/unix")},
	{"node/pki", list("node/datadir node/exit cluster store/osfile"), nil},
	{"node/keystore", list("node/datadir node/exit node/pki node/transit fsm/audit/... fsm/identity fsm/settings http/rail/evm http/secret ledgerchain store store/osfile"), nil},
	{"node/adminsocket", list("node/datadir node/exit http/api"), nil},
	{"node/dev", list("node/adminsocket node/datadir node/exit http/admin http/api http/rail/banklink/double fsm fsm/identity fsm/ledger/book store store/osfile"), nil},
	{"node/operator", list("node/adminsocket node/archiver node/datadir node/display node/exit http/admin http/api http/auditlog http/books/... http/rail/bankfile http/rail/statement http/screening/... ledgerchain fsm/... snapshot/... store/..."), list("github.com/dustin/go-humanize/...")},
	{"node/offline", list("node/archiver node/datadir node/display node/exit node/keystore node/listen node/offsite/... node/pki node/upgrade cluster fsm/... http/books http/secret ledgerchain snapshot/... store/..."), list("github.com/hashicorp/raft")},
	{"node", list("..."), list("...")},
}

// cores stand in the order in which they may know each other.
var cores = list("money settings serial identity identity/rbac wallet/limits outbox outbox/history file identity/kyc identity/reputation ledger approval regulatory screening money/asset wallet " +
	"identity/access payment/settlement payment ledger/book identity/member wallet/funds custody custody/hotwallet identity/holder wallet/account card/issuing card/risk payment/link")

func list(names string) []string { return strings.Fields(names) }

// allowed applies the rule of a folder to one import.
func allowed(folder, path string) bool {
	if domain, ok := strings.CutPrefix(folder, "fsm/"); ok && folder != "fsm/modules" && folder != "fsm/money" && folder != "fsm/custody/address" && !strings.HasPrefix(folder, "fsm/fsmtest") {
		return allowedBelowTheLog(domain, path)
	}
	if path == "coffer/http/api/binding" && !strings.HasPrefix(folder, "http/api") {
		path = "coffer/http/api" // whoever declares requests may use what binds them
	}
	if path == "coffer/store/visible" {
		return matches("http/...", folder) || matches("node/...", folder) || folder == "snapshot/audit"
	}
	if path == "coffer/http/clock" {
		return matches("http/...", folder) || matches("node/...", folder)
	}
	if path == "coffer/http/clock/clocktest" {
		return strings.HasSuffix(folder, "test")
	}
	for _, r := range rules {
		if !matches(r.folder, folder) {
			continue
		}
		if ours, ok := strings.CutPrefix(path, "coffer/"); ok {
			return slices.ContainsFunc(r.ours, func(p string) bool { return matches(p, ours) })
		}
		return slices.ContainsFunc(r.theirs, func(p string) bool { return matches(p, path) })
	}
	surface, ok := strings.CutPrefix(folder, "http/")
	return ok && allowedInSurface(surface, path)
}

// allowedInSurface: a surface knows its own folder and what all of them are made of,
// but no other surface.
func allowedInSurface(surface, path string) bool {
	name, _, _ := strings.Cut(surface, "/")
	patterns := list("coffer/http/api coffer/http/auth coffer/http/books coffer/http/books/changes coffer/http/books/safeguarding coffer/http/chainlog coffer/http/rail/bankfile coffer/http/rail/bankimport coffer/http/console coffer/http/console/bank coffer/http/egress coffer/http/latin coffer/http/rail/evm coffer/http/markdown coffer/http/notice coffer/http/openapi coffer/http/page coffer/http/payee coffer/http/screening/... coffer/http/secret coffer/http/personal coffer/http/phone coffer/http/rail/stripe coffer/fsm/... coffer/store coffer/ledgerchain " +
		"github.com/hashicorp/golang-lru/v2 github.com/go-json-experiment/json/... coffer/http/" + name + "/...")
	return slices.ContainsFunc(patterns, func(p string) bool { return matches(p, path) })
}

// allowedBelowTheLog: a core knows the cores before it, a product domain all
// cores, and no product domain knows another.
func allowedBelowTheLog(domain, path string) bool {
	if path == "coffer/fsm" || path == "coffer/store" || path == "coffer/ledgerchain" || path == "coffer/fsm/custody/address" {
		return true
	}
	other, ok := strings.CutPrefix(path, "coffer/fsm/")
	if !ok || !slices.Contains(cores, other) {
		return false
	}
	own := slices.Index(cores, domain)
	return own < 0 || slices.Index(cores, other) < own
}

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

func TestImportsFollowTheArchitecture(t *testing.T) {
	for _, s := range sources(t) {
		for _, path := range s.imports() {
			first, _, _ := strings.Cut(path, "/")
			if s.test || !strings.Contains(first, ".") && first != "coffer" {
				continue // the standard library is free, tests may look around
			}
			if !allowed(s.folder, path) {
				t.Errorf("%s: %q may not import %s", s.path, s.folder, path)
			}
		}
	}
}

func TestTopLevelHasOnlyKnownDirectories(t *testing.T) {
	folders := list("main.go main_test.go node fsm store http ledgerchain snapshot cluster testdata go.mod go.sum Makefile README.md LICENSE docs")
	made := list("bin coffer-data") // by make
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

func TestNothingBelowTheLogLooksOutside(t *testing.T) {
	banned := list("os net net/http math/rand math/rand/v2 crypto/rand time")
	clocks := list("Now Since Until After Tick NewTimer NewTicker Sleep AfterFunc")
	for _, s := range sources(t) {
		if !s.belowTheLog() {
			continue
		}
		for _, path := range s.imports() {
			if slices.Contains(banned, path) && path != "time" && !slices.Contains(exempt[filepath.ToSlash(s.path)], path) {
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
	"http/rail/banklink/short_test.go skipIfShort":                                "another target runs it without the race detector",
	"node/task/short_test.go skipIfShort":                                         "another target runs it without the race detector",
	"snapshot/audit/short_test.go skipIfShort":                                    "another target runs it without the race detector",
	"node/tools/rig/slowline_test.go edgeSite":                                    "needs FAULTS and SeaweedFS",
	"node/offsite/offsitetest/servers.go Program":                                 "needs SeaweedFS or Vault",
	"http/contract/ledgerscreening_test.go runTypeScript":                         "needs tsc, which make typescript installs",
	"node/promtool_test.go promtool":                                              "needs promtool",
	"node/tools/dist/main_test.go built":                                          "needs the licence of Go, which some distributions move",
	"node/tools/dist/main_test.go TestDebianReadsThePackage":                      "needs dpkg-deb",
	"node/tools/dist/main_test.go TestThePackageHasWhatDebianPolicyAsksFor":       "needs dpkg-deb",
	"node/tools/dist/image_test.go needs":                                         "needs skopeo, umoci, groff, zsh or fish",
	"node/tools/rig/machines_test.go runMachines":                                 "needs user namespaces, iproute2 and curl",
	"node/tools/release/record_test.go TestRecord":                                "it runs once for each release",
	"http/contract/warehouse_test.go findDuckDB":                                  "needs DuckDB",
	"node/tools/rig/clientinstall_test.go require":                                "needs npm, tsc, Python with mypy, or DuckDB",
	"node/tools/rig/rig_test.go needsTime":                                        "make faults runs what calls it",
	"node/tools/rig/disk_test.go diskErrors":                                      "needs strace",
	"node/tools/rig/disk_test.go mount":                                           "needs the right to mount a disk",
	"node/tools/rig/tracer_test.go tracing":                                       "needs strace, and a system that lets it kill",
	"http/rail/evm/gethtest/geth.go program":                                      "needs geth, which make geth builds",
	"http/rail/banklink/linktest/linktest.go program":                             "needs OpenSSH's sshd, or gpg",
	"http/page/pagetest/reader.go NewReader":                                      "needs Chromium",
	"http/oidc/oidctest/certified.go StartCertified":                              "needs oidc-provider, which make provider installs",
	"snapshot/audit/interop_test.go TestTheSecondVerifierAgrees":                  "needs Python",
	"http/virtuoz/staff/evidence_test.go hledgerDebits":                           "needs hledger",
	"http/virtuoz/staff/ivms101_test.go validateIVMS101":                          "needs npm's ivms101, which make ivms101 installs",
	"http/books/hledger_test.go hledger":                                          "needs hledger",
	"node/tools/manual/recipes_linux_test.go newMachine":                          "needs openssl",
	"http/rail/evm/keys_test.go recoverKeys":                                      "needs openssl",
	"http/mypayverse/strangers_test.go elsewhere":                                 "needs a second loopback address",
	"http/books/formats_test.go readWith":                                         "needs pdftotext or xmllint",
	"http/books/formats_test.go camtSchema":                                       "needs the schema as ISO has published it",
	"http/rail/bankfile/schema_test.go schemaOf":                                  "needs xmllint, and a schema as ISO has published it",
	"http/contract/clients_test.go TestGeneratedClientsMoveMoney":                 "make clients runs it",
	"http/contract/road_test.go walkRoads":                                        "-run or -update has left out what it needs",
}

func TestEverySkipIsListed(t *testing.T) {
	unseen := maps.Clone(skips)
	for _, s := range sources(t) {
		for _, declaration := range s.file.Decls {
			function, ok := declaration.(*ast.FuncDecl)
			if !ok || !s.test && !strings.HasSuffix(s.folder, "test") {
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
