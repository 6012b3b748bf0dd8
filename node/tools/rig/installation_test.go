//go:build linux

package rig

import (
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"coffer/node/command/help"
	"coffer/node/command/operator"
	"coffer/node/datadir"
	"coffer/node/tools/testenv"
)

// installation is a bank that runs from the folders of coffer setup. Each machine has its own loopback address.
type installation struct {
	t        *testing.T
	dir      string
	port     int    // of the API; the cluster has the next one
	store    string // the URL, or empty with scheduled backups
	machines []*machine
	key      string // of the ledger
	paid     int
	trusted  *x509.CertPool
	lastHost int
}

// machine runs one node of an installation.
type machine struct {
	*installation
	name, ip string
	home     string
	process  *exec.Cmd
	ended    chan struct{}
}

// newInstallation writes the folders for some machines. Without any it is a single node without a cluster port.
func newInstallation(t *testing.T, names string, hasStore bool) *installation {
	dir, err := os.MkdirTemp("", "rig") // That of the test is too long for a socket.
	check(t, err)
	t.Cleanup(func() {
		if t.Failed() {
			t.Log("the files stay in", dir)
			return
		}
		check(t, os.RemoveAll(dir))
	})
	s := &installation{t: t, dir: dir, port: testenv.Ports(t, 2), trusted: x509.NewCertPool()}
	for name := range strings.FieldsSeq(names) {
		s.machines = append(s.machines, s.newMachine(name, s.nextIP()))
	}
	var flags []string
	if hasStore {
		check(t, os.Mkdir(dir+"/store", 0o700))
		s.store = "file://" + dir + "/store"
		flags = []string{"--offsite", s.store}
	}
	s.setUp("site", flags...)
	s.trusted.AppendCertsFromPEM(s.read(dir + "/site/ca.pem"))
	if names == "" {
		s.machines = []*machine{s.newMachine("a", "127.0.0.1")}
	}
	for _, h := range s.machines {
		h.install(dir + "/site/" + h.name)
	}
	return s
}

func (s *installation) setUp(folder string, flags ...string) {
	for _, h := range s.machines {
		flags = append(flags, "--node", h.named())
	}
	mustRun(s.t, append([]string{"setup", s.dir + "/" + folder, "--surfaces", "ledger,aevion", "--api-port", strconv.Itoa(s.port)}, flags...)...)
}

func (s *installation) nextIP() string {
	s.lastHost++
	return fmt.Sprint("127.0.1.", s.lastHost)
}

func (s *installation) newMachine(name, ip string) *machine {
	h := &machine{installation: s, name: name, ip: ip, home: s.dir + "/machine-" + name}
	check(s.t, errors.Join(os.MkdirAll(h.home+"/etc", 0o700), os.MkdirAll(h.home+"/backups", 0o700)))
	s.t.Cleanup(h.kill)
	return h
}

func (s *installation) read(path string) []byte {
	s.t.Helper()
	content, err := os.ReadFile(path)
	check(s.t, err)
	return content
}

func (s *installation) safe() string { return s.dir + "/site/recovery" }

// up founds the bank, waits until all is well, and makes a first payment.
func (s *installation) up() *installation {
	first := s.machines[0]
	first.must("init")
	for _, h := range s.machines {
		h.launch()
	}
	first.awaitWell()
	s.key = strings.TrimSpace(first.must("ledger", "create", "shop"))
	first.call("/ledger/v1/accounts", s.key, `{"name":"bank","type":"asset","currency":"EUR"}`)
	first.call("/ledger/v1/accounts", s.key, `{"name":"ann","type":"liability","currency":"EUR"}`)
	first.pay()
	return s
}

func (h *machine) address() string { return fmt.Sprint(h.ip, ":", h.port+1) }
func (h *machine) named() string   { return h.name + "=" + h.address() }
func (h *machine) config() string  { return h.home + "/etc/environment" }
func (h *machine) data() string    { return h.home + "/data" }

