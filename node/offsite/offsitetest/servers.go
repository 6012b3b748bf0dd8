// Package offsitetest starts a real S3 server and a real key service on loopback for tests, and has a place that fails on demand.
package offsitetest

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	v4 "github.com/aws/aws-sdk-go-v2/aws/signer/v4"

	"coffer/node/tools/testenv"
)

// The credentials of the servers.
const (
	AccessKey  = "test"
	SecretKey  = "test-secret"
	VaultToken = "test"
)

const startTimeout = 2 * time.Minute

// Find returns the path of a server that is where .ci/install installs it or in PATH, and nothing without one.
func Find(name string) string {
	cache, _ := os.UserCacheDir() // Without one, only PATH counts.
	for _, candidate := range []string{filepath.Join(cache, "coffer", "offsite", "bin", name), name} {
		path, err := exec.LookPath(candidate)
		if err == nil {
			return path
		}
	}
	return ""
}

// Program is Find for a test that is skipped without the server.
func Program(t testing.TB, name string) string {
	t.Helper()
	path := Find(name)
	if path == "" {
		t.Skipf("there is no %s: install the conda-forge packages seaweedfs and vault, as .ci/install does", name)
	}
	return path
}

// freePorts returns different ports that the test has reserved.
func freePorts(t testing.TB, count int) (ports []string) {
	t.Helper()
	first := testenv.Ports(t, count)
	for i := range count {
		ports = append(ports, strconv.Itoa(first+i))
	}
	return ports
}

// server is a process that ends with its test.
type server struct {
	t       testing.TB
	command *exec.Cmd
	log     string
}

func start(t testing.TB, program string, variables []string, arguments ...string) *server {
	t.Helper()
	dir := t.TempDir()
	s := &server{t: t, command: exec.Command(program, arguments...), log: filepath.Join(dir, "log")}
	log, err := os.Create(s.log)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = log.Close() }() // The process has its own handle.
	s.command.Dir = dir
	s.command.Env = append([]string{"HOME=" + dir, "TMPDIR=" + dir}, variables...)
	s.command.Stdout = log
	s.command.Stderr = log
	err = s.command.Start()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Stop)
	return s
}

// Stop kills the server. It may be called again.
func (s *server) Stop() {
	_ = s.command.Process.Kill() // It may have ended.
	_ = s.command.Wait()
}

// insist repeats a request until it succeeds, since a server that starts refuses at first.
func (s *server) insist(request func() *http.Request) {
	s.t.Helper()
	client := &http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	var last string
	for end := time.Now().Add(startTimeout); time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
		answer, err := client.Do(request())
		if err != nil {
			last = err.Error()
			continue
		}
		body, _ := io.ReadAll(answer.Body) // It is only quoted.
		_ = answer.Body.Close()
		if answer.StatusCode < http.StatusMultipleChoices || bytes.Contains(body, []byte("BucketAlready")) {
			return
		}
		last = fmt.Sprint(answer.Status, " ", string(body))
	}
	log, _ := os.ReadFile(s.log)
	s.t.Fatalf("%s: %s\n%s", s.command.Path, last, log[max(0, len(log)-4000):])
}

func (s *server) request(method, url, body string) *http.Request {
	r, err := http.NewRequest(method, url, strings.NewReader(body))
	if err != nil {
		s.t.Fatal(err)
	}
	return r
}

// S3 is SeaweedFS.
type S3 struct {
	*server
	Endpoint string
}

// StartS3 starts SeaweedFS, or skips the test.
func StartS3(t testing.TB) *S3 {
	t.Helper()
	program := Program(t, "weed")
	arguments := []string{
		"server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.volumeSizeLimitMB=64",
		"-volume.max=0", "-s3", "-s3.port.iceberg=0",
	}
	ports := freePorts(t, 8)
	for i, part := range []string{"s3", "master", "volume", "filer"} {
		arguments = append(arguments, "-"+part+".port="+ports[2*i], "-"+part+".port.grpc="+ports[2*i+1])
	}
	variables := []string{"AWS_ACCESS_KEY_ID=" + AccessKey, "AWS_SECRET_ACCESS_KEY=" + SecretKey}
	return &S3{server: start(t, program, variables, arguments...), Endpoint: "http://127.0.0.1:" + ports[0]}
}

// Variable is the Variable of place.Options for this server.
func (*S3) Variable(name string) string {
	return map[string]string{"AWS_ACCESS_KEY_ID": AccessKey, "AWS_SECRET_ACCESS_KEY": SecretKey}[name]
}

// URL is that of a store in a bucket of this server.
func (s *S3) URL(bucket string) string {
	return "s3://" + bucket + "/bank?region=us-east-1&endpoint=" + s.Endpoint
}

const lockForADay = `<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>` +
	`<Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>`

// MakeBucket makes a bucket that takes objects, and returns the URL of a store in it. In a locked one, no object can be deleted for a day.
func (s *S3) MakeBucket(name string, locked bool) string {
	s.t.Helper()
	s.put("/"+name, "", "X-Amz-Bucket-Object-Lock-Enabled", strconv.FormatBool(locked))
	for _, object := range []string{"/first", "/second"} {
		s.put("/"+name+object, "A new server holds writes back for some seconds, while it makes the volumes of a bucket.")
	}
	if locked {
		s.put("/"+name+"?object-lock", lockForADay)
	}
	return s.URL(name)
}

func (s *S3) put(path, body string, header ...string) {
	s.t.Helper()
	s.insist(func() *http.Request {
		r := s.request(http.MethodPut, s.Endpoint+path, body)
		sum := sha256.Sum256([]byte(body))
		r.Header.Set("X-Amz-Content-Sha256", hex.EncodeToString(sum[:]))
		if len(header) == 2 {
			r.Header.Set(header[0], header[1])
		}
		credentials := aws.Credentials{AccessKeyID: AccessKey, SecretAccessKey: SecretKey}
		err := v4.NewSigner().SignHTTP(r.Context(), credentials, r, hex.EncodeToString(sum[:]), "s3", "us-east-1", time.Now())
		if err != nil {
			s.t.Fatal(err)
		}
		return r
	})
}

// Vault is HashiCorp Vault with a transit engine and its key "coffer".
type Vault struct {
	*server
	URL string // of the engine
}

// StartVault starts Vault, or skips the test.
func StartVault(t testing.TB) *Vault {
	t.Helper()
	program := Program(t, "vault")
	address := testenv.Address(t)
	s := start(t, program, nil, "server", "-dev", "-dev-no-store-token", "-dev-root-token-id="+VaultToken, "-dev-listen-address="+address)
	for _, call := range [][2]string{{"sys/mounts/transit", `{"type":"transit"}`}, {"transit/keys/coffer", "{}"}} {
		s.insist(func() *http.Request {
			r := s.request(http.MethodPost, "http://"+address+"/v1/"+call[0], call[1])
			r.Header.Set("X-Vault-Token", VaultToken)
			return r
		})
	}
	return &Vault{server: s, URL: "http://" + address + "/v1/transit"}
}
