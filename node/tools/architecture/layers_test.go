package architecture

// This file holds the import rules, and imports_test.go applies them to every file that is not a test.
// An import has to pass the layers, the prohibitions, the list of libraries, and the rule of owners_test.go.
//
// A pattern is a folder of this module or an import path. With /... it also covers everything below, and
// ... alone covers every folder. A word in capitals names a group:
//
//	MAIN       the package at the top of the repository
//	SURFACES   the APIs that http/surfaces.go lists, with the folders below them
//	TESTING    node/tools, and the packages that only tests use
//	LIBRARIES  everything outside this module and the standard library

// layers run from the bottom to the top. A package may import its own layer and the layers before it.
// It belongs to the layer that names it most closely, so the folder of a new package decides its layer.
var layers = []layer{
	{
		name:     "storage",
		packages: "store/...",
		reason:   "Storage keeps rows and files, whatever they mean.",
	},
	{
		name:     "replication",
		within:   inOrder,
		packages: "ledgerchain/... snapshot/... cluster/...",
		reason:   "The hash chain, snapshots and Raft know no command, and the first two work without a cluster.",
	},
	{
		name:   "core domains",
		within: inOrder,
		packages: `
			fsm/money fsm/custody/address fsm fsm/settings fsm/serial
			fsm/identity fsm/wallet/limits fsm/outbox fsm/file fsm/identity/kyc fsm/identity/reputation
			fsm/ledger fsm/approval fsm/regulatory fsm/screening fsm/wallet
			fsm/payment/settlement fsm/payment fsm/ledger/book fsm/custody fsm/payment/link`,
		reason: "A core domain imports only those before it, so a posting goes down the list and never climbs back.",
	},
	{
		name:     "other shared domains",
		within:   packagesApart,
		packages: "fsm/...",
		reason:   "Such a domain can change alone. What two of them share belongs in a core domain.",
	},
	{
		name:     "product domains",
		packages: "fsm/product/...",
		reason:   "The domains of one payment API build on the shared ones, and on those of no other API.",
	},
	{
		name:     "modules",
		packages: "fsm/modules",
		reason:   "The list of all domains is the last layer below the log, and must replay without a server.",
	},
	{
		name:     "request handling",
		packages: "http/api/...",
		reason:   "All features share this code, so it depends on none of them.",
	},
	{
		name:     "services",
		packages: "http/service/...",
		reason:   "Rails, reports, screening and mail work alike for every API, the console and the leader's tasks.",
	},
	{
		name:     "administration",
		within:   inOrder,
		packages: "http/admin/... http/console http/console/...",
		reason:   "The console builds on the admin API. Its parts and the surfaces plug into it, and it knows none of them.",
	},
	{
		name:     "surfaces",
		within:   surfacesApart,
		packages: "SURFACES",
		reason:   "Each API keeps its own contract and can be turned off alone. What two of them share belongs in a service.",
	},
	{
		name:     "HTTP server",
		packages: "http",
		reason:   "The HTTP server joins the surfaces, and is given what it needs from the node.",
	},
	{
		name:     "node",
		within:   inOrder,
		packages: "node/... node",
		reason:   "Package node wires its parts, whose tests need no server. The server never depends on its clients.",
	},
	{
		name:     "command line",
		packages: "node/command/... MAIN",
		reason:   "The program contains no tool and no test helper.",
	},
	{
		name:     "testing",
		packages: "TESTING",
		reason:   "Tools and test helpers drive the product, and are not shipped with it.",
	},
}

