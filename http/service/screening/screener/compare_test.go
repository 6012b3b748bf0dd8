package screener

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"coffer/fsm/screening"
	"coffer/http/service/screening/list"
)

func ownList(t *testing.T, row string) []list.Entry {
	t.Helper()
	l, err := list.Read([]list.File{{Name: "own.csv", Content: []byte("id,type,name,birth,identifier\n" + row + "\n")}})
	if err != nil {
		t.Fatal(err)
	}
	return l.Entries
}

func TestAnotherBirthOrTypeNarrowsAnEntry(t *testing.T) {
	for _, c := range []struct {
		before, after string
		narrowed      int64
	}{
		{"1,person,Temur Vorlane,1971-03-09,", "1,person,Temur Vorlane,1921-03-09,", 1},
		{"1,person,Temur Vorlane,,", "1,person,Temur Vorlane,1921-03-09,", 1},
		{"1,person,Temur Vorlane,,", "1,vessel,Temur Vorlane,,", 1},
		{"1,person,Temur Vorlane,1971-03-09,", "1,any,Temur Vorlane,,", 0},
		{"1,person,Temur Vorlane,1971-03-09,", "1,person,Temur Vorlane,1971-03-09,\n1,person,Temur Vorlane,1980-01-02,", 0},
	} {
		var v screening.Version
		compare(ownList(t, c.before), ownList(t, c.after), &v)
		if v.Changed != 1 || v.Narrowed != c.narrowed {
			t.Errorf("%q after %q has changed %d and narrowed %d", c.after, c.before, v.Changed, v.Narrowed)
		}
	}
}

func TestMoreNewEntriesThanAVersionNamesMakeAllFresh(t *testing.T) {
	before := ownList(t, "0,person,Temur Vorlane,,")
	for added, isAllFresh := range map[int]bool{screening.MaxFresh: false, screening.MaxFresh + 1: true} {
		after := slices.Clone(before)
		for i := range added {
			after = append(after, list.Entry{ID: strconv.Itoa(i + 1)})
		}
		var v screening.Version
		compare(before, after, &v)
		if v.AllFresh != isAllFresh || !isAllFresh && len(v.Fresh) != added {
			t.Errorf("of %d new entries %d are fresh; all: %t", added, len(v.Fresh), v.AllFresh)
		}
	}
}

func TestOlderFilesReplaceAListOnlyIfTheOperatorInsists(t *testing.T) {
	of := func(day int) *list.List { return &list.List{Published: time.Date(2026, 3, day, 0, 0, 0, 0, time.UTC)} }
	upTo := func(format, id string) *list.List {
		return &list.List{Format: format, Entries: []list.Entry{{ID: id}, {ID: "36"}}}
	}
	for name, c := range map[string]struct {
		rules      importRules
		old, fresh *list.List
		isOlder    bool
	}{
		"an earlier date":                     {importRules{refusesOlder: true}, of(2), of(1), true},
		"the same date":                       {importRules{refusesOlder: true}, of(2), of(2), false},
		"no date, and an earlier version's":   {importRules{refusesOlder: true, repeats: 1}, new(list.List), new(list.List), true},
		"no date":                             {importRules{refusesOlder: true}, of(2), new(list.List), false},
		"a later date, and an earlier import": {importRules{refusesOlder: true, repeats: 1}, of(1), of(2), false},
		"OFAC's newest entry is missing":      {importRules{refusesOlder: true}, upTo(list.SDN, "10001"), upTo(list.SDN, "9999"), true},
		"OFAC has a newer entry":              {importRules{refusesOlder: true}, upTo(list.SDN, "9999"), upTo(list.SDN, "10001"), false},
		"an own list ends lower":              {importRules{refusesOlder: true}, upTo(list.Own, "10001"), upTo(list.Own, "9999"), false},
		"the guard is off":                    {importRules{}, of(2), of(1), false},
	} {
		_, refusal := c.rules.checkAge(c.old, c.fresh, false)
		isOlder, err := c.rules.checkAge(c.old, c.fresh, true)
		if ErrOlder.Is(refusal) != c.isOlder || isOlder != c.isOlder || err != nil {
			t.Errorf("%s: refused with %v; with --older %t, %v", name, refusal, isOlder, err)
		}
	}
}
