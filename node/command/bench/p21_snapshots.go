//go:build measure

package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// snapshots is P21: an exported snapshot of transfers, verified without the salt by the
// whole process `coffer verify snapshot`. Target: 100,000 entries a second on one core.
var snapshots = benchmark{id: "P21", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	dir, policy := filepath.Join(b.dir, "snapshot"), filepath.Join(b.dir, "policy")
	if err := b.exportSnapshot(ctx, dir, policy); err != nil {
		return nil, err
	}
	verify := b.command(ctx, "verify", "snapshot", "--policy", policy, "--json", dir)
	verify.Env = append(verify.Env, "GOMAXPROCS=1")
	began := time.Now()
	text, err := verify.Output()
	seconds := time.Since(began).Seconds()
	var report struct{ Entries float64 }
	if err != nil || json.Unmarshal(text, &report) != nil || report.Entries == 0 {
		return nil, fmt.Errorf("verify snapshot: %v: %.1000s", err, text)
	}
	return []figure{{
		what: "snapshot entries verified, one core", value: report.Entries / seconds, unit: "/s", atLeast: 100_000,
		note: fmt.Sprintf("%s entries in %.2f s", number(report.Entries), seconds),
	}}, nil
}}

// exportSnapshot fills the ledger, takes what an auditor takes, and stops the node.
func (b *bank) exportSnapshot(ctx context.Context, dir, policy string) error {
	if err := b.fill(ctx, b.Transfers/10); err != nil {
		return err
	}
	if _, err := b.execute(ctx, "audit", "export", "--data-dir", b.nodes[0].dir, dir); err != nil {
		return err
	}
	text, err := b.execute(ctx, "audit", "policy", "--data-dir", b.nodes[0].dir)
	if err != nil {
		return err
	}
	if err := os.WriteFile(policy, text, 0o600); err != nil {
		return err
	}
	return b.nodes[0].stop()
}
