package qpaynet

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/store"
)

const balanceUpdated = "balance.updated"

// tellOtherBalances tells the balance of each wallet in an event's postings, unless a teller has done so. It does not
// look at the kind of the event, so a new way to move money needs no teller for its balances.
func (a *Area) tellOtherBalances(v *store.View, e outbox.Event, told []api.Letter) (all []api.Message) {
	if e.Count == 0 {
		return nil
	}
	for _, m := range ledger.MovementsAt(v, e.First) {
		if !hasBalanceOf(told, m.Account) && !movesAgain(v, e, m.Account) {
			all = append(all, a.tellBalance(v, e, &m)...)
		}
	}
	return all
}

func hasBalanceOf(told []api.Letter, id store.ID) bool {
	return slices.ContainsFunc(told, func(l api.Letter) bool {
		view, isWallet := l.Data.(walletView)
		return isWallet && l.Type == balanceUpdated && view.ID == id
	})
}

// movesAgain reports whether the next entry of a batch changes the wallet too. A wallet that pays many rows in
// succession is told once, after the last of them.
func movesAgain(v *store.View, e outbox.Event, id store.ID) bool {
	return e.Count > 1 && slices.ContainsFunc(ledger.MovementsAt(v, e.First+1), func(m ledger.Movement) bool { return m.Account == id })
}

// tellBalancesFirst puts the balances before what other areas tell of an event. The id of a letter follows from its
// position, so an event whose balances a release has sent first must keep that order.
func (a *Area) tellBalancesFirst(v *store.View, e outbox.Event) []api.Message {
	return a.tellOtherBalances(v, e, nil)
}

// tellBalance tells the owner of a wallet what a movement has left in it. It tells nothing of an account that is no wallet.
func (a *Area) tellBalance(v *store.View, e outbox.Event, m *ledger.Movement) []api.Message {
	account, _ := ledger.Get(v, m.Account)
	w, isWallet := wallet.Owned(v, account.Owner, m.Account)
	if !isWallet {
		return nil
	}
	return []api.Message{{User: w.Owner, Type: balanceUpdated, Data: viewOf(w, balanceAfter(v, e, m), a.Personal.In(v).Text)}}
}

// balanceAfter is what a movement has left in its wallet. For a row of a batch, only the present balance is known.
func balanceAfter(v *store.View, e outbox.Event, m *ledger.Movement) ledger.Amount {
	side := "toBalance"
	if m.Net < 0 {
		side = "fromBalance"
	}
	if left, known := e.Number(side); known {
		return ledger.Amount(left)
	}
	return wallet.Balance(v, m.Account)
}
