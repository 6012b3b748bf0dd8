package bankimport

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/rail/bankfile"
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

// reports fails the payouts that the bank has rejected. No statement will ever show those. All
// other verdicts change nothing: a payout is settled by its debit.
func (j *job) reports() error {
	for i := range j.file.Reports {
		var rejected []statement.Outcome
		if err := j.view(func(v *store.View) error {
			rejected = j.rejectedBy(v, &j.file.Reports[i])
			return nil
		}); err != nil {
			return err
		}
		for some := range slices.Chunk(rejected, StepLines) {
			if err := j.conclude(some); err != nil {
				return err
			}
		}
	}
	return nil
}

const rejects = "RJCT"

// duplicates are the reasons for which a bank rejects what it has got twice. It pays the first.
var duplicates = []string{"AM05", "DUPL", "DU01", "DU02", "DU03", "DU04", "DU05", "RF01"}

// rejectedBy returns the outcomes of one report, and notes what it leaves as it is.
func (j *job) rejectedBy(v *store.View, report *statement.StatusReport) (outcomes []statement.Outcome) {
	listed, notes := map[store.ID]bool{}, len(j.result.Notes)
	reject := func(p payment.Payment, why statement.Status) {
		digits := statement.FindPayout(string(p.ID))
		switch {
		case listed[p.ID], why.Verdict != rejects:
		case slices.Contains(duplicates, why.Code):
			j.result.note("The bank has rejected payouts of %q as duplicates (%s). They stay under way, because it has them from an earlier file.", report.Message, why.Code)
		case p.Status == payment.Submitted:
			j.result.note("The bank has rejected payout %s (%s), so it fails and its money goes back.", p.ID, cmp.Or(why.Code, "no code"))
			reason := cmp.Or(strings.TrimSpace(why.Code+" "+why.Words), payment.ReturnedByBank)
			outcomes = append(outcomes, statement.Outcome{Place: report.Place, Payout: digits, Returned: true, Reference: rejects + " " + digits, Reason: reason})
		case p.Status == payment.Failed, p.Status == payment.Returned:
			j.result.Known++
		default:
			j.result.note("The bank has rejected payout %s, which is %s and stays so. If it was debited, a statement will show its return.", p.ID, p.Status)
		}
		listed[p.ID] = true
	}
	whole := report.Status // a file has one block, whose id is that of the file
	for _, block := range report.Groups {
		if block.Verdict != "" {
			whole.Verdict, whole.Code, whole.Words = block.Verdict, cmp.Or(block.Code, whole.Code), cmp.Or(block.Words, whole.Words)
		}
	}
	for _, s := range report.Payments {
		s.Verdict, s.Code = cmp.Or(s.Verdict, whole.Verdict), cmp.Or(s.Code, whole.Code)
		if p, ok := payment.PayoutByDigits(v, j.Tenant, statement.FindPayout(s.Of)); ok && p.Rail == payment.Bank {
			reject(p, s)
		} else if s.Verdict == rejects {
			j.result.note("The bank has rejected %q, which is no payout of this bank account.", s.Of)
		}
	}
	number, _ := bankfile.BatchNumber(report.Message)
	switch batch, ok := payment.BatchOf(v, j.Tenant, number); {
	case whole.Verdict != rejects && len(j.result.Notes) == notes:
		j.result.note("The report on %q fails no payout that is under way. Statements will show those that are paid.", report.Message)
	case whole.Verdict != rejects:
	case !ok || !strings.EqualFold(bankfile.MessageID(batch), report.Message):
		j.result.note("The bank has rejected %q, which is no batch of this bank account.", report.Message)
	default:
		for _, p := range payment.InBatch(v, j.Tenant, number) {
			reject(p, whole)
		}
	}
	return outcomes
}
