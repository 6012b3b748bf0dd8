package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"time"
)

// verification is P6: a stopped node with transfers, verified from its files by the whole
// process `coffer verify`.
var verification = benchmark{id: "P6", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	if err := b.fill(ctx, b.Transfers/10); err != nil {
		return nil, err
	}
	if err := b.nodes[0].stop(); err != nil {
		return nil, err
	}
	began := time.Now()
	text, err := b.execute(ctx, "verify", "--data-dir", b.nodes[0].dir, "--json")
	if err != nil {
		return nil, err
	}
	seconds := time.Since(began).Seconds()
	var report struct{ Entries float64 }
	if err := json.Unmarshal(text, &report); err != nil || report.Entries == 0 {
		return nil, fmt.Errorf("read the report of verify: %v: %.1000s", err, text)
	}
	return []figure{{
		what: "chain entries verified from disk", value: report.Entries / seconds, unit: "/s",
		note: fmt.Sprintf("%s entries in %.2f s", number(report.Entries), seconds),
	}}, nil
}}
