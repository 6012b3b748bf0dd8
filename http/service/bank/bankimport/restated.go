package bankimport

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

// restatements finds the new items of one statement that may be stored lines with another amount,
// day or reference. The rules of pairing see none of those, because they compare equal amounts.
type restatements struct {
	*planner
	source *source
	// stated has the numbers of the lines that the file has as they are stored.
	stated map[uint64]bool
	// doubted has the last statement in which a line may have its repeat already.
	doubted map[uint64]*source
	// repeats has the statements of the source's format with which it shares a line.
	repeats map[uint64]bool
	// reversals are those of the file by their amounts.
	reversals map[ledger.Amount][]payment.Line
	// earlier are the new lines of the file's statements before this one.
	earlier map[kinKey][]*stored
	loaded  map[kinKey][]*stored
	// common has the references that the bank has given to so many lines that they identify none.
	common map[kinKey]bool
}

// doubtRestatements makes those items doubtful. All statements of the file must have been compared,
// because a line that is missing from one page may be on the next.
func (p *planner) doubtRestatements(sources []*source) {
	r := restatements{
		planner:   p,
		stated:    map[uint64]bool{},
		doubted:   map[uint64]*source{},
		reversals: map[ledger.Amount][]payment.Line{},
		earlier:   map[kinKey][]*stored{},
		loaded:    map[kinKey][]*stored{},
		common:    map[kinKey]bool{},
	}
	for _, s := range sources {
		r.noteStated(s)
	}
	for i, s := range sources {
		r.source = s
		r.repeats = s.repeatedSources()
		r.doubtByIdentifier()
		r.doubtTwins()
		r.noteDoubted(s)
		r.doubtCopies()
		r.doubtByCustomer()
		if i < len(sources)-1 {
			r.noteEarlier(s)
		}
	}
}

func (r *restatements) noteStated(s *source) {
	for i := range s.items {
		it := &s.items[i]
		if it.same != nil {
			r.stated[it.same.Number] = true
		}
		if it.reversal() {
			r.reversals[it.amount()] = append(r.reversals[it.amount()], s.line(it))
		}
	}
}

func (r *restatements) noteDoubted(s *source) {
	for i := range s.items {
		it := &s.items[i]
		switch {
		case it.like != nil:
			r.doubted[it.like.Number] = s
		case it.same != nil && it.same.Like != 0:
			r.doubted[it.same.Like] = s
		}
	}
}

func (r *restatements) noteEarlier(s *source) {
	for i := range s.items {
		it := &s.items[i]
		if !it.mayBeRestated() {
			continue
		}
		for _, key := range append(it.identifiers(), it.customerKey()) {
			r.earlier[key] = append(r.earlier[key], r.lines[it.number])
		}
	}
}

func (s *source) repeatedSources() map[uint64]bool {
	repeats := map[uint64]bool{}
	for i := range s.items {
		if l := s.items[i].same; l != nil {
			m, _ := l.In(string(s.Format))
			repeats[m.Source] = true
		}
	}
	return repeats
}

// mayBeRestated reports whether an item is new and moves money that nothing else guards. A payout's
// state lets it count only once, and a plain debit always waits.
func (it *item) mayBeRestated() bool {
	movesMoney := it.amount() > 0 || it.reversal()
	return movesMoney && !it.paired() && !it.split() && !it.namesPayout()
}

// stillCounts reports whether a line moves money in the item's direction, which the item may repeat.
func (r *restatements) stillCounts(it *item, l *stored) bool {
	sameWay := (l.Amount < 0) == (it.amount() < 0)
	waitsAsDoubtful := l.Doubt == payment.Doubtful && l.waits != nil
	inDoubt := l.dismissed || waitsAsDoubtful
	countsInParts := l.Parts > 0 && !l.Whole
	movesNothing := inDoubt || l.Amount == 0 || countsInParts
	if !sameWay || movesNothing || isWithdrawal(&l.Line) {
		return false
	}
	for _, reversal := range r.reversals[-l.Amount] {
		if kinshipOf(&l.Line, &reversal) == identical {
			return false
		}
	}
	// After a recall the bank may book the corrected payment. The same one again may be an old message.
	isSameAgain := it.amount() == l.Amount && it.names == l.Names
	if r.source.Copy || isSameAgain {
		return true
	}
	reversal, certain := r.reversalOf(l)
	if !certain {
		return true
	}
	eitherIsMarkedAsReversal := reversal.Reversal || l.Reversal
	return !eitherIsMarkedAsReversal
}

// doubtCopies finds the items of a marked copy that have the amount and the customer of a line of a near day.
func (r *restatements) doubtCopies() {
	s := r.source
	if s.paper != copyPaper {
		return
	}
	for i := range s.items {
		it := &s.items[i]
		if !it.mayBeRestated() || it.day == 0 {
			continue
		}
		near := r.find(search{clue: r.clue(it), first: it.day.Plus(-payment.NearDays), last: it.day.Plus(payment.NearDays)})
		at := slices.IndexFunc(near, func(l *stored) bool {
			isFree := !r.stated[l.Number] && r.doubted[l.Number] != s && !s.standsBeside(it, l)
			return isFree && l.Number < it.number && l.Names == it.names && !differ(it.uetr, l.UETR) && r.stillCounts(it, l)
		})
		if at >= 0 {
			it.like = near[at]
			r.doubted[it.like.Number] = s
		}
	}
}

// standsBeside reports whether the bank has said that an item and a line are two bookings: they are
// in one statement, or in two whose balances leave room for both.
func (s *source) standsBeside(it *item, l *stored) bool {
	m, known := l.In(string(s.Format))
	switch {
	case l.Currency != it.entry.Currency:
		return false
	case !known:
		return s.coversOtherDays(l)
	case m.Source == s.id, s.isOtherPage(m):
		return true
	}
	hasBalancesToCompare := s.relate(m) != unknown || s.coversOtherDays(l)
	return hasBalancesToCompare && !s.reissues(m)
}
