package bankimport

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// verdict is what one report says of one payout.
type verdict struct {
	payment.Verdict
	owner    store.ID
	batch    uint64
	status   statement.Status
	isListed bool // the report names the payout, and not only its file
}

// failure returns the reference and the reason with which the payout fails. No statement will ever show that, so the reference is made up.
func (v *verdict) failure() (reference, reason string) {
	reason = cmp.Or(strings.TrimSpace(v.status.Code+" "+v.status.Words), payment.ReturnedByBank)
	return rejects + " " + statement.FindPayout(string(v.Payout)), reason
}

// reports records the status reports of the file. Rejections come last, so that they meet all that
// speaks against them, in whatever order an archive has its members.
func (j *job) reports() error {
	if len(j.file.Reports) == 0 {
		return nil
	}
	var others, rejections []verdict
	notes := len(j.result.Notes)
	err := j.view(func(v *store.View) error {
		for i := range j.file.Reports {
			for _, found := range j.verdictsOf(v, &j.file.Reports[i]) {
				if found.Finding.Fails() {
					rejections = append(rejections, found)
				} else if found.Finding != "" {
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
		if err := j.recordVerdicts(some); err != nil {
			return err
		}
	}
	if len(j.result.Notes) == notes {
		j.result.note("The bank's status report on %q marks no payout in progress as failed, so there is nothing to do. Later statements will show which payouts were paid.", j.file.Reports[0].Message)
	}
	return nil
}

// verdictsOf returns what a report says of each payout that it lists, and of the other payouts of its batches.
func (j *job) verdictsOf(v *store.View, report *statement.StatusReport) (verdicts []verdict) {
	listed := map[store.ID]bool{}
	add := func(p *payment.Payment, s statement.Status, read payment.Verdict) {
		found := verdict{Verdict: read, owner: p.Owner, batch: p.Out.Batch, status: s, isListed: listed[p.ID]}
		found.Payout = p.ID
		if found.Refused == 0 {
			found.Finding = j.afterDeposit(v, p, found.Finding)
		}
		verdicts = append(verdicts, found)
	}
	batches, statuses := j.batchesOf(v, report)
	around := newReportContext(v, report, batches)
	listsMismatch := false
	for _, own := range report.Payments {
		p, known := payment.PayoutByDigits(v, j.Tenant, statement.FindPayout(own.Of))
		refused, isUnclear := j.fileOfListed(v, report, batches, &p)
		batch := cmp.Or(refused, p.Out.Batch)
		whole := cmp.Or(statuses[batch], wholeOf(report, report.Groups))
		s := inherit(own, whole)
		if !known || p.Rail != payment.Bank {
			if s.Verdict == rejects {
				j.result.note("The bank has rejected %q, which is not a payout of this bank account, so that rejection is ignored.", s.Of)
			}
			continue
		}
		read := around.readListed(own, whole, batch)
		read.Refused = refused
		if isUnclear && read.Finding.Fails() {
			read.Finding = payment.Unexplained
		}
		listed[p.ID] = true
		listsMismatch = listsMismatch || read.Finding == payment.NameMismatch
		add(&p, s, read)
	}
	for _, b := range batches {
		s, payouts := statuses[b.Number], around.payoutsIn[b.Number]
		s.Duplicate = s.Duplicate || around.hintsAtCopy
		s.Outright = s.Outright || around.hasCopy
		read := readStatusOfBatch(report, s, payouts)
		if read.Finding == payment.NameMismatch && listsMismatch {
			continue // The report has said which names are wrong.
		}
		for _, p := range coveredBy(read.Finding, payouts) {
			if !listed[p.ID] {
				add(&p, s, read)
			}
		}
		if p, found := firstRequeued(v, b); found { // One verdict is enough, because it counts for the whole file.
			read.Refused = b.Number
			add(&p, s, read)
		}
	}
	return verdicts
}

// reportContext is what the rest of a report, and the state of its batches, add to the status of one payout.
type reportContext struct {
	report       *statement.StatusReport
	hintsAtCopy  bool // the words for some payout may mean a duplicate
	hasCopy      bool // some payout is rejected as a duplicate
	payoutsIn    map[uint64][]payment.Payment
	isPartlyPaid map[uint64]bool
}

func newReportContext(v *store.View, report *statement.StatusReport, batches []payment.Batch) *reportContext {
	c := &reportContext{report: report, payoutsIn: map[uint64][]payment.Payment{}, isPartlyPaid: map[uint64]bool{}}
	c.hintsAtCopy = slices.ContainsFunc(report.Payments, func(s statement.Status) bool { return s.Duplicate })
	c.hasCopy = slices.ContainsFunc(report.Payments, func(s statement.Status) bool { return rejectionOf(s) == payment.Duplicate })
	for _, b := range batches {
		c.payoutsIn[b.Number] = payoutsOf(v, b)
		c.isPartlyPaid[b.Number] = slices.ContainsFunc(c.payoutsIn[b.Number], isPaid)
	}
	return c
}

// readListed returns what the report says of a payout that it lists with a status of its own.
func (c *reportContext) readListed(own, whole statement.Status, batch uint64) payment.Verdict {
	s := inherit(own, whole)
	read := readStatus(c.report, s, whole)
	isSingledOut := own.Code != "" || len(c.payoutsIn[batch]) == 1
	isWithheld := isSingledOut && !c.hintsAtCopy && slices.Contains(withheldReasons, s.Code)
	if isWithheld {
		read = readWithheldCause(c.report, s, whole)
	}
	switch {
	case read.Finding == payment.Rejected && read.OfFile && c.isPartlyPaid[batch]:
		read.Finding = payment.Contradicted
	case read.Finding == payment.Rejected && c.hasCopy:
		read.Finding = payment.Duplicate
	case read.Finding == payment.Rejected && c.hintsAtCopy:
		read.HintsAtCopy = true
	case s.Verdict == "PART" && own.Code+own.Words != "": // it is singled out, without a status of its own
		read.Finding = payment.Unexplained
	}
	return read
}

// coveredBy returns the payouts of which a finding about their file speaks. An acceptance does not speak of those that
// were rejected singly.
func coveredBy(f payment.Finding, payouts []payment.Payment) []payment.Payment {
	rest := slices.DeleteFunc(slices.Clone(payouts), func(p payment.Payment) bool { return p.Status == payment.Failed })
	if f.Accepts() && len(rest) > 0 {
		return rest
	}
	return payouts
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
	j.result.note("The statement line %q has credited the amount of the rejected payout %s to its owner, and may be its return. "+
		"Check this before you fail the payout, or the owner is refunded twice.", l.External, p.ID)
	return payment.Contradicted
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
		j.result.note("The bank has rejected %q, which is not a batch of this bank account, so that rejection is ignored.", report.Message)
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
	keys := make([]string, len(verdicts))
	err := j.view(func(v *store.View) error {
		for i, found := range verdicts {
			rows[i] = found.Verdict
			keys[i] = "rejection of payout " + string(found.Payout)
			hasName := found.Report.NameCheck == payment.CloseMatch && found.isListed
			if !found.Finding.Fails() && !hasName {
				continue
			}
			key, err := j.Personal.Find(v, found.owner) // whom the reason is about
			if err != nil {
				return err
			}
			if hasName {
				rows[i].Report.Name = key.Seal(found.status.Words)
				continue
			}
			reference, reason := found.failure()
			rows[i].External = reference
			rows[i].Reason = key.Seal(reason)
		}
		return nil
	})
	if err != nil {
		return err
	}
	done, err := submit(j, payment.RecordVerdicts, payment.Verdicts{Tenant: j.Tenant, Rows: rows, Plan: j.planFor(keys)})
	if err != nil {
		return err
	}
	for i, heeded := range done.Rows {
		if heeded.Before == payment.Submitted && heeded.Finding.Fails() {
			j.result.New++
		}
		j.tell(&verdicts[i], heeded)
	}
	return j.followPayouts(keys, done.Followed)
}

// doubts say why a rejection fails nothing.
var doubts = map[payment.Finding]string{
	payment.Duplicate:    "for a reason that may mean that it already has the file",
	payment.Unexplained:  "without a clear reason, so it may already have the file",
	payment.Contradicted: "after it had accepted them or their file, or credited their amount",
}

// tell notes what has become of a verdict.
func (j *job) tell(v *verdict, h payment.Heeded) {
	said := strings.TrimSpace(v.status.Verdict + " " + v.status.Code)
	switch {
	case v.Refused != 0:
		j.tellOfRefused(v)
	case h.Late:
		j.result.note("The bank has accepted payout %s, whose amount was already refunded. "+
			"If the bank pays it, the customer has the money twice. Ask the bank to stop the payment.", v.Payout)
	case h.Finding.Accepts(), h.Finding == payment.Noted, h.Finding == payment.NameMismatch && h.Before != payment.Submitted:
	case v.Report.NameCheck == payment.UnknownMatch:
		j.result.note("Batch %d has payees whose names do not match their accounts, and the report does not say which. Release or cancel the batch at the bank.", v.batch)
	case h.Finding == payment.NameMismatch:
		j.result.note("The payee's name of payout %s does not match the account (%s). The payout stays in progress: release or cancel it at the bank.", v.Payout, said)
	case h.Before == payment.Failed, h.Before == payment.Returned:
		j.result.Known++
	case h.Before != payment.Submitted:
		j.result.note("The bank has rejected payout %s, which is already %s and keeps that status. "+
			"If it was debited, a later statement will show its return.", v.Payout, h.Before)
	case h.Finding.Fails():
		j.result.note("The bank has rejected payout %s (%s), so it fails and its amount is refunded.", v.Payout, cmp.Or(v.status.Code, "no code"))
	default:
		j.result.note("The bank has refused payouts of batch %d (%s) %s. They stay in progress, because the bank may pay them from another copy of the file. "+
			"Ask the bank. To fail those that it will not pay, import a CSV of outcomes (payout_id,outcome,reference,reason).", v.batch, said, doubts[h.Finding])
	}
}
