package console

import (
	"bytes"
	"cmp"
	"fmt"
	"iter"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"coffer/store"
)

// waiter is a row of a queue, with its key in an index.
type waiter struct {
	Matter
	key store.Cursor
}

// The ways in which a queue can have its rows.
const (
	newestFirstIndex = "newest first"
	oldestFirstIndex = "oldest first"
	noIndex          = "no index"
)

// queueOfTimes has a row for each time, and counts in read how many rows it hands out.
func queueOfTimes(name, layout string, times []store.Time, read *int) (openQueue, []Matter) {
	var rows []waiter
	var matters []Matter
	for i, at := range times {
		m := Matter{ID: store.ID(fmt.Sprintf("%s%06d", name, i)), Since: at}
		key := store.CursorBefore(store.PairOf(store.Newest(at), m.ID))
		if layout == oldestFirstIndex {
			key = store.CursorBefore(store.PairOf(at, m.ID))
		}
		rows = append(rows, waiter{m, key})
		matters = append(matters, m)
	}
	byKey := func(w waiter, key store.Cursor) int { return bytes.Compare(w.key, key) }
	slices.SortFunc(rows, func(a, b waiter) int { return byKey(a, b.key) })
	scan := func(_ *Visit, after store.Cursor) iter.Seq2[store.Cursor, waiter] {
		return func(yield func(store.Cursor, waiter) bool) {
			first, _ := slices.BinarySearchFunc(rows, append(slices.Clone(after), 0), byKey)
			for _, w := range rows[first:] {
				*read++
				if !yield(w.key, w) {
					return
				}
			}
		}
	}
	q := QueueOf[waiter]{
		Matter: func(_ *Visit, w waiter) Matter { return w.Matter },
		Rows:   func(v *Visit) iter.Seq2[store.Cursor, waiter] { return scan(v, nil) },
	}
	if layout != noIndex {
		q.Index = &Dated[waiter]{
			Scan: scan, OldestFirst: layout == oldestFirstIndex, At: func(w waiter) store.Time { return w.Since },
			Get: func(_ *Visit, id store.ID) (waiter, bool) {
				at := slices.IndexFunc(rows, func(w waiter) bool { return w.ID == id })
				return rows[max(at, 0)], at >= 0
			},
		}
	}
	return openQueue{labelled: labelled{Queue: q}, name: name}, matters
}

const someTime = store.Time(1_790_000_000_000_000)

func timesWithin(random *rand.Rand, count int, span int64) []store.Time {
	times := make([]store.Time, count)
	for i := range times {
		times[i] = someTime + store.Time(random.Int64N(span))
	}
	return times
}

func pageBehind(f *queueFilter, place string, belongs func(*item) bool) queueList {
	v := &Visit{Request: httptest.NewRequest(http.MethodGet, "/?after="+place, nil)}
	return f.list(v, yoursAfter, PageRows, func(openQueue) bool { return true }, belongs)
}

func anyItem(*item) bool { return true }

func TestPagesListEveryMatterOnceAndOldestFirst(t *testing.T) {
	for _, span := range []int64{1, 2, 7, 300, 1 << 45} {
		random := rand.New(rand.NewPCG(1, uint64(span)))
		var f queueFilter
		var want, got []Matter
		for i, layout := range []string{newestFirstIndex, noIndex, oldestFirstIndex, newestFirstIndex} {
			q, matters := queueOfTimes(fmt.Sprint("q", i), layout, timesWithin(random, 260, span), new(int))
			f.queues = append(f.queues, q)
			want = append(want, matters...)
			for _, m := range matters {
				if it, found := q.find(m.ID); !found || it.Matter != m {
					t.Fatalf("%s, within %d µs: %s is found as %+v", layout, span, m.ID, it.Matter)
				}
			}
		}
		slices.SortFunc(want, func(a, b Matter) int { return cmp.Or(cmp.Compare(a.Since, b.Since), cmp.Compare(a.ID, b.ID)) })
		for place, goesOn := "", true; goesOn && len(got) <= len(want); {
			page := pageBehind(&f, place, anyItem)
			for _, it := range page.items {
				got = append(got, it.Matter)
			}
			place, goesOn = page.next.String(), page.goesOn()
		}
		if !slices.Equal(got, want) {
			t.Errorf("within %d µs the pages list %d matters, which are not the %d in their order", span, len(got), len(want))
		}
	}
}

func TestThePageOfALongQueueReadsFewRows(t *testing.T) {
	read := 0
	q, _ := queueOfTimes("q", newestFirstIndex, timesWithin(rand.New(rand.NewPCG(1, 2)), 100_000, 1<<45), &read)
	page := pageBehind(&queueFilter{queues: []openQueue{q}}, "", anyItem)
	if len(page.items) != PageRows || read > 1000 {
		t.Errorf("%d rows are read for a page of %d", read, len(page.items))
	}
}

func TestAListGoesOnBehindTheRowsThatItMayLookAt(t *testing.T) {
	q, matters := queueOfTimes("q", newestFirstIndex, slices.Repeat([]store.Time{someTime}, maxQueueRows+1), new(int))
	f := queueFilter{queues: []openQueue{q}}
	isLast := func(it *item) bool { return it.ID == matters[maxQueueRows].ID }
	first := pageBehind(&f, "", isLast)
	if headline := waitingHead(&first, false).Headline; headline != "No decision on this page waits for you" || !first.goesOn() {
		t.Errorf("the first page says %q, and goes on: %v", headline, first.goesOn())
	}
	if second := pageBehind(&f, first.next.String(), isLast); len(second.items) != 1 || second.goesOn() {
		t.Errorf("the second page has %d items, and goes on: %v", len(second.items), second.goesOn())
	}
}
