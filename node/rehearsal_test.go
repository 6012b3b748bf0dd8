package node

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/http/api/egress"
	"coffer/ledgerchain"
	"coffer/node/command/operator"
	"coffer/node/offline"
	"coffer/node/task"
	"coffer/store"
)

// callee stands for somebody whom a node calls. It notes each connection and hangs up.
type callee struct {
	address string
	mu      sync.Mutex
	callers []string
}

func newCallee(t *testing.T) *callee {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	o := &callee{address: listener.Addr().String()}
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return
			}
			o.mu.Lock()
			o.callers = append(o.callers, connection.RemoteAddr().String())
			o.mu.Unlock()
			_ = connection.Close()
		}
	}()
	return o
}

func (o *callee) url() string { return "http://" + o.address }

// calls counts the connections since it was last asked. It makes one itself and waits for the
// end of that, because connections are accepted in their order.
func (o *callee) calls(t *testing.T) int {
	t.Helper()
	own, err := net.Dial("tcp", o.address)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = own.Close() }()
	_, _ = own.Read(make([]byte, 1)) // It ends when the callee hangs up.
	o.mu.Lock()
	defer o.mu.Unlock()
	count := len(o.callers) - 1
	o.callers = nil
	return count
}

// surroundings are a bank's backup, and all whom its nodes call.
type surroundings struct {
	callees  map[string]*callee
	signOn   *callee
	peer     *callee
	backup   string
	customer *customer
}

func newSurroundings(t *testing.T) *surroundings {
	t.Helper()
	s := &surroundings{callees: map[string]*callee{}, signOn: newCallee(t), peer: newCallee(t), backup: filepath.Join(t.TempDir(), "night.coffer")}
	for _, name := range []string{"webhook", "mail", "alert", "stripe", "blockchain", "witness", "rates"} {
		s.callees[name] = newCallee(t)
	}
	h := mustHost(t, filepath.Join(shortTempDir(t), "data"), configured(t, map[string]string{"COFFER_CHECKPOINT_INTERVAL": "50ms"}))
	defer h.end(t)
	c := newClient(h.URL())
	defer c.close()
	s.customer = c.register(t, "ann@example.org", 1, "KZT")
	s.pay(t, c, s.customer.token)
	s.openHotWallet(t, h, c)
	must[any](t, c, "POST", "/api/qpaynet/webhook-subs", s.customer.token, fmt.Sprintf(`{"url":%q}`, s.callees["webhook"].url()))
	awaitState(t, h, "a checkpoint for the witness", func(v *store.View) bool {
		latest, _ := checkpoint.Latest(v)
		return latest.Size > 0
	})
	container, _ := copyOf(t, h)
	if err := os.WriteFile(s.backup, container, 0o600); err != nil {
		t.Fatal(err)
	}
	return s
}

