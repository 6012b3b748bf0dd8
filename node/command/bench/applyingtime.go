//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"time"
)

// applyingTime measures the processor time of the one goroutine that applies the log, which bounds the rate on any number of
// cores. It takes a profile of the node under batches, so the node needs --pprof.
func (l *fullLedger) applyingTime(ctx context.Context) ([]figure, error) {
	n := l.nodes[0]
	end := unrest(ctx, l.batchesOn(""))
	before, errBefore := n.height(ctx)
	profile, errProfile := n.download(ctx, fmt.Sprint("/debug/pprof/profile?seconds=", int(max(l.Duration/2, time.Second).Seconds())))
	after, errAfter := n.height(ctx)
	end()
	if err := errors.Join(errBefore, errProfile, errAfter, os.WriteFile(l.file("profile"), profile, 0o600)); err != nil {
		return nil, err
	}
	table, err := exec.CommandContext(ctx, "go", "tool", "pprof", "-top", "-cum", "-unit=us", l.file("profile")).Output()
	if err != nil {
		return nil, fmt.Errorf("read the node's profile with go tool pprof: %w", err)
	}
	found := applyingRow.FindSubmatch(table)
	if found == nil {
		return nil, errors.New("the node's profile has no time in Machine.ApplyBatch")
	}
	micros, err := strconv.ParseFloat(string(found[1]), 64)
	return []figure{{what: "applying goroutine for each posting in a batch", value: micros / float64(after-before), unit: "us"}}, err
}

// applyingRow finds the cumulative time of the state machine in the table that pprof prints.
var applyingRow = regexp.MustCompile(`([\d.]+)us +\S+ +coffer/fsm\.\(\*Machine\)\.ApplyBatch\n`)
