package custody_test

import (
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/custody/address"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/settings"
	"coffer/store"
)

func TestTheDigestIsThatOfTheContract(t *testing.T) {
	w := custody.Withdrawal{
		ID: "wd_01J8ZQ4T7M5V9K2XBN3C6D8F0G", CreatedAt: store.TimeOf(time.Date(2026, 1, 5, 10, 0, 0, 0, time.UTC)),
		Terms: custody.Terms{Asset: "BTC", Network: bitcoin, Amount: large, To: "bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu"},
	}
	if got := w.Digest(); got != "8acc19e6160d69ea84d08d68310b507210a81127060b15975fa296d5d5b4763d" {
		t.Error(got)
	}
}

func (d *desk) cannotSign(w custody.Withdrawal) {
	d.Helper()
	d.As(d.operator)
	fsmtest.Rejects(d.Machine, custody.Sign, signature(w), member.ErrState)
}

func TestTimeFreesOnlyWhatWaitsForSignatures(t *testing.T) {
	d := start(t)
	unsigned, travelling, signed := d.request(100), d.request(large), d.signed(200)
	d.wait(store.Day - store.Minute)
	d.Equal(d.status(unsigned.ID), custody.AwaitingSignatures)
	d.Advance(2 * store.Minute)
	d.operator = d.LogIn(d.operator)
	d.cannotSign(unsigned)
	d.wait(0)
	d.Equal([]custody.Status{d.status(unsigned.ID), d.status(travelling.ID), d.status(signed)}, []custody.Status{custody.RolledBack, custody.AwaitingTravelRule, custody.Signed})
	d.Equal(d.books().Held, large+200+2*fee)
}

func TestTheSandboxAnswersOnlyWhereNoSignerIs(t *testing.T) {
	d := start(t)
	fetched := d.signed(100)
	d.Set("VIRTUOZ_XPUB_BITCOIN", "")
	played, cancelled := d.signed(100), d.signed(100)
	bank.By(d.Bank, d.operator, custody.RollBack, custody.Rollback{ID: cancelled})
	d.wait(store.Minute)
	d.Equal([]custody.Status{d.status(fetched), d.status(played), d.status(cancelled)}, []custody.Status{custody.Signed, custody.Confirmed, custody.RolledBack})
}

func TestAWithdrawalFollowsItsTransfer(t *testing.T) {
	d := start(t)
	w := d.request(large)
	d.judge(w, compliance.Accepted)
	d.judge(w, compliance.Pending)
	d.cannotSign(w)
	d.judge(w, compliance.Rejected)
	d.judge(w, compliance.Accepted)
	d.Equal(d.status(w.ID), custody.RolledBack)
	d.Equal(d.books(), books{Available: coin, Custody: coin})
}

func TestNobodyDecidesOnTheTransactionOfAChain(t *testing.T) {
	d := start(t)
	d.As(d.officer)
	for _, id := range []store.ID{d.request(100).Transaction, d.report(d.in(2, "a", 5, 1)).Deposit.Transaction} {
		for _, o := range []funds.Outcome{funds.Approve, funds.Decline} {
			fsmtest.Rejects(d.Machine, funds.Resolve, funds.Decision{ID: id, Outcome: o}, member.ErrState)
		}
	}
}

func TestBankAndChainShareTheLimitAndTheSuspension(t *testing.T) {
	d := start(t)
	d.Set("VIRTUOZ_OUT_LIMIT", "600")
	w := d.request(coin / 100)
	fsmtest.Rejects(d.Machine, funds.RequestPayout, funds.Payout{Amount: 1, Currency: "USD"}, funds.ErrLimit)
	bank.By(d.Bank, d.officer, member.ChangeStatus, member.StatusChange{Order: member.Order{User: w.User}, Status: member.Suspended})
	d.cannotSign(w)
}

func TestCoinsThatGoAndComeAgainCountOnce(t *testing.T) {
	d := start(t)
	w, held := d.request(100), 100+fee
	d.Equal(d.flagged(d.report(gone(2, "first")).Deposit.Transaction), true)
	d.Equal(d.books(), books{Held: held, Owed: held})
	d.cannotSign(w)
	d.Equal(d.report(d.in(2, "first", coin, 4)).Applied, false)
	d.report(d.in(3, "0xFIRST", coin, 3))
	d.Equal(d.books(), books{Available: coin - held, Held: held, Custody: coin})
}

