package unclaimed_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/wallet"
	"coffer/store"
)

func TestTwoPeoplePayOutEveryKindOfUnclaimedMoneyWithoutTheArchive(t *testing.T) {
	eachWay(t, func(o *office, m unclaimed.Money) {
		o.ArchiveAway()
		if o.platform == identity.VirtuOZ { // Its sessions have not lasted the day.
			o.first = o.hire("third")
			o.second = o.hire("fourth")
		}
		o.refuses(o.payout(m.Account, 901), unclaimed.ErrAmount)
		wish := o.ask(o.payout(m.Account, 900))
		o.Equal(o.ApproveCard(o.first, wish, o.Card(wish)), error(identity.ErrSecondPerson))
		o.exportsNothing()
		o.Equal(o.approve(wish), error(nil))
		o.Equal(len(o.listed()), 0)
		p := o.export()
		o.bankSays(payment.Outcome{Payout: p.ID, External: "paid"})
		o.Equal([]ledger.Amount{p.Amount, p.Fee, o.Balance(m.Account)}, []ledger.Amount{900, 0, 0})
	})
}

func TestWhatFailsOrComesBackIsUnclaimedAgain(t *testing.T) {
	eachWay(t, func(o *office, m unclaimed.Money) {
		o.agree(o.payout(m.Account, 400))
		o.Equal(o.only().Amount, ledger.Amount(500))
		o.bankSays(payment.Outcome{Payout: o.export().ID, Returned: true, External: "failed"})
		o.agree(o.payout(m.Account, 900))
		id := o.export().ID
		o.bankSays(payment.Outcome{Payout: id, External: "paid"})
		o.bankSays(payment.Outcome{Payout: id, Returned: true, External: "returned"})
		o.Equal([]any{o.only().Account, o.only().Free}, []any{m.Account, ledger.Amount(900)})
	})
}

func TestOfTwoRequestsForOnePartOnlyOneIsPaid(t *testing.T) {
	eachWay(t, func(o *office, m unclaimed.Money) {
		one, other := o.ask(o.payout(m.Account, 400)), o.ask(o.payout(m.Account, 400))
		o.Equal(o.approve(one), error(nil))
		o.Equal(approval.ErrStale.Is(o.approve(other)), true)
	})
}

func TestScreeningStopsUnclaimedMoneyBeforeAndAfterItsApproval(t *testing.T) {
	eachWay(t, func(o *office, m unclaimed.Money) {
		o.ImportList()
		o.agree(o.payout(m.Account, 400))
		o.exportsNothing() // Its payee is not checked yet.
		o.PassChecks()
		subject := bank.CustomerRef(fsm.Actor{ID: string(m.Owner), Tenant: m.Tenant})
		if m.Owner == "" {
			subject = bank.PartnerRef(store.ID(m.Tenant))
		}
		o.Stop(subject)
		o.exportsNothing()
		o.refuses(o.payout(m.Account, 500), payment.ErrUnclaimedHeld)
	})
}

func TestAfterARestoreNothingIsPaidOutUntilTheDebitOfALostPayoutIsBooked(t *testing.T) {
	eachWay(t, func(o *office, m unclaimed.Money) {
		o.AsNode(func() {
			fsmtest.Must(o.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored", Node: "node-1"})
		})
		o.refuses(o.payout(m.Account, 900), payment.ErrUnclaimedHeld)
		bank.By(o.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: o.platform, Epoch: 2})
		lost := payment.Receipt{External: "lost", Amount: 400, Currency: m.Currency, Debit: true}
		bank.By(o.Bank, bank.Root, payment.CreditReceipts, payment.Receipts{Tenant: o.platform, Rail: payment.Bank, Rows: []payment.Receipt{lost}})
		o.refuses(o.payout(m.Account, 900), payment.ErrUnclaimedHeld)

		paid := unclaimed.Order{Account: m.Account, Amount: 401}
		o.Read(func(v *store.View) { paid.Debit = m.LostDebits(v)[0].ID })
		o.refuses(o.act(paid), unclaimed.ErrNoDebit)
		paid.Amount = 400
		o.agree(o.act(paid))
		o.refuses(o.act(paid), unclaimed.ErrNoDebit)
		o.exportsNothing()
		o.Equal(o.Balance(m.Account), ledger.Amount(500))
		o.agree(o.payout(m.Account, 500))
	})
}

func TestMoneyIsNoLongerUnclaimedOnceItsOwnerIsBack(t *testing.T) {
	o := newOffice(t, identity.AEVION)
	id := suspendedAtAEVION(o)
	o.goLive()
	wish := o.ask(o.payout(id, 900))
	o.Suspend(fsm.Actor{ID: string(o.only().Owner), Tenant: identity.AEVION}, false)
	o.Equal(len(o.listed()), 0)
	o.Equal(o.approve(wish), error(payment.ErrNotUnclaimed))
}

func TestStaffOfAnotherAPIPayNothingOut(t *testing.T) {
	o := newOffice(t, identity.Qash)
	o.refuses(o.payout(suspendedAtAEVION(o), 900), identity.ErrForbidden)
}

