package bench

import (
	"context"
	"encoding/json"
	"fmt"
)

// verification is P6: the chain of a stopped node, verified from its files by
// `coffer verify`. Target: 1,200,000 entries a second on two cores.
var verification = benchmark{id: "P6", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	if err := b.fill(ctx, b.Transfers/10); err != nil {
		return nil, err
	}
	if err := b.nodes[0].stop(); err != nil {
		return nil, err
	}
	text, err := b.execute(ctx, "verify", "--data-dir", b.nodes[0].dir, "--only", "chain", "--json")
	if err != nil {
		return nil, err
	}
	var report struct {
		Checks []struct{ Rows, Seconds float64 }
	}
	if err := json.Unmarshal(text, &report); err != nil || len(report.Checks) != 1 {
		return nil, fmt.Errorf("read the report of verify: %v: %.1000s", err, text)
	}
	chain := report.Checks[0]
	return []figure{{
		what: "chain entries verified from disk", value: chain.Rows / chain.Seconds, unit: "/s", atLeast: 1_200_000,
		note: fmt.Sprintf("%s entries in %.2f s", number(chain.Rows), chain.Seconds),
	}}, nil
}}
