package offline

import (
	"context"
	"fmt"

	"coffer/node/keystore"
	"coffer/store"
)

// CheckPages returns the first damage to the pages and sums of a state file.
func CheckPages(db *store.DB) error {
	var findings []error
	v := db.Latest()
	defer v.Close()
	v.CheckPages(func(finding error) { findings = append(findings, finding) })
	if len(findings) == 0 {
		return nil
	}
	return fmt.Errorf("%w: %w", store.ErrDamaged, findings[0])
}

// CheckFile verifies the pages of a state file, and then what its rows mean. It needs no archive, and the salt may be empty.
func CheckFile(ctx context.Context, db *store.DB, salt keystore.Secret) error {
	err := CheckPages(db)
	if err != nil {
		return err
	}
	return CheckWithoutArchive(ctx, salt)(db)
}
