package place_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"time"

	"coffer/node/offsite/offsitetest"
	"coffer/node/offsite/place"
)

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func want(t *testing.T, err, kind error) {
	t.Helper()
	if !errors.Is(err, kind) {
		t.Errorf("got %v, want %v", err, kind)
	}
}

func holds(t *testing.T, p place.Place, name string, content []byte) {
	t.Helper()
	object, err := p.Open(t.Context(), name)
	noError(t, err)
	found, err := io.ReadAll(object)
	noError(t, errors.Join(err, object.Close()))
	if !bytes.Equal(found, content) {
		t.Errorf("%s has %d bytes that are not the %d which were stored", name, len(found), len(content))
	}
}

func lists(t *testing.T, p place.Place, folder, after, names string) {
	t.Helper()
	var found []string
	noError(t, p.List(t.Context(), folder, after, func(name string) { found = append(found, name) }))
	slices.Sort(found)
	if strings.Join(found, " ") != names {
		t.Errorf("%q after %q lists %q, want %q", folder, after, found, names)
	}
}

// conforms checks what Place promises.
func conforms(t *testing.T, p place.Place) {
	ctx := t.Context()
	_, err := p.Open(ctx, "log/1/1")
	want(t, err, place.ErrMissing)
	lists(t, p, "", "", "")
	large := make([]byte, 17<<20)
	_, _ = rand.Read(large)
	for name, content := range map[string][]byte{"log/1/1": []byte("one"), "log/1/2": {}, "log/10/1": []byte("other"), "base/1/large": large} {
		noError(t, p.Create(ctx, name, bytes.NewReader(content)))
		want(t, p.Create(ctx, name, io.MultiReader(bytes.NewReader(content), strings.NewReader("more"))), place.ErrExists)
		holds(t, p, name, content)
	}
	broken := errors.New("the source breaks")
	for _, size := range []int{10, len(large)} {
		want(t, p.Create(ctx, "base/1/half", io.MultiReader(bytes.NewReader(large[:size]), iotest.ErrReader(broken))), broken)
	}
	lists(t, p, "", "", "base log")
	lists(t, p, "base/1", "", "large")
	lists(t, p, "log", "", "1 10")
	lists(t, p, "log/1", "1", "2")
	noError(t, p.Sweep(ctx, time.Now().Add(time.Hour)))
	for range 2 {
		noError(t, p.Delete(ctx, "log/1/1"))
	}
	for name, exists := range map[string]bool{"log/1/1": false, "log/1/2": true} {
		has, err := p.Has(ctx, name)
		if err != nil || has != exists {
			t.Errorf("Has(%s) is %v, %v", name, has, err)
		}
	}
	oneWriterWins(t, p)
}

func oneWriterWins(t *testing.T, p place.Place) {
	var winners atomic.Int64
	var writers sync.WaitGroup
	for i := range 4 {
		writers.Go(func() {
			content := fmt.Append(nil, "writer ", i)
			if p.Create(t.Context(), "claims/2", bytes.NewReader(content)) == nil {
				winners.Add(1)
			}
		})
	}
	writers.Wait()
	if winners.Load() > 1 {
		t.Errorf("%d writers believe that they have the name", winners.Load())
	}
}

func TestADirectoryIsAPlace(t *testing.T) { conforms(t, place.NewDirectory(t.TempDir())) }

// The race detector sees it if a folder is closed under a read that goes on.
func TestAListingThatIsGivenUpHarmsNoLaterOne(t *testing.T) {
	const files = 300
	root := t.TempDir()
	for i := range files {
		want(t, os.WriteFile(filepath.Join(root, fmt.Sprint(i)), nil, 0o600), nil)
	}
	for i := range 500 {
		ctx, cancel := context.WithTimeout(t.Context(), time.Duration(i)*time.Microsecond)
		_ = place.NewDirectory(root).List(ctx, "", "", func(string) {}) // It may end in time or not.
		cancel()
	}
	found := 0
	want(t, place.NewDirectory(root).List(t.Context(), "", "", func(string) { found++ }), nil)
	if found != files {
		t.Errorf("the listing has %d of %d files", found, files)
	}
}

func TestADirectoryIsNeverMade(t *testing.T) {
	root := filepath.Join(t.TempDir(), "unmounted")
	p := place.NewDirectory(root)
	want(t, p.Create(t.Context(), "log/1/1", strings.NewReader("one")), place.ErrUnusable)
	want(t, p.List(t.Context(), "log", "", nil), place.ErrAbsent)
	_, err := p.Open(t.Context(), "log/1/1")
	want(t, err, place.ErrAbsent)
	_, err = os.Stat(root)
	want(t, err, os.ErrNotExist)
}

func TestABucketOfSeaweedFSIsAPlace(t *testing.T) {
	server := offsitetest.StartS3(t)
	open := func(url string, variable func(string) string) place.Place {
		p, err := place.Open(url, place.Options{Variable: variable, Transport: new(http.Transport)})
		noError(t, err)
		return p
	}
	url := server.MakeBucket("plain", false)
	conforms(t, open(url, server.Variable))

	locked := open(server.MakeBucket("locked", true), server.Variable)
	noError(t, locked.Create(t.Context(), "log/1/1", strings.NewReader("kept")))
	want(t, locked.Delete(t.Context(), "log/1/1"), place.ErrUnusable)
	holds(t, locked, "log/1/1", []byte("kept"))

	for name, test := range bucketBehaviours {
		t.Run(name, func(t *testing.T) { test(t, newTrial(t, server, name)) })
	}

	_, err := open(server.URL("absent"), server.Variable).Open(t.Context(), "log/1/1")
	want(t, err, place.ErrAbsent)
	_, err = open(url, func(string) string { return "hunter2" }).Open(t.Context(), "log/1/2")
	if !errors.Is(err, place.ErrUnusable) || strings.Contains(err.Error(), "hunter2") {
		t.Errorf("wrong credentials give %v", err)
	}
	server.Stop()
	_, err = locked.Open(t.Context(), "log/1/1")
	want(t, err, place.ErrUnusable)
}

func TestAWrongURLIsRefusedWithItsCause(t *testing.T) {
	for url, cause := range map[string]string{
		"/srv/offsite":                     "file:///DIR",
		"file://srv/offsite":               "three slashes",
		"https://example.org/bucket":       "s3://BUCKET",
		"s3://bucket/bank":                 "needs a region",
		"s3://id:hunter2@bucket?region=r":  "must not contain credentials",
		"s3://bucket?region=r&key=hunter2": `parameter "key"`,
		"s3://host:9000/bucket?region=r":   "valid bucket name",
		"s3://bucket?region=r":             "needs AWS_ACCESS_KEY_ID",

		"s3://bucket?region=r&endpoint=http://s3.example.org": "loopback only",
	} {
		_, err := place.Open(url, place.Options{Variable: func(string) string { return "" }})
		if err == nil || !strings.Contains(err.Error(), cause) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s gives %v, want %q", url, err, cause)
		}
	}
}
