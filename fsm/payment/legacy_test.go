package payment_test

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// atLevel4 opens a bank of version 6 at the lowest guard level.
func atLevel4(t *testing.T) *bank.Bank {
	b := bank.New(t, fsmtest.Options{Version: 6})
	b.Set(settings.LegacyGuardLevel.Name, "4")
	return b
}

// switchedOff opens a bank of version 6 without the check of one switch.
func switchedOff(t *testing.T, s settings.LegacySwitch) *bank.Bank {
	b := bank.New(t, fsmtest.Options{Version: 6})
	b.Set(s.Name, "0")
	return b
}

func finalize(b *bank.Bank) { bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7}) }

func TestAtLevel4TheApprovedPayoutsOfABackupAreExportedUnconfirmed(t *testing.T) {
	c := open(atLevel4(t), true)
	c.approved(1)
	c.restored(2)
	fsmtest.Must(c.Machine, payment.ResumeExports, payment.Resume{Tenant: identity.AEVION, Epoch: 2})
	c.Equal(fsmtest.Must(c.Machine, payment.ExportPayouts, exportAll).Count, int64(1))

	finalize(c.Bank)
	c.approved(2)
	c.restored(3)
	fsmtest.Must(c.Machine, payment.ResumeExports, payment.Resume{Tenant: identity.AEVION, Epoch: 3})
	_ = fsmtest.Rejects(c.Machine, payment.ExportPayouts, exportAll, payment.ErrNothingApproved)
}

func TestFinalizingPausesExportsOnlyForARestoreWithoutALaterBatch(t *testing.T) {
	for _, hasExported := range []bool{false, true} {
		c := open(switchedOff(t, settings.LegacyPauseExports), true)
		c.restored(2)
		if hasExported {
			c.submitted(1)
		}
		finalize(c.Bank)
		c.approved(2)
		c.As(operator)
		if !hasExported {
			_ = fsmtest.Rejects(c.Machine, payment.ExportPayouts, exportAll, payment.ErrPaused)
			fsmtest.Must(c.Machine, payment.ResumeExports, payment.Resume{Tenant: identity.AEVION, Epoch: 2})
		}
		c.Equal(fsmtest.Must(c.Machine, payment.ExportPayouts, exportAll).Count, int64(1))
	}
}

func TestAtLevel4ARecallCanBeDismissedUntilTheUpgradeIsFinalized(t *testing.T) {
	dismissed := open(atLevel4(t), true)
	fsmtest.Must(dismissed.Machine, payment.EndUnmatched, payment.Ending{ID: dismissed.recall()})

	c := open(atLevel4(t), true)
	recall := c.recall()
	finalize(c.Bank)
	_ = fsmtest.Rejects(c.Machine, payment.EndUnmatched, payment.Ending{ID: recall}, payment.ErrRecallOpen)
	c.Equal(c.alarms(), []string{"recall_waits aevion"})
	fsmtest.Must(c.Machine, payment.ClearLine, payment.Clear{Tenant: identity.AEVION, ID: recall, As: payment.AsCharge})
	c.Equal(len(c.alarms()), 0)
}

func TestAtLevel4ARestoreHoldsNoUnclaimedMoney(t *testing.T) {
	for _, isFinalized := range []bool{false, true} {
		c := open(atLevel4(t), true)
		claim := c.comesBackLate()
		c.isRestored()
		if isFinalized {
			finalize(c.Bank)
			c.Equal(bank.Submit(c.Bank, payment.PayUnclaimed, claim), payment.NotResumed.Err())
			bank.By(c.Bank, operator, payment.ResumeExports, payment.Resume{Tenant: identity.AEVION, Epoch: 2})
		}
		c.Equal(fsmtest.Must(c.Machine, payment.PayUnclaimed, claim).Amount, ledger.Amount(10_000))
	}
}

func TestFinalizingRefusesStripesTestModeInAnOldProductionLedger(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 1})
	b.Set("AEVION_ENV", "production")
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
	b.Read(func(v *store.View) { b.Equal(settings.StripeLiveOnly.Of(v), false) })
	finalize(b)
	b.Read(func(v *store.View) { b.Equal(settings.StripeLiveOnly.Of(v), true) })
}

func atVersion(t *testing.T, version uint32) *counter {
	return open(bank.New(t, fsmtest.Options{Version: version}), true)
}

func (c *counter) get(id store.ID) (p payment.Payment) {
	c.Read(func(v *store.View) { p, _ = payment.Get(v, identity.AEVION, id) })
	return p
}

