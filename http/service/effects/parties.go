package effects

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/bank/bankexport"
	"coffer/store"
)

// maxParties is how many Parties names on each side.
const maxParties = 3

// Parties ends a sentence about some effects, as in " from Bob to Ann". It names the customers whose wallets they
// move, or else the payee of a payout that they approve or settle. A new payout always names its payee. It is empty if there is neither.
func (r *Reader) Parties(e *fsm.Effects) string {
	var payers, payees []string
	for _, m := range e.Postings {
		payers = r.withOwner(payers, e, m.Debit)
		payees = r.withOwner(payees, e, m.Credit)
	}
	payout, _ := e.First(fsm.PayoutKind)
	status := payment.Status(payout.Field("status").Value)
	leaves := payout.Field("status").Changes && (status == payment.Approved || status == payment.Settled)
	namesPayee := len(payers)+len(payees) == 0 || payout.ID == fsm.NewObjectID
	if namesPayee && leaves && isOnlyPayout(e, &payout) {
		p, _ := payment.PayeeIn(payout.Field("payee").Value) // The state machine has written it.
		payees = []string{bankexport.PayeeOf(r.View, r.People, &p).Owner}
	}
	return side(" from ", payers) + side(" to ", payees)
}

func isOnlyPayout(e *fsm.Effects, payout *fsm.Object) bool {
	return !slices.ContainsFunc(e.Changes, func(o fsm.Object) bool { return o.Kind == fsm.PayoutKind && o.ID != payout.ID })
}

func (r *Reader) withOwner(names []string, e *fsm.Effects, account store.ID) []string {
	a, _ := ledger.Get(r.View, account)
	if account == fsm.NewObjectID { // The payment that opens a wallet knows its owner.
		opening, _ := e.First(fsm.PaymentKind)
		a.Tenant = opening.Tenant
		a.Owner = store.ID(opening.Field("customer").Value)
	}
	if a.Owner == "" || ledger.IsOwn(account) || len(names) > maxParties {
		return names
	}
	name := r.Name(a.Tenant, a.Owner)
	if slices.Contains(names, name) {
		return names
	}
	return append(names, name)
}

func side(preposition string, names []string) string {
	switch {
	case len(names) == 0 || names[0] == "":
		return ""
	case len(names) > maxParties:
		return preposition + strings.Join(names[:maxParties], ", ") + " and others"
	}
	return preposition + strings.Join(names, ", ")
}
