package staff

import (
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/outbox"
	"coffer/fsm/wallet"
	"coffer/http/console"
)

// trailReason asks why something is done to a customer.
var trailReason = []console.Field{{Name: "reason", Label: "Reason", Hint: "At least 5 characters. The customer can read it."}}

// staffReason asks why something is done to a member of staff.
var staffReason = []console.Field{{Name: "reason", Label: "Reason", Hint: "At least 5 characters. It goes into the audit log."}}

func customerActs(v *console.Visit, u *identity.User) []console.Ask {
	if !v.Holds(identity.MoneyAdmin) || u.DeletedAt != 0 || string(u.ID) == v.Actor().ID || v.Concerned(u.ID) {
		return nil
	}
	path, name := "/api/qpaynet/admin/users/"+string(u.ID), v.Name(u.Tenant, u.ID)
	reason, who := trailReason, "The customer"
	if v.IsStaff(u) {
		reason, who = staffReason, name
	}
	if u.SuspendedAt != 0 {
		return []console.Ask{{
			Open: "Restore…", Question: console.Text("%v can sign in and move money again. Frozen wallets stay frozen.", name),
			Fields: reason, Button: "Restore the account", Request: console.Post(path+"/restore", nil),
			Done: console.Text("<b>Restored the account.</b> %v can sign in again.", who), Refused: "Not restored",
		}}
	}
	acts := []console.Ask{{
		Open: "Suspend…", Question: console.Text("All sessions of %v end immediately. Until the account is restored, nobody can sign in to it and no money can go in or out.", name),
		Fields: reason, Button: "Suspend the account", Request: console.Post(path+"/suspend", nil),
		Done: "<b>Suspended the account.</b> Its sessions have ended.", Refused: "Not suspended",
	}}
	if kyc.StatusOf(v.View, u.Tenant, u.ID) != kyc.Verified {
		return acts
	}
	return append(acts, console.Ask{
		Open: "Withdraw verification…", Question: console.Text("The limits for unverified customers apply to %v immediately. The customer can request verification again.", name),
		Fields: trailReason, Button: "Withdraw the verification", Request: decision("kyc", u.ID, "reject", nil),
		Done: "<b>Withdrew the verification.</b>", Refused: "Not withdrawn",
	})
}

func walletActs(v *console.Visit, w *wallet.Wallet) []console.Ask {
	if !v.Holds(identity.MoneyAdmin) || w.Status == wallet.Closed {
		return nil
	}
	path := "/api/qpaynet/admin/wallets/" + string(w.ID)
	holds := console.Text("“%v” holds %v.", v.WalletLabel(w), console.Sum(wallet.Balance(v.View, w.ID), w.Currency))
	if w.Status == wallet.Frozen {
		return []console.Ask{{
			Open: "Unfreeze…", Question: holds + " Money can go in and out of it again, unless its owner is suspended.",
			Fields: trailReason, Button: "Unfreeze the wallet", Request: console.Post(path+"/unfreeze", nil),
			Done: "<b>The wallet is no longer frozen.</b>", Refused: "Not unfrozen",
		}}
	}
	return []console.Ask{{
		Open: "Freeze…", Question: holds + " No money goes in or out of it until it is unfrozen.",
		Fields: trailReason, Button: "Freeze the wallet", Request: console.Post(path+"/freeze", nil),
		Done: "<b>The wallet is frozen.</b>", Refused: "Not frozen",
	}}
}

func deliveryActs(v *console.Visit, d *outbox.Delivery) []console.Ask {
	if !v.Holds(identity.MoneyAdmin) {
		return nil
	}
	return []console.Ask{{
		Open: "Send again…", Question: "The webhook is sent now, with the same body and event id. If that fails, the retry schedule starts again.",
		Button: "Send the webhook again", Request: decision("webhook-deliveries", d.ID, "retry", nil),
		Done: "<b>The webhook is being sent again.</b>", Refused: "Not sent again",
	}}
}