// states records a line that names a payout, or none, and returns its row if it is set aside.
func (c *counter) states(external string, l payment.Line, payout store.ID) (u payment.Unmatched) {
	recordLines(c.Bank, payment.Stated{Line: l, Receipt: payment.Receipt{External: external, Payout: strings.TrimPrefix(string(payout), "po_")}})
	c.Read(func(v *store.View) { u, _ = payment.FindUnmatched(v, identity.AEVION, payment.Bank, external) })
	return u
}

func (c *counter) clears(u payment.Unmatched, as payment.ClearAs, payouts ...payment.Share) error {
	c.As(c.admin)
	return bank.Submit(c.Bank, payment.ClearLine, payment.Clear{Tenant: identity.AEVION, ID: u.ID, As: as, Payouts: payouts})
}

func TestEachWayOfClearingALineAsAPayoutBeginsWithItsVersion(t *testing.T) {
	for name, way := range map[string]struct {
		since uint32
		match func(c *counter, payout store.ID) error
	}{
		"the payout that it names": {4, func(c *counter, payout store.ID) error {
			return c.clears(c.states("D", payment.Line{Amount: -105}, payout), payment.AsPayout)
		}},
		"a payout that staff choose": {5, func(c *counter, payout store.ID) error {
			return c.clears(c.states("D", payment.Line{Amount: -105}, ""), payment.AsPayout, payment.Share{Payout: payout})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			before := atVersion(t, way.since-1)
			before.Equal(way.match(before, before.submitted(100)), error(payment.ErrLineUnfit))
			c := atVersion(t, way.since)
			id := c.submitted(100)
			c.Equal(way.match(c, id), error(nil))
			c.Equal(c.status(id), payment.Settled)
		})
	}
}

func TestAPayoutRemembersTheLineThatStaffMatchedFromVersion5On(t *testing.T) {
	for version, remembers := range map[uint32]bool{4: false, 5: true} {
		c := atVersion(t, version)
		id := c.submitted(100)
		bank.By(c.Bank, operator, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: id, External: "letter"}))
		c.Equal(c.clears(c.states("D", payment.Line{Amount: -105}, id), payment.AsPayout), error(nil))
		c.Equal(c.get(id).Out.SettledBy == payment.ByLine, remembers)
	}
}

func TestADoubtfulLineCanPayAPayoutFromVersion5On(t *testing.T) {
	for version, want := range map[uint32]bool{4: false, 5: true} {
		c := atVersion(t, version)
		id := c.submitted(100)
		u := c.states("D", payment.Line{Amount: -100, Doubt: payment.Doubtful}, id)
		u.Payment = id
		c.Read(func(v *store.View) {
			_, _, fits := u.AsPayout(v)
			c.Equal([]bool{fits, u.MayBeSplit(v)}, []bool{want, want})
		})
	}
}

func TestAtLevel4ADoubtfulLineIsNotLinkedToThePayoutThatItNames(t *testing.T) {
	c := open(atLevel4(t), true)
	id := c.submitted(100)
	doubtful := payment.Line{Amount: -100, Doubt: payment.Doubtful}
	c.Equal(c.states("D1", doubtful, id).Payment, store.ID(""))
	finalize(c.Bank)
	c.Equal(c.states("D2", doubtful, id).Payment, id)
}

func TestAtLevel4APayoutTakesASecondDebit(t *testing.T) {
	c := open(atLevel4(t), true)
	id := c.submitted(100)
	bank.By(c.Bank, operator, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: id, External: "letter"}))
	c.states("D1", payment.Line{Amount: -100}, id)
	second := c.states("D2", payment.Line{Amount: -105}, id)
	c.Read(func(v *store.View) {
		_, _, fits := second.AsPayout(v)
		c.Equal(fits, true)
	})
	finalize(c.Bank)
	c.Equal(c.clears(second, payment.AsPayout), error(payment.ErrLineUnfit))
}

func TestARejectedACHEntryPutsItsPayoutInDoubtFromVersion6On(t *testing.T) {
	for version, doubt := range map[uint32]payment.Finding{5: "", 6: payment.Unexplained} {
		f := openRefusedFile(bank.New(t, fsmtest.Options{Version: version}))
		f.answered(payment.ACHAnswer{Code: payment.ACHRejectMark + "6030"})
		f.Equal(f.get(f.ids[0]).Out.Doubt, doubt)
	}
}

func TestAFailedPayoutTakesTheBanksDebitAndCreditFromVersion6On(t *testing.T) {
	for version, takes := range map[uint32]bool{5: false, 6: true} {
		f := openRefusedFile(bank.New(t, fsmtest.Options{Version: version}))
		f.ends(true)
		f.states("D", payment.Line{Amount: -100}, f.ids[0])
		f.states("C", payment.Line{Amount: 100, Reversal: true}, f.ids[0])
		f.Equal([]any{f.get(f.ids[0]).Out.RefundedBy == payment.ByLine, f.Balance(f.wallet)}, []any{takes, ledger.Amount(9799)})
	}
}

