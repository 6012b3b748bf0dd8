package probe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	coffer "coffer/http"
	"coffer/store/visible"
)

// Watch asks modules of servers for their health again and again. Each time a majority of
// the cluster confirms what is read, so a time is that of a customer's read from here.
type Watch struct {
	Bases    []string
	Modules  []string      // The servers must have these. Without any, all are asked and may be absent.
	Every    time.Duration // between two rounds
	Terminal bool          // the table is drawn over the last one
	Out      io.Writer
	Notes    io.Writer // is told why Once pauses; may be nil
}

const (
	watchPatience = 5 * time.Second
	remembered    = 100 // latest times of a module
	// lockInterval is the time between two requests without a credential, of which an API allows few.
	lockInterval = 15 * time.Second
	onceRounds   = 10 // without the first one
)

// health is how a module of a server has answered.
type health struct {
	base, module, path string
	isNamed            bool
	everyday           everydayRoute
	lockFault          string // of the everyday route
	cause              string // of no answer, in brackets
	lockAskedAt        time.Time
	isLockAbsent       bool
	state              string          // as the module says, or why it says nothing
	times              []time.Duration // of good answers, the latest last
	isJudged           bool            // further questions only measure times, so a rate limit changes no state
	isLimited          bool            // the state is the refusal of Coffer's own rate limit
	retryAfter         time.Duration   // when that limit ends
}

// healthy also holds for a module that a server does not have, unless the operator has named it.
func (h *health) healthy() bool {
	return h.state == string(Passed) || h.state == string(Absent) && !h.isNamed
}

// isFound reports whether the module's paths have got anything but a 404, from Coffer or from another server.
func (h *health) isFound() bool {
	return h.state != string(Absent) && h.state != unlikeCoffer(http.StatusNotFound)
}

var errUnhealthy = errors.New("not everything is healthy")

// Once prints how all modules stand after a few rounds. The first one that finds fault is
// the last: whoever is silent would be waited for each time.
func (w *Watch) Once(ctx context.Context) error {
	err := known(w.Modules)
	if err != nil {
		return err
	}
	all := w.modules()
	w.round(ctx, all)
	if w.awaitLimits(ctx, all) {
		w.round(ctx, all)
	}
	fault := cmp.Or(w.checkPresent(all), w.checkHealthy(all))
	// An absent module has no times, and each question about it counts towards a rate limit.
	present := slices.DeleteFunc(slices.Clone(all), func(h *health) bool { return h.state == string(Absent) })
	for _, h := range present {
		h.isJudged = true
	}
	for round := 0; round < onceRounds && fault == nil; round++ {
		w.round(ctx, present)
		fault = cmp.Or(w.checkPresent(all), w.checkHealthy(all))
	}
	return cmp.Or(w.table(all), fault)
}

// checkHealthy names each module that is not healthy, and why a server does not answer.
func (w *Watch) checkHealthy(all []*health) error {
	var servers []string
	for _, base := range w.Bases {
		var ill []string
		cause := ""
		for _, h := range all {
			if h.base == base && !h.healthy() {
				ill = append(ill, h.module)
				cause = cmp.Or(cause, h.cause)
			}
		}
		if ill != nil {
			servers = append(servers, strings.Join(ill, ", ")+" of "+base+cause)
		}
	}
	if servers == nil {
		return nil
	}
	return fmt.Errorf("%w: %s", errUnhealthy, strings.Join(servers, "; "))
}

// checkPresent fails for a server that has no module at all, as when its URL leads elsewhere.
func (w *Watch) checkPresent(all []*health) error {
	for _, base := range w.Bases {
		if slices.ContainsFunc(all, func(h *health) bool { return h.base == base && h.isFound() }) {
			continue
		}
		if len(w.Modules) > 0 {
			return fmt.Errorf("%s responds, but serves none of these APIs: check --base and the server's --surfaces", base)
		}
		return fmt.Errorf("%s responds, but serves no API of Coffer: check --base", base)
	}
	return nil
}

