package setup

import (
	"context"
	"errors"
	"fmt"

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
	isUsed, err := offsite.IsUsed(ctx, s.Offsite)
	if isUsed {
		return exit.Refused("%s holds the backups of a bank. To go on with that bank, take over with its recovery folder; a new bank needs an empty store", s.Offsite.Location)
	}
	if err == nil {
		s.warnings = append(s.warnings, s.Offsite.Location+" was prepared before, and no bank has written to it yet. "+
			"If an earlier coffer setup did that, delete its folders, because only one bank can have the store")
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
		return fmt.Errorf("nothing was founded, because the offsite store cannot say whether the bank exists already: %w", err)
	}
	if isUsed {
		return exit.Refused("the bank exists already, since %s holds its backups. %s", address.Location, adviceOnLoss)
	}
	return nil
}
