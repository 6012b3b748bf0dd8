package node

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	coffer "coffer/http"
	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/offline"
)

// legacyFiles holds what release 8e3049b has written; its README says how.
const legacyFiles = "../testdata/releases/8e3049b"

// legacyDataKey is the COFFER_DATA_KEY that the production data gets.
const legacyDataKey = "data-key-of-the-upgrade-tests-0123456789"

func succeed(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func gunzipLegacy(t testing.TB, name string) []byte {
	t.Helper()
	packed, err := os.ReadFile(filepath.Join(legacyFiles, name))
	succeed(t, err)
	unpacking, err := gzip.NewReader(bytes.NewReader(packed))
	succeed(t, err)
	var content bytes.Buffer
	_, err = content.ReadFrom(unpacking)
	succeed(t, err)
	return content.Bytes()
}

// legacyImages keeps the directories that are unpacked already. Its tests do not run in parallel.
var legacyImages = map[string]dirImage{}

// legacyDir makes a copy of a directory of 8e3049b.
func legacyDir(t testing.TB, name string) string {
	t.Helper()
	if legacyImages[name] == nil {
		image := dirImage{}
		archive := tar.NewReader(bytes.NewReader(gunzipLegacy(t, name+".tar.gz")))
		for header, err := archive.Next(); err != io.EOF; header, err = archive.Next() {
			succeed(t, err)
			if header.Typeflag == tar.TypeReg {
				content := make([]byte, header.Size)
				_, err := io.ReadFull(archive, content)
				succeed(t, err)
				image[filepath.Clean(header.Name)] = fileImage{trimZeros(content), header.Size}
			}
		}
		legacyImages[name] = image
	}
	return writeTree(t, legacyImages[name])
}

// writeTree makes a new directory of an image.
func writeTree(t testing.TB, image dirImage) string {
	t.Helper()
	dir := t.TempDir()
	for name, file := range image {
		path := filepath.Join(dir, name)
		succeed(t, os.MkdirAll(filepath.Dir(path), 0o700))
		succeed(t, errors.Join(os.WriteFile(path, file.content, 0o600), os.Truncate(path, file.size)))
	}
	return dir
}

// usedAtMost is how much of a file of these tests holds anything: databases grow ahead.
const usedAtMost = 2 << 20

// treeOf reads all files below a directory, as a kill would leave them.
func treeOf(t testing.TB, dir string) dirImage {
	t.Helper()
	image, buffer := dirImage{}, make([]byte, usedAtMost)
	succeed(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		file, err := os.Open(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		info, err := file.Stat()
		if err == nil {
			content := buffer[:min(info.Size(), usedAtMost)]
			_, err = io.ReadFull(file, content)
			image[filepath.FromSlash(name)] = fileImage{trimZeros(content), info.Size()}
		}
		return errors.Join(err, file.Close())
	}))
	return image
}

// legacyNode is what a node of 8e3049b was given, and what it has answered.
type legacyNode struct {
	Environment            map[string]string
	Tokens, Users, Wallets map[string]string
	Exchanges              []legacyExchange

	mode string
}

type legacyExchange struct {
	Method, Path string
	Headers      map[string]string
	Body         json.RawMessage
	Status       int
	Answer       any
}

// readLegacyNode reads the record of "dev" or "serve". Production gets a data key.
func readLegacyNode(t testing.TB, name string) *legacyNode {
	t.Helper()
	l := &legacyNode{mode: operator.Development}
	succeed(t, json.Unmarshal(gunzipLegacy(t, name+".json.gz"), l))
	if name == "serve" {
		l.mode, l.Environment["COFFER_DATA_KEY"] = operator.Production, legacyDataKey
		// Its answers show strangers the entries. From version 7 on, an operator must choose that in production.
		l.Environment["COFFER_PRIVATE_LEDGER"] = "0"
	}
	return l
}

func (l *legacyNode) lookup(name string) (string, bool) {
	text, set := l.Environment[name]
	return text, set
}

// upgrade runs `coffer upgrade` in the environment of the node, and returns all it has said.
func (l *legacyNode) upgrade(t testing.TB, dir string, change ...func(*offline.UpgradeFlags)) (string, error) {
	var said strings.Builder
	f := offline.UpgradeFlags{DataDir: dir, Lookup: l.lookup, Out: &said, Progress: &said}
	for _, edit := range change {
		edit(&f)
	}
	err := offline.Upgrade(t.Context(), f)
	return said.String(), err
}

// start starts a node in that environment, and waits until it is ready. All its settings are those of the state. A node
// that begins an epoch has finalized the upgrade by itself. Any other must serve nothing until its operator does so.
func (l *legacyNode) start(t testing.TB, dir string) (*hosted, *client) {
	t.Helper()
	h := mustHost(t, dir, func(c *Config) { succeed(t, c.Complete(l.mode, l.lookup)) })
	c := newClient(h.URL())
	t.Cleanup(c.close)
	if h.dir.Identity.Epoch == nil {
		if r, err := c.do("GET", "/api/veilnetx-ledger/chain/head", "", "", nil); err != nil || r.status != http.StatusServiceUnavailable {
			t.Errorf("before finalizing, the API answers %d %s: %v", r.status, r.body, err)
		}
		succeed(t, operator.NewOperator(dir).FinalizeUpgrade(t.Context(), admin.Finalize{Version: fsm.NewestVersion}))
	}
	if version := h.machine.Version(); version != fsm.NewestVersion {
		t.Fatalf("version %d is in force", version)
	}
	eventually(t, "the node is ready", func() bool { return len(h.Reasons(coffer.RoleAny)) == 0 })
	return h, c
}

