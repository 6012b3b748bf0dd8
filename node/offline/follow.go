package offline

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"time"

	"coffer/node/datadir"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/node/offsite/replay"
	"coffer/store/visible"
)

const (
	// followStep is the pause between two looks for the next segment.
	followStep = 200 * time.Millisecond
	// surveyEvery is how often a standby lists the store, which shows holes and new archive files.
	surveyEvery = 10 * time.Second
)

// Follow keeps a standby directory at the end of an offsite store's log, and prints a line of JSON as
// it advances. It waits for a store that is away, for the base after a gap, and for the first one.
// It returns nil when the context ends, and otherwise only for damage or a refusal.
func Follow(ctx context.Context, f OffsiteFlags, dataDir string, out io.Writer) (err error) {
	s, err := f.openStore(ctx)
	if err != nil {
		return err
	}
	d, err := datadir.OpenForReplay(dataDir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	err = d.MarkStandby()
	if err != nil {
		return err
	}
	b := &standby{flags: f, out: json.NewEncoder(visible.JSON(out)), options: f.replayOptions(ctx, s, d.Path)}
	b.quietReplay()
	defer func() { err = errors.Join(err, b.close()) }()
	for {
		err := b.judge(b.step(ctx))
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(followStep):
		}
		if err != nil {
			return err
		}
	}
}

// standby is a follower of an offsite store.
type standby struct {
	flags   OffsiteFlags
	options replay.Options
	replay  *replay.Replay // nil until the store holds something
	out     *json.Encoder

	surveyed  time.Time
	printed   offsite.Position
	printedAt time.Time
	waitsFor  string // what it has last said that it waits for
}

// quietReplay puts the lines of JSON in the place of the progress of a replay, which never ends.
func (b *standby) quietReplay() {
	show := b.options.Progress
	b.options.Progress = func(step string, done, total uint64) {
		switch {
		case step == "base":
			show(step, done, total)
		case step == "replay" && time.Since(b.printedAt) >= time.Second:
			b.print()
		}
	}
}

func (b *standby) step(ctx context.Context) error {
	defer b.print()
	if b.replay == nil || b.replay.DB() == nil || time.Since(b.surveyed) >= surveyEvery {
		return b.survey(ctx)
	}
	later, err := b.options.Store.LaterClaim(ctx, b.replay.At().Epoch)
	if err == nil && later == 0 {
		err = b.replay.Advance(ctx)
	}
	if later > 0 || offsite.IsDamage(err) {
		return b.survey(ctx)
	}
	return err
}

// survey goes to the end of the newest epoch by whatever way there is.
func (b *standby) survey(ctx context.Context) (err error) {
	b.surveyed = time.Time{}
	if b.replay == nil {
		// A store gets its key with its first cluster, so it is opened anew until it has something.
		b.options.Store, err = b.flags.openStore(ctx)
	} else {
		err = b.options.Store.CheckMark(ctx)
	}
	if err != nil {
		return err
	}
	goal, err := b.options.Store.Resolve(ctx, offsite.Point{})
	if err == nil && b.replay == nil {
		b.replay, err = replay.Open(b.options)
	}
	if err == nil {
		err = b.replay.Reach(ctx, goal)
	}
	if err == nil {
		err = fetchArchive(ctx, b.options, b.replay.DB(), b.flags.ArchiveDir)
	}
	if err == nil {
		b.surveyed = time.Now()
	}
	return err
}

// judge returns the errors that waiting does not end, and tells of each other one once.
func (b *standby) judge(err error) error {
	passes := errors.Is(err, place.ErrUnusable) || errors.Is(err, offsite.ErrEmpty) || errors.Is(err, replay.ErrGap) || errors.Is(err, replay.ErrNoBase)
	if err != nil && !passes {
		return err
	}
	reason := ""
	if err != nil {
		reason = err.Error()
	}
	if reason != "" && (b.waitsFor == "" || !errors.Is(err, place.ErrUnusable) && reason != b.waitsFor) {
		_, _ = visible.Fprintln(b.flags.Messages, "waiting:", reason) // The standby goes on without a reader.
	}
	b.waitsFor = reason
	return nil
}

// print writes a line if the standby has advanced.
func (b *standby) print() {
	if b.replay == nil || b.replay.DB() == nil || b.replay.At() == b.printed {
		return
	}
	b.printed = b.replay.At()
	b.printedAt = time.Now()
	_ = b.out.Encode(struct { // The standby goes on without a reader.
		At   offsite.Position `json:"at"`
		Time time.Time        `json:"time"`
	}{b.printed, b.replay.Time()})
}

func (b *standby) close() error {
	if b.replay == nil {
		return nil
	}
	return b.replay.Close()
}
