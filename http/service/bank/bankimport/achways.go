package bankimport

import (
	"cmp"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// achHabit is how a bank has made up a debit. The more common habit has the lower number.
type achHabit int

const (
	debitsUnit achHabit = iota
	debitsEachPayout
	debitsSeveralFiles
	debitsNet
)

// achWay is one way in which payouts, less returns, make the amount of a debit.
type achWay struct {
	parts []*achShare
	// moved are the parts without each payout whose return is among them, because those two cancel out.
	moved   []*achShare
	habit   achHabit
	isInner bool // as in achUnit
	// created is the day of its oldest file, and due that of the payout which is due last.
	created, due payment.Day
	returned     payment.Day // of the latest file of returns that it nets
	rejects      int         // how many of its payouts the bank may have left out
	// isUnproven says that the way only keeps its debit from being taken for another's.
	isUnproven bool
	// isPartial says that not even a balance proves it, for example because a restore has lost some of its parts.
	isPartial bool
}

// wayOf joins units. A way is unproven if a restore has lost some of its payouts.
func wayOf(habit achHabit, units ...achUnit) *achWay {
	w := &achWay{habit: habit}
	for _, u := range units {
		w.parts = append(w.parts, u.shares...)
		w.created = min(u.created, cmp.Or(w.created, u.created))
		w.due = max(w.due, u.due)
	}
	for _, s := range w.parts {
		if s.isOmissible() {
			w.rejects++
		}
	}
	w.moved = w.parts
	w.isPartial = slices.ContainsFunc(w.parts, func(s *achShare) bool { return s.payout == "" })
	w.isUnproven = w.isPartial
	w.isInner = units[0].isInner
	return w
}

// deduct nets returns.
func (w *achWay) deduct(returns achUnit) {
	w.habit = debitsNet
	w.returned = returns.due
	w.parts = slices.Concat(w.parts, returns.shares)
	net := map[store.ID]ledger.Amount{}
	for _, s := range w.parts {
		net[s.payout] += s.amount
	}
	w.moved = slices.DeleteFunc(slices.Clone(w.parts), func(s *achShare) bool { return net[s.payout] == 0 })
}

func (w *achWay) isTaken() bool {
	return slices.ContainsFunc(w.parts, func(s *achShare) bool { return s.isTaken })
}

func (s *achShare) digits() string { return statement.FindPayout(string(s.payout)) }

// partsOf returns the parts of an entry, as if the bank had listed each payout and each return.
func (w *achWay) partsOf(e *statement.Entry) (parts []statement.Part) {
	for at, s := range w.parts {
		detail := statement.Detail{EndToEnd: s.digits(), Code: e.Code}
		parts = append(parts, statement.Part{Line: e.Line, Position: at + 1, Amount: -int64(s.amount), Inferred: true, Detail: detail})
	}
	return parts
}

// achDay has all that the debits of one day may be made of.
type achDay struct {
	day        payment.Day
	files      []*achFile
	together   [][]*achFile // each file alone, and the files that were made on one day
	units      map[ledger.Amount][]achUnit
	series     []achSeries // with all payouts, and also without the rejected ones if there are any
	deductions []achUnit
	// isCredited has the amounts, below zero, of the credits for returns that wait. Such returns may not be netted at all.
	isCredited map[ledger.Amount]bool
}

func newACHDay(day payment.Day, files []*achFile, returns []*achShare, isCredited map[ledger.Amount]bool) *achDay {
	d := &achDay{day: day, deductions: deductionsOn(day, returns), isCredited: isCredited, units: map[ledger.Amount][]achUnit{}}
	var all, passed []achCuts
	hasRejects := false
	for _, f := range files {
		if !f.whole.mayBeDebitedOn(day) {
			continue
		}
		d.files = append(d.files, f)
		d.together = append(d.together, []*achFile{f})
		for _, u := range f.units {
			d.units[u.sum] = append(d.units[u.sum], u)
		}
		all = append(all, f.achCuts)
		if f.passed.whole.isSent() {
			passed = append(passed, f.passed)
		}
		hasRejects = hasRejects || f.passed.whole.sum != f.whole.sum
	}
	for _, files := range setsOf(d.files, func(f *achFile) payment.Day { return f.whole.created }) {
		if len(files) > 1 {
			d.together = append(d.together, files)
		}
	}
	d.series = []achSeries{newACHSeries(all)}
	if hasRejects {
		d.series = append(d.series, newACHSeries(passed))
	}
	return d
}

// sums returns the ways in which one file or several make an amount.
func (d *achDay) sums(amount ledger.Amount) (ways []*achWay) {
	for _, u := range d.units[amount] {
		ways = append(ways, wayOf(debitsUnit, u))
	}
	for i := range d.series {
		ways = append(ways, d.series[i].sums(amount)...)
	}
	return ways
}

// achSeries finds the sums of several files.
type achSeries struct {
	wholes   []achUnit                     // of the files, oldest first
	wholesAt map[ledger.Amount][]int       // their indexes by their sums
	runEnds  map[ledger.Amount]int         // how many of the first wholes add up to an amount
	dueAlike map[ledger.Amount][][]achUnit // what several files have due on one day, by its sum
}

func newACHSeries(files []achCuts) achSeries {
	s := achSeries{wholesAt: map[ledger.Amount][]int{}, runEnds: map[ledger.Amount]int{}, dueAlike: map[ledger.Amount][][]achUnit{}}
	byDue := map[payment.Day][]achUnit{}
	var total ledger.Amount
	for _, f := range files {
		for _, u := range f.days {
			if u.isSent() {
				byDue[u.due] = append(byDue[u.due], u)
			}
		}
		s.wholesAt[f.whole.sum] = append(s.wholesAt[f.whole.sum], len(s.wholes))
		s.wholes = append(s.wholes, f.whole)
		total += f.whole.sum
		s.runEnds[total] = len(s.wholes)
	}
	for _, due := range slices.Sorted(maps.Keys(byDue)) {
		var sum ledger.Amount
		for _, u := range byDue[due] {
			sum += u.sum
		}
		if len(byDue[due]) > 1 {
			s.dueAlike[sum] = append(s.dueAlike[sum], byDue[due])
		}
	}
	return s
}

func (s *achSeries) sums(amount ledger.Amount) (ways []*achWay) {
	for _, units := range s.dueAlike[amount] {
		ways = append(ways, wayOf(debitsSeveralFiles, units...))
	}
	var before ledger.Amount
	for i, u := range s.wholes {
		if end := s.runEnds[before+amount]; end > i+2 {
			ways = append(ways, wayOf(debitsSeveralFiles, s.wholes[i:end]...))
		}
		for _, other := range s.wholesAt[amount-u.sum] {
			if other > i {
				ways = append(ways, wayOf(debitsSeveralFiles, u, s.wholes[other]))
			}
		}
		before += u.sum
	}
	return ways
}

// maxReturnFileDelay is by how many days a file of returns may be dated after the debit that nets them. It spans a weekend.
const maxReturnFileDelay = 3

// nets returns the ways in which files less returns make an amount. The file of returns may be imported later than the debit.
func (d *achDay) nets(amount ledger.Amount) (ways []*achWay) {
	mayHaveCredit := func(s *achShare) bool { return d.isCredited[s.amount] }
	latest := d.day.Plus(maxReturnFileDelay)
	for _, returns := range d.deductions {
		if returns.due > latest {
			continue
		}
		for _, w := range d.sums(amount - returns.sum) {
			w.deduct(returns)
			w.isUnproven = w.isUnproven || w.isInner || d.isCredited[returns.sum] || slices.ContainsFunc(returns.shares, mayHaveCredit)
			ways = append(ways, w)
		}
	}
	for _, files := range d.together {
		if w := lessOnePayout(files, amount); w != nil {
			ways = append(ways, w)
		}
	}
	return ways
}

// lessOnePayout returns the way in which files make an amount if the bank has returned or rejected one of their payouts, and
// the file that says so is not imported yet. It is nil if no payout has the missing amount.
func lessOnePayout(files []*achFile, amount ledger.Amount) *achWay {
	missing := -amount
	for _, f := range files {
		missing += f.passed.whole.sum
	}
	var candidates []*achShare
	for _, f := range files {
		candidates = append(candidates, f.singles[missing]...)
	}
	isKnown := slices.ContainsFunc(candidates, func(s *achShare) bool { return s.returnedIn.ID != 0 })
	if len(candidates) == 0 || isKnown {
		return nil
	}
	var wholes []achUnit
	for _, f := range files {
		wholes = append(wholes, f.passed.whole)
	}
	w := wayOf(debitsNet, wholes...)
	w.isUnproven = true
	w.isPartial = true
	if len(candidates) == 1 { // Otherwise each of them may be among those that are paid.
		w.moved = slices.DeleteFunc(slices.Clone(w.parts), func(s *achShare) bool { return s == candidates[0] })
	}
	return w
}

// singles returns a way for each payout of an amount. It is unproven unless its inner batch is debited payout by payout.
func (d *achDay) singles(amount ledger.Amount, isItemized func(*achFile, payment.ACHGroup) bool) (ways []*achWay) {
	for _, f := range d.files {
		for _, s := range f.singles[amount] {
			w := wayOf(debitsEachPayout, achUnit{shares: []*achShare{s}, due: f.dues[s.group]})
			w.isUnproven = w.isUnproven || !isItemized(f, s.group)
			ways = append(ways, w)
		}
		ways = append(ways, d.lostSingles(f, amount)...)
	}
	return ways
}

// lostSingles returns the ways in which a debit may be for one of the payouts that a restore has lost of a file. Only their
// sum is known, so any smaller debit near the file's day may be theirs.
func (d *achDay) lostSingles(f *achFile, amount ledger.Amount) (ways []*achWay) {
	for _, s := range f.lost {
		due := f.dues[s.group]
		if amount < s.amount && d.day <= due.Plus(payment.NearDays) {
			ways = append(ways, wayOf(debitsEachPayout, achUnit{shares: []*achShare{s}, due: due}))
		}
	}
	return ways
}
