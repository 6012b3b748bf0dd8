package display

import (
	"fmt"
	"io"
	"time"

	"coffer/store/visible"
)

// ProgressLines shows progress in whole lines, which suit a log as well as a terminal:
// one when a step begins, and one a second while it runs. It is for one goroutine.
type ProgressLines struct {
	out         io.Writer
	step        string
	began, last time.Time // of all steps, of the latest line
}

// NewProgressLines reports progress as plain lines, which suit a log file.
func NewProgressLines(out io.Writer) *ProgressLines {
	if out == nil {
		out = io.Discard
	}
	return &ProgressLines{out: out, began: time.Now()}
}

// Show takes the latest numbers of a step. A total of 0 is one that is not known.
func (p *ProgressLines) Show(step string, done, total uint64) {
	now := time.Now()
	if step == p.step && now.Sub(p.last) < time.Second {
		return
	}
	p.step, p.last = step, now
	switch {
	case total > 0:
		step += fmt.Sprintf(": %d%%, %d of %d", 100*done/total, done, total)
	case done > 0:
		step += fmt.Sprintf(": %d", done)
	}
	p.Say("%6.1f s  %s", now.Sub(p.began).Seconds(), step)
}

// Say writes one line. An output that does not take it stops nothing.
func (p *ProgressLines) Say(format string, values ...any) {
	_, _ = visible.Fprintf(p.out, format+"\n", values...)
}
