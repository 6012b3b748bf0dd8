//go:build unix

package node

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"maps"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/http/api/secret"
	"coffer/node/command/operator"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/offline"
	"coffer/node/offsite"
	"coffer/node/offsite/offsitetest"
	"coffer/node/offsite/place"
	"coffer/store/osfile"
)

// restoreRun is a take-over into one directory that a test runs several times.
type restoreRun struct {
	offline.OffsiteRestore
	t        *testing.T
	messages *journalled // of the last run
}

func (s *shippingSite) takeOver() *restoreRun {
	return &restoreRun{t: s.t, messages: &journalled{}, OffsiteRestore: offline.OffsiteRestore{OffsiteFlags: s.flags(), DataDir: filepath.Join(s.t.TempDir(), "new"), TakeOver: true}}
}

func (a *restoreRun) run() (offline.OffsiteReport, error) {
	a.messages.mu.Lock()
	a.messages.text.Reset()
	a.messages.mu.Unlock()
	a.Messages = a.messages
	return offline.RestoreOffsite(a.t.Context(), a.OffsiteRestore)
}

// resumes checks that the next run succeeds, and loads no base.
func (a *restoreRun) resumes() offline.OffsiteReport {
	a.t.Helper()
	report, err := a.run()
	noError(a.t, err)
	said := a.messages.String()
	if !strings.Contains(said, "resuming at entry") || strings.Contains(said, "verify the base") {
		a.t.Errorf("the restore has not gone on with its work:\n%s", said)
	}
	return report
}

// servesOn checks that a node starts on a restored directory, takes one more deposit, and ships it.
func (s *shippingSite) servesOn(dir string, deposits int64) {
	s.t.Helper()
	s.dir = dir
	s.start()
	s.payShipped()
	s.restores(offsite.Point{}, deposits+1)
}

func TestATakeOverChecksTheNewSiteBeforeItEndsTheOldOne(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	const next = "the next data key of the bank of 32 bytes"
	s := openSite(t, nil)
	retired := s.flags()
	s.end(t)
	s.change = func(c *Config) { c.Secrets.Data = next + "," + c.Secrets.Data }
	s.start()
	noError(t, operator.RotateKeys(t.Context(), s.dir, io.Discard))
	s.payShipped()
	isRefused := func(err error, cause string) {
		t.Helper()
		if exit.CodeOf(err) != exit.ExitRefused || !strings.Contains(err.Error(), cause) || len(s.objects("claims")) != 1 {
			t.Fatalf("got %v with the claims %v, want a refusal that says %q", err, s.objects("claims"), cause)
		}
	}
	_, err := offline.VerifyOffsite(t.Context(), retired)
	isRefused(err, "needs the data key")
	isRefused(offline.Follow(t.Context(), retired, t.TempDir(), io.Discard), "needs the data key")
	a := s.takeOver()
	a.Keys = retired.Keys
	_, err = a.run()
	isRefused(err, "needs the data key")

	a.Keys, err = secret.NewDataKeys(next)
	noError(t, err)
	a.DiskReserve = math.MaxInt64 / 8
	_, err = a.run()
	isRefused(err, "MiB to accept payments")
	a.DiskReserve = 0
	salt := a.Salt
	a.Salt = "another salt than that of the bank, of 32 bytes"
	_, err = a.run()
	isRefused(err, "COFFER_HMAC_KEY")
	s.payShipped()

	a.Salt = salt
	if !a.resumes().Complete {
		t.Error("the move is not complete")
	}
	s.servesOn(a.DataDir, 2)
}

func TestWhatATakeOverMakesBelongsToTheOwnerOfTheDirectory(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	s := openArchivingSite(t)
	s.end(t)
	a := s.takeOver()
	a.ArchiveDir = filepath.Join(t.TempDir(), "archive")
	noError(t, os.Mkdir(a.DataDir, 0o700))
	owner := os.Geteuid()
	if owner == 0 && runtime.GOOS == "linux" && isOpenToAll(os.TempDir()) { // Only root can make files for another user.
		owner = 4242
		noError(t, os.Chown(a.DataDir, owner, owner))
		isRefusedFor := func(path string) {
			t.Helper()
			_, err := a.run()
			isRight := exit.CodeOf(err) == exit.ExitRefused && strings.Contains(err.Error(), "would lack access: "+path)
			if !isRight || len(s.objects("claims")) != 1 {
				t.Fatalf("an owner who cannot %s gets %v", path, err)
			}
		}
		noError(t, os.Chmod(filepath.Dir(a.DataDir), 0o700))
		isRefusedFor("open " + a.DataDir)
		for dir := filepath.Dir(a.DataDir); dir != filepath.Clean(os.TempDir()); dir = filepath.Dir(dir) {
			noError(t, os.Chmod(dir, 0o755))
		}
		isRefusedFor("write to " + s.root)
		noError(t, filepath.WalkDir(s.root, func(path string, _ fs.DirEntry, _ error) error { return os.Chown(path, owner, owner) }))
	}
	handover := datadir.BeginHandover(a.DataDir)
	_, err := a.run()
	noError(t, err)
	noError(t, handover.Finish())
	var paths []string
	for _, dir := range []string{a.DataDir, a.ArchiveDir, s.root} {
		noError(t, filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
			paths = append(paths, path)
			return err
		}))
	}
	for _, path := range paths {
		got, err := osfile.Owner(path)
		if err != nil || got != owner {
			t.Errorf("%s belongs to user %d, want %d: %v", path, got, owner, err)
		}
	}
}

