package dev

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"strings"

	"coffer/node/datadir"
	"coffer/store"
	"coffer/store/osfile"
)

// TryHost is the running node for which Try prepares credentials.
type TryHost struct {
	URL     string
	DataDir string
	API     http.Handler // the public one
	Latest  func() *store.View
	Secret  func(variable string) string // as the operator has set it, or as development has generated it
}

// starter describes how a developer begins with one API.
type starter struct {
	name  string
	about string // what the credentials belong to
	// given returns the values that come from the node's configuration. They are read at each start, and never saved. It may be nil.
	given func(TryHost) map[string]string
	// create makes the users, keys and accounts. It runs once for a data directory.
	create func(*trial) error
	// signIn gets a new token at each start. It has no path if the API's credentials do not expire.
	signIn tryCall
	shown  []string // the names of the values that are printed
	first  tryCall  // a read, so that it can be repeated
}

// TryNames returns the names of the APIs that Try knows.
func TryNames() (names []string) {
	for _, s := range starters() {
		names = append(names, s.name)
	}
	return names
}

// Try returns a screen with credentials and a first call for one API. The whole screen can be pasted into a shell.
// It reuses what an earlier start has created, unless the API no longer accepts that.
func Try(ctx context.Context, h TryHost, name string) (string, error) {
	for _, s := range starters() {
		if s.name == name {
			t := &trial{ctx: ctx, host: h, starter: s}
			return t.run()
		}
	}
	return "", fmt.Errorf("no API is called %q", name)
}

// trial is one run of a starter.
type trial struct {
	starter
	ctx    context.Context
	host   TryHost
	values map[string]string // credentials and ids, by the names of their shell variables
}

func (t *trial) run() (string, error) {
	saved, err := t.load()
	if err != nil {
		return "", err
	}
	if saved != nil {
		t.begin(saved)
		screen, err := t.screen()
		if !isGone(err) {
			return screen, err
		}
	}
	// The tag makes e-mail addresses and document numbers unique, so that nothing collides with an earlier or an interrupted run.
	t.begin(map[string]string{"TAG": strings.ToLower(rand.Text()[:8])})
	if err := t.create(t); err != nil {
		return "", err
	}
	if err := t.save(); err != nil {
		return "", err
	}
	return t.screen()
}

func (t *trial) begin(values map[string]string) {
	t.values = values
	maps.Copy(t.values, t.configured())
}

func (t *trial) configured() map[string]string {
	if t.given == nil {
		return nil
	}
	return t.given(t.host)
}

func (t *trial) file() string {
	return filepath.Join(t.host.DataDir, datadir.SecretsDir, "try-"+t.name+".json")
}

// load returns nil if no start has saved values for this API.
func (t *trial) load() (values map[string]string, err error) {
	content, err := os.ReadFile(t.file())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(content, &values); err != nil {
		return nil, fmt.Errorf("%s is damaged, so remove it to get new credentials: %w", t.file(), err)
	}
	return values, nil
}

func (t *trial) save() error {
	values := maps.Clone(t.values)
	for name := range t.configured() {
		delete(values, name)
	}
	content, err := json.Marshal(values)
	if err != nil {
		return err
	}
	if err := datadir.MakeDir(filepath.Dir(t.file())); err != nil {
		return err
	}
	return osfile.WriteDurably(t.file(), content)
}

// screen signs in and makes the first call, so that it prints only what has just worked.
func (t *trial) screen() (string, error) {
	signsIn := t.signIn.Path != ""
	if signsIn {
		if err := t.walk(t.signIn); err != nil {
			return "", err
		}
	}
	if err := t.walk(t.first); err != nil {
		return "", err
	}
	var text strings.Builder
	fmt.Fprintf(&text, "\n# Coffer is running at %s, and describes every route at /docs. Ctrl-C stops it.\n", t.host.URL)
	fmt.Fprintf(&text, "# %s\n# Paste the following lines into another shell.\nURL=%s\n", t.about, shellWord(t.host.URL))
	for _, name := range t.shown {
		fmt.Fprintf(&text, "%s=%s\n", name, shellWord(t.values[name]))
	}
	fmt.Fprintf(&text, "\n# %s\n%s\n", t.first.Say, t.curl(t.first))
	if signsIn {
		fmt.Fprintf(&text, "\n# %s\n%s\n", t.signIn.Say, t.curl(t.signIn))
	}
	return text.String(), nil
}
