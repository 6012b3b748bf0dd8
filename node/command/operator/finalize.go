package operator

import (
	"context"
	"io"
	"strings"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/exit"
	"coffer/store/visible"
)

// RunsRelease says which release a node runs, and the newest version that it knows.
func RunsRelease(nodeID, release string, newest uint32) string {
	return admin.RunsRelease(nodeID, release, newest)
}

// FinalizeUpgrade asks a running node to put a version in force. Without a version it is
// the newest of this program. That an upgrade to it was finalized before is no error.
func FinalizeUpgrade(ctx context.Context, dataDir string, version *int64, strand bool, out io.Writer) error {
	o := NewOperator(dataDir)
	s, err := o.Status(ctx)
	if err != nil {
		return err
	}
	wanted := int64(fsm.NewestVersion)
	if version != nil {
		wanted = *version
	}
	// The first release does not say what it can run. Asked for a later version, a sole
	// node of it would log the request and stop at it.
	if newest := max(s.NewestMachineVersion, fsm.FirstVersion); wanted > int64(newest) {
		if wanted > fsm.NewestVersion {
			return exit.Refused("Neither this program nor node %s knows a version %d. Leave the number out to finalize version %d. (%s)",
				s.NodeID, wanted, fsm.NewestVersion, fsm.ErrMemberTooOld.Code)
		}
		return exit.Refused("%s (%s)", RunsRelease(s.NodeID, s.Version, newest), fsm.ErrMemberTooOld.Code)
	}
	if wanted == fsm.NewestVersion && int64(s.MachineVersion) >= wanted {
		_, err = visible.Fprintf(out, "state-machine version %d is in force already\n", s.MachineVersion)
		return err
	}
	if err := o.FinalizeUpgrade(ctx, admin.Finalize{Version: wanted, Strand: strand}); err != nil {
		return err
	}
	_, err = visible.Fprintf(out, "state-machine version %d is in force\n", wanted)
	return err
}

// showUpgrade prints what is left of an upgrade, and nothing when none is under way.
func showUpgrade(ctx context.Context, o *Operator, out io.Writer) error {
	s, err := o.Status(ctx)
	switch {
	case err != nil:
	case s.MachineVersion < s.NewestMachineVersion:
		_, err = visible.Fprintf(out, "state-machine version %d is in force: when every node can run %d, run coffer cluster finalize-upgrade\n",
			s.MachineVersion, s.NewestMachineVersion)
	case len(s.Filling) > 0:
		_, err = visible.Fprintf(out, "new database indexes are being built in the background: %s\n", strings.Join(s.Filling, ", "))
	}
	return err
}
