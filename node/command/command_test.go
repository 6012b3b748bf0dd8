package command

import (
	"testing"

	"coffer/node/exit"
)

func TestNodesThatAreMeantToLastNeedLinux(t *testing.T) {
	for _, c := range []struct {
		system, command string
		code            int
	}{
		{"linux", "serve", exit.ExitOK},
		{"darwin", "serve", exit.ExitUsage},
		{"windows", "join", exit.ExitUsage},
		{"windows", "dev", exit.ExitOK},
		{"darwin", "backup create <file>", exit.ExitOK},
	} {
		if got := exit.CodeOf(checkSystem(c.system, c.command)); got != c.code {
			t.Errorf("coffer %s on %s ends with code %d, want %d", c.command, c.system, got, c.code)
		}
	}
}
