package store

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"syscall"
	"time"
)

// ErrDamaged is wrapped by every error which proves that the file does not hold what was written to it. Replacing the file
// with an intact copy of the state repairs such damage. A Corruption that does not wrap ErrDamaged may come from a bug, and
// then every copy would have the same problem.
var ErrDamaged = errors.New("the state file is damaged")

// fileDamage makes an error match ErrDamaged without changing its message.
type fileDamage struct{ error }

func (d fileDamage) Unwrap() error { return d.error }

func (d fileDamage) Is(target error) bool { return target == ErrDamaged }

func asDamage(err error) error {
	if errors.Is(err, ErrDamaged) {
		return err
	}
	return fileDamage{err}
}

// judgeOpening classifies an error from opening the file. It marks the error as damage, unless the file is too new, belongs
// to another data directory or is in use, or the operating system returned an error other than EIO.
func judgeOpening(err error) error {
	_, isTooNew := errors.AsType[*TooNewError](err)
	code, isOfSystem := errors.AsType[syscall.Errno](err)
	isRefused := isOfSystem && code != syscall.EIO
	if isTooNew || isRefused || errors.Is(err, ErrStamp) || errors.Is(err, ErrInUse) {
		return err
	}
	return asDamage(err)
}

// fileChecks records what a database has verified about its file. It is kept when the file is remapped.
type fileChecks struct {
	sound atomic.Bool // every tree was verified whole since the database was opened
	// soundRuns is like sound, but only for the sorted runs, which are verified first.
	soundRuns   atomic.Bool
	corrections atomic.Pointer[corrections] // nil until sound is set
	scrubbed    atomic.Pointer[time.Time]   // when the last full verification ended
	pageSums    pageSums

	opened          time.Time
	recheckInterval time.Duration
	report          func(error) // nil while the file is being opened, then Options.Damaged
}

// notePass records that every tree was verified.
func (c *fileChecks) notePass(found corrections) {
	c.corrections.Store(&found)
	c.scrubbed.Store(new(time.Now()))
	c.soundRuns.Store(true)
	c.sound.Store(true)
}

// damaged reports damage to a tree, and panics with a Corruption.
func (f *fileRows) damaged(key []byte, err error) {
	if f.base.tx != nil && f.base.tx.DB() == nil {
		panic(ErrClosed) // A read after Close is a bug, not damage, and must not start a repair.
	}
	f.base.file.raise(Corruption{Bucket: f.bucket.name, Key: slices.Concat(f.hour, key), Err: err})
}

func (c *fileChecks) raise(found Corruption) {
	found.Err = asDamage(found.Err)
	if c.report != nil {
		c.report(found)
	}
	panic(found)
}

// catch must be deferred by code that reads the memory-mapped pages of a tree. It treats any panic as damage, because bbolt
// panics on a malformed page, and a page that the disk cannot read causes a memory fault.
func (f *fileRows) catch(key []byte) {
	switch fault := recover().(type) {
	case nil:
	case Corruption:
		f.base.file.raise(fault)
	default:
		f.damaged(key, fmt.Errorf("page: %v", fault))
	}
}
