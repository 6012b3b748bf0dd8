package bankimport

import (
	"encoding/hex"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// askPermit refuses a file that a person brings until a second operator has agreed, if settings want that.
// A link has its own rules for which files it trusts.
func (j *job) askPermit() error {
	if j.Unattended || j.Agreed || j.Origin.DryRun {
		return nil
	}
	var needsTwo bool
	err := j.view(func(v *store.View) error {
		needsTwo = settings.WantsTwoStrictly(v)
		return nil
	})
	if err != nil || !needsTwo {
		return err
	}
	_, err = submit(j, payment.AllowFile, j.wanted())
	return err
}

// wanted describes the file to the operator who approves it.
func (j *job) wanted() payment.WantedFile {
	file := payment.WantedFile{
		Tenant: j.Tenant, SHA256: hex.EncodeToString([]byte(j.digest)), Columns: j.columns,
		Outcomes: int64(len(j.file.Outcomes)), Reports: int64(len(j.file.Reports)),
	}
	for _, s := range j.file.Statements {
		for i := range s.Entries {
			e := &s.Entries[i]
			at := slices.IndexFunc(file.Sums, func(sum payment.FileSum) bool { return sum.Currency == e.Currency })
			if at < 0 {
				at = len(file.Sums)
				file.Sums = append(file.Sums, payment.FileSum{Currency: e.Currency})
			}
			sum := &file.Sums[at]
			sum.Credits = sum.Credits.PlusCapped(ledger.Amount(max(e.Amount, 0)))
			sum.Debits = sum.Debits.PlusCapped(ledger.Amount(max(-e.Amount, 0)))
		}
	}
	return file
}
