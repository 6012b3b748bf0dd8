package simulate

import (
	"cmp"
	"slices"
)

// orderPayoutFromHere names the bank account at hand, even if that is retired.
func (s *shop) orderPayoutFromHere(next step) {
	o := s.newOrder(next)
	o.bankAccount = s.accountName
	if s.place(o) {
		s.meetings.count("payouts that name their bank account")
	} else if s.retired[s.accountName] {
		s.meetings.count("payouts refused that name a retired account")
	}
}

// avoidRetiredAccount keeps the program from naming a retired account where the node could not refuse that, because a restore has
// lost the retirement. The program also lets the default pay a lost payout that no bank has had, once its account is retired.
func (s *shop) avoidRetiredAccount(o *order) {
	namesRetired := o.bankAccount != "" && s.sideOf(o.bankAccount).isRetired
	if namesRetired && !o.isSent && (o.isLost || !s.retired[o.bankAccount]) {
		o.bankAccount = ""
	}
}

// refusalsOf lists the refusals that the manual foresees for an order. A lost one may name an account that is not bound again yet.
func (s *shop) refusalsOf(o *order) []string {
	refusals := slices.Clone(cannotPay)
	if s.retired[o.bankAccount] && !o.isSent {
		refusals = append(refusals, "bank_account_retired")
	}
	if _, isBound := s.own[o.bankAccount]; o.isLost && !isBound {
		refusals = append(refusals, "bank_account_not_found")
	}
	return refusals
}

// notePayingAccount judges the bank account that the node has chosen for an order. A lost payout that has been in a file stays
// with the bank of that file. The node learns that only from the resumption.
func (s *shop) notePayingAccount(o *order, chosen string) {
	wanted := cmp.Or(o.bankAccount, s.defaultAccount)
	if o.isSent {
		s.countReorder(o, wanted)
	} else {
		o.leavesFrom = wanted
	}
	isChosenWrongly := cmp.Or(chosen, mainAccount) != o.leavesFrom && (!o.isSent || !s.isPaused)
	if isChosenWrongly || !o.isSent && s.retired[wanted] {
		s.fail(rightBankPays, "the payout %+v is to leave from %s; the retired accounts: %v", *o, chosen, s.retired)
	}
}

func (s *shop) countReorder(o *order, wanted string) {
	if !s.hasSeveralBanks() {
		return
	}
	s.meetings.count("sent payouts that were lost and ordered again")
	switch {
	case wanted == o.leavesFrom:
	case o.bankAccount == "":
		s.meetings.count("sent payouts that were lost and ordered again while another account was the default")
	default:
		s.meetings.count("sent payouts that were lost and ordered again with the name of another account")
	}
	if wanted != o.leavesFrom && s.isPaused {
		s.meetings.count("sent payouts that were lost and ordered again for another account before the resumption")
	}
	if s.retired[o.leavesFrom] {
		s.meetings.count("sent payouts that were lost and ordered again after their account was retired again")
	}
}

// judgeSender is called for each payout in a file of the bank account at hand.
func (t *tenant) judgeSender(o *order) {
	if t.isRetired || cmp.Or(o.leavesFrom, mainAccount) != t.accountName {
		t.fail(rightBankPays, "%s has sent the payout %+v, and is retired: %v", t.account(), *o, t.isRetired)
	}
}