// install copies a folder over the machine's own.
func (h *machine) install(folder string) {
	files, err := os.ReadDir(folder)
	check(h.t, err)
	for _, file := range files {
		check(h.t, os.WriteFile(h.home+"/etc/"+file.Name(), h.read(folder+"/"+file.Name()), 0o600))
	}
	if h.store == "" {
		h.set("COFFER_BACKUP_DIR", h.home+"/backups")
	}
}

// set edits the configuration. An empty value removes the line.
func (h *machine) set(name, value string) {
	text := regexp.MustCompile("(?m)^"+name+"=.*\n").ReplaceAll(h.read(h.config()), nil)
	if value != "" {
		text = fmt.Appendf(text, "%s=%s\n", name, value)
	}
	check(h.t, os.WriteFile(h.config(), text, 0o600))
}

func (h *machine) moveTo(ip string) {
	h.ip = ip
	h.set("COFFER_HTTP_ADDR", fmt.Sprint(ip, ":", h.port))
	h.set("COFFER_CLUSTER_ADDR", h.address())
}

func (h *machine) command(arguments ...string) *exec.Cmd {
	command := exec.Command(Program(h.t), arguments...)
	command.Dir = h.dir
	command.Env = []string{"COFFER_CONFIG=" + h.config(), "COFFER_DATA_DIR=" + h.data(), "COFFER_ISOLATED=1", "COFFER_PROBATION=300ms", "COFFER_DISK_RESERVE=0"}
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return command
}

// expect runs a command that has to end with an exit code, and to say a text. It returns the standard output.
func (h *machine) expect(code int, text string, arguments ...string) string {
	h.t.Helper()
	command := h.command(arguments...)
	var messages strings.Builder
	command.Stderr = &messages
	out, _ := command.Output() // The exit code tells.
	said := string(out) + messages.String()
	checkOutput(h.t, said)
	if command.ProcessState.ExitCode() != code || !strings.Contains(strings.Join(strings.Fields(said), " "), text) {
		h.t.Fatalf("%s: coffer %s: exit code %d, want %d and %q:\n%s", h.name, arguments, command.ProcessState.ExitCode(), code, text, said)
	}
	return string(out)
}

func (h *machine) must(arguments ...string) string {
	h.t.Helper()
	return h.expect(0, "", arguments...)
}

func (h *machine) launch() {
	log, err := os.OpenFile(h.home+"/log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	check(h.t, err)
	process := h.command("serve")
	process.Stderr = log
	check(h.t, errors.Join(process.Start(), log.Close()))
	ended := make(chan struct{})
	h.process = process
	h.ended = ended
	go func() {
		_ = process.Wait() // Nodes are killed, and refuse to start.
		close(ended)
	}()
}

func (h *machine) runs() bool {
	select {
	case <-h.ended:
		return false
	default:
		return h.process != nil
	}
}

func (h *machine) signal(signal syscall.Signal) {
	if h.runs() {
		_ = h.process.Process.Signal(signal) // It may have ended just now.
		<-h.ended
		checkOutput(h.t, string(h.read(h.home+"/log")))
	}
}

func (h *machine) kill() { h.signal(syscall.SIGKILL) }
func (h *machine) stop() { h.signal(syscall.SIGTERM) }

// restart returns once the node answers operators, or has refused to start.
func (h *machine) restart() {
	h.stop()
	h.launch()
	Eventually(h.t, h.name+" starts or refuses", func() bool {
		_, err := operator.NewOperator(h.data()).Alarms(h.t.Context())
		return err == nil || !h.runs()
	})
}

// status returns what coffer status prints, in one line.
func (h *machine) status() string {
	overview, err := operator.NewOperator(h.data()).Overview(h.t.Context(), h.data())
	if err != nil {
		return err.Error()
	}
	var screen strings.Builder
	check(h.t, operator.PrintOverview(&screen, &overview, help.Completer{}))
	return strings.Join(strings.Fields(screen.String()), " ")
}

// says reports whether the status has a text within some time, and returns the last one.
func (h *machine) says(text string, limit time.Duration) (status string, found bool) {
	for until := time.Now().Add(limit); ; time.Sleep(200 * time.Millisecond) {
		status = h.status()
		found = strings.Contains(status, text)
		if found || time.Now().After(until) {
			return status, found
		}
	}
}

func (h *machine) await(text string) {
	h.t.Helper()
	status, found := h.says(text, 2*Patience)
	if !found {
		h.t.Fatalf("%s does not say %q, but: %s", h.name, text, status)
	}
}

const allIsWell = "All is well."

func (h *machine) awaitWell() {
	h.t.Helper()
	h.await(allIsWell)
}

// try makes one request as a client that trusts ca.pem. The same body is the same payment.
func (h *machine) try(path, credential, body string) (status int, answer string) {
	request, err := http.NewRequestWithContext(h.t.Context(), http.MethodGet, fmt.Sprint("https://", h.ip, ":", h.port, path), strings.NewReader(body))
	check(h.t, err)
	if body != "" {
		request.Method = http.MethodPost
		request.Header.Set("Content-Type", "application/json")
		request.Header.Set("Idempotency-Key", fmt.Sprintf("%x", sha256.Sum256([]byte(body))))
	}
	if credential != "" {
		request.Header.Set("Authorization", "Bearer "+credential)
	}
	client := http.Client{Timeout: Patience, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: h.trusted}, DisableKeepAlives: true}}
	response, err := client.Do(request)
	if err != nil {
		return 0, err.Error()
	}
	text, err := io.ReadAll(response.Body)
	check(h.t, errors.Join(err, response.Body.Close()))
	return response.StatusCode, string(text)
}

