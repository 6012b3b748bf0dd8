package safeguarding_test

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
)

func (d *desk) shortfallAlarmIsUp() bool {
	d.Helper()
	alarms, err := d.open().Alarms()
	d.must(err)
	return slices.ContainsFunc(alarms, func(a fsm.Alarm) bool {
		return a.Kind == fsm.Safeguarding && a.Node == d.api+"/"+d.currency && strings.HasPrefix(a.Reason, "shortfall")
	})
}

// lacks checks the present shortfall in the report of day 1, and that the alarm is up exactly while there is one.
func (d *desk) lacks(want ledger.Amount) {
	d.Helper()
	var got ledger.Amount
	for _, i := range d.report(1).Items {
		if i.Currency == d.currency && i.IsShort() {
			got = *i.ShortfallNow
		}
	}
	d.Equal([]any{got, d.shortfallAlarmIsUp()}, []any{want, want > 0})
}

func TestARecallThatWaitsIsAShortfallUntilItIsTakenFromTheCustomer(t *testing.T) {
	d := funded(t)
	d.lacks(0)
	d.books(2, -10_000, payment.Receipt{External: "recall", Reference: d.reference, Reversal: true})
	d.on(3)
	d.state(2)
	d.wants(quiet, figures{0, 10_000, 0, -10_000})
	d.lacks(10_000)

	d.clear("recall", payment.AsDebit)
	d.lacks(0)
	d.Equal([]ledger.Amount{*d.item(1).Shortfall, *d.item(2).Shortfall}, []ledger.Amount{0, 10_000})
	d.state(3)
	d.wants(quiet, figures{0, 10_000, 0, 0, -10_000}, figures{})
}

func TestACreditThatWaitsCoversNoRecall(t *testing.T) {
	d := funded(t)
	d.books(1, 12_000, payment.Receipt{External: "of a stranger"})
	d.state(1)
	d.lacks(0)
	d.books(2, -10_000, payment.Receipt{External: "recall", Reference: d.reference, Reversal: true})
	d.on(3)
	d.state(2)
	d.lacks(10_000)
	d.clear("recall", payment.AsDebit)
	d.lacks(0)
}

func TestTakingADebitLeavesShortWhatTheCustomerHasSpent(t *testing.T) {
	d := funded(t)
	d.Register("bob@example.org")
	bobs := d.Open("KZT", "", 0)
	bank.By(d.Bank, d.ann, wallet.TransferFunds, wallet.Transfer{From: d.wallet, To: bobs, Amount: 4000})
	d.books(1, -10_000, payment.Receipt{External: "recall"})
	d.state(1)
	d.clear("recall", payment.AsDebit)
	d.wants(figures{0, 4000, -4000})
	d.lacks(4000)
}

func TestAChargeIsAShortfallHoweverItIsClearedUntilItIsPaidIn(t *testing.T) {
	for _, as := range []payment.ClearAs{payment.AsCharge, payment.AsInterest, payment.AsCapital, payment.AsDismissed} {
		d := funded(t)
		d.books(1, -30, payment.Receipt{External: "fee"})
		d.on(2)
		d.state(1)
		d.lacks(30)
		d.clear("fee", as)
		d.lacks(30)
		d.books(2, 30, payment.Receipt{External: "paid in"})
		d.state(2)
		d.lacks(30)
		d.clear("paid in", payment.AsCharge)
		d.lacks(0)
	}
}

func TestOurOwnMoneyCoversACharge(t *testing.T) {
	d := funded(t)
	d.books(1, 50, payment.Receipt{External: "interest"})
	d.books(1, -30, payment.Receipt{External: "fee"})
	d.state(1)
	d.clear("interest", payment.AsInterest)
	d.lacks(0)
}

func TestADebitWithoutABalanceIsAShortfall(t *testing.T) {
	for name, c := range map[string]struct{ statedThrough, debitDay int }{
		"a notice after a statement":   {1, 3},
		"a row without a date":         {1, 0},
		"a notice of the next Monday":  {1, 5},
		"no statement has ever come":   {0, 3},
		"neither a date nor a balance": {0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			d := aevion(t, fsmtest.Options{}, 0)
			d.books(1, 10_000, payment.Receipt{External: "in", Reference: d.reference})
			d.state(c.statedThrough)
			d.on(3)
			d.lacks(0)
			d.books(c.debitDay, -700, payment.Receipt{External: "debit"})
			d.state(0)
			d.lacks(700)
			d.dismiss("debit")
			d.lacks(700)
		})
	}
}

