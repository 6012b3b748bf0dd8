package archiver

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"maps"
	"slices"
	"sync"
	"time"

	"coffer/store"
	"coffer/store/archivefile"
)

const (
	// lookPause is the pause between two looks at all files. Each file adds lookPausePerFile to it.
	lookPause        = 5 * time.Second
	lookPausePerFile = 100 * time.Millisecond
	// readInterval is how long a file that has passed is left alone, unless it changes.
	readInterval = 24 * time.Hour
	// readRate is the most bytes that the scan reads in a second.
	readRate = 16 << 20
	// retryPause is the shortest time before a file that has failed is read again.
	retryPause = 2 * time.Second
	// retryShare makes that pause so many times as long as the read took, which leaves time for other files.
	retryShare = 10
	// idlePause is how long the scan rests when no file is due.
	idlePause = 250 * time.Millisecond
	// checkTimeout is how long Check may read files in doubt.
	checkTimeout = 10 * time.Second
)

// Scan finds the archive files that a node cannot read. It looks often whether each is there, and
// verifies each once a day. It keeps what it knows in memory only. Any goroutine may use it.
type Scan struct {
	Disk   *store.ArchiveDisk
	needed func() []store.ArchiveFile

	mu    sync.Mutex // never held during a call to the disk
	known map[string]*finding
}

// finding is what is known of one file.
type finding struct {
	file     store.ArchiveFile
	modified time.Time // at the last look that found it; zero before
	absent   error     // ends with the next look that finds it
	damaged  error     // ends when the file is verified
	changed  bool      // it was written to or away, and has not been verified since
	due      time.Time // of its next verification
	doubts   int       // counts the events that make a verification under way out of date
}

// NewScan makes a scan of the files that needed returns.
func NewScan(disk *store.ArchiveDisk, needed func() []store.ArchiveFile) *Scan {
	return &Scan{Disk: disk, needed: needed, known: map[string]*finding{}}
}

// Run scans until the context ends. Looks go on beside the reading, so a large file does not delay them.
func (s *Scan) Run(ctx context.Context) {
	var looking sync.WaitGroup
	defer looking.Wait()
	looking.Go(func() {
		for ctx.Err() == nil {
			files := s.Look(ctx)
			rest(ctx, lookPause+time.Duration(files)*lookPausePerFile)
		}
	})
	for ctx.Err() == nil {
		if !s.VerifyNext(ctx, time.Now()) {
			rest(ctx, idlePause)
		}
	}
}

func rest(ctx context.Context, length time.Duration) {
	select {
	case <-time.After(length):
	case <-ctx.Done():
	}
}

// Look notes which of the needed files are missing, have another size or have changed, and returns
// how many are needed. It reads none of them.
func (s *Scan) Look(ctx context.Context) int {
	files := s.needed()
	s.track(files)
	s.lookAt(ctx, files)
	return len(files)
}

// track begins to watch new files, and forgets those that are not needed any more.
func (s *Scan) track(files []store.ArchiveFile) {
	s.mu.Lock()
	defer s.mu.Unlock()
	now, needed := time.Now(), map[string]bool{}
	for _, f := range files {
		needed[f.Name()] = true
		s.findingOf(f, now)
	}
	maps.DeleteFunc(s.known, func(name string, _ *finding) bool { return !needed[name] })
}

// findingOf needs the lock. A new finding is due at the given time.
func (s *Scan) findingOf(f store.ArchiveFile, due time.Time) *finding {
	if s.known[f.Name()] == nil {
		s.known[f.Name()] = &finding{file: f, due: due}
	}
	return s.known[f.Name()]
}

// lookAt returns why each file is not in place. It asks a disk that hangs no further, because each
// question would cost a thread and the caller's time.
func (s *Scan) lookAt(ctx context.Context, files []store.ArchiveFile) []error {
	problems := make([]error, len(files))
	var hung error
	for i, f := range files {
		if hung != nil {
			problems[i] = hung
			continue
		}
		modified, err := s.Disk.Present(ctx, f)
		problems[i] = err
		if errors.Is(err, store.ErrHung) {
			hung = err
		}
		if ctx.Err() == nil {
			s.noteLook(f.Name(), modified, err)
		}
	}
	return problems
}

