package staff

import (
	"cmp"
	"iter"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console"
	kycapi "coffer/http/virtuoz/kyc"
	"coffer/store"
)

func kycPages() []console.Page {
	roles := rolesOf(rbac.ReadKYC)
	look := func(v *console.Visit) console.Request { return get(route("/admin/kyc/%v", param(v, "id"))) }
	return []console.Page{
		{Path: "/kyc", Title: "Identity checks", Menu: console.People, Roles: roles, Show: showCases},
		{Path: "/kyc/{id}", Title: "Identity check", Under: "/kyc", Roles: roles, Serve: fromAPI(look, showCase)},
		{Path: "/kyc/{id}/{file}", Under: "/kyc", Roles: roles, Serve: download("/admin/kyc/%v/files/%v")},
	}
}

// kycQueue shows no more of a case than the API's queue, at which no look is recorded.
func kycQueue() console.Queue {
	return console.QueueOf[kyc.Case]{
		Kind: "Identity checks", Roles: rolesOf(rbac.DecideKYC),
		Index: &console.Dated[kyc.Case]{
			Scan: func(v *console.Visit, after store.Cursor) iter.Seq2[store.Cursor, kyc.Case] {
				return kyc.Applications(v.View, identity.VirtuOZ, kyc.Pending, after)
			},
			OldestFirst: true,
			At:          func(k kyc.Case) store.Time { return k.SubmittedAt },
			Get: func(v *console.Visit, id store.ID) (kyc.Case, bool) {
				return kyc.Of(v.View, identity.VirtuOZ, id), true
			},
		},
		Matter: func(v *console.Visit, k kyc.Case) console.Matter {
			return console.Matter{ID: k.User, Since: k.SubmittedAt, Own: v.Is(k.User)}
		},
		Head: func(v *console.Visit, k kyc.Case) console.Card {
			return console.Card{Title: console.Text("Identity check of %v", v.People.Text(k.FullName)), Asked: console.Text("Submitted %v.", v.When(k.SubmittedAt))}
		},
		Fill: func(v *console.Visit, k kyc.Case, c *console.Card) {
			c.Facts = console.Facts{console.F("Customer", person(v, k.User)), console.F("Country", kycapi.ShowEntry(v.View, v.People, k).Country)}
			c.Note = console.Text("%v. Coffer records who opens it.", console.Link(path("kyc", k.User), "Open the case"))
		},
	}
}

func showCases(v *console.Visit) (console.Content, error) {
	var states []console.Choice
	for _, s := range []kyc.Status{kyc.Pending, kyc.InfoRequested, kyc.Verified, kyc.Rejected, kyc.Lapsed} {
		states = append(states, console.Choice{Value: string(s), Label: console.Words(s.Word())})
	}
	status := v.Choose("status", "Status", states...)
	cases, more := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, kyc.Case] {
		return kyc.Applications(v.View, identity.VirtuOZ, kyc.Status(status.Value), after)
	})
	table := console.Table{Empty: "No case has this status.", Columns: []console.Column{
		console.Main("Name"), console.Free("E-mail"), console.Free("Country"), console.State("Submitted"),
	}}
	for _, k := range cases {
		e := kycapi.ShowEntry(v.View, v.People, k)
		table.Add(console.Link(path("kyc", k.User), cmp.Or(e.FullName, string(k.User))), given(e.Email), e.Country, v.Time(k.SubmittedAt))
	}
	return console.Content{
		Headline: counted(v, len(cases), more, "identity check", "identity checks"), Lead: "The oldest first. Coffer records who opens a case or a file.",
		Blocks: []console.Block{v.Filter(status), table, newer(more)},
	}, nil
}

func showCase(v *console.Visit, k kycapi.Case) console.Content {
	files := console.Table{Columns: []console.Column{console.Main("File"), console.State("Shows")}, Empty: "No files are stored for this case."}
	for _, f := range k.Files {
		files.Add(console.Link(path("kyc", k.User, f.ID), cmp.Or(f.Name, string(f.ID))), console.Words(f.Kind))
	}
	steps := console.Table{Columns: []console.Column{console.Main("Status"), console.Free("By"), console.Free("Note"), console.State("When")}}
	for _, s := range k.History {
		steps.Add(console.Words(s.Status), person(v, store.ID(given(s.By))), given(s.Note), v.Time(s.At.Store()))
	}
	d := k.Document
	return console.Content{
		Headline: "Identity check of " + k.FullName, Lead: console.Text("%v. Coffer records that you opened this case, and each file that you open.", state(k.Status)),
		Acts: offer(v, rbac.DecideKYC, caseActs(&k)...),
		Blocks: []console.Block{console.Facts{
			console.F("Date of birth", k.BirthDate), console.F("Country", k.Country), console.F("Address", k.Address),
			console.F("Document", console.Text("%v %v of %v, valid until %v", console.Words(d.Type), d.Number, d.Country, d.ExpiresOn)),
		}, console.Titled("Files", files), console.Titled("Steps", steps)},
		Aside: append(console.Facts{console.F("Customer", person(v, k.User)), console.F("E-mail", given(k.Email))}, trace(v, "user", k.User)...),
	}
}

func caseActs(k *kycapi.Case) []console.Ask {
	decide := func(decision string) console.Request {
		return console.Post(route("/admin/kyc/%v/decision", k.User), body{"decision": decision})
	}
	why := []console.Field{note("The customer will see this note.")}
	acts := []console.Ask{{
		Open: "Reject…", Question: "The customer will not be able to withdraw money, but can submit documents again.", Fields: why,
		Button: "Reject the identity", Request: decide("reject"), Done: "<b>Rejected the identity.</b>", Refused: "Not rejected", Then: path("kyc"),
	}, {
		Open: "Ask for more…", Question: "The case leaves the queue until the customer submits documents again.", Fields: why,
		Button: "Ask the customer", Request: decide("request_info"), Done: "<b>Asked the customer for more.</b>", Refused: "Not asked", Then: path("kyc"),
	}, {
		Open: "Approve…", Question: console.Text("%v gets the higher limits at once, and can ask for payouts.", k.FullName),
		Fields: []console.Field{day("expires_at", "Ends on", "If you leave this empty, the approval ends in 2 years.")},
		Button: "Approve the identity", Request: decide("approve"), Done: "<b>Approved the identity.</b>", Refused: "Not approved", Then: path("kyc"),
	}}
	switch k.Status {
	case kyc.Pending.Word():
		return acts
	case kyc.Verified.Word():
		return acts[:1]
	}
	return nil
}
