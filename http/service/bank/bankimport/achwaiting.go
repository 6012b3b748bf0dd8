package bankimport

import (
	"cmp"
	"fmt"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// settleWaitingDebits books the stored ACH debits whose payouts are certain by now, whichever file has brought the last proof.
// It does the same for the credits for returns. A return that a debit has netted gets no credit, and one that has its
// credit was not netted, so a match of either kind may decide one of the other. A match may also show when the bank debits.
func (j *job) settleWaitingDebits() error {
	for {
		hasDebited, err := j.recordMatches(j.matchWaitingDebits)
		if err != nil {
			return err
		}
		hasCredited, err := j.recordMatches((*achSums).matchWaitingCredits)
		if err != nil {
			return err
		}
		if !hasDebited && !hasCredited {
			break
		}
	}
	if j.hasGivenUp {
		j.result.note("Some unmatched ACH debits fit so many combinations of payouts that Coffer has not tried them all. " +
			"Match the oldest of these debits by hand, and the next import tries the others again.")
	}
	return nil
}

func (j *job) matchWaitingDebits(a *achSums) []*achDebit {
	debits := a.waiting(j.Personal.In(a.view))
	j.hasGivenUp = false
	if len(debits) > 0 {
		m := newACHMatching(a, debits)
		m.matchAll()
		j.hasGivenUp = m.hasGivenUp
	}
	return debits
}

// recordMatches records the lines for which match finds a way. It begins again if another import has come between.
func (j *job) recordMatches(match func(*achSums) []*achDebit) (hasRecorded bool, err error) {
	const maxTries = 5
	for tries := 1; ; tries++ {
		w := waitingDebits{job: j, match: match}
		if err := j.view(w.find); err != nil || len(w.debits) == 0 {
			return false, err
		}
		err = w.record()
		if !payment.ErrOtherImport.Is(err) || tries == maxTries {
			return err == nil, err
		}
	}
}

// waitingDebits records the parts of stored debits, as another import of their statements would.
type waitingDebits struct {
	*job
	match  func(*achSums) []*achDebit
	debits []*achDebit // whose payouts are certain
	hashes hasher
	key    *secret.Key
	last   uint64 // the highest number of a line

	step payment.Step
	rows []PlannedRow // one for each line of the step
	done []*achDebit  // that the step completes
}

func (w *waitingDebits) find(v *store.View) error {
	a := w.newACHSums(v)
	if a == nil {
		return nil
	}
	w.debits = slices.DeleteFunc(w.match(a), func(d *achDebit) bool { return d.pays == nil || !w.isAgreed(d) })
	intake := payment.IntakeOf(v, w.Tenant)
	binding, _ := payment.BindingOf(v, w.Tenant)
	w.last = max(intake.Lines, w.tried.lastLine)
	w.step = payment.Step{Tenant: w.Tenant, After: intake.Steps, Offset: binding.Offset}
	return nil
}

// waiting returns the ACH debits that wait only because their payouts were not certain, in the order of their recording.
func (a *achSums) waiting(people *personal.Reader) (debits []*achDebit) {
	for _, u := range payment.AllUnmatched(a.view, a.tenant, true, nil) {
		if !u.Debit || !matchesNothing(u.Reason) {
			continue
		}
		l, isFree := a.freeLineOf(&u)
		if !isFree {
			continue
		}
		details := personal.Value[payment.Details](people, l.Details)
		d := a.debitOf(&statement.Entry{
			Day: statement.Day(l.Day), Amount: int64(l.Amount), Currency: l.Currency, Reversal: l.Reversal,
			Detail: statement.Detail{Name: details.Name, Text: details.Text, EndToEnd: details.EndToEnd, Code: details.Code},
		})
		if d != nil {
			d.line = l
			debits = append(debits, d)
		}
	}
	debits = a.withTriedLines(debits, func(t *triedLine) *achDebit { return a.debitOf(t.entry) })
	slices.SortFunc(debits, func(x, y *achDebit) int { return cmp.Compare(x.line.Number, y.line.Number) })
	return debits
}

func matchesNothing(reason string) bool {
	return reason == payment.NoMatch || reason == payment.NoPayout || reason == payment.BatchTotal
}

// freeLineOf returns the line that waits, and whether an import may still split and book it.
func (a *achSums) freeLineOf(u *payment.Unmatched) (l payment.Line, isFree bool) {
	if u.Reopened || u.Currency != dollars || u.Rail != payment.Bank {
		return l, false
	}
	l, isStated := payment.LineOf(a.view, a.tenant, u.External)
	isWhole := l.Entry == 0 && l.Parts == 0 && !l.IsPiece && len(l.Pieces) == 0 && max(l.Amount, -l.Amount) == u.Amount
	return l, isStated && isWhole && l.Doubt == "" && !l.Undated && !a.mayBeUndone(&l)
}

// mayBeUndone reports whether the bank has withdrawn a line of this amount, or has reversed one other than by an ACH return.
func (a *achSums) mayBeUndone(l *payment.Line) bool {
	if _, isWithdrawn := payment.LineOf(a.view, a.tenant, l.External+withdrawalMark); isWithdrawn {
		return true
	}
	for opposite := range payment.Lines(a.view, payment.Clue{Tenant: a.tenant, Currency: dollars, Amount: -l.Amount}, l.Day, l.Day.Plus(achDebitDays)) {
		if isWithdrawal(&opposite) || opposite.Reversal && opposite.ReturnSum == 0 {
			return true
		}
	}
	return false
}

// key names a part of a waiting line in a plan. A new line gets its number only when it is recorded, so the key has none.
func (s *achShare) key() string {
	return fmt.Sprintf("part %d of payout %s", s.amount, s.payout)
}

// isAgreed is false for a debit with a payout that two people have not seen in the plan of this import. It goes on waiting
// as one line. Only the payouts are compared, because a part can do nothing but end its payout, and its postings depend on
// whether that payout's return is booked first. A credit only confirms returns that are booked, so it needs no plan.
func (w *waitingDebits) isAgreed(d *achDebit) bool {
	isUnplanned := func(s *achShare) bool { return s.amount > 0 && w.agreedDebits[s.digits()] == 0 }
	return w.agreed == nil || !slices.ContainsFunc(d.pays.parts, isUnplanned)
}

// record keeps the parts of a debit in one step, so that a crash leaves it either booked or waiting. Only a debit for
// MaxBatch payouts or more takes several, and is finished by importing its statement again.
func (w *waitingDebits) record() error {
	hashes, err := w.Personal.Hashes(w.ctx)
	if err != nil {
		return err
	}
	w.hashes = hasher{hashes}
	w.key, err = w.Personal.Of(w.ctx, "")
	if err != nil {
		return err
	}
	for _, d := range w.debits {
		if len(w.step.Lines)+len(d.pays.parts) >= StepLines {
			if err := w.flush(); err != nil {
				return err
			}
		}
		if err := w.add(d); err != nil {
			return err
		}
	}
	return w.flush()
}

func (w *waitingDebits) add(d *achDebit) error {
	whole := d.line
	whole.Parts = int64(len(d.pays.parts))
	stated := payment.Stated{Line: whole, Known: true}
	if d.triedAs != "" {
		stated = payment.Stated{Line: whole, Receipt: payment.Receipt{External: whole.External}}
	}
	w.step.Lines = append(w.step.Lines, stated)
	w.rows = append(w.rows, PlannedRow{})
	for i, part := range d.pays.partsOf(d.entry) {
		if len(w.step.Lines) == payment.MaxBatch {
			if err := w.flush(); err != nil {
				return err
			}
		}
		w.step.Lines = append(w.step.Lines, w.stated(&whole, &part))
		text := fmt.Sprintf("Part of the line %s of %s", whole.External, whole.Day)
		row := PlannedRow{Key: d.pays.parts[i].key(), Text: text, Amount: ledger.Amount(part.Amount), Currency: dollars}
		row.Effect.Payout = d.pays.parts[i].payout
		if part.Amount < 0 {
			row.Pays = part.EndToEnd
		}
		w.rows = append(w.rows, row)
	}
	w.done = append(w.done, d)
	return nil
}

// stated is a part as the statement of its entry would have had it, so that other files may state it again.
func (w *waitingDebits) stated(whole *payment.Line, part *statement.Part) payment.Stated {
	w.last++
	mention := whole.Mentions[0]
	mention.Text = w.hashes.of(words(&part.Detail))
	l := payment.Line{
		Number: w.last, Entry: whole.Number, Account: whole.Account, Day: whole.Day, ValueDay: whole.ValueDay, Occurrence: 1,
		Amount: ledger.Amount(part.Amount), Currency: whole.Currency, References: whole.References, Mentions: []payment.Mention{mention},
		Names: w.hashes.of(part.EndToEnd), Details: personal.SealValue(w.key, detailsOf(&part.Detail)), ReportedIn: whole.ReportedIn,
	}
	if l.Amount > 0 {
		l.Reversal = true
		l.ReturnSum = l.Amount
		l.ReturnOf = part.EndToEnd[:payment.ACHDigits]
	}
	receipt := payment.Receipt{External: fmt.Sprintf("%s#%d", whole.External, part.Position), Payout: part.EndToEnd, Reversal: l.Reversal}
	return payment.Stated{Line: l, Receipt: receipt, Closes: int64(part.Position) == whole.Parts}
}

func (w *waitingDebits) flush() error {
	if len(w.step.Lines) == 0 {
		return nil
	}
	w.step.Plan = payment.Plan{Wanted: w.Planned != nil, File: w.allowed}
	done, err := submit(w.job, payment.RecordLines, w.step)
	if err != nil {
		return err
	}
	if w.Planned != nil {
		w.addToPlan(&done)
	}
	for _, d := range w.done {
		w.tell(d)
		if w.Origin.DryRun {
			w.tried.addMatch(d)
		}
	}
	if !w.Origin.DryRun {
		w.step.After++
	}
	w.step.Lines = nil
	w.rows = nil
	w.done = nil
	return nil
}

// addToPlan adds the parts of a step to the plan, where they replace the lines of this file that it has as unmatched.
func (w *waitingDebits) addToPlan(done *payment.Credits) {
	isReplaced := map[string]bool{}
	for _, d := range w.done {
		isReplaced[d.triedAs] = true
	}
	*w.Planned = slices.DeleteFunc(*w.Planned, func(row PlannedRow) bool { return isReplaced[row.Key] })
	for i, effect := range done.Followed.Effects {
		row := w.rows[i]
		isReturnedByThisFile := w.tried.returned[row.Effect.Payout].ID != 0
		if row.Amount > 0 && isReturnedByThisFile { // The step could not see the return that this credit confirms.
			row.Effect.Status = payment.Returned
		} else {
			row.Effect = effect
			row.Waits = done.Rows[i].Reason
		}
		if row.Key != "" {
			*w.Planned = append(*w.Planned, row)
		}
	}
}

// tell counts a debit of this file as booked, and notes one of an earlier file.
func (w *waitingDebits) tell(d *achDebit) {
	isOfFile := slices.ContainsFunc(w.result.Waiting, func(waiting Waiting) bool { return waiting.Reference == d.line.External })
	if isOfFile {
		w.result.attached(&payment.Unmatched{External: d.line.External, Currency: dollars}, -d.amount)
		return
	}
	w.result.note("Line %q of %s %s was unmatched, and is now matched with its ACH payouts.", d.line.External, money.Format(d.line.Amount, dollars), dollars)
}
