package linktest

import (
	"context"
	"crypto"
	"fmt"
	"net"
	"net/url"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
)

// Server is OpenSSH on a port of loopback. It offers only internal-sftp, to the user who runs the test.
// As under inetd, each connection gets an sshd of its own, so a change counts from the next connection on.
type Server struct {
	HostKey   crypto.Signer // that it has at first
	ClientKey []byte        // the private key that may sign in

	t        testing.TB
	sshd     string
	dir      string
	user     string
	listener net.Listener

	mu        sync.Mutex
	hostKeys  []string // arguments of sshd
	options   []string // further arguments of sshd
	forbidden string   // arguments of internal-sftp
}

const configuration = `AuthorizedKeysFile "%s"
AuthenticationMethods publickey
StrictModes no
DisableForwarding yes
PermitTTY no
PermitUserRC no
Subsystem sftp internal-sftp
`

// StartServer serves until the test ends.
func StartServer(t testing.TB) *Server {
	t.Helper()
	client := NewKey(t)
	s := &Server{HostKey: NewKey(t), ClientKey: PrivateKey(t, client), t: t, sshd: program(t, "sshd"), dir: t.TempDir()}
	me, err := user.Current()
	check(t, err)
	s.user = me.Username
	if runtime.GOOS == "linux" && os.Getuid() == 0 {
		check(t, os.MkdirAll("/run/sshd", 0o755)) // Under root, sshd needs this empty directory to drop its privileges.
	}
	check(t, os.WriteFile(s.file("authorized"), []byte(PublicKey(t, client)), 0o600))
	check(t, os.WriteFile(s.file("config"), fmt.Appendf(nil, configuration, s.file("authorized")), 0o600))
	s.SetHostKeys(s.HostKey)
	s.listener, err = net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	var running sync.WaitGroup
	running.Go(func() { s.accept(&running) })
	t.Cleanup(func() {
		_ = s.listener.Close()
		running.Wait()
		if t.Failed() {
			log, _ := os.ReadFile(s.file("log"))
			t.Logf("end of the log of sshd:\n%s", log[max(0, len(log)-1000):])
		}
	})
	return s
}

// Address is that of a directory of this machine, behind the server.
func (s *Server) Address(dir string) string {
	address := url.URL{Scheme: "sftp", User: url.User(s.user), Host: s.listener.Addr().String(), Path: dir}
	return address.String()
}

// SetHostKeys replaces the keys of the server.
func (s *Server) SetHostKeys(keys ...crypto.Signer) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.hostKeys = nil
	for _, key := range keys {
		path := filepath.Join(s.t.TempDir(), "host-key")
		check(s.t, os.WriteFile(path, PrivateKey(s.t, key), 0o600))
		s.hostKeys = append(s.hostKeys, "-h", path)
	}
}

// Forbid replaces the requests that the server neither offers nor obeys, such as remove or posix-rename.
func (s *Server) Forbid(requests ...string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.forbidden = ""
	if len(requests) > 0 {
		s.forbidden = " -P " + strings.Join(requests, ",")
	}
}

// SetOption replaces the one further line of the server's configuration, such as "KexAlgorithms=…".
func (s *Server) SetOption(option string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.options = []string{"-o", option}
}

func (s *Server) file(name string) string { return filepath.Join(s.dir, name) }

func (s *Server) accept(running *sync.WaitGroup) {
	for {
		conn, err := s.listener.Accept()
		if err != nil {
			return
		}
		running.Go(func() { s.serve(conn.(*net.TCPConn)) })
	}
}

// serve hands a connection to sshd, which ends when there is nothing more to read.
func (s *Server) serve(conn *net.TCPConn) {
	defer func() { _ = conn.Close() }()
	stop := context.AfterFunc(s.t.Context(), func() { _ = conn.CloseRead() })
	defer stop()
	socket, err := conn.File()
	if err != nil {
		s.t.Error(err)
		return
	}
	defer func() { _ = socket.Close() }()
	s.mu.Lock()
	arguments := slices.Concat(s.hostKeys, s.options, []string{"-i", "-f", s.file("config"), "-E", s.file("log"), "-o", "ForceCommand=internal-sftp" + s.forbidden})
	s.mu.Unlock()
	command := exec.Command(s.sshd, arguments...)
	command.Stdin = socket
	command.Stdout = socket
	_ = command.Run() // It also fails when a client just hangs up.
}
