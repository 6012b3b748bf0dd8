package bankimport

import (
	"cmp"
	"math"
	"slices"

	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// stored is a line of the state without its details, or one that an earlier statement of the file
// will record.
type stored struct {
	payment.Line
	waits     *payment.Credit // why, if it does
	dismissed bool            // it was doubtful, and a person has called it a repeat
	planned   bool            // an earlier statement of the file has it
	claimed   *source         // the last one that has paired it
	doubted   bool            // that pair is doubtful
}

func (l *stored) names() []uint64 { return []uint64{l.Names} }

func (l *stored) texts() (hashes []uint64) {
	for _, m := range l.Mentions {
		hashes = append(hashes, m.Text)
	}
	return hashes
}

// places are hashes of a text in one statement. They find the lines of a file that comes again.
func (l *stored) places() (hashes []uint64) {
	for _, m := range l.Mentions {
		hashes = append(hashes, m.Source+m.Text)
	}
	return hashes
}

// planner compares the statements of one file with one view of the state, and with each other.
type planner struct {
	view    *store.View
	people  *personal.Reader
	tenant  string
	today   payment.Day
	formats []string // in which lines are stored or planned
	last    uint64   // the highest number of a line, planned ones included
	lines   map[uint64]*stored
	loaded  map[search][]*stored       // what the view has answered, if anything
	planned map[payment.Clue][]*stored // the new lines of the statements before
	// withdrawals are the stored ones of each amount that has been asked for.
	withdrawals map[payment.Clue][]*stored
}

type search struct {
	clue        payment.Clue
	first, last payment.Day
	without     statement.Format // leaves out the lines that this format has stated
}

// find returns the lines of a search, the oldest first.
func (p *planner) find(s search) []*stored {
	found, ok := p.loaded[s]
	if !ok {
		for l := range payment.Lines(p.view, s.clue, s.first, s.last) {
			if _, known := l.In(string(s.without)); !known && !isWithdrawal(&l) {
				found = append(found, p.keep(l))
			}
		}
		if len(found) > 1 || s.without != "" {
			p.loaded[s] = found
		}
	}
	found = slices.Clip(found)
	for _, l := range p.planned[s.clue] {
		if day := l.Mentions[0].Day; s.first <= day && day <= s.last {
			found = append(found, l)
		}
	}
	if s.without != "" {
		return slices.DeleteFunc(slices.Clone(found), func(l *stored) bool { _, known := l.In(string(s.without)); return known })
	}
	return found
}

// keep returns the one copy of a line that all searches share.
func (p *planner) keep(l payment.Line) *stored {
	if kept, ok := p.lines[l.Number]; ok {
		return kept
	}
	l.Details = ""
	l.Account = ""
	l.Tenant = p.tenant
	kept := &stored{Line: l}
	u, found := payment.FindUnmatched(p.view, p.tenant, payment.Bank, l.External)
	waitsInFull := found && u.Waits() && u.Amount == max(l.Amount, -l.Amount)
	if waitsInFull {
		kept.waits = &payment.Credit{Payment: u.Payment, Reason: u.Reason, Line: l.External}
	} else if found && l.Doubt != "" && l.Doubt != payment.SeveralPayees {
		wasClosedWithNoteOnly := u.Cleared == "" && u.Ending != ""
		kept.dismissed = u.Cleared == payment.AsDismissed || wasClosedWithNoteOnly
	}
	p.lines[l.Number] = kept
	return kept
}

// compare pairs the items of a source with lines, and decides what the steps have to carry. More
// says that other statements follow, which may repeat its lines.
func (p *planner) compare(s *source, more bool) {
	p.apply(s, sameDay, p.ofDay)
	p.apply(s, otherDays, p.ofReference)
	p.apply(s, otherDays, p.ofUETR)
	mixed := slices.ContainsFunc(p.formats, func(format string) bool { return format != string(s.Format) && format != withdrawalFormat })
	near := func(it *item) (search, bool) {
		day := cmp.Or(it.day, p.today)
		return search{p.clue(it), day.Plus(-payment.NearDays), day.Plus(payment.NearDays), s.Format}, mixed
	}
	p.apply(s, nearDays, near)
	p.apply(s, doubtSameDay, p.ofDay)
	p.apply(s, doubtOtherDays, p.ofReference)
	p.apply(s, doubtNearDays, near)
	p.doubtReversals(s)
	if !slices.Contains(p.formats, string(s.Format)) {
		p.formats = append(p.formats, string(s.Format))
	}
	for i := range s.items {
		if it := &s.items[i]; it.part != nil && it.same == nil && it.whole.hasOtherParts() {
			it.whole.same.doubted = true
			it.whole.like = it.whole.same
			it.whole.same = nil
		}
	}
	for i := range s.items {
		it := &s.items[i]
		if it.mayPayTwice() {
			it.like = nil
		}
		p.decide(s, it)
		if it.part != nil && it.whole.opens && it.part == &it.entry.Parts[len(it.entry.Parts)-1] {
			it.closes = true
			it.send = true
		}
	}
	if more {
		p.remember(s)
	}
}

// mayPayTwice reports whether a doubtful item may be a second debit of a payout. It is recorded as new:
// the payout's state makes it wait all the same, and unlike a doubtful line it raises an alarm.
func (it *item) mayPayTwice() bool {
	l := it.like
	if l == nil || !it.debitsPayout() {
		return false
	}
	if l.Names != it.names || l.Amount != it.amount() {
		return false
	}
	return l.Day == it.day || otherReference(it, l)
}

// hasOtherParts reports whether an entry is paired with one whose parts are all recorded, and worded
// differently. A new part then means that the bank has split one sum in two ways, or that these
// are two entries.
func (it *item) hasOtherParts() bool {
	l := it.same
	return l != nil && l.Parts > 0 && !l.Open && !slices.Contains(l.texts(), it.text)
}

// apply groups the items that are not paired by the lines that they may be, and pairs each group.
func (p *planner) apply(s *source, rules []rule, of func(*item) (search, bool)) {
	type group struct {
		items []*item
		lines []*stored
	}
	var groups []*group
	bySearch := map[search]*group{}
	for i := range s.items {
		it := &s.items[i]
		wanted, ok := of(it)
		if !ok || it.paired() {
			continue
		}
		g := bySearch[wanted]
		if g == nil {
			lines := p.find(wanted)
			if wanted.clue.Reference != "" && wanted.first > 0 {
				lines = append(lines, p.find(search{clue: wanted.clue})...) // those without a date
			}
			if len(lines) == 0 {
				continue
			}
			g = &group{lines: lines}
			bySearch[wanted] = g
			groups = append(groups, g)
		}
		g.items = append(g.items, it)
	}
	for _, g := range groups {
		s.pair(rules, g.items, g.lines)
	}
}

func (p *planner) clue(it *item) payment.Clue {
	return payment.Clue{Tenant: p.tenant, Currency: it.entry.Currency, Amount: it.amount()}
}

func (p *planner) ofDay(it *item) (search, bool) {
	best, _ := it.references()
	return search{clue: p.clue(it), first: it.day, last: it.day}, it.day != 0 || best == ""
}

func (p *planner) ofReference(it *item) (search, bool) {
	s := search{clue: p.clue(it), last: math.MaxInt32}
	if it.day != 0 {
		s.first = it.day.Plus(-payment.NearDays)
		s.last = it.day.Plus(payment.NearDays)
	}
	s.clue.Reference, _ = it.references()
	return s, s.clue.Reference != ""
}

func (p *planner) ofUETR(it *item) (search, bool) {
	s := search{clue: p.clue(it), last: math.MaxInt32}
	s.clue.UETR = it.uetr
	return s, it.uetr != 0
}

// decide gives an item the number of its line, and says whether a step has to carry it.
func (p *planner) decide(s *source, it *item) {
	l := it.same
	if l == nil {
		p.last++
		it.number = p.last
		it.send = true
		it.opens = it.split()
		return
	}
	it.number = l.Number
	lineLacksParts := l.Parts == 0 || l.Open
	it.opens = it.split() && lineLacksParts
	it.certain = p.isNoRepeat(s, it, l)
	again := s.line(it)
	lineMayWait := l.waits != nil || l.planned
	itemMayMatch := it.named != nil || it.reversal() || len(it.transactions) > 0 || it.counterpart != ""
	retry := lineMayWait && itemMayMatch
	it.isFirstFinal = s.isFinal(s.id) && !slices.ContainsFunc(l.Mentions, func(m payment.Mention) bool { return s.isFinal(m.Source) })
	it.send = l.Learn(&again) || it.opens || it.certain || retry
	it.again = l.planned
	if it.certain {
		l.Doubt = ""
		l.Like = 0
	}
	if it.split() {
		l.Parts = again.Parts
		l.Open = false
	}
	l.planned = true
}

// isNoRepeat reports whether a statement ends the doubt about a line: it has both that line and the one
// that it is like, or its format has stated that one as another booking.
func (p *planner) isNoRepeat(s *source, it *item, l *stored) bool {
	if l.Like == 0 {
		return false
	}
	like, ok := p.lines[l.Like]
	if !ok {
		row, _ := payment.LineAt(p.view, p.tenant, l.Like)
		like = p.keep(row)
	}
	if l.Like == l.Entry { // a part has the doubt of its entry
		return like.Doubt == ""
	}
	if like.claimed == s && !like.doubted {
		isTwin := l.UETR != 0 && l.UETR == like.UETR && l.Amount == like.Amount
		return !isTwin || s.hasBalances()
	}
	if it.day != like.Day && s.coversOtherDays(like) && s.standsBeside(it, like) {
		return true
	}
	if !s.knows(like) || !s.apart(it, like) {
		return false
	}
	// Other references alone do not tell a booking from its correction.
	sameCustomerAndDay := it.day == like.Day && it.names != 0 && it.names == like.Names
	mayRestate := sameCustomerAndDay || s.paper == copyPaper || it.amount() != like.Amount || s.mayCorrect(it, like)
	return !mayRestate || s.standsBeside(it, like)
}

// remember lets later statements of the file find the new lines of this one.
func (p *planner) remember(s *source) {
	for i := range s.items {
		it := &s.items[i]
		if it.same != nil {
			continue
		}
		l := &stored{Line: s.line(it), planned: true}
		p.lines[l.Number] = l
		if l.Undated {
			l.Day = math.MaxInt32
		}
		for _, of := range []func(*item) (search, bool){p.ofDay, p.ofReference, p.ofUETR} {
			if found, ok := of(it); ok {
				p.planned[found.clue] = append(p.planned[found.clue], l)
			}
		}
	}
}

// firstDayOf is the earliest day of a file's items, and today at the latest.
func (p *planner) firstDayOf(sources []*source) payment.Day {
	first := p.today
	for _, s := range sources {
		first = min(first, cmp.Or(s.firstDay, first))
	}
	return first
}

// oldestFirst orders the statements of a file, so that a recall comes after its credit.
func oldestFirst(statements []statement.Statement) {
	day := func(s statement.Statement) statement.Day {
		if len(s.Entries) == 0 {
			return 0
		}
		return s.Entries[0].Day
	}
	slices.SortStableFunc(statements, func(a, b statement.Statement) int { return cmp.Compare(day(a), day(b)) })
}
