package release

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/alecthomas/kong"
	"github.com/dustin/go-humanize"
	"github.com/prometheus/client_golang/prometheus"

	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/http/api/openapi"
	"coffer/http/service/stripe"
	"coffer/node"
	"coffer/node/command"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/offline"
	"coffer/node/transit"
	"coffer/snapshot/audit"
	"coffer/store"
)

// inventory is a set of facts about a program, each one line of text. The same code
// lists them when a release is recorded and when today's code is compared with it,
// so the form of a line can change only when a new release is pinned.
type inventory map[string]bool

func (in inventory) add(format string, values ...any) { in[fmt.Sprintf(format, values...)] = true }

func (in inventory) lines() []string { return slices.Sorted(maps.Keys(in)) }

// offered lists what today's code offers to operators and their scripts, with the
// defaults of settings as they are at a state-machine version.
func offered(t *testing.T, version uint32) inventory {
	in := inventory{}
	grammar, err := command.Grammar()
	check(t, err)
	for _, child := range grammar.Children {
		in.addCommand(child.Name, child)
	}
	in.addNode(t)
	in.addSettings(t, version)
	for meaning, code := range exitCodes {
		in.add("exit %s: %d", meaning, code)
	}
	for _, target := range makeTarget.FindAllSubmatch(read(t, root+"/Makefile"), -1) {
		in.add("make %s", target[1])
	}
	return in
}

func (in inventory) addSettings(t *testing.T, version uint32) {
	db := emptyStore(t)
	defer func() { check(t, db.Abandon()) }()
	db.Commit(store.Applied{Index: 1, Version: version})
	v := db.Latest()
	defer v.Close()
	for _, s := range settings.All() {
		for _, mode := range []string{settings.Development, settings.Production} {
			in.add("setting %s in %s defaults to %q", s.Name, mode, s.DefaultIn(v, mode))
		}
	}
}

var makeTarget = regexp.MustCompile(`(?m)^([a-z][a-z-]*):`)

var exitCodes = map[string]int{
	"ok": exit.ExitOK, "failed": exit.ExitFailed, "usage": exit.ExitUsage, "refused": exit.ExitRefused,
	"unreachable": exit.ExitUnreachable, "storage": exit.ExitStorage, "disk full": exit.ExitDiskFull,

	"verify ok": offline.VerifyOK, "verify usage": offline.VerifyUsage, "verify tree": offline.VerifyTree,
	"verify chain": offline.VerifyChain, "verify accounts": offline.VerifyAccounts, "verify damaged": offline.VerifyDamaged,

	"audit usage": audit.ExitUsage, "audit signature": audit.ExitSignature, "audit tree": audit.ExitTree, "audit chain": audit.ExitChain,
	"audit accounts": audit.ExitAccounts, "audit pin": audit.ExitPin, "audit damaged": audit.ExitDamaged,
}

// addCommand lists a command and all below it. A group that has a default command
// also takes the flags of that command under its own name.
func (in inventory) addCommand(name string, c *kong.Node) {
	for _, child := range c.Children {
		in.addCommand(name+" "+child.Name, child)
	}
	if c = cmp.Or(c.DefaultCmd, c); !c.Leaf() {
		return
	}
	in.add("command %s", name)
	for i, argument := range c.Positional {
		in.addValue(name, fmt.Sprint("argument ", i+1), argument)
	}
	for _, flag := range slices.Concat(c.AllFlags(false)...) {
		if flag.Name == "help" {
			continue
		}
		for _, spelling := range append([]string{flag.Name}, flag.Aliases...) {
			in.addValue(name, "--"+spelling, flag.Value)
		}
		if flag.Short != 0 {
			in.add("command %s: -%c is --%s", name, flag.Short, flag.Name)
		}
		if flag.Tag.Negatable != "" {
			in.add("command %s: --no-%s", name, flag.Name)
		}
		for _, variable := range flag.Envs {
			in.add("command %s: --%s reads %s", name, flag.Name, variable)
		}
	}
}

// required ends the line of a flag or an argument that must be given.
const required = " is required"

func (in inventory) addValue(command, name string, v *kong.Value) {
	subject := "command " + command + ": " + name
	if v.IsBool() {
		in.add("%s is a switch", subject)
	} else {
		in.add("%s takes a value", subject)
	}
	if v.Required {
		in.add("%s", subject+required)
	}
	if v.IsCumulative() {
		in.add("%s may be repeated", subject)
	}
	if bytes, err := humanize.ParseBytes(v.Default); err == nil && v.Tag.Type == "size" {
		in.add(`%s defaults to "%d"`, subject, bytes)
	} else if v.Default != "" {
		in.add("%s defaults to %q", subject, v.Default)
	}
	if v.Enum != "" {
		for _, choice := range v.EnumSlice() {
			in.add("%s may be %q", subject, choice)
		}
	}
}

