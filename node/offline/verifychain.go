package offline

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"coffer/ledgerchain"
	"coffer/node/keystore"
)

// SegmentSize is how many entries a running node verifies in one view.
const SegmentSize = 64 << 10

// chain recomputes every entry: sequence, links, commitments, keyed hashes, and
// whether the last one is the end that is stored.
func (v *verifier) chain(done *Check) error {
	if v.salts == nil {
		done.Note = "keyed check not done: no HMAC key was given (COFFER_HMAC_KEY or --salt-file)"
		done.Skipped = true
	}
	if err := v.archiveFiles(done); err != nil {
		return err
	}
	run, err := v.verifyChain(done)
	if err != nil || run == nil {
		return err
	}
	if n := run.Erased(); n > 0 {
		done.addNote(fmt.Sprintf("%d entries have erased content, which could not be checked", n))
	}
	fault := run.Fault()
	if fault == nil {
		if fault, err = v.compareEnd(run); err != nil {
			return err
		}
	}
	if fault != nil && fault.Reason != ledgerchain.RootMismatch {
		done.addFault(fault)
	}
	if n := run.Unkeyed(); n > 0 && v.salts != nil {
		done.add(fmt.Errorf("%d entries were hashed with another HMAC key than the given one (id %s); the hash chain currently uses the key with id %s: check COFFER_HMAC_KEY or --salt-file",
			n, strings.Join(keystore.SaltIDs(v.salts), " or "), run.End().SaltID))
	}
	return nil
}

// compareEnd compares the end of the chain with the stored one.
func (v *verifier) compareEnd(run *ledgerchain.Run) (*ledgerchain.Fault, error) {
	if first := v.firstEntry(); first > 0 {
		return ledgerchain.VerifyTree(v.view, first, run.End().Size), nil
	}
	state, err := ledgerchain.StateOf(v.view)
	if err != nil {
		return nil, err
	}
	var fault *ledgerchain.Fault
	if err := run.CheckEnd(&state); err != nil && !errors.As(err, &fault) {
		return nil, err
	}
	return fault, nil
}

// tree compares the Merkle root and every stored tile with the entries.
func (v *verifier) tree(done *Check) error {
	run, err := v.verifyChain(done)
	if err != nil || run == nil {
		return err
	}
	fault := run.Fault()
	if fault == nil {
		if fault, err = v.compareEnd(run); err != nil {
			return err
		}
	}
	switch {
	case fault == nil:
	case fault.Reason == ledgerchain.RootMismatch:
		done.addFault(fault)
	default:
		done.Note = fmt.Sprintf("the Merkle root was not compared: the chain is broken at entry %d", fault.Index)
		done.Skipped = true
	}
	if v.firstEntry() > 0 {
		return nil // compareEnd has read the tiles that need no archive.
	}
	if err := cmp.Or(v.pass.badTile, ledgerchain.CheckTilesFrom(v.view, v.pass.tileRoots)); err != nil {
		done.add(err)
	}
	return nil
}

// verifyChain returns the hashes of the pass, and nil for a ledger that is not founded.
func (v *verifier) verifyChain(done *Check) (*ledgerchain.Run, error) {
	p, err := v.readChain(done)
	if err != nil {
		return nil, err
	}
	if p.run == nil {
		if total := ledgerchain.Size(v.view); total > 0 {
			done.add(fmt.Errorf("the hash chain has %d entries, although the cluster was never initialized", total))
		}
		return nil, nil
	}
	done.Rows = p.run.End().Size - v.firstEntry()
	if v.firstEntry() > 0 {
		done.addNote(fmt.Sprintf("the first %d entries are archived and were not checked", v.firstEntry()))
		done.Skipped = true
	}
	return p.run, nil
}