// legacyToken is an old token. No node takes one from its future, so on a machine whose clock is
// before the day of the recording it is signed again with the present time.
func (h *hosted) legacyToken(t testing.TB, old string) string {
	t.Helper()
	parts := strings.Split(old, ".")
	text, err := base64.RawURLEncoding.DecodeString(parts[1])
	succeed(t, err)
	var claims map[string]any
	succeed(t, json.Unmarshal(text, &claims))
	now := time.Now().Unix()
	if int64(claims["iat"].(float64)) <= now {
		return old
	}
	claims["iat"], claims["exp"] = now, now+3600
	text, err = json.Marshal(claims)
	succeed(t, err)
	signed := parts[0] + "." + base64.RawURLEncoding.EncodeToString(text)
	mac := hmac.New(sha256.New, []byte(h.config.Secrets.JWT))
	mac.Write([]byte(signed))
	return signed + "." + base64.RawURLEncoding.EncodeToString(mac.Sum(nil))
}

// notCompared are members of old answers that differ for reasons other than the upgrade.
var notCompared = []string{
	"iat", "exp", "monthlyOutgoingKzt", "windows", // depend on the day of the test
	"remainingKztBeforeKycRequired", "receiptUrl", "message", "lastEventAt", // b52b99c answers otherwise
	"blindedFrom", "blindedTo", "actor", // b52b99c blinds them anew in each entry
}

// compare asks all that 8e3049b was asked, and wants its answers. Members may have been added.
func (l *legacyNode) compare(t *testing.T, h *hosted, c *client) {
	t.Helper()
	for _, e := range l.Exchanges {
		request, err := http.NewRequest(e.Method, c.url+e.Path, bytes.NewReader(e.Body))
		succeed(t, err)
		request.Header.Set("Content-Type", "application/json")
		for name, value := range e.Headers {
			if token, bearer := strings.CutPrefix(value, "Bearer "); bearer {
				value = "Bearer " + h.legacyToken(t, token)
			}
			request.Header.Set(name, value)
		}
		response, err := c.http.Do(request)
		succeed(t, err)
		var got any
		succeed(t, errors.Join(json.NewDecoder(response.Body).Decode(&got), response.Body.Close()))
		if l.mode == operator.Production && strings.Contains(e.Path, "/admin/") {
			e.Status, e.Answer = http.StatusForbidden, map[string]any{"error": "not_admin"} // until the address is proved
		}
		if response.StatusCode != e.Status {
			t.Errorf("%s %s answers %d, 8e3049b answered %d: %v", e.Method, e.Path, response.StatusCode, e.Status, got)
			continue
		}
		if keyed := e.Headers["Idempotency-Key"] != "" && e.Status < 300; keyed != (response.Header.Get("Idempotent-Replayed") == "true") {
			t.Errorf("%s %s %s: replayed is %v", e.Method, e.Path, e.Body, !keyed)
		}
		for _, difference := range l.differences("", e.Answer, got) {
			t.Errorf("%s %s %s: %s", e.Method, e.Path, e.Body, difference)
		}
	}
}

func (l *legacyNode) differences(path string, old, got any) (found []string) {
	switch old := old.(type) {
	case map[string]any:
		members, _ := got.(map[string]any)
		for name, value := range old {
			if !slices.Contains(notCompared, name) {
				found = append(found, l.differences(path+"."+name, l.converted(name, value, old), members[name])...)
			}
		}
		return found
	case []any:
		if items, _ := got.([]any); len(items) == len(old) {
			for i := range old {
				found = append(found, l.differences(fmt.Sprintf("%s[%d]", path, i), old[i], items[i])...)
			}
			return found
		}
	}
	if reflect.DeepEqual(old, got) {
		return nil
	}
	return []string{fmt.Sprintf("%s is %v, 8e3049b answered %v", path, got, old)}
}

// converted is what a member of an old answer is meant to have become.
func (l *legacyNode) converted(name string, old any, object map[string]any) any {
	production := l.mode == operator.Production
	switch {
	case name == "ownerEmail" && old == "fay@bücher.example":
		return "fay@xn--bcher-kva.example"
	case name == "merchantCharges" && old == "allow" && production:
		return "listed"
	case name == "toBalanceKzt" && object["idempotent"] == true && production:
		return nil // production now hides it, also behind a payment reference
	case name == "submissions": // Eve has left without being verified
		return slices.DeleteFunc(slices.Clone(old.([]any)), func(k any) bool { return k.(map[string]any)["ownerId"] == l.Users["eve"] })
	}
	return old
}
