package pagetest

import (
	"log/slog"
	"strings"
	"sync"
	"testing"
)

// Log holds the lines that a node has logged. It is safe for concurrent use.
type Log struct {
	mu    sync.Mutex
	lines strings.Builder
}

// OpenLogged is Open for a test that reads the node's log.
func OpenLogged(t *testing.T, variables ...string) (*Bank, *Log) {
	t.Helper()
	log := &Log{}
	c := configure(t, nil, variables)
	c.Logger = slog.New(slog.NewTextHandler(log, nil))
	return start(t, c), log
}

// Write implements io.Writer.
func (l *Log) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.lines.Write(line)
}

// Take returns the lines since its last call.
func (l *Log) Take() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	defer l.lines.Reset()
	return l.lines.String()
}
