package books_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/ledger"
	"coffer/http/service/books"
	"coffer/store"
)

// readDay is 2026-11-11, which has begun in Tokyo and not yet in UTC when readInTokyo reads the books.
const readDay = statementFrom + 10

// readInTokyo makes the statement of an account with 5.00 EUR and no lines, at 07:30 in the ledger's zone.
func readInTokyo(from, to ledger.Day) books.Statement {
	now := store.TimeOf(time.Date(2026, 11, 10, 22, 30, 0, 0, time.UTC))
	empty := madeStatement(ledger.Liability, 0)
	s := books.StatementOf(books.Scope{Ledger: "shop", From: from, To: to}, empty.Account, ledger.Sums{Opening: 500}, now, 9*3600)
	s.Lines = empty.Lines
	return s
}

func TestACamtEndsNoLaterThanNow(t *testing.T) {
	const now, yesterday = "2026-11-11T07:30:00", "2026-11-10T23:59:59"
	dates := regexp.MustCompile(`2026-[\d:T-]+`)
	soFar := []string{now, now, "2026-11-01T00:00:00", now, "2026-11-01", "2026-11-11"}
	for name, c := range map[string]struct {
		from, to ledger.Day
		want     []string // CreDtTm twice, FrDtTm, ToDtTm, OPBD and CLBD
	}{
		"until yesterday":  {statementFrom, readDay - 1, []string{yesterday, yesterday, "2026-11-01T00:00:00", yesterday, "2026-11-01", "2026-11-10"}},
		"until today":      {statementFrom, readDay, soFar},
		"without an end":   {statementFrom, 0, soFar},
		"the whole month":  {statementFrom, statementTo, soFar},
		"without a start":  {0, statementTo, []string{now, now, "2026-11-11T00:00:00", now, "2026-11-11", "2026-11-11"}},
		"from tomorrow on": {readDay + 1, 0, []string{now, now, now, now, "2026-11-11", "2026-11-11"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := readInTokyo(c.from, c.to)
			file := string(statementFile(t, "camt.053", s))
			if diff := cmp.Diff(c.want, dates.FindAllString(file, -1)); diff != "" {
				t.Error(diff)
			}
			if strings.Contains(file, "Interim statement") != (c.want[0] == now) {
				t.Errorf("the note is wrong: %s", file)
			}
			if got := importedCamt(t, s).Closing.Amount; got != 500 {
				t.Errorf("the closing balance is %d", got)
			}
		})
	}
}

func TestAnInterimCamtIsNamedUnlikeTheFinalOne(t *testing.T) {
	interim := readInTokyo(statementFrom, statementTo)
	final := interim
	final.Interim = time.Time{}
	if id := importedCamt(t, interim).ID; id == importedCamt(t, final).ID {
		t.Errorf("both are %s", id)
	}
}

func TestEveryFormatSaysThatAPeriodIsNotOver(t *testing.T) {
	running, past := readInTokyo(statementFrom, statementTo), readInTokyo(statementFrom, readDay-1)
	if got := running.View(); got.AsOf != "2026-11-11" || got.To != "2026-11-30" || past.View().AsOf != "" {
		t.Errorf("JSON has %+v and %+v", got, past.View())
	}
	pageSays(t, books.OneLine(string(statementFile(t, "table", running))), "2026-11-11 5.00 Closing balance so far")
	pageSays(t, books.OneLine(string(statementFile(t, "table", readInTokyo(statementTo, 0)))), "2026-11-11 5.00 Opening balance")
	pageSays(t, string(statementFile(t, "pdf", running)), "/CreationDate (D:20261111073000")
	pageSays(t, pdfPages(t, running)[0], "2026-11-01 to 2026-11-30, not over on 2026-11-11 at 07:30", "2026-11-11 Closing balance so far 5.00")
}
