//go:build linux

package rig

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/http/service/evm/gethtest"
	"coffer/http/service/mail/smtptest"
)

const (
	chainKey = "3c1d9a7e5b20f4861e9d07c2a5b8f3640d7e1c92b6a4f05831c7e9d2a0b5f648"
	v1       = "/api/v1/"
)

// platform is MyPayVerse under coffer serve, with a mail server, two people and a real chain.
type platform struct {
	*Cluster
	chain    *gethtest.Chain
	post     *smtptest.Server
	client   *client
	ada, bob string // tokens: she administers the platform, he owns each customer
	amy      string // the token of a second administrator, without whom she cannot let him in
}

func newPlatform(t *testing.T, chain *gethtest.Chain, nodes int, variables ...string) *platform {
	post, err := smtptest.New(smtptest.Options{TLS: true})
	check(t, err)
	t.Cleanup(func() { _ = post.Close() })
	p := &platform{Cluster: newCluster(t), chain: chain, post: post, client: newClient(Patience)}
	mailHost, mailPort, _ := strings.Cut(post.Address, ":")
	p.setEnv(append([]string{
		"AUTH_JWT_SECRET=token-key-of-the-platform-of-payouts", "VEILNETX_SALT=chain-salt-of-the-platform-of-payouts",
		"COFFER_DATA_KEY=data-key-of-the-platform-of-payouts", "COFFER_CHAIN_KEY=" + chainKey, "COFFER_PROBATION=100ms",
		"SMTP_HOST=" + mailHost, "SMTP_PORT=" + mailPort, "SMTP_FROM=no-reply@example.org", "AEVION_WEBHOOK_ALLOW_PRIVATE=1",
		"MYPAYVERSE_ADMIN_EMAILS=ada@example.org,amy@example.org", "MYPAYVERSE_RATE_LIMIT_PER_MIN=0", "MYPAYVERSE_SYNC_WAIT=0", "COFFER_CHAIN_POLL=100ms",
		"MYPAYVERSE_REQUIRE_MFA=0", "MYPAYVERSE_INDEPENDENT_APPROVAL=0", // its people have passwords alone
	}, variables...)...)
	mustRun(t, "init", "--data-dir", filepath.Join(p.dir, "n1"))
	p.production = true
	p.add(0, nil).Start()
	var joined []string
	for range nodes - 1 {
		n := p.Join()
		n.Start()
		joined = append(joined, n.ID)
	}
	if joined != nil {
		p.Promote(joined...)
	}
	p.ada, p.amy, p.bob = p.signUp("ada@example.org"), p.signUp("amy@example.org"), p.signUp("bob@example.org")
	return p
}

var mailedCode = regexp.MustCompile(`(?m)^\s*(\d{6})\s*$`)

// signUp makes an account by the code of a mail, and returns its token.
func (p *platform) signUp(email string) string {
	post := func(path string, body object) string {
		return must[struct{ Token string }](p.t, p.client, p.Nodes[0], call{method: "POST", path: "/api/auth/" + path, body: body.bytes()}).Token
	}
	post("register", object{"email": email, "password": password, "country": "India", "mobile": "+919876543210"})
	var code []string
	Eventually(p.t, "a code for "+email, func() bool {
		return slices.ContainsFunc(p.post.Mails(), func(m smtptest.Mail) bool {
			text, err := m.Text()
			check(p.t, err)
			code = mailedCode.FindStringSubmatch(text)
			return m.To == email && code != nil
		})
	})
	return post("verify-otp", object{"email": email, "otp": code[1]})
}

// restart gives a sole node more variables, for this one start.
func (p *platform) restart(variables ...string) {
	n := p.Nodes[0]
	n.Stop()
	n.env = slices.Concat(p.env, variables)
	n.Start()
}

// run is a subtest that stops and starts nodes.
func (p *platform) run(t *testing.T, name string, test func(t *testing.T)) {
	t.Run(name, func(t *testing.T) {
		defer p.hand(p.t)
		p.hand(t)
		test(t)
	})
}

// finish stops all nodes and verifies their books from the files.
func (p *platform) finish() {
	p.AwaitLevel()
	for _, n := range p.Nodes {
		n.Stop()
		VerifyFiles(p.t, n)
	}
}

// object is the body of a request.
type object map[string]any

func (o object) bytes() []byte {
	if o == nil {
		return nil
	}
	text, _ := json.Marshal(o) // plain values
	return text
}

// envelope is an answer of MyPayVerse.
type envelope struct {
	Result          json.RawMessage
	ResponseMessage string
	StatusCode      int
}

// send repeats a request, node after node, until one with a quorum answers.
func (p *platform) send(what call) (got envelope) {
	turn := 0
	within(Patience, func() bool {
		nodes := p.list()
		r, err := p.client.do(context.Background(), nodes[turn%len(nodes)], what)
		turn, got = turn+1, envelope{ResponseMessage: fmt.Sprint(err, string(r.body))}
		return err == nil && json.Unmarshal(r.body, &got) == nil && (r.status != 503 || got.ResponseMessage == "Chain not reachable")
	})
	return got
}

func resultOf[T any](t *testing.T, got envelope) (result T) {
	t.Helper()
	if got.StatusCode != 200 {
		t.Fatalf("the answer is %d %s", got.StatusCode, got.ResponseMessage)
	}
	check(t, json.Unmarshal(got.Result, &result))
	return result
}

// report writes the line of a fault once its test has ended.
func report(t *testing.T, done *int, stated int) {
	began := time.Now()
	t.Cleanup(func() {
		violations := 0
		if t.Failed() {
			violations = 1 // the first one ends it
		}
		t.Logf("FAULTS %s: %d of %d, %d violations, %v", strings.TrimPrefix(t.Name(), "Test"), *done, stated, violations, time.Since(began).Round(time.Second))
	})
}
