package staff

import (
	"iter"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/product/aevion/governance"
	"coffer/http/console"
	"coffer/store"
)

// CampaignPages are those about campaigns, matching pools and votes.
func CampaignPages() []console.Page {
	roles := []string{identity.QGoodAdmin, identity.QChainGovAdmin}
	return []console.Page{
		{Path: "/campaigns", Title: "Campaigns and votes", Menu: console.People, Roles: roles, Show: showCommunity},
		{Path: "/campaigns/{id}", Title: "Campaign", Under: "/campaigns", Roles: roles, Show: showCampaign},
		{Path: "/votes/{id}", Title: "Vote", Under: "/campaigns", Roles: roles, Show: showVote},
	}
}

// publicList is a list that the API shows to everybody.
type publicList struct {
	name, title string
	open        bool // it is shown without being asked for
	table       func(*console.Visit) console.Table
}

var publicLists = []publicList{
	{"campaigns", "Open campaigns", true, campaignsIn(donation.Active)},
	{"votes", "Open votes", true, votesIn(governance.Open)},
	{"drafts", "Draft proposals", true, votesIn(governance.Draft)},
	{"pools", "Matching pools", true, poolTable},
	{"closed", "Closed campaigns", false, campaignsIn(donation.Closed)},
	{"decided", "Closed votes", false, votesIn(governance.Final)},
}

func showCommunity(v *console.Visit) (console.Content, error) {
	choices := []console.Choice{{Label: "Everything open"}}
	for _, list := range publicLists {
		choices = append(choices, console.Choice{Value: list.name, Label: list.title})
	}
	chosen := v.Choose("list", "List", choices...)
	campaigns := donation.Total(v.View, donation.Filter{Tenant: identity.AEVION, Status: donation.Active})
	votes := governance.Count(v.View, identity.AEVION, governance.Filter{Status: governance.Open})
	page := console.Content{
		Headline: console.Count(campaigns, "campaign", "campaigns") + " and " + console.Count(votes, "vote", "votes") + " are open",
		Lead:     "Pinned campaigns are listed first, then the newest.", Blocks: []console.Block{v.Filter(chosen)},
	}
	if n := donation.Total(v.View, donation.Filter{Tenant: identity.AEVION, Status: donation.Pending}); n > 0 && v.Reads(identity.QGoodAdmin) {
		page.Lead += console.Text(" %v for review.", console.Link(console.Path("waiting"), console.Count(n, "new campaign is waiting", "new campaigns are waiting")))
	}
	for _, list := range publicLists {
		if chosen.Value != list.name && (chosen.Value != "" || !list.open) {
			continue
		}
		table := list.table(v)
		if table.Older != "" && chosen.Value == "" {
			table.Older = strings.Replace(table.Older, "?", "?list="+list.name+"&", 1) // a cursor belongs to one list
		}
		page.Blocks = append(page.Blocks, console.Titled(list.title, table))
	}
	return page, nil
}

// publicPerson is only an id to who sees no customers, as in the API.
func publicPerson(v *console.Visit, user store.ID) console.HTML {
	if !v.Sees(identity.AEVION) {
		return console.Mono(user)
	}
	return v.Person(identity.AEVION, user)
}

func poolTable(v *console.Visit) console.Table {
	pools, older := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, donation.Pool] {
		return donation.Pools(v.View, identity.AEVION, after)
	})
	table := console.Table{Empty: "There are no matching pools. A matching pool adds money to each donation.", Older: older, Columns: []console.Column{
		console.Main("Pool"), console.State("State"), console.Free("Adds"), console.Numeric("Paid in"), console.Amounts("Left"),
	}}
	for _, p := range pools {
		table.Add(v.People.Text(p.Label), console.Words(p.Status), governance.Decimal(p.Ratio/100, 2)+" %, up to "+console.Sum(p.Most, p.Currency),
			console.Amount(p.Total, p.Currency), console.Amount(p.Left, p.Currency))
		if v.Holds(identity.QGoodAdmin) && p.Status != donation.PoolExhausted {
			table.Offer(poolAct(v, &p))
		}
	}
	return table
}

func poolAct(v *console.Visit, p *donation.Pool) console.Ask {
	path, label := "/api/qgood/matching-pools/"+string(p.ID), v.People.Text(p.Label)
	if p.Status == donation.PoolPaused {
		return console.Ask{
			Open: "Resume…", Question: console.Text("The pool “%v” will match new donations again.", label), Button: "Resume the pool",
			Request: console.Post(path+"/resume", nil), Done: "<b>Resumed the pool.</b>", Refused: "Not resumed",
		}
	}
	return console.Ask{
		Open: "Pause…", Question: console.Text("The pool “%v” keeps its money, but matches no donations until you resume it.", label), Button: "Pause the pool",
		Request: console.Post(path+"/pause", nil), Done: "<b>Paused the pool.</b>", Refused: "Not paused",
	}
}
