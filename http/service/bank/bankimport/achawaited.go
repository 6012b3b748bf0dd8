package bankimport

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// achShare is the debit of one payout, or the credit for its return.
type achShare struct {
	payout    store.ID      // empty for all that a restore has lost of an inner batch
	amount    ledger.Amount // below zero for a return
	file      uint64        // the number of the payout's batch
	group     payment.ACHGroup
	isTaken   bool // a line has it
	isAwaited bool // without being taken, this is false for a payout that has failed before it left
	// isRejected says that a file of rejects has the payout. Most banks then leave it out of their debit.
	isRejected bool
	// returnedIn is zero unless a file of returns has the payout.
	returnedIn payment.ACHReturnFile
}

// achUnit is payouts of one file that a bank may debit together.
type achUnit struct {
	shares       []*achShare
	sum          ledger.Amount
	created, due payment.Day
	isInner      bool // it is a day or an inner batch of a file that has more
}

// achFile is a NACHA file that may still await a debit.
type achFile struct {
	achCuts
	// passed is the same without the payouts that the bank has rejected, or that have failed before they left.
	passed achCuts
	units  []achUnit // all of its sums, the whole first
	// singles has its payouts by their amounts, and dues the day of each inner batch.
	singles map[ledger.Amount][]*achShare
	dues    map[payment.ACHGroup]payment.Day
	lost    []*achShare // for each inner batch, the sum of the payouts that a restore has lost
}

// achCuts are the units of a file that a bank may debit together with those of other files.
type achCuts struct {
	whole achUnit
	days  []achUnit // what is due on each of its days
}

// awaitedFiles returns the files that debits from a day on may be for, oldest first. It reads the payouts of a debited file only
// if all is set.
func (a *achSums) awaitedFiles(first payment.Day, all bool) (files []*achFile) {
	hasSubmitted := map[uint64]bool{}
	for _, p := range payment.ByStatus(a.view, a.tenant, payment.Out, payment.Submitted, nil) {
		hasSubmitted[p.Out.Batch] = true
	}
	for _, b := range slices.Backward(achBatchesSince(a.view, a.tenant, first.Plus(-achDebitDays))) {
		if all || b.Forgotten || hasSubmitted[b.Number] || a.mayLackDebit(&b) {
			files = append(files, a.fileOf(&b))
		}
	}
	return files
}

// mayLackDebit is false for a file whose payouts all have their debits. One payout that was debited in a sum stands for its
// whole inner batch, so most files need only a few reads.
func (a *achSums) mayLackDebit(b *payment.Batch) bool {
	seen := map[payment.ACHGroup]bool{}
	for _, p := range payment.InBatch(a.view, a.tenant, b.Number) {
		if !p.HasDebit(a.view) {
			return true
		}
		if a.isDebitedInSum(&p) {
			seen[p.Out.ACH.Group] = true
		}
		if len(seen) == len(b.ACH.Sums) {
			break
		}
	}
	return false
}

func (a *achSums) isDebitedInSum(p *payment.Payment) bool {
	part, _ := payment.LineOf(a.view, a.tenant, p.External)
	if part.Entry == 0 {
		return false
	}
	whole, _ := payment.LineAt(a.view, a.tenant, part.Entry)
	return whole.Parts > 1
}

func (a *achSums) sharesOf(b *payment.Batch) (shares []*achShare) {
	known := map[payment.ACHGroup]ledger.Amount{}
	for _, p := range payment.InBatch(a.view, a.tenant, b.Number) {
		known[p.Out.ACH.Group] += p.Amount
		isTried := a.tried.debited[p.ID] != 0
		shares = append(shares, &achShare{
			payout: p.ID, amount: p.Amount, file: b.Number, group: p.Out.ACH.Group,
			isTaken: isTried || p.HasDebit(a.view), isAwaited: !isTried && p.AwaitsDebit(a.view),
			returnedIn: cmp.Or(p.Out.ACH.ReturnedIn, a.tried.returned[p.ID]),
			isRejected: strings.Contains(p.Out.ACH.Codes, payment.ACHRejectMark) || a.tried.rejected[p.ID],
		})
	}
	for _, sum := range b.ACH.Sums {
		lost := sum.Amount - known[sum.Group]
		if b.Forgotten && lost > 0 {
			shares = append(shares, &achShare{amount: lost, file: b.Number, group: sum.Group, isAwaited: true})
		}
	}
	return shares
}

