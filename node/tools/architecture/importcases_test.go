package architecture

import (
	"slices"
	"testing"
)

// forbiddenImports holds mistakes, each with the rule that has to refuse it.
var forbiddenImports = []struct{ name, folder, imported, rule string }{
	{"storage reads the hash chain", "store", "coffer/ledgerchain", "storage"},
	{"a snapshot needs the cluster", "snapshot", "coffer/cluster", "replication"},
	{"the cluster knows commands", "cluster", "coffer/fsm", "replication"},
	{"the cluster reads tables", "cluster", "coffer/store", "opaque log"},
	{"the state machine knows a domain", "fsm", "coffer/fsm/settings", "core domains"},
	{"a core domain imports a later one", "fsm/ledger", "coffer/fsm/wallet", "core domains"},
	{"a core domain imports another shared one", "fsm/wallet", "coffer/fsm/clerk", "core domains"},
	{"a new domain imports one that is not core", "fsm/loan", "coffer/fsm/clerk", "other shared domains"},
	{"a core domain imports a product domain", "fsm/wallet", "coffer/fsm/product/virtuoz/escrow", "owners"},
	{"a product domain imports one of another API", "fsm/product/qash/exchange", "coffer/fsm/product/virtuoz/funds", "owners"},
	{"a service imports a product domain", "http/service/books", "coffer/fsm/product/vaultspay/account", "owners"},
	{"an API imports a domain of another", "http/qash/user", "coffer/fsm/product/aevion/mask", "owners"},
	{"the console imports a product domain", "http/console", "coffer/fsm/product/aevion/donation", "owners"},
	{"a service lies beside the APIs", "http/rates", "coffer/store", "layers"},
	{"the list of domains calls out", "fsm/modules", "coffer/http/api/egress", "modules"},
	{"a domain uses the network", "fsm/payment", "net/http", "determinism"},
	{"a new domain uses the network", "fsm/loan", "net", "determinism"},
	{"a domain draws random numbers", "fsm/wallet", "math/rand/v2", "determinism"},
	{"a domain writes files", "fsm/file", "coffer/store/osfile", "determinism"},
	{"the hash chain opens files", "ledgerchain", "os", "determinism"},
	{"the state machine calls the cluster", "fsm", "coffer/cluster", "determinism"},
	{"a domain makes snapshots", "fsm/ledger", "coffer/snapshot", "state through fsm"},
	{"a handler calls the cluster", "http/admin", "coffer/cluster", "state through fsm"},
	{"request handling knows a rail", "http/api", "coffer/http/service/stripe", "request handling"},
	{"request handling moves money", "http/api", "coffer/fsm/wallet", "no business in transport"},
	{"a service imports an API", "http/service/mail", "coffer/http/qash/wire", "services"},
	{"a service handles card numbers", "http/service/books", "coffer/http/vaultspay/carddata", "services"},
	{"the admin API imports the console", "http/admin", "coffer/http/console", "administration"},
	{"the console imports an API", "http/console/books", "coffer/http/ledger", "administration"},
	{"an API imports another", "http/qash", "coffer/http/aevion", "surfaces"},
	{"a new part of an API imports another API", "http/virtuoz/loans", "coffer/http/mypayverse/wire", "surfaces"},
	{"an API acts as an operator", "http/ledger", "coffer/http/admin", "operators' powers"},
	{"an API sends mail itself", "http/qash/user", "coffer/http/service/mail", "operators' powers"},
	{"the HTTP server imports a part of the node", "http", "coffer/node/alarm", "HTTP server"},
	{"a part imports the node", "node/backup", "coffer/node", "node"},
	{"the server imports its client", "node", "coffer/node/command/operator", "node"},
	{"a new part imports the client", "node/quota", "coffer/node/command/operator", "node"},
	{"a task knows an API", "node/task", "coffer/http/qash/wire", "no surface in the node"},
	{"the data directory knows a domain", "node/datadir", "coffer/fsm/ledger", "plain data directory"},
	{"the data directory inherits a domain", "node/exit", "coffer/node/variables", "plain data directory"},
	{"a client opens the keys", "node/command/operator", "coffer/node/keystore", "remote clients"},
	{"a parser reads the state", "http/service/bank/statement", "coffer/store", "stateless formats"},
	{"the Go client imports our code", "http/ledger/client", "coffer/fsm/money", "self-contained"},
	{"the Go client imports a library", "http/ledger/client", "github.com/dustin/go-humanize", "self-contained"},
	{"the verifier imports a domain", "snapshot/audit", "coffer/fsm/ledger", "replication"},
	{"the verifier reads tables", "snapshot/audit", "coffer/store", "small verifier"},
	{"the program imports a tool", "node/command", "coffer/node/tools/testenv", "command line"},
	{"a rail imports its double", "http/service/stripe", "coffer/http/service/stripe/double", "services"},
	{"an API imports its own test helper", "http/qash", "coffer/http/qash/qashtest", "surfaces"},
	{"the node imports a test helper", "node", "coffer/fsm/fsmtest/bank", "node"},
	{"the bank link imports the simulated bank", "http/service/bank/banklink", "coffer/http/service/bank/banklink/double", "simulated bank"},
	{"a double shares the product's parser", "http/service/bank/banklink/double", "coffer/http/service/bank/statement", "independent doubles"},
	{"the domains' test helper imports the node", "fsm/fsmtest", "coffer/node", "light domain tests"},
	{"an API imports Stripe's library", "http/aevion", "github.com/stripe/stripe-go/v85", "libraries"},
	{"the node imports the library for S3", "node", "github.com/aws/aws-sdk-go-v2/service/s3", "libraries"},
	{"a domain imports bbolt", "fsm/ledger", "go.etcd.io/bbolt", "libraries"},
	{"a domain imports a general library", "fsm/identity", "golang.org/x/text/unicode/norm", "libraries"},
	{"the product imports a library of the tests", "http/service/evm", "github.com/ethereum/go-ethereum/rlp", "libraries"},
	{"a package lies outside all layers", "util", "coffer/store", "layers"},
}

