//go:build linux

package rig

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/bank/banklink/linktest"
)

const (
	shopIBAN  = "DE89370400440532013000"
	otherIBAN = "DE02120300000000202051"

	linkSilence = 3 * time.Second
)

// shop is a ledger with one customer, its link, and the bank at the other end. Only the test's goroutine moves the bank.
type shop struct {
	t      *testing.T
	c      *Cluster
	load   *Load // keeps the figures
	client *client
	random *rand.Rand
	round  string

	absent  *Node          // is paused or cut off
	running sync.WaitGroup // runs of the link beside the test

	bank          double.Gateway
	points        *breakpoints
	sshd          *linktest.Server // nil if the link uses a directory
	gpg           *linktest.GPG
	hasSmallDisks bool

	key       string
	reference string // of the customer, for deposits
	payouts   []*ordered
	delivered []double.File
}

// newShop starts the nodes of a cluster with the variables of a link.
func newShop(t *testing.T, c *Cluster, l *Load, random *rand.Rand, secured bool) *shop {
	s := &shop{t: t, c: c, load: l, client: newClient(5 * time.Second), random: random, round: "the first deposit"}
	s.bank = double.Gateway{Bank: double.New(shopIBAN, "EUR", time.Now().UTC()), In: s.path("bank/in"), Out: s.path("out")}
	s.points = newBreakpoints(t, s.path("steps"))
	for _, name := range []string{"bank", "out", "link"} {
		check(t, os.Mkdir(s.path(name), 0o700))
	}
	s.hasSmallDisks = atLength && mountSmallDisk(t, s.path("bank")) && mountSmallDisk(t, s.path("link"))
	check(t, os.Mkdir(s.bank.In, 0o700))
	variables := []string{"COFFER_LINK_DIR=" + s.path("link"), "COFFER_TEST_LINK_STEPS=" + s.path("steps")}
	if secured {
		variables = append(variables, s.secure()...)
	}
	c.setEnv(variables...)
	c.begin()
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("seed %d, %s, in the round: %s", l.Seed, s.way(), s.round)
		}
	})
	s.openLedger()
	s.setLink()
	s.mustCommand("link", "start")
	s.deposit(100_000_000)
	s.settle()
	return s
}

func (s *shop) path(name string) string { return filepath.Join(s.c.dir, name) }

func (s *shop) way() string {
	if s.sshd == nil {
		return "in a directory"
	}
	return "behind OpenSSH and gpg"
}

// secure puts the bank behind OpenSSH and gpg, and returns the secrets of the nodes.
func (s *shop) secure() []string {
	s.sshd = linktest.StartServer(s.t)
	s.gpg = linktest.NewGPG(s.t)
	for _, name := range []string{"bank", "shop", "stranger"} {
		s.gpg.Generate(name+"@example.org", linktest.Ed25519)
	}
	s.bank.Open = func(file []byte) ([]byte, error) { return s.gpg.Open(file, "shop@") }
	s.bank.Seal = func(file []byte) ([]byte, error) { return s.gpg.Seal(file, "bank@", "shop@") }
	check(s.t, os.WriteFile(s.path("bank.asc"), s.gpg.Public("bank@"), 0o600))
	return []string{"COFFER_LINK_SSH_KEY=" + string(s.sshd.ClientKey), "COFFER_LINK_PGP_KEY=" + string(s.gpg.Private("shop@"))}
}

func (s *shop) setLink(flags ...string) {
	s.mustCommand(slices.Concat([]string{"link", "set", "--every", "1s", "--silence", linkSilence.String()}, s.linkFlags(), flags)...)
}

func (s *shop) linkFlags() []string {
	if s.sshd == nil {
		return []string{"--send", "file://" + s.bank.In, "--fetch", "file://" + s.bank.Out, "--trust", "channel"}
	}
	return []string{
		"--send", s.sshd.Address(s.bank.In), "--fetch", s.sshd.Address(s.bank.Out), "--trust", "signature",
		"--host-key", linktest.PublicKey(s.t, s.sshd.HostKey), "--pgp", s.path("bank.asc"),
	}
}

func (s *shop) openLedger() {
	dir := s.c.Leader().Dir
	mustRun(s.t, "ledger", "create", "shop", "--data-dir", dir)
	created := mustRun(s.t, "ledger", "key", "create", "shop", "--scope=read", "--scope=write", "--scope=bank", "--scope=payout", "--json", "--data-dir", dir)
	var answer struct{ Key, Reference string }
	check(s.t, json.Unmarshal([]byte(created), &answer))
	s.key = answer.Key
	s.call("POST", "/accounts", `{"name":"bank","type":"asset","currency":"EUR"}`, &struct{}{})
	s.call("POST", "/accounts", `{"name":"customers:ann","type":"liability","currency":"EUR"}`, &struct{}{})
	s.mustCommand("bind", "--bank", "Example Ltd;"+shopIBAN+";COBADEFFXXX", "--account", "bank", "--safeguard", "customers:", "--daily-limit", "EUR:100000000")
	s.call("POST", "/accounts/customers:ann/bank-reference", "{}", &answer)
	s.reference = answer.Reference
}

// deposit pays in at least an amount. No two are equal, so that none waits as a possible repeat.
func (s *shop) deposit(amount int64) {
	s.bank.Book(double.Movement{Amount: amount + int64(s.bank.Count), Payer: "Ann Example", Text: fmt.Sprint("Top-up ", s.reference)})
}
