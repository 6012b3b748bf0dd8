package staff

import (
	"iter"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/http/console"
	"coffer/store"
)

// submissionQueue is the customers who want to be verified.
func submissionQueue() console.Queue {
	return console.QueueOf[kyc.Case]{
		Kind: "Identity checks", Roles: payAdmins, Fill: fillSubmission,
		Index: &console.Dated[kyc.Case]{
			Scan: func(v *console.Visit, after store.Cursor) iter.Seq2[store.Cursor, kyc.Case] {
				return kyc.SubmissionsIn(v.View, identity.AEVION, kyc.Pending, after)
			},
			At:  func(k kyc.Case) store.Time { return k.CreatedAt }, // Each submission begins a case.
			Get: func(v *console.Visit, id store.ID) (kyc.Case, bool) { return kyc.Get(v.View, identity.AEVION, id) },
		},
		Matter: func(v *console.Visit, k kyc.Case) console.Matter {
			return console.Matter{ID: k.ID, Since: k.SubmittedAt, Own: v.Is(k.User)}
		},
		Head: func(v *console.Visit, k kyc.Case) console.Card {
			return console.Card{
				Title: console.Text("Identity of %v", v.Name(k.Tenant, k.User)),
				Asked: console.Text("The customer requested verification %v. One approval is enough.", v.When(k.SubmittedAt)),
			}
		},
	}
}

func fillSubmission(v *console.Visit, k kyc.Case, c *console.Card) {
	u, _ := identity.Get(v.View, k.Tenant, k.User)
	name, number := v.People.Text(k.FullName), v.People.Text(k.Number)
	c.Facts = console.Facts{
		console.F("Full name", name), console.F("IIN", number), console.F("Address", v.People.Text(k.Address)),
		console.F("Customer", console.Text("%v, since %v", v.Person(k.Tenant, k.User), v.Day(u.CreatedAt))),
	}
	c.Check(!strings.EqualFold(name, v.People.Text(u.Name)), "The submitted name differs from the account’s name", "The submitted name matches the account’s name")
	c.Check(!identity.Proved(v.View, u), "The e-mail address is not verified", "")
	seen := map[string]any{"submittedAt": k.SubmittedAt.String()} // a later submission is not decided on
	c.Acts = []console.Ask{{
		Open: "Approve…", Question: console.Text("Verify <b>%v</b> with the IIN %v? The monthly limit for unverified customers is lifted immediately.", name, number),
		Fields: []console.Field{console.DocumentEnd}, Button: "Verify customer", Request: decision("kyc", k.User, "verify", seen), Refused: "Not verified",
		Done: console.Text("<b>Verified</b> %v.", v.Person(k.Tenant, k.User)),
	}, rejection("submission", "The customer will read this, and may submit again.", decision("kyc", k.User, "reject", seen))}
	c.Note = "The monthly limit for unverified customers applies until you approve."
}