// call repeats a request through an election or a start, until it succeeds.
func (h *machine) call(path, credential, body string) (answer string) {
	h.t.Helper()
	var status int
	within(Patience, func() bool {
		status, answer = h.try(path, credential, body)
		return status > 0 && status < 500 || !h.runs() || strings.Contains(answer, "x509")
	})
	if status/100 != 2 {
		h.t.Fatalf("%s: %s: %d %s", h.name, path, status, answer)
	}
	return answer
}

func (s *installation) nextPayment() string {
	return fmt.Sprintf(`{"description":"payment %d","postings":[{"debit":"bank","credit":"ann","amount":1}]}`, s.paid+1)
}

// pay makes a payment, and finds all earlier ones in the balance.
func (h *machine) pay() {
	h.t.Helper()
	h.call("/ledger/v1/transactions", h.key, h.nextPayment())
	h.paid++
	h.checkBalance()
}

func (h *machine) checkBalance() {
	h.t.Helper()
	var account struct{ Balance int }
	check(h.t, json.Unmarshal([]byte(h.call("/ledger/v1/accounts/ann", h.key, "")), &account))
	if account.Balance != h.paid {
		h.t.Fatalf("%s has %d of %d payments", h.name, account.Balance, h.paid)
	}
}

// add writes the folders of further machines at this one, and installs them.
func (h *machine) add(added []*machine, flags ...string) {
	h.t.Helper()
	for _, other := range added {
		flags = append(flags, other.named())
	}
	h.must(append([]string{"cluster", "add", "--out", "added"}, flags...)...)
	for _, other := range added {
		other.install(h.dir + "/added/" + other.name)
	}
}

func (h *machine) clusterID() string {
	id, err := datadir.ReadIdentity(h.data())
	check(h.t, err)
	return id.ClusterID
}

// recovering returns the command that recovers this node.
func (h *machine) recovering(flags ...string) []string {
	return append([]string{"recover", "--i-have-lost-quorum", "--cluster-id", h.clusterID()}, flags...)
}

func (h *machine) disarm(kind string) {
	h.pay()
	raised, err := operator.NewOperator(h.data()).Alarms(h.t.Context())
	check(h.t, err)
	for _, alarm := range raised.Alarms {
		if alarm.Kind == kind {
			h.must("alarm", "disarm", kind, alarm.Node)
		}
	}
}