var (
	metricDescription = regexp.MustCompile(`^Desc\{fqName: "(\w+)",.* constLabels: \{(.*)\}, variableLabels: \{(.*)\}\}$`)
	labelName         = regexp.MustCompile(`(\w+)(="[^"]*")?`)
)

// addNode lists the variables that a starting node asks for, and its metrics.
func (in inventory) addNode(t *testing.T) {
	var mu sync.Mutex
	asked := inventory{}
	lookup := func(given map[string]string) func(string) (string, bool) {
		return func(name string) (string, bool) {
			mu.Lock()
			defer mu.Unlock()
			asked.add("variable %s", name)
			text, set := given[name]
			return text, set
		}
	}
	n := startNode(t, lookup(nil))
	// A node asks for the secrets of Stripe only after its start, and for most only when there is a key.
	stripe.Open(func(name string) string {
		in.add("variable %s", name)
		in.add("variable %s_FILE", name)
		return "unused"
	}, http.DefaultClient, stripe.Guard{})
	// The other variables of mail are read only when there is a host. No node starts with it.
	if err := new(node.Config).Complete(settings.Development, lookup(map[string]string{"SMTP_HOST": "127.0.0.1"})); err == nil {
		t.Fatal("an empty configuration is accepted")
	}
	// Those of the key service are read only for a wrapped secret.
	if _, err := keystore.Unwrap(lookup(nil), "a secret", transit.Prefix+"coffer:vault:v1:AA=="); err == nil {
		t.Fatal("a secret is unwrapped without a key service")
	}
	descriptions := make(chan *prometheus.Desc, 1<<12)
	n.DescribeMetrics(descriptions)
	close(descriptions)
	for description := range descriptions {
		parts := metricDescription.FindStringSubmatch(description.String())
		if parts == nil {
			t.Fatalf("the description of a metric has an unknown form: %s", description)
		}
		if strings.HasPrefix(parts[1], "go_") || strings.HasPrefix(parts[1], "process_") {
			continue // These depend on the toolchain and the operating system.
		}
		in.add("metric %s", parts[1])
		for _, label := range labelName.FindAllStringSubmatch(parts[2]+","+parts[3], -1) {
			in.add("metric %s has the label %s", parts[1], label[1])
		}
	}
	mu.Lock()
	defer mu.Unlock()
	maps.Copy(in, asked)
}

// startNode starts today's code in this process, in development mode, where every
// surface answers. It is the first node of a cluster, so that it has certificates.
func startNode(t *testing.T, lookup func(string) (string, bool)) *node.Node {
	t.Helper()
	c := node.Config{
		DataDir: shortDir(t), HTTPAddr: "127.0.0.1:0", Cluster: "127.0.0.1:0", Version: "release", Logger: slog.New(slog.DiscardHandler),
		FlushBytes: 64 << 20, FlushEvery: time.Minute, LogBudget: 1 << 30,
	}
	_, err := node.Init(node.InitFlags{DataDir: c.DataDir})
	check(t, err)
	check(t, c.Complete(settings.Development, lookup))
	n, err := node.Start(t.Context(), c)
	check(t, err)
	t.Cleanup(func() { check(t, n.Stop(context.Background())) })
	return n
}

// adminDocument names the document of the admin API. No node serves it: it is
// generated from the routes, as the public documents are.
const adminDocument = "/admin/openapi.json"

// documents returns today's OpenAPI documents by the path under which a node serves them.
func documents(t *testing.T) map[string][]byte {
	operators := admin.Surface(admin.Deps{})
	operators.Schemes[0].Header = "Socket" // OpenAPI cannot say that access to a socket is the credential.
	generated, err := openapi.Document(operators, openapi.Options{Title: "Admin", Version: "release"})
	check(t, err)
	all := map[string][]byte{adminDocument: generated}
	n := startNode(t, func(string) (string, bool) { return "", false })
	for _, surface := range surfaces() {
		for _, document := range surface.Documents {
			response, err := http.Get(n.URL() + document.Path)
			check(t, err)
			all[document.Path], err = io.ReadAll(response.Body)
			check(t, cmp.Or(err, response.Body.Close()))
			if response.StatusCode != http.StatusOK {
				t.Fatalf("GET %s answers %s", document.Path, response.Status)
			}
		}
	}
	return all
}
