package staff

import (
	"iter"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/donation"
	"coffer/http/console"
	"coffer/store"
)

// reviewQueue is the campaigns that nobody sees yet.
func reviewQueue() console.Queue {
	return console.QueueOf[donation.Campaign]{
		Kind: "Campaigns", Roles: []string{identity.QGoodAdmin}, Fill: fillReview,
		Value: func(_ *console.Visit, k donation.Campaign) console.Value {
			return console.ValueOf(k.Target, k.Currency)
		},
		Rows: func(v *console.Visit) iter.Seq2[store.Cursor, donation.Campaign] {
			return donation.List(v.View, donation.Filter{Tenant: identity.AEVION, Status: donation.Pending}, nil)
		},
		Matter: func(v *console.Visit, k donation.Campaign) console.Matter {
			return console.Matter{ID: k.ID, Since: k.CreatedAt, Own: v.Concerned(k.Organizer)}
		},
		Head: func(v *console.Visit, k donation.Campaign) console.Card {
			return console.Card{
				Title: console.Text("Campaign “%v”", v.People.Text(k.Texts.Title)), Sum: console.Amount(k.Target, k.Currency),
				Asked: console.Text("The organizer submitted this campaign %v. One approval is enough.", v.When(k.CreatedAt)),
			}
		},
	}
}

func fillReview(v *console.Visit, k donation.Campaign, c *console.Card) {
	c.Facts = console.Facts{
		console.F("Organizer", publicPerson(v, k.Organizer)), console.F("Category", console.Words(k.Category)), console.F("Country", v.People.Text(k.Texts.Country)),
		console.F("Description", v.People.Text(k.Texts.Description)), console.F("Picture", v.People.Text(k.Texts.Image)),
	}
	rejected := donation.Total(v.View, donation.Filter{Tenant: k.Tenant, Organizer: k.Organizer, Status: donation.Rejected})
	c.Check(rejected > 0, console.Text("The organizer had %v rejected", console.Count(rejected, "campaign", "campaigns")), "No campaign of the organizer was rejected")
	path, title := "/api/qgood/campaigns/"+string(k.ID), v.People.Text(k.Texts.Title)
	c.Acts = []console.Ask{{
		Open: "Approve…", Question: console.Text("Publish <b>%v</b>? Everybody can see it and donate at once.", title), Button: "Publish campaign",
		Request: console.Post(path+"/approve", nil), Refused: "Not published",
		Done: console.Text("<b>Published the campaign.</b> %v", console.Link(console.Path("campaigns"), "See campaigns")),
	}, rejection("campaign", "The organizer will read this.", console.Post(path+"/reject", nil))}
	c.Note = "Nobody can donate until the campaign is approved."
}

func checkDisbursement(v *console.Visit, act approval.Act, c *console.Card) {
	in := approval.InputOf(act, donation.DisburseCampaign)
	k, _ := donation.Find(v.View, v.Actor(), in.ID)
	c.Facts = append(c.Facts, console.F("Organizer", publicPerson(v, k.Organizer)))
	checkTreasury(&k, in.Amount, c)
}

func checkDonation(v *console.Visit, act approval.Act, c *console.Card) {
	in := approval.InputOf(act, donation.RefundDonation)
	d, k, _ := donation.Receipt(v.View, v.Actor(), in.ID)
	c.Facts = append(c.Facts, console.F("Donation", console.Text("%v, given %v", console.Mono(d.ID), v.When(d.CreatedAt))))
	c.Check(d.RefundedAt != 0, "The donation has already been refunded", "The donation has not been refunded yet")
	checkTreasury(&k, d.Amount+d.Match, c)
}

func checkTreasury(k *donation.Campaign, leaving ledger.Amount, c *console.Card) {
	c.Facts = append(c.Facts, console.F("Campaign", "Raised "+console.Sum(k.Raised, k.Currency)+", balance afterwards "+console.Sum(k.Left()-leaving, k.Currency)))
	c.Check(leaving > k.Left(), "The campaign’s balance no longer covers the amount", "The campaign’s balance covers the amount")
}
