package staff

import (
	"iter"
	"net/http"

	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/http/api/auth"
	"coffer/http/console"
	"coffer/store"
)

// PartnerPages are those about partners, their money and their keys.
func PartnerPages(keys *auth.Keys) []console.Page {
	roles := []string{identity.QashOperator}
	return []console.Page{
		{Path: "/partners", Title: "Partners of Qash", Menu: console.People, Roles: roles, Show: showPartners},
		{Path: "/partners/{id}", Title: "Partner", Under: "/partners", Roles: roles, Do: issueKey,
			Show: func(v *console.Visit) (console.Content, error) { return showPartner(v, keys) }},
	}
}

func showPartners(v *console.Visit) (console.Content, error) {
	partners, more := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, identity.Tenant] {
		return identity.Partners(v.View, identity.Qash, after)
	})
	table := console.Table{Empty: "There are no partners yet. A partner is a company that opens accounts for its own users.", Columns: []console.Column{
		console.Main("Partner"), console.State("State"), console.Numeric("Customers"), console.Amounts("Settlement balance"),
	}}
	for _, p := range partners {
		table.Add(console.Link(console.Path("partners", p.ID), p.Name), partnerState(v, &p), console.Number(v.CustomerCount(string(p.ID))), settlementBalances(v, &p))
	}
	page := console.Content{Headline: "Qash has " + console.Count(len(partners), "partner", "partners"), Lead: "The oldest first.", Blocks: []console.Block{table}}
	if more != "" || v.Param("after") != "" {
		page.Headline = "Qash has more than " + console.Count(console.PageRows, "partner", "partners")
	}
	if more != "" {
		page.Blocks = append(page.Blocks, console.Paragraph(console.Link(more, "Newer")))
	}
	if v.Holds(identity.QashOperator) {
		page.Acts = []console.Ask{{
			Open: "Add a partner…", Question: "The partner can call the API once you have issued an API key on the partner’s page.",
			Fields: []console.Field{{Name: "name", Label: "Name of the company"}}, Button: "Add the partner",
			Request: asOperator(http.MethodPost, "/partners", nil), Done: "<b>Added the partner.</b>", Refused: "Not added",
		}}
	}
	return page, nil
}

func partnerState(v *console.Visit, p *identity.Tenant) console.HTML {
	if p.SuspendedAt != 0 {
		return console.Text("%v %v", console.Look("Suspended"), v.When(p.SuspendedAt))
	}
	return "Active"
}

// settlementBalances has a line for each currency that a partner uses.
func settlementBalances(v *console.Visit, p *identity.Tenant) (lines console.HTML) {
	for _, currency := range payment.Currencies(identity.Qash) {
		if position := settlement.PositionOf(v.View, string(p.ID), currency); position != (settlement.Position{}) {
			lines += console.Text("<div>%v</div>", console.Amount(position.Balance, currency))
		}
	}
	return lines
}

func showPartner(v *console.Visit, keys *auth.Keys) (console.Content, error) {
	p, ok := identity.Partner(v.View, identity.Qash, store.ID(v.Param("id")))
	if !ok {
		return console.Content{}, console.ErrNotFound
	}
	tenant := string(p.ID)
	webhooks := outbox.CountsOf(v.View, tenant)
	page := console.Content{
		Headline: p.Name, Lead: partnerState(v, &p) + ".",
		Blocks: []console.Block{console.Titled("Money", positionTable(v, tenant)), console.Titled("Keys", keyTable(v, tenant, keys))},
		Aside: console.Facts{
			console.F("Partner since", v.Day(p.CreatedAt)),
			console.F("Customers", console.Link(console.OfTenant("customers", tenant), console.Count(v.CustomerCount(tenant), "customer", "customers"))),
			console.F("Webhooks", console.Link(console.OfTenant("deliveries", tenant), console.Number(webhooks.Dead)+" failed, "+console.Number(webhooks.Waiting)+" queued")),
			console.F("Reference for deposits", console.Mono(payment.PayInReference(p))), console.F("Id", console.Mono(p.ID)),
		},
	}
	if v.Holds(identity.QashOperator) {
		page.Acts = []console.Ask{askForKey(&p), partnerAct(&p)}
	}
	return page, nil
}

func positionTable(v *console.Visit, tenant string) console.Table {
	table := console.Table{Empty: "This partner has made no deposit and has no credit limit.", Columns: []console.Column{
		console.Numeric("Settlement balance"), console.Numeric("Credit limit"), console.Numeric("User balances"), console.Numeric("Pending payouts"),
	}}
	for _, currency := range payment.Currencies(identity.Qash) {
		if p := settlement.PositionOf(v.View, tenant, currency); p != (settlement.Position{}) {
			table.Add(console.Amount(p.Balance, currency), console.Amount(p.CreditLimit, currency), console.Amount(p.Users, currency), console.Amount(p.Leaving, currency))
		}
	}
	return table
}

func partnerAct(p *identity.Tenant) console.Ask {
	to := func(status string) console.Request {
		return asOperator(http.MethodPut, "/partners/"+string(p.ID)+"/status", map[string]any{"status": status})
	}
	if p.SuspendedAt != 0 {
		return console.Ask{
			Open: "Restore…", Question: console.Text("The API keys of %v work again immediately.", p.Name),
			Button: "Restore the partner", Request: to("active"), Done: "<b>Restored the partner.</b>", Refused: "Not restored",
		}
	}
	return console.Ask{
		Open: "Suspend…", Question: console.Text("The API keys of %v stop working until you restore the partner, so none of its users can pay. Payouts that are not at the bank yet wait until then.", p.Name),
		Button: "Suspend the partner", Request: to("suspended"), Done: "<b>Suspended the partner.</b>", Refused: "Not suspended",
	}
}
