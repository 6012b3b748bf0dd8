package staff

import (
	"cmp"
	"iter"

	"coffer/fsm/identity"
	"coffer/fsm/product/aevion/governance"
	"coffer/fsm/settings"
	"coffer/http/console"
	"coffer/store"
)

func votesIn(status governance.Status) func(*console.Visit) console.Table {
	return func(v *console.Visit) console.Table {
		proposals, older := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, governance.Proposal] {
			return governance.List(v.View, identity.AEVION, governance.Filter{Status: status}, after)
		})
		table := console.Table{Empty: "There are no such proposals.", Older: older, Columns: []console.Column{
			console.Main("Proposal"), console.Free("State"), console.Free("End"), console.Numeric("Ballots"),
		}}
		for _, p := range proposals {
			poll := governance.PollOf(v.View, &p)
			table.Add(console.Link(console.Path("votes", p.ID), cmp.Or(v.People.Text(p.Title), string(p.ID))),
				voteState(v, &p, &poll), v.Time(cmp.Or(p.ClosedAt, p.EndsAt)), turnout(&p, &poll))
		}
		return table
	}
}

func turnout(p *governance.Proposal, poll *governance.Poll) string {
	if p.Electorate.At == 0 {
		return ""
	}
	return console.Number(poll.Ballots) + " of " + console.Number(p.Electorate.Size)
}

func voteState(v *console.Visit, p *governance.Proposal, poll *governance.Poll) string {
	switch {
	case p.Outcome == governance.Passed && p.Mode != governance.YesNo:
		return "Passed: " + p.Options[p.Result.Winner-1]
	case p.Outcome != "":
		return console.Words(p.Outcome)
	case p.Status == governance.Draft:
		return "Not opened yet"
	case p.StatusAt(v.Now()) == governance.Closing:
		return "The ballots are being counted"
	case !p.QuorumMet(poll):
		return "Quorum not reached yet"
	case p.Passing(poll):
		return "Would pass now"
	case p.Mode == governance.Ranked:
		return "No option would win on voters’ first choices alone"
	}
	return "Would not pass now"
}

func showVote(v *console.Visit) (console.Content, error) {
	p, ok := governance.Get(v.View, identity.AEVION, store.ID(v.Param("id")))
	if !ok {
		return console.Content{}, console.ErrNotFound
	}
	poll := governance.PollOf(v.View, &p)
	page := console.Content{
		Headline: cmp.Or(v.People.Text(p.Title), string(p.ID)), Lead: console.Text("%v.", voteState(v, &p, &poll)), Acts: voteActs(v, &p, &poll),
		Aside: console.Facts{
			console.F("Author", publicPerson(v, p.Author)), console.F("Category", console.Words(p.Category)), console.F("Ballots", turnout(&p, &poll)),
			console.F("Quorum", console.Number(p.Quorum)+" % of eligible voters"), console.F("The winner needs", console.Number(p.Threshold)+" %"),
			console.F("Opened", v.Time(p.Electorate.At)), console.F("End", v.Time(cmp.Or(p.ClosedAt, p.EndsAt))), console.F("Id", console.Mono(p.ID)),
		},
	}
	if p.Outcome != governance.Withdrawn {
		page.Blocks = []console.Block{console.Titled("Count", optionTable(v, &p, &poll)), console.Titled("Proposal",
			console.Paragraph(console.Plain(v.People.Text(p.Summary))), console.Paragraph(console.Plain(v.People.Text(governance.BodyOf(v.View, &p)))),
		)}
	}
	return page, nil
}

var countedAs = map[governance.Mode]string{governance.YesNo: "Votes", governance.Ranked: "First choices", governance.Weighted: "Sum of shares"}

func optionTable(v *console.Visit, p *governance.Proposal, poll *governance.Poll) console.Table {
	table := console.Table{Columns: []console.Column{console.Main("Option"), console.Amounts(countedAs[p.Mode])}}
	counted := poll.Counted()
	for i, option := range p.Options {
		if p.Status == governance.Draft && p.Mode != governance.YesNo {
			option = v.People.Text(option)
		}
		table.Add(option, counted[i])
	}
	return table
}

func voteActs(v *console.Visit, p *governance.Proposal, poll *governance.Poll) []console.Ask {
	if !v.Holds(identity.QChainGovAdmin) {
		return nil
	}
	path := "/api/qchaingov/proposals/" + string(p.ID)
	switch p.StatusAt(v.Now()) {
	case governance.Draft:
		ends := console.Text("after %v", console.Count(settings.VotingDays.Of(v.View), "day", "days"))
		if p.EndsAt > v.Now() {
			ends = v.When(p.EndsAt)
		}
		return []console.Ask{{
			Open: "Open…", Question: console.Text("Everybody who has a confirmed account at this moment can vote. Voting ends %v.", ends),
			Button: "Open the vote", Request: console.Post(path+"/open", nil), Done: "<b>Opened the vote.</b>", Refused: "Not opened",
		}, {
			Open: "Withdraw…", Question: "The draft is closed without a vote, and its text is no longer shown.", Grave: true,
			Button: "Withdraw the draft", Request: console.Post(path+"/close", nil), Done: "<b>Closed the proposal.</b>", Refused: "Not withdrawn",
		}}
	case governance.Open:
		return []console.Ask{{
			Open: "End now…", Question: console.Text("%v have voted. %v. If you end the vote now, the ballots cast so far decide it. This cannot be undone.", turnout(p, poll), voteState(v, p, poll)), Grave: true,
			Button: "End the vote", Request: console.Post(path+"/close", nil), Done: "<b>Ended the vote.</b>", Refused: "Not ended",
		}}
	}
	return nil
}
