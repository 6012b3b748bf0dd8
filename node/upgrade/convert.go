package upgrade

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/snapshot"
	"coffer/store"
	"coffer/store/osfile"
)

// Options say what a conversion may use besides the old state.
type Options struct {
	// DataKeys returns the keys that wrap those of the users. It is asked once, before the
	// new file is made, with the mode that the old state was last run in.
	DataKeys func(production bool) (*secret.DataKeys, error)
	// FieldKey is the QPAYNET_ENCRYPTION_KEY of 8e3049b; empty if it had none.
	FieldKey string
	// Trial is for a result that is checked and thrown away. It needs no FieldKey: KYC data
	// that was encrypted is taken as it stands.
	Trial bool

	// Progress is told of old rows, in the steps "check" and "convert"; may be nil. The
	// total is 0 while it is not known.
	Progress func(step string, done, total uint64)
	Warn     func(text string)               // told of what an operator must see to; may be nil
	Free     func(dir string) (int64, error) // bytes on the disk; asks the system when nil
}

// Version is the state-machine version of a converted state. Its rows are those of version 1,
// but b52b99c must refuse it: that release does not find the requests that 8e3049b has
// remembered, and would pay them a second time.
const Version = 2

// ErrUnfounded is returned for a state that no ledger was founded in.
var ErrUnfounded = errors.New("the old data holds no ledger: its cluster was never initialized")

const (
	// entryRows and entryBytes bound what is gathered before it is committed.
	entryRows  = 1024
	entryBytes = 1 << 20
	// flushBytes bounds what is committed and not yet in the file, at most twice.
	flushBytes = 16 << 20
)

// converter is one conversion under way.
type converter struct {
	Options
	ctx context.Context
	old *store.Export

	db      *store.DB
	tables  map[string]store.Importer
	batch   *store.Batch  // through which the new state is read as well
	applied store.Applied // that the finished file records
	failed  chan error    // of a flush
	rows    int           // in the batch
	bytes   int

	done, total uint64 // old rows

	given    *secret.DataKeys
	personal *personal.Keys
	own      *secret.Key // of the appliance
	lost     *secret.Key // stored nowhere: what it encrypts is erased
	version  uint32      // of the key that wraps all data keys
	wraps    int64       // data keys so far

	persons map[string]bool // hashes of the numbers of verified users
	frozen  int64           // wallets
	scored  int64           // reputation events
}

// Convert writes the state in old, which was opened with Schema, to a new durable file
// that records applied. That must be of Version, with Clock and Elapsed at the old log
// time. The old file is only read. After an error there is no new file; after a crash
// there may be a part of one. The caller verifies the result.
//
// Memory does not grow with the history: only a hash for each verified user is kept.
func Convert(ctx context.Context, old *store.DB, to store.Options, applied store.Applied, o Options) (err error) {
	e, err := old.Export()
	if err != nil {
		return err
	}
	defer e.Close()
	c := &converter{Options: o, ctx: ctx, old: e, applied: applied, failed: make(chan error, 1), persons: map[string]bool{}}
	if err := c.prepare(filepath.Dir(to.Path)); err != nil {
		return err
	}
	to.FlushBytes, to.Logger = flushBytes, slog.New(slog.DiscardHandler)
	to.Fatal = func(err error) { c.failed <- err }
	if c.db, err = store.Open(to); err != nil {
		return err
	}
	c.tables = to.Schema.Importers()
	if err := c.run(); err != nil {
		return errors.Join(err, c.db.Abandon(), os.Remove(to.Path))
	}
	if err := c.db.Close(); err != nil {
		return errors.Join(err, os.Remove(to.Path))
	}
	return nil
}

// prepare reads the old state once, and refuses what would fail later: damage, a disk
// that is too small, a key that is missing.
func (c *converter) prepare(dir string) error {
	for _, t := range tables {
		if t.convert == nil {
			continue
		}
		before := c.total
		if err := c.old.Values(t.name, c.count); err != nil {
			return err
		}
		if t.name == "system.cluster" && c.total == before {
			return ErrUnfounded
		}
	}
	if err := c.checkRoom(dir); err != nil {
		return err
	}
	production := false
	err := peek(c, "settings.values", func(v *settingValue) error {
		production = production || v.Name == settings.Mode.Name && v.Text == settings.Production
		return nil
	})
	if err != nil {
		return err
	}
	if err := peek(c, "identity.kyc", c.decrypt); err != nil {
		return err
	}
	c.given, err = c.DataKeys(production)
	return err
}

