package banklink

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/banklink/folder"
)

// stampPrecision is how coarse the time of a file may be. A file can change within it, and keep its size and time.
const stampPrecision = 2 * time.Second

// original is what is known of a file from the bank. It spares reading a file that stays.
type original struct {
	folder.File
	result link.File // with its texts in the clear
	raw    link.Hash // of its bytes
	path   string    // of its copy in inbox/
	isGone bool      // from the bank's folder, so that only the copy is left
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
	known      map[string]*original // by name; nil before the first attempt
	gone       map[string]*original // by their paths in inbox/
	downloaded map[link.Hash]bool   // the bytes that this fetcher has had from the bank, while they wait

	// These belong to one attempt.
	bank    *folder.Folder
	keys    keys
	copyKey string // for the file in hand
	waiting []link.File
	judged  map[link.Hash]bool // the bytes and contents whose earlier listing is out of date
	forbids bool               // a removal has failed
}

func (w *worker) fetching() *duty {
	return &duty{worker: w, direction: link.Fetch, attempt: (&fetcher{worker: w, downloaded: map[link.Hash]bool{}}).fetch}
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
	f.judged = map[link.Hash]bool{}
	f.forbids = false
	failed := f.attendAll(ctx, originals, why)
	if endsAttempt(ctx, failed) {
		return failed
	}
	gone, err := f.listGone()
	if err == nil {
		err = f.attendAll(ctx, gone, why)
	}
	if endsAttempt(ctx, err) {
		return err
	}
	failed = cmp.Or(failed, err)
	return cmp.Or(failed, f.publish(ctx, failed == nil))
}

func endsAttempt(ctx context.Context, err error) bool {
	return err != nil && (ctx.Err() != nil || errors.Is(err, link.ErrChanged))
}

// attendAll goes on after a failure, and returns the first.
func (f *fetcher) attendAll(ctx context.Context, originals []*original, why occasion) (failed error) {
	for _, o := range originals {
		err := f.attend(ctx, o, why)
		if ctx.Err() != nil || errors.Is(err, link.ErrChanged) {
			return cmp.Or(ctx.Err(), err)
		}
		if err != nil && !errors.Is(err, errMoving) {
			failed = cmp.Or(failed, fmt.Errorf("%s: %w", o.Name, err))
		}
		if o.result.Status != "" && o.result.SHA256 != "" {
			f.judged[o.raw] = true
			f.judged[o.result.SHA256] = true
		}
		if o.result.Status == link.Held || o.result.Status == link.Refused {
			f.waiting = append(f.waiting, o.result)
		}
	}
	return failed
}

// listGone returns the files of inbox/ that the bank's folder no longer has, the oldest first.
func (f *fetcher) listGone() (gone []*original, err error) {
	arrivals, err := f.copies.arrivals()
	if err != nil {
		return nil, err
	}
	atBank := map[string]bool{}
	for _, o := range f.known {
		atBank[o.path] = true
	}
	before := f.gone
	f.gone = map[string]*original{}
	waits := map[link.Hash]bool{}
	for _, a := range arrivals {
		waits[a.raw] = true
		if !atBank[a.path] {
			o := cmp.Or(before[a.path], &original{File: a.File, raw: a.raw, path: a.path, isGone: true})
			f.gone[a.path] = o
			gone = append(gone, o)
		}
	}
	maps.DeleteFunc(f.downloaded, func(raw link.Hash, _ bool) bool { return !waits[raw] })
	slices.SortStableFunc(gone, func(a, b *original) int { return a.Modified.Compare(b.Modified) })
	return gone, nil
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

// skips is true for unfinished and unwanted files, and for the link's own if the bank has one folder for both ways.
func (f *fetcher) skips(file folder.File) bool {
	name := strings.ToLower(file.Name)
	isUnfinished := strings.HasPrefix(name, ".") || strings.HasSuffix(name, partEnding) || strings.HasSuffix(name, ".tmp")
	_, isBatch := bankfile.BatchNumber(messageAtBank(&f.config, file.Name))
	isOwn := isBatch && f.config.Send == f.config.Fetch
	return isUnfinished || isOwn || !isWanted(f.config.FetchOnly, file.Name)
}

// attend reads a file unless its result is known, and removes it once it is imported or dismissed. A person's
// run judges anew all that wait, since the books or the keys may have changed.
func (f *fetcher) attend(ctx context.Context, o *original, why occasion) error {
	isKnown := o.readAt.Sub(o.seenAt) >= stampPrecision
	if o.isGone { // Its copy does not change.
		isKnown = !o.readAt.IsZero()
	}
	isAskedFor := why.asked && !o.result.Status.IsFinal()
	needsPlan := o.result.Status == link.Held && f.Clock().Sub(o.readAt) > planLifetime
	if !isKnown || isAskedFor || needsPlan {
		began := f.Clock()
		o.readAt = time.Time{}
		if err := f.take(ctx, o); err != nil {
			return err
		}
		o.readAt = began
	}
	if o.isGone {
		f.copies.release(o)
		return nil
	}
	isForbidden := o.stays && f.forbids
	if !o.result.Status.IsFinal() || isForbidden {
		return nil
	}
	return f.remove(ctx, o)
}

// remove takes a file out of the folder, unless it has changed. A bank may forbid that,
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
