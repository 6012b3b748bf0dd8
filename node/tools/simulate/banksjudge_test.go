package simulate

// hasWorkAtAnotherBank reports whether a bank that is not at hand has news for the books, or a line that waits.
func (t *tenant) hasWorkAtAnotherBank() (hasWork bool) {
	for _, side := range those(t.sides, func(side *bankSide) bool { return side != t.bankSide }) {
		t.atBank(side, func() { hasWork = hasWork || !t.hasAllFiles() || len(t.bankAPI().waitingLines()) > 0 })
	}
	return hasWork
}

// judgeSeveralBanks follows each import.
func (t *tenant) judgeSeveralBanks() {
	if t.hasSeveralBanks() {
		t.api.(*shop).judgeTransfers()
		t.judgeSafeguarding()
	}
}

// judgeTransfers lets the books have no transfer more often than the banks have made it.
func (s *shop) judgeTransfers() (booked int) {
	for r, ids := range s.bookedTransfers() {
		made := those(s.ownTransfers, func(moved *ownTransfer) bool { return moved.route == r })
		if len(ids) > len(made) {
			s.fail(movedOnce, "the books have %v for %d transfers of %d from %s to %s", ids, len(made), r.amount, r.from.accountName, r.to.accountName)
		}
		booked += len(ids)
	}
	return booked
}

// judgeBanksAtTheEnd wants every transfer in the books, and each asset account at exactly the balance of its bank.
func (t *tenant) judgeBanksAtTheEnd() {
	if !t.hasSeveralBanks() {
		return
	}
	s := t.api.(*shop)
	if booked := s.judgeTransfers(); booked != len(t.ownTransfers) {
		t.fail(movedOnce, "the books have %d of %d transfers", booked, len(t.ownTransfers))
	}
	for _, side := range t.sides {
		if books := s.availableOn(side.asset()); books != side.bank.Balance {
			t.fail(booksAgree, "the bank account %s has %d in the end, and the books %d", side.accountName, side.bank.Balance, books)
		}
	}
	t.judgeSafeguarding()
}
