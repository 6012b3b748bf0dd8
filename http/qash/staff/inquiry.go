package staff

import (
	"iter"
	"net/http"
	"net/url"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/console"
	"coffer/http/qash/inquiry"
	"coffer/store"
)

// DocumentPage hands out a document of an inquiry, which the API puts on the record.
func DocumentPage() console.Page {
	return console.Page{Path: "/inquiries/{id}/{document}", Roles: deciders, Serve: func(v *console.Visit) (api.Responder, error) {
		return v.Forward(asOperator(http.MethodGet, "/kyc/"+url.PathEscape(v.Param("id"))+"/documents/"+url.PathEscape(v.Param("document")), nil)), nil
	}}
}

// inquiryQueue is the users who have handed in their documents.
func inquiryQueue() console.Queue {
	return console.QueueOf[kyc.Case]{
		Kind: "Identity checks", Roles: deciders, Fill: fillInquiry,
		Rows: func(v *console.Visit) iter.Seq2[store.Cursor, kyc.Case] {
			return kyc.OnPlatform(v.View, identity.Qash, kyc.Pending, nil)
		},
		Matter: func(_ *console.Visit, k kyc.Case) console.Matter {
			return console.Matter{ID: k.ID, Since: k.UpdatedAt(), Audited: &desk}
		},
		Head: func(v *console.Visit, k kyc.Case) console.Card {
			return console.Card{
				Title: console.Text("Identity of a user of %v", nameOfPartner(v, k.Tenant)),
				Asked: console.Text("The documents were submitted %v. One approval is enough.", v.When(k.UpdatedAt())),
			}
		},
	}
}

func fillInquiry(v *console.Visit, k kyc.Case, c *console.Card) {
	who := personal.Value[inquiry.Applicant](v.People, k.Details)
	name := who.FirstName + " " + who.LastName
	c.Facts = console.Facts{
		console.F("Name", console.Link(console.Path("customers", k.User), name)), console.F("Date of birth", who.BirthDate), console.F("E-mail", who.Email),
		console.F("Phone", who.Phone), console.F("Document", v.People.Text(k.NumberKind)+" "+v.People.Text(k.Number)),
	}
	for _, d := range k.Documents {
		c.Facts = append(c.Facts, console.F(console.Words(d.Type), console.Link(console.Path("inquiries", k.ID, d.File), "Download the "+d.Type)))
	}
	reason := []console.Field{{Name: "reason", Label: "Reason", Hint: "Only operators will read this."}}
	decide := func(decision string) console.Request {
		return asOperator(http.MethodPost, "/kyc/"+string(k.ID), map[string]any{"decision": decision})
	}
	c.Acts = []console.Ask{{
		Open: "Approve…", Question: console.Text("Verify <b>%v</b>? If the user’s account is pending, it becomes active. The partner is notified.", name),
		Fields: []console.Field{reason[0], console.DocumentEnd},
		Button: "Verify user", Request: decide("approve"), Refused: "Not verified",
		Done: console.Text("<b>Verified</b> %v.", console.Link(console.Path("customers", k.User), "the user")),
	}, {
		Open: "Reject…", Question: "The partner is notified, and can start a new identity check for this user.", Fields: reason,
		Button: "Reject inquiry", Request: decide("fail"), Done: "<b>Rejected the inquiry.</b>", Refused: "Not rejected",
	}}
	c.Note = "The audit log records that you viewed this identity check, and each download."
}
