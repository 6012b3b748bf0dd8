package safeguarding_test

import (
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/service/books/safeguarding"
	"coffer/store"
)

var quiet = figures{10_000, 10_000}

func TestADepositIsInTransitUntilItIsImported(t *testing.T) {
	d := aevion(t, fsmtest.Options{}, 0)
	d.books(1, 500, payment.Receipt{External: "a", Reference: d.reference})
	d.on(3)
	d.state(3)
	d.wants(figures{500, 0, 0, 0, 500}, figures{500, 0, 0, 0, 500}, figures{500, 500})
	d.Equal([]any{d.report(4).Items[0].Owed, d.report(4).Items[0].Bank == nil, d.report(4).Items[0].Difference == nil}, []any{ledger.Amount(500), true, true})
}

func TestALineWithoutADateIsOfTheDayOfItsImport(t *testing.T) {
	d := funded(t)
	d.books(0, 500, payment.Receipt{External: "a", Reference: d.reference})
	d.books(0, -7, payment.Receipt{External: "b"})
	d.on(3)
	d.state(3)
	d.wants(quiet, quiet, figures{10_493, 10_500, 0, -7})
}

func TestAWaitingLineIsInTransitOnceItIsCleared(t *testing.T) {
	d := funded(t)
	d.books(1, 500, payment.Receipt{External: "credit"})
	d.books(1, -30, payment.Receipt{External: "charge"})
	d.books(2, 4, payment.Receipt{External: "interest"})
	d.on(3)
	d.state(3)
	d.wants(figures{10_470, 10_000, 0, 470}, figures{10_474, 10_000, 0, 474}, figures{10_474, 10_000, 0, 474})
	d.clear("credit", payment.AsCredit)
	d.clear("charge", payment.AsCharge)
	d.clear("interest", payment.AsInterest)
	d.wants(figures{10_470, 10_000, 0, 0, 470}, figures{10_474, 10_000, 0, 0, 474}, figures{10_474, 10_500, -26})
}

func TestADismissedDebitIsMissingUntilItIsMadeGood(t *testing.T) {
	d := funded(t)
	d.books(2, -700, payment.Receipt{External: "theft"})
	d.on(3)
	d.state(2)
	d.wants(quiet, figures{9300, 10_000, 0, -700})
	d.dismiss("theft")
	d.wants(quiet, figures{9300, 10_000, 0, 0, 0, -700})
	d.Equal(d.item(2).Between, []safeguarding.Entry{{Figure: safeguarding.Difference, Kind: safeguarding.Dismissed, Date: d.day(2).String(), Amount: -700, Reference: "theft"}})
	d.books(3, 700, payment.Receipt{External: "made good"})
	d.state(3)
	d.dismiss("made good")
	d.wants(quiet, figures{9300, 10_000, 0, 0, 0, -700}, quiet)
}

func TestABalanceThatNoLineExplainsIsADifference(t *testing.T) {
	d := funded(t)
	d.unstated = -1
	d.state(1)
	d.wants(figures{9999, 10_000, 0, 0, 0, -1})
	alarms, err := d.open().Alarms()
	d.must(err)
	d.Equal([]string{alarms[0].Kind, alarms[0].Node}, []string{"safeguarding", "aevion/KZT"})
}

func TestARepeatCountsOnlyIfTheBalanceHasIt(t *testing.T) {
	d := funded(t)
	d.booked = append(d.booked, bankLine{day: 1, amount: 10_000, receipt: payment.Receipt{External: "again"}, doubt: payment.Doubtful})
	d.state(1)
	d.wants(quiet)
	d.unstated = 10_000
	d.state(1)
	d.wants(figures{20_000, 10_000, 0, 10_000})
	d.dismiss("again")
	d.wants(figures{20_000, 10_000, 0, 0, 0, 10_000})
}

func TestAPayoutIsOwedUntilItIsConfirmedAndItsReturnUndoesThat(t *testing.T) {
	d := funded(t)
	id := d.payout()
	d.books(2, -1000, naming(id, "out", false))
	d.on(3)
	d.state(3)
	d.books(4, 1000, naming(id, "back", true))
	d.on(5)
	d.state(5)
	d.wants(quiet, figures{9000, 10_000, 0, 0, -1000}, figures{9000, 8999, 1}, figures{10_000, 8999, 1, 0, 1000}, quiet)
}

func TestAPayoutThatIsConfirmedBeforeItsDebitIsInTransit(t *testing.T) {
	for _, reference := range []string{"out", "another"} {
		d := funded(t)
		id := d.payout()
		d.outcome(payment.Outcome{Payout: id, External: "out"})
		d.wants(figures{10_000, 8999, 1, 0, 1000})
		d.books(2, -1000, naming(id, reference, false))
		d.on(3)
		d.state(2)
		d.wants(figures{10_000, 8999, 1, 0, 1000}, figures{9000, 8999, 1})
	}
}

