package staff

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/console"
	complianceapi "coffer/http/virtuoz/compliance"
	"coffer/store"
)

func travelPages() []console.Page {
	roles := rolesOf(rbac.ReadCompliance)
	return []console.Page{
		{Path: "/travel-rule", Title: "Travel Rule", Menu: console.Money, Roles: roles, Show: showTransfers},
		{Path: "/travel-rule/{id}", Title: "Transfer", Under: "/travel-rule", Roles: roles, Show: showTransfer},
		{Path: "/travel-rule/{id}/{file}", Under: "/travel-rule", Roles: roles, Serve: downloadMessage},
	}
}

func downloadMessage(v *console.Visit) (api.Responder, error) {
	pattern := "/compliance/travel-rule/%v/%v"
	if v.Param("edition") == "2020" {
		pattern += "?edition=2020"
	}
	return download(pattern)(v)
}

func travelQueue() console.Queue {
	return console.QueueOf[compliance.Transfer]{
		Kind: "Travel Rule", Roles: rolesOf(rbac.WriteCompliance), Head: transferHead, Fill: fillTransfer,
		Index: &console.Dated[compliance.Transfer]{
			Scan: func(v *console.Visit, after store.Cursor) iter.Seq2[store.Cursor, compliance.Transfer] {
				return compliance.Transfers(v.View, compliance.Pending, after)
			},
			At: func(t compliance.Transfer) store.Time { return t.CreatedAt },
			Get: func(v *console.Visit, id store.ID) (compliance.Transfer, bool) {
				return compliance.GetTransfer(v.View, id)
			},
		},
		Value: func(_ *console.Visit, t compliance.Transfer) console.Value {
			return console.ValueOf(t.Facts.Amount, t.Facts.Asset)
		},
		Matter: func(_ *console.Visit, t compliance.Transfer) console.Matter {
			return console.Matter{ID: t.ID, Since: t.CreatedAt}
		},
	}
}

func showTransfers(v *console.Visit) (console.Content, error) {
	status := v.Choose("status", "Status", choices("", compliance.Pending, compliance.Accepted, compliance.Rejected)...)
	rows, older := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, compliance.Transfer] {
		return compliance.Transfers(v.View, compliance.TransferStatus(status.Value), after)
	})
	table := console.Table{Empty: "No transfers were found.", Older: older, Columns: []console.Column{
		console.Main("What"), console.Free("From"), console.Free("To"), console.State("Status"), console.State("Since"), console.Amounts("Amount"),
	}}
	for _, t := range rows {
		head, shown := transferHead(v, t), complianceapi.ShowTransfer(t, t.OnChain(v.View), v.People.Text)
		table.Add(console.Link(path("travel-rule", t.ID), head.Title), given(shown.Originator).Name, given(shown.Beneficiary).Name, state(t.Status), v.Time(t.CreatedAt), head.Sum)
	}
	return console.Content{
		Headline: counted(v, len(rows), older, "transfer", "transfers"), Lead: "Travel Rule records of the originator and beneficiary of crypto transfers. The newest first.",
		Acts: offer(v, rbac.WriteCompliance, newTransfer()), Blocks: []console.Block{v.Filter(status), table},
	}, nil
}

func showTransfer(v *console.Visit) (console.Content, error) {
	t, ok := compliance.GetTransfer(v.View, param(v, "id"))
	if !ok {
		return console.Content{}, console.ErrNotFound
	}
	card := transferHead(v, t)
	fillTransfer(v, t, &card)
	return console.Content{Headline: "This transfer is " + string(t.Status), Blocks: []console.Block{card, trace(v, "travel_rule", t.ID)}}, nil
}

func transferHead(v *console.Visit, t compliance.Transfer) console.Card {
	return console.Card{
		ID: string(t.ID), Title: console.Text("%v transfer on %v", console.Words(t.Facts.Direction), t.Facts.Network), Sum: console.Amount(t.Facts.Amount, t.Facts.Asset),
		Asked: console.Text("Travel Rule. Last changed by %v %v.", cmp.Or(nameOf(v, t.UpdatedBy), "the system"), v.When(t.UpdatedAt)),
	}
}

