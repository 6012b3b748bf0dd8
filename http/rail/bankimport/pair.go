package bankimport

import (
	"slices"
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
				if l := lines[i]; s.mayClaim(l) {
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

// narrow leaves out, for a few items, the lines that cannot be theirs, and most of those that could
// only raise the same doubt. So in a file of thousands of notices for one amount, no rule is tried on every line.
func (s *source) narrow(items []*item, lines []*stored) (left []*stored) {
	const few = 8
	if len(items) > few || len(lines) <= maxTried {
		return lines
	}
	if best, _ := items[0].references(); len(items) == 1 && best != "" {
		for _, l := range lines {
			fits := slices.Contains(l.References, best) && s.mayClaim(l) && !s.apart(items[0], l)
			if fits && len(left) < maxTried {
				left = append(left, l)
			}
		}
		if len(left) > 0 && len(left) < maxTried {
			return left
		}
		left = nil
	}
	doubtful := map[bool]int{}
	for _, l := range lines {
		if !slices.ContainsFunc(items, func(it *item) bool { return !s.apart(it, l) }) {
			continue
		}
		m, known := l.In(string(s.Format))
		isInOtherNotice := known && !notNoticed(s, nil, l)
		isInDisjointStatement := known && s.relate(m) == disjoint
		if isInOtherNotice || isInDisjointStatement {
			alike := slices.ContainsFunc(items, func(it *item) bool { return it.text == m.Text })
			if doubtful[alike]++; doubtful[alike] > few {
				continue
			}
		}
		left = append(left, l)
	}
	return left
}

// pairLine pairs a line with the first item that fits, and returns the items that are left to try.
func (s *source) pairLine(r rule, items []*item, l *stored) []*item {
	for len(items) > 0 && items[0].paired() {
		items = items[1:]
	}
	for _, it := range items[:min(len(items), maxTried)] {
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
		break
	}
	return items
}

func (it *item) paired() bool             { return it.same != nil || it.like != nil }
func (s *source) mayClaim(l *stored) bool { return l.claimed != s }
