package cluster

import (
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"

	"coffer/store/osfile"
)

// The functions in this file change the raft.db of a stopped node during a repair or a recovery. In cfg they need only
// NodeID, ClusterID and Dir.

// DropEntries removes the log's entries up to and including through. The state must durably contain that entry, and
// SurveyLog must not have reported the log as Broken.
func DropEntries(cfg Config, through uint64) error {
	return changeFile(cfg, func(files *storage) error { return files.logs.DeleteRange(1, through) })
}

// RaiseTerm raises the node's stored term to at least term, as a request from that term's leader would. It keeps the vote
// and the log.
func RaiseTerm(cfg Config, term uint64) error {
	return changeFile(cfg, func(files *storage) error {
		return files.votes.SetUint64([]byte(keyCurrentTerm), max(term, files.votes.term))
	})
}

func changeFile(cfg Config, change func(*storage) error) error {
	cfg.Observe = cfg.Observe.complete()
	path := filepath.Join(cfg.Dir, fileName)
	inspected, held, _, err := openInspected(path)
	if err == nil {
		err = inspected.Close()
	}
	if err != nil {
		return err
	}
	bolt, err := openBolt(path)
	if err != nil {
		return err
	}
	files, err := wrapForWriting(bolt, held, cfg, newFailure(func(error) {}), testHooks{})
	if err != nil {
		return err
	}
	return errors.Join(change(files), files.close())
}

// unknownCandidate is stored as the vote of a node that may have lost the record of its real vote. No node has this address,
// so raft grants no vote in that term.
const unknownCandidate = "\x00unknown"

// ReplaceLog replaces a damaged log with an empty one. The node must already have durably stored a state from a Fresh
// StateRequest, and term must be at least the Term of that Donation. The node then votes for nobody in that term, so it
// never votes twice. A crash leaves either the old file, or the new file with the old watermark, which the next start
// rejects as damaged.
func ReplaceLog(cfg Config, term uint64) error {
	err := removeIfThere(filepath.Join(cfg.Dir, tempName))
	if err != nil {
		return err
	}
	err = createFileWith(cfg, map[string][]byte{
		keyCurrentTerm: binary.BigEndian.AppendUint64(nil, term),
		keyVote:        vote{term: term, candidate: []byte(unknownCandidate)}.encode(),
	})
	if err != nil {
		return err
	}
	return errors.Join(removeIfThere(filepath.Join(cfg.Dir, watermarkName)), osfile.SyncDir(cfg.Dir))
}

func removeIfThere(path string) error {
	err := os.Remove(path)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	return err
}
