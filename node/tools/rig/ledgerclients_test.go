//go:build linux

package rig

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net/url"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	ledger "coffer/http/ledger/client"
)

// TestT26ClientsCountEachCallOnce installs each client in an empty project, and lets all of them move money
// on three nodes while the leader is killed again and again.
func TestT26ClientsCountEachCallOnce(t *testing.T) {
	t.Parallel()
	var builders []*builder
	for _, l := range languages {
		if !newProject(t).has(t, l.tool) {
			t.Logf("there is no %s, so the client for %s is not tried: .ci/install installs it", l.tool, l.Name)
			continue
		}
		builders = append(builders, &builder{Language: l, project: installProgram(t, l, "coffer"), ended: make(chan struct{})})
	}
	c := New(t)
	hook := catchWebhook(t, c)
	for _, b := range builders {
		b.start(t, c, hook)
	}
	kills := rounds(2, 100)
	for range kills {
		awaitBookings(t, builders)
		leader := c.Leader()
		leader.Kill()
		awaitBookings(t, builders)
		leader.Start()
	}
	for _, b := range builders {
		b.finish(t)
		t.Logf("%s: %d transactions, %d leaders killed", b.Name, len(b.told), kills)
	}
}

// builder is a program that uses one of the clients, with a ledger of its own.
type builder struct {
	Language
	project *Project

	books    *ledger.Client
	process  *exec.Cmd
	input    io.Closer
	messages strings.Builder
	ended    chan struct{}
	mu       sync.Mutex
	told     []string // ids of transactions
}

// createLedger returns its key, and a client on all nodes.
func createLedger(t *testing.T, c *Cluster, name string) (key string, urls []string, books *ledger.Client) {
	t.Helper()
	said := mustRun(t, "ledger", "create", name, "--data-dir", c.Leader().Dir)
	key = regexp.MustCompile(`(?m)^ck_\S+`).FindString(said) // Standard error has a note about it.
	for _, n := range append([]*Node{c.Leader()}, c.Others(c.Leader())...) {
		urls = append(urls, "http://"+n.HTTP)
	}
	books, err := ledger.New(ledger.Config{URLs: urls, Key: key})
	if err != nil {
		t.Fatal(err)
	}
	return key, urls, books
}

// catchWebhook returns a webhook of the cluster with its secret, as JSON.
func catchWebhook(t *testing.T, c *Cluster) string {
	address, next := receiveWebhooks(t)
	_, _, books := createLedger(t, c, "hooks")
	added, err := books.AddWebhook(t.Context(), address)
	if err == nil {
		_, err = books.OpenAccount(t.Context(), ledger.NewAccount{Name: "a", Type: "asset", Currency: "EUR", Metadata: map[string]string{"name": "Zoë"}})
	}
	if err != nil {
		t.Fatal(err)
	}
	hook := next()
	hook.Secret = added.Secret
	encoded, _ := json.Marshal(hook) // Texts cannot fail.
	return string(encoded)
}

func (b *builder) start(t *testing.T, c *Cluster, hook string) {
	key, urls, books := createLedger(t, c, b.Name)
	b.books = books
	b.process = b.project.Command(t, "exec "+b.Run)
	b.process.Env = append(b.process.Env, "KEY="+key, "URLS="+strings.Join(urls, " "), "WEBHOOK="+hook, "CLOSED_URL=http://"+c.address(9))
	b.process.Stderr = &b.messages
	input, errInput := b.process.StdinPipe()
	output, errOutput := b.process.StdoutPipe()
	if err := b.process.Start(); err != nil || errInput != nil || errOutput != nil {
		t.Fatal(err, errInput, errOutput)
	}
	b.input = input
	go func() {
		defer close(b.ended)
		for lines := bufio.NewScanner(output); lines.Scan(); {
			b.mu.Lock()
			b.told = append(b.told, lines.Text())
			b.mu.Unlock()
		}
	}()
}

func (b *builder) count() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.told)
}

// awaitBookings waits until each program has been told of more transactions than it can have under way.
func awaitBookings(t *testing.T, builders []*builder) {
	t.Helper()
	for _, b := range builders {
		goal := b.count() + 50
		Eventually(t, b.Name+" books transactions", func() bool {
			select {
			case <-b.ended:
				t.Fatalf("%s has ended: %v\n%s", b.Name, b.process.Wait(), &b.messages)
			default:
			}
			return b.count() >= goal
		})
	}
}

// finish wants the ledger to hold exactly the transactions that the program was told of, and no open hold.
func (b *builder) finish(t *testing.T) {
	_ = b.input.Close() // The program's end shows whether it has noticed.
	<-b.ended
	if err := b.process.Wait(); err != nil {
		t.Fatalf("%s: %v\n%s", b.Name, err, &b.messages)
	}
	var listed []string
	for booked, err := range b.books.Transactions(t.Context(), url.Values{"limit": {"1000"}}) {
		if err != nil {
			t.Fatal(err)
		}
		listed = append(listed, booked.ID)
	}
	slices.Sort(listed)
	slices.Sort(b.told)
	if !slices.Equal(listed, b.told) {
		t.Errorf("%s was told of %d transactions, and the ledger has %d others", b.Name, len(b.told), len(listed))
	}
	if ann, err := b.books.Account(t.Context(), "ann"); err != nil || ann.Held != 0 {
		t.Errorf("%s has captured each of its holds, and %d are still held (%v)", b.Name, ann.Held, err)
	}
}

func TestMetadataThatIsMergedOnAllNodesAtOnceLosesNoPair(t *testing.T) {
	t.Parallel()
	key, urls, books := createLedger(t, New(t), "shop")
	openAccounts(t, books, map[string]string{"ann": "liability"})
	var callers sync.WaitGroup
	for i := range 30 {
		callers.Go(func() {
			one, err := ledger.New(ledger.Config{URLs: []string{urls[i%len(urls)]}, Key: key})
			if err == nil {
				err = one.Do(t.Context(), "PATCH", "/accounts/ann/metadata", map[string]string{fmt.Sprint("pair", i): "x"}, nil)
			}
			if err != nil {
				t.Error(err)
			}
		})
	}
	callers.Wait()
	if ann, err := books.Account(t.Context(), "ann"); err != nil || len(ann.Metadata) != 30 {
		t.Errorf("ann has %v, %v", ann.Metadata, err)
	}
}
