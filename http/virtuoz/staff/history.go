package staff

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/store"
)

func historyPages() []console.Page {
	export := func(v *console.Visit) console.Request {
		return get(route("/admin/events/export/%v/%v", param(v, "type"), param(v, "id")) + listQuery(v))
	}
	replay := func(v *console.Visit) console.Request {
		return console.Post(route("/admin/events/replay/%v/%v", param(v, "type"), param(v, "id")), nil)
	}
	asJSON := func(v *console.Visit) (api.Responder, error) { return v.Forward(export(v)), nil }
	return []console.Page{
		{Path: "/history/{type}/{id}", Title: "History", Roles: rolesOf(rbac.ExportEvents), Serve: fromAPI(export, showHistory)},
		{Path: "/history/{type}/{id}/export", Roles: rolesOf(rbac.ExportEvents), Serve: asJSON},
		{Path: "/history/{type}/{id}/replay", Title: "History", Roles: rolesOf(rbac.ReplayEvents), Do: fromAPI(replay, showReplay)},
	}
}

// listOfType names the pages of the objects that have a history.
var listOfType = map[string]string{"user": "users", "document": "texts", "escrow": "contracts", "withdrawal": "withdrawals", "transaction": "transactions", "ticket": "tickets", "report": "reports", "travel_rule": "travel-rule"}

// subject leads back to the object of a history.
func subject(v *console.Visit) console.HTML {
	return linkTo(listOfType[v.Param("type")], param(v, "id"))
}

// trace is the id of an object, and the way to its history.
func trace(v *console.Visit, aggregate string, id store.ID) console.Facts {
	facts := console.Facts{console.F("Id", console.Mono(id))}
	if may(v, rbac.ExportEvents) {
		facts = append(facts, console.F("History", console.Link(path("history", aggregate, id), "All events")))
	}
	return facts
}

func replayActs(v *console.Visit, aggregate string, id store.ID) []console.Ask {
	return offer(v, rbac.ReplayEvents, console.Ask{Button: "Compare with its history", To: path("history", aggregate, id, "replay")})
}

// event is one of the API's export.
type event struct {
	Sequence uint64
	Event    string
	At       time.Time
	Actor    struct {
		Type string
		ID   store.ID
	}
	Data  members
	Entry string `json:"entry_id"`
}

// members are those of an object of JSON.
type members map[string]any

// String lists those with a value, by name.
func (m members) String() string {
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(m)) {
		if m[name] != nil {
			parts = append(parts, fmt.Sprint(console.Words(name), ": ", m[name]))
		}
	}
	return strings.Join(parts, " · ")
}

func showHistory(v *console.Visit, events list[event]) console.Content {
	table := console.Table{Empty: "There are no events.", Columns: []console.Column{
		{Head: "Event", Class: "what"}, console.Free("By"), console.Free("Facts"), console.Free("Ledger entry"), console.State("When"), console.Numeric("Number"),
	}}
	for _, e := range events.Items {
		by, entry := console.Plain(console.Words(e.Actor.Type)), console.HTML("")
		if _, ours := member.Get(v.View, e.Actor.ID); ours {
			by = person(v, e.Actor.ID)
		}
		if e.Entry != "" {
			entry = console.Mono(e.Entry)
		}
		table.Add(e.Event, by, e.Data, entry, v.Time(store.TimeOf(e.At)), console.Number(e.Sequence))
	}
	export := console.Link(path("history", v.Param("type"), v.Param("id"), "export")+listQuery(v), "Export this page as JSON")
	return console.Content{
		Headline: counted(v, len(events.Items), events.Next, "event", "events"), Lead: console.Text("Events of %v, the oldest first. %v", subject(v), export),
		Blocks: []console.Block{table, newer(events.more(v))},
	}
}

// replayed is the API's comparison of an object with its events.
type replayed struct {
	Events      int
	Diverged    bool
	Differences []members
}

func showReplay(v *console.Visit, r replayed) console.Content {
	page := console.Content{
		Headline: "The record matches its event history", Lead: console.Text("The stored record of %v was compared with the result of replaying its %v. The comparison changed nothing.", subject(v), console.Count(r.Events, "event", "events")),
	}
	if r.Diverged {
		page.Headline = "The record differs from its event history"
	}
	for _, d := range r.Differences {
		page.Blocks = append(page.Blocks, console.Notice{Tone: console.Failed, Title: d.String()})
	}
	return page
}