func TestForbiddenImportsAreRefused(t *testing.T) {
	m := readModule(t)
	for _, c := range forbiddenImports {
		t.Run(c.name, func(t *testing.T) {
			refused := m.check(importPath(c.folder), c.imported)
			if refused == nil || refused.rule != c.rule {
				t.Errorf("%s imports %s: got %v, want a refusal by %q", c.folder, c.imported, refused, c.rule)
			}
		})
	}
}

func TestEveryProhibitionHasACase(t *testing.T) {
	tested := map[string]bool{}
	for _, c := range forbiddenImports {
		tested[c.rule] = true
	}
	for _, p := range prohibitions {
		if !tested[p.name] {
			t.Errorf("%q has no case in forbiddenImports", p.name)
		}
	}
}

func TestANewPackageNeedsNoRule(t *testing.T) {
	m := readModule(t)
	m.surfaces = append(m.surfaces, "coffer/http/lending")
	cases := []struct{ name, importer, folder, imported string }{
		{"a part of the store", "store", "store/filter", "store/osfile"},
		{"a domain", "fsm/modules", "fsm/loan", "fsm/wallet"},
		{"a domain of one API", "http/qash/user", "fsm/product/qash/loan", "fsm/product/qash/exchange"},
		{"a service", "http/qash/user", "http/service/rates", "http/api/egress"},
		{"a rail", "node/task", "http/service/bank/ach", "fsm/payment"},
		{"a part of the console", "http", "http/console/loans", "http/console/tasks"},
		{"a surface", "http", "http/lending", "http/console"},
		{"a part of a surface", "http/qash", "http/qash/loans", "http/qash/wire"},
		{"a part of the node", "node", "node/quota", "cluster"},
		{"a test helper", "node/tools/soak", "http/service/rates/ratestest", "node/command/operator"},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			refused := m.check(importPath(c.importer), importPath(c.folder))
			if refused != nil {
				t.Errorf("%s may not import %s: %v", c.importer, c.folder, refused)
			}
			refused = m.check(importPath(c.folder), importPath(c.imported))
			if refused != nil {
				t.Errorf("%s may not import %s: %v", c.folder, c.imported, refused)
			}
		})
	}
}

func TestARuleAboutARemovedPackageIsFound(t *testing.T) {
	cases := []struct{ name, removed, pattern string }{
		{"in a layer", "coffer/fsm/serial", "fsm/serial"},
		{"in a prohibition", "coffer/node/pki", "node/pki"},
		{"as the owner of a library", "coffer/http/service/phone", "http/service/phone"},
		{"as a library", "github.com/pkg/sftp", "github.com/pkg/sftp/..."},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			m := readModule(t)
			delete(m.packages, c.removed)
			stale := m.stalePatterns()
			if !slices.Contains(stale, c.pattern) {
				t.Errorf("the stale patterns are %v, want %s among them", stale, c.pattern)
			}
		})
	}
}
