package bankimport_test

import (
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/bank/banklink/double"
	"coffer/store"
)

const secondTenant = "shop@second"

// newUSShopWithTwoAccounts has accounts at two banks, with one company id.
func newUSShopWithTwoAccounts(t *testing.T) *usShop {
	t.Helper()
	s := newUSShop(t, double.US{})
	s.OpenAccounts(ledger.Asset, "USD", book.Unlimited, "second")
	bank.By(s.Bank, bank.Root, book.Bind, book.Binding{
		Ledger: "shop", BankAccount: "second", Bank: settings.Account{Name: "Example Inc", Number: "4400999999", BIC: "987654320"},
		Accounts: []string{"second"}, Limits: []book.DailyLimit{{Currency: "USD", Amount: 1000}},
	})
	profile := payment.ACHProfile{Routing: "987654320", CompanyID: "1999999999", Origin: "1999999999", Description: "PAYOUT"}
	bank.By(s.Bank, bank.Root, payment.SetACH, payment.ACHSetting{Tenant: secondTenant, Profile: profile})
	return s
}

// sendFrom exports one payout from a bank account, and returns its file.
func (s *usShop) sendFrom(bankAccount string, amount ledger.Amount, payer string) (file []byte) {
	s.Helper()
	to := usPayee(amount)
	to.Payer = payment.Payer{Name: payer}
	order := s.orderTo(to, amount)
	order.BankAccount = bankAccount
	s.payouts = append(s.payouts, fsmtest.Must(s.Machine, book.OrderPayout, order).State.ID)
	var plan bankexport.Plan
	var err error
	s.Read(func(v *store.View) {
		plan, err = bankexport.Order{Tenant: payment.TenantOf("shop", bankAccount), Format: bankfile.NACHA}.Plan(v, s.importer.Personal, s.Clock)
	})
	s.must(err)
	batch := bank.By(s.Bank, bank.Root, payment.ExportPayouts, plan.Export)
	s.Read(func(v *store.View) { file, err = bankexport.File(v, s.importer.Personal, batch, bankfile.NACHA) })
	s.must(err)
	return file
}

// returned is an entry of a file of returns.
type returned struct {
	amount ledger.Amount
	id     string // the payout's digits, or the payer of a WEB credit
}

// takeReturns imports one file of returns for all bank accounts that it concerns. The bank has replaced the trace numbers.
func (s *usShop) takeReturns(entries ...returned) bankimport.Result {
	s.Helper()
	day := s.Clock.Std().Format("060102")
	records := []string{
		"101 123456780 123456780" + day + "0600A094101EXAMPLE INC            EXAMPLE BANK",
		"5220EXAMPLE INC                         1999999999WEBP2P             " + day + "   1987654320000001",
	}
	var sum ledger.Amount
	for i, e := range entries {
		sum += e.amount
		records = append(records,
			fmt.Sprintf("621123456780%-17s%010d%-15s%-22sS 198765432000000%d", usPayee(e.amount).Number, e.amount, e.id, "BOB EXAMPLE", i+1),
			fmt.Sprintf("799R03091000019999999      98765432%44s98765432000000%d", "", i+1))
	}
	totals := fmt.Sprintf("%010d%012d%012d", 12345678*len(entries), 0, sum)
	records = append(records,
		fmt.Sprintf("8220%06d%s1999999999%25s987654320000001", 2*len(entries), totals, ""),
		fmt.Sprintf("9000001000001%08d%s", 2*len(entries), totals))
	request := bankimport.Request{Origin: fsm.Origin{Actor: operator}, Tenant: "shop", Reach: bankimport.WholeLedger}
	request.File = strings.NewReader(strings.Join(records, "\n"))
	done, err := s.importer.Import(s.Context(), request)
	s.must(err)
	return done
}

func TestEachBankAccountTakesOnlyItsOwnReturnsOfASharedFile(t *testing.T) {
	s := newUSShopWithTwoAccounts(t)
	s.sendFrom("main", 10, "")
	s.sendFrom("second", 20, "")
	done := s.takeReturns(returned{10, s.id(0)}, returned{20, s.id(1)})
	s.Equal(strings.Contains(strings.Join(done.Notes, " "), "matches no payout"), false)
	s.shows("failed failed")
	s.Equal([]ledger.Amount{s.payout(0).Out.ACH.ReturnedIn.Sum, s.payout(1).Out.ACH.ReturnedIn.Sum}, []ledger.Amount{10, 20})
}

func TestOneReturnDoesNotRefundPayoutsAtTwoBankAccounts(t *testing.T) {
	s := newUSShopWithTwoAccounts(t)
	s.sendFrom("main", 10, "Ann Example")
	s.sendFrom("second", 10, "Ann Example")
	done := s.takeReturns(returned{10, "ANN EXAMPLE"})
	s.shows("submitted submitted")
	s.Equal(strings.Contains(done.Notes[0], "also fits a payout of the bank account second"), true)
}

func TestASharedFileOfReturnsKeepsTheAnswerToALostPayout(t *testing.T) {
	burnt := newUSShopWithTwoAccounts(t)
	sent, err := bankfile.ReadSent(secondTenant, burnt.sendFrom("second", 20, ""))
	burnt.must(err)
	sent.BankAccount = "second"

	s := newUSShopWithTwoAccounts(t)
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2, OfAll: true, Sent: []payment.Sent{sent}})
	s.payouts = burnt.payouts
	s.sendFrom("main", 10, "")
	s.takeReturns(returned{20, s.id(0)}, returned{10, s.id(1)})
	s.payouts = nil
	s.order(20)
	s.shows("failed")
}
