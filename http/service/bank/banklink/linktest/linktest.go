// Package linktest gives tests the programs that a bank runs: OpenSSH's server and gpg. Each has its own
// configuration and keys, and ends with the test. The package shares no code with the link that it judges.
package linktest

import (
	"os"
	"os/exec"
	"testing"
)

// program returns the path of a program. Without it a test is skipped, and a long run of faults fails.
func program(t testing.TB, name string) string {
	t.Helper()
	path, err := exec.LookPath(name)
	if err != nil {
		path, err = exec.LookPath("/usr/sbin/" + name)
	}
	if err != nil && os.Getenv("FAULTS") == "" {
		t.Skip("needs " + name)
	}
	check(t, err)
	return path
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
