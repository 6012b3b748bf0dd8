package staff

import (
	"cmp"
	"iter"

	"coffer/fsm/identity"
	"coffer/fsm/product/aevion/donation"
	"coffer/http/console"
	"coffer/store"
)

func campaignsIn(status donation.Status) func(*console.Visit) console.Table {
	return func(v *console.Visit) console.Table {
		campaigns, older := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, donation.Campaign] {
			return donation.List(v.View, donation.Filter{Tenant: identity.AEVION, Status: status}, after)
		})
		table := console.Table{Empty: "There are no such campaigns.", Older: older, Columns: []console.Column{
			console.Main("Campaign"), console.Numeric("Donors"), console.Numeric("Not paid out"), console.Numeric("Target"), console.Amounts("Raised"),
		}}
		for _, c := range campaigns {
			table.Add(console.Link(console.Path("campaigns", c.ID), cmp.Or(v.People.Text(c.Texts.Title), string(c.ID))), console.Number(c.Donors),
				console.Amount(c.Left(), c.Currency), console.Amount(c.Target, c.Currency), console.Amount(c.Raised, c.Currency))
		}
		return table
	}
}

func showCampaign(v *console.Visit) (console.Content, error) {
	c, ok := donation.Find(v.View, v.Actor(), store.ID(v.Param("id")))
	if !ok {
		return console.Content{}, console.ErrNotFound
	}
	return console.Content{
		Headline: cmp.Or(v.People.Text(c.Texts.Title), string(c.ID)), Acts: campaignActs(v, &c),
		Lead: console.Text("%v. %v of %v raised from %v.", console.Words(c.Status),
			console.Sum(c.Raised, c.Currency), console.Sum(c.Target, c.Currency), console.Count(c.Donors, "donor", "donors")),
		Blocks: []console.Block{
			console.Titled("Purpose", console.Paragraph(console.Plain(v.People.Text(c.Texts.Description)))),
			console.Section{Title: "Donations", Note: "The newest first", Blocks: []console.Block{donationTable(v, &c)}},
		},
		Aside: console.Facts{
			console.F("Organizer", publicPerson(v, c.Organizer)), console.F("Category", console.Words(c.Category)),
			console.F("Paid out", console.Sum(c.PaidOut, c.Currency)), console.F("Not paid out", console.Sum(c.Left(), c.Currency)),
			console.F("Started", v.Day(c.CreatedAt)), console.F("Target reached", v.Day(c.ReachedAt)), console.F("Closed", v.Day(c.ClosedAt)),
			console.F("Id", console.Mono(c.ID)),
		},
	}, nil
}

func campaignActs(v *console.Visit, c *donation.Campaign) (acts []console.Ask) {
	if !v.Holds(identity.QGoodAdmin) {
		return nil
	}
	path, left := "/api/qgood/campaigns/"+string(c.ID), console.Sum(c.Left(), c.Currency)
	if c.Left() > 0 {
		acts = append(acts, console.Ask{
			Open: "Pay out…", Question: console.Text("The campaign holds %v. Money that you pay to the primary wallet of %v is no longer available for refunds.", left, publicPerson(v, c.Organizer)),
			Fields: []console.Field{
				{Name: "amount", Label: "Amount in " + c.Currency, Currency: c.Currency},
				{Name: "memo", Label: "Memo", Optional: true, Hint: "The organizer will see this memo."},
			},
			Button: "Pay the organizer", Request: console.Post(path+"/disburse", nil), Done: "<b>Paid the organizer.</b>", Refused: "Not paid",
		})
	}
	if c.Status == donation.Active {
		acts = append(acts, console.Ask{
			Open: "Close…", Question: console.Text("The campaign will accept no more donations and cannot be reopened. Its remaining %v can still be paid out.", left),
			Button: "Close the campaign", Grave: true, Request: console.Post(path+"/close", nil), Done: "<b>Closed the campaign.</b>", Refused: "Not closed",
		})
	}
	return acts
}

func donationTable(v *console.Visit, c *donation.Campaign) console.Table {
	donations, older := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, donation.Donation] {
		return donation.To(v.View, c.ID, after)
	})
	table := console.Table{Empty: "There are no donations yet.", Older: older, Columns: []console.Column{
		console.State("Time"), console.Main("Donor"), console.State("State"), console.Amounts("Amount"),
	}}
	for _, d := range donations {
		state := ""
		if d.RefundedAt != 0 {
			state = "Refunded"
		} else if d.IsShared {
			state = "Returned " + console.Sum(d.Returned, d.Currency)
		} else if d.Match > 0 {
			state = "Matched with " + console.Sum(d.Match, d.Currency)
		}
		table.Add(v.Time(d.CreatedAt), console.Text("%v<small>%v</small>", donorName(v, &d), v.People.Text(d.Message)), state, console.Amount(d.Amount, d.Currency))
		if v.Holds(identity.QGoodAdmin) && d.RefundedAt == 0 && !d.IsShared && d.Amount+d.Match <= c.Left() {
			table.Offer(refundDonation(v, &d))
		}
	}
	return table
}

// donorName is what everybody may know of a donor.
func donorName(v *console.Visit, d *donation.Donation) string {
	if !d.Named {
		return "Anonymous"
	}
	donor, _ := identity.Get(v.View, d.Tenant, d.Donor)
	return cmp.Or(v.People.Text(donor.Name), "Anonymous")
}

func refundDonation(v *console.Visit, d *donation.Donation) console.Ask {
	sum := console.Sum(d.Amount, d.Currency)
	return console.Ask{
		Open: "Refund…", Fields: trailReason, Button: "Refund " + sum,
		Question: console.Text("%v donated %v %v and will be refunded. Any matched amount returns to its matching pool.", donorName(v, d), sum, v.When(d.CreatedAt)),
		Request:  console.Post("/api/qgood/donations/"+string(d.ID)+"/refund", nil), Done: console.Text("<b>Refunded %v.</b>", sum), Refused: "Not refunded",
	}
}
