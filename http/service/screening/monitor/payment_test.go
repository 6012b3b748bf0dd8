package monitor

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	pay "coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

func TestOwnMovesFeesAndBlockedMoneyAreNoPayments(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Unchecked: true}, testPostings)
	ann := store.ID(b.Register("ann@example.org").ID)
	first := b.Open("KZT", "first", 50_000)
	deposited := sizeOf(b)
	second := b.Open("KZT", "second", 0)
	b.Advance(30 * day)
	fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{From: first, To: second, Amount: 5000, Booking: bank.Transfers})
	blocked := ledger.System(identity.AEVION, ledger.Blocked, "KZT")
	post(b, first, ledger.System(identity.AEVION, ledger.Fees, "KZT"), 5000)
	post(b, first, blocked, 5000)
	post(b, blocked, first, 5000)
	fsmtest.Must(b.Machine, ledger.AppendExternal, ledger.External{Kind: "note", Currency: "KZT", Amount: 5000})
	fsmtest.Must(b.Machine, wallet.WithdrawFunds, wallet.Payment{Wallet: second, Amount: 1000, Booking: bank.Withdrawals})
	b.Equal(alertsOn(b, ann, large1000), [][]uint64{{deposited}, {sizeOf(b)}})
	b.Equal(alertsOn(b, ann, silentAMonth), [][]uint64{{sizeOf(b)}})
}

func TestTheWalletsOfAUserCountTogetherByCurrency(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann := store.ID(b.Register("ann@example.org").ID)
	var want []uint64
	for _, name := range []string{"first", "second", "third"} {
		b.Open("KZT", name, 950)
		want = append(want, sizeOf(b))
		b.Open("USD", name+" in dollars", 950)
		fsmtest.Must(b.Machine, ledger.AppendExternal, ledger.External{Kind: "note", Currency: "KZT", Amount: 950})
	}
	b.Equal(alertsOn(b, ann, threeBelow), [][]uint64{want})
	b.Equal(heightsOf(judgeAll(b, NewJudge(rulesOf(threeBelow), want[2]-1))[0]), want)
}

func TestAPayoutCountsOnceAndWithoutItsFee(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann := b.Register("ann@example.org")
	b.Verify()
	from := b.Open("KZT", "", 999)
	fsmtest.Must(b.Machine, wallet.DepositFunds, wallet.Payment{Wallet: from, Amount: 999, Booking: bank.Deposits})
	fsmtest.Must(b.Machine, wallet.DepositFunds, wallet.Payment{Wallet: from, Amount: 999, Booking: bank.Deposits})
	var paid pay.PaidOut
	for _, amount := range []ledger.Amount{999, 1000} {
		paid = fsmtest.Must(b.Machine, pay.RequestPayout, pay.Payout{Method: "card", Destination: "sealed", Transfer: wallet.Transfer{Booking: bank.Withdrawals, From: from, Amount: amount}})
	}
	bank.By(b, b.Admin(), pay.ApprovePayout, pay.Review{ID: paid.Payment.ID})
	bank.By(b, b.Admin(), pay.SettlePayout, pay.Review{ID: paid.Payment.ID, External: "line"})
	b.Equal(paid.Moved.Fee, ledger.Amount(1))
	b.Equal(judgeAll(b, NewJudge(rulesOf(large1000), 0)), []screening.Raised{{
		Rule: large1000, Transactions: []string{paid.Moved.Out},
		Customer: screening.Ref{ID: store.ID(ann.ID), Kind: screening.Customer, Tenant: identity.AEVION, Owner: store.ID(ann.ID)},
	}})
}

func TestTheUsersOfPartnersAndAppsAreCustomers(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	p := b.NewPartner()
	deposit := p.Deposit(p.Pesos, 1000)
	app := b.NewApp()
	holder := b.VerifiedHolder("bob")
	app.Fund(app.Account(holder.Number, "AED").Number, 1000)
	raised := judgeAll(b, NewJudge(rulesOf(screening.Rule{Name: Large, Currency: "COP", Amount: 1000}, screening.Rule{Name: Large, Currency: "AED", Amount: 1000}), 0))
	b.Equal(len(raised), 2)
	b.Equal(raised[0].Customer, screening.Ref{ID: store.ID(p.User.ID), Kind: screening.Customer, Tenant: p.User.Tenant, Owner: store.ID(p.User.ID)})
	b.Equal(heightsOf(raised[0]), []uint64{ledger.HeightOf(deposit.Transaction)})
	b.Equal(raised[1].Customer, screening.Ref{ID: holder.User, Kind: screening.Customer, Tenant: holder.Tenant, Owner: holder.User})
}

