package audit

import (
	"path/filepath"
	"strings"
	"testing"
)

func printed(r *Report) string {
	var text strings.Builder
	check(r.Print(&text))
	return text.String()
}

func TestAReportClaimsOnlyWhatWasChecked(t *testing.T) {
	const ofPin, openWithoutPin = "that your pin file had recorded", "no pin file of an earlier audit"
	files, pin := newHistory(3).files(), filepath.Join(t.TempDir(), "pin")
	for _, c := range []struct {
		name, pin  string
		has, lacks []string
	}{
		{"without a pin", "", []string{openWithoutPin, "3 transactions"}, []string{ofPin, "skipped", "keyed", "\npin "}},
		{"on the first audit", pin, []string{openWithoutPin, "pin         new "}, []string{ofPin, "skipped", "keyed"}},
		{"on the second audit", pin, []string{ofPin}, []string{openWithoutPin, "skipped", "keyed"}},
	} {
		text := printed(verify(t, Snapshot{Dir: files, Pin: c.pin}))
		for _, words := range c.has {
			if !strings.Contains(text, words) {
				t.Errorf("%s, the report lacks %q:\n%s", c.name, words, text)
			}
		}
		for _, words := range c.lacks {
			if strings.Contains(text, words) {
				t.Errorf("%s, the report has %q:\n%s", c.name, words, text)
			}
		}
	}
}

func TestARefusedSnapshotHasNeitherTotalsNorProofs(t *testing.T) {
	h := newHistory(1)
	posting(`[["a",1]]`)(h)
	r := verify(t, Snapshot{Dir: h.files()})
	if r.OK || r.Snapshot.Installation == "" || r.Snapshot.Ledgers != nil || r.Snapshot.Proved != nil {
		t.Errorf("the report is\n%s", printed(r))
	}
}

func TestStatementLinesMustNameEarlierEntriesAndKeepTheirContent(t *testing.T) {
	withLines := func(lines string) *history {
		return newHistory(2).append("bank-lines", `{"module":"audit","private":{"lines":`+lines+`}}`)
	}
	const sound = `[[0,"B1","S","2026-03-02"],[0,"B1"]]`
	expect(t, verify(t, Snapshot{Dir: withLines(sound).files()}), ExitOK, "verified")
	expect(t, verify(t, Snapshot{Dir: withLines(sound).seal().erase(2).files()}), ExitAccounts, "entry 2: opening_needed")
	for _, lines := range []string{`[[2,"B1"]]`, `[[-1,"B1"]]`, `[[0,"B1","S"]]`, `[[0,1]]`, `[["B1"]]`, `[[]]`, `[]`, `7`} {
		expect(t, verify(t, Snapshot{Dir: withLines(lines).files()}), ExitAccounts, "entry 2: malformed_entry")
	}
}

func TestAReportCountsTheTransactionsThatTheJournalHas(t *testing.T) {
	h := newHistory(3)
	posting(`[["a",0],["b",0]]`)(h)
	if text := printed(verify(t, Snapshot{Dir: h.files()})); !strings.Contains(text, "3 transactions") {
		t.Errorf("a transaction that changes no balance is counted:\n%s", text)
	}
}