func TestADepositThatStaffHaveTakenBackIsNotTakenAgain(t *testing.T) {
	d := start(t)
	id := d.report(d.in(2, "a", 500, 3)).Deposit.Transaction
	bank.By(d.Bank, d.operator, funds.Flag, funds.Doubt{ID: id, Hold: true})
	bank.By(d.Bank, d.officer, funds.Resolve, funds.Decision{ID: id, Outcome: funds.Reverse})
	d.report(d.in(3, "a", 500, 4))
	d.report(gone(4, "a"))
	d.Equal(d.books(), books{Available: coin, Custody: coin})
}

func TestWhatFitsNoStepIsBookedAndFlagged(t *testing.T) {
	d := start(t)
	unsigned := d.report(out(2, d.request(100).ID, "a", 3)).Withdrawal
	paid := d.report(out(2, d.signed(100), "b", 3)).Withdrawal
	d.Equal([]bool{d.flagged(unsigned.Transaction), d.flagged(paid.Transaction)}, []bool{true, false})
	d.report(failed(3, paid.ID))
	d.Equal(d.flagged(paid.Transaction), true)
	late := bank.By(d.Bank, d.ann, custody.RollBack, custody.Rollback{ID: d.request(50).ID})
	d.Equal(d.flagged(d.report(out(4, late.ID, "c", 0)).Withdrawal.Claim), true)
	d.Equal(d.books(), books{Available: coin - 200 - 2*fee, Owed: 50 + fee, Custody: coin - 250})
}

// waitsInSuspense wants that of coins to the desk's address.
func (d *desk) waitsInSuspense() {
	d.Helper()
	id := d.report(d.in(9, "stray", 700, 3)).Deposit.Transaction
	d.Equal(d.house(ledger.Suspense, string(id)), ledger.Amount(700))
	d.Equal(d.flagged(id), true)
	d.report(gone(10, "stray"))
	d.Equal(d.house(ledger.Suspense, string(id)), ledger.Amount(0))
}

func TestAnAccountClosesOnlyWithoutIncomingCoins(t *testing.T) {
	d := start(t)
	bob, admin := d.Customer("bob"), d.Staff("ada", rbac.Admin)
	d.address = bank.By(d.Bank, bob, custody.Allocate, forBitcoin).Address.Text
	closing := member.StatusChange{Order: member.Order{User: store.ID(bob.ID)}, Status: member.Closed}
	d.report(d.in(2, "a", 5, 1))
	fsmtest.Rejects(d.Machine, member.ChangeStatus, closing, member.ErrState)
	d.report(gone(3, "a"))
	bank.By(d.Bank, admin, member.ChangeStatus, closing)
	d.waitsInSuspense()
}

func TestARestoreSkipsAddressesOnce(t *testing.T) {
	d, early := open(bank.New(t, fsmtest.Options{Version: 6})), forBitcoin
	d.Set(settings.LegacyBranchAfterRestore.Name, "0")
	early.Epoch = 2
	d.Equal(bank.By(d.Bank, d.Customer("bob"), custody.Allocate, early).Address.Index, uint32(1001))
	d.AsNode(func() { fsmtest.Must(d.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2}) })
	d.Equal(bank.By(d.Bank, d.Customer("eve"), custody.Allocate, forBitcoin).Address.Index, uint32(1002))
	d.address, _ = address.Derive(bitcoin, address.TestKey(bitcoin), 1000)
	d.waitsInSuspense()
	d.Set("AEVION_ENV", "production")
	d.Equal(d.report(custody.Observation{Type: custody.Heartbeat, Network: "tron"}).NextIndex, uint32(1000))
}

func TestAConfiguredNetworkFallsSilent(t *testing.T) {
	d := start(t)
	d.Read(func(v *store.View) {
		limit := custody.WatchOf(v, bitcoin).HeardAt.Add(10 * store.Minute)
		before, _ := custody.Silent(v, limit-1)
		after, _ := custody.Silent(v, limit)
		d.Equal([][]string{before, after}, [][]string{nil, {bitcoin}})
	})
}

func TestCoinsThatGoFlagEachOf501OpenWithdrawals(t *testing.T) {
	for version, want := range map[uint32]bool{5: false, 6: true} {
		d := open(bank.New(t, fsmtest.Options{Version: version}))
		oldest := d.request(100)
		d.Advance(store.Minute)
		for range 500 {
			d.request(100)
		}
		d.report(gone(2, "first"))
		d.Equal(d.flagged(oldest.Transaction), want)
	}
}
