package cluster

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"

	"github.com/hashicorp/raft"
	bbolterrors "go.etcd.io/bbolt/errors"

	"coffer/store/osfile"
)

// ErrLogDamaged is wrapped by the fatal error of a running node whose raft.db does not hold what was written to it.
var ErrLogDamaged = errors.New("raft.db is damaged")

// errForeign is the cause of the error for a raft.db that belongs to another node.
var errForeign = errors.New("it is another node's file")

// IsDamage reports whether an error from Open means that the files are damaged. That is true of every Refused error, except
// when the files belong to another node or are locked by another process.
func IsDamage(err error) bool {
	_, isRefused := errors.AsType[*Refused](err)
	return isRefused && !errors.Is(err, errForeign) && !errors.Is(err, bbolterrors.ErrTimeout)
}

// LogSurvey says how much of a stopped node's raft.db can be relied on.
type LogSurvey struct {
	// Broken says why neither the entries nor the vote can be trusted. It is nil if at most some entries are damaged.
	Broken      error
	First, Last uint64     // 0 for an empty log
	LastDamaged uint64     // the newest entry that fails its checksum, or 0
	Term        uint64     // the node's current term
	Membership  Membership // the newest in the log; its index is 0 if there is none
}

// SurveyLog reads all of raft.db from the disk without changing it. It needs no state, and in cfg only NodeID, ClusterID and
// Dir. Damage is described in the LogSurvey and is not returned as an error. SurveyLog does return an error if the file
// belongs to another node, or if the operating system denies access to it.
func SurveyLog(cfg Config) (survey LogSurvey, err error) {
	cfg.Observe = cfg.Observe.complete()
	err = survey.read(cfg)
	if IsDamage(err) || errors.Is(err, syscall.EIO) {
		survey.Broken = err
		return survey, nil
	}
	return survey, err
}

func (s *LogSurvey) read(cfg Config) (err error) {
	path := filepath.Join(cfg.Dir, fileName)
	info, err := os.Stat(path)
	if err != nil {
		return err
	}
	if info.Size() == 0 {
		return refuse(nil, "raft.db is empty")
	}
	osfile.ForgetPath(path)
	bolt, held, _, err := openInspected(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, bolt.Close()) }()
	err = checkIdentity(bolt, cfg)
	if err != nil {
		return err
	}
	files, err := wrap(bolt, held, cfg, newFailure(func(error) {}), testHooks{})
	if err != nil {
		return err
	}
	s.First = held.first
	s.Last = held.last()
	s.Term = files.votes.term
	newestTerm, err := s.readEntries(files.logs)
	if err != nil {
		return err
	}
	return errors.Join(files.reachesBehind(cfg.Dir, s.LastDamaged), files.checkTerm(newestTerm))
}

func (s *LogSurvey) readEntries(logs *logStore) (term uint64, err error) {
	for index := max(s.First, 1); index <= s.Last; index++ {
		var entry raft.Log
		if logs.GetLog(index, &entry) != nil {
			s.LastDamaged = index
			continue
		}
		if entry.Term < term {
			return 0, refuse(nil, "raft.db is damaged: its entries are out of order, and fall from term %d to term %d at entry %d", term, entry.Term, index)
		}
		term = entry.Term
		if entry.Type != raft.LogConfiguration {
			continue
		}
		s.Membership, err = DecodeMembership(index, entry.Data)
		if err != nil {
			return 0, fmt.Errorf("entry %d: %w", index, err)
		}
	}
	return term, nil
}
