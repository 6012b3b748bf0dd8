package console

import (
	"cmp"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// The feed shows so many commands, each with the postings of so many entries, on so many accounts.
const feedCommands, feedEntries, feedLegs = 20, 2, 8

// feed is the newest commands.
type feed []feedCommand

func (feed) name() string { return "feed" }

type feedCommand struct {
	ID, Title, Path string
	Refused         bool
	Time, Story     HTML
	Postings        Facts // by account
}

// feedSection says what has just happened.
func (v *Visit) feedSection() Section {
	commands := v.newestCommands(&v.console.Recent.business)
	note := Text("Newest first, without sign-ins and housekeeping. %v", Link(v.With("show", "all"), "Show all"))
	if v.Param("show") == "all" {
		commands = append(commands, v.newestCommands(&v.console.Recent.housekeeping)...)
		slices.SortFunc(commands, func(a, b fsm.Answered) int { return cmp.Compare(b.At, a.At) })
		note = Text("Newest first. %v", Link(Prefix, "Leave out sign-ins and housekeeping"))
	}
	var rows feed
	for _, a := range commands[:min(len(commands), feedCommands)] {
		rows = append(rows, v.feedRow(a))
	}
	return Section{Title: "Recent activity", Note: note, Blocks: []Block{rows}}
}

func (v *Visit) newestCommands(kept *latest[fsm.Answered]) (commands []fsm.Answered) {
	for a := range v.commands(kept) {
		if commands = append(commands, a); len(commands) == feedCommands {
			break
		}
	}
	return commands
}

func (v *Visit) feedRow(a fsm.Answered) feedCommand {
	row := feedCommand{
		ID: commandID(a), Title: commandTitle(a), Path: Path("commands", commandID(a)),
		Refused: a.Rejection != nil, Time: v.TimeAs(a.At, time.TimeOnly), Story: v.commandActor(a),
	}
	if a.At.Add(12*store.Hour) < v.Now() {
		row.Time = v.Time(a.At)
	}
	if fate := commandFate(a); fate != "" {
		row.Story = Text("%v: %v", cmp.Or(row.Story, "Somebody"), fate)
		return row
	}
	if row.Story != "" {
		row.Story = "by " + row.Story
	}
	var entries []ledger.Fact
	var more bool
	if TryArchive(func() { entries, more = v.commandEntries(a, feedEntries) }) != nil {
		row.Postings = Facts{{Label: "The ledger entries are in the archive, which this node cannot read"}}
	}
	for _, f := range entries {
		for _, leg := range f.Legs[:min(len(f.Legs), feedLegs)] {
			account, _ := ledger.Get(v.View, leg.Account)
			row.Postings = append(row.Postings, Fact{v.AccountName(leg.Account), ChangeOn(v.View, &account, shownOn(&account, leg.Net))})
		}
		if len(f.Legs) > feedLegs {
			row.Postings = append(row.Postings, Fact{Label: "and " + Count(len(f.Legs)-feedLegs, "more account", "more accounts")})
		}
	}
	switch {
	case more:
		row.Story = Text("%v: only the first %v ledger entries are shown", row.Story, feedEntries)
	case len(entries) == 1:
		row.Path, row.Story = entryPath(&entries[0]), Plain(v.entryStory(&entries[0]))
	}
	return row
}
