package bankimport

import (
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/rail/statement"
)

// mostKin is how many stored lines of one reference, or of one customer and day, are looked at.
const mostKin = 1000

// commonDays is on how many other days a reference must have stood to count as that of a standing order.
const commonDays = 3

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

// kinKey selects lines by a reference, by a UETR, or by a customer and a day.
type kinKey struct {
	reference   string
	uetr, names uint64
	day         payment.Day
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
			if len(r.earlier[key]) < mostKin {
				r.earlier[key] = append(r.earlier[key], r.lines[it.number])
			}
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

func (it *item) identifiers() (keys []kinKey) {
	if it.uetr != 0 {
		keys = append(keys, kinKey{uetr: it.uetr})
	}
	best, other := it.references()
	for _, reference := range []string{best, other} {
		if reference != "" && it.day != 0 {
			keys = append(keys, kinKey{reference: reference, day: it.day})
		}
	}
	return keys
}

func (it *item) customerKey() kinKey { return kinKey{names: it.names, day: it.day} }

// kin returns the lines of a key that the file does not have as they are stored. Those of a
// reference may be of near days.
func (r *restatements) kin(key kinKey) []*stored {
	found, loaded := r.loaded[key]
	if !loaded {
		found = r.load(key)
	}
	if len(found) > 0 {
		r.loaded[key] = found
	}
	found = slices.Concat(found, r.earlier[key])
	if key.reference == "" || len(r.earlier) == 0 {
		return found
	}
	for days := 1; days < payment.NearDays; days++ {
		for _, day := range []payment.Day{key.day.Plus(-days), key.day.Plus(days)} {
			found = append(found, r.earlier[kinKey{reference: key.reference, day: day}]...)
		}
	}
	return found
}

func (r *restatements) load(key kinKey) (found []*stored) {
	seen := 0
	if key.names != 0 {
		for _, l := range payment.LinesNaming(r.view, r.tenant, key.names, key.day) {
			if !r.stated[l.Number] {
				found = append(found, r.keep(l))
			}
			seen++
			if seen == mostKin {
				break
			}
		}
		return found
	}
	days := map[payment.Day]bool{}
	for number, day := range payment.LinesOfAnyAmount(r.view, payment.Clue{Tenant: r.tenant, Reference: key.reference, UETR: key.uetr}) {
		isNear := day == 0 || key.day.Plus(-payment.NearDays) <= day && day <= key.day.Plus(payment.NearDays)
		days[day] = true
		if !r.stated[number] && (key.uetr != 0 || isNear) {
			l, _ := payment.LineAt(r.view, r.tenant, number)
			found = append(found, r.keep(l))
		}
		seen++
		if seen == mostKin {
			break
		}
	}
	if key.reference != "" && len(days) >= commonDays && !days[key.day] {
		r.common[key] = true
	}
	return found
}

// withinAWeek is false for the same day of the next week, which a weekly order has.
func withinAWeek(a, b payment.Day) bool {
	return a != 0 && b != 0 && max(a, b) < min(a, b).Plus(payment.NearDays)
}

// stillCounts reports whether a line moves money in the item's direction, which the item may repeat.
func (r *restatements) stillCounts(it *item, l *stored) bool {
	sameWay := (l.Amount < 0) == (it.amount() < 0)
	inDoubt := l.dismissed || l.Doubt == payment.Doubtful && l.waits != nil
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
	if r.source.Copy || it.amount() == l.Amount && it.names == l.Names {
		return true
	}
	reversal, certain := r.reversalOf(l)
	return !certain || !reversal.Reversal && !l.Reversal
}

// doubtByIdentifier finds the items that have the UETR or the reference of a line.
func (r *restatements) doubtByIdentifier() {
	for i := range r.source.items {
		it := &r.source.items[i]
		for _, key := range it.identifiers() {
			if !it.mayBeRestated() {
				break
			}
			kin := r.kin(key)
			at := slices.IndexFunc(kin, func(l *stored) bool { return r.source.mayCorrect(it, l) && r.stillCounts(it, l) })
			if at >= 0 && !r.common[key] {
				it.like = kin[at]
			}
		}
	}
}

// doubtTwins finds the items that have the UETR and the amount of an earlier one of their statement,
// unless its balances show that the bank has booked both.
func (r *restatements) doubtTwins() {
	type twin struct {
		uetr   uint64
		amount ledger.Amount
	}
	s := r.source
	if s.hasBalances() {
		return
	}
	first := map[twin]*item{}
	for i := range s.items {
		it := &s.items[i]
		if it.uetr == 0 || it.split() {
			continue
		}
		key := twin{it.uetr, it.amount()}
		other := first[key]
		if other == nil || it.same != nil && other.same == nil {
			first[key] = it
		}
	}
	for i := range s.items {
		it := &s.items[i]
		other := first[twin{it.uetr, it.amount()}]
		if other == nil || other.entry == it.entry || !it.mayBeRestated() {
			continue
		}
		l := &stored{Line: s.line(other)}
		if r.stillCounts(it, l) {
			it.like = l
		}
	}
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

// mayCorrect reports whether an item may be a line with another amount, day or customer, to judge by what they share.
func (s *source) mayCorrect(it *item, l *stored) bool {
	sameDay := it.day == l.Day && !l.Undated
	switch {
	case s.standsBeside(it, l), differ(it.uetr, l.UETR):
		return false
	case it.uetr != 0 && it.uetr == l.UETR:
		return true
	case !withinAWeek(it.day, l.Day) && !sameValueDay(it, l):
		return false
	}
	sameCustomer := it.names == l.Names && (it.names != 0 || slices.Contains(l.texts(), it.text))
	otherCustomer := sameDay && it.amount() == l.Amount && differ(it.names, l.Names)
	returnsPayout := l.Reversal && l.Amount > 0
	best, other := it.references()
	for _, reference := range []string{best, other} {
		switch {
		case !slices.Contains(l.References, reference):
		case sameCustomer && sameDay:
			return true
		case !isCounter(reference) && (sameCustomer || otherCustomer || returnsPayout):
			return true
		}
	}
	return false
}

// isCounter reports whether a reference may be the number of a row, which the next day has again.
func isCounter(reference string) bool {
	const mostDigits = 4
	return len(reference) <= mostDigits && strings.Trim(reference, "0123456789") == ""
}

// differByCharge reports whether the smaller amount lacks at most a tenth of the larger one.
func differByCharge(a, b ledger.Amount) bool {
	larger := max(a, -a, b, -b)
	return max(a-b, b-a) <= larger/10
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
	return (s.relate(m) != unknown || s.coversOtherDays(l)) && !s.reissues(m)
}

// doubtByCustomer finds the items of a customer and a day for which another file has a line that
// this one lacks. The two files may state the same money with and without charges, or summed up.
func (r *restatements) doubtByCustomer() {
	type group struct {
		kinKey
		currency string
	}
	var order []group
	groups := map[group][]*item{}
	for i := range r.source.items {
		it := &r.source.items[i]
		isNamedCredit := it.amount() > 0 && it.names != 0
		if it.mayBeRestated() && isNamedCredit && it.day != 0 {
			key := group{it.customerKey(), it.entry.Currency}
			if groups[key] == nil {
				order = append(order, key)
			}
			groups[key] = append(groups[key], it)
		}
	}
	for _, key := range order {
		items := groups[key]
		lacking := slices.DeleteFunc(r.kin(key.kinKey), func(l *stored) bool {
			return !r.mayLack(items[0], l) || !r.stillCounts(items[0], l)
		})
		summed := slices.DeleteFunc(slices.Clone(lacking), r.source.isNextNotice)
		if len(lacking) > 0 && !doubtSums(items, summed) {
			r.doubtNearest(items, lacking)
		}
	}
}

// mayLack is false for a line that cannot be the same money as an item of its customer and day.
func (r *restatements) mayLack(it *item, l *stored) bool {
	return l.Currency == it.entry.Currency && !l.Undated && !r.source.standsBeside(it, l)
}

// isNextNotice reports whether both the source and the file of a line are notices, each of its own bookings.
func (s *source) isNextNotice(l *stored) bool { return s.Format == statement.Camt054 && s.knows(l) }

// doubtSums reports whether several of the items add up to a line, or several lines to an item, and doubts those items.
func doubtSums(items []*item, lacking []*stored) bool {
	var ofItems, ofLines ledger.Amount
	for _, it := range items {
		ofItems += it.amount()
	}
	for _, l := range lacking {
		ofLines += l.Amount
	}
	whole := slices.IndexFunc(lacking, func(l *stored) bool { return l.Amount == ofItems })
	if len(items) > 1 && (whole >= 0 || ofItems == ofLines) {
		for _, it := range items {
			it.like = lacking[max(whole, 0)]
		}
		return true
	}
	sum := slices.IndexFunc(items, func(it *item) bool { return it.amount() == ofLines })
	if len(lacking) > 1 && sum >= 0 {
		items[sum].like = lacking[0]
		return true
	}
	return false
}

// doubtNearest lets each line cast doubt on one item: the nearest in amount of those that may replace it.
func (r *restatements) doubtNearest(items []*item, lacking []*stored) {
	for _, l := range lacking {
		var nearest *item
		distance := func(it *item) ledger.Amount { return max(it.amount()-l.Amount, l.Amount-it.amount()) }
		for _, it := range items[:min(len(items), mostKin)] {
			if it.like != nil || !r.mayReplace(it, l) {
				continue
			}
			if nearest == nil || distance(it) < distance(nearest) {
				nearest = it
			}
		}
		if nearest != nil {
			nearest.like = l
		}
	}
}

// mayReplace reports whether an item may stand for a line of its customer and day that its file lacks.
func (r *restatements) mayReplace(it *item, l *stored) bool {
	s := r.source
	m, known := l.In(string(s.Format))
	best, _ := it.references()
	switch {
	case differ(it.uetr, l.UETR), differ(it.party, l.Party), r.doubted[l.Number] == s:
		return false
	case known && it.text == m.Text && it.detail().EndToEnd != "": // the payer's own id of the order
		return true
	case s.isNextNotice(l):
		return it.amount() == l.Amount && (best == "") != (len(l.References) == 0)
	case !known && s.hasFinalStatement(l): // its balance reveals what this lets through
		return differByCharge(it.amount(), l.Amount)
	case !known, s.reissues(m), r.repeats[m.Source]:
		return true
	case it.amount() == l.Amount: // a report that grows during the day may number its entries anew
		return it.text == m.Text
	}
	return (best == "" || len(l.References) == 0) && differByCharge(it.amount(), l.Amount)
}
