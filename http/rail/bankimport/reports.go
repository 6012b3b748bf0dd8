package bankimport

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/payment"
	"coffer/http/rail/statement"
	"coffer/store"
)

// verdict is what one report says of one payout.
type verdict struct {
	payout  store.ID
	owner   store.ID
	batch   uint64
	before  payment.Status
	finding payment.Finding
	status  statement.Status
	place   statement.Place
}

func (v *verdict) digits() string { return statement.FindPayout(string(v.payout)) }

// outcome is the failure of the payout. No statement will ever show it, so its reference is made up.
func (v *verdict) outcome() statement.Outcome {
	reason := cmp.Or(strings.TrimSpace(v.status.Code+" "+v.status.Words), payment.ReturnedByBank)
	return statement.Outcome{Place: v.place, Payout: v.digits(), Returned: true, Reference: rejects + " " + v.digits(), Reason: reason}
}

// reports records the status reports of the file. Rejections come last, so that they meet all that
// speaks against them, in whatever order an archive has its members.
func (j *job) reports() error {
	if len(j.file.Reports) == 0 {
		return nil
	}
	var others, rejections []verdict
	record, notes := j.recordVerdicts, len(j.result.Notes)
	err := j.view(func(v *store.View) error {
		if store.VersionOf(v) < payment.RecordVerdicts.Since {
			record = j.recordVerdictsInVersion2
		}
		for i := range j.file.Reports {
			for _, found := range j.verdictsOf(v, &j.file.Reports[i]) {
				if found.finding.Fails() {
					rejections = append(rejections, found)
				} else if found.finding != "" {
					others = append(others, found)
				}
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	for some := range slices.Chunk(append(others, rejections...), StepLines) {
		if err := record(some); err != nil {
			return err
		}
	}
	if len(j.result.Notes) == notes {
		j.result.note("The report on %q fails no payout that is under way. Statements will show those that are paid.", j.file.Reports[0].Message)
	}
	return nil
}

// verdictsOf returns what a report says of each payout that it lists, and of the other payouts of its batches.
func (j *job) verdictsOf(v *store.View, report *statement.StatusReport) (verdicts []verdict) {
	add := func(p *payment.Payment, s statement.Status, f payment.Finding) {
		f = j.afterDeposit(v, p, f)
		verdicts = append(verdicts, verdict{payout: p.ID, owner: p.Owner, batch: p.Out.Batch, before: p.Status, finding: f, status: s, place: report.Place})
	}
	batches, statuses := j.batchesOf(v, report)
	hasCopy := slices.ContainsFunc(report.Payments, func(s statement.Status) bool { return s.Duplicate })
	listed := map[store.ID]bool{}
	for _, own := range report.Payments {
		p, known := payment.PayoutByDigits(v, j.Tenant, statement.FindPayout(own.Of))
		whole := cmp.Or(statuses[p.Out.Batch], wholeOf(report, report.Groups))
		s := inherit(own, whole)
		if !known || p.Rail != payment.Bank {
			if s.Verdict == rejects {
				j.result.note("The bank has rejected %q, which is no payout of this bank account.", s.Of)
			}
			continue
		}
		f := j.afterResend(v, p.Out.Batch, findingOf(s), whole)
		switch {
		case f == payment.Rejected && hasCopy:
			f = payment.Duplicate
		case s.Verdict == "PART" && own.Code+own.Words != "": // it is singled out, without a status of its own
			f = payment.Unexplained
		}
		listed[p.ID] = true
		add(&p, s, f)
	}
	for _, b := range batches {
		s, payouts := statuses[b.Number], payoutsOf(v, b)
		s.Duplicate = s.Duplicate || hasCopy
		f := j.afterResend(v, b.Number, findingOfBatch(s, payouts), s)
		// An acceptance of the file does not speak of a payout that was rejected singly.
		ofRest := f.Accepts() && slices.ContainsFunc(payouts, func(p payment.Payment) bool { return p.Status != payment.Failed })
		for _, p := range payouts {
			wasRejectedSingly := ofRest && p.Status == payment.Failed
			if !listed[p.ID] && !wasRejectedSingly {
				add(&p, s, f)
			}
		}
	}
	return verdicts
}

// afterDeposit leaves a rejected payout in doubt if a credit may have given its money back already.
func (j *job) afterDeposit(v *store.View, p *payment.Payment, f payment.Finding) payment.Finding {
	if !f.Fails() || p.Status != payment.Submitted {
		return f
	}
	l, found := payment.DepositLike(v, p, payment.DayOf(v.Applied().Time))
	if !found {
		return f
	}
	j.result.note("The line %q has credited the amount of the rejected payout %s to its owner, and may be its return.", l.External, p.ID)
	return payment.Contradicted
}

// findingOfBatch is findingOf for a whole file. The rejection of a file of which the bank has taken
// or paid a part is that of a copy. So may be one that has only words for its cause, since no list
// knows all the ways to say "duplicate".
func findingOfBatch(s statement.Status, payouts []payment.Payment) payment.Finding {
	f := findingOf(s)
	taken := func(p payment.Payment) bool { return p.Out.Taken != "" || p.External != "" || p.Out.Bounced }
	if f.Fails() && slices.ContainsFunc(payouts, taken) {
		return payment.Contradicted
	}
	if f.Fails() && !isoReason.MatchString(s.Code) {
		return payment.Unexplained
	}
	return f
}

// batchesOf returns the batches that a report names by MsgId or PmtInfId, and their statuses by number.
func (j *job) batchesOf(v *store.View, report *statement.StatusReport) (batches []payment.Batch, statuses map[uint64]statement.Status) {
	blocks := map[uint64][]statement.Status{}
	file, named := batchIn(v, j.Tenant, report.Message)
	if named {
		batches = append(batches, file)
		blocks[file.Number] = nil
	}
	for _, block := range report.Groups {
		b, own := batchIn(v, j.Tenant, block.Of)
		if !own && !named {
			continue
		}
		if !own { // a file has one block, whatever the bank calls it
			b = file
		}
		if _, met := blocks[b.Number]; !met {
			batches = append(batches, b)
		}
		blocks[b.Number] = append(blocks[b.Number], block)
	}
	if len(batches) == 0 && wholeOf(report, report.Groups).Verdict == rejects {
		j.result.note("The bank has rejected %q, which is no batch of this bank account.", report.Message)
	}
	statuses = map[uint64]statement.Status{}
	for _, b := range batches {
		statuses[b.Number] = wholeOf(report, blocks[b.Number])
	}
	return batches, statuses
}

// wholeOf is the status of the payouts that a report does not list. Some banks repeat the one block of a
// file for each status, so a rejection among other verdicts is not that of all its payouts.
func wholeOf(report *statement.StatusReport, blocks []statement.Status) statement.Status {
	whole, verdict := report.Status, ""
	for _, block := range blocks {
		whole = inherit(block, whole)
		if verdict != "" && whole.Verdict != verdict {
			whole.Verdict = "PART"
		}
		if block.Verdict != "" {
			verdict = whole.Verdict
		}
	}
	return whole
}

func (j *job) recordVerdicts(verdicts []verdict) error {
	rows := make([]payment.Verdict, len(verdicts))
	err := j.view(func(v *store.View) error {
		for i, found := range verdicts {
			rows[i] = payment.Verdict{Payout: found.payout, Finding: found.finding}
			if !found.finding.Fails() {
				continue
			}
			key, err := j.Personal.Find(v, found.owner) // whom the reason is about
			if err != nil {
				return err
			}
			failure := found.outcome()
			rows[i].External = failure.Reference
			rows[i].Reason = key.Seal(failure.Reason)
		}
		return nil
	})
	if err != nil {
		return err
	}
	done, err := submit(j, payment.RecordVerdicts, payment.Verdicts{Tenant: j.Tenant, Rows: rows})
	for i, heeded := range done.Rows {
		if heeded.Before == payment.Submitted && heeded.Finding.Fails() {
			j.result.New++
		}
		j.tell(&verdicts[i], heeded)
	}
	return err
}

// recordVerdictsInVersion2 fails payouts by the command of the release before, which remembers no verdict.
func (j *job) recordVerdictsInVersion2(verdicts []verdict) error {
	var failures []statement.Outcome
	for _, found := range verdicts {
		j.tell(&found, payment.Heeded{Before: found.before, Finding: found.finding})
		switch {
		case found.before != payment.Submitted:
		case found.finding.Fails():
			failures = append(failures, found.outcome())
		default:
			j.result.note("The upgrade is not finalized, so an acceptance is not remembered and a doubt raises no alarm. Import the report again afterwards.")
		}
	}
	return j.conclude(failures)
}

// doubts say why a rejection fails nothing.
var doubts = map[payment.Finding]string{
	payment.Duplicate:    "for a reason that may mean a duplicate",
	payment.Unexplained:  "without a reason that rules out a duplicate",
	payment.Contradicted: "after it had accepted them or their file, or credited their amount",
}

// tell notes what has become of a verdict.
func (j *job) tell(v *verdict, h payment.Heeded) {
	said := strings.TrimSpace(v.status.Verdict + " " + v.status.Code)
	switch {
	case h.Late:
		j.result.note("The bank has accepted payout %s, whose money was given back. If the bank pays it, the customer has the money twice.", v.payout)
	case h.Finding.Accepts(), h.Finding == payment.NameMismatch && h.Before != payment.Submitted:
	case h.Finding == payment.NameMismatch:
		j.result.note("The payee's name of payout %s does not match the account (%s). It stays under way: release or cancel it at the bank.", v.payout, said)
	case h.Before == payment.Failed, h.Before == payment.Returned:
		j.result.Known++
	case h.Before != payment.Submitted:
		j.result.note("The bank has rejected payout %s, which is %s and stays so. If it was debited, a statement will show its return.", v.payout, h.Before)
	case h.Finding.Fails():
		j.result.note("The bank has rejected payout %s (%s), so it fails and its money goes back.", v.payout, cmp.Or(v.status.Code, "no code"))
	default:
		j.result.note("The bank has refused payouts of batch %d (%s) %s. They stay under way, because it may pay them from another copy. "+
			"Ask the bank, and fail those that it will not pay by a CSV of outcomes.", v.batch, said, doubts[h.Finding])
	}
}
