package bench

import (
	"context"
	"encoding/binary"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"go.etcd.io/bbolt"
)

// latency is P5: transfers of one client, each followed by one commit of 1 KiB to
// a bbolt file on the same disk, so that both see the same minute of it.
// Target for the median: 1.3 times that of the commits, and 0.5 ms.
var latency = benchmark{id: "P5", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	db, err := bbolt.Open(filepath.Join(b.dir, "baseline.db"), 0o600, nil)
	if err != nil {
		return nil, err
	}
	defer db.Close()
	c, err := dial(ctx, b.nodes[0].address)
	if err != nil {
		return nil, err
	}
	defer c.close()
	next := b.singleTransfers()
	var transfers, commits []time.Duration
	for end := time.Now().Add(b.Duration); time.Now().Before(end); {
		request, wanted := next()
		sent := time.Now()
		if err := c.expect(request, wanted); err != nil {
			return nil, err
		}
		answered := time.Now()
		if err := commit(db, uint64(len(commits))); err != nil {
			return nil, err
		}
		transfers, commits = append(transfers, answered.Sub(sent)), append(commits, time.Since(answered))
	}
	slices.Sort(transfers)
	slices.Sort(commits)
	baseline := millis(percentile(commits, 50))
	return []figure{{
		what: "one transfer of one client, p50", value: millis(percentile(transfers, 50)), unit: "ms", atMost: 1.3*baseline + 0.5,
		note:   fmt.Sprintf("p99 %.2f ms; bbolt commit of 1 KiB: p50 %.2f ms", millis(percentile(transfers, 99)), baseline),
		phases: []measured{oneByOne(transfers, b.Duration), oneByOne(commits, b.Duration)},
	}}, nil
}}

func commit(db *bbolt.DB, number uint64) error {
	return db.Update(func(tx *bbolt.Tx) error {
		rows, err := tx.CreateBucketIfNotExists([]byte("rows"))
		if err != nil {
			return err
		}
		return rows.Put(binary.BigEndian.AppendUint64(nil, number), make([]byte, 1<<10))
	})
}
