package contract

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/product/mypayverse/access"
	"coffer/http/api"
)

// walkPersonFactors sends the success of every route of MyPayVerse as an administrator with a
// password alone. Only the routes of one's own account may let that through.
func walkPersonFactors(t *testing.T, c *apiContract) {
	r := bareRoad(t, c, startAPI(t, map[string]string{"MYPAYVERSE_REQUIRE_MFA": "1"}))
	weak, walked := r.user(mypayverse, "admin").Header.Get("Authorization"), 0
	for _, e := range c.reached() {
		if e.surface.Name != mypayverse || !e.protected() || e.area.Prefix == "/api/auth" {
			continue
		}
		if e.route.Spec.Permission != (access.Session{}) {
			t.Errorf("%s is open to a password alone", e)
		}
		walked++
		request, body := r.requestOf(e, weak)
		appendsNothing(t, r.node, func() { r.refused(e, request, body, api.CodeWeakSession) })
	}
	if walked == 0 {
		t.Error("no route of MyPayVerse was tried")
	}
}

// walkUnfinalized sends every route of a later version to a ledger that b52b99c has written.
func walkUnfinalized(t *testing.T, c *apiContract) {
	const release = "../../testdata/releases/b52b99c/"
	lines, err := os.ReadFile(release + "environment.txt")
	dir, environment := t.TempDir(), map[string]string{"AEVION_ENV": "production"}
	if err := errors.Join(err, untar(release+"stopped.tar.gz", dir)); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(lines)) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), "=")
		environment[name] = value
	}
	r := &apiRoad{t: t, contract: c, node: startAPIIn(t, dir, environment)}
	for _, e := range c.reached() {
		if e.route.Spec.Version > fsm.FirstVersion {
			request, body := r.requestOf(e, "")
			r.refused(e, request, body, api.CodeNotFinalized)
		}
	}
}

// requestOf is the success of an endpoint with another credential. It signs nobody up.
func (r *apiRoad) requestOf(e *endpoint, authorization string) (*http.Request, string) {
	sent := r.contract.good[e]
	request, err := http.NewRequestWithContext(r.t.Context(), e.route.Method, r.node.URL()+sent.path, nil)
	if err != nil {
		r.t.Fatal(err)
	}
	request.Header, request.Host = sent.header.Clone(), sent.header.Get("Host")
	request.Header.Set("Authorization", authorization)
	return request, sent.body
}

func untar(path, dir string) error {
	packed, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	plain, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return err
	}
	for archive := tar.NewReader(plain); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		content, err := io.ReadAll(archive)
		if name := filepath.Join(dir, header.Name); header.Typeflag == tar.TypeDir {
			err = errors.Join(err, os.MkdirAll(name, 0o700))
		} else {
			err = errors.Join(err, os.WriteFile(name, content, 0o600))
		}
		if err != nil {
			return err
		}
	}
}
