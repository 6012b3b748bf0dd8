package bank

import (
	"maps"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// Card returns the effects to which a waiting wish is bound. The test fails if it shows none.
func (b *Bank) Card(wish store.ID) (card fsm.Effects) {
	b.Helper()
	b.Read(func(v *store.View) { card, _ = approval.EffectsOf(v, wish) })
	if len(card.Postings)+len(card.Changes) == 0 {
		b.Errorf("the card of %s is empty: let a row that its command writes be fsm.Shown, or note an effect", wish)
	}
	return card
}

// ApproveCard approves a wish as somebody, and returns the refusal. The test fails unless all balances have then moved by
// exactly the postings of a card, and its payments have their status. After a refusal none of them may have changed.
func (b *Bank) ApproveCard(who fsm.Actor, wish store.ID, card fsm.Effects) error {
	b.Helper()
	want, statuses := b.balances(), b.statuses(card)
	command := approval.ApproveWish
	if who.Tenant == "" {
		command = approval.ApproveDanger
	}
	b.As(who)
	err := Submit(b, command, approval.Decide{ID: wish})
	if err == nil {
		applyCard(card, want, statuses)
	}
	b.Equal(b.balances(), want)
	b.Equal(b.statuses(card), statuses)
	return err
}

func applyCard(card fsm.Effects, balances map[store.ID]int64, statuses map[string]string) {
	for _, m := range card.Postings {
		balances[m.Debit] -= m.Amount
		balances[m.Credit] += m.Amount
	}
	maps.DeleteFunc(balances, func(_ store.ID, balance int64) bool { return balance == 0 })
	for _, o := range card.Changes {
		for _, f := range o.Fields {
			if f.Name == "status" && statuses[o.ID] != "" {
				statuses[o.ID] = f.Value
			}
		}
	}
}

func (b *Bank) balances() map[store.ID]int64 {
	all := map[store.ID]int64{}
	b.Read(func(v *store.View) {
		for _, a := range ledger.AllAccounts(v) {
			if a.Balance() != 0 {
				all[a.ID] = int64(a.Balance())
			}
		}
	})
	return all
}

func (b *Bank) statuses(card fsm.Effects) map[string]string {
	all := map[string]string{}
	b.Read(func(v *store.View) {
		for _, o := range card.Changes {
			p, _ := payment.Get(v, o.Tenant, store.ID(o.ID))
			all[o.ID] = string(p.Status)
		}
	})
	return all
}
