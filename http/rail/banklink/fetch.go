package banklink

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"coffer/fsm/payment/link"
	"coffer/http/rail/bankfile"
	"coffer/http/rail/banklink/folder"
)

// stampPrecision is how coarse the time of a file may be. A file can change within it, and keep its size and time.
const stampPrecision = 2 * time.Second

// original is what is known of a file in the bank's folder. It spares reading a file that stays.
type original struct {
	folder.File
	result link.File // with its texts in the clear
	raw    link.Hash // of its bytes
	seenAt time.Time // when it was first listed with this size and time
	readAt time.Time
	stays  bool // the bank has not let it be removed
}

func (o *original) isStill(f folder.File) bool {
	return o.Size == f.Size && o.Modified.Equal(f.Modified)
}

// fetcher makes the attempts to fetch.
type fetcher struct {
	*worker
	known map[string]*original // by name; nil before the first attempt

	// These belong to one attempt.
	bank    *folder.Folder
	keys    keys
	waiting []link.File
	forbids bool // a removal has failed
}

func (w *worker) fetching() *duty {
	return &duty{worker: w, direction: link.Fetch, attempt: (&fetcher{worker: w}).fetch}
}

// fetch looks at each file in the folder, the oldest first. One that fails holds up no other.
func (f *fetcher) fetch(ctx context.Context, why occasion) (err error) {
	f.bank, f.keys, err = f.open(ctx, &f.config, f.config.Fetch)
	if err != nil {
		return err
	}
	defer func() { _ = f.bank.Close() }()
	if f.known == nil {
		f.copies.sweep()
	}
	// A cluster that has missed a batch must not take away the files of the one that has made it.
	if err := f.guard(ctx); err != nil {
		return err
	}
	originals, err := f.list()
	if err != nil {
		return err
	}
	f.waiting = nil
	f.forbids = false
	var failed error
	for _, o := range originals {
		err := f.attend(ctx, o, why)
		if ctx.Err() != nil || errors.Is(err, link.ErrChanged) {
			return cmp.Or(ctx.Err(), err)
		}
		if err != nil && !errors.Is(err, errMoving) {
			failed = cmp.Or(failed, fmt.Errorf("%s: %w", o.Name, err))
		}
		if o.result.Status == link.Held || o.result.Status == link.Refused {
			f.waiting = append(f.waiting, o.result)
		}
	}
	return cmp.Or(failed, f.publish(ctx, failed == nil))
}

// list returns the files that are meant for the link, and forgets those that are gone or have changed.
func (f *fetcher) list() (originals []*original, err error) {
	files, err := f.bank.List()
	if err != nil {
		return nil, err
	}
	files = slices.DeleteFunc(files, f.skips)
	slices.SortStableFunc(files, func(a, b folder.File) int { return a.Modified.Compare(b.Modified) })
	before := f.known
	f.known = map[string]*original{}
	for _, file := range files {
		o := before[file.Name]
		if o == nil || !o.isStill(file) {
			o = &original{File: file, seenAt: f.Clock()}
		}
		f.known[file.Name] = o
		originals = append(originals, o)
	}
	return originals, nil
}

// skips is true for unfinished files, and for the link's own if the bank has one folder for both ways.
func (f *fetcher) skips(file folder.File) bool {
	name := strings.ToLower(file.Name)
	isUnfinished := strings.HasPrefix(name, ".") || strings.HasSuffix(name, partEnding) || strings.HasSuffix(name, ".tmp")
	_, isBatch := bankfile.BatchNumber(messageOf(file.Name))
	return isUnfinished || isBatch && f.config.Send == f.config.Fetch
}

// attend reads a file unless its result is known, and removes it once it is imported. A person's
// run judges anew all that wait, since the books or the keys may have changed.
func (f *fetcher) attend(ctx context.Context, o *original, why occasion) error {
	isKnown := o.readAt.Sub(o.seenAt) >= stampPrecision
	if !isKnown || why.asked && o.result.Status != link.Imported {
		began := f.Clock()
		o.readAt = time.Time{}
		if err := f.take(ctx, o); err != nil {
			return err
		}
		o.readAt = began
	}
	if o.result.Status != link.Imported || o.stays && f.forbids {
		return nil
	}
	return f.remove(ctx, o)
}

// remove takes an imported file out of the folder, unless it has changed. A bank may forbid that,
// and each attempt then tries only one of the files that have stayed.
func (f *fetcher) remove(ctx context.Context, o *original) error {
	if err := f.Gate.Pass(ctx); err != nil {
		return err
	}
	file, err := f.bank.Read(o.Name)
	if err != nil {
		return movingIfGone(err)
	}
	raw, err := hashAndClose(file)
	if err != nil {
		return err
	}
	if raw != o.raw {
		delete(f.known, o.Name)
		return errMoving
	}
	if err := f.checkStill(o); err != nil {
		return err
	}
	err = f.bank.Remove(o.Name)
	o.stays = err != nil
	f.forbids = f.forbids || o.stays
	return nil
}
