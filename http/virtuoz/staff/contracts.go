package staff

import (
	"cmp"
	"iter"

	"coffer/fsm/money"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console"
	"coffer/store"
)

func contractPages() []console.Page {
	roles := rolesOf(rbac.ReadEscrow)
	return []console.Page{
		{Path: "/contracts", Title: "Contracts", Menu: console.Money, Roles: rolesOf(rbac.ListEscrows), Show: showContracts},
		{Path: "/contracts/{id}", Title: "Contract", Under: "/contracts", Roles: roles, Show: showContract},
		{Path: "/contracts/{id}/{file}", Under: "/contracts", Roles: roles, Serve: download("/escrow/%v/dispute/evidence/%v")},
	}
}

func titleOf(v *console.Visit, c *escrow.Contract) string {
	return cmp.Or(v.People.Text(c.Terms.Title), string(c.ID))
}

func showContracts(v *console.Visit) (console.Content, error) {
	readRetained(v)
	status := v.Choose("status", "Status", append(choices(""), choices(escrow.Statuses...)...)...)
	f := escrow.Filter{Party: param(v, "user"), Status: escrow.Status(status.Value)}
	contracts, more := console.Paged(v, func(after store.Cursor) escrow.Rows {
		if f.Status == escrow.Disputed {
			return escrow.Queue(v.View, f.Party, after)
		}
		return escrow.List(v.View, f, after)
	})
	table := console.Table{Empty: "No contracts were found.", Columns: []console.Column{
		console.Main("Title"), console.Free("Buyer"), console.Free("Seller"), console.State("Status"), console.State("Made"), console.Amounts("Amount"),
	}}
	for _, c := range contracts {
		table.Add(console.Link(path("contracts", c.ID), titleOf(v, &c)), person(v, c.Buyer), person(v, c.Seller),
			state(c.Status), v.Time(c.CreatedAt), console.Amount(c.Terms.Amount, c.Terms.Currency))
	}
	page := console.Content{Headline: counted(v, len(contracts), more, "contract", "contracts"), Lead: "The oldest dispute first."}
	if f.Status != escrow.Disputed {
		page.Lead, table.Older, more = "The newest first.", more, ""
	}
	page.Blocks = []console.Block{filter(v, status), table, newer(more)}
	return page, nil
}

func showContract(v *console.Visit) (console.Content, error) {
	c, ok := escrow.Get(v.View, param(v, "id"))
	if !ok {
		return console.Content{}, console.ErrNotFound
	}
	card := contractHead(v, c)
	fillContract(v, c, &card)
	return console.Content{
		Headline: "This contract is " + string(c.Status), Acts: replayActs(v, "escrow", c.ID),
		Blocks: []console.Block{card, console.Titled("Evidence", evidenceTable(v, &c)), trace(v, "escrow", c.ID)},
	}, nil
}

func contractHead(v *console.Visit, c escrow.Contract) console.Card {
	readRetained(v)
	card := console.Card{
		ID: string(c.ID), Title: console.Plain(titleOf(v, &c)), Sum: console.Amount(c.Terms.Amount, c.Terms.Currency), Asked: console.Text("Made %v.", v.When(c.CreatedAt)),
	}
	if c.Status == escrow.Disputed {
		card.Title = "Dispute: " + card.Title
	}
	if c.Status.Holds() {
		card.Asked += console.Text(" A decision needs the approval of %v.", console.Count(c.Deciders(v.View), "person", "people"))
	}
	return card
}

func fillContract(v *console.Visit, c escrow.Contract, card *console.Card) {
	card.Facts = console.Facts{
		console.F("Buyer", person(v, c.Buyer)), console.F("Seller", cmp.Or(person(v, c.Seller), "None: this contract names only a buyer")),
		console.F("Terms", console.Typed(v.People.Text(c.Terms.Description))), console.F("Reference", v.People.Text(c.Terms.Reference)),
		console.F("Fee", money.FormatDecimal(c.FeeBPS, 2)+" % of the seller’s share"),
	}
	if d := c.Dispute; d.Status != "" {
		card.Facts = append(card.Facts,
			console.F("Dispute", console.Text("%v, opened by the %v %v. %v.", console.Words(d.Reason), d.OpenedBy, v.When(d.OpenedAt), console.Words(d.Status))),
			console.F("Complaint", console.Typed(v.People.Text(d.Description))))
	}
	if r := c.Resolution; r.Outcome != "" {
		card.Facts = append(card.Facts, console.F("Outcome", shares(r, c.Terms.Currency)), console.F("Decided by", cmp.Or(agreed(v, r.By), "One of the parties, by conceding")))
	}
	card.Facts = append(card.Facts, console.F("Note", console.Typed(v.People.Text(cmp.Or(c.Resolution.Note, c.Dispute.Note)))))
	if r, waits := c.Proposed(); waits {
		card.Facts = append(card.Facts, console.F("Proposed by", agreed(v, c.Approvals.By)))
		card.Check(true, console.Text("Proposed: %v. If you decide differently, the approvals of this proposal are discarded", shares(r, c.Terms.Currency)), "")
	}
	checkCustomer(v, c.Buyer, card)
	checkCustomer(v, c.Seller, card)
	card.Acts = offer(v, rbac.DecideDispute, disputeActs(v, &c)...)
}

func shares(r escrow.Resolution, currency string) string {
	return console.Sum(r.Buyer, currency) + " to the buyer, " + console.Sum(r.Seller, currency) + " to the seller"
}

func evidenceLink(v *console.Visit, e *escrow.Evidence) console.HTML {
	return console.Link(path("contracts", e.Contract, e.File), cmp.Or(v.People.Text(e.Name), string(e.File)))
}

func evidenceTable(v *console.Visit, c *escrow.Contract) console.Table {
	files, older := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, escrow.Evidence] {
		return escrow.EvidenceOf(v.View, c.ID, after)
	})
	table := console.Table{Empty: "No evidence has been submitted.", Older: older, Columns: []console.Column{
		console.Main("File"), console.Free("Description"), console.Free("From"), console.Free("SHA-256"), console.State("When"),
	}}
	for _, e := range files {
		table.Add(evidenceLink(v, &e), v.People.Text(e.Description), console.Words(e.Side), console.Hash(e.Digest), v.Time(e.CreatedAt))
		if c.Status == escrow.Disputed && e.CreatedAt >= c.Dispute.OpenedAt && may(v, rbac.HandleEvidence) {
			table.Offer(console.Ask{
				Open: "Delete…", Question: console.Text("%v will be deleted permanently. Only its SHA-256 hash stays in the history.", evidenceLink(v, &e)), Button: "Delete the file", Grave: true,
				Request: console.Post(route("/escrow/%v/dispute/evidence/%v/delete", c.ID, e.File), nil), Done: "<b>Deleted the file.</b>", Refused: "Not deleted",
			})
		}
	}
	return table
}