func TestAPartysAccountsCountTogether(t *testing.T) {
	b := openLedger(t)
	b.OpenAccounts(ledger.Liability, "KZT", book.Unlimited, "savings", "joint")
	ann := nameParty(b.Bank, "ann", "ann", "savings", "joint", outside)
	bob := nameParty(b.Bank, "bob", "bob", "joint")
	var heights []uint64
	for _, m := range [][2]string{{outside, "savings"}, {"ann", "savings"}, {"savings", "joint"}, {outside, "joint"}, {"bob", "ann"}, {"cy", "joint"}} {
		b.Advance(10 * hour)
		b.pay(m[0], m[1], 950)
		heights = append(heights, sizeOf(b.Bank))
	}
	b.pay("savings", outside, 1)
	b.Equal(alertsOn(b.Bank, ann, threeBelow), [][]uint64{{heights[0], heights[3], heights[4]}})
	b.Equal(alertsOn(b.Bank, bob, threeBelow), [][]uint64{{heights[2], heights[3], heights[5]}})
	b.Equal(judgeAll(b.Bank, NewJudge(rulesOf(threeBelow), heights[3])), judgeAll(b.Bank, NewJudge(rulesOf(threeBelow), 0)))
}

func TestAJudgeFollowsAPartyThatGetsAnotherAccount(t *testing.T) {
	b := openLedger(t)
	nameParty(b.Bank, "ann", "ann")
	b.pay(outside, "ann", 950)
	b.pay(outside, "bob", 950)
	j := NewJudge(rulesOf(threeBelow), 0)
	b.Equal(len(judgeAll(b.Bank, j)), 0)
	nameParty(b.Bank, "ann", "ann", "bob")
	b.pay(outside, "ann", 950)
	b.Equal(len(judgeAll(b.Bank, j)), 1)
}

func TestOneTransactionHasManyPayeesAFeeAndTwoCurrencies(t *testing.T) {
	b := openLedger(t)
	b.OpenAccounts(ledger.Revenue, "KZT", 0, "fees")
	b.OpenAccounts(ledger.Liability, "EUR", book.Unlimited, "ann-eur", "bob-eur")
	ann := nameParty(b.Bank, "ann", "ann", "ann-eur")
	done := b.Book(bank.Move("ann", "bob", 333), bank.Move("ann", "cy", 333), bank.Move("ann", "dee", 333), bank.Move("ann", "fees", 50), bank.Move("bob-eur", "ann-eur", 1000))
	b.Equal(alertsOn(b.Bank, ann, large1000), [][]uint64(nil))
	b.Equal(alertsOn(b.Bank, ann, largeInEuros), [][]uint64{{sizeOf(b.Bank)}})
	b.Equal(backtestOf(b.Bank, threeOthers, 0, 0).Examples, []screening.Raised{{
		Rule: threeOthers, Customer: screening.Ref{ID: ann, Kind: screening.Party, Tenant: "shop"}, Transactions: []string{done.ID},
	}})
}

func TestMoneyThatComesAndLeavesInOneTransactionCountsOnBothSides(t *testing.T) {
	b := openLedger(t)
	b.Book(bank.Move(outside, "ann", 5000), bank.Move("ann", outside, 4900))
	both := sizeOf(b.Bank)
	passing := screening.Rule{Name: PassThrough, Currency: "KZT", Amount: 1000, Hours: 1}
	b.Equal(alertsOn(b.Bank, accountOf(b.Bank, "ann"), large1000), [][]uint64{{both}, {both}})
	b.Equal(alertsOn(b.Bank, accountOf(b.Bank, "ann"), passing), [][]uint64{{both}})

	b.Book(bank.Move(outside, "bob", 5000), bank.Move("bob", outside, 100))
	b.Book(bank.Move("bob", outside, 4500))
	b.Equal(alertsOn(b.Bank, accountOf(b.Bank, "bob"), passing), [][]uint64{{both + 1, both + 2}})
}

func TestAnErasedTransactionStillCounts(t *testing.T) {
	b := openLedger(t)
	first := b.Book(bank.Move(outside, "ann", 950))
	second := b.Book(bank.Move(outside, "ann", 950))
	b.Erase(second.Entry)
	b.Advance(day)
	third := b.Book(bank.Move(outside, "ann", 950))
	b.Equal(backtestOf(b.Bank, threeBelow, ledger.DayOf(b.Clock), 0).Examples[0].Transactions, []string{first.ID, second.ID, third.ID})
}
