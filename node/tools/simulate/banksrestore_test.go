package simulate

import (
	"bytes"
	"slices"
)

// reorderHabits say which bank account the program names when it orders a lost payout again.
var reorderHabits = []string{"as-before", "without-an-account", "with-the-default"}

// restoreBanks is restore with the choices that a ledger with several bank accounts has.
func (s *shop) restoreBanks(next step) {
	s.reordersWith = next.arguments[2]
	s.restore(next)
}

// chooseAccountsOfLostOrders follows the program's habit.
func (s *shop) chooseAccountsOfLostOrders() {
	for _, o := range those(s.allOrders, func(o *order) bool { return o.isLost }) {
		switch s.reordersWith {
		case "without-an-account":
			o.bankAccount = ""
		case "with-the-default":
			o.bankAccount = s.chosenDefault
		}
	}
}

// setUpBanksAgain repeats after a restore what operators and the program have told the node about the banks. Only the retirements
// come later, because they need the resumption.
func (t *tenant) setUpBanksAgain(m mark, orderTime string) {
	s := t.api.(*shop)
	s.countRestore(m)
	t.isPaused = true
	defer func() { t.isPaused = false }()
	s.chooseAccountsOfLostOrders()
	if orderTime == ordersBeforeBinding && !t.sideOf(t.defaultAccount).isRetired { // Otherwise a closed account would pay.
		t.repeatForgottenOrders()
	}
	t.atEachBank(func() {
		if _, isBound := t.own[t.accountName]; !isBound {
			s.bindFurtherAccount()
		}
		if t.own[t.accountName] != t.holdsOwnMoney {
			s.bindHere()
		}
		if t.link != nil && !m.banks[t.accountName].hasLink {
			t.setLink()
		}
		for _, customer := range t.numbered {
			s.setVirtualAccount(customer)
		}
	})
	if t.defaultAccount != t.chosenDefault {
		s.bindDefault()
	}
	for _, moved := range those(t.ownTransfers, func(moved *ownTransfer) bool { return moved.isPosted }) {
		s.postTransfer(moved)
	}
	if orderTime == ordersBeforeResuming {
		t.repeatForgottenOrders()
	}
	t.atEachBank(t.judgePause)
	s.judgeConsumer(fromEvents) // It must later be told what the resumption changes.
}

func (s *shop) countRestore(m mark) {
	s.meetings.count("restores")
	if len(m.banks) < len(s.sides) {
		s.meetings.count("restores that have lost a bank account")
	}
	if s.defaultAccount != s.chosenDefault {
		s.meetings.count("restores that have lost a change of the default")
	}
	if slices.ContainsFunc(s.sides, func(side *bankSide) bool { return side.isRetired && !s.retired[side.accountName] }) {
		s.meetings.count("restores that have lost a retirement")
	}
}

// judgePause lets no file leave between a restore and its resumption.
func (t *tenant) judgePause() {
	if t.link != nil {
		return
	}
	_, err := t.first.ExportPayouts(t.ctx, t.account(), t.format(), 0, new(bytes.Buffer))
	if !isRefusedAs(err, "exports_paused") {
		t.fail(paidOnce, "an export of %s before the resumption ends with: %v", t.account(), err)
	}
}
