package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

// stake is one figure of a subject that falls when its money leaves, or comes closer to leaving.
// The Ref of a party has the name of an account in place of an id.
type stake struct {
	of   screening.Ref
	what string
}

// stakes has those of all customers, partners and parties. A payout counts minus one for each step on its way out.
type stakes struct {
	figures map[stake]ledger.Amount
	payouts []screening.Ref
}

func stakesOf(b *bank.Bank) stakes {
	s := stakes{figures: map[stake]ledger.Amount{}}
	b.Read(func(v *store.View) {
		for l := range book.All(v) {
			s.addAccounts(v, l.Name)
		}
		for _, platform := range []string{identity.AEVION, identity.Qash, identity.VaultsPay, identity.VirtuOZ} {
			s.addWallets(v, platform)
			for _, partner := range identity.Partners(v, platform, nil) {
				s.addWallets(v, string(partner.ID))
			}
			s.addBankPayouts(v, platform)
		}
		for _, name := range payment.BoundLedgers(v) {
			s.addBankPayouts(v, name)
		}
		for _, t := range funds.Waiting(v, funds.PendingQueue, nil) {
			if t.Undecided() {
				s.payouts = append(s.payouts, t.Ref())
			}
		}
		s.addChainPayouts(v)
	})
	return s
}

// add counts an amount for its owner, and for the owner's partner.
func (s *stakes) add(v *store.View, tenant string, owner store.ID, what string, amount ledger.Amount) {
	if owner != "" {
		s.figures[stake{screening.Ref{ID: owner, Kind: screening.Customer, Tenant: identity.TenantOf(v, owner), Owner: owner}, what}] += amount
	}
	if identity.PlatformOf(v, tenant) != tenant && !payment.IsBound(v, tenant) {
		s.figures[stake{bank.PartnerRef(store.ID(tenant)), what}] += amount
	}
}

// addAccounts adds the money that no wallet has: of parties, of partners, of campaigns, and what waits for a wallet.
func (s *stakes) addAccounts(v *store.View, tenant string) {
	for name, a := range ledger.Chart(v, tenant, "") {
		part := store.ID(ledger.RailOf(a.ID))
		switch {
		case identity.PlatformOf(v, tenant) == book.Platform && a.Kind == ledger.Liability:
			party := screening.Ref{ID: store.ID(name), Kind: screening.Party, Tenant: tenant}
			s.figures[stake{party, "available"}] = a.Available()
			s.figures[stake{party, "balance"}] = a.Balance()
		case a.Code == ledger.Settlement && part == "":
			s.add(v, tenant, "", string(a.ID), a.Balance())
		case a.Code == ledger.Waiting:
			s.add(v, tenant, part, a.Currency, a.Balance())
		case a.Code == ledger.Treasury:
			campaign, _ := donation.Find(v, fsm.Actor{Tenant: tenant}, part)
			s.add(v, tenant, campaign.Organizer, a.Currency, a.Balance())
		}
	}
}

func (s *stakes) addWallets(v *store.View, tenant string) {
	for _, w := range wallet.All(v, tenant, nil) {
		a, _ := ledger.Get(v, w.ID)
		s.add(v, tenant, w.Owner, string(w.ID), a.Available())
		s.add(v, tenant, w.Owner, a.Currency, a.Balance())
		for _, balance := range funds.BalancesOf(v, w.Owner) {
			if balance.Currency == a.Currency {
				s.add(v, tenant, w.Owner, a.Currency, balance.InEscrow)
			}
		}
	}
}

func (s *stakes) addPayout(v *store.View, payout screening.Ref, steps int) {
	s.add(v, payout.Tenant, payout.Owner, "payouts", -ledger.Amount(steps))
	if steps < 2 {
		s.payouts = append(s.payouts, payout)
	}
}

func (s *stakes) addBankPayouts(v *store.View, platform string) {
	for steps, status := range []payment.Status{payment.Requested, payment.Approved, payment.Submitted, payment.Settled} {
		for _, p := range payment.ByStatus(v, platform, payment.Out, status, nil) {
			s.addPayout(v, p.Ref(), steps)
			if p.OfLedger() {
				party := screening.Ref{ID: store.ID(ledger.NameOf(v, p.Wallet)), Kind: screening.Party, Tenant: platform}
				s.figures[stake{party, "payouts"}] -= ledger.Amount(steps)
			}
		}
	}
}

// addChainPayouts counts no approval of tokens as a step, because the limits give it at the request. The signature is one.
func (s *stakes) addChainPayouts(v *store.View) {
	steps := map[custody.State]int{custody.Submitted: 2, custody.Mined: 2, custody.Settled: 3}
	for _, w := range custody.Withdrawals(v, custody.Filter{}, nil) {
		if w.Status == custody.Signed {
			s.addPayout(v, w.Ref(), 2)
		} else {
			s.addPayout(v, w.Ref(), steps[w.Status.State()])
		}
	}
	transactions, _ := hotwallet.List(v, hotwallet.Filter{All: true}, 0, 1000)
	for _, t := range transactions {
		if t.Kind == hotwallet.Withdraw {
			s.addPayout(v, t.Ref(), steps[t.State])
		}
	}
}

// losers lists who has less of something than before.
func (s stakes) losers(before stakes) map[screening.Ref]bool {
	all := map[screening.Ref]bool{}
	for key, now := range s.figures {
		if now < before.figures[key] {
			all[key.of] = true
		}
	}
	return all
}
