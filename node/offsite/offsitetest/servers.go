// Package offsitetest starts a real S3 server and a real key service on loopback for tests, and has a place and a line that fail on demand.
package offsitetest

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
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
	// OtherAccessKey and OtherSecretKey have the same rights, for tests that replace credentials.
	OtherAccessKey = "other"
	OtherSecretKey = "other-secret"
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

// insist repeats a request until it succeeds, since a server that starts refuses at first. It returns the answer's body.
func (s *server) insist(request func() *http.Request) []byte {
	s.t.Helper()
	client := &http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	var last string
	for end := time.Now().Add(startTimeout); time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
		answer, err := client.Do(request())
		if err != nil {
			last = err.Error()
			continue
		}
		body, _ := io.ReadAll(answer.Body) // A short one fails the test later.
		_ = answer.Body.Close()
		if answer.StatusCode < http.StatusMultipleChoices || bytes.Contains(body, []byte("BucketAlready")) {
			return body
		}
		last = fmt.Sprint(answer.Status, " ", string(body))
	}
	log, _ := os.ReadFile(s.log)
	s.t.Fatalf("%s: %s\n%s", s.command.Path, last, log[max(0, len(log)-4000):])
	return nil
}

func (s *server) request(method, address, body string) *http.Request {
	r, err := http.NewRequest(method, address, strings.NewReader(body))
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
	identities := filepath.Join(t.TempDir(), "identities.json")
	const identity = `{"identities":[{"name":"admin","actions":["Admin"],"credentials":[{"accessKey":%q,"secretKey":%q},{"accessKey":%q,"secretKey":%q}]}]}`
	err := os.WriteFile(identities, fmt.Appendf(nil, identity, AccessKey, SecretKey, OtherAccessKey, OtherSecretKey), 0o600)
	if err != nil {
		t.Fatal(err)
	}
	arguments = append(arguments, "-s3.config="+identities)
	return &S3{server: start(t, program, nil, arguments...), Endpoint: "http://127.0.0.1:" + ports[0]}
}

// Variable is the Variable of place.Options for this server.
func (*S3) Variable(name string) string {
	return map[string]string{"AWS_ACCESS_KEY_ID": AccessKey, "AWS_SECRET_ACCESS_KEY": SecretKey}[name]
}

// URL is that of a store in a bucket of this server.
func (s *S3) URL(bucket string) string { return StoreURL(s.Endpoint, bucket, "bank") }

// StoreURL is that of a store below a prefix, at the endpoint of a server or of a Line.
func StoreURL(endpoint, bucket, prefix string) string {
	return "s3://" + bucket + "/" + prefix + "?region=us-east-1&endpoint=" + endpoint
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

// Hide deletes an object as most tools do, without naming its version. In a locked bucket that adds a delete marker.
func (s *S3) Hide(bucket, key string) {
	s.t.Helper()
	s.send(http.MethodDelete, "/"+bucket+"/"+key, "")
}

// Keys lists the first thousand visible objects below a prefix, in order.
func (s *S3) Keys(bucket, prefix string) (keys []string) {
	s.t.Helper()
	listing := s.send(http.MethodGet, "/"+bucket+"?list-type=2&prefix="+url.QueryEscape(prefix), "")
	for _, found := range regexp.MustCompile(`<Key>(.*?)</Key>`).FindAllSubmatch(listing, -1) {
		keys = append(keys, string(found[1]))
	}
	slices.Sort(keys)
	return keys
}

func (s *S3) put(path, body string, header ...string) {
	s.t.Helper()
	s.send(http.MethodPut, path, body, header...)
}

func (s *S3) send(method, path, body string, header ...string) []byte {
	s.t.Helper()
	return s.insist(func() *http.Request {
		r := s.request(method, s.Endpoint+path, body)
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
	Endpoint string // of the server
	URL      string // of the engine
}

// StartVault starts Vault, or skips the test.
func StartVault(t testing.TB) *Vault {
	t.Helper()
	program := Program(t, "vault")
	address := "127.0.0.1:" + freePorts(t, 2)[0] // Vault also listens on the next port, for its cluster.
	s := start(t, program, nil, "server", "-dev", "-dev-no-store-token", "-dev-root-token-id="+VaultToken, "-dev-listen-address="+address)
	v := &Vault{server: s, Endpoint: "http://" + address, URL: "http://" + address + "/v1/transit"}
	v.Post("sys/mounts/transit", `{"type":"transit"}`)
	v.Post("transit/keys/coffer", "{}")
	v.Post("sys/policies/acl/coffer", `{"policy":"path \"transit/+/coffer\" { capabilities = [\"update\"] }"}`)
	return v
}

// Post makes a call with the root token, to a path below /v1/. It returns the answer's body.
func (v *Vault) Post(path, body string) []byte {
	v.t.Helper()
	return v.insist(func() *http.Request {
		r := v.request(http.MethodPost, v.Endpoint+"/v1/"+path, body)
		r.Header.Set("X-Vault-Token", VaultToken)
		return r
	})
}

// Token returns a new token that may use the key "coffer". The terms are members of JSON, such as "period":"48h".
func (v *Vault) Token(terms string) string {
	v.t.Helper()
	var created struct {
		Auth struct {
			Token string `json:"client_token"`
		}
	}
	err := json.Unmarshal(v.Post("auth/token/create-orphan", `{"policies":["coffer"],`+terms+`}`), &created)
	if err != nil {
		v.t.Fatal(err)
	}
	return created.Auth.Token
}