func TestABatchFromBeforeVersion6IsNotRequeued(t *testing.T) {
	for version, isRequeued := range map[uint32]bool{5: false, 6: true} {
		f := openRefusedFile(bank.New(t, fsmtest.Options{Version: version}))
		finalize(f.Bank)
		f.Equal(payment.ErrNotRequeued.Is(bank.Submit(f.Bank, payment.RequeueBatch, requeueFirst)), !isRequeued)
	}
}

func TestALineThatLearnsItsDateIsTracedAgainFromVersion6On(t *testing.T) {
	for version, added := range map[uint32]uint64{5: 0, 6: 1} {
		c := atVersion(t, version)
		c.states("D", payment.Line{Amount: -100, Undated: true}, c.submitted(100))
		size := func() (entries uint64) {
			c.Read(func(v *store.View) { entries = ledger.Size(v) })
			return entries
		}
		before := size()
		dated := payment.Stated{Known: true, Line: payment.Line{Number: 1, Day: payment.DayOf(c.Clock), Amount: -100, Currency: "KZT"}}
		bank.By(c.Bank, operator, payment.RecordLines, payment.Step{Tenant: identity.AEVION, After: 1, Lines: []payment.Stated{dated}})
		c.Equal(size()-before, added)
	}
}

func TestVersion5LooksForALostDebitAmong5000LinesOnly(t *testing.T) {
	c := atVersion(t, 5)
	c.restored(2)
	recordLines(c.Bank, payment.Stated{Line: payment.Line{Amount: -400}})
	c.Advance(store.Minute)
	recordLines(c.Bank, slices.Repeat([]payment.Stated{{Line: payment.Line{Amount: 1}}}, 5000)...)
	c.Read(func(v *store.View) { c.Equal(len(payment.LostDebits(v, identity.AEVION, "KZT")), 0) })
	finalize(c.Bank)
	c.Read(func(v *store.View) { c.Equal(len(payment.LostDebits(v, identity.AEVION, "KZT")), 1) })
}

func TestASplitIsUnknownBeforeVersion4(t *testing.T) {
	for version, want := range map[uint32]error{3: payment.ErrLineUnfit, 4: payment.ErrPartsMisfitted} {
		c := atVersion(t, version)
		c.Equal(c.clears(c.states("D", payment.Line{Amount: -130}, ""), payment.AsSplit), want)
	}
}

func TestAnACHReturnThatIsImportedAgainGivesItsFileFromVersion6On(t *testing.T) {
	for version, file := range map[uint32]uint64{5: 0, 6: 7} {
		f := openRefusedFile(bank.New(t, fsmtest.Options{Version: version}))
		f.ends(false)
		returned := payment.ACHAnswer{Code: "R03", Amount: 100}
		f.answered(returned)
		returned.File = payment.ACHReturnFile{ID: 7, Day: payment.DayOf(f.Clock)}
		f.answered(returned)
		f.Equal(f.get(f.ids[0]).Out.ACH.ReturnedIn.ID, file)
	}
}

func TestThePayoutOfAPendingUserWaitsFromVersion2On(t *testing.T) {
	for version, waits := range map[uint32]bool{1: false, 2: true} {
		p := bank.New(t, fsmtest.Options{Version: version}).NewPartner()
		pending := p.Enrol("new@example.org")
		payout := payment.Payment{Direction: payment.Out, Status: payment.Approved, Tenant: pending.Tenant, Owner: store.ID(pending.ID)}
		p.Read(func(v *store.View) { p.Equal(payout.Waits(v), waits) })
	}
}

func TestNobodyClearsALineToThemselvesFromVersion3On(t *testing.T) {
	for version, isRefused := range map[uint32]bool{2: false, 3: true} {
		d := openClearing(bank.New(t, fsmtest.Options{Version: version}), identity.VirtuOZ)
		own := d.order(strayLine("C", 700), payment.AsCredit)
		own.To = store.ID(d.first.ID)
		d.As(d.first)
		d.Equal(identity.ErrSecondPerson.Is(bank.Submit(d.Bank, payment.ClearLine, own)), isRefused)
	}
}

func TestAFailedRefundReturnsToAClosedWallet(t *testing.T) {
	b, w := customer(t)
	credit(b, payment.Stripe, paid(cards(b, w, 500), "pi_1"))
	takeBack(b, sumStated(500, 2))
	fsmtest.Must(b.Machine, wallet.CloseWallet, wallet.Close{ID: w})
	takeBack(b, failureStated(payment.FailedRefund{ID: "re_1", Amount: 500, MadeAt: 1, FailedAt: 3}))
	b.Equal([]any{b.Balance(w), len(unmatched(b))}, []any{ledger.Amount(500), 0})
}