// count counts an old row that has passed its checksum.
func (c *converter) count([]byte) error {
	if c.total++; c.total%entryRows != 0 {
		return nil
	}
	c.progress("check", c.total, 0)
	return c.ctx.Err()
}

// checkRoom wants twice the room of the old rows: encrypted texts are longer, and there
// are more indexes.
func (c *converter) checkRoom(dir string) error {
	used, err := c.old.Used()
	if err != nil {
		return err
	}
	ask := c.Free
	if ask == nil {
		ask = osfile.Free
	}
	free, err := ask(dir)
	if err != nil {
		return fmt.Errorf("check the free disk space: %w", err)
	}
	if needed := 2*used + flushBytes; free < needed {
		return fmt.Errorf("%w: the upgrade needs %d bytes, but only %d are free", snapshot.ErrNoSpace, needed, free)
	}
	return nil
}

func (c *converter) run() (err error) {
	defer func() {
		switch fault := recover().(type) {
		case nil:
		case store.Corruption:
			err = fault
		default:
			panic(fault)
		}
	}()
	c.batch = c.db.Begin()
	if err := c.beginKeys(); err != nil {
		return err
	}
	for _, t := range tables {
		if t.convert == nil {
			continue
		}
		if err := t.convert(c, t.name); err != nil {
			return fmt.Errorf("convert %s: %w", t.name, err)
		}
	}
	if err := c.countKeys(); err != nil {
		return err
	}
	c.batch.Merge()
	c.db.Commit(c.applied)
	c.progress("convert", c.total, c.total)
	return nil
}

// commit ends the batch and begins the next. All commits but the last have the same index,
// one below that of the last, so that the flush at the end waits for it. Views may therefore
// lag behind: the new state is read through the batch.
func (c *converter) commit() error {
	c.batch.Merge()
	c.db.Commit(store.Applied{Index: c.applied.Index - 1, Version: fsm.FirstVersion})
	c.batch, c.rows, c.bytes = c.db.Begin(), 0, 0
	c.progress("convert", c.done, c.total)
	select {
	case err := <-c.failed:
		return err
	default:
		return c.ctx.Err()
	}
}

func (c *converter) progress(step string, done, total uint64) {
	if c.Progress != nil {
		c.Progress(step, done, total)
	}
}

func (c *converter) warn(format string, values ...any) {
	if c.Warn != nil {
		c.Warn(fmt.Sprintf(format, values...))
	}
}

// write puts an encoded row into a new table. The time is for a partitioned one.
func (c *converter) write(name string, at store.Time, value []byte) error {
	if err := c.tables[name].Import(c.batch, at, value); err != nil {
		return fmt.Errorf("write to %s: %w", name, err)
	}
	if c.rows, c.bytes = c.rows+1, c.bytes+len(value); c.rows < entryRows && c.bytes < entryBytes {
		return nil
	}
	return c.commit()
}

// put is write for a row that is not encoded yet.
func put[T any](c *converter, name string, row T) error { return c.write(name, 0, store.Encode(&row)) }

// copy takes a table whose rows mean the same in both releases.
func (c *converter) copy(name string) error {
	return c.old.Values(name, func(value []byte) error {
		c.done++
		return c.write(name, 0, value)
	})
}

// peek visits the rows of an old table, which do not count as converted.
func peek[T any](c *converter, name string, visit func(*T) error) error {
	return c.old.Values(name, func(value []byte) error {
		var row T
		if err := store.Decode(value, &row); err != nil {
			return fmt.Errorf("read %s: %w", name, err)
		}
		return visit(&row)
	})
}

// each converts an old table row by row.
func each[T any](convert func(*converter, *T) error) func(*converter, string) error {
	return func(c *converter, name string) error {
		return peek(c, name, func(row *T) error {
			c.done++
			return convert(c, row)
		})
	}
}
