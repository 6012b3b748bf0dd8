package snapshot

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"testing"

	"github.com/klauspost/compress/zstd"
)

// finalize puts a state-machine version in force, in an entry that adds a row for each outcome.
func (a *appliance) finalize(t testing.TB, version uint32, outcomes ...[]byte) {
	t.Helper()
	applied, err := a.db.DurableApplied()
	must(t, err)
	applied.Index++
	applied.Version = version
	b := a.db.Begin()
	for _, outcome := range outcomes {
		a.journal.Add(b, request{ID: "long", Outcome: outcome})
	}
	commit(a.db, b, applied)
	must(t, a.db.Flush())
}

// compressedSample is a stream of n entries at the first version that compresses.
func compressedSample(t testing.TB, n int, outcomes ...[]byte) (*appliance, []byte) {
	t.Helper()
	a, _, _ := sample(t, n)
	a.finalize(t, firstCompressed, outcomes...)
	stream, _ := a.stream(t)
	if !slices.ContainsFunc(split(t, stream), isCompressed) {
		t.Fatal("no frame is compressed")
	}
	return a, stream
}

func isCompressed(p part) bool { return p.kind == compressedFrame }

// zeros compresses so many zeros. If they fill more than a block, the frame does not state its length.
func zeros(t testing.TB, length, window int) []byte {
	t.Helper()
	var packed bytes.Buffer
	w, err := zstd.NewWriter(&packed, zstd.WithWindowSize(window), zstd.WithZeroFrames(true))
	must(t, err)
	_, err = w.Write(make([]byte, length))
	must(t, errors.Join(err, w.Close()))
	return packed.Bytes()
}

func TestFinalizingCompressesTheSameRows(t *testing.T) {
	a, _, _ := sample(t, 600)
	a.finalize(t, firstCompressed-1)
	plain, _ := a.stream(t)
	if slices.ContainsFunc(split(t, plain), isCompressed) {
		t.Error("release 0.4 cannot read a stream of its own version")
	}
	a.finalize(t, firstCompressed)
	packed, _ := a.stream(t)
	want, _, err := readAll(bytes.NewReader(plain))
	must(t, err)
	got, _, err := readAll(bytes.NewReader(packed))
	must(t, err)
	if !reflect.DeepEqual(got, want) || len(packed) > len(plain)*3/4 {
		t.Errorf("%d rows in %d bytes became %d rows in %d bytes, or other rows", len(want), len(plain), len(got), len(packed))
	}
	refused(t, rehead(func(h *Header) { h.Version = firstCompressed - 1 })(split(t, packed)), errOrder)
}

func TestAPeerGivesTheCompressedStreamThatItGot(t *testing.T) {
	one, want := compressedSample(t, 600)
	two := newBank(t).appliance(t, t.TempDir(), "node-2")
	receiver := two.exchange(t)
	receiver.config.Newest = firstCompressed
	into, err := transfer(t, one.exchange(t), receiver)
	must(t, err)
	_, err = restored(t, receiver, into)
	must(t, err)
	if got, _ := two.stream(t); !bytes.Equal(got, want) {
		t.Error("equal states give different bytes")
	}
}

func TestEveryCutOrFlipOfACompressedStreamIsRefused(t *testing.T) {
	_, stream := compressedSample(t, 3)
	for at := range stream {
		flipped := bytes.Clone(stream)
		flipped[at] ^= 1 << (at % 8)
		for name, damaged := range map[string][]byte{"cut": stream[:at], "flipped": flipped} {
			_, _, err := readAll(bytes.NewReader(damaged))
			damage, isDamage := errors.AsType[*DamageError](err)
			if !isDamage || damage.Offset > int64(at) {
				t.Fatalf("%s at %d: %v", name, at, err)
			}
		}
	}
}