// isOpenToAll reports whether every user can enter a directory.
func isOpenToAll(dir string) bool {
	info, err := os.Stat(dir)
	return err == nil && info.Mode()&0o001 != 0 && (dir == filepath.Dir(dir) || isOpenToAll(filepath.Dir(dir)))
}

// tripwire takes a place down when an object whose name has a prefix is opened or created, once.
type tripwire struct {
	*offsitetest.Faulty
	prefix  string
	tripped atomic.Bool
}

func (p *tripwire) trip(name string) {
	if strings.HasPrefix(name, p.prefix) && !p.tripped.Swap(true) {
		p.Set(offsitetest.Down)
	}
}

// Open implements place.Place.
func (p *tripwire) Open(ctx context.Context, name string) (io.ReadCloser, error) {
	p.trip(name)
	return p.Faulty.Open(ctx, name)
}

// Create implements place.Place. The object is stored before the place goes down.
func (p *tripwire) Create(ctx context.Context, name string, content io.Reader) error {
	err := p.Faulty.Create(ctx, name, content)
	p.trip(name)
	return err
}

func TestATakeOverThatTheStoreInterruptsIsRunAgainToItsEnd(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	s := openSite(t, nil)
	for range 3 {
		s.payShipped()
	}
	a := s.takeOver()
	for _, c := range []struct{ name, advice string }{
		{offsite.SegmentName(1, uint64(len(s.objects("log")))), "running the command again resumes from there"},
		{"claims/2", "may already have taken over the offsite store (as epoch 2)"},
	} {
		a.Address.Place = &tripwire{Faulty: &offsitetest.Faulty{Place: place.NewDirectory(s.root)}, prefix: c.name}
		_, err := a.run()
		if !errors.Is(err, place.ErrUnusable) || !strings.Contains(err.Error(), c.advice) {
			t.Fatalf("a store that fails at %s gives %v", c.name, err)
		}
	}
	a.Address = addressOfDirectory(s.root)
	report := a.resumes()
	if !report.Complete || report.Epoch != 3 {
		t.Errorf("the last run begins epoch %d, complete: %v", report.Epoch, report.Complete)
	}
	s.servesOn(a.DataDir, 3)
}

func TestAMoveIsNotCompleteIfALaterEpochHasVanished(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	s := openSite(t, nil)
	_, report, err := s.restore(offsite.Point{}, true)
	noError(t, err)
	noError(t, os.RemoveAll(filepath.Join(s.root, "log", "2")))
	a := s.takeOver()
	again, err := a.run()
	noError(t, err)
	if !report.Complete || again.Complete || !strings.Contains(a.messages.String(), "offsite store (epoch 2) is empty") {
		t.Errorf("the first move is complete: %v, and the second: %v\n%s", report.Complete, again.Complete, a.messages)
	}
}

// waitingNote also names the time so far, if the attempt that failed has taken a second.
var waitingNote = regexp.MustCompile(`(?m)^waiting( for \S+ so far)?: the offsite store cannot be used`)

func TestARestoreWaitsForADiskThatIsAwayAndSaysSo(t *testing.T) {
	t.Parallel()
	s := openSite(t, nil)
	last := s.payShipped()
	wire := &tripwire{Faulty: &offsitetest.Faulty{Place: place.NewDirectory(s.root)}, prefix: "base/"} // Every restore needs a base.
	messages := &journalled{}
	flags := s.flags()
	flags.Address.Place = wire
	flags.Messages = messages
	flags.RetryTimeout = time.Hour
	done := make(chan error, 1)
	go func() {
		report, err := offline.RestoreOffsite(t.Context(), offline.OffsiteRestore{OffsiteFlags: flags, DataDir: filepath.Join(t.TempDir(), "new")})
		if err == nil && report.At.Compare(last) < 0 {
			err = errors.New("the restore ends at " + report.At.String())
		}
		done <- err
	}()
	eventually(t, "the restore waits or ends", func() bool { return waitingNote.MatchString(messages.String()) || len(done) > 0 })
	if len(done) > 0 {
		t.Fatalf("the restore has ended with %v, and says:\n%s", <-done, messages)
	}
	wire.Set(offsitetest.Sound)
	noError(t, <-done)
}

func TestARehearsalAddsNothingToAnArchiveThatIsInUse(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	s := openArchivingSite(t)
	s.end(t)
	name := s.neededFile
	own := t.TempDir()
	for _, c := range []struct {
		dir     string
		fetches bool
	}{{s.config.ArchiveDir, false}, {own, true}, {own, true}} {
		_ = os.Remove(filepath.Join(c.dir, name)) // The directory of the rehearsal is empty at first.
		before := contentsOf(t, c.dir)
		a := s.takeOver()
		a.TakeOver = false
		a.ArchiveDir = c.dir
		report, err := a.run()
		noError(t, err)
		hasFetched := !maps.Equal(before, contentsOf(t, c.dir))
		if hasFetched != c.fetches || report.WithoutArchives == c.fetches || strings.Contains(a.messages.String(), name) == c.fetches {
			t.Errorf("%+v: files were fetched: %v, and the rehearsal says:\n%s", c, hasFetched, a.messages)
		}
	}
}
