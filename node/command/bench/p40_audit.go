//go:build measure

package bench

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// wholeAudit is P40: the commands that verify, each as a whole process, on 200,000 accounts with a million of a
// bank's postings. Its first days are closed, and it is sealed. The figures are meant for --against.
var wholeAudit = benchmark{id: "P40", verb: "ledger", empty: true, served: true, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	size := b.fullSize()
	size.postings *= 2
	err := b.prepareAudit(ctx, size)
	if err != nil {
		return nil, err
	}
	var figures []figure
	for _, command := range []struct {
		what      string
		arguments []string
	}{
		{"verify", []string{"verify", "--data-dir", b.nodes[0].dir}},
		{"restore", []string{"backup", "restore", b.file("backup"), "--take-over", "--data-dir", b.file("restored")}},
		{"verify snapshot", []string{"verify", "snapshot", "--policy", b.file("policy"), b.file("snapshot")}},
	} {
		costs, err := b.costsOfCommand(ctx, command.what, command.arguments)
		if err != nil {
			return nil, err
		}
		costs[0].note = size.String()
		figures = append(figures, costs...)
	}
	return figures, nil
}}

func (b *bank) file(name string) string { return filepath.Join(b.dir, name) }

// prepareAudit fills the ledger, writes a backup, a snapshot and a policy, and stops the node.
func (b *bank) prepareAudit(ctx context.Context, size ledgerSize) error {
	ctx, cancel := context.WithCancel(ctx) // This ends the watch on the node's memory.
	defer cancel()
	_, err := b.openFullLedger(ctx, size)
	if err != nil {
		return err
	}
	var output []byte
	for _, arguments := range [][]string{
		{"audit", "make-keys"},
		{"books", "close", "--ledger", "bench", "--through", daysAgo(2)},
		{"audit", "seal"},
		{"audit", "export", b.file("snapshot")},
		{"backup", "create", b.file("backup")},
		{"audit", "policy"},
	} {
		output, err = b.execute(ctx, append(arguments, "--data-dir", b.nodes[0].dir)...)
		if err != nil {
			return err
		}
	}
	err = os.WriteFile(b.file("policy"), output, 0o600)
	if err != nil {
		return err
	}
	return b.nodes[0].stop()
}

// costsOfCommand runs the program once, and fails unless it succeeds.
func (b *bank) costsOfCommand(ctx context.Context, what string, arguments []string) ([]figure, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var output bytes.Buffer
	command := b.command(ctx, arguments...)
	command.Stdout = &output
	command.Stderr = &output
	began := time.Now()
	err := command.Start()
	if err != nil {
		return nil, err
	}
	peak := watchMemoryOf(ctx, func() int { return command.Process.Pid })
	err = command.Wait()
	if err != nil {
		return nil, fmt.Errorf("%s: %w: %.2000s", what, err, &output)
	}
	used := command.ProcessState.UserTime() + command.ProcessState.SystemTime()
	return []figure{
		{what: what, value: time.Since(began).Seconds(), unit: "s"},
		{what: "  processor time", value: used.Seconds(), unit: "s"},
		{what: "  anonymous memory, highest", value: float64(peak.Load()) / (1 << 20), unit: "MiB"},
	}, nil
}