// Run prints how all modules stand after each round, until the context ends.
func (w *Watch) Run(ctx context.Context) error {
	err := known(w.Modules)
	if err != nil {
		return err
	}
	ticker := time.NewTicker(w.Every)
	defer ticker.Stop()
	all := w.modules()
	for isFirst := true; ; isFirst = false {
		w.round(ctx, all)
		if ctx.Err() != nil {
			return nil
		}
		if err := w.print(all); err != nil {
			return err
		}
		// Later on, a proxy may answer 404 for a moment, which must not end the watch.
		err := w.checkPresent(all)
		if isFirst && err != nil {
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
		for _, t := range coffer.Trials {
			for _, walk := range t.Walks {
				isNamed := isAmong(w.Modules, &t, &walk)
				if isNamed || len(w.Modules) == 0 {
					all = append(all, &health{base: base, module: walk.Module, path: walk.Health, isNamed: isNamed, everyday: everydayRouteOf(&walk)})
				}
			}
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
	h.isLimited = false
	a := h.get(ctx, h.path, "strong")
	if a.isLimited() {
		h.noteLimit(&a)
		return ""
	}
	if a.err != nil || a.status == http.StatusServiceUnavailable {
		if alone := h.get(ctx, h.path, "stale"); alone.err == nil && alone.status == http.StatusOK {
			h.state = "no majority"
			return h.state
		}
	}
	if a.err != nil {
		h.state = "no answer"
		h.cause = " (" + a.err.Error() + ")"
		return h.state
	}
	h.state = a.health()
	if h.state == string(Passed) || h.state == string(Absent) {
		h.tryLock(ctx)
	}
	if connected && a.status == http.StatusOK { // the first answer had to open the connection
		h.times = append(h.times[max(0, len(h.times)+1-remembered):], a.took)
	}
	return ""
}

// tryLock lets a path of everyday use decide on the state, if its health has found no fault.
func (h *health) tryLock(ctx context.Context) {
	if time.Since(h.lockAskedAt) >= lockInterval {
		a := h.get(ctx, h.everyday.path, "stale")
		if h.state == string(Absent) && a.isLimited() { // Coffer limits the paths of an absent module too.
			h.noteLimit(&a)
			return
		}
		h.lockAskedAt = time.Now()
		h.isLockAbsent = a.isAbsent()
		h.lockFault = h.everyday.fault(&a)
	}
	if h.state != string(Absent) || !h.isLockAbsent {
		h.state = cmp.Or(h.lockFault, string(Passed))
	}
}

func (h *health) get(ctx context.Context, path, level string) answer {
	ctx, cancel := context.WithTimeout(ctx, watchPatience)
	defer cancel()
	return get(ctx, h.base, path, level)
}

// healthFault says what is wrong with the answer to a Walk's Health; it is empty if nothing is.
func (a *answer) healthFault() string {
	if a.err == nil && a.health() == string(Passed) {
		return ""
	}
	if a.err == nil && a.health() == unlikeCoffer(a.status) {
		return a.health()
	}
	return a.fault("status=ok")
}

// health is what an answer says of a module, or the code of a refusal.
func (a *answer) health() string {
	if a.isAbsent() {
		return string(Absent)
	}
	status, hasStatus := member(a.body, "status")
	hasTime := a.has("time") || a.has("timestamp")
	isPing := a.has("data.message") // VaultsPay's contract has no status.
	switch {
	case a.status == http.StatusOK && hasStatus && hasTime:
		return status
	case a.status == http.StatusOK && isPing:
		return string(Passed)
	case a.status == http.StatusOK, a.status == http.StatusNotFound:
		return unlikeCoffer(a.status)
	}
	for _, name := range []string{"error.code", "error", "message", "code"} {
		text, said := member(a.body, name)
		soundsHealthy := text == string(Passed) || text == string(Absent)
		if said && !soundsHealthy {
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
