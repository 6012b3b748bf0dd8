package contract

import (
	"context"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	coffer "coffer/http"
	"coffer/http/api"
	"coffer/http/api/apitest"
	"coffer/http/api/clock/clocktest"
	"coffer/http/api/secret"
	"coffer/ledgerchain"
	"coffer/node"
	"coffer/store"
)

// The scripts of the public API, below the directories of surface and area.
const apiScripts = "../../testdata/api"

// TestAPI plays every script against a node of its own, and then the failures
// that no script can provoke. Together they must reach every answer that the
// OpenAPI document declares, and none that it does not.
func TestAPI(t *testing.T) {
	contract := readContract(t)
	scripts, roads := -1, -1 // that have not begun; a filter may leave some out
	complete := t.Run("scripts", func(t *testing.T) {
		paths, err := filepath.Glob(filepath.Join(apiScripts, "*", "*", "*.txt"))
		if err != nil || len(paths) == 0 {
			t.Fatalf("no scripts in %s: %v", apiScripts, err)
		}
		scripts = len(paths)
		for _, path := range paths {
			name, _ := filepath.Rel(apiScripts, strings.TrimSuffix(path, ".txt"))
			t.Run(name, func(t *testing.T) {
				scripts--
				t.Parallel()
				playScript(t, path, contract)
			})
		}
	})
	complete = t.Run("road", func(t *testing.T) { roads = walkRoads(t, contract) }) && complete
	if complete && scripts == 0 && roads == 0 && !apitest.Update() {
		contract.missing(t)
	}
}

// playScript plays one script against a fresh node.
func playScript(t *testing.T, path string, contract *apiContract) {
	environment := scriptEnvironment(t, path)
	withStripe(t, environment)
	dir := t.TempDir()
	clock := &clocktest.Clock{}
	n := startAPIOn(t, clock, dir, environment)
	if limited(environment) || usesAnOldCode(t, path) {
		clock.Pause()
	}
	surface := filepath.Base(filepath.Dir(filepath.Dir(path)))
	if surface == "vaultspay" {
		offerTestPair(t, n)
	}
	stateFunding(t, n, path)
	stateRestore(t, n, path)
	server := apiServer(n, surface, contract)
	server.Now = clock.Now
	server.Client = &http.Client{
		Transport:     payloadSigner{signer{&apiWitness{t: t, contract: contract, node: n, surface: surface, origin: originOf(path, environment), once: limited(environment)}}},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	server.Client.Transport = newOutside(t, n, dir, server.Client.Transport)
	apitest.RunFile(t, path, server)
	checkHealth(t, n)
	contract.checkWebhooks(t, n, surface)
}

// originOf orders scripts: those of a usual environment come first.
func originOf(path string, environment map[string]string) string {
	if len(environment) == 0 {
		return "1 " + path
	}
	return "2 " + path
}

// limited tells that requests are counted.
func limited(environment map[string]string) bool {
	for name, value := range environment {
		if strings.Contains(name, "_RATE_") && value != "0" {
			return true
		}
	}
	return false
}

// usesAnOldCode reports whether a script sends the one-time code of the step before. On a running
// clock, that code may expire on its way to the node.
func usesAnOldCode(t *testing.T, path string) bool {
	source, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Contains(string(source), ":before")
}

var wishForm = regexp.MustCompile(`(?m)^# with ([A-Z][A-Z0-9_]*)=(.*)$`)

// scriptEnvironment reads the environment of a script: its lines "# with NAME=value".
func scriptEnvironment(t *testing.T, path string) map[string]string {
	source, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	environment := map[string]string{}
	for _, wish := range wishForm.FindAllStringSubmatch(string(source), -1) {
		environment[wish[1]] = wish[2]
	}
	return environment
}

// apiServiceKey is that of reputation events on test nodes.
const apiServiceKey = "a-service-key-of-32-characters-!"

// The secrets of all test nodes.
const (
	apiTokenKey = "the-token-key-of-all-test-nodes-!"
	apiSalt     = "the-chain-salt-of-all-test-nodes!"
	apiDataKey  = "the-data-key-of-all-the-test-nodes!"
)

// apiEnvironment is that of the contract's acceptance: no rate limits, one
// administrator of all modules. No background scan writes between two calls,
// and no risk score depends on the hour at which the tests run.
var apiEnvironment = withLimits("0", withSecrets(map[string]string{
	"AEVION_CHAIN_VERIFY_INTERVAL": "0", "COFFER_CHECKPOINT_INTERVAL": "0", "FRONTEND_URL": "https://aevion.app", "QMASKCARD_OFF_HOURS": "",
	"QPAYNET_ADMIN_EMAILS": "admin@example.org", "ZTIDE_ADMIN_EMAILS": "admin@example.org", "QGOOD_ADMIN_EMAILS": "admin@example.org", "QCHAINGOV_ADMIN_EMAILS": "admin@example.org",
	"VIRTUOZ_VASP":          "Example Bank AG;Hauptstrasse;1;10115;Berlin;DE",
	"VIRTUOZ_OPERATOR_KEYS": operatorKeys, "VIRTUOZ_CLUSTER_ID": "virtuoz-test", "COFFER_HOST_VIRTUOZ": virtuozHost,
	"QASH_ADMIN_TOKEN":  "ana:ana-" + apiTokenKey + ",ben:ben-" + apiTokenKey,
	"ZTIDE_SERVICE_KEY": apiServiceKey, "AUTH_JWT_SECRET": apiTokenKey, "VEILNETX_SALT": apiSalt, "COFFER_DATA_KEY": apiDataKey,
}))

// withSecrets sets what surfaces ask for and the environment does not say.
func withSecrets(environment map[string]string) map[string]string {
	coffer.Surfaces(api.Services{Secret: func(name string) string {
		if environment[name] == "" && name != "QPAYNET_PII_SALT" { // That one is optional, and changes answers.
			environment[name] = anySecret(name)
		}
		return environment[name]
	}})
	return environment
}

// withLimits sets every rate limit of every surface, which are the numbers called
// ..._RATE_...
func withLimits(limit string, environment map[string]string) map[string]string {
	for _, s := range settings.All() {
		if strings.Contains(s.Name, "_RATE_") && s.Check(limit) == nil {
			environment[s.Name] = limit
		}
	}
	return environment
}

// startAPI starts a node with an environment on top of that of all tests.
func startAPI(t testing.TB, environment map[string]string) *node.Node {
	t.Helper()
	return startAPIIn(t, t.TempDir(), environment)
}

// startAPIOn starts a node whose time the test moves.
func startAPIOn(t testing.TB, clock *clocktest.Clock, dir string, environment map[string]string, changes ...func(*node.Config)) *node.Node {
	t.Helper()
	changes = append(changes, func(c *node.Config) { c.Clock = clock.Now })
	n := startAPIIn(t, dir, environment, changes...)
	clock.OnMove(n.ClockMoved)
	return n
}

func startAPIIn(t testing.TB, dir string, environment map[string]string, changes ...func(*node.Config)) *node.Node {
	t.Helper()
	c := node.Config{
		PasswordCost: secret.Cost{MemoryKiB: 256, Passes: 1, Threads: 1},

		DataDir: dir, HTTPAddr: "127.0.0.1:0", Isolated: true, Strict: true, Version: "test", Logger: apiLog(t), Clock: clocktest.Now,
		FlushBytes: 64 << 20, FlushEvery: time.Minute, LogBudget: 1 << 30,
		TrustProxy: environment["AEVION_TRUST_PROXY"] == "1",
		Exit:       func(code int) { t.Errorf("the node ends the process with code %d", code) },
	}
	for _, change := range changes {
		change(&c)
	}
	err := c.Complete(settings.Development, func(name string) (string, bool) {
		if text, own := environment[name]; own {
			return text, true
		}
		text, usual := apiEnvironment[name]
		return text, usual
	})
	if err != nil {
		t.Fatal(err)
	}
	n, err := node.Start(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := n.Stop(context.Background()); err != nil {
			t.Error(err)
		}
		n = nil // Go keeps this function until all scripts have ended, and a node holds megabytes.
	})
	return n
}

