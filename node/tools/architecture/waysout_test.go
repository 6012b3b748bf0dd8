package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// wayOut matches the names by which code connects, looks a host up or starts a program, and those
// by which it makes a client or a gate of its own.
var wayOut = regexp.MustCompile(`^(` + strings.Join([]string{
	`net\.(Dial\w*|Lookup\w*|Resolve\w*|DefaultResolver|Listen(Packet|UDP|IP|MulticastUDP))`,
	`tls\.Dial\w*`,
	`http\.(Client|Transport|DefaultClient|DefaultTransport|Get|Head|Post|PostForm)`,
	`httputil\.\w*ReverseProxy`,
	`(smtp|rpc|textproto|syslog)\.(Dial\w*|SendMail)|syslog\.New`,
	`exec\.(Command\w*|Cmd)|os\.StartProcess`,
	`(syscall|unix|windows)\.(Socket|Connect|Sendto|Exec|ForkExec|StartProcess|CreateProcess)`,
	`(mail|gomail|oauth2|stripe)\.(NewClient|QuickSend|GetBackend\w*|NewBackends\w*)`,
	`oidc\.(NewProvider|NewRemoteKeySet)`,
	`egress\.(New|NewTransport|Gate)`,
}, "|") + `)$`)

// knownWaysOut are all uses of such names in the program. Whoever adds one says here how it obeys
// the gate, and walks it in TestARehearsalCallsNobody of package node.
var knownWaysOut = map[string]string{
	"http/api/egress/egress.go http.Client":    "its connections pass Options.Gate",
	"http/api/egress/egress.go http.Transport": "its connections pass Options.Gate",
	"http/api/egress/route.go net.Dialer":      "connect checks the gate first",
	"http/api/egress/proxy.go net.Dialer":      "only connect leads here",
	"http/api/egress/fence.go net.Dialer":      "only connect leads here",
	"http/api/egress/fence.go net.Resolver":    "it refuses to ask",
	"http/api/egress/gate.go net.Dialer":       "it is the gate",

	"node/node.go egress.Gate":      "the node's gate",
	"node/rehearsal.go egress.Gate": "it is set by the mark of the directory",
	"node/server.go egress.New":     "it is given the node's gate",
	"node/server.go egress.Gate":    "an open one is for single sign-on, the only exception",

	"http/service/mail/server.go egress.Gate":                 "the node sets its own with DialThrough",
	"http/service/mail/conversation.go mail.NewClient":        "it dials through the gate",
	"http/service/mail/oauth.go http.Client":                  "it points to the node's client",
	"http/service/oidc/discovery.go http.Client":              "it wraps the node's client for single sign-on",
	"http/service/oidc/discovery.go oidc.NewProvider":         "it is given that client",
	"http/service/oidc/discovery.go oidc.NewRemoteKeySet":     "it is given that client",
	"http/service/stripe/rail.go stripe.GetBackendWithConfig": "it is given the node's client",
	"cluster/portserve.go net.Dialer":                         "a node behind a shut gate opens no cluster port",
	"node/pki/presetkey.go tls.Dialer":                        "only init and a node that joins ask, and neither holds a rehearsal",
	"node/relay_rig.go net.Dialer":                            "a node behind a shut gate opens no cluster port",
	"node/linksteps_rig.go net.Dial":                          "it reaches a Unix socket of a test, and no release has it",
	"node/listen/address.go net.LookupPort":                   "it reads the name of a port from this machine",

	"node/offsite.go egress.NewTransport":                   "a node behind a shut gate starts no shipper",
	"node/offsite/place/bucketurl.go http.Client":           "it wraps that transport, or a command's",
	"node/offsite/place/bucketurl.go http.DefaultTransport": "only for a caller that gives no transport, and the program always gives one",
	"node/command/offsite.go egress.NewTransport":           "a command calls the store that its user names",
	"node/transit/transit.go egress.NewTransport":           "a rehearsal needs its secrets too",
	"node/transit/transit.go http.Client":                   "a rehearsal needs its secrets too",

	"node/command/operator/operator.go http.Client": "a command talks to the admin socket",
	"node/adminsocket/caller.go http.Transport":     "a command talks to the admin socket",
	"node/adminsocket/caller.go net.Dialer":         "a command talks to the admin socket",
	"node/adminsocket/caller.go http.Client":        "a command talks to the admin socket",
	"node/command/probe/trust.go http.Transport":    "a command calls the node that its user names",
	"node/command/probe/call.go http.Client":        "a command calls the node that its user names",
	"node/dev/tour.go http.DefaultClient":           "coffer dev calls itself",
	"node/dev/localcluster.go exec.Command":         "coffer dev starts its nodes",
	"node/person.go exec.CommandContext":            "getent names a user of this machine",
	"node/review.go net.LookupPort":                 "it reads the names of ports, and asks no server",
}

// waysOut lists the uses of such names in a file. A pointer type makes nothing, so it does not count.
func waysOut(file *ast.File) []string {
	renamed := map[string]string{}
	for _, i := range file.Imports {
		if i.Name != nil {
			renamed[i.Name.Name] = strings.TrimPrefix(path.Base(strings.Trim(i.Path.Value, `"`)), "go-")
		}
	}
	var found []string
	ast.Inspect(file, func(n ast.Node) bool {
		if pointer, ok := n.(*ast.StarExpr); ok && !strings.Contains(qualifiedName(pointer.X), ".Default") {
			return qualifiedName(pointer.X) == ""
		}
		qualifier, name, _ := strings.Cut(qualifiedName(n), ".")
		if original, ok := renamed[qualifier]; ok {
			qualifier = original
		}
		if wayOut.MatchString(qualifier + "." + name) {
			found = append(found, qualifier+"."+name)
		}
		return true
	})
	return found
}

func TestEveryWayOutObeysTheGate(t *testing.T) {
	tools := list("http/ledger/client node/command/bench node/tools/dist node/tools/measure node/tools/testenv node/tools/testreport node/tools/vet") // They run no node in their own process.
	unseen := maps.Clone(knownWaysOut)
	for _, s := range sources(t) {
		if s.forTests() || slices.ContainsFunc(tools, func(tool string) bool { return matches(tool, s.folder) }) {
			continue
		}
		for _, name := range waysOut(s.file) {
			use := filepath.ToSlash(s.path) + " " + name
			if knownWaysOut[use] == "" {
				t.Errorf("%s may lead out of a rehearsal: use the node's client or its gate, or explain it in knownWaysOut", use)
			}
			delete(unseen, use)
		}
	}
	for use := range unseen {
		t.Errorf("%s is gone: take it off knownWaysOut", use)
	}
}

func TestANewWayOutIsFound(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "new.go", `package new

import web "net/http"

func call(given *web.Client) {
	var own web.Client
	copied := *web.DefaultClient
	web.Post()
	new(net.Dialer).Dial()
	smtp.SendMail()
	exec.Command()
	egress.New()
	net.Listen()
}`, 0)
	if err != nil {
		t.Fatal(err)
	}
	want := list("http.Client http.DefaultClient http.Post net.Dialer smtp.SendMail exec.Command egress.New")
	if difference := cmp.Diff(want, waysOut(file)); difference != "" {
		t.Errorf("(-want +got):\n%s", difference)
	}
}
