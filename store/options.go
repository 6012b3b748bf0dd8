package store

import (
	"cmp"
	"log/slog"
	"time"

	"coffer/store/osfile"
)

// Options say where a database lives and how much memory it may hold back
// from the file.
type Options struct {
	Path          string        // of state.db
	Schema        *Schema       // every bucket the file may hold
	Stamp         []byte        // of the data directory; a file stamped otherwise is refused
	Program       string        // release that writes, for an older one to name when it refuses the file; empty keeps the name
	FlushBytes    int64         // a generation is frozen when its rows take this much, or its pages twice as much; 64 MiB when zero
	CacheBytes    int64         // of the decoded rows that the writer keeps between entries; 48 MiB when zero
	FlushInterval time.Duration // age at which it is; 1 s when zero, every entry when negative
	Logger        *slog.Logger  // slog.Default when nil
	// Fatal is told of a failed flush or of damage found in the background,
	// once. The state in memory must not be served any more; the process exits.
	// Panics when nil.
	Fatal func(error)
	// Damaged is told of damage to the file by whichever goroutine finds it, before that one panics
	// with the Corruption. It may be told more than once, must not use the database, and may be nil.
	Damaged func(error)
	// ScrubInterval is how often the whole file is read from the disk and verified; a day when zero.
	ScrubInterval time.Duration
	// Replayed is closed once the log has been replayed. The first scrub of a large file waits for that, so
	// that it does not slow the start. It may be nil, and then nothing waits.
	Replayed <-chan struct{}
	// Observe is told of each flush that reached the disk; may be nil.
	Observe func(Flushed)
	// EagerRuns gives scattered tables sorted runs however small they are. It is for tests.
	EagerRuns bool

	mapFloor    int           // bytes that are mapped at least
	verifyLimit int64         // size up to which a file is verified before it is opened
	patience    time.Duration // how long readers wait for those that keep the file from being mapped anew

	recheckInterval time.Duration // how long the comparison of a page counts; not at all when negative
	scrubStep       int           // leaves that the scrub reads in one transaction
}

// Flushed describes one finished flush.
type Flushed struct {
	Index uint64        // now durable in the file
	Bytes int64         // of rows and keys
	Took  time.Duration // freeze to fsync
}

const (
	defaultFlushBytes    = 64 << 20
	defaultFlushInterval = time.Second
	defaultVerifyLimit   = 256 << 20
	defaultCacheBytes    = 48 << 20
	defaultPatience      = time.Second
)

// DefaultScrubInterval is Options.ScrubInterval unless that is set.
const DefaultScrubInterval = 24 * time.Hour

func (o *Options) setDefaults() {
	if o.FlushBytes == 0 {
		o.FlushBytes = defaultFlushBytes
	}
	if o.FlushInterval == 0 {
		o.FlushInterval = defaultFlushInterval
	}
	if o.Logger == nil {
		o.Logger = slog.Default()
	}
	if o.Fatal == nil {
		o.Fatal = func(err error) { panic(err) }
	}
	if o.Observe == nil {
		o.Observe = func(Flushed) {}
	}
	if o.mapFloor == 0 {
		o.mapFloor = osfile.MapRoom(defaultMapFloor)
	}
	if o.verifyLimit == 0 {
		o.verifyLimit = defaultVerifyLimit
	}
	if o.CacheBytes == 0 {
		o.CacheBytes = defaultCacheBytes
	}
	o.ScrubInterval = cmp.Or(o.ScrubInterval, DefaultScrubInterval)
	o.recheckInterval = cmp.Or(o.recheckInterval, defaultRecheckInterval)
	o.scrubStep = cmp.Or(o.scrubStep, scrubStep)
	if o.patience == 0 {
		o.patience = defaultPatience
	}
}
