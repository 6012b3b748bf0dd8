package audit

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"time"

	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
)

// Snapshot says what to verify, and against what.
type Snapshot struct {
	Dir      fs.FS
	Policy   *Policy
	Pin      string               // file of the checkpoint that was verified last; may be empty
	Cosigned string               // file of the same checkpoint with later cosignatures; may be empty
	Salts    *ledgerchain.KeyRing // nil leaves keyed hashes unchecked
	Cores    int                  // all when zero
	Now      time.Time            // the date of the report; it decides nothing, and may be zero
	// Progress may be nil.
	Progress func(check string, done, all uint64)
}

// verification is what the checks of one snapshot hand on to each other.
type verification struct {
	Snapshot
	ctx        context.Context
	report     Report
	manifest   manifest
	signed     []byte // the checkpoint
	pinned     ledgerchain.Checkpoint
	sealKey    [32]byte
	balances   []ledgerchain.Balance
	badPin     *Finding
	books      *rules.Books
	head       ledgerchain.Head
	pinnedPart []ledgerchain.Hash
	unkeyed    uint64
	erased     uint64
	faults     faults
	roots      []ledgerchain.Hash // of the tiles of level 0
	done       uint64
}

// Verify runs the checks in their order. It writes nothing but the pin.
func (s Snapshot) Verify(ctx context.Context) *Report {
	return (&verification{Snapshot: s, ctx: ctx}).run()
}

func (v *verification) run() *Report {
	v.pinned, v.badPin = v.readPin()
	v.report.run([]step{
		{"manifest", v.checkManifest}, {"checkpoint", v.checkCheckpoint}, {"entries", v.checkEntries}, {"pin", v.checkPin},
		{"openings", v.checkOpenings}, {"keyed", v.checkKeyed}, {"balances", v.checkBalances}, {"closings", v.checkClosings},
	})
	if v.report.OK {
		v.report.NotCovered = v.gaps()
	}
	v.report.Snapshot = v.summarize()
	return &v.report
}

// advance counts entries as done, and tells when the auditor has given up.
func (v *verification) advance(check string, entries int) *Finding {
	v.done += uint64(entries)
	if v.Progress != nil {
		v.Progress(check, v.done, v.manifest.size)
	}
	if err := v.ctx.Err(); err != nil {
		return found(ExitUsage, "interrupted", "time to finish", err)
	}
	return nil
}

func (v *verification) checkManifest() (string, *Finding) {
	if wrong := v.openManifest(); wrong != nil {
		if wrong.code == ExitSignature && v.claimsTestOrigin() {
			wrong.advise(adviceOnTest)
		}
		return "", wrong
	}
	needed := []string{balancesFile, checkpointFile, sealKeyFile}
	if _, err := fs.Stat(v.Dir, stateFile); err == nil {
		needed = append(needed, stateFile)
	}
	for _, names := range []statedFiles{plainNames, tileNames} {
		for _, path := range names.all() {
			if _, err := fs.Stat(v.Dir, path); err == nil {
				needed = append(needed, names.all()...)
			}
		}
	}
	for _, path := range needed {
		if !v.manifest.lists(path) {
			return "", unlisted(path)
		}
	}
	for _, file := range v.manifest.files {
		if wrong := file.check(v.Dir); wrong != nil {
			return "", wrong
		}
	}
	return fmt.Sprintf("ledger %s, %d files", v.manifest.ledgerID, len(v.manifest.files)), nil
}

// claimsTestOrigin looks at the checkpoint without verifying it, because a manifest does not name its origin.
func (v *verification) claimsTestOrigin() bool {
	signed, wrong := readFile(v.Dir, checkpointFile, new(bytes.Buffer))
	origin, _, _ := bytes.Cut(signed, []byte("\n"))
	return wrong == nil && isTestOrigin(string(origin))
}

func unlisted(path string) *Finding {
	return found(ExitDamaged, "unlisted_file", "a line in the manifest", "none").in(path)
}

