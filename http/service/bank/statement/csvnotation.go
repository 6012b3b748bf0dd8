package statement

import "slices"

// notation finds out how the dates or the amounts of a file are written. Each cell rules out the
// ways in which it cannot be read, and those that are left must agree on every cell.
type notation struct {
	ruledOut [3]bool
	decided  int         // the line that last ruled out a way
	doubts   [3][3]doubt // the first cell on which two ways disagree
}

type doubt struct {
	line int
	text string
}

// newNotation allows all ways, or only the one that is stated.
func newNotation(ways []string, stated string) *notation {
	n := new(notation)
	for i := range n.ruledOut {
		n.ruledOut[i] = i >= len(ways) || stated != "" && ways[i] != stated
	}
	return n
}

// see takes note of a cell. It refuses one that fits none of the ways that are left.
func (n *notation) see(line int, key columnKey, text string, r readings) error {
	before := n.ruledOut
	for i := range r {
		n.ruledOut[i] = before[i] || r[i] == unreadable
		for j := range i {
			if r[i] != r[j] && n.doubts[i][j].line == 0 {
				n.doubts[i][j] = doubt{line, cut(text, 60)}
			}
		}
	}
	switch fits := slices.Contains(n.ruledOut[:], false); {
	case !fits && n.decided == 0:
		return refuse(line, "the %s %q is not written as dates= or decimal= in --columns says: correct the cell or that option", key, text)
	case !fits:
		return refuse(line, "the %s %q is not written in the same way as that of line %d: use one format in all rows", key, text, n.decided)
	case before != n.ruledOut:
		n.decided = line
	}
	return nil
}

// way returns how to read all cells, or a cell that stays ambiguous.
func (n *notation) way() (int, *doubt) {
	way := slices.Index(n.ruledOut[:], false)
	for other := way + 1; other < len(n.ruledOut); other++ {
		if d := n.doubts[other][way]; !n.ruledOut[other] && d.line != 0 {
			return 0, &d
		}
	}
	return way, nil
}
