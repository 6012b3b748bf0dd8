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
	c.Check(w.Claim != "", "The withdrawal was paid on the blockchain after its rollback had released the money, so the amount was booked as a debt to be collected", "")
	if w.Status == custody.Confirmed || w.Status == custody.RolledBack {
		return
	}
	t, _ := funds.Get(v.View, w.Transaction)
	silent, _ := custody.Silent(v.View, v.Now())
	c.Check(w.Misdirected(v.View), "The destination address is no longer allowed, so this withdrawal cannot be signed. Roll it back", "")
	c.Check(flagged(&t), "The withdrawal’s transaction is flagged for review in VirtuOZ, so the withdrawal cannot be signed yet. Open the transaction to see the reason, and have the flag resolved", "")
	owed := t.Debt(v.View)
	c.Check(owed > 0, console.Text("The customer owes the company %v", console.Sum(owed, t.Currency)), "")
	if w.AskedBy != "" {
		checkUnclaimed(v, w, &t, c)
	} else {
		c.Check(!kyc.Approved(v.View, identity.VirtuOZ, w.User, v.Now()), "The customer’s identity is no longer approved", "The customer’s identity is approved")
	}
	if w.Transfer != "" {
		c.Check(w.TravelOpen, "The withdrawal’s Travel Rule record (who pays whom) has not been accepted", "The withdrawal’s Travel Rule record (who pays whom) is accepted")
	}
	c.Check(slices.Contains(silent, w.Terms.Network), console.Text("The blockchain scanner is not reporting on %v", w.Terms.Network), "")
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
		Question: console.Text("%v will be sent to %v on %v. After the last signature, the withdrawal can be sent at any moment and cannot be reversed.", sum, console.Mono(w.Terms.To), w.Terms.Network),
		Request:  console.Post(route("/platform/crypto/withdrawals/%v/sign", w.ID), body{"digest": w.Digest()}),
		Done:     console.Text("<b>Signed %v.</b> The signing service can now fetch the withdrawal.", console.Link(path("withdrawals", w.ID), sum)),
	})
}

// rollbackActs promise no free money: the last signature may come while the question is open.
func rollbackActs(v *console.Visit, w *custody.Withdrawal) []console.Ask {
	if w.Status.State() != custody.Requested && w.Status != custody.Signed {
		return nil
	}
	return offer(v, rbac.RollBackWithdrawal, console.Ask{
		Open: "Roll back…", Button: "Roll back " + console.Sum(w.Terms.Amount, w.Terms.Asset), Refused: "Not rolled back",
		Question: "If signatures are still missing, the money is released immediately. If the withdrawal is fully signed, or a backup was restored, the money stays held until the signing service confirms that nothing was sent.",
		Fields:   []console.Field{{Name: "reason", Label: "Reason", Hint: "The customer will see this reason."}},
		Request:  console.Post(route("/platform/crypto/withdrawals/%v/rollback", w.ID), nil),
		Done:     "<b>Requested the rollback.</b>", Then: path("withdrawals", w.ID),
	})
}
