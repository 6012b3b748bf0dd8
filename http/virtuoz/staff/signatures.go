package staff

import (
	"slices"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/store"
)

func signatureQueue() console.Queue {
	return console.QueueOf[custody.Withdrawal]{
		Kind: "Withdrawals", Roles: rolesOf(rbac.SignWithdrawal), Head: withdrawalHead,
		Index: &console.Dated[custody.Withdrawal]{
			Scan: func(v *console.Visit, after store.Cursor) withdrawalRows {
				return custody.Withdrawals(v.View, custody.Filter{Status: custody.AwaitingSignatures}, after)
			},
			At: func(w custody.Withdrawal) store.Time { return w.CreatedAt },
			Get: func(v *console.Visit, id store.ID) (custody.Withdrawal, bool) {
				return custody.GetWithdrawal(v.View, id)
			},
		},
		Value: func(_ *console.Visit, w custody.Withdrawal) console.Value {
			return console.ValueOf(w.Terms.Amount, w.Terms.Asset)
		},
		Matter: func(v *console.Visit, w custody.Withdrawal) console.Matter {
			return console.Matter{ID: w.ID, Since: w.CreatedAt, Own: v.Is(w.User), Others: othersSign(v, &w) || screening.Holds(v.View, w.ID)}
		},
		Fill: func(v *console.Visit, w custody.Withdrawal, c *console.Card) {
			fillWithdrawal(v, w, c)
			c.Note += " " + console.Link(path("withdrawals", w.ID), "Open the withdrawal")
		},
	}
}

// othersSign reports whether the reader has ordered a withdrawal, or has signed it already.
func othersSign(v *console.Visit, w *custody.Withdrawal) bool {
	return w.AskedBy != "" && v.Is(w.AskedBy) || awaitsOthers(v, w.Approvals)
}

// checkWithdrawal notes what stands in the way of an open withdrawal.
func checkWithdrawal(v *console.Visit, w *custody.Withdrawal, c *console.Card) {
	c.Check(w.Claim != "", "It was seen on the chain after its rollback", "")
	if w.Status == custody.Confirmed || w.Status == custody.RolledBack {
		return
	}
	t, _ := funds.Get(v.View, w.Transaction)
	silent, _ := custody.Silent(v.View, v.Now())
	c.Check(w.Misdirected(v.View), "Nothing may be sent to its address", "")
	c.Check(flagged(&t), "Its transaction is flagged", "")
	owed := t.Debt(v.View)
	c.Check(owed > 0, console.Text("The customer owes %v", console.Sum(owed, t.Currency)), "")
	if w.AskedBy != "" {
		checkUnclaimed(v, w, &t, c)
	} else {
		c.Check(!kyc.Approved(v.View, identity.VirtuOZ, w.User, v.Now()), "The customer’s identity is no longer approved", "The customer’s identity is approved")
	}
	if w.Transfer != "" {
		c.Check(w.TravelOpen, "Its Travel Rule transfer is not accepted", "Its Travel Rule transfer is accepted")
	}
	c.Check(slices.Contains(silent, w.Terms.Network), console.Text("The scanner is silent on %v", w.Terms.Network), "")
	checkCustomer(v, w.User, c)
}

// signActs send the digest of the very row that the question is written from.
func signActs(v *console.Visit, w *custody.Withdrawal) []console.Ask {
	if !w.Signable(v.View, v.Now()) || othersSign(v, w) {
		return nil
	}
	sum := console.Sum(w.Terms.Amount, w.Terms.Asset)
	return offer(v, rbac.SignWithdrawal, console.Ask{
		Open: "Sign…", Button: "Sign " + sum, Counts: true, Refused: "Not signed",
		Question: console.Text("%v go to %v on %v. After the last signature they may leave at any moment, and for good.", sum, console.Mono(w.Terms.To), w.Terms.Network),
		Request:  console.Post(route("/platform/crypto/withdrawals/%v/sign", w.ID), body{"digest": w.Digest()}),
		Done:     console.Text("<b>Signed %v.</b> The signer can fetch it now.", console.Link(path("withdrawals", w.ID), sum)),
	})
}

// rollbackActs promise no free money: the last signature may come while the question is open.
func rollbackActs(v *console.Visit, w *custody.Withdrawal) []console.Ask {
	if w.Status.State() != custody.Requested && w.Status != custody.Signed {
		return nil
	}
	return offer(v, rbac.RollBackWithdrawal, console.Ask{
		Open: "Roll back…", Button: "Roll back " + console.Sum(w.Terms.Amount, w.Terms.Asset), Refused: "Not rolled back",
		Question: "Before the last signature the money is free at once. After it, or after a restored backup, it stays held until the signer says that nothing was sent.",
		Fields:   []console.Field{{Name: "reason", Label: "Reason", Hint: "The customer reads it."}},
		Request:  console.Post(route("/platform/crypto/withdrawals/%v/rollback", w.ID), nil),
		Done:     "<b>Asked for the rollback.</b>", Then: path("withdrawals", w.ID),
	})
}
