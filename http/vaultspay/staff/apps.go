package staff

import (
	"strings"

	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/console"
)

func showApps(v *console.Visit) (console.Content, error) {
	entries, older := newest(v, client.Apps)
	table := console.Table{Empty: "There are no apps yet. The first app is created when your application logs in with the client id in VAULTSPAY_CLIENT_ID.", Older: older, Columns: []console.Column{
		console.Main("App"), console.State("State"), console.Numeric("Number"), console.Numeric("Accounts"), console.Numeric("Cards"),
	}}
	for _, entry := range entries {
		t := client.AppAt(v.View, entry).Tenant
		a := app{t, string(t.ID)}
		table.Add(a.link(a.Name), a.state(v), a.Number, console.Number(account.All(a.tenant).Len(v.View)), console.Number(issuing.Cards.In(a.tenant).Len(v.View)))
	}
	return console.Content{
		Headline: "VaultsPay has " + console.Count(client.Apps.Len(v.View), "app", "apps"),
		Lead:     "The newest first. An app is a company that issues cards to its customers.", Blocks: []console.Block{table},
	}, nil
}

func (a app) state(v *console.Visit) console.HTML {
	if a.SuspendedAt != 0 {
		return console.Text("%v %v", console.Look("Suspended"), v.When(a.SuspendedAt))
	}
	return "Active"
}

func showApp(v *console.Visit, a app) (console.Content, error) {
	webhooks, day := outbox.CountsOf(v.View, a.tenant), account.DayOf(v.View, a.tenant, a.today(v))
	return console.Content{
		Headline: a.Name, Lead: a.state(v) + ". The app decides on applications, cards and disputes through the API, not in this console.",
		Blocks: []console.Block{
			console.Figures{
				console.F("Customers", console.Link(console.OfTenant("customers", a.tenant), console.Count(v.CustomerCount(a.tenant), "customer", "customers"))),
				console.F("Identity", a.link("Applications", "applications")),
				console.F("Cards", a.link(console.Count(issuing.Cards.In(a.tenant).Len(v.View), "card", "cards"), "cards")),
				console.F("Disputes", a.link(console.Count(clearing.Disputes.In(a.tenant).Len(v.View), "dispute", "disputes"), "disputes")),
			},
			console.Section{Title: "Money today", Note: a.link("Daily settlement", "settlement"), Blocks: []console.Block{positionTable(&day)}},
			console.Titled("Credentials", credentialTable(v, a)),
		},
		Aside: console.Facts{
			console.F("App since", v.Day(a.CreatedAt)), console.F("Number", a.Number), console.F("Card payments", decider(v, a)),
			console.F("Webhooks", console.Link(console.OfTenant("deliveries", a.tenant), console.Number(webhooks.Dead)+" failed, "+console.Number(webhooks.Waiting)+" queued")),
			console.F("Id", console.Mono(a.ID)),
		},
	}, nil
}

func decider(v *console.Visit, a app) console.HTML {
	s, asked := outbox.Decider(v.View, a.tenant)
	if !asked {
		return "Coffer approves or declines each payment by the card’s limits and controls"
	}
	silence := "declines"
	if s.ApproveOnTimeout {
		silence = "approves"
	}
	return console.Text("The app decides on each payment. If it does not respond within %v ms, Coffer %v the payment.", console.Number(s.TimeoutMillis), silence)
}

func credentialTable(v *console.Visit, a app) console.Table {
	table := console.Table{Empty: "This app has no credentials.", Columns: []console.Column{
		console.Main("Name"), console.Free("Scopes"), console.State("Last used"), console.State("Expires"),
	}}
	for _, c := range client.Credentials(v.View, a.tenant) {
		table.Add(c.Key.Name, strings.Join(c.Key.Scopes, ", "), v.Time(c.Key.LastUsed), v.Day(c.Key.ExpiresAt))
	}
	return table
}
