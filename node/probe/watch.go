package probe

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"sync"
	"time"

	"coffer/http/api"
	"coffer/store/visible"
)

// Watch asks modules of servers for their health again and again. Each time a majority of
// the cluster confirms what is read, so a time is that of a customer's read from here.
type Watch struct {
	Bases    []string
	Every    time.Duration // between two rounds
	Terminal bool          // the table is drawn over the last one
	Out      io.Writer
}

const (
	watchPatience = 5 * time.Second
	remembered    = 100 // latest times of a module
	onceRounds    = 10  // without the first one
)

// health is how a module of a server has answered.
type health struct {
	base, module, path string
	state              string          // as the module says, or why it says nothing
	times              []time.Duration // of good answers, the latest last
}

// healthy also holds for a module that a server does not have.
func (h *health) healthy() bool { return h.state == string(Passed) || h.state == string(Absent) }

var errUnhealthy = errors.New("not everything is healthy")

// Once prints how all modules stand after a few rounds. The first one that finds fault is
// the last: whoever is silent would be waited for each time.
func (w *Watch) Once(ctx context.Context) error {
	all, ill := w.modules(), -1
	for range onceRounds + 1 {
		w.round(ctx, all)
		if ill = slices.IndexFunc(all, func(h *health) bool { return !h.healthy() }); ill >= 0 {
			break
		}
	}
	if err := w.table(all); err != nil || ill < 0 {
		return err
	}
	return fmt.Errorf("%w: %s of %s", errUnhealthy, all[ill].module, all[ill].base)
}

// Run prints how all modules stand after each round, until the context ends.
func (w *Watch) Run(ctx context.Context) error {
	ticker := time.NewTicker(w.Every)
	defer ticker.Stop()
	for all := w.modules(); ; {
		w.round(ctx, all)
		if ctx.Err() != nil {
			return nil
		}
		if err := w.print(all); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C:
		}
	}
}

func (w *Watch) modules() (all []*health) {
	for _, base := range w.Bases {
		for _, walk := range walks() {
			all = append(all, &health{base: base, module: walk.Module, path: walk.Health})
		}
	}
	return all
}

// round asks all servers at once, and each of them one question after the other: its
// modules should not wait for each other.
func (w *Watch) round(ctx context.Context, all []*health) {
	var asking sync.WaitGroup
	for _, base := range w.Bases {
		asking.Go(func() {
			silent := ""
			for _, h := range all {
				if h.base != base {
					continue
				}
				if silent == "" {
					silent = h.ask(ctx)
				} else {
					h.state = silent
				}
			}
		})
	}
	asking.Wait()
}

// ask puts one question. What it returns is why the server need not be asked more.
func (h *health) ask(ctx context.Context) (silent string) {
	connected := h.state != ""
	a := h.get(ctx, "strong")
	if a.err != nil || a.status == http.StatusServiceUnavailable {
		if alone := h.get(ctx, "stale"); alone.err == nil && alone.status == http.StatusOK {
			h.state = "no majority"
			return h.state
		}
	}
	if a.err != nil {
		h.state = "no answer"
		return h.state
	}
	h.state = a.health()
	if connected && a.status == http.StatusOK { // the first answer had to open the connection
		h.times = append(h.times[max(0, len(h.times)+1-remembered):], a.took)
	}
	return ""
}

// get reads the health of a module at a level of consistency.
func (h *health) get(ctx context.Context, level string) answer {
	ctx, cancel := context.WithTimeout(ctx, watchPatience)
	defer cancel()
	request, err := api.Step{Method: http.MethodGet, Path: h.path}.Request(ctx, h.base, "")
	if err != nil {
		return answer{err: err}
	}
	request.Header.Set("Coffer-Consistency", level)
	return send(request)
}

// health is what an answer says of a module, or the code of a refusal.
func (a *answer) health() string {
	if a.status == http.StatusNotFound {
		return string(Absent)
	}
	for _, name := range []string{"status", "error"} {
		if text, said := member(a.body, name); said {
			return text
		}
	}
	return fmt.Sprintf("answered %d", a.status)
}

// print shows a table on a terminal, and a line for each module anywhere else.
func (w *Watch) print(all []*health) error {
	if w.Terminal {
		fmt.Fprint(w.Out, "\033[H\033[2J")
		return w.table(all)
	}
	now := time.Now().UTC().Format(time.RFC3339)
	for _, h := range all {
		if _, err := visible.Fprintf(w.Out, "%s %s %s %q p50=%s p95=%s\n", now, h.base, h.module, h.state, h.quantile(50), h.quantile(95)); err != nil {
			return err
		}
	}
	return nil
}

func (w *Watch) table(all []*health) error {
	table := visible.NewTable(w.Out)
	table.Row("SERVER", "MODULE", "HEALTH", "P50", "P95", "ANSWERS")
	for _, h := range all {
		table.Printf("%s\t%s\t%s\t%s\t%s\t%d\n", h.base, h.module, h.state, h.quantile(50), h.quantile(95), len(h.times))
	}
	return table.Flush()
}

// quantile is the time that so many percent of the answers did not exceed.
func (h *health) quantile(percent int) string {
	if len(h.times) == 0 {
		return "-"
	}
	sorted := slices.Sorted(slices.Values(h.times))
	return sorted[(len(sorted)*percent+99)/100-1].Round(10 * time.Microsecond).String()
}
