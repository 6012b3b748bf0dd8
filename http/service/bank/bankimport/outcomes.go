package bankimport

import (
	"fmt"
	"maps"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// outcomes books what a CSV file says of payouts, all of it or nothing.
func (j *job) outcomes() error {
	outcomes := j.file.Outcomes
	if len(outcomes) > payment.MaxBatch {
		return refuse(outcomes[payment.MaxBatch].Place, "the file has more than %d payout outcomes, which is the limit: split it into smaller files", payment.MaxBatch)
	}
	if len(outcomes) == 0 {
		return nil
	}
	rows := make([]payment.Outcome, len(outcomes))
	keys := make([]string, len(outcomes))
	err := j.view(func(v *store.View) error {
		for i, o := range outcomes {
			p, _ := payment.PayoutByDigits(v, j.Tenant, o.Payout) // else the command refuses the row
			if err := refuseReturnOfDeposit(v, o, &p); err != nil {
				return err
			}
			key, err := j.Personal.Find(v, p.Owner) // whom the reason is about
			if err != nil {
				return err
			}
			rows[i] = payment.Outcome{Payout: p.ID, Returned: o.Returned, External: o.Reference, Reason: key.Seal(o.Reason)}
			keys[i] = fmt.Sprintf("outcome %d, of payout %s,", i+1, p.ID)
		}
		return nil
	})
	if err != nil {
		return err
	}
	done, err := submit(j, payment.ImportOutcomes, payment.Outcomes{Tenant: j.Tenant, Rows: rows, Plan: j.planFor(keys)})
	if refused, ok := fsm.AsRejection(err); ok {
		if at, ofRow := refused.Detail("index"); ofRow {
			err = refused.With(fsm.Text("name", outcomes[at.Number].String()))
		}
	}
	j.result.New += done.New
	j.result.Known += done.Known
	if err != nil {
		return err
	}
	return j.followPayouts(keys, done.Followed)
}

// refuseReturnOfDeposit refuses a return whose money a statement may have booked as a deposit already.
func refuseReturnOfDeposit(v *store.View, o statement.Outcome, p *payment.Payment) error {
	if !o.Returned {
		return nil
	}
	l, found := payment.DepositLike(v, p, payment.DayOf(v.Applied().Time))
	if !found {
		return nil
	}
	return refuse(o.Place, "the statement line %q has credited this amount to the payout's owner, and may be this return. "+
		"If it is, delete the row. If it is other money, import the row after %s",
		l.External, l.Day.Plus(payment.NearDays))
}

// sumOutcomes tells whoever approves a file how much it settles, and how much it gives back.
func (j *job) sumOutcomes() error {
	sums := map[[2]string]ledger.Amount{}
	err := j.view(func(v *store.View) error {
		for _, o := range j.file.Outcomes {
			p, _ := payment.PayoutByDigits(v, j.Tenant, o.Payout) // The import refuses an unknown one.
			kind := [2]string{"settles", p.Currency}
			if o.Returned {
				kind[0] = "refunds"
			}
			sums[kind] = sums[kind].PlusCapped(p.Amount)
		}
		return nil
	})
	for _, kind := range slices.SortedFunc(maps.Keys(sums), func(a, b [2]string) int { return slices.Compare(a[:], b[:]) }) {
		j.result.note("The file %s payouts of %s %s.", kind[0], money.Format(sums[kind], kind[1]), kind[1])
	}
	return err
}
