package simulate

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"coffer/http/admin"
	"coffer/http/service/bank/banklink/double"
)

// The measurement counts the lines that need a person at a bank that makes no mistake.

const (
	approveName = "approve-payouts"
	askName     = "ask-about-doubts"
	watchName   = "watch-lines"
	countName   = "count-lines"

	// patience is how long a line may wait for another one. After that the alarm payout_overdue calls a person.
	patience = 5 * 24 * time.Hour
)

func measuringOperations() []operation {
	return []operation{
		apart(onTenant(bankAPIs, approveName, staffWork, 0, func(t *tenant, _ step) { t.approvePayouts() })),
		apart(onTenant(bankAPIs, askName, staffWork, 0, (*tenant).askAboutDoubts)),
		apart(onTenant(bankAPIs, watchName, staffWork, 0, (*tenant).watchLines)),
		apart(onTenant(bankAPIs, countName, staffWork, 0, (*tenant).countLines)),
	}
}

// lineKind is what a line is for.
type lineKind int

const (
	depositLine lineKind = iota
	payoutLine
	returnLine
	lineKinds
)

// tally is the result of one story, or of all that have a habit.
type tally struct {
	lines, needPerson [lineKinds]int
	late              int            // lines that have waited for a later statement, and needed nobody
	doubts            int            // rejected payouts about which staff have asked the bank
	ambiguous         map[string]int // lines that need a person and are not in needPerson, by the cause
}

func (t *tally) add(more *tally) {
	for kind := range lineKinds {
		t.lines[kind] += more.lines[kind]
		t.needPerson[kind] += more.needPerson[kind]
	}
	t.late += more.late
	t.doubts += more.doubts
	for cause, count := range more.ambiguous {
		t.addAmbiguous(cause, count)
	}
}

func (t *tally) addAmbiguous(cause string, count int) {
	if t.ambiguous == nil {
		t.ambiguous = map[string]int{}
	}
	t.ambiguous[cause] += count
}

// wait is the time in which a line was seen waiting, although the books had every file that the bank had written.
type wait struct {
	line        line
	first, last time.Time
}

// askAboutDoubts fails the rejected payouts that an alarm asks about. It clears no line.
func (t *tenant) askAboutDoubts(step) {
	if !slices.ContainsFunc(t.alarms(), func(a admin.Alarm) bool { return a.Kind == "payout_in_doubt" }) {
		return
	}
	t.measured.doubts += len(those(t.ordersAt(underWay), func(o *order) bool { return o.isDropped }))
	t.failPayouts(func(o *order) bool { return o.isDropped })
}

func (t *tenant) watchLines(step) {
	if len(t.bank.Outbox) > 0 {
		return
	}
	for _, l := range t.bankAPI().waitingLines() {
		number := t.movementOf(l).Number
		if t.waits[number] == nil {
			t.waits[number] = &wait{first: t.today}
			t.logEvent("  at %s, the line %+v waits", t.name, l)
		}
		t.waits[number].line, t.waits[number].last = l, t.today
	}
}

// kindOf reports false for a line that is not measured, such as another company's debit.
func (t *tenant) kindOf(m double.Movement) (kind lineKind, isMeasured bool) {
	p, isExplained := t.purposes[m.Number]
	switch {
	case isExplained:
		return depositLine, p.credit != nil && m.Amount > 0 && strings.Contains(m.Text, t.bankAPI().payInText(p.customer))
	case m.Amount < 0:
		return payoutLine, true
	}
	return returnLine, true
}

// ambiguityOf says why the bank's files cannot prove what a line is for, or nothing if they can. It looks only at the bank's records.
func ambiguityOf(m double.Movement) string {
	if m.Amount < 0 && len(m.Shares) > 0 && m.Batch == "" && m.Code == "" {
		return "a sum without the id of its file or a type code of ACH, which could be any other debit"
	}
	return ""
}