func (s *Scan) noteLook(name string, modified time.Time, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	k := s.known[name]
	if k == nil {
		return
	}
	if errors.Is(err, archivefile.ErrDamaged) {
		k.damaged = err
	}
	wasAway, rewritten := k.absent != nil, !k.modified.IsZero() && !k.modified.Equal(modified)
	k.absent = err
	if err != nil {
		return
	}
	k.modified = modified
	if wasAway || rewritten {
		k.changed, k.due = true, time.Time{}
		k.doubts++
	}
}

// Failed notes that a reader could not read a file. It does not wait for the disk.
func (s *Scan) Failed(f store.ArchiveFile, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	k := s.findingOf(f, time.Now())
	switch {
	case isAway(err):
		k.absent = err
	case k.damaged == nil:
		k.damaged, k.due = err, time.Now().Add(retryPause)
		k.doubts++
	}
}

// isAway reports whether an error says nothing about the content of a file.
func isAway(err error) bool { return errors.Is(err, fs.ErrNotExist) || errors.Is(err, store.ErrHung) }

// VerifyNext reads one file that is due at a time, at the scan's pace. It returns false if there is none.
func (s *Scan) VerifyNext(ctx context.Context, now time.Time) bool {
	next, found := s.next(now)
	if found {
		s.verify(ctx, next, now, func(bytes int) { rest(ctx, time.Duration(bytes)*time.Second/readRate) })
	}
	return found
}

// next prefers a damaged file, so that its alarm ends soon after it is mended. Files that are due at the same
// time come in the map's random order, so a node that restarts often does not always read the same ones.
func (s *Scan) next(now time.Time) (next finding, found bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, k := range s.known {
		if k.absent != nil || k.due.After(now) {
			continue
		}
		if !found || k.comesBefore(&next) {
			next, found = *k, true
		}
	}
	return next, found
}

func (k *finding) comesBefore(other *finding) bool {
	if (k.damaged != nil) != (other.damaged != nil) {
		return k.damaged != nil
	}
	return k.due.Before(other.due)
}

// verify reads a file and notes the result. Before is a copy of its finding.
func (s *Scan) verify(ctx context.Context, before finding, now time.Time, pace func(bytes int)) {
	began := time.Now()
	_, err := s.Disk.Verify(ctx, before.file, pace)
	s.mu.Lock()
	defer s.mu.Unlock()
	k := s.known[before.file.Name()]
	switch {
	case k == nil || ctx.Err() != nil:
	case isAway(err):
		k.absent = err
	case k.doubts != before.doubts: // It stays due.
	case err != nil:
		k.damaged = err
		k.changed = false
		k.due = now.Add(max(retryPause, retryShare*time.Since(began)))
	default:
		k.damaged = nil
		k.changed = false
		k.due = now.Add(readInterval)
	}
}

// Check says for each file why it cannot be read, or nil. It looks at all of them now. It also verifies
// those that were damaged or have changed, as far as checkTimeout lasts.
func (s *Scan) Check(ctx context.Context, files []store.ArchiveFile) []error {
	problems := s.lookAt(ctx, files)
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	for i, f := range files {
		k := s.about(f)
		if problems[i] == nil && (k.damaged != nil || k.changed) {
			s.verify(ctx, k, time.Now(), nil)
			k = s.about(f)
		}
		problems[i] = cmp.Or(problems[i], k.damaged)
	}
	return problems
}

// about returns a copy of a file's finding, which is empty if the scan does not watch that file.
func (s *Scan) about(f store.ArchiveFile) finding {
	s.mu.Lock()
	defer s.mu.Unlock()
	k := s.known[f.Name()]
	if k == nil {
		return finding{}
	}
	return *k
}

// Problems returns the files that cannot be read, sorted by name. It does not wait for the disk.
func (s *Scan) Problems() (all []*store.ArchiveError) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, k := range s.known {
		problem := cmp.Or(k.absent, k.damaged)
		if problem != nil {
			all = append(all, &store.ArchiveError{File: name, Err: problem})
		}
	}
	slices.SortFunc(all, func(a, b *store.ArchiveError) int { return cmp.Compare(a.File, b.File) })
	return all
}