// prohibitions forbid direct imports that the layers would allow.
var prohibitions = []prohibition{
	{
		name:     "determinism",
		from:     "fsm/... ledgerchain/...",
		exempt:   "TESTING",
		standard: "net net/http/... os/... syscall math/rand/...",
		to:       "cluster/... snapshot/audit store/...",
		except:   "store",
		reason:   "Every node must get the same result from an entry, so the network, files and randomness stay above the log.",
	},
	{
		name:   "state through fsm",
		from:   "fsm/... http/...",
		exempt: "fsm",
		to:     "cluster/... snapshot/... store/boltpage store/rowpack store/runs",
		reason: "State is read through tables and changed by commands. Only the node joins it to Raft, and only fsm to snapshots.",
	},
	{
		name:   "opaque log",
		from:   "cluster/...",
		to:     "...",
		except: "cluster/... store/boltpage store/osfile",
		reason: "The cluster replicates bytes, and reads neither tables nor the hash chain.",
	},
	{
		name:   "self-contained",
		from:   "http/ledger/client/... fsm/money",
		to:     "... LIBRARIES",
		reason: "Customers copy the Go client, and everything shares the rules of money, so both need only the standard library.",
	},
	{
		name:   "small verifier",
		from:   "snapshot/audit/... ledgerchain/rules",
		to:     "... LIBRARIES",
		except: "ledgerchain/... store/osfile store/visible golang.org/x/mod/sumdb/note",
		reason: "An auditor must be able to read the verifier, without trusting the code that it checks.",
	},
	{
		name: "stateless formats",
		from: `
			fsm/custody/address http/api/secret http/api/egress http/service/books/typeset http/service/screening/list http/service/screening/match
			http/service/bank/statement http/service/bank/banklink/folder http/service/bank/banklink/pgp http/service/evm/eth node/transit`,
		to:     "store fsm/... http/api/...",
		except: "fsm/money http/api/clock http/api/egress http/api/secret",
		reason: "Parsers, ciphers and transports handle foreign bytes, and can neither read the state nor submit a command.",
	},
	{
		name:   "no business in transport",
		from:   "http/api/... node/offsite node/offsite/place",
		to:     "fsm/...",
		except: "fsm fsm/approval fsm/file fsm/identity fsm/outbox fsm/settings",
		reason: "The code that carries requests and offsite copies treats them all alike, so it knows no ledger and no product.",
	},
	{
		name:   "operators' powers",
		from:   "SURFACES",
		to:     "http/admin/... http/service/mail/... http/service/oidc/... http/service/bank/bankexport http/service/bank/banklink/... store/...",
		except: "store store/visible",
		reason: "A public API does not act as an operator, write files, or send mail and bank files. It submits a command.",
	},
	{
		name:   "no surface in the node",
		from:   "node/...",
		exempt: "node node/command/clients node/command/probe TESTING",
		to:     "http http/console/... SURFACES",
		except: "http/ledger/client",
		reason: "The parts of a node and its commands work alike whichever APIs are on.",
	},
	{
		name:   "plain data directory",
		from:   "node/datadir node/exit node/pki node/upgrade/legacy",
		to:     "fsm/... http/... node/...",
		except: "node/datadir node/exit node/upgrade/legacy",
		reason: "Most parts import the data directory or the certificates, and would inherit every domain that these import.",
	},
	{
		name:   "remote clients",
		from:   "node/command/bench/... node/command/operator/... node/command/risk/... node/command/warehouse/...",
		to:     "cluster/... node node/keyring node/keystore node/offline http/api/personal/...",
		reason: "A client asks a running server, which checks its rights. It does not open that server's state or keys.",
	},
	{
		name:   "independent doubles",
		from:   "http/service/bank/banklink/double http/service/bank/banklink/linktest http/service/stripe/double http/service/mail/smtptest http/service/oidc/oidctest",
		to:     "...",
		except: "http/api/clock/clocktest",
		reason: "A double that shared code with the product would share its mistakes.",
	},
	{
		name:   "simulated bank",
		from:   "...",
		exempt: "node/command/bench node/dev TESTING",
		to:     "http/service/bank/banklink/double",
		reason: "The simulated bank is shipped for development and benchmarks, and must never confirm a real payment.",
	},
	{
		name:   "light domain tests",
		from:   "fsm/fsmtest/...",
		to:     "http/... node/...",
		reason: "The tests of every domain import these helpers, and must not have to compile the server.",
	},
}

