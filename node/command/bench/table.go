package bench

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"
)

// report is everything that one run of `coffer bench` has found.
type report struct {
	Started  time.Time `json:"started"`
	Machine  machine   `json:"machine"`
	Settings []setting `json:"settings"`
	Rows     []row     `json:"rows"`
	Peer     *peer     `json:"peer,omitempty"`
}

type setting struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// row is one figure beside its target.
type row struct {
	ID           string        `json:"id"`
	Subject      string        `json:"subject"`
	Figure       float64       `json:"figure"`
	Unit         string        `json:"unit"`
	Target       string        `json:"target"`
	Verdict      verdict       `json:"verdict"`
	Notes        []string      `json:"notes,omitempty"`
	Measurements []measurement `json:"measurements,omitempty"`
}

// verdict says what a figure means for its target.
type verdict string

const (
	reached      verdict = "reached"
	missed       verdict = "missed"
	onlyMeasured verdict = "measured" // under other conditions than the target names
	skipped      verdict = "skipped"
	failed       verdict = "failed"
)

// inBytes is the unit of memory.
const inBytes = "bytes"

// write prints the report as JSON, or as tables for people.
func (r *report) write(out io.Writer, asJSON bool) error {
	if asJSON {
		encoder := json.NewEncoder(out)
		encoder.SetIndent("", "  ")
		return encoder.Encode(r)
	}
	var text strings.Builder
	for _, cells := range []string{r.head(), r.figures()} {
		table := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
		_, _ = io.WriteString(table, cells) // a builder takes everything
		_ = table.Flush()
	}
	for line := range strings.Lines(text.String() + r.notes()) {
		if _, err := fmt.Fprintln(out, strings.TrimRight(line, " \n")); err != nil {
			return err
		}
	}
	return nil
}

func (r *report) head() string {
	var cells strings.Builder
	m := r.Machine
	fmt.Fprintf(&cells, "MACHINE\t%s\ncpu\t%s, %d cores\n", r.Started.Format(time.RFC3339), m.CPU, m.Cores)
	fmt.Fprintf(&cells, "memory\t%s\nsystem\t%s, %s\n", binarySize(float64(m.MemoryBytes)), m.System, m.Go)
	fmt.Fprintf(&cells, "disk\t%s on %s (%s)\n", m.Filesystem.Type, m.Filesystem.Device, m.Directory)
	fmt.Fprintf(&cells, "before\t%s\nafter\t%s\n\nSETTINGS\t\n", m.PulseBefore, m.PulseAfter)
	for _, s := range r.Settings {
		fmt.Fprintf(&cells, "%s\t%s\n", s.Name, s.Value)
	}
	return cells.String()
}

func (r *report) figures() string {
	var cells strings.Builder
	cells.WriteString("\nID\tWHAT\tFIGURE\tTARGET\tVERDICT\tP50 MS\tP99 MS\tMEMORY\n")
	for _, row := range r.Rows {
		cells.WriteString(strings.Join(row.cells(), "\t") + "\n")
	}
	if r.Peer != nil {
		for _, run := range r.Peer.Runs {
			fmt.Fprintf(&cells, "peer\t%s, same job, clients: %d\t%s/s\t\t\t%.2f\t%.2f\t\n",
				r.Peer.Name, run.Clients, whole(run.PerSecond), run.Latency.P50Millis, run.Latency.P99Millis)
		}
	}
	return cells.String()
}

func (r row) cells() []string {
	shown, p50, p99, memory := withUnit(r.Figure, r.Unit), "", "", ""
	switch {
	case r.Verdict == skipped || r.Verdict == failed:
		shown = "-"
	case r.Unit == "s":
		shown = fmt.Sprintf("%.3f s", r.Figure)
	}
	if len(r.Measurements) == 1 || r.Unit == "ms" && len(r.Measurements) > 0 {
		m := r.Measurements[0]
		p50, p99 = fmt.Sprintf("%.2f", m.Latency.P50Millis), fmt.Sprintf("%.2f", m.Latency.P99Millis)
		if m.PeakMemoryBytes > 0 {
			memory = binarySize(float64(m.PeakMemoryBytes))
		}
	}
	return []string{r.ID, r.Subject, shown, r.Target, string(r.Verdict), p50, p99, memory}
}

func (r *report) notes() string {
	var text strings.Builder
	text.WriteString("\nNOTES\n")
	for _, row := range r.Rows {
		for _, note := range row.Notes {
			fmt.Fprintf(&text, "%-4s %s: %s\n", row.ID, row.Subject, note)
		}
	}
	if r.Peer != nil {
		fmt.Fprintf(&text, "peer %s\n", r.Peer.note())
	}
	return text.String() + "P50, P99 and memory belong to the phase of their row; a batch is one request.\n"
}

func withUnit(value float64, unit string) string {
	switch unit {
	case "/s":
		return whole(value) + "/s"
	case inBytes:
		return binarySize(value)
	}
	return fmt.Sprintf("%.2f %s", value, unit)
}

// bound is withUnit without zeros behind the point: 2 s, 0.8 x.
func bound(value float64, unit string) string {
	digits, shownUnit, found := strings.Cut(withUnit(value, unit), " ")
	if !found {
		return digits
	}
	if strings.Contains(digits, ".") {
		digits = strings.TrimSuffix(strings.TrimRight(digits, "0"), ".")
	}
	return digits + " " + shownUnit
}

// whole is number without decimals.
func whole(value float64) string {
	if value < 100 {
		return fmt.Sprintf("%.0f", value)
	}
	return number(value)
}

func binarySize(bytes float64) string {
	if bytes >= 1<<30 {
		return fmt.Sprintf("%.1f GiB", bytes/(1<<30))
	}
	return fmt.Sprintf("%.0f MiB", bytes/(1<<20))
}