func fillTransfer(v *console.Visit, row compliance.Transfer, c *console.Card) {
	t := complianceapi.ShowTransfer(row, row.OnChain(v.View), v.People.Text)
	side := func(p complianceapi.Person) console.HTML {
		return console.Typed(strings.TrimSpace(p.Name + "\n" + p.Account + "\n" + given(p.Address) + "\n" + strings.TrimSpace(p.Town+" "+p.Country)))
	}
	c.Facts = console.Facts{
		console.F("Originator", side(given(t.Originator))), console.F("Beneficiary", side(given(t.Beneficiary))),
		console.F("Counterparty VASP", given(t.VASP).Name), console.F("Country of the VASP", given(given(t.VASP).Country)), console.F("External id", given(t.ExternalID)),
		console.F("On the chain", given(t.TxID)), console.F("Note", given(t.Note)), console.F("Withdrawal", linkTo("withdrawals", row.Withdrawal)),
	}
	if t.Stated != nil {
		c.Facts = append(c.Facts, console.F("Our customer, as named by the counterparty", *t.Stated))
	}
	file := path("travel-rule", row.ID, "ivms101")
	export := console.Dotted([]console.HTML{console.Link(file, "Download"), console.Link(file+"?edition=2020", "Edition of 2020")})
	if missing := complianceapi.MissingForIVMS101(v.View, v.People, &row); len(missing) > 0 {
		export = console.Text("Needs %v", strings.Join(missing, ", "))
	}
	c.Facts = append(c.Facts, console.F("IVMS101", export))
	paid := complianceapi.PaidAddress(v.View, &row)
	if paid != "" {
		c.Facts = append(c.Facts, console.F("Address paid", console.Mono(paid)))
	}
	if row.USD != asset.Unrated {
		c.Facts = append(c.Facts, console.F("Value", console.Sum(row.USD, "USD")))
	}
	c.Check(t.Originator == nil || t.Beneficiary == nil, "The transfer cannot be accepted without the name and account of both originator and beneficiary", "Originator and beneficiary are both named")
	namesAnother := t.To != nil && t.Beneficiary != nil && !sameOnChain(t.Beneficiary.Account, paid)
	c.Check(namesAnother, "The beneficiary’s account differs from the blockchain address that receives the money. The Travel Rule message (IVMS101) uses that blockchain address", "")
	from := given(t.Originator)
	lacksPlace := t.To != nil && from.Address != nil && (from.Town == "" || from.Country == "")
	town, country := complianceapi.PlaceOfOurSide(v.View, v.People, &row)
	losesAddress := lacksPlace && (town == "" || country == "")
	if lacksPlace && !losesAddress {
		c.Facts = append(c.Facts, console.F("Originator’s town in IVMS101", town+", "+country))
	}
	c.Check(losesAddress, "The Travel Rule message (IVMS101) leaves out the originator’s postal address until you add a town and a country", "")
	c.Acts = offer(v, rbac.WriteCompliance, transferActs(&t)...)
}

// transferActs name the version that the reader sees: a change since then refuses them.
func transferActs(t *complianceapi.Transfer) []console.Ask {
	save := func(status compliance.TransferStatus) console.Request {
		return console.Post(route("/compliance/travel-rule"), body{"transfer_id": t.ID, "version": t.Version, "status": status})
	}
	acts := []console.Ask{{
		Open: "Complete…", Question: "For the originator and for the beneficiary, enter both the name and the account.", Fields: particulars(t),
		Button: "Save the transfer", Request: save(t.Status), Done: "<b>Saved the transfer.</b>", Refused: "Not saved",
	}}
	if t.Status != compliance.Accepted && t.Originator != nil && t.Beneficiary != nil {
		acts = append(acts, console.Ask{
			Open: "Accept…", Question: console.Text("Accept this Travel Rule record? You confirm that %v is the originator and %v the beneficiary.", t.Originator.Name, t.Beneficiary.Name),
			Button: "Accept the transfer", Request: save(compliance.Accepted), Done: "<b>Accepted the transfer.</b>", Refused: "Not accepted",
		})
	}
	if t.Status != compliance.Rejected {
		acts = append(acts, console.Ask{
			Open: "Reject…", Question: "The transfer stays on record as rejected.", Fields: []console.Field{note("Customers do not see this note.")},
			Button: "Reject the transfer", Request: save(compliance.Rejected), Done: "<b>Rejected the transfer.</b>", Refused: "Not rejected",
		})
	}
	return acts
}

func particulars(t *complianceapi.Transfer) (fields []console.Field) {
	add := func(name, label, value string) {
		fields = append(fields, console.Field{Name: name, Label: label, Value: value, Optional: true})
	}
	addSide := func(side string, p complianceapi.Person) {
		add(side+".name", "Name of the "+side, p.Name)
		add(side+".account", "Account of the "+side, p.Account)
		add(side+".address", "Address of the "+side, given(p.Address))
		add(side+".town", "Town of the "+side, p.Town)
		add(side+".country", "Country of the "+side+", such as DE", p.Country)
		add(side+".family_name", "Family name of the "+side, p.FamilyName)
		add(side+".given_name", "Given names of the "+side, p.GivenName)
		fields = append(fields, console.Field{Name: side + ".type", Label: "The " + side + " is", Value: p.Type, Optional: true, Choices: []console.Choice{
			{Label: "Not known"}, {Value: "natural", Label: "A person"}, {Value: "legal", Label: "A company"},
		}})
	}
	addSide("originator", given(t.Originator))
	addSide("beneficiary", given(t.Beneficiary))
	add("counterparty_vasp.name", "Counterparty VASP", given(t.VASP).Name)
	add("counterparty_vasp.country", "Country of the VASP, such as DE", given(given(t.VASP).Country))
	add("txid", "Transaction on the chain", given(t.TxID))
	return fields
}

func newTransfer() console.Ask {
	var networks []string
	for _, a := range asset.All {
		networks = append(networks, a.Networks...)
	}
	slices.Sort(networks)
	return console.Ask{
		Open: "Add a transfer…", Question: "These details cannot be changed later. The transfer stays pending until you add the originator and the beneficiary and accept it.",
		Fields: []console.Field{
			{Name: "direction", Label: "Direction", Choices: choices("incoming", "outgoing")}, {Name: "asset", Label: "Asset", Choices: currencies(true)},
			{Name: "network", Label: "Network", Choices: choices(slices.Compact(networks)...)}, {Name: "amount", Label: "Amount", Hint: amountHint, CurrencyIn: "asset", Decimal: true},
			{Name: "external_id", Label: "Counterparty’s reference", Optional: true},
		},
		Button: "Add the transfer", Request: console.Post(route("/compliance/travel-rule"), nil), Done: "<b>Added the transfer.</b>", Refused: "Not added",
	}
}
