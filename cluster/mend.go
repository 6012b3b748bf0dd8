package cluster

import (
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"

	"coffer/store/osfile"
)

// These functions change the raft.db of a stopped node during a repair or a recovery. Of cfg they need the ids and Dir.

// DropEntries removes the oldest entries of a log that is not Broken, up to one that the state durably holds.
func DropEntries(cfg Config, through uint64) error {
	return changeFile(cfg, func(files *storage) error { return files.logs.DeleteRange(1, through) })
}

// RaiseTerm lets a node know of a term, as a call of that term's leader would. It keeps the vote and the log.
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

// unknownCandidate has the vote of a node that may have forgotten for whom it has voted. No node has that address.
const unknownCandidate = "\x00unknown"

// ReplaceLog puts an empty log in the place of a damaged one. The node must durably have a Fresh state, and term must
// be at least that of its Donation. The node then votes for nobody in that term, so it never votes twice.
// A crash leaves the old file, or a new one that a start refuses as damaged because of the old watermark.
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