// libraries says who may import each library, together with the packages below its path.
// Only tools and test helpers may import a library that is not listed, so the product gains none by accident.
var libraries = map[string]string{
	// These are general, and free above the log.
	"github.com/dustin/go-humanize":   "http/... node/...",
	"github.com/hashicorp/golang-lru": "http/... node/...",
	"golang.org/x/net":                "http/... node/...",
	"golang.org/x/text":               "http/... node/... store/visible",
	"golang.org/x/time":               "http/... node/... snapshot",

	// These decide the bytes on disk and between nodes, which every later release has to read.
	"github.com/cespare/xxhash":        "cluster store/...",
	"github.com/fxamacker/cbor":        "fsm snapshot store",
	"github.com/hashicorp/go-msgpack":  "cluster",
	"github.com/hashicorp/raft":        "cluster fsm snapshot node node/keyring node/offline node/offsite/...",
	"github.com/hashicorp/raft-boltdb": "cluster",
	"github.com/klauspost/compress":    "snapshot store/...",
	"go.etcd.io/bbolt":                 "cluster store node/command/bench",

	// Cryptography and credentials stay in few places, where they can be reviewed.
	"filippo.io/age":                  "http/service/bank/bankcopy node/backup node/envelope node/offsite",
	"github.com/ProtonMail/go-crypto": "http/service/bank/banklink/pgp",
	"github.com/btcsuite/btcd":        "fsm/custody/address http/service/evm",
	"github.com/coreos/go-oidc":       "http/service/oidc",
	"github.com/golang-jwt/jwt":       "http/api/auth",
	"golang.org/x/crypto":             "fsm/custody/address http/api/secret http/service/bank/banklink/... http/service/evm",
	"golang.org/x/mod/sumdb":          "ledgerchain snapshot/audit http/admin node/keyring node/witness",
	"golang.org/x/oauth2":             "http/service/mail http/service/oidc",

	// These are heavy or have one job. Each stays behind the package that does the job, and can be replaced there.
	"code.dny.dev/ssrf":                     "http/api/egress",
	"codeberg.org/go-fonts":                 "http/service/books/typeset",
	"codeberg.org/go-pdf/fpdf":              "http/service/books/...",
	"github.com/KimMachineGun/automemlimit": "node",
	"github.com/alecthomas/kong":            "node/command/bench node/command node/command/help",
	"github.com/aws":                        "node/offsite/place",
	"github.com/boombuler/barcode":          "http/console",
	"github.com/go-playground/validator":    "http/api/binding http/service/bank/payee",
	"github.com/go-text/typesetting":        "http/service/books/typeset",
	"github.com/gosimple/unidecode":         "http/service/latin",
	"github.com/hashicorp/go-hclog":         "cluster",
	"github.com/hashicorp/go-metrics":       "cluster",
	"github.com/julienschmidt/httprouter":   "http/api/router",
	"github.com/microcosm-cc/bluemonday":    "http/service/markdown",
	"github.com/mileusna/useragent":         "http/console",
	"github.com/moov-io/ach":                "http/service/bank/bankfile http/service/bank/statement",
	"github.com/moov-io/base":               "http/service/bank/bankfile",
	"github.com/nyaruka/phonenumbers":       "http/service/phone",
	"github.com/parquet-go/parquet-go":      "node/command/warehouse",
	"github.com/pkg/sftp":                   "http/service/bank/banklink/folder",
	"github.com/prometheus":                 "node node/command/bench",
	"github.com/stripe/stripe-go":           "http/service/stripe",
	"github.com/swaggest":                   "http http/api/openapi",
	"github.com/tidwall/btree":              "store",
	"github.com/wneessen/go-mail":           "http/service/mail",
	"github.com/yuin/goldmark":              "http/service/markdown",
	"golang.org/x/image":                    "http/service/books/typeset",
	"golang.org/x/sys":                      "store/osfile node/...",
	"golang.org/x/term":                     "node/display",
}
