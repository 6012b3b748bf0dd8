package setup

import (
	"context"
	"errors"
	"fmt"

	"coffer/node/envelope"
	"coffer/node/exit"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/store/osfile"
)

// prepareStore makes the offsite store. It takes one that nobody has written to, which a killed run may have left.
func (s *site) prepareStore(ctx context.Context) error {
	if s.OffsiteURL == "" {
		return nil
	}
	if err := envelope.CheckEncryptionAllowed(); err != nil {
		s.warnings = append(s.warnings, "nodes that run with this GODEBUG will copy nothing to the offsite store, because "+err.Error())
	}
	isUsed, err := offsite.IsUsed(ctx, s.Offsite)
	if isUsed {
		return exit.Refused("the offsite store %s already holds the backups of an installation. A new installation needs an empty offsite store. "+
			"To continue the existing installation, restore it with its recovery folder (see docs/operate/disaster-recovery.md#restore-a-cluster)", s.Offsite.Location)
	}
	if err == nil {
		s.warnings = append(s.warnings, s.Offsite.Location+" was prepared as an offsite store before, but holds no backups yet. "+
			"If an earlier coffer setup did that, delete the configuration bundles that it wrote, because two installations cannot share an offsite store")
	}
	if errors.Is(err, offsite.ErrNoMark) || errors.Is(err, place.ErrAbsent) {
		err = offsite.Init(ctx, s.Offsite)
	}
	directory, isDirectory := s.Offsite.Place.(*place.Directory)
	if err != nil || !isDirectory {
		return err
	}
	return osfile.GiveToOwnerOf(directory.Path(""), directory.Path(offsite.MarkName))
}

// checkStoreUnused refuses to found a bank whose store another founder has written to.
func checkStoreUnused(ctx context.Context, address offsite.Address) error {
	isUsed, err := offsite.IsUsed(ctx, address)
	if err != nil {
		return fmt.Errorf("the cluster was not initialized, because the offsite store could not be checked for an existing installation: %w", err)
	}
	if isUsed {
		return exit.Refused("the cluster is already initialized: the offsite store %s holds its backups. %s", address.Location, adviceOnLoss)
	}
	return nil
}
