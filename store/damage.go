package store

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"syscall"
	"time"
)

// ErrDamaged is wrapped by each error which proves that the file does not hold what was written. A sound copy of the
// state mends that. A Corruption without it may be the mistake of a program, which every copy would share.
var ErrDamaged = errors.New("the state file is damaged")

// fileDamage keeps the words of its cause.
type fileDamage struct{ error }

func (d fileDamage) Unwrap() error { return d.error }

func (d fileDamage) Is(target error) bool { return target == ErrDamaged }

func asDamage(err error) error {
	if errors.Is(err, ErrDamaged) {
		return err
	}
	return fileDamage{err}
}

// judgeOpening marks the failure to read a file as damage, unless the file is another's or the system has refused it.
func judgeOpening(err error) error {
	_, isTooNew := errors.AsType[*TooNewError](err)
	code, isOfSystem := errors.AsType[syscall.Errno](err)
	isRefused := isOfSystem && code != syscall.EIO
	if isTooNew || isRefused || errors.Is(err, ErrStamp) || errors.Is(err, ErrInUse) {
		return err
	}
	return asDamage(err)
}

// fileChecks is what a database has found out about its file. It lasts when the file is mapped anew.
type fileChecks struct {
	sound atomic.Bool // every tree was verified whole since the database was opened
	// soundRuns is the same for the sorted runs, which are verified first.
	soundRuns   atomic.Bool
	corrections atomic.Pointer[corrections] // nil until then
	scrubbed    atomic.Pointer[time.Time]   // when that was last done
	pageSums    pageSums

	opened          time.Time
	recheckInterval time.Duration
	report          func(error) // Options.Damaged once the file is served, and nil before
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
		panic(ErrClosed) // A read after Close is the program's mistake, and must start no repair.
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

// catch is deferred by whoever follows the mapped pages of a tree. bbolt asserts what they must
// look like, and a page that the disk cannot read faults, so any panic is damage.
func (f *fileRows) catch(key []byte) {
	switch fault := recover().(type) {
	case nil:
	case Corruption:
		f.base.file.raise(fault)
	default:
		f.damaged(key, fmt.Errorf("page: %v", fault))
	}
}
