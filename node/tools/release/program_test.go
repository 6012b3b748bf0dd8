//go:build linux

package release

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"coffer/node/tools/rig"
)

func TestMain(m *testing.M) {
	defer rig.Clean()
	m.Run()
}

// program runs coffer as an operator does: as a process, with secrets in its environment.
type program struct {
	t           *testing.T
	environment []string
	login       int // the user id under which the operator has logged in; 0 for none
}

// archiveFixture holds the files of a release's archive. Releases before 55a99afe have none.
const archiveFixture = "archive.tar.gz"

// programFor returns the program under test with the environment that a release ran in,
// and with a copy of its archive.
func programFor(t *testing.T, folder string) program {
	p := program{t: t, environment: readLines(t, filepath.Join(folder, "environment.txt"))}
	p = p.with("COFFER_PUBLIC_CHAIN=1") // The recorded calls read the head of the chain without a token.
	if filepath.Base(folder) == "b52b99c" {
		// Its answers show strangers the neighbors of an entry and the newest entry. From version 7 on, an operator must choose that.
		p = p.with("COFFER_PRIVATE_LEDGER=0")
	}
	archive := filepath.Join(folder, archiveFixture)
	if _, err := os.Stat(archive); err != nil {
		return p
	}
	return p.with("COFFER_ARCHIVE_DIR=" + unpack(t, archive))
}

// with returns the same program with more variables.
func (p program) with(variables ...string) program {
	p.environment = slices.Concat(p.environment, variables)
	return p
}

// loggedIn returns the same program for an operator whom the system knows. Only root can run it.
func (p program) loggedIn(user int) program {
	p.login = user
	return p
}

func (p program) command(arguments []string) *exec.Cmd {
	command := exec.Command(rig.Program(p.t), arguments...)
	if p.login != 0 {
		login := fmt.Sprintf(`echo %d >/proc/self/loginuid && exec "$@"`, p.login)
		command = exec.Command("sh", append([]string{"-c", login, "sh"}, command.Args...)...)
	}
	command.Env = append([]string{"GOGC=400"}, p.environment...) // A short command otherwise spends a fifth of its time on garbage.
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return command
}

// try runs a command to its end and returns its standard output.
func (p program) try(arguments ...string) ([]byte, error) {
	var complaint bytes.Buffer
	command := p.command(arguments)
	command.Stderr = &complaint
	out, err := command.Output()
	if err != nil {
		return out, fmt.Errorf("coffer %s: %w\n%s%s", strings.Join(arguments, " "), err, out, &complaint)
	}
	return out, nil
}

// run is try for a command that must exit with 0.
func (p program) run(arguments ...string) []byte {
	p.t.Helper()
	out, err := p.try(arguments...)
	check(p.t, err)
	return out
}

// tell runs a command that must exit with 0. It returns its standard output, and what it tells its operator as one line.
func (p program) tell(arguments ...string) (out []byte, said string) {
	p.t.Helper()
	var messages bytes.Buffer
	command := p.command(arguments)
	command.Stderr = &messages
	out, err := command.Output()
	if err != nil {
		p.t.Fatalf("coffer %v: %v\n%s", arguments, err, &messages)
	}
	return out, strings.Join(strings.Fields(messages.String()), " ")
}

// server is a running node.
type server struct {
	t       *testing.T
	url     string
	client  *http.Client // nil for the default
	output  string       // the file with all that it prints
	process *os.Process
	ended   chan struct{}
	exit    error             // set before ended is closed
	kept    map[string]string // members of earlier answers, by the name that calls use
}

var readyLine = regexp.MustCompile(`"msg":"ready","url":"([^"]+)"`)

// start runs serve or dev on a directory and waits until the node is ready.
func (p program) start(verb, dir string, flags ...string) *server {
	p.t.Helper()
	s := p.launch(verb, dir, flags...)
	s.url = s.await(readyLine)
	return s
}

// launch is start without the wait.
func (p program) launch(verb, dir string, flags ...string) *server {
	p.t.Helper()
	s := &server{t: p.t, output: filepath.Join(p.t.TempDir(), "output"), ended: make(chan struct{}), kept: map[string]string{}}
	output, err := os.Create(s.output)
	check(p.t, err)
	command := p.command(append([]string{verb, "--data-dir", dir, "--http-addr", "127.0.0.1:0", "--no-access-log"}, flags...))
	command.Stdout, command.Stderr = output, output
	check(p.t, cmp.Or(command.Start(), output.Close()))
	s.process = command.Process
	go func() {
		s.exit = command.Wait()
		close(s.ended)
	}()
	p.t.Cleanup(s.kill)
	return s
}

// await waits until the node has printed a match, and returns its first group.
func (s *server) await(pattern *regexp.Regexp) string {
	s.t.Helper()
	var found [][]byte
	rig.Eventually(s.t, "the node prints "+pattern.String(), func() bool {
		select {
		case <-s.ended:
			s.t.Fatalf("the node has ended: %v\n%s", s.exit, read(s.t, s.output))
		default:
		}
		found = pattern.FindSubmatch(read(s.t, s.output))
		return found != nil
	})
	return string(found[1])
}

func (s *server) kill() {
	_ = s.process.Kill() // It may have ended already.
	<-s.ended
}

// stop ends the node gracefully.
func (s *server) stop() {
	s.t.Helper()
	check(s.t, s.process.Signal(syscall.SIGTERM))
	<-s.ended
	if s.exit != nil {
		s.t.Fatalf("the node stops with %v\n%s", s.exit, read(s.t, s.output))
	}
}

// call is a request to an API. $NAME in it stands for a member that an earlier call has kept.
type call struct {
	Request string            `json:"request"` // method and path
	Header  map[string]string `json:"header,omitempty"`
	Body    string            `json:"body,omitempty"`
	Keep    map[string]string `json:"keep,omitempty"` // paths of members such as data.id, by name
}

// send makes a call that must succeed, and returns the body and the headers of the answer.
func (s *server) send(c call) ([]byte, http.Header) {
	s.t.Helper()
	status, body, header := s.try(c)
	if status >= http.StatusMultipleChoices {
		s.t.Fatalf("%s answers %d: %s", c.Request, status, body)
	}
	for name, path := range c.Keep {
		s.kept[name] = member(s.t, body, path)
	}
	return body, header
}

// try makes a call that may be refused, and returns the status, the body and the headers of the answer.
func (s *server) try(c call) (int, []byte, http.Header) {
	s.t.Helper()
	method, path, _ := strings.Cut(s.expand(c.Request), " ")
	request, err := http.NewRequestWithContext(s.t.Context(), method, s.url+path, strings.NewReader(s.expand(c.Body)))
	check(s.t, err)
	if c.Body != "" {
		request.Header.Set("Content-Type", "application/json")
	}
	for name, value := range c.Header {
		request.Header.Set(name, s.expand(value))
	}
	response, err := cmp.Or(s.client, http.DefaultClient).Do(request)
	check(s.t, err)
	body, err := io.ReadAll(response.Body)
	check(s.t, cmp.Or(err, response.Body.Close()))
	return response.StatusCode, body, response.Header
}

// expand replaces the names that are kept, and leaves all others as they are.
func (s *server) expand(text string) string {
	return os.Expand(text, func(name string) string { return cmp.Or(s.kept[name], "$"+name) })
}

// member returns the member of a JSON text at a path such as wallets.0.id.
func member(t *testing.T, text []byte, path string) string {
	t.Helper()
	value, found := flatten(decode[any](t, text))[path]
	if !found {
		t.Fatalf("there is no %s in %s", path, text)
	}
	return value
}