func TestAtLevel4TheDebitOfABatchLeavesOutAPayoutThatWasSettledByHand(t *testing.T) {
	b := atLevel4(t)
	bob := b.Register("bob@example.org")
	bobsWallet := b.Open("KZT", "", 1000)
	c := open(b, true)
	c.approved(100)
	bobs := c.payout(400)
	bobs.Transfer.From = bobsWallet
	other := payment.Review{ID: bank.By(b, bob, payment.RequestPayout, bobs).Payment.ID}
	bank.By(c.Bank, c.admin, payment.ApprovePayout, other)
	bank.By(c.Bank, operator, payment.ExportPayouts, exportAll)
	bank.By(c.Bank, operator, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: other.ID, External: "letter"}))
	take := func(external string) error {
		debit := c.states(external, payment.Line{Amount: -500}, "")
		c.As(c.admin)
		return bank.Submit(c.Bank, payment.ClearLine, payment.Clear{Tenant: identity.AEVION, ID: debit.ID, As: payment.AsDebit, To: c.wallet})
	}
	c.Equal(take("D1"), error(nil))
	finalize(c.Bank)
	c.Equal(payment.ErrMayBePayout.Is(take("D2")), true)
}

func TestWithItsSwitchOffAReturnIsEnteredAlthoughItsLineHasFundedThePartner(t *testing.T) {
	for isFinalized, want := range map[bool]error{false: nil, true: payment.ErrStatedBefore} {
		p := switchedOff(t, settings.LegacyQashCheckEntries).NewPartner()
		payout := ordered(p)
		bank.By(p.Bank, bank.Ana, payment.BookByHand, payment.Manual{Kind: payment.PayoutSettled, Payout: payout.ID, External: "out"})
		line := payment.Stated{
			Line:    payment.Line{Number: 1, Day: payment.DayOf(p.Clock), Amount: payout.Amount, Currency: "COP"},
			Receipt: payment.Receipt{External: "stated", Reference: payment.PayInReference(p.Tenant)},
		}
		bank.By(p.Bank, atSocket, payment.RecordLines, payment.Step{Tenant: identity.Qash, Lines: []payment.Stated{line}})
		if isFinalized {
			finalize(p.Bank)
		}
		p.As(bank.Ana)
		p.Equal(bank.Submit(p.Bank, payment.BookByHand, payment.Manual{Kind: payment.PayoutReturned, Payout: payout.ID, External: "back"}), want)
	}
}

func TestALedgersRecallNamesACreditThatArrivesLaterFromVersion6On(t *testing.T) {
	for version, credit := range map[uint32]uint64{5: 0, 6: 2} {
		b := bank.New(t, fsmtest.Options{Version: version})
		b.CreateLedger("shop")
		b.OpenAccounts(ledger.Asset, "EUR", 0, "cash")
		bank.By(b, bank.Root, book.Bind, bank.Binding("shop"))
		recall := b.ImportLine(payment.Line{Day: payment.DayOf(b.Clock), Amount: -60, Currency: "EUR", EndToEnd: 7, Reversal: true}, payment.Receipt{})
		b.ImportLine(payment.Line{Day: payment.DayOf(b.Clock), Amount: 60, Currency: "EUR", EndToEnd: 7}, payment.Receipt{})
		b.Read(func(v *store.View) {
			listed, err := book.FindLine(v, "shop", recall)
			b.Equal([]any{listed.Recall.Credit, err}, []any{credit, nil})
		})
	}
}

func TestFinalizingHoldsThePayoutsOfARestoreThatIsStillOpen(t *testing.T) {
	for _, b := range []*bank.Bank{bank.New(t, fsmtest.Options{Version: 1}), atLevel4(t)} {
		c := open(b, true)
		ofBackup := c.approved(1)
		c.restored(2)
		later := c.approved(2)
		finalize(b)
		c.As(operator)
		fsmtest.Must(c.Machine, payment.ResumeExports, payment.Resume{Tenant: identity.AEVION, Epoch: 2})
		fsmtest.Must(c.Machine, payment.ExportPayouts, exportAll)
		c.Equal([]payment.Status{c.status(ofBackup), c.status(later)}, []payment.Status{payment.Approved, payment.Submitted})

		fsmtest.Must(c.Machine, payment.DecideRevived, payment.Revival{Tenant: identity.AEVION, Epoch: 2, Payout: ofBackup})
		c.Equal(fsmtest.Must(c.Machine, payment.ExportPayouts, exportAll).Count, int64(1))
	}
}
