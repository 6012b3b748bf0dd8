//go:build measure

package bench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

// checkpoints is P20: what signing costs P1, how long a transfer waits for its receipt under that
// load, and a proof among 10 million entries. Targets: 0.95 of the rate, and p99 of 2 s and 5 ms.
var checkpoints = benchmark{id: "P20", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	rates := map[string]float64{}
	for _, interval := range []string{"1s", "0", "0", "1s"} { // the ledger grows for both alike
		if _, err := b.execute(ctx, "settings", "set", "--data-dir", b.nodes[0].dir, "COFFER_CHECKPOINT_INTERVAL", interval); err != nil {
			return nil, err
		}
		m, err := b.transfer(ctx, b.singles())
		if err != nil {
			return nil, err
		}
		rates[interval] += m.perSecond
	}
	waits, err := b.awaitReceipts(ctx)
	if err != nil {
		return nil, err
	}
	proofs, err := b.prove(ctx)
	if err != nil {
		return nil, err
	}
	return []figure{
		{what: "single transfers, with checkpoints against without", value: rates["1s"] / rates["0"], unit: "x", atLeast: 0.95},
		{what: "covering checkpoint under that load, p99", value: millis(percentile(waits, 99)), unit: "ms", atMost: 2000, note: fmt.Sprintf("%d receipts", len(waits))},
		{what: "proof from a full ledger over HTTP, p99", value: millis(percentile(proofs.latencies, 99)), unit: "ms", atMost: 5},
	}, nil
}}

func appendProofRequest(to []byte, id, query string) []byte {
	return appendRequest(to, "GET", "/api/veilnetx-ledger/entries/"+id+"/proof"+query, "", nil)
}

// awaitReceipts returns the sorted times from a transfer to its receipt, under the load of P1.
// Each transfer follows a checkpoint at once, which is the worst moment.
func (b *bank) awaitReceipts(ctx context.Context) (waits []time.Duration, err error) {
	c, err := dial(ctx, b.nodes[0].address)
	if err != nil {
		return nil, err
	}
	defer c.close()
	defer unrest(ctx, b.singles())()
	for until := time.Now().Add(3 * b.Duration); len(waits) == 0 || time.Now().Before(until); {
		var made struct{ TransactionID string }
		began := time.Now()
		err := c.call("POST", "/api/qpaynet/transfer", b.tokens[0], json.RawMessage(b.appendTransfer(nil, 0)), &made)
		if err := errors.Join(err, c.expect(appendProofRequest(nil, made.TransactionID, "?wait=true"), "tlog-proof")); err != nil {
			return nil, err
		}
		waits = append(waits, time.Since(began))
	}
	slices.Sort(waits)
	return waits, nil
}

// prove fills the ledger, and lets one client ask for proofs from all over it.
func (b *bank) prove(ctx context.Context) (measured, error) {
	const steps = 20
	var ids []string
	for step := range int64(steps) {
		if err := b.fill(ctx, b.Transfers*(step+1)/steps); err != nil {
			return measured{}, err
		}
		more, err := b.transactions(ctx, 50)
		if err != nil {
			return measured{}, err
		}
		ids = append(ids, more...)
	}
	if _, err := b.awaitReceipts(ctx); err != nil { // then all are covered
		return measured{}, err
	}
	p := b.singles()
	p.clients, p.stream = 1, func() stream {
		return func() ([]byte, string) { return appendProofRequest(nil, ids[rand.IntN(len(ids))], ""), "tlog-proof" }
	}
	return b.load(ctx, p)
}
