package bankimport

import (
	"encoding/hex"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// askPermit refuses a file that a person brings until a second operator has agreed, while dual control is on. It ties the
// import to the plan of that request. A link has its own rules for which files it trusts.
func (j *job) askPermit() error {
	if j.Origin.DryRun {
		return nil
	}
	if j.Unattended || j.Agreed {
		j.nameAllowedFile()
		return nil
	}
	var needsTwo, needsPlan bool
	wanted := j.wanted()
	err := j.view(func(v *store.View) error {
		var isAsked bool
		wanted.Plan, isAsked = payment.PlanOf(v, wanted, v.Applied().Time)
		needsTwo = settings.DualControl.Of(v) && !legacyImportsAlone(v)
		needsPlan = wanted.Plan != "" || !isAsked && !legacyApprovesWithoutPlan(v)
		return nil
	})
	if err != nil || !needsTwo {
		return err
	}
	if needsPlan {
		wanted.Plan, err = j.planAnew(wanted.Plan)
		if err != nil {
			return err
		}
	}
	j.Follows = wanted.Plan
	_, err = submit(j, payment.AllowFile, wanted)
	if err != nil {
		return err
	}
	j.nameAllowedFile()
	return nil
}

// nameAllowedFile makes the steps name their file, so that their entries name the people who have allowed it, if any have.
func (j *job) nameAllowedFile() { j.allowed = hex.EncodeToString([]byte(j.digest)) }

// planAnew returns the earlier plan, if there is one and the file would still book nothing else. Another plan makes another request.
func (j *job) planAnew(earlier payment.PlanID) (payment.PlanID, error) {
	trial := *j
	trial.Origin.DryRun = true
	trial.Planned = new(Plan)
	trial.Progress = nil
	if err := trial.run(); err != nil {
		return "", err
	}
	var holds bool
	err := j.view(func(v *store.View) error {
		agreed, _, err := ReadPlan(v, j.Personal, earlier, 0, WholePlan)
		holds = err == nil && agreed.Allows(*trial.Planned)
		return nil
	})
	if err != nil || holds {
		return earlier, err
	}
	return j.Keep(j.ctx, j.Origin.Actor, *trial.Planned)
}

// wanted describes the file to the operator who approves it.
func (j *job) wanted() payment.WantedFile {
	file := payment.WantedFile{
		Tenant: j.Tenant, SHA256: hex.EncodeToString([]byte(j.digest)), Columns: j.columns,
		Outcomes: int64(len(j.file.Outcomes)), Reports: int64(len(j.file.Reports)),
	}
	for _, answers := range j.file.ACH {
		for i := range answers.Entries {
			if answers.Entries[i].Code != "" {
				file.Outcomes++
			}
		}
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