// apiLog shows what a node warns of when its test fails.
func apiLog(t testing.TB) *slog.Logger {
	var mu sync.Mutex
	var text strings.Builder
	write := func(line []byte) (int, error) {
		mu.Lock()
		defer mu.Unlock()
		return text.Write(line)
	}
	t.Cleanup(func() {
		mu.Lock()
		defer mu.Unlock()
		if t.Failed() && text.Len() > 0 {
			t.Log("the node logged:\n" + text.String())
		}
	})
	return slog.New(slog.NewTextHandler(logWriter(write), &slog.HandlerOptions{Level: slog.LevelWarn}))
}

type logWriter func([]byte) (int, error)

func (w logWriter) Write(line []byte) (int, error) { return w(line) }

// checkHealth checks what must hold after any calls: all invariants and the chain.
func checkHealth(t testing.TB, n *node.Node) {
	t.Helper()
	salt, err := ledgerchain.NewSalt([]byte(apiSalt))
	if err != nil {
		t.Fatal(err)
	}
	salts, err := ledgerchain.NewKeyRing(salt)
	if err != nil {
		t.Fatal(err)
	}
	look(t, n, func(v *store.View) {
		for _, broken := range fsmtest.Broken(v, modules.All()) {
			t.Error(broken)
		}
		if verified, err := ledger.Verify(v, salts, 0, ledger.Size(v)); err != nil || verified.Fault != nil {
			t.Errorf("the chain: %+v, %v", verified.Fault, err)
		}
	})
}

// look reads the state of a node as it is.
func look(t testing.TB, n *node.Node, read func(v *store.View)) {
	t.Helper()
	err := n.Read(t.Context(), fsm.Stale, func(v *store.View) error {
		read(v)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// appendsNothing wants requests that never reach the log. The leader may append an entry
// of its own meanwhile, so they are made again until nobody has; theirs would always show.
func appendsNothing(t testing.TB, n *node.Node, work func()) {
	t.Helper()
	for range dryAttempts {
		before := applied(t, n)
		if work(); applied(t, n) == before {
			return
		}
	}
	t.Error("refused requests have made entries of the log")
}

// applied is the last entry in the state of a node.
func applied(t testing.TB, n *node.Node) (index uint64) {
	t.Helper()
	look(t, n, func(v *store.View) { index = v.Index() })
	return index
}

// apiServer lets a script of a surface talk to a node. Users sign up when they are
// first named.
func apiServer(n *node.Node, surface string, contract *apiContract) *apitest.Server {
	return &apitest.Server{
		BaseURL: n.URL(),
		Vars: map[string]string{
			"serviceKey": apiServiceKey, "receiver": shopURL(), "now": strconv.FormatInt(clocktest.Now().Unix(), 10),
		},
		As: func(t testing.TB, name string) apitest.User {
			who := account(t, n, surface, name)
			contract.knows(credentialOf(who.Header), name)
			return who
		},
	}
}
