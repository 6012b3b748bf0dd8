package bankimport

import (
	"slices"

	"coffer/fsm/payment"
)

// pair applies rules, one after the other, to the items and lines that are not paired yet. Each
// pairs parts with parts and entries with entries first, and then one with the other.
func (s *source) pair(rules []rule, items []*item, lines []*stored) {
	type kindKey struct {
		key
		part bool
	}
	lines = s.narrow(items, lines)
	for _, r := range rules {
		if !slices.ContainsFunc(lines, s.mayClaim) {
			return
		}
		open := map[kindKey][]*item{}
		for _, it := range items {
			if !it.paired() {
				for _, k := range r.item(s, it) {
					open[kindKey{k, it.part != nil}] = append(open[kindKey{k, it.part != nil}], it)
				}
			}
		}
		for _, across := range []bool{false, true} {
			for i := 0; i < len(lines) && len(open) > 0; i++ {
				if l := lines[i]; s.mayClaim(l) && r.appliesTo(s, l) {
					for _, k := range r.line(l) {
						if at := (kindKey{k, l.Entry != 0 != across}); len(open[at]) > 0 && s.mayClaim(l) {
							open[at] = s.pairLine(r, open[at], l)
						}
					}
				}
			}
		}
	}
}

// appliesTo is false for a line with which the rule can pair no item.
func (r *rule) appliesTo(s *source, l *stored) bool { return !r.ofOtherFormats || !s.knows(l) }

// narrow leaves out, for a few items, the lines that cannot be theirs, and most of those that could
// only raise the same doubt. So in a file of thousands of notices for one amount, no rule is tried on every line.
func (s *source) narrow(items []*item, lines []*stored) (left []*stored) {
	const few, manyLines = 8, 64
	if len(items) > few || len(lines) <= manyLines {
		return lines
	}
	if best, _ := items[0].references(); len(items) == 1 && best != "" {
		for _, l := range lines {
			fits := slices.Contains(l.References, best) && s.mayClaim(l) && !s.apart(items[0], l)
			if fits && len(left) < manyLines {
				left = append(left, l)
			}
		}
		if len(left) > 0 && len(left) < manyLines {
			return left
		}
		left = nil
	}
	doubtful := map[likeness]int{}
	for _, l := range lines {
		if !s.mayClaim(l) {
			continue
		}
		isNeeded := false
		for _, it := range items {
			if s.apart(it, l) {
				continue
			}
			if !s.onlyRaisesDoubt(l) {
				isNeeded = true
				break
			}
			// The other items claim fewer than few lines, so one of each likeness is left for this item.
			like := likenessOf(it, l)
			doubtful[like]++
			isNeeded = isNeeded || doubtful[like] <= few
		}
		if isNeeded {
			left = append(left, l)
		}
	}
	return left
}

// onlyRaisesDoubt reports whether another notice has stated a line, or a statement that has no booking in common with this one.
func (s *source) onlyRaisesDoubt(l *stored) bool {
	m, known := l.In(string(s.Format))
	return known && (!notNoticed(s, nil, l) || s.relate(m) == disjoint)
}

// likeness is what an item shares with a line. The rules of doubt treat all lines of one likeness alike.
type likeness struct {
	item                   *item
	text, reference, names bool
}

func likenessOf(it *item, l *stored) likeness {
	best, other := it.references()
	return likeness{
		item:      it,
		text:      slices.ContainsFunc(l.Mentions, func(m payment.Mention) bool { return m.Text == it.text }),
		reference: slices.Contains(l.References, best) || slices.Contains(l.References, other),
		names:     it.names == l.Names,
	}
}

// pairLine pairs a line with the first item that fits, and returns the items that are left to try.
func (s *source) pairLine(r rule, items []*item, l *stored) []*item {
	for len(items) > 0 && items[0].paired() {
		items = items[1:]
	}
	for i, it := range items {
		if it.paired() || s.apart(it, l) {
			continue
		}
		mayNotConclude := !r.doubts && s.unsure(it, l)
		if mayNotConclude || !r.holds(s, it, l) {
			continue
		}
		if r.doubts && it.day != l.Day && s.coversOtherDays(l) {
			continue
		}
		if !r.doubts {
			it.same = l
		} else if it.split() && l.Parts > 0 {
			continue // their parts are compared singly
		} else {
			it.like = l
		}
		l.claimed = s
		l.doubted = r.doubts
		copy(items[1:], items[:i]) // Moving the items before it costs no more than trying them has.
		return items[1:]
	}
	return items
}

func (it *item) paired() bool             { return it.same != nil || it.like != nil }
func (s *source) mayClaim(l *stored) bool { return l.claimed != s }