func TestTheAccountDecidesWhoApprovesItsPayout(t *testing.T) {
	o := newOffice(t, identity.AEVION)
	id := suspendedAtAEVION(o)
	o.second = (&office{Bank: o.Bank, platform: identity.Qash}).hire("other")
	o.goLive()
	act := o.payout(id, 900)
	o.Equal([]any{act.Kind, act.Roles}, []any{"unclaimed_aevion", []string{identity.MoneyAdmin}})
	o.Equal(o.approve(o.ask(act)), error(approval.ErrNotFound))
	o.Read(func(v *store.View) {
		_, err := unclaimed.Order{Account: "unknown"}.Act(v)
		o.Equal(err, error(payment.ErrNotUnclaimed))
	})
}

func TestAFreezeOutlastsTheDeletionOfItsOwnerOnBothRoutes(t *testing.T) {
	o := newOffice(t, identity.AEVION)
	o.Register("ann@example.org")
	freeze := wallet.Freeze{ID: o.Open("KZT", "", 900), Reason: "sealed"}
	bank.By(o.Bank, o.first, wallet.FreezeWallet, freeze)
	fsmtest.Must(o.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	o.goLive()
	o.refuses(o.payout(freeze.ID, 900), payment.ErrUnclaimedHeld)
	_ = fsmtest.Rejects(o.Machine, payment.PayUnclaimed, payment.Claim{Wallet: freeze.ID}, wallet.ErrInactive)
	bank.By(o.Bank, o.first, wallet.UnfreezeWallet, freeze)
	o.agree(o.payout(freeze.ID, 900))
	bank.By(o.Bank, o.first, wallet.FreezeWallet, freeze)
	o.exportsNothing()
}

func TestNeitherACreditLimitNorABlockedAccountIsPaidOut(t *testing.T) {
	o := newOffice(t, identity.VaultsPay)
	app, a := blockedHolder(o)
	app.Lend(a.Number, 5000)
	o.goLive()
	o.refuses(o.payout(a.Wallet, 901), unclaimed.ErrAmount)
	bank.By(o.Bank, app.Server, account.UpdateAccount, account.Update{Account: a.Number, Status: account.Blocked})
	o.refuses(o.payout(a.Wallet, 900), payment.ErrUnclaimedHeld)
}

func TestABannedUsersOwnPayoutIsListedUntilItIsRejected(t *testing.T) {
	o := newOffice(t, identity.Qash)
	p := fundedPartner(o)
	p.Deposit(p.Pesos, 900)
	o.goLive()
	own := fsmtest.Must(o.Machine, payment.OrderPayout, bank.Payout(900, "own"))
	ban(p)
	m := o.only()
	o.Equal([]any{m.Amount, m.Free, m.Stalled[0].ID}, []any{ledger.Amount(900), ledger.Amount(0), own.ID})
	bank.By(o.Bank, bank.Ana, payment.BookByHand, payment.Manual{Kind: payment.PayoutReturned, Payout: own.ID, External: "stopped"})
	o.Equal(o.only().Free, ledger.Amount(900))
}

func TestUSDCOfABannedUserLeavesAsDollars(t *testing.T) {
	o := newOffice(t, identity.Qash)
	p := o.NewPartner()
	p.User = p.Enrol("without dollars")
	p.Identify(p.User)
	tokens := p.Account("USDC")
	p.Deposit(tokens, 12_345_678)
	ban(p)
	o.goLive()
	o.refuses(o.payout(tokens, 12_345_678), payment.ErrUnclaimedHeld) // The partner has not paid for them.
	bank.By(o.Bank, bank.Ana, payment.BookByHand, payment.Manual{Kind: payment.Funded, Partner: p.Tenant.ID, Amount: 12_345_678, Currency: "USDC", External: "in"})
	o.agree(o.payout(tokens, 12_345_678))
	sent := o.export()
	o.Equal([]any{sent.Amount, sent.Currency, o.Balance(tokens)}, []any{ledger.Amount(1234), "USD", ledger.Amount(0)})
}

func TestAFileWithALostPayoutHoldsUnclaimedMoneyUntilALaterStatementOrForAWeek(t *testing.T) {
	state := func(o *office, days int) {
		closing := payment.Balance{Day: payment.DayOf(o.Clock.Add(int64(days) * store.Day))}
		s := payment.Statement{Tenant: o.platform, Account: "AE070331234567890123456", Currency: "KZT", Source: uint64(1 + days), Closing: closing}
		step := payment.Step{Tenant: o.platform, Statements: []payment.Statement{s}}
		o.Read(func(v *store.View) { step.After = payment.IntakeOf(v, o.platform).Steps })
		bank.By(o.Bank, bank.Root, payment.RecordLines, step)
	}
	for name, end := range map[string]func(*office){
		"a statement": func(o *office) { state(o, 1) },
		"a week":      func(o *office) { o.Advance(7 * store.Day) },
	} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t, identity.AEVION)
			id := suspendedAtAEVION(o)
			o.goLive()
			o.AsNode(func() {
				fsmtest.Must(o.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored", Node: "node-1"})
			})
			file := payment.Sent{Number: 1, Payouts: []string{"0"}}
			bank.By(o.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: o.platform, Epoch: 2, Sent: []payment.Sent{file}})
			state(o, 0)
			o.refuses(o.payout(id, 900), payment.ErrUnclaimedHeld)
			end(o)
			o.first = o.hire("third")
			o.second = o.hire("fourth")
			o.agree(o.payout(id, 900))
		})
	}
}
