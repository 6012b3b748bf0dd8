package audit

import (
	"errors"
	"fmt"
	"os"
	"slices"

	"coffer/ledgerchain"
	"coffer/store/osfile"
)

// readPin returns the pinned checkpoint, which has no origin while there is none.
func (v *verification) readPin() (ledgerchain.Checkpoint, *Finding) {
	if _, err := os.Lstat(v.Pin); v.Pin == "" || errors.Is(err, os.ErrNotExist) {
		return ledgerchain.Checkpoint{}, nil
	}
	return v.Policy.readEarlier(v.Pin)
}

// readEarlier reads a checkpoint that the auditor has kept.
func (p *Policy) readEarlier(path string) (ledgerchain.Checkpoint, *Finding) {
	signed, wrong := readKept(path)
	if wrong != nil {
		return ledgerchain.Checkpoint{}, wrong
	}
	c, wrong := p.openCheckpoint(path, signed)
	if wrong != nil && len(signed) == 0 {
		wrong.advise("This file is empty. Replace it with your copy of the checkpoint from the last audit.")
	}
	return c.Checkpoint, wrong
}

// checkPin moves the pin forward if the entries begin with those it covers, whatever their epoch.
func (v *verification) checkPin() (string, *Finding) {
	note := fmt.Sprintf("moved from %d to %d", v.pinned.Size, v.manifest.size)
	switch {
	case v.badPin != nil:
		return "", v.badPin
	case v.Pin == "":
		return noteWithoutPin, notMade
	case v.pinned.Origin == "":
		note = fmt.Sprint(noteOfNewPin, v.manifest.size)
	case v.pinned.Size > v.manifest.size:
		return "", rollback(v.pinned.Size, v.manifest.size).advise(v.adviceOnPin())
	case v.pinnedRoot() != v.pinned.Root:
		return "", found(ExitPin, "fork", describeTree(v.pinned.Size, v.pinned.Root), v.pinnedRoot()).advise(v.adviceOnPin())
	case v.pinned.Size == v.manifest.size:
		note = fmt.Sprintf("stays at %d: these files have nothing that is newer than your pin", v.pinned.Size)
	}
	if err := osfile.Replace(v.Pin, v.signed); err != nil {
		return "", failedIO(err)
	}
	if v.pinned.Origin == "" {
		return note, notMade
	}
	return note, nil
}

// adviceOnPin is empty unless the pin and the snapshot are of different installations.
func (v *verification) adviceOnPin() string {
	if isOriginOf(v.manifest.ledgerID, v.pinned.Origin) {
		return ""
	}
	return fmt.Sprintf("Your pin file, which records your last audit, belongs to the installation %s, and this snapshot belongs to %s. Use a separate pin file for each installation.", v.pinned.Origin, v.manifest.ledgerID)
}

// pinnedRoot is the root that the entries give at the size of the pin.
func (v *verification) pinnedRoot() ledgerchain.Hash {
	return rootOf(slices.Concat(v.roots[:v.pinned.Size/tileWidth], v.pinnedPart))
}

func rollback(earlier, later uint64) *Finding {
	return found(ExitPin, "rollback", fmt.Sprintf("at least %d entries", earlier), later).at(later)
}
