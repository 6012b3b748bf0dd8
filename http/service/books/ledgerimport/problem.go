package ledgerimport

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"coffer/http/service/bank/statement"
)

// Problem is a fault of a file. Its line counts from 1, as in an editor.
type Problem struct {
	Line   int    `json:"line"`
	Reason string `json:"reason"`

	rule string // that it breaks; the reasons of one rule differ only in their values
}

// fileFault is a Problem on its way to the list.
type fileFault struct{ Problem }

func (f fileFault) Error() string { return fmt.Sprintf("line %d: %s", f.Line, f.Reason) }

func problemAt(line int, format string, values ...any) Problem {
	return Problem{Line: line, Reason: fmt.Sprintf(format, values...), rule: format}
}

func faultAt(line int, format string, values ...any) error {
	return fileFault{problemAt(line, format, values...)}
}

// underRule makes a fault that the sheet has found one of a rule. It returns any other error as it is.
func underRule(rule string, err error) error {
	if fault, ok := errors.AsType[*statement.Error](err); ok {
		return fileFault{Problem{Line: fault.Line, Reason: fault.Reason, rule: rule}}
	}
	return err
}

// problemList keeps MaxProblems problems. When it is full, repetitions give way to new causes, so
// that a cause on many rows hides no other.
type problemList struct {
	Problems []Problem
	Unlisted int // how many more were found

	byReason, byRule map[string]int // how many are listed
}

func (l *problemList) refuse(line int, format string, values ...any) {
	l.list(problemAt(line, format, values...))
}

// note keeps a fault of the file as a problem, and returns any other error.
func (l *problemList) note(err error) error {
	if fault, ok := errors.AsType[fileFault](underRule("sheet", err)); ok {
		l.list(fault.Problem)
		return nil
	}
	return err
}

func (l *problemList) list(p Problem) {
	if l.byReason == nil {
		l.byReason, l.byRule = map[string]int{}, map[string]int{}
	}
	if len(l.Problems) == MaxProblems {
		l.Unlisted++
		at, found := l.placeFor(p)
		if !found {
			return
		}
		l.count(l.Problems[at], -1)
		l.Problems = slices.Delete(l.Problems, at, at+1)
	}
	l.count(p, 1)
	l.Problems = append(l.Problems, p)
}

func (l *problemList) count(p Problem, change int) {
	l.byReason[p.Reason] += change
	l.byRule[p.rule] += change
}

// placeFor finds the listed problem that says less than a new one: the last that repeats a reason,
// or else the last of a rule that has more than its share of the list.
func (l *problemList) placeFor(p Problem) (at int, found bool) {
	if l.byReason[p.Reason] > 0 {
		return 0, false
	}
	for at, listed := range slices.Backward(l.Problems) {
		if l.byReason[listed.Reason] > 1 {
			return at, true
		}
	}
	for at, listed := range slices.Backward(l.Problems) {
		if l.byRule[listed.rule] > l.byRule[p.rule]+1 {
			return at, true
		}
	}
	return 0, false
}

func (l *problemList) sortProblems() {
	slices.SortStableFunc(l.Problems, func(a, b Problem) int { return cmp.Compare(a.Line, b.Line) })
}
