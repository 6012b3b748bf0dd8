//go:build linux

package rig

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"coffer/http/aevion/sdk"
)

// The parts share one node and one compiled project, and each builds on the state that those before it have left.
func TestTheSDKOfAEVION(t *testing.T) {
	t.Parallel()
	p := InstallProgram(t, AEVION, filepath.Join(checkout, "testdata", "clients", "aevion"))
	n := serveForSDK(t, p)

	t.Run("every method takes effect once although its first answer is lost", func(t *testing.T) {
		p.Shell(t, "PROXY="+loseFirstAnswers(t, n)+" "+AEVION.Run)
	})
	t.Run("the six examples of the quickstart run", func(t *testing.T) {
		const public = `^(\w+ ok\n){6}campaigns 1\nheight 17\n`
		for user, own := range map[string]string{"ANN": `leaders are private\nproposals 0\nmasks 1\n$`, "ADA": `leaders [1-3]\nproposals 0\nmasks 0\n$`} {
			printed := p.Shell(t, "TOKEN=$"+user+" node node_modules/coffer-aevion/quickstart.mjs")
			if !regexp.MustCompile(public + own).MatchString(printed) {
				t.Errorf("for %s it prints %q", user, printed)
			}
		}
	})
	t.Run("failures and webhooks are told apart", func(t *testing.T) { p.Shell(t, "node failures.cjs; node webhooks.mjs") })
	t.Run("the example of the manual runs", func(t *testing.T) {
		const page = "docs/payment-apis/aevion.md"
		reader := newProject(t)
		reader.Variables = append(reader.Variables, "URL=http://"+n.HTTP)
		check(t, os.WriteFile(filepath.Join(reader.dir, "wallet.mjs"), []byte(blocksOf(t, page, "js")[0]), 0o600))
		if printed := reader.Shell(t, blocksOf(t, page, "sh standalone")[0]); !strings.HasSuffix("\n"+printed, "\nactive\n") {
			t.Errorf("it prints %q", printed)
		}
	})
}

// serveForSDK starts a node in production mode. It gives the project the tokens of two customers and of Ada, an administrator.
func serveForSDK(t *testing.T, p *Project) *Node {
	const service = "ZTIDE_SERVICE_KEY=service-key-of-the-node-that-the-sdk-calls"
	c := newCluster(t)
	c.production = true
	c.setEnv(service, "AUTH_JWT_SECRET=token-key-of-the-node-that-the-sdk-calls", "VEILNETX_SALT=chain-salt-of-the-node-that-the-sdk-calls",
		"COFFER_DATA_KEY=data-key-of-the-node-that-the-sdk-calls", "COFFER_SURFACES=aevion", "COFFER_SANDBOX=1", "COFFER_PUBLIC_CHAIN=1", "QPAYNET_STUB_DEPOSIT=1",
		"AEVION_ADMIN_REQUIRE_MFA=0", "AEVION_WEBHOOK_ALLOW_PRIVATE=1", "ZTIDE_PUBLIC_SCORES=live",
		"QPAYNET_ADMIN_EMAILS=ada@example.org", "QGOOD_ADMIN_EMAILS=ada@example.org", "QCHAINGOV_ADMIN_EMAILS=ada@example.org")
	n := c.add(0, nil)
	n.Port, n.known = "", ""
	n.Start()
	p.Variables = append(p.Variables, service, "URL=http://"+n.HTTP)
	for _, name := range []string{"ann", "bob", "ada"} {
		email := name + "@example.org"
		register := call{method: "POST", path: "/api/auth/register", body: object{"email": email, "password": password}.bytes()}
		token := must[struct{ Token string }](t, newClient(0), n, register).Token
		mustRun(t, "user", "verify", email, "--data-dir", n.Dir)
		p.Variables = append(p.Variables, strings.ToUpper(name)+"="+token)
	}
	return n
}

// loseFirstAnswers returns the URL of a proxy that forwards every request, and loses every other answer of the SDK's
// routes. So a program that makes one call at a time loses the first answer of each. The test fails if it leaves a method out.
// The writes of auth ignore idempotency keys and are not retried, so their answers arrive.
func loseFirstAnswers(t *testing.T, n *Node) string {
	node := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: n.HTTP})
	routes := http.NewServeMux()
	routes.Handle("/", node)
	for _, module := range sdk.Modules {
		for _, method := range module.Methods {
			var requests atomic.Int64
			verb, path := module.Route(method)
			isRetried := module.Member != "auth" || verb == http.MethodGet
			routes.HandleFunc(verb+" "+path, func(w http.ResponseWriter, r *http.Request) {
				if requests.Add(1)%2 == 1 && isRetried {
					node.ServeHTTP(httptest.NewRecorder(), r)
					panic(http.ErrAbortHandler)
				}
				node.ServeHTTP(w, r)
			})
			t.Cleanup(func() {
				isLeftOut := requests.Load() == 0 || isRetried && requests.Load() < 2
				if !t.Failed() && isLeftOut {
					t.Errorf("%s.%s was not called and retried", module.Member, method.Signature)
				}
			})
		}
	}
	server := httptest.NewServer(routes)
	t.Cleanup(server.Close)
	return server.URL
}
