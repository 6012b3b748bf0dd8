package dev

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync/atomic"

	"coffer/http/api"
	"coffer/http/api/clock"
	"coffer/store/visible"
)

// routeWidth is the width of the brief tour's column of methods and paths.
const routeWidth = 52

// generatedID matches an id in a path, such as that of a hold.
var generatedID = regexp.MustCompile(`/[a-z]+_[0-9a-zA-Z]{16,}`)

// routeOf returns the method and the path of a step, without the query and with a placeholder for an id.
func routeOf(s api.Step) string {
	path, _, _ := strings.Cut(s.Path, "?")
	return fmt.Sprintf("%-4s %s", s.Method, generatedID.ReplaceAllString(path, "/{id}"))
}

// BriefTour makes the calls of Tour, but prints only the method, the path and the comment of each. It ends with the ledger's key, the link to the console and a call to paste.
func BriefTour(ctx context.Context, h Host, consoleLink string, out io.Writer) error {
	t := &tour{ctx: ctx, now: clock.Of(h.Node), url: h.URL, out: io.Discard, brief: out, kept: map[string]string{}}
	err := t.visitAll(h)
	if err != nil {
		return err
	}
	end := "\n# The node is up at " + h.URL + " and describes its API at /docs. Ctrl-C stops it, and a restart keeps everything.\n"
	key := t.kept[api.LedgerKeyName]
	if key != "" {
		end += api.LedgerKeyName + "=" + key + "\n"
	}
	end += "# The console: " + consoleLink + "\n"
	if key != "" {
		end += ledgerStep("", http.MethodGet+" /accounts/customers:ann", "").Curl(h.URL, " ") + "\n"
	}
	_, err = visible.WriteLines(out, end)
	return err
}

// Muted drops what is written to it until Unmute is called. Any goroutine may use it.
type Muted struct {
	Out       io.Writer
	isUnmuted atomic.Bool
}

// Unmute lets all that follows pass.
func (m *Muted) Unmute() { m.isUnmuted.Store(true) }

// Write passes a text on, or drops it.
func (m *Muted) Write(text []byte) (int, error) {
	if m.isUnmuted.Load() {
		return m.Out.Write(text)
	}
	return len(text), nil
}