// configured gives a node the bank's secrets, and more variables.
func configured(t *testing.T, variables map[string]string) func(*Config) {
	for _, name := range []string{"AUTH_JWT_SECRET", "VEILNETX_SALT", "COFFER_DATA_KEY"} {
		variables[name] = "the bank's own " + name + " of 32 bytes and more"
	}
	return func(c *Config) {
		err := c.Complete(settings.Development, func(name string) (string, bool) {
			text, set := variables[name]
			return text, set
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

func awaitState(t *testing.T, h *hosted, what string, holds func(*store.View) bool) {
	t.Helper()
	eventually(t, what, func() bool {
		v := h.db.Latest()
		defer v.Close()
		return holds(v)
	})
}

// signIn returns a new token. A rehearsal accepts none that the live cluster has issued.
func (c *client) signIn(t *testing.T, who *customer) string {
	t.Helper()
	return must[struct{ Token string }](t, c, "POST", "/api/auth/login", "", fmt.Sprintf(`{"email":%q,"password":%q}`, who.email, password)).Token
}

func (s *surroundings) pay(t *testing.T, c *client, token string) {
	t.Helper()
	must[any](t, c, "POST", "/api/qpaynet/deposit", token, fmt.Sprintf(`{"walletId":%q,"amountKzt":1000}`, s.customer.purses[0].id))
}

func (s *surroundings) topUpByCard(t *testing.T, c *client, token string) reply {
	t.Helper()
	answer, err := c.do("POST", "/api/qpaynet/deposit/checkout", token, "",
		fmt.Appendf(nil, `{"walletId":%q,"amountKzt":500000,"provider":"stripe"}`, s.customer.purses[0].id))
	if err != nil {
		t.Fatal(err)
	}
	return answer
}

func (s *surroundings) openHotWallet(t *testing.T, h *hosted, c *client) {
	t.Helper()
	const ada = `"email":"ada@example.org","password":"a long way to the chain"`
	must[any](t, c, "POST", "/api/auth/register", "", `{`+ada+`,"country":"India","mobile":"+919876543210"}`)
	for _, change := range [][2]string{{"verify", ""}, {"grant", "admin"}} {
		_, err := operator.NewOperator(h.dir.Path).ChangeUser(t.Context(), change[0], identity.MyPayVerse, "ada@example.org", change[1])
		if err != nil {
			t.Fatal(err)
		}
	}
	token := must[struct{ Token string }](t, c, "POST", "/api/auth/login", "", `{`+ada+`}`).Token
	must[any](t, c, "POST", "/api/v1/customers/create", token, fmt.Sprintf(`{"name":"Shop","rpcUrl":%q}`, s.callees["blockchain"].url()))
}

// restore starts a node from the backup, with a configuration that names every callee.
func (s *surroundings) restore(t *testing.T, rehearsal bool, change ...func(*Config)) *hosted {
	t.Helper()
	dir := filepath.Join(shortTempDir(t), "data")
	if _, err := offline.RestoreBackup(t.Context(), offline.RestoreFlags{DataDir: dir, File: s.backup, Rehearsal: rehearsal}); err != nil {
		t.Fatal(err)
	}
	for _, o := range s.callees {
		o.calls(t) // These were of the node before.
	}
	_, mailPort, _ := net.SplitHostPort(s.callees["mail"].address)
	witnessKey := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)).Public().(ed25519.PublicKey)
	variables := configured(t, map[string]string{
		"SMTP_HOST": "127.0.0.1", "SMTP_PORT": mailPort, "SMTP_FROM": "bank@example.org",
		"QPAYNET_ALERT_URL": s.callees["alert"].url(),
		"QASH_TRM":          s.callees["rates"].url() + "/rates",
		"STRIPE_SECRET_KEY": "sk_test_of_the_bank", "STRIPE_API_BASE": s.callees["stripe"].url(),
		"COFFER_WITNESSES":   ledgerchain.CosignatureVerifierKey("auditor.example/w1", witnessKey) + " " + s.callees["witness"].url(),
		"COFFER_OIDC_ISSUER": s.signOn.url(), "COFFER_OIDC_CLIENT_ID": "coffer", "COFFER_OIDC_CLIENT_SECRET": "secret", "COFFER_OIDC_ROLES": "admins=qpaynet-admin",
	})
	directories := func(c *Config) {
		c.Backups, c.ArchiveDir = BackupPlan{Dir: t.TempDir(), Every: 24 * time.Hour, Keep: 1}, t.TempDir()
	}
	return mustHost(t, dir, append(change, variables, directories)...)
}

func isEmpty(t *testing.T, dir string) bool {
	t.Helper()
	files, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	return len(files) == 0
}

// TestARehearsalCallsNobody restores one backup twice. The live node shows that the backup and
// the configuration lead to every callee, so the silence of the rehearsal means something.
func TestARehearsalCallsNobody(t *testing.T) {
	t.Parallel()
	s := newSurroundings(t)
	t.Run("the rehearsal", s.rehearse)
	t.Run("a live node", s.goLive)
}

func (s *surroundings) rehearse(t *testing.T) {
	h := s.restore(t, true, func(c *Config) { c.Cluster, c.Peers = "127.0.0.1:0", []string{s.peer.address} })
	c := newClient(h.URL())
	defer c.close()
	token := c.signIn(t, s.customer)
	s.pay(t, c, token)
	awaitState(t, h, "a webhook and a mail that wait", func(v *store.View) bool {
		return outbox.CountsOf(v, identity.AEVION).Waiting > 0 && outbox.MailsWaiting(v) > 0
	})
	h.alert("the test needs a person")
	if answer := s.topUpByCard(t, c, token); answer.status != http.StatusUnprocessableEntity || !strings.Contains(string(answer.body), `"reason":"rehearsal"`) {
		t.Errorf("a top-up by card gets %d %s", answer.status, answer.body)
	}
	s.tryEveryWayOut(t, h)
	log := h.log.String() // The provider of single sign-on hangs up, which is logged too.
	if _, err := c.do("GET", "/console/oidc/login", "", "", nil); err != nil || s.signOn.calls(t) == 0 {
		t.Errorf("single sign-on is not called: %v", err)
	}
	h.end(t)

	for name, o := range s.callees {
		if o.calls(t) > 0 {
			t.Errorf("it has called the %s", name)
		}
	}
	if h.port != nil || s.peer.calls(t) > 0 {
		t.Error("it has opened its cluster port")
	}
	if h.jobs.get().Schedule.Next != 0 || !isEmpty(t, h.config.Backups.Dir) || !isEmpty(t, h.config.ArchiveDir) {
		t.Error("it has scheduled a backup, or written to a shared directory")
	}
	if strings.Contains(log, "leader task failed") || strings.Contains(log, "was not taken") || strings.Contains(log, "no cosignature") || strings.Count(log, `"level":"ERROR"`) != 1 {
		t.Errorf("it logs failures beside the test's alert:\n%s", log)
	}
}

// tryEveryWayOut does what the tasks would do that a rehearsal leaves out: the gate holds without that.
func (s *surroundings) tryEveryWayOut(t *testing.T, h *hosted) {
	t.Helper()
	refusals := map[string]error{}
	_, refusals["the client of surfaces, webhooks, Stripe, chains and rates"] = h.egress.Get(s.callees["webhook"].url())
	_, refusals["the client of alerts, witnesses and tokens for mail"] = h.operatorsEgress().Get(s.callees["alert"].url())
	_, refusals["mail"] = h.office.Deliver(t.Context(), []outbox.Waiting{{Number: 0}}, store.TimeOf(time.Now()))
	refusals["the archive"] = h.archiveForOperators().Run(t.Context(), fsm.Origin{}, false, func(admin.ArchiveStep) error { return nil })
	for way, err := range refusals {
		if !errors.Is(err, egress.ErrRehearsal) {
			t.Errorf("%s: %v", way, err)
		}
	}
}

func (s *surroundings) goLive(t *testing.T) {
	h := s.restore(t, false)
	defer h.end(t)
	c := newClient(h.URL())
	defer c.close()
	s.pay(t, c, s.customer.token)
	h.alert("the test needs a person")
	s.topUpByCard(t, c, s.customer.token)
	for name, o := range s.callees {
		eventually(t, "a call of the "+name, func() bool { return o.calls(t) > 0 })
	}
	eventually(t, "a scheduled backup", func() bool { return h.jobs.get().Schedule.Kept > 0 })
	for _, name := range callingTasks {
		if !slices.ContainsFunc(h.tasks(), func(one task.Task) bool { return one.Name == name }) {
			t.Errorf("callingTasks names %s, which is no task", name)
		}
	}
}