// countLines comes when the bank has booked everything. A line needs a person if it still waits, or has waited too long.
func (t *tenant) countLines(s step) {
	if !t.hasAllFiles() {
		return
	}
	t.watchLines(s)
	var needed []string
	for _, m := range t.movements() {
		kind, isMeasured := t.kindOf(m)
		if !isMeasured {
			continue
		}
		t.measured.lines[kind]++
		switch waited := t.waits[m.Number]; {
		case waited == nil:
		case waited.last.Before(t.today) && waited.last.Sub(waited.first) < patience:
			t.measured.late++
		case ambiguityOf(m) != "":
			t.measured.addAmbiguous(ambiguityOf(m), 1)
		default:
			t.measured.needPerson[kind]++
			needed = append(needed, fmt.Sprintf("%+v has waited from %s to %s: %s %s", waited.line, waited.first.Format(time.DateOnly), waited.last.Format(time.DateOnly), m.Code, m.Text))
		}
	}
	if len(needed) > 0 {
		first := strings.Join(needed[:min(len(needed), 5)], "\n")
		t.fail(needsNobody, "a person is needed at %s for %d lines:\n%s\nThe alarms: %+v", t.name, len(needed), first, t.alarms())
	}
	if alarms := t.alarms(); len(alarms) > 0 && len(t.measured.ambiguous) == 0 {
		t.fail(needsNobody, "an alarm is up although no line needs a person: %+v", alarms)
	}
}

// TestNoLineNeedsAPersonAtABankThatMakesNoMistake has no bank connection, because each of its runs waits for the real clock.
func TestNoLineNeedsAPersonAtABankThatMakesNoMistake(t *testing.T) {
	measureHabits(t, 1, 1, 10, "files-by-link")
}

// measureHabits is make simulate HABITS=1.
func measureHabits(t *testing.T, first, count uint64, days int64, leftOut ...string) {
	isWished := os.Getenv("YEARS") != ""
	byHabit := map[string]*tally{}
	for seed := first; seed-first < count; seed++ {
		for i, f := range plainFirmsOf(seed) {
			if isWished && wish("US", 0) != 0 && f.region != "US" {
				continue
			}
			f.habits = those(f.habits, func(habit string) bool { return !slices.Contains(leftOut, habit) })
			o := options{measured: new(tally)}
			if dir := os.Getenv("KEEP"); isWished && dir != "" {
				o.keepIn = filepath.Join(dir, fmt.Sprint(seed, "-", i+1))
			}
			tell(t, fmt.Sprintf("HABITS=1 DAYS=%d SEED=%d, firm %d (%s, %s)", days, seed, i+1, f.api, strings.Join(f.habits, " ")), f.story(days), o)
			for _, habit := range append(f.habits, "(all)") {
				row := f.region + "\t" + habit
				if byHabit[row] == nil {
					byHabit[row] = new(tally)
				}
				byHabit[row].add(o.measured)
			}
		}
	}
	t.Log(tableOf(byHabit))
}

func tableOf(byHabit map[string]*tally) string {
	var text, causes strings.Builder
	text.WriteString("So many lines need a person, of so many. A firm's lines count for each of its habits.\n")
	table := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	rows := []string{"bank\thabit\tdeposits\tpayouts\treturns\tambiguous\tmatched later\tpayouts in doubt"}
	for _, row := range slices.Sorted(maps.Keys(byHabit)) {
		counted, cells, ambiguous := byHabit[row], row, 0
		for kind := range lineKinds {
			cells += fmt.Sprintf("\t%d of %d", counted.needPerson[kind], counted.lines[kind])
		}
		for _, cause := range slices.Sorted(maps.Keys(counted.ambiguous)) {
			ambiguous += counted.ambiguous[cause]
			if region, isAll := strings.CutSuffix(row, "\t(all)"); isAll {
				fmt.Fprintf(&causes, "%s, %d ambiguous: %s\n", region, counted.ambiguous[cause], cause)
			}
		}
		rows = append(rows, fmt.Sprintf("%s\t%d\t%d\t%d", cells, ambiguous, counted.late, counted.doubts))
	}
	_, _ = fmt.Fprintln(table, strings.Join(rows, "\n")) // A strings.Builder takes everything.
	_ = table.Flush()
	return text.String() + causes.String()
}