func TestAPayoutThatBouncesOrIsRejectedNeverLeavesTheBooks(t *testing.T) {
	d := funded(t)
	id := d.payout()
	d.outcome(payment.Outcome{Payout: d.payout(), Returned: true, External: "RJCT"})
	d.books(3, 1000, naming(id, "back", true))
	d.books(2, -1000, naming(id, "out", false))
	d.on(4)
	d.state(4)
	d.wants(quiet, figures{9000, 10_000, 0, 0, -1000}, quiet, quiet)
}

func TestAChargeThatTheBankKeepsFromAPayoutIsMissing(t *testing.T) {
	d := funded(t)
	id := d.payout()
	d.books(1, -1005, naming(id, "out", false))
	d.state(1)
	d.outcome(payment.Outcome{Payout: id, External: "out"})
	d.wants(figures{8995, 8999, 1, -1005, 1000})
	d.dismiss("out")
	d.wants(figures{8995, 8999, 1, 0, 0, -5})
}

func TestAReturnedLineIsOwedToItsPayerAndWaitsAgainIfThatFails(t *testing.T) {
	d := funded(t)
	d.books(1, 500, payment.Receipt{External: "stray"})
	d.state(1)
	d.on(2)
	id := d.clear("stray", payment.AsReturn)
	d.books(3, -500, naming(id, "out", false))
	d.on(4)
	d.state(4)
	d.wants(figures{10_500, 10_000, 0, 0, 500}, figures{10_500, 10_500}, figures{10_000, 10_500, 0, 0, -500}, quiet)
	d.books(5, 500, naming(id, "back", true))
	d.on(6)
	d.state(6)
	waits := figures{10_500, 10_000, 0, 500}
	d.wants(waits, figures{10_500, 10_500, 0, 500, -500}, figures{10_000, 10_500, 0, 500, -1000}, figures{10_000, 10_000, 0, 500, -500}, waits, waits)
}

func (d *desk) checkout(rail string, amount ledger.Amount) store.ID {
	d.Helper()
	return bank.By(d.Bank, d.ann, payment.OpenCheckout, payment.Checkout{
		Prefix: "dep", Wallet: d.wallet, Amount: amount, Rail: rail, Cards: rail == payment.Stripe, Booking: bank.Deposits,
	}).Payment.ID
}

func TestADepositThatNeverComesIsMissingAfterTwoWeeks(t *testing.T) {
	d := funded(t)
	bank.By(d.Bank, d.admin, payment.ConfirmCheckout, payment.Confirm{ID: d.checkout(payment.Bank, 300), External: "made up", Amount: 300})
	d.on(16)
	d.state(16)
	d.wantsOn(15, figures{10_000, 10_300, 0, 0, -300})
	d.wantsOn(16, figures{10_000, 10_300, 0, 0, 0, -300})
}

func TestMoneyAtStripeIsNegativeAndADebtIsOurOwn(t *testing.T) {
	d, stripe := funded(t), fsm.Actor{Kind: fsm.Service, ID: payment.Stripe, Tenant: identity.AEVION}
	provider := func(e payment.ProviderEntry) {
		e.Currency, e.At = "KZT", d.Clock
		d.AsNode(func() {
			fsmtest.Must(d.Machine, payment.BookProvider, payment.ProviderPage{Tenant: d.api, Entries: []payment.ProviderEntry{e}})
		})
	}
	bob := d.Register("bob@example.org")
	annsWallet := d.wallet
	d.ann, d.wallet = bob, d.Open("KZT", "", 0)
	paid := payment.Receipt{External: "pi_1", Checkout: d.checkout(payment.Stripe, 2000), Amount: 2000, Currency: "KZT"}
	bank.By(d.Bank, stripe, payment.CreditReceipts, payment.Receipts{Tenant: d.api, Rail: payment.Stripe, Rows: []payment.Receipt{paid}})
	provider(payment.ProviderEntry{ID: "1", Kind: payment.EntryPayment, Amount: 2000, Fee: 60})
	d.on(2)
	provider(payment.ProviderEntry{ID: "2", Kind: payment.EntryPayout, Amount: -1940})
	d.books(3, 1940, payment.Receipt{External: "stripe"})
	d.on(4)
	d.state(5)
	bank.By(d.Bank, bob, wallet.TransferFunds, wallet.Transfer{From: d.wallet, To: annsWallet, Amount: 1000})
	d.on(5)
	bank.By(d.Bank, stripe, payment.TakeBack, payment.Taken{Tenant: d.api, Rail: payment.Stripe, External: "pi_1", Currency: "KZT", Dispute: payment.Dispute{ID: "dp", Amount: 2000}})
	atStripe := figures{10_000, 12_000, -60, 0, -1940}
	d.wants(atStripe, atStripe, figures{11_940, 12_000, -60}, figures{11_940, 11_999, -59}, figures{11_940, 11_000, -1060, 0, 2000})
}

