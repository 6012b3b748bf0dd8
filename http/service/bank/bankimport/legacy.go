package bankimport

import (
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// recordInVersion1 books a file in one command of the release before, which knows a booking by
// its reference alone. It refuses what that would get wrong within the file.
func (r *recorder) recordInVersion1() error {
	const remedy = " Such a file can be imported only after you have run coffer cluster finalize-upgrade"
	type id struct {
		external string
		debit    bool
	}
	var rows []payment.Receipt
	var items []*item
	seen := map[id]int{}
	for _, s := range r.sources {
		for i := range s.items {
			it := &s.items[i]
			if it.split() || it.amount() == 0 {
				continue
			}
			row, at := r.receipt(it), statement.Place{Member: s.Member, Line: it.entry.Line}
			row.Amount = max(it.amount(), -it.amount())
			row.Currency = it.entry.Currency
			row.Debit = it.amount() < 0
			if it.part != nil {
				row.PartOf = it.entry.Reference
			}
			switch first, twice := seen[id{row.External, row.Debit}]; {
			case s.Correction:
				return refuse(at, "the file corrects an earlier file."+remedy)
			case row.External == "":
				return refuse(at, "the entry has no reference of the bank."+remedy)
			case twice:
				return refuse(at, "the entry has the same reference as line %d."+remedy, first)
			case len(rows) == payment.MaxBatch:
				return refuse(at, "the file has more than %d bookings."+remedy, payment.MaxBatch)
			}
			rows = append(rows, row)
			items = append(items, it)
			seen[id{row.External, row.Debit}] = at.Line
		}
	}
	if len(rows) == 0 {
		return nil
	}
	done, err := submit(r.job, payment.CreditReceipts, payment.Receipts{Tenant: r.Tenant, Rail: payment.Bank, Rows: rows})
	for i, credit := range done.Rows {
		credit.Line = rows[i].External
		r.result.count(items[i].amount(), rows[i].Currency, credit)
	}
	r.result.note("The upgrade is not finalized, so bookings are recognized by their reference alone, and statement lines, balances and columns are not stored. " +
		"Run coffer cluster finalize-upgrade, and import the file again.")
	return err
}

// recordVerdictsInVersion2 fails payouts by the command of the release before, which remembers no verdict.
func (j *job) recordVerdictsInVersion2(verdicts []verdict) error {
	var failures []statement.Outcome
	for _, found := range verdicts {
		j.tell(&found, payment.Heeded{Before: found.before, Finding: found.Finding})
		switch {
		case found.before != payment.Submitted:
		case found.Finding.Fails():
			failures = append(failures, found.outcome())
		default:
			j.result.note("The upgrade is not finalized, so the bank's acceptances are not stored, and an unclear rejection raises no alarm. " +
				"Run coffer cluster finalize-upgrade, and import the report again.")
		}
	}
	return j.conclude(failures)
}

// findingInVersion4 decides what payment.ReportRules decide from version 5 on, because the older command knows nothing of copies.
func (j *job) findingInVersion4(v *store.View, found *verdict) payment.Finding {
	b, _ := link.BatchOf(v, j.Tenant, found.batch)
	holdsForBothCopies := found.Finding == payment.Unpayable && !found.OfFile
	switch {
	case found.Finding == payment.Noted, found.Report.NameCheck == payment.UnknownMatch:
		return ""
	case found.Finding == payment.Paid:
		return payment.Accepted
	case found.HintsAtCopy:
		return payment.Duplicate
	case !found.Finding.Fails(), holdsForBothCopies:
		return found.Finding
	case found.FileWasTaken:
		return payment.Contradicted
	case b.Resends > 0, found.OfFile && link.MayHaveLostResend(v, j.Tenant, found.batch):
		return payment.Duplicate
	}
	return found.Finding
}
