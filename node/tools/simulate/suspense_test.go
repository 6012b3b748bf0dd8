package simulate

import (
	"errors"
	"fmt"
	"maps"
	"strings"
)

// VirtuOZ books a credit that names no active customer to suspense, and flags it for staff.

type virtuOZTransaction struct {
	ID           string `json:"tx_id"`
	Type, Status string
	Amount       string
	User         string `json:"user_id"`
	External     string `json:"external_reference"`
	Reference    struct{ ID string }
	Postings     []struct{ Account, Amount, Side string }
}

// on returns what a transaction has posted to one side of a kind of account.
func (t virtuOZTransaction) on(kind, side string) (sum int64) {
	for _, p := range t.Postings {
		if strings.Contains(p.Account, kind) && p.Side == side {
			sum += minorUnitsOf(p.Amount)
		}
	}
	return sum
}

func (v *virtuOZAPI) useSuspense(step) { v.set("VIRTUOZ_SUSPENSE", "1") }

func (v *virtuOZAPI) flagged() []virtuOZTransaction {
	return listAtVirtuOZ[virtuOZTransaction](v, "/admin/transactions?status=flagged")
}

// enter has the first administrator make a manual entry. It is zero if that is refused.
func (v *virtuOZAPI) enter(kind, customer string, amount int64, more object) (entered virtuOZTransaction) {
	in := object{"type": kind, "user_id": v.customers[customer].id, "amount": decimalOf(amount), "currency": v.currency(), "description": "By hand"}
	maps.Copy(in, more)
	v.admin(0).post("/admin/transactions", in, &entered, customerCannotPay...)
	return entered
}

// bookByHand returns the id of a manual entry if the second administrator has approved it.
func (v *virtuOZAPI) bookByHand(kind, customer string, amount int64, more object) (id string) {
	entered := v.enter(kind, customer, amount, more)
	if entered.ID == "" {
		return ""
	}
	if v.resolve(entered.ID, "approved", 1).Status == "posted" {
		return entered.ID
	}
	v.resolve(entered.ID, "declined", 1)
	return ""
}

func (v *virtuOZAPI) work() {
	for _, t := range v.flagged() {
		switch {
		case t.Status == "reversed":
			v.resolve(t.ID, "cleared", 0)
		case t.Status == "declined": // The first administrator has flagged it, and an officer has rejected it meanwhile.
			v.resolve(t.ID, "cleared", 1)
		case t.Type == "bank_deposit":
			m := v.movementOf(line{BankReference: t.External, Amount: minorUnitsOf(t.Amount)})
			v.creditFromSuspense(t, v.purposes[m.Number].customer)
		case t.on("suspense", "credit") > 0:
			v.creditFromSuspense(t, v.nameOf(t.User))
		case t.User == "":
			v.takeBackAssignment(t)
		case v.resolve(t.ID, "cleared", 0).ID != "": // The customer lacked the money, and the debt is written off.
			v.move("", v.nameOf(t.User), t.on("receivable", "debit"))
		}
	}
}

func (v *virtuOZAPI) nameOf(user string) string {
	for name, p := range v.customers {
		if p.id == user {
			return name
		}
	}
	return ""
}

// creditFromSuspense gives the money of a customer who has left to the heir.
func (v *virtuOZAPI) creditFromSuspense(t virtuOZTransaction, owner string) {
	a := assignment{owner: owner, to: owner}
	if v.gone[owner] {
		a.to = heir
	}
	amount := minorUnitsOf(t.Amount)
	a.id = v.bookByHand("manual_credit", a.to, amount, object{"source_tx_id": t.ID, "external_reference": fmt.Sprint(v.reference("suspense"), t.ID)})
	if a.id != "" {
		v.assigned[t.ID] = a
		v.move(a.owner, a.to, amount)
	}
}

// takeBackAssignment reverses the manual credit of money that the bank has recalled since.
func (v *virtuOZAPI) takeBackAssignment(recall virtuOZTransaction) {
	a := v.assigned[recall.Reference.ID]
	amount := minorUnitsOf(recall.Amount)
	if v.suspended[a.to] {
		return
	}
	v.admin(0).post("/admin/transactions/"+a.id+"/flag", object{"reason": "mismatch", "note": "The bank has recalled it"}, nil, "invalid_state")
	before := v.available(a.to)
	if v.resolve(a.id, "reversed", 1).Status != "reversed" && v.resolve(a.id, "reversed", 0).Status != "reversed" {
		return
	}
	v.resolve(recall.ID, "cleared", 0)
	v.move(a.to, a.owner, amount)
	v.move("", a.to, max(0, amount-before)) // What the customer lacked is written off.
}

func (v *virtuOZAPI) undone() (err error) {
	for _, t := range v.flagged() {
		err = errors.Join(err, fmt.Errorf("the transaction %+v is flagged", t))
	}
	return err
}
