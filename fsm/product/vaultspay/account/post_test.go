package account_test

import (
	"regexp"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/store"
)

func TestHoldsAndTransfersShareBalanceAndCredit(t *testing.T) {
	f := newFixture(t)
	other := f.Account(f.own.Holder, "AED").Number
	f.refuses(step{Hold: 1001}, ledger.ErrInsufficient)
	f.Lend(f.own.Number, 500)
	held := f.do(step{Hold: 1200})
	f.refuses(step{To: other, Amount: 301}, ledger.ErrInsufficient)
	f.do(step{To: other, Amount: 300})
	f.refuses(step{Hold: 1}, ledger.ErrInsufficient)
	f.do(step{Transaction: held.Number, Hold: 400, Movement: account.Purchased, Amount: 790, Charges: 10})
	f.Equal(f.Funds(f.own.Number), account.Funds{Available: -500, Held: 400, CreditLimit: 500})
	f.Equal(len(f.alarms()), 0)

	f.Lend(f.own.Number, 0)
	f.Equal(f.alarms(), []string{account.Overdrawn})
	f.CheckInvariants()
	f.do(step{Transaction: held.Number})
	f.Equal(f.Funds(f.own.Number), account.Funds{Available: -100})
}

func TestFactsArePostedToTheClosedAccountOfADeletedHolder(t *testing.T) {
	f := newFixture(t)
	f.do(step{Movement: account.TransferOut, Amount: 1000})
	fsmtest.Rejects(f.Machine, holder.Delete, holder.Deletion{Holder: f.own.Holder}, holder.ErrInUse)
	fsmtest.Must(f.Machine, account.UpdateAccount, account.Update{Account: f.own.Number, Status: account.Closed})
	fsmtest.Must(f.Machine, holder.Delete, holder.Deletion{Holder: f.own.Holder})
	for _, c := range []struct {
		movement      account.Movement
		charges, want ledger.Amount
	}{
		{account.Purchased, 2, -12}, {account.Withdrawn, 1, -23}, {account.DisputeDebit, 0, -33}, {account.DepositReversed, 0, -43},
		{account.Refunded, 0, -33}, {account.TransferReturned, -1, -22}, {account.DisputeCredit, 0, -12}, {account.TransferIn, 0, -2},
		{account.Deposited, 0, 8},
	} {
		f.do(step{Movement: c.movement, Amount: 10, Charges: c.charges})
		f.Equal(f.Funds(f.own.Number).Available, c.want)
		f.Equal(f.alarms(), []string{account.Overdrawn})
		f.Read(func(v *store.View) {
			books := payment.BooksOf(v, f.own.Tenant)[0]
			f.Equal([]ledger.Amount{books.Actual(), books.Expected()}, []ledger.Amount{c.want, c.want})
		})
	}
}

func TestReferencesAndUUIDsHoldForEverInTheirAppOnly(t *testing.T) {
	f := newFixture(t)
	message := step{Movement: account.Purchased, Amount: 5, Reference: "one"}
	first := f.do(message)
	f.Advance(4000 * store.Day)
	f.Equal(f.do(message), first)
	f.refuses(step{Movement: account.Refunded, Reference: "one"}, account.ErrReference)
	f.Equal(regexp.MustCompile(`^\w{8}-\w{4}-4\w{3}-[89ab]\w{3}-\w{12}$`).MatchString(first.UUID()), true)
	guess, other := account.Transaction{Number: first.Number}, f.NewApp().Server.Tenant
	f.Read(func(v *store.View) {
		for id, want := range map[string]bool{first.UUID(): true, strings.ToUpper(first.UUID()): true, "2": true, guess.UUID(): false, "": false, "ab": false} {
			_, found := account.FindTransaction(v, first.Tenant, id)
			_, foreign := account.FindTransaction(v, other, id)
			f.Equal([]any{id, found, foreign}, []any{id, want, false})
		}
		_, used := messages.Find(v, other, "one")
		f.Equal(used, false)
	})
}

func TestChargesRoundHalfUp(t *testing.T) {
	f := newFixture(t)
	f.Set("VAULTSPAY_CHARGES", `[{"transactionType":"PURCHASE","foreign":true,"percent":"2.00"},{"transactionType":"PURCHASE","fixed":7}]`)
	f.Read(func(v *store.View) {
		for amount, want := range map[ledger.Amount]ledger.Amount{0: 0, 24: 7, 25: 8, 10_000: 207, ledger.MaxAmount: 180_143_985_094_827} {
			f.Equal(account.ChargesOf(v, account.Purchase, true, amount).Total(), want)
		}
		f.Equal(account.ChargesOf(v, account.Purchase, false, 10_000), account.Charges{{Amount: 7, Fixed: 7}})
		f.Equal(len(account.ChargesOf(v, account.Transfer, true, 10_000)), 0)
	})
}
