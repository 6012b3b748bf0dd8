package snapshot

import (
	"bytes"
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"coffer/store"
)

func TestAPacedCopyTakesItsTime(t *testing.T) {
	const bytesPerSecond, size = 1 << 20, 8<<20 + 1234
	synctest.Test(t, func(t *testing.T) {
		var copied bytes.Buffer
		original := bytes.Repeat([]byte("coffer"), size/6+1)[:size]
		began := time.Now()
		n, err := paced(t.Context(), &copied, Pace{BytesPerSecond: bytesPerSecond}).Write(original)
		must(t, err)
		if n != size || !bytes.Equal(copied.Bytes(), original) {
			t.Errorf("%d bytes of %d, or others", n, size)
		}
		least := (size - paceStep) * time.Second / bytesPerSecond
		if took := time.Since(began).Round(time.Millisecond); took < least.Truncate(time.Millisecond) || took > least+time.Second {
			t.Errorf("it took %v, the rate allows %v", took, least)
		}
	})
}

// TestAPausedCopyIsNotMadeUpFor: what a slow reader cost is not sent as a burst.
func TestAPausedCopyIsNotMadeUpFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var copied bytes.Buffer
		w := paced(t.Context(), &copied, Pace{BytesPerSecond: 1 << 20})
		time.Sleep(time.Hour)
		began := time.Now()
		_, err := w.Write(make([]byte, 2<<20))
		must(t, err)
		if took := time.Since(began); took < time.Second {
			t.Errorf("2 MiB at 1 MiB/s after a pause took %v", took)
		}
	})
}

func TestACopyIsPacedOnlyWhileTheNodeHasOtherWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		isIdle := true
		ctx, cancel := context.WithCancel(t.Context())
		w := paced(ctx, io.Discard, Pace{BytesPerSecond: 1 << 20, IsIdle: func() bool { return isIdle }})
		for _, want := range []time.Duration{0, 4 * time.Second, 0} {
			isIdle = want == 0
			began := time.Now()
			_, err := w.Write(make([]byte, 4<<20+paceStep))
			must(t, err)
			if took := time.Since(began).Round(time.Millisecond); took != want {
				t.Errorf("4 MiB took %v, want %v", took, want)
			}
		}
		cancel()
		if _, err := w.Write([]byte{1}); !errors.Is(err, context.Canceled) {
			t.Errorf("a cancelled copy on an idle node ends with %v", err)
		}
	})
}

func TestAPacedCopyEndsWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		time.AfterFunc(time.Second, cancel)
		var copied bytes.Buffer
		n, err := paced(ctx, &copied, Pace{BytesPerSecond: 1 << 20}).Write(make([]byte, 100<<20))
		if !errors.Is(err, context.Canceled) || n != copied.Len() || n < 1<<20 || n > 2<<20 {
			t.Errorf("after %d bytes: %v", n, err)
		}
	})
}

func TestRowsThatAreCompressedCountTwiceAgainstTheRate(t *testing.T) {
	const bytesPerSecond, rows = 1 << 20, 8 << 10
	row := store.Row{Bucket: "notes", Key: []byte("key"), Sealed: make([]byte, 1<<10)}
	for version, want := range map[uint32]time.Duration{firstCompressed - 1: 8 * time.Second, firstCompressed: 16 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			w, err := newWriter(t.Context(), io.Discard, version, Pace{BytesPerSecond: bytesPerSecond})
			must(t, err)
			for range rows {
				must(t, w.row(row))
			}
			must(t, w.flush())
			if took := time.Since(began).Round(time.Second); took != want {
				t.Errorf("8 MiB of version %d took %v, want %v", version, took, want)
			}
		})
	}
}
