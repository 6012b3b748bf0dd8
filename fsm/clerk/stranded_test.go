package clerk_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/store"
)

func (o *office) refusesFor(wish store.ID, refusal *fsm.Rejection, detail string) {
	o.Helper()
	if listed, _ := refusal.Detail(detail); wish == "" || !strings.Contains(listed.Text, string(wish)) {
		o.Errorf("%v does not name the request %q", refusal, wish)
	}
}

func TestAPeriodIsNotClosedWhileARequestWouldBookIntoIt(t *testing.T) {
	for name, isInTheWay := range map[string]bool{
		"correct": true, "reverse": true, "book a line": true, "undo a line": true, "dismiss a line": false, "open an account": false, "thaw": false,
	} {
		t.Run(name, func(t *testing.T) {
			o, _, wish := askUnderDualControl(t, guards[name])
			closing := book.Closing{Ledger: "shop", Through: ledger.DayOf(o.Clock)}
			o.Advance(2 * store.Day)
			o.CloseThrough("shop", closing.Through-400)
			if isInTheWay {
				o.refusesFor(wish, fsmtest.Rejects(o.Machine, book.ClosePeriod, closing, approval.ErrPending), "approvalIds")
				bank.By(o.Bank, o.second, approval.ApproveWish, approval.Decide{ID: wish})
			}
			fsmtest.Must(o.Machine, book.ClosePeriod, closing)
		})
	}
}

func TestNoClosingWaitsForAnExpiredRequestOrOneOfAnotherLedger(t *testing.T) {
	o, _, _ := askUnderDualControl(t, guards["correct"])
	day := ledger.DayOf(o.Clock)
	o.Advance(2 * store.Day)
	o.CloseThrough(identity.AEVION, day)
	o.Advance(approval.Lifetime)
	o.CloseThrough("shop", day)
}

func TestAPeriodIsNotClosedWhileAnImportWaits(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}))
	o.SwitchDualControlOn()
	o.As(fsm.Actor{Kind: fsm.Operator, ID: "coffer", From: "erin@a"})
	wish, _ := fsmtest.Rejects(o.Machine, book.BeginImport, book.Import{Ledger: "shop", File: "hash", Transactions: 1}, fsm.ErrSecondOperator).Detail("approvalId")
	closing := book.Closing{Ledger: "shop", Through: ledger.DayOf(o.Clock) - 1}
	o.refusesFor(store.ID(wish.Text), fsmtest.Rejects(o.Machine, book.ClosePeriod, closing, approval.ErrPending), "approvalIds")
}

func TestVersion6ClosesOverAPendingRequestAsItsReleaseDoes(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{Version: 6}), identity.Accountant)
	day := ledger.DayOf(o.Clock)
	o.Equal(bank.By(o.Bank, o.first, clerk.Do, o.correction(5)).Wish != "", true)
	o.Advance(2 * store.Day)
	o.CloseThrough("shop", day)
	bank.By(o.Bank, o.program, book.ChangeAccount, book.Change{Name: "bob", SetStatus: true, Status: ledger.Closed})
}

func TestAnAccountIsNotClosedWhileARequestWouldPostOnIt(t *testing.T) {
	o, _, wish := askUnderDualControl(t, guards["correct"])
	closing := book.Change{Name: "bob", SetStatus: true, Status: ledger.Closed}
	o.refusesFor(wish, fsmtest.Rejects(o.Machine, book.ChangeAccount, closing, approval.ErrPending), "approvalIds")
	bank.By(o.Bank, o.second, approval.RejectWish, approval.Decide{ID: wish})
	fsmtest.Must(o.Machine, book.ChangeAccount, closing)
}

func TestAWalletIsNotClosedWhileARequestWouldPayIntoIt(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}), identity.MoneyAdmin)
	eve := o.Register("eve@example.org")
	purse := o.Open("KZT", "", 0)
	o.As(o.first)
	transfer := approval.ActOf("transfer", wallet.TransferFunds, wallet.Transfer{From: o.Open("KZT", "", 10_000), To: purse, Amount: 500})
	transfer.Roles = []string{identity.MoneyAdmin}
	wish := fsmtest.Must(o.Machine, approval.AskFor, transfer).Wish.ID
	o.As(eve)
	_ = fsmtest.Rejects(o.Machine, wallet.CloseWallet, wallet.Close{ID: purse}, wallet.ErrPayouts)
	bank.By(o.Bank, o.second, approval.RejectWish, approval.Decide{ID: wish})
	fsmtest.Must(o.Machine, wallet.CloseWallet, wallet.Close{ID: purse})
}

func TestABankAccountStaysWhileARequestNeedsIt(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}), identity.Treasurer)
	o.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "savings")
	o.As(bank.Root)
	fsmtest.Must(o.Machine, book.Bind, bank.FurtherBinding("shop", "savings"))
	savings := book.Retirement{Ledger: "shop", BankAccount: "savings"}

	upload := bank.By(o.Bank, o.first, clerk.Do, clerk.TaskOf("", payment.AllowFile, payment.WantedFile{Tenant: "shop@savings", SHA256: "hash"})).Wish
	o.refusesFor(upload, fsmtest.Rejects(o.Machine, book.Unbind, savings, payment.ErrStillInUse), "reason")

	o.As(o.program)
	line := o.ImportLineAt("savings", payment.Line{Day: payment.DayOf(o.Clock), Amount: 70, Currency: "EUR"}, payment.Receipt{})
	o.As(bank.Root)
	back := bank.By(o.Bank, o.first, clerk.Do, clerk.TaskOf("shop", book.BookLine, book.LineBooking{Line: line, Payer: "sealed"})).Wish
	o.refusesFor(back, fsmtest.Rejects(o.Machine, book.Retire, savings, payment.ErrStillInUse), "reason")
	bank.By(o.Bank, o.second, approval.RejectWish, approval.Decide{ID: back})
	fsmtest.Must(o.Machine, book.Retire, savings)
}