func TestAPayoutThatTheBankHasPaidIsNoShortfall(t *testing.T) {
	d := funded(t)
	d.books(2, -1000, naming(d.payout(), "out", false))
	d.on(3)
	d.state(2)
	d.Equal(*d.item(2).Shortfall, ledger.Amount(0))
	d.lacks(0)
}

func TestAPayoutThatPeopleHaveConfirmedHidesNoShortfall(t *testing.T) {
	d := funded(t)
	d.on(2)
	d.outcome(payment.Outcome{Payout: d.payout(), External: "out"})
	d.books(2, -700, payment.Receipt{External: "debit"})
	d.state(0)
	d.lacks(699) // The payout has earned a fee of 1.
}

func TestAReturnThatComesBeforeItsDebitHidesNoShortfall(t *testing.T) {
	d := funded(t)
	id := d.payout()
	d.on(2)
	d.books(2, -700, payment.Receipt{External: "debit"})
	d.books(2, 1000, naming(id, "back", true))
	d.state(0)
	d.lacks(700)
	d.books(2, -1000, naming(id, "out", false))
	d.state(0)
	d.lacks(700)
}

func TestAChargeKeptFromAPayoutIsAShortfallBeforeTheNextStatement(t *testing.T) {
	d := funded(t)
	d.on(2)
	id := d.payout()
	d.books(2, -1005, naming(id, "out", false))
	d.state(0)
	d.outcome(payment.Outcome{Payout: id, External: "out"})
	d.lacks(4)
	d.dismiss("out")
	d.lacks(4)
}

func TestAConfirmedDepositIsAShortfallOnceAStatementLacksIt(t *testing.T) {
	d := funded(t)
	d.on(2)
	bank.By(d.Bank, d.admin, payment.ConfirmCheckout, payment.Confirm{ID: d.checkout(payment.Bank, 300), External: "made up", Amount: 300})
	d.lacks(0)
	d.state(2)
	d.lacks(300)
}

func TestARecallThatAPartnerCannotCoverIsAShortfall(t *testing.T) {
	for _, statedThrough := range []int{0, 1} {
		d, p := qash(bank.New(t, fsmtest.Options{}))
		d.books(1, 5000, payment.Receipt{External: "a", Reference: payment.PayInReference(p.Tenant)})
		d.state(statedThrough)
		p.Deposit(p.Pesos, 4000)
		d.lacks(0)
		d.books(2, -5000, payment.Receipt{External: "a", Reversal: true})
		d.on(2)
		d.state(0)
		d.lacks(4000)
	}
}

func TestADebitThatIsTakenFromAPartnerCountsOnce(t *testing.T) {
	d, p := qash(bank.New(t, fsmtest.Options{}))
	d.admin, d.second = d.hire(identity.AEVION, "ana@example.org", identity.QashOperator), d.hire(identity.AEVION, "ben@example.org", identity.QashOperator)
	d.wallet = p.Tenant.ID
	d.books(1, 5000, payment.Receipt{External: "a", Reference: payment.PayInReference(p.Tenant)})
	d.books(1, -700, payment.Receipt{External: "debit"})
	d.on(2)
	d.state(1)
	d.lacks(700)
	d.clear("debit", payment.AsDebit)
	d.state(2)
	d.wants(figures{4300, 0, 0, 0, 4300}, figures{4300, 4300})
	d.lacks(0)
}

func TestAShortfallFromVersion2RaisesAnAlarm(t *testing.T) {
	d := aevion(t, fsmtest.Options{Version: 2}, 0)
	d.books(1, 10_000, payment.Receipt{External: "in", Reference: d.reference})
	d.books(1, -30, payment.Receipt{External: "fee"})
	d.state(1)
	bank.By(d.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
	d.Equal([]any{*d.item(1).ShortfallNow, d.shortfallAlarmIsUp()}, []any{ledger.Amount(30), true})
}

func TestTheReportNamesTheLedgersThatItDoesNotCover(t *testing.T) {
	d := funded(t)
	d.CreateLedger("shop")
	report := d.report(1)
	var table strings.Builder
	d.must(report.Write(&table, "table"))
	d.Equal([]any{report.NotCovered, strings.HasSuffix(table.String(), "has no bank account: shop.\nAdd a bank account to a ledger with coffer payment bind --ledger NAME.\n")}, []any{[]string{"shop"}, true})
}
