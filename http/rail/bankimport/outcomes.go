package bankimport

import (
	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/rail/statement"
	"coffer/store"
)

// outcomes books what a CSV file says of payouts.
func (j *job) outcomes() error {
	if len(j.file.Outcomes) > payment.MaxBatch {
		return refuse(j.file.Outcomes[payment.MaxBatch].Place, "a file may have %d outcomes, as many as a batch has payouts", payment.MaxBatch)
	}
	return j.conclude(j.file.Outcomes)
}

// conclude books outcomes, all or none.
func (j *job) conclude(outcomes []statement.Outcome) error {
	if len(outcomes) == 0 {
		return nil
	}
	rows := make([]payment.Outcome, len(outcomes))
	err := j.view(func(v *store.View) error {
		for i, o := range outcomes {
			p, _ := payment.PayoutByDigits(v, j.Tenant, o.Payout) // else the command refuses the row
			key, err := j.Personal.Find(v, p.Owner)               // whom the reason is about
			if err != nil {
				return err
			}
			rows[i] = payment.Outcome{Payout: p.ID, Returned: o.Returned, External: o.Reference, Reason: key.Seal(o.Reason)}
		}
		return nil
	})
	if err != nil {
		return err
	}
	done, err := submit(j, payment.ImportOutcomes, payment.Outcomes{Tenant: j.Tenant, Rows: rows})
	if refused, ok := fsm.AsRejection(err); ok {
		if at, ofRow := refused.Detail("index"); ofRow {
			err = refused.With(fsm.Text("name", outcomes[at.Number].String()))
		}
	}
	j.result.New, j.result.Known = j.result.New+done.New, j.result.Known+done.Known
	return err
}
