package store

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/node/tools/testenv"
)

// loggedRows is a snapshot of a generation with one rowLog, and the rows that it must show. A tombstone has an empty value.
type loggedRows struct {
	generation *generation
	want       map[string]string
}

const loggedKeys = 700

// loggedKey gives half of the keys a common prefix that is longer than the heads of an item.
func loggedKey(number int) string { return fmt.Sprintf("%0*d", 3+number%2*20, number) }

func TestEachSnapshotOfARowLogKeepsItsRows(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	log := newRowLog(0)
	g := &generation{trees: []opaque{log}}
	want := map[string]string{}
	var snapshots []loggedRows
	for entry := range 60 {
		written := map[string][]byte{}
		for range 1 + random.IntN(100) {
			written[loggedKey(random.IntN(loggedKeys))] = fmt.Append(nil, entry)
		}
		written[loggedKey(random.IntN(loggedKeys))] = nil
		for _, key := range slices.Sorted(maps.Keys(written)) {
			log.add(itemOf(key, written[key]))
			want[key] = string(written[key])
		}
		g.finish(0)
		snapshots = append(snapshots, loggedRows{g.snapshot(), maps.Clone(want)})
		snapshots[random.IntN(len(snapshots))].check(t)
	}
	for _, snapshot := range snapshots {
		snapshot.check(t)
	}
	if len(log.index.links) < 4*minLogRows {
		t.Errorf("the index has grown to only %d rows", len(log.index.links))
	}
}

func (l loggedRows) check(t *testing.T) {
	t.Helper()
	for number := range loggedKeys {
		key := loggedKey(number)
		want, exists := l.want[key]
		if got, found := l.generation.get(0, []byte(key)); found != exists || string(got) != want {
			t.Fatalf("%s is %q, %t; want %q, %t", key, got, found, want, exists)
		}
	}
	var want, flushed []string
	for _, key := range slices.Sorted(maps.Keys(l.want)) {
		want = append(want, key+"="+l.want[key])
	}
	for key, value := range l.generation.sorted(0)(nil) {
		flushed = append(flushed, string(key)+"="+string(value))
	}
	backward := rowsOfLayer(openBackTree(l.generation, 0, []byte{0xff}))
	slices.Reverse(backward)
	for reader, got := range map[string][]string{"a flush": flushed, "a scan": rowsOfLayer(openTree(l.generation, 0, nil)), "a scan backward": backward} {
		if diff := cmp.Diff(want, got); diff != "" {
			t.Fatalf("%s reads other rows (-want +got):\n%s", reader, diff)
		}
	}
}

func rowsOfLayer(l layer) (rows []string) {
	defer l.close()
	for key, value, ok := l.peek(); ok; key, value, ok = l.peek() {
		rows = append(rows, string(key)+"="+string(value))
		l.next()
	}
	return rows
}