func TestMoneyOfTheSandboxIsLeftOut(t *testing.T) {
	d := aevion(t, fsmtest.Options{}, 7777)
	d.Equal(d.report(1).Items, []safeguarding.Item{})
	d.Equal(d.open().UsualDay(d.Clock.Std()), d.day(0))
	d.books(1, 10_000, payment.Receipt{External: "in", Reference: d.reference})
	d.state(1)
	d.wants(quiet)
}

func TestWhatVersion1HasImportedIsAtTheBank(t *testing.T) {
	d := aevion(t, fsmtest.Options{Version: 1}, 0)
	rows := []payment.Receipt{
		{External: "in", Checkout: d.checkout(payment.Bank, 10_000), Amount: 10_000, Currency: "KZT"}, {External: "stray", Amount: 40, Currency: "KZT"},
	}
	bank.By(d.Bank, bank.Root, payment.CreditReceipts, payment.Receipts{Tenant: d.api, Rail: payment.Bank, Rows: rows})
	d.outcome(payment.Outcome{Payout: d.payout(), External: "out"})
	open := d.payout()
	d.As(bank.Root)
	_ = fsmtest.Rejects(d.Machine, fsm.RaiseAlarm, fsm.AlarmChange{Kind: fsm.Safeguarding}, fsm.ErrUnknownAlarm)
	fsmtest.Must(d.Machine, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
	d.AsNode(func() {
		for ready := false; !ready; d.Bank.Read(func(v *store.View) { ready = ledger.Ready(v) }) {
			fsmtest.Must(d.Machine, fsm.FillIndexes, fsm.Nothing{})
			fsmtest.Must(d.Machine, ledger.IndexLines, fsm.Nothing{})
		}
	})
	d.unstated = 9040
	d.books(2, -1000, naming(open, "later", false))
	d.on(3)
	d.state(3)
	d.wants(figures{9040, 8999, 1, 40}, figures{8040, 8999, 1, 40, -1000}, figures{8040, 7998, 2, 40})
}

func TestEntriesAreBoundedAndTheFiguresCountAll(t *testing.T) {
	d := funded(t)
	for i := range 1100 {
		if d.books(1, -1, payment.Receipt{External: fmt.Sprint("fee ", i)}); i%250 == 0 {
			d.state(0)
		}
	}
	d.state(1)
	d.wants(figures{8900, 10_000, 0, -1100})
	d.Equal([]int{len(d.item(1).Between), d.item(1).Omitted}, []int{safeguarding.MaxEntries, 900})
}

func TestTheReportIsWrittenInThreeFormats(t *testing.T) {
	d := funded(t)
	d.books(1, -30, payment.Receipt{External: "fee\x1b[2J"})
	d.state(1)
	written := func(day int, format string) string {
		var text strings.Builder
		d.must(d.report(day).Write(&text, format))
		return strings.Join(strings.Fields(text.String()), " ")
	}
	date := d.day(1).String()
	d.Equal(written(1, "table"), "At the end of "+date+" API ACCOUNT CURRENCY BANK OWED OWN UNMATCHED IN TRANSIT DIFFERENCE SHORTFALL SHORTFALL NOW aevion "+iban+
		" KZT 99.70 100.00 0.00 -0.30 0.00 0.00 0.30 0.30 Between the bank and aevion, in KZT DATE FIGURE KIND AMOUNT REFERENCE "+date+" unmatched waiting -0.30 fee\\x1b[2J"+
		" The bank now holds 0.30 KZT less than aevion owes.")
	d.Equal(written(2, "csv"), "api,account,currency,bank,owed,own,unmatched,inTransit,difference,shortfall,shortfallNow,carriedFrom aevion,"+iban+",KZT,,100.00,0.00,-0.30,0.00,,0.30,0.30,")
	if got := written(2, "json"); !strings.Contains(got, `"bank": null, "owed": 10000, "own": 0, "unmatched": -30, "inTransit": 0, "difference": null`) {
		t.Error(got)
	}
	if got := written(1, "json"); !strings.Contains(got, `"shortfall": 30, "shortfallNow": 30`) {
		t.Error(got)
	}
}
