package staff

import (
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/serial"
	"coffer/http/console"
)

// cardStates follow "is" in a sentence.
var cardStates = map[issuing.Status]string{
	issuing.Ordered: "ordered", issuing.InProgress: "being made or on its way", issuing.Arrived: "delivered, not yet activated",
	issuing.Active: "active", issuing.Frozen: "frozen", issuing.Blocked: "blocked", issuing.Closed: "closed", issuing.Expired: "expired",
}

// cardName is all that staff see of a card number: nothing here decrypts it.
func cardName(c *issuing.Card) string {
	return console.Words(c.Tier.Network) + " ending in " + c.PAN.LastFour
}

// cardLink is empty without such a card.
func (a app) cardLink(v *console.Visit, number uint64) console.HTML {
	c, ok := issuing.Get(v.View, a.tenant, number)
	if !ok {
		return ""
	}
	return a.link(cardName(&c), "cards", number)
}

func showCards(v *console.Visit, a app) (console.Content, error) {
	list := issuing.Cards.In(a.tenant)
	return console.Content{
		Headline: a.Name + " has issued " + console.Count(list.Len(v.View), "card", "cards"),
		Lead:     "The newest first. To see one customer’s cards, open that customer’s page.", Blocks: []console.Block{cardTable(v, a, list)},
	}, nil
}

func cardTable(v *console.Visit, a app, list serial.List) console.Table {
	numbers, older := newest(v, list)
	table := console.Table{Empty: "No card was issued.", Older: older, Columns: []console.Column{
		console.Main("Card"), console.Free("Holder"), console.Free("Type"), console.Free("State"), console.State("Issued"),
	}}
	for _, n := range numbers {
		c, _ := issuing.Get(v.View, a.tenant, n)
		state := console.Quiet(console.Words(cardStates[c.Status]))
		if c.Report != 0 {
			state = console.Look("Reported, " + cardStates[c.Status])
		}
		table.Add(a.link(cardName(&c), "cards", n), v.Person(a.tenant, c.User), console.Words(c.Type), state, v.Time(c.Times.Created))
	}
	return table
}

func showCard(v *console.Visit, a app) (console.Content, error) {
	c, ok := issuing.Get(v.View, a.tenant, number(v, "number"))
	if !ok {
		return console.Content{}, console.ErrNotFound
	}
	pays, _ := account.Get(v.View, a.tenant, c.Account)
	return console.Content{
		Headline: "The " + cardName(&c) + " is " + cardStates[c.Status], Lead: console.Plain(v.People.Text(c.Reason)),
		Blocks: []console.Block{console.Facts{
			console.F("Holder", v.Person(a.tenant, c.User)), console.F("Name on card", v.People.Text(c.Name)),
			console.F("Pays from", console.Text("%v, %v available", accountLink(&pays), console.Sum(pays.Funds(v.View).Available, pays.Currency))),
			console.F("Tier", c.Tier.Title), console.F("Type", console.Words(c.Type)), console.F("Conversion", console.Words(c.Plastic.Conversion)),
			console.F("Manufacturing", console.Words(c.Plastic.Manufacturing.Stage)), console.F("Delivery", console.Words(c.Plastic.Delivery.Stage)),
			console.F("Reported as", console.Words(c.Reported)), console.F("Followed by", a.cardLink(v, c.Successor)),
		}},
		Aside: console.Facts{
			console.F("App", a.link(a.Name)), console.F("Issued", v.Day(c.Times.Created)), console.F("Activated", v.Day(c.Times.Activated)),
			console.F("Id", console.Mono(c.Number)), console.F("Token", console.Mono(c.Token)),
		},
	}, nil
}
