package oidctest

import (
	"bufio"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// certifiedVersion is that of testdata/package.json, and names the folder that .ci/install fills.
const certifiedVersion = "9.17.0"

//go:embed testdata/provider.mjs
var script string

// Certified is npm's oidc-provider in a process of its own. Its host is localhost, which for a
// browser is another site than 127.0.0.1. Its sign-in page asks for a "User": dana is in the
// groups treasury and escrow and has shown a second factor, and anybody else is in no group.
type Certified struct {
	// Issuer is its identifier and its address. People sign out at /session/end below it.
	Issuer string

	t   *testing.T
	in  io.Writer
	out *bufio.Scanner
}

// StartCertified runs the provider until the test ends. It is unavailable until Register.
// The test is skipped unless `make provider` has installed it.
func StartCertified(t *testing.T) *Certified {
	t.Helper()
	cache, cacheErr := os.UserCacheDir()
	home := filepath.Join(cache, "coffer", "oidc-provider-"+certifiedVersion)
	_, homeErr := os.Stat(filepath.Join(home, "installed"))
	node, nodeErr := exec.LookPath("node")
	if errors.Join(cacheErr, homeErr, nodeErr) != nil {
		t.Skip("there is no oidc-provider: make provider installs it, with Node.js and npm")
	}
	process := exec.Command(node, "--input-type=module", "--eval", script)
	process.Dir, process.Stderr = home, t.Output()
	process.Env = []string{"CLIENT_ID=" + ClientID, "CLIENT_SECRET=" + ClientSecret}
	in, inErr := process.StdinPipe()
	out, outErr := process.StdoutPipe()
	if err := errors.Join(inErr, outErr, process.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := errors.Join(in.Close(), process.Wait()); err != nil {
			t.Errorf("oidc-provider: %v", err)
		}
	})
	c := &Certified{t: t, in: in, out: bufio.NewScanner(out)}
	c.Issuer = c.line()
	return c
}

// Register makes a node the provider's client, and returns when the provider serves.
func (c *Certified) Register(nodeURL string) {
	c.t.Helper()
	if _, err := fmt.Fprintln(c.in, nodeURL+CallbackPath, nodeURL+LogoutPath); err != nil {
		c.t.Fatal(err)
	}
	c.line()
}

func (c *Certified) line() string {
	c.t.Helper()
	if !c.out.Scan() {
		c.t.Fatal("oidc-provider has ended")
	}
	return c.out.Text()
}
