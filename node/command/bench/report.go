package bench

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"time"
)

// figure is one result. A target is the least or the most that is wanted; one
// without a target explains another.
type figure struct {
	what            string
	value           float64
	unit            string
	atLeast, atMost float64
	note            string
	phases          []measured // that it was worked out from
}

func (f figure) line(id string) string {
	target, verdict := "", ""
	switch {
	case f.atLeast > 0:
		target, verdict = ">= "+number(f.atLeast)+" "+f.unit, "missed"
	case f.atMost > 0:
		target, verdict = "<= "+number(f.atMost)+" "+f.unit, "missed"
	}
	if f.atLeast > 0 && f.value >= f.atLeast || f.atMost > 0 && f.value <= f.atMost {
		verdict = "reached"
	}
	line := fmt.Sprintf("%-9s %-52s %12s %-3s %-15s %-8s %s", id, f.what, number(f.value), f.unit, target, verdict, f.note)
	return strings.TrimRight(line, " ")
}

// number has commas between thousands, and decimals only when it is small.
func number(value float64) string {
	if value < 100 {
		return fmt.Sprintf("%.2f", value)
	}
	digits := fmt.Sprintf("%.0f", value)
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}

// describe says where the figures come from; without it they mean nothing.
func (o options) describe(w io.Writer) error {
	syncs, err := syncTimes(o.Dir)
	if err != nil {
		return err
	}
	fmt.Fprintf(w, "machine   %s; %d cores; %s; %s, fsync p50 %.2f ms\n", processorName(),
		runtime.NumCPU(), said("uname", "-srm"), filesystemOf(o.Dir), millis(percentile(syncs, 50)))
	_, err = fmt.Fprintf(w, "settings  phases of %v, %d clients, %d wallets, %s transfers, %s bytes of state; the targets are for the defaults\n\n",
		o.Duration, o.Clients, o.Wallets, number(float64(o.Transfers)), number(float64(o.State)))
	return err
}

func processorName() string { return said("sh", "-c", "lscpu | sed -n 's/^Model name: *//p'") }

func filesystemOf(dir string) string { return said("findmnt", "-no", "FSTYPE", "-T", dir) }

// said is what a program of the system prints, if it is there.
func said(program string, arguments ...string) string {
	output, err := exec.Command(program, arguments...).Output()
	if err != nil {
		return "unknown"
	}
	return strings.TrimSpace(string(output))
}

// syncTimes are those of 200 appends of 4 KiB, each with an fsync, sorted.
func syncTimes(dir string) ([]time.Duration, error) {
	file, err := os.CreateTemp(dir, "coffer-bench-")
	if err != nil {
		return nil, err
	}
	defer os.Remove(file.Name())
	defer file.Close()
	var took []time.Duration
	for range 200 {
		began := time.Now()
		if _, err := file.Write(make([]byte, 4<<10)); err != nil {
			return nil, err
		}
		if err := file.Sync(); err != nil {
			return nil, err
		}
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	return took, nil
}

// percentile of sorted durations; zero without any.
func percentile(sorted []time.Duration, percent int) time.Duration {
	if len(sorted) == 0 {
		return 0
	}
	return sorted[(len(sorted)-1)*percent/100]
}

func millis(d time.Duration) float64 { return d.Seconds() * 1000 }
