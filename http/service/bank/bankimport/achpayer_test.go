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
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/bank/banklink/double"
	"coffer/store"
)

// orderOnBehalf orders two equal payouts of a person to one account, one for each of two businesses, and one without a payer.
func (s *usShop) orderOnBehalf() {
	key, err := s.importer.Personal.Of(s.Context(), "")
	s.must(err)
	person := payment.Payer{Name: "Ann Example"}
	amounts := []ledger.Amount{10, 10, 40, 80, 160}
	for i, payer := range []payment.Payer{person, person, {Name: "Acme", Business: true}, {Name: "Zenith", Business: true}, {}} {
		to := usPayee(amounts[i])
		to.Payer = payer
		order := bank.PayoutOrder(fmt.Sprint("payout-", i), "ann", amounts[i])
		order.Payee = personal.SealValue(key, to)
		s.payouts = append(s.payouts, fsmtest.Must(s.Machine, book.OrderPayout, order).State.ID)
		s.Advance(store.Second)
	}
}

func (s *usShop) exportedNACHA() (file []byte) {
	batch := bank.By(s.Bank, bank.Root, payment.ExportPayouts, s.plan(bankfile.NACHA).Export)
	s.Read(func(v *store.View) {
		var err error
		file, err = bankexport.File(v, s.importer.Personal, batch, bankfile.NACHA)
		s.must(err)
	})
	return file
}

// takeLine imports a statement with one line.
func (s *usShop) takeLine(code, amount int, text string) {
	s.Helper()
	s.takeAll(fmt.Sprintf("01,123456780,PAY,%[1]s,0600,1,,,2/\n02,PAY,123456780,1,%[1]s,,USD,2/\n03,4400123456,USD/\n"+
		"16,%[2]d,%[3]d,Z,B%[2]d-%[3]d,,%[4]s\n49,%[3]d,3/\n98,%[3]d,1,5/\n99,%[3]d,1,7/\n", s.Clock.Std().Format("060102"), code, amount, text))
}

// takeReturnOfWeb imports the return of a WEB credit of 10, which has the payer's name and not the payout's digits.
func (s *usShop) takeReturnOfWeb(trace string) {
	s.Helper()
	s.takeReturnOfWebDue(trace, s.Clock.Std().Format("060102"))
}

func (s *usShop) takeReturnOfWebDue(trace, due string) bankimport.Result {
	s.Helper()
	day := s.Clock.Std().Format("060102")
	return s.takeAll(strings.Join([]string{
		"101 123456780 123456780" + day + "0600A094101EXAMPLE INC            EXAMPLE BANK",
		"5220EXAMPLE INC                         1999999999WEBP2P             " + due + "   1987654320000001",
		fmt.Sprintf("621123456780%-17s0000000010%-15s%-22sS 1987654320000001", usPayee(10).Number, "ANN EXAMPLE", "BOB EXAMPLE"),
		fmt.Sprintf("799R03%s      98765432%44s987654320000001", trace, ""),
		"822000000200123456780000000000000000000000101999999999                         987654320000001",
		"9000001000001000000020012345678000000000000000000000010",
	}, "\n"))
}

func TestPayoutsWithPayersAreSettledByInnerBatchAndReturnedByTraceNumber(t *testing.T) {
	s := newUSShop(t, double.US{WantsBalance: true})
	s.orderOnBehalf()
	s.exportedNACHA()
	s.takeLine(466, 80, "ACH SETTLEMENT")
	s.shows("submitted submitted submitted settled submitted")
	for _, sum := range []int{20, 40, 160} {
		s.takeLine(466, sum, "ACH SETTLEMENT")
	}
	s.Equal(s.payout(1).Out.ACH.Trace, "123456780000004")
	s.takeReturnOfWeb("123456780000004")
	s.takeLine(257, 10, "ACH RETURN R03 IND ID ANN EXAMPLE")
	s.shows("settled returned settled settled settled")
	s.has("ann", -290)
}

func TestPayoutsWithPayersThatARestoreHasLostAreNotSentAgain(t *testing.T) {
	lost := newUSShop(t, double.US{})
	lost.orderOnBehalf()
	sent, err := bankfile.ReadSent("shop", lost.exportedNACHA())
	lost.must(err)

	s := newUSShop(t, double.US{})
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2, Sent: []payment.Sent{sent}})
	s.orderOnBehalf()
	s.shows("submitted submitted submitted submitted submitted")
	for _, sum := range []int{20, 40, 80, 160} {
		s.takeLine(466, sum, "ACH SETTLEMENT")
	}
	s.takeReturnOfWeb(lost.payout(0).Out.ACH.Trace)
	s.shows("returned settled settled settled settled")
}

// sendWebCredit sends a file with a payout of 10 to one account, and returns its day of payment as a NACHA file writes it.
func (s *usShop) sendWebCredit(payer string) (due string) {
	key, err := s.importer.Personal.Of(s.Context(), "")
	s.must(err)
	to := usPayee(10)
	to.Payer = payment.Payer{Name: payer}
	order := bank.PayoutOrder(fmt.Sprint("payout-", len(s.payouts)), "ann", 10)
	order.Payee = personal.SealValue(key, to)
	s.payouts = append(s.payouts, fsmtest.Must(s.Machine, book.OrderPayout, order).State.ID)
	return strings.Split(string(s.exportedNACHA()), "\n")[1][69:75]
}

func TestTheReturnOfAWebCreditIsFoundThoughTheBankHasReplacedItsTraceNumber(t *testing.T) {
	const banksOwn = "091000019999999"
	for name, c := range map[string]struct {
		secondPayer string
		daysBetween int
		want        string
	}{
		"another payer has paid the same":     {"Cara Example", 0, "failed submitted"},
		"the payer pays the same each week":   {"Ann Example", 7, "failed submitted"},
		"the payer has paid twice on one day": {"Ann Example", 0, "submitted submitted"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newUSShop(t, double.US{})
			due := s.sendWebCredit("Ann Example")
			for range c.daysBetween {
				s.Advance(store.Day)
			}
			s.sendWebCredit(c.secondPayer)
			for range 2 {
				s.takeReturnOfWebDue(banksOwn, due)
				s.shows(c.want)
			}
		})
	}
}

func TestTheReturnOfAWebCreditStaysKnownWhenAnEqualOneHasLeftSince(t *testing.T) {
	s := newUSShop(t, double.US{})
	due := s.sendWebCredit("Ann Example")
	s.takeReturnOfWebDue("091000019999999", due)
	s.sendWebCredit("Ann Example")
	s.Equal(s.takeReturnOfWebDue("091000019999999", due).Known, int64(1))
	s.shows("failed submitted")
}

func TestTheReturnOfARequeuedWebCreditIsFoundWithoutItsTraceNumber(t *testing.T) {
	s := newUSShop(t, double.US{})
	due := s.sendWebCredit("Ann Example")
	s.requeue()
	s.exportedNACHA()
	s.takeReturnOfWebDue("091000019999999", due)
	s.shows("failed")
}
