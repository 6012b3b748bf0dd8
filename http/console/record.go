package console

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/identity"
	"coffer/store"
)

func (c *Console) recordPages() []Page {
	return c.withNode(Page{
		Path: "/record", Title: "Audit log", Menu: Platform, Roles: []string{identity.OnCall, identity.MoneyAdmin}, Show: showRecord,
	})
}

// recordLine is one act as the reader may see it; a search looks at nothing else. Without
// an action it is not theirs to see.
type recordLine struct {
	action, about, who, reason, refused string

	user string // id of who has acted, since people choose their names
	at   store.Time
	cost int // of reading it, beyond that of any row
}

// recordBudget bounds what one page examines, in small rows.
const recordBudget = 2000

// recordSource is a journal of acts. Its lines come newest first with their numbers,
// below a number or from the newest on for 0.
type recordSource struct {
	Choice
	role  string
	lead  HTML
	lines func(v *Visit, below uint64) iter.Seq2[uint64, recordLine]
}

var recordSources = []recordSource{
	{Choice{"operators", "Operators"}, identity.OnCall, "What operators have asked for, newest first. Only auditors see what concerns customers.", operatorLines},
	{Choice{"administrators", "Administrators"}, identity.MoneyAdmin, "What administrators did through the API or the console, newest first.", administratorLines},
}

// showRecord answers: who did what, and why?
func showRecord(v *Visit) (Content, error) {
	sources := slices.DeleteFunc(slices.Clone(recordSources), func(s recordSource) bool { return !v.Reads(s.role) })
	at := slices.IndexFunc(sources, func(s recordSource) bool { return s.Value == cmp.Or(v.Param("of"), s.Value) })
	if at < 0 {
		return Content{}, ErrNotFound
	}
	source := sources[at]
	of := Field{Name: "of", Label: "Source", Value: source.Value}
	for _, s := range sources {
		of.Choices = append(of.Choices, s.Choice)
	}
	t, unreadable := v.searchRecord(source)
	if unreadable != nil && len(t.Rows) == 0 && v.Request.URL.RawQuery != "" { // All that was asked for is unavailable.
		return Content{}, unreadable
	}
	headline := Count(len(t.Rows), "act", "acts") + " of " + source.Value
	if q := v.Param("q"); q != "" {
		headline += " with “" + q + "”"
	}
	if t.Older != "" {
		headline, t.Empty = headline+" in this part of the record", "Nothing is found in this part. “Older” searches on."
	}
	form := Form{Path: Path("record"), Get: true, Button: "Find", Fields: []Field{of, {Name: "q", Label: "Name, act, id or reason", Value: v.Param("q"), Optional: true}}}
	return Content{Headline: headline, Lead: source.lead, Blocks: append([]Block{form}, t.UpToArchive(unreadable)...)}, nil
}

// searchRecord returns an error with its table if that ends early, at an archive file that cannot be read.
func (v *Visit) searchRecord(source recordSource) (t Table, unreadable error) {
	defer store.CatchArchiveError(&unreadable)
	t = Table{Columns: []Column{Main("Act"), Free("About"), Free("Who"), Free("Why"), State("When"), Numeric("Number")}, Empty: "Nothing is found."}
	below, _ := strconv.ParseUint(v.Param("below"), 10, 64) // what is no number begins at the newest
	wanted, spent := strings.Fields(strings.ToLower(v.Param("q"))), 0
	for number, line := range source.lines(v, below) {
		if len(t.Rows) == PageRows || spent >= recordBudget {
			t.Older = v.With("below", fmt.Sprint(number+1))
			break
		}
		if spent += 1 + line.cost; line.action == "" || !line.has(wanted) {
			continue
		}
		action, who := Plain(line.action), Plain(line.who)
		if line.user != "" {
			who = Text("%v %v", who, Hash(line.user))
		}
		if line.refused != "" {
			action = Text("%v<br>%v", action, Fail(line.refused))
		}
		t.Add(action, line.about, who, line.reason, v.Time(line.at), Quiet(Number(number)))
	}
	return t, nil
}

func (l recordLine) has(words []string) bool {
	text := strings.ToLower(strings.Join([]string{l.action, l.about, l.who, l.user, l.reason, l.refused}, " "))
	return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) })
}
