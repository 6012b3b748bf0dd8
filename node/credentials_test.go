package node

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"coffer/cluster"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/pki"
)

// credentialed makes the directory of a node that may have peers.
func credentialed(t *testing.T) *datadir.DataDir {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "data")
	id, err := Init(InitFlags{DataDir: dir})
	if err != nil {
		t.Fatal(err)
	}
	return &datadir.DataDir{Path: dir, Identity: id}
}

// shown is the node's certificate, which must hold.
func shown(d *datadir.DataDir, t *testing.T) *cluster.Credentials {
	t.Helper()
	f, err := pki.ReadCredentials(d)
	if err != nil {
		t.Fatal(err)
	}
	c, err := f.Credentials(time.Now())
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// A crash between any two steps of a renewal leaves a node that starts, and that
// can be renewed again.
func TestARenewalMayEndBehindAnyStep(t *testing.T) {
	t.Parallel()
	for ends := range 5 {
		d := credentialed(t)
		authority, err := pki.ReadAuthority(d)
		if err != nil {
			t.Fatal(err)
		}
		before, err := pki.ReadSecret(d, pki.AuthorityFile)
		if err != nil {
			t.Fatal(err)
		}
		for again := range 5 { // the next one may be interrupted, too
			f := pki.CredentialFiles{Authority: before}
			if err := f.Issue(authority, d.Identity.NodeID, time.Now()); err != nil {
				t.Fatal(err)
			}
			steps := pki.Renewal(d, f)
			for i, step := range steps[:min(ends, len(steps))] {
				if err := step(); err != nil {
					t.Fatalf("step %d: %v", i, err)
				}
				shown(d, t)
			}
			for i, step := range steps[:min(again, len(steps))] {
				if err := step(); err != nil {
					t.Fatalf("step %d behind %d: %v", i, ends, err)
				}
				shown(d, t)
			}
			if _, err := pki.Renew(d.Path); err != nil {
				t.Fatalf("a renewal behind %d and %d steps: %v", ends, again, err)
			}
			shown(d, t)
			if d.Has(pki.SecretFile(pki.NextKeyFile)) {
				t.Errorf("behind %d and %d steps, a renewal leaves a key behind", ends, again)
			}
		}
		after, err := pki.ReadSecret(d, pki.AuthorityFile)
		if err != nil || string(after) != string(before) {
			t.Errorf("a renewal changed the authority: %v", err)
		}
	}
}

func TestANodeWithoutTheAuthoritysKeyStartsAndSignsNothing(t *testing.T) {
	d := credentialed(t)
	if err := os.Remove(d.File(pki.SecretFile(pki.AuthorityKeyFile))); err != nil {
		t.Fatal(err)
	}
	shown(d, t)
	var no *exit.RefusedError
	if _, err := pki.Renew(d.Path); !errors.As(err, &no) {
		t.Errorf("a renewal without the key: %v", err)
	}
}

// The authority changes in three steps; in between a node trusts both, and no
// step can be taken too early.
func TestAnAuthorityIsReplacedStepByStep(t *testing.T) {
	d := credentialed(t)
	file := filepath.Join(t.TempDir(), "next")
	refusal := func(what string, err error) {
		t.Helper()
		var no *exit.RefusedError
		if !errors.As(err, &no) {
			t.Errorf("%s: %v", what, err)
		}
		shown(d, t)
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		shown(d, t)
	}
	old, err := pki.Trusted(d)
	must(err)
	must(pki.MakeAuthority(d.Path, file))
	refusal("to make it where one is", pki.MakeAuthority(d.Path, file))
	refusal("to drop the only one", pki.DropAuthority(d.Path))
	refusal("to keep the only one", pki.KeepAuthority(d.Path))
	_, err = pki.UseAuthority(d.Path, file, false)
	refusal("to use what is not trusted", err)

	must(pki.TrustAuthority(d.Path, file))
	must(pki.TrustAuthority(d.Path, file)) // again changes nothing
	refusal("to drop what is in use", pki.DropAuthority(d.Path))
	other := filepath.Join(t.TempDir(), "other")
	must(pki.MakeAuthority(d.Path, other))
	refusal("a third one", pki.TrustAuthority(d.Path, other))
	must(pki.KeepAuthority(d.Path))
	if now, err := pki.Trusted(d); err != nil || len(now) != 1 || string(now[0]) != string(old[0]) {
		t.Errorf("behind a change that was given up, %d are trusted: %v", len(now), err)
	}

	must(pki.TrustAuthority(d.Path, file))
	_, err = pki.UseAuthority(d.Path, file, false)
	must(err)
	refusal("to give up a change that is made", pki.KeepAuthority(d.Path))
	must(pki.DropAuthority(d.Path))
	now, err := pki.Trusted(d)
	must(err)
	if len(now) != 1 || string(now[0]) == string(old[0]) || !shown(d, t).SignedBy(now[0]) {
		t.Errorf("%d authorities are trusted in the end", len(now))
	}
	_, err = pki.Renew(d.Path) // the key belongs to the new one
	must(err)
	if !shown(d, t).SignedBy(now[0]) {
		t.Error("a renewal goes back to the old authority")
	}
}

func TestTheAuthorityOfAnotherClusterIsRefused(t *testing.T) {
	d, other := credentialed(t), credentialed(t)
	file := filepath.Join(t.TempDir(), "next")
	if err := pki.MakeAuthority(other.Path, file); err != nil {
		t.Fatal(err)
	}
	for name, path := range map[string]string{
		"another cluster's": file,
		"a certificate":     d.File(pki.SecretFile(pki.CertificateFile)),
		"a key alone":       d.File(pki.SecretFile(pki.AuthorityKeyFile)),
		"a backup":          d.File(datadir.IdentityFile),
	} {
		var no *exit.RefusedError
		if err := pki.TrustAuthority(d.Path, path); !errors.As(err, &no) {
			t.Errorf("%s: %v", name, err)
		}
	}
	shown(d, t)
}