func (a *achSums) fileOf(b *payment.Batch) *achFile {
	f := &achFile{singles: map[ledger.Amount][]*achShare{}, dues: map[payment.ACHGroup]payment.Day{}}
	shares := a.sharesOf(b)
	for _, s := range shares {
		f.dues[s.group] = dueDayOf(b, s.group)
		if s.isAwaited && !s.isRejected {
			f.singles[s.amount] = append(f.singles[s.amount], s)
		}
		if s.payout == "" {
			f.lost = append(f.lost, s)
		}
	}
	hasWholes := false
	add := func(includes func(*achShare) bool) achUnit {
		u := achUnit{created: payment.DayOf(b.ACH.Created)}
		for _, s := range shares {
			if includes(s) {
				u.shares = append(u.shares, s)
				u.sum += s.amount
				u.due = max(u.due, f.dues[s.group])
			}
		}
		u.isInner = hasWholes
		isKnown := slices.ContainsFunc(f.units, func(other achUnit) bool { return slices.Equal(other.shares, u.shares) })
		if !isKnown && u.isSent() {
			f.units = append(f.units, u)
		}
		return u
	}
	addBoth := func(includes func(*achShare) bool) (all, passed achUnit) {
		return add(includes), add(func(s *achShare) bool { return includes(s) && !s.isOmissible() })
	}
	f.whole, f.passed.whole = addBoth(func(*achShare) bool { return true })
	hasWholes = true
	for _, isSameDay := range []bool{true, false} {
		all, passed := addBoth(func(s *achShare) bool { return s.group.SameDay == isSameDay })
		f.days = append(f.days, all)
		f.passed.days = append(f.passed.days, passed)
	}
	for _, sum := range b.ACH.Sums {
		addBoth(func(s *achShare) bool { return s.group == sum.Group })
	}
	return f
}

// dueDayOf returns the effective day of an inner batch.
func dueDayOf(b *payment.Batch, group payment.ACHGroup) payment.Day {
	if group.SameDay {
		return payment.DayOf(b.ACH.SameDay)
	}
	return payment.DayOf(b.Date)
}

func (s *achShare) isSent() bool { return s.isAwaited || s.isTaken }

// isOmissible reports whether a bank may leave the payout out of the debit of its file.
func (s *achShare) isOmissible() bool { return s.amount > 0 && (s.isRejected || !s.isSent()) }

func (u *achUnit) isSent() bool { return slices.ContainsFunc(u.shares, (*achShare).isSent) }

// mayBeDebitedOn reports whether a debit is in time for the unit. Some banks debit a file as soon as they have it.
func (u *achUnit) mayBeDebitedOn(day payment.Day) bool {
	return u.created <= day && day <= u.due.Plus(achDebitDays) && u.isSent()
}

// returnsSince returns the credits for the returns in the files of returns from a day on, oldest first.
func (a *achSums) returnsSince(first payment.Day) (returns []*achShare) {
	add := func(p *payment.Payment, in payment.ACHReturnFile, hasCredit bool) {
		returns = append(returns, &achShare{payout: p.ID, amount: -p.Amount, file: p.Out.Batch, isTaken: hasCredit || a.tried.credited[p.ID], returnedIn: in})
	}
	oldest := first.Plus(-lateReturnDays)
	for _, status := range []payment.Status{payment.Returned, payment.Failed} {
		for _, p := range payment.ByStatus(a.view, a.tenant, payment.Out, status, nil) {
			if payment.DayOf(p.CreatedAt) < oldest {
				break
			}
			in := p.Out.ACH.ReturnedIn
			if in.ID != 0 && in.Day >= first {
				add(&p, in, !p.AwaitsReturn(a.view))
			}
		}
	}
	for id, in := range a.tried.returned {
		if p, _ := payment.Get(a.view, a.tenant, id); p.Out.ACH.ReturnedIn.ID == 0 && in.Day >= first {
			add(&p, in, false)
		}
	}
	slices.SortFunc(returns, func(x, y *achShare) int {
		return cmp.Or(cmp.Compare(x.returnedIn.Day, y.returnedIn.Day), cmp.Compare(x.payout, y.payout))
	})
	return returns
}

// deductionsOn returns the sets of returns that a bank may have netted in a debit of a day: those of one file of returns,
// those of one day, all that have no credit by that day, and those that one file of payouts has had up to some day.
func deductionsOn(day payment.Day, returns []*achShare) (deductions []achUnit) {
	first, last := day.Plus(-payment.NearDays), day.Plus(payment.NearDays)
	ofFile, ofDay, ofBatch := map[uint64][]*achShare{}, map[uint64][]*achShare{}, map[uint64][]*achShare{}
	for _, s := range returns {
		in := s.returnedIn
		if first <= in.Day && in.Day <= last {
			ofFile[in.ID] = append(ofFile[in.ID], s)
			ofDay[uint64(in.Day)] = append(ofDay[uint64(in.Day)], s)
			ofBatch[s.file] = append(ofBatch[s.file], s)
		}
	}
	add := func(shares []*achShare) {
		u := achUnit{shares: shares}
		for _, s := range shares {
			u.sum += s.amount
			u.due = max(u.due, s.returnedIn.Day)
		}
		deductions = append(deductions, u)
	}
	untaken := slices.DeleteFunc(slices.Clone(returns), func(s *achShare) bool { return s.isTaken || s.returnedIn.Day < first || s.returnedIn.Day > day })
	if len(untaken) > 1 && untaken[0].returnedIn.Day != untaken[len(untaken)-1].returnedIn.Day {
		add(untaken)
	}
	for _, sets := range []map[uint64][]*achShare{ofFile, ofDay} {
		for _, key := range slices.Sorted(maps.Keys(sets)) {
			add(sets[key])
		}
	}
	for _, number := range slices.Sorted(maps.Keys(ofBatch)) {
		shares := ofBatch[number]
		for i, s := range shares {
			if i == len(shares)-1 || shares[i+1].returnedIn.Day != s.returnedIn.Day {
				add(shares[:i+1])
			}
		}
	}
	return deductions
}