func TestOnlyFramesThatShrinkAndFitTheLimitAreCompressed(t *testing.T) {
	noise := make([]byte, blockBytes)
	_, err := rand.NewChaCha8([32]byte{}).Read(noise)
	must(t, err)
	c, err := newCompressor(firstCompressed)
	must(t, err)
	for _, test := range []struct {
		rows []byte
		kind byte
	}{
		{make([]byte, 100), compressedFrame},
		{make([]byte, maxUnpacked), compressedFrame},
		{make([]byte, maxUnpacked+1), rowsFrame},
		{noise, rowsFrame},
	} {
		kind, payload := c.frameOf(test.rows)
		if kind == compressedFrame {
			payload, err = decompress(payload, nil)
			must(t, err)
		}
		if kind != test.kind || !bytes.Equal(payload, test.rows) {
			t.Errorf("%d bytes come back as %d from a frame of kind %c", len(test.rows), len(payload), kind)
		}
	}
}

func TestAForgedCompressedFrameIsRefusedInLittleMemory(t *testing.T) {
	_, stream := compressedSample(t, 20)
	sound := split(t, stream)
	at := slices.IndexFunc(sound, isCompressed)
	for name, payload := range map[string][]byte{
		"no Zstandard":         []byte("rows"),
		"cut off":              sound[at].payload[:len(sound[at].payload)-1],
		"empty":                zeros(t, 0, blockBytes),
		"one byte too long":    zeros(t, maxUnpacked+1, blockBytes),
		"far too long":         zeros(t, 32*maxUnpacked, blockBytes),
		"many short ones":      bytes.Repeat(zeros(t, maxUnpacked/2, blockBytes), 100),
		"a window of 256 MiB":  []byte("\x28\xb5\x2f\xfd\x00\x90\x09\x00\x00x"),
		"a length of 1024 MiB": []byte("\x28\xb5\x2f\xfd\x80\x00\x00\x00\x00\x40\x09\x00\x00x"),
	} {
		t.Run(name, func(t *testing.T) {
			parts := cloned(sound)
			parts[at].payload = payload
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			refused(t, parts, errCompressed)
			runtime.ReadMemStats(&after)
			if taken := after.TotalAlloc - before.TotalAlloc; taken > 24*maxUnpacked {
				t.Errorf("it has allocated %d bytes", taken)
			}
		})
	}
}

func TestAShortStreamOfALargeStateStopsWhenRoomRunsOut(t *testing.T) {
	one, stream := compressedSample(t, 3, slices.Repeat([][]byte{make([]byte, blockBytes)}, 40)...)
	o := one.verification()
	o.Dir, o.Newest = t.TempDir(), firstCompressed
	frames := 0
	o.CheckRoom = func() error {
		frames++
		if frames > 30 {
			return ErrNoSpace
		}
		return nil
	}
	_, err := Load(t.Context(), bytes.NewReader(stream), filepath.Join(o.Dir, "loaded"), []byte("stamp"), o)
	if left := files(t, o.Dir); !errors.Is(err, ErrNoSpace) || len(left) > 0 {
		t.Errorf("%v, and %v is left", err, left)
	}
}

// FuzzCompressedFrame sets the checksums right, so that the payload reaches the decompressor.
func FuzzCompressedFrame(f *testing.F) {
	_, stream := compressedSample(f, 15)
	sound := split(f, stream)
	want, _, err := readAll(bytes.NewReader(stream))
	must(f, err)
	for i, p := range sound {
		f.Add(uint8(i), p.payload)
	}
	f.Add(uint8(1), zeros(f, maxUnpacked+1, blockBytes))
	f.Fuzz(func(t *testing.T, at uint8, payload []byte) {
		parts := slices.Clone(sound)
		parts[int(at)%len(parts)] = part{compressedFrame, payload}
		rows, _, err := readAll(bytes.NewReader(join(parts)))
		if _, isDamage := errors.AsType[*DamageError](err); err != nil && !isDamage {
			t.Fatalf("an error of another kind: %v", err)
		}
		if err == nil && !reflect.DeepEqual(rows, want) {
			t.Fatal("other rows were read")
		}
	})
}
