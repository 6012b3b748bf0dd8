package archiver

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/ledgerchain"
	"coffer/node/alarm"
	"coffer/store"
)

// submitTimeout is how long each command of a run may wait for a leader.
const submitTimeout = 15 * time.Second

// Uploader joins the offsite store for one run, and returns Run.Upload and Run.Stored.
type Uploader func(context.Context) (upload func(context.Context, store.ArchiveFile) error, stored map[string]bool, err error)

// Config is what a Service needs of its node.
type Config struct {
	Disk     *store.ArchiveDisk
	Owner    string // as in Run
	Salts    *ledgerchain.KeyRing
	Latest   func() *store.View // the newest state of this node
	Reader   fsm.Reader
	Proposer fsm.Proposer
	Uploader Uploader
	BackUp   func(context.Context) error // as in Run

	Alarms *alarm.Raiser
	// HasCaughtUp reports whether the node has applied what was committed when it started.
	HasCaughtUp func() bool
	// Fatal ends the node when its state is damaged.
	Fatal  func(error)
	Logger *slog.Logger
}

// Service is the archive of one running node. It scans the files, raises their alarm, and lets operators archive.
type Service struct {
	*Scan
	config  Config
	running sync.Mutex // held during a run
}

// NewService does not touch the disk, so one that hangs does not delay the start of a node.
func NewService(c Config) *Service {
	s := &Service{config: c}
	s.Scan = NewScan(c.Disk, s.NeededFiles)
	if c.Disk.Dir != "" { // A node that was started without an archive is meant to have none.
		c.Disk.Failed = s.Failed
	}
	return s
}

// NeededFiles returns the files with rows that have left the state.
func (s *Service) NeededFiles() (needed []store.ArchiveFile) {
	defer store.OnDamage(s.config.Fatal)
	v := s.config.Latest()
	defer v.Close()
	for _, h := range archive.Histories() {
		for f := range h.Journal.ArchiveFiles(v, 0) {
			if f.First < h.Journal.First(v) {
				needed = append(needed, f)
			}
		}
	}
	return needed
}

// Archive does one Run for an operator. It refuses while another is under way on this node.
func (s *Service) Archive(ctx context.Context, operator fsm.Origin, keep bool, tell func(Step) error) error {
	if !s.running.TryLock() {
		return errors.New("another coffer archive is running on this node; wait until it has finished")
	}
	defer s.running.Unlock()
	upload, stored, err := s.config.Uploader(ctx)
	if err != nil {
		return err
	}
	run := Run{
		Disk: s.Disk, Owner: s.config.Owner, Keep: keep, Salts: s.config.Salts, Tell: tell, Upload: upload, Stored: stored, BackUp: s.config.BackUp,
		Reader: s.config.Reader, Proposer: boundedProposer{s.config.Proposer},
		Caller: func(ctx context.Context) fsm.Caller { return fsm.NewCaller(ctx, operator) },
	}
	return run.Do(ctx)
}

// WarnIfAbsent logs that a node without an archive cannot read old history. On all other nodes
// the scan reports what is missing.
func (s *Service) WarnIfAbsent() {
	needed := s.NeededFiles()
	if s.Disk.Dir == "" && len(needed) > 0 {
		s.config.Logger.Warn("an archive file is not in place: payments go on, and requests for archived history get 503", "file", needed[0].Name(), "err", store.ErrNoArchive)
	}
}

// boundedProposer gives each command of a long run a timeout of its own.
type boundedProposer struct{ fsm.Proposer }

func (p boundedProposer) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	ctx, cancel := context.WithTimeout(ctx, submitTimeout)
	defer cancel()
	return p.Proposer.Propose(ctx, r)
}
