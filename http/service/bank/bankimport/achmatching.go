package bankimport

import (
	"cmp"
	"slices"
	"sync"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

// achMatching decides which payouts some debits are for. A set of debits is matched only if it pays every payout that any
// of its debits may be for. Whichever debit is really whose, the bank has then paid just these payouts.
type achMatching struct {
	debits  []*achDebit // oldest first
	choices map[achKind]*achChoice
	// unnamed counts, by amount, the debits that may be that of one payout.
	unnamed  map[ledger.Amount]int
	itemized map[innerBatch]bool
	calendar achCalendar
	returns  []*achShare
	// hasGivenUp says that some debits had too many ways to try them all.
	hasGivenUp bool
}

type innerBatch struct {
	file  *achFile
	group payment.ACHGroup
}

// achChoice is the ways that the debits of one kind share.
type achChoice struct {
	proven   []*achWay // those without rejected payouts stand first, and then what is due first
	unproven []*achWay
	// exact has all ways that add up to the debit, also those that only a balance can prove.
	exact []*achWay
}

func newACHMatching(a *achSums, debits []*achDebit) *achMatching {
	m := &achMatching{debits: slices.Clone(debits), choices: map[achKind]*achChoice{}, unnamed: map[ledger.Amount]int{}, itemized: map[innerBatch]bool{}}
	slices.SortStableFunc(m.debits, func(x, y *achDebit) int { return cmp.Or(cmp.Compare(x.day, y.day), cmp.Compare(y.amount, x.amount)) })
	isCutShort := false
	for _, d := range debits {
		isCutShort = isCutShort || d.line.Open
		m.unnamed[d.amount]++
	}
	first := m.debits[0].day
	files := a.awaitedFiles(first, isCutShort)
	if len(files) > 0 {
		m.returns = a.returnsSince(first.Plus(-payment.NearDays))
	}
	isCredited := map[ledger.Amount]bool{}
	if len(m.returns) > 0 {
		for _, credit := range a.waitingCredits() {
			isCredited[credit.amount] = true
		}
	}
	m.calendar = achCalendar{
		netting:   sync.OnceValue(a.learnNetting),
		timing:    sync.OnceValue(a.learnTiming),
		stated:    sync.OnceValue(a.statedDays),
		lastDebit: m.debits[len(m.debits)-1].day,
		batches:   sync.OnceValue(func() []payment.Batch { return achBatchesSince(a.view, a.tenant, first.Plus(-achDebitDays)) }),
		awaited:   files,
	}
	day := new(achDay)
	for _, d := range m.debits {
		if day.day != d.day {
			day = newACHDay(d.day, files, m.returns, isCredited)
		}
		if m.choices[d.achKind] == nil {
			m.choices[d.achKind] = m.choiceOf(d.achKind, day)
		}
	}
	return m
}

func (m *achMatching) choiceOf(kind achKind, day *achDay) *achChoice {
	ways := slices.Concat(day.sums(kind.amount), day.nets(kind.amount))
	for _, w := range day.singles(kind.amount, m.isItemized) {
		if !kind.isSum || !w.isUnproven {
			ways = append(ways, w)
		}
	}
	slices.SortStableFunc(ways, func(x, y *achWay) int {
		return cmp.Or(cmp.Compare(x.rejects, y.rejects), cmp.Compare(x.due, y.due), cmp.Compare(x.habit, y.habit))
	})
	isMentioned := func(s *achShare) bool { return s.payout == kind.mentioned }
	earliestDue := kind.day.Plus(-payment.NearDays)
	ways = slices.DeleteFunc(ways, func(w *achWay) bool {
		return kind.mentioned != "" && !slices.ContainsFunc(w.parts, isMentioned) || kind.mayBeForeign && w.due < earliestDue
	})
	m.calendar.doubtNets(ways)
	c := &achChoice{exact: slices.DeleteFunc(slices.Clone(ways), func(w *achWay) bool { return w.isPartial })}
	for _, w := range m.calendar.weigh(kind, ways) {
		if w.isUnproven {
			c.unproven = append(c.unproven, w)
		} else {
			c.proven = append(c.proven, w)
		}
	}
	return c
}

// isItemized reports whether there is a debit for each payout of an inner batch that awaits one. One amount that fits proves
// little, because a large file has most round amounts.
func (m *achMatching) isItemized(f *achFile, group payment.ACHGroup) bool {
	key := innerBatch{f, group}
	if is, known := m.itemized[key]; known {
		return is
	}
	needed := map[ledger.Amount]int{}
	m.itemized[key] = true
	for _, s := range f.whole.shares {
		if s.group == group && s.isAwaited && !s.isRejected && s.returnedIn.ID == 0 {
			needed[s.amount]++
			m.itemized[key] = m.itemized[key] && needed[s.amount] <= m.unnamed[s.amount]
		}
	}
	return m.itemized[key]
}

// finishCutShort finds the way of each debit of which an earlier import has recorded only the first parts.
func (m *achMatching) finishCutShort() {
	isOpen := func(s *achShare) bool { return !s.isTaken }
	for _, d := range m.debits {
		if !d.line.Open {
			continue
		}
		var only *achWay
		for _, w := range m.choices[d.achKind].proven {
			isBegun := int64(len(w.parts)) == d.line.Parts && w.isTaken() && slices.ContainsFunc(w.parts, isOpen)
			if !isBegun {
				continue
			}
			if only != nil && !slices.Equal(only.parts, w.parts) {
				only = nil
				break
			}
			only = w
		}
		if only != nil {
			d.take(only)
		}
	}
}

func (d *achDebit) take(w *achWay) {
	d.pays = w
	for _, s := range w.parts {
		s.isTaken = true
	}
}

// pending drops the ways that are no longer possible, and returns the debits that still have one to take.
func (m *achMatching) pending() []*achDebit {
	for _, c := range m.choices {
		c.proven = slices.DeleteFunc(c.proven, (*achWay).isTaken)
		c.unproven = slices.DeleteFunc(c.unproven, (*achWay).isTaken)
	}
	return slices.DeleteFunc(slices.Clone(m.debits), func(d *achDebit) bool { return d.pays != nil || len(m.choices[d.achKind].proven) == 0 })
}

// matchSingly matches each debit that can be for no other payouts. One match may rule out the other way of another debit.
func (m *achMatching) matchSingly() {
	for hasMatched := true; hasMatched; {
		hasMatched = false
		hasFailed := map[achKind]bool{} // Equal debits would each fail in the same way.
		for _, d := range m.pending() {
			if d.mayBeForeign || hasFailed[d.achKind] {
				continue
			}
			hasFailed[d.achKind] = !m.match([]*achDebit{d})
			hasMatched = hasMatched || d.pays != nil
		}
	}
}

// matchAll also matches the debits that are certain only together: those of one amount, or else those that share a file.
func (m *achMatching) matchAll() {
	for hasMatched := true; hasMatched; {
		if hasMatched = m.debits[0].amount > 0 && m.matchBalance(); hasMatched {
			continue
		}
		m.matchSingly()
		pending := m.pending()
		hasMatched = m.matchEarliest(setsOf(pending, func(d *achDebit) ledger.Amount { return d.amount }))
		hasMatched = hasMatched || m.matchEarliest(m.sharingFiles(pending))
	}
}

// matchEarliest tries the debits of each set up to each of its days, because later debits may be for later files too. A debit
// that may be foreign is tried only with its whole set, so that any other debit for the same payouts keeps it waiting.
func (m *achMatching) matchEarliest(sets [][]*achDebit) (hasMatched bool) {
	for _, set := range sets {
		hasForeign := false
		for i, d := range set {
			hasForeign = hasForeign || d.mayBeForeign
			isTried := i == len(set)-1 || set[i+1].day != d.day && !hasForeign
			if isTried && m.match(set[:i+1]) {
				hasMatched = true
				break
			}
		}
	}
	return hasMatched
}

// setsOf groups debits or files by a key, and keeps their order.
func setsOf[T any, K comparable](all []T, keyOf func(T) K) (sets [][]T) {
	at := map[K]int{}
	for _, d := range all {
		key := keyOf(d)
		if _, known := at[key]; !known {
			at[key] = len(sets)
			sets = append(sets, nil)
		}
		sets[at[key]] = append(sets[at[key]], d)
	}
	return sets
}

// sharingFiles groups the debits whose ways have a file in common, directly or through other debits.
func (m *achMatching) sharingFiles(debits []*achDebit) [][]*achDebit {
	joined := map[uint64]uint64{}
	root := func(file uint64) uint64 {
		for joined[file] != 0 {
			file = joined[file]
		}
		return file
	}
	firstFile := func(c *achChoice) uint64 { return root(c.proven[0].parts[0].file) }
	for _, alike := range setsOf(debits, func(d *achDebit) achKind { return d.achKind }) {
		c := m.choices[alike[0].achKind]
		first := firstFile(c)
		for _, w := range slices.Concat(c.proven, c.unproven) {
			for _, s := range w.moved {
				if other := root(s.file); other != first {
					joined[other] = first
				}
			}
		}
	}
	return setsOf(debits, func(d *achDebit) uint64 { return firstFile(m.choices[d.achKind]) })
}

// match gives each debit of a set a way, if these ways leave out no payout that one of the debits may be for.
func (m *achMatching) match(set []*achDebit) bool {
	ways := m.cover(set)
	for i, w := range ways {
		set[i].take(w)
	}
	return ways != nil
}
