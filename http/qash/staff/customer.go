package staff

import (
	"net/http"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/http/api/personal"
	"coffer/http/console"
	"coffer/http/qash/wire"
)

// Support is what Qash adds to the pages about the users of its partners.
var Support = console.Support{Customer: describeCustomer}

func describeCustomer(v *console.Visit, u *identity.User, page *console.Content) {
	profile := personal.Value[wire.Profile](v.People, u.Profile)
	page.Aside = append(page.Aside, console.F("Kind", console.Words(profile.UserType)), console.F("Country", profile.CountryCode),
		console.F("Limits", console.Text("None in Coffer: %v is responsible for its users’ limits", console.Link(console.Path("partners", u.Tenant), "the partner"))))
	if !v.Holds(identity.QashOperator) || u.DeletedAt != 0 {
		return
	}
	for _, status := range nextStatuses[u.Status] {
		ask := statusAsks[status]
		ask.Fields = []console.Field{{Name: "reason", Label: "Reason", Hint: "The reason is kept for auditors."}}
		ask.Request = asOperator(http.MethodPut, "/users/"+string(u.ID)+"/status", map[string]any{"status": status})
		page.Acts = append(page.Acts, ask)
	}
	if k := kyc.Of(v.View, u.Tenant, u.ID); k.Status == kyc.Verified {
		page.Acts = append(page.Acts, console.Ask{
			Open: "Withdraw verification…", Question: "The customer’s status returns to pending. The customer cannot move money until a new identity check is approved. The partner is notified.",
			Fields:  []console.Field{{Name: "reason", Label: "Reason", Hint: "Only operators will read this."}},
			Request: asOperator(http.MethodPost, "/kyc/"+string(k.ID), map[string]any{"decision": "withdraw"}),
			Button:  "Withdraw the verification", Done: "<b>Withdrew the verification.</b>", Refused: "Not withdrawn",
		})
	}
}

// nextStatuses are those that an operator can give to a user in a status.
var nextStatuses = map[identity.Status][]identity.Status{
	identity.UserPending:   {identity.UserBanned},
	identity.UserActive:    {identity.UserSuspended, identity.UserBanned},
	identity.UserSuspended: {identity.UserActive, identity.UserBanned},
}

var statusAsks = map[identity.Status]console.Ask{
	identity.UserActive: {
		Open: "Restore…", Question: "The customer can move money again. The partner is notified by webhook.",
		Button: "Restore the account", Done: "<b>Restored the account.</b>", Refused: "Not restored",
	},
	identity.UserSuspended: {
		Open: "Suspend…", Question: "No money goes in or out until the account is restored. The partner is notified by webhook.",
		Button: "Suspend the account", Done: "<b>Suspended the account.</b>", Refused: "Not suspended",
	},
	identity.UserBanned: {
		Open: "Ban…", Question: "No money goes in or out of this account ever again. Nobody can undo a ban.", Grave: true,
		Button: "Ban permanently", Done: "<b>Banned the customer.</b>", Refused: "Not banned",
	},
}