func (v *verification) openManifest() *Finding {
	if _, err := fs.Stat(v.Dir, manifestFile); err != nil { // this is no snapshot at all
		return failedIO(err)
	}
	signed, wrong := readFile(v.Dir, manifestFile, new(bytes.Buffer))
	if wrong != nil {
		return wrong
	}
	opened, wrong := v.Policy.open(manifestFile, signed)
	if wrong != nil {
		return wrong
	}
	var err error
	if v.manifest, err = parseManifest(opened.Text); err != nil {
		return damaged(manifestFile, err)
	}
	return v.Policy.requireSigner(manifestFile, opened, v.manifest.ledgerID+snapshotKeySuffix)
}

func (v *verification) checkCheckpoint() (note string, wrong *Finding) {
	if v.Cosigned == "" {
		v.signed, wrong = readFile(v.Dir, checkpointFile, new(bytes.Buffer))
	} else {
		v.signed, wrong = readGiven(v.Cosigned)
	}
	if wrong != nil {
		return "", wrong
	}
	c, wrong := v.Policy.accept(&v.report, checkpointFile, v.signed)
	switch m := &v.manifest; {
	case wrong != nil:
		return "", wrong
	case !isOriginOf(m.ledgerID, c.Origin):
		return "", found(ExitSignature, "wrong_origin", m.ledgerID, c.Origin).in(checkpointFile)
	case c.Size != m.size || c.Root != m.root:
		return "", found(ExitTree, "tree_mismatch", describeTree(c.Size, c.Root), describeTree(m.size, m.root)).in(manifestFile)
	}
	return v.report.signers(), nil
}

func describeTree(size uint64, root ledgerchain.Hash) string {
	return fmt.Sprintf("size %d with root %s", size, root)
}

func (v *verification) checkEntries() (string, *Finding) {
	m := &v.manifest
	v.openBooks()
	v.scan()
	head := v.head
	if wrong := v.checkTree(); wrong != nil {
		return "", wrong
	}
	if v.faults.chain == nil && (head.Chain != m.head || !head.AnySalt && head.SaltID != m.saltID) {
		return "", found(ExitChain, "head_mismatch", fmt.Sprint(head.Chain, head.SaltID), fmt.Sprint(m.head, m.saltID)).in(manifestFile)
	}
	return fmt.Sprintf("%d in one chain give the signed root", m.size), v.faults.chain
}

func (v *verification) checkTree() *Finding {
	if v.faults.tree != nil {
		return v.faults.tree
	}
	var reader tileReader
	for tile, hashes := range upperTiles(v.roots[:v.manifest.size/tileWidth]) {
		if wrong := reader.compare(v.Dir, tile, hashes); wrong != nil {
			return wrong
		}
	}
	if root := rootOf(v.roots); root != v.manifest.root {
		return found(ExitTree, "root_mismatch", v.manifest.root, root)
	}
	return nil
}

func (v *verification) checkOpenings() (string, *Finding) {
	if v.faults.opening != nil {
		return "", v.faults.opening
	}
	v.report.Erased = v.erased
	return fmt.Sprintf("%d match, %d erased", v.manifest.size-v.report.Erased, v.report.Erased), nil
}

func (v *verification) checkKeyed() (string, *Finding) {
	unkeyed := v.unkeyed
	switch {
	case v.faults.keyed != nil:
		return "", v.faults.keyed
	case v.Salts == nil:
		return noteWithoutKey, notMade
	case unkeyed == 0:
		return fmt.Sprintf("%d recomputed", v.manifest.size), nil
	case unkeyed == v.manifest.size:
		return "", found(ExitChain, "salt_mismatch", "an HMAC key of this hash chain, such as the one with id "+v.manifest.saltID.String(), "a key that no entry uses").at(0)
	}
	return fmt.Sprintf("%d recomputed, keyed check not done for %d under other salts", v.manifest.size-unkeyed, unkeyed), notMade
}
