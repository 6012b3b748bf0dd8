package bankimport_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/bank/payee"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// usShop is a ledger at a bank in the US.
type usShop struct {
	shop
	bank    *double.Bank
	payouts []store.ID
}

func newUSShop(t *testing.T, habits double.US) *usShop {
	t.Helper()
	s := &usShop{shop: shop{newBooks(t, fsmtest.Options{})}}
	s.CreateLedger("shop")
	s.OpenAccounts(ledger.Asset, "USD", book.Unlimited, "cash")
	s.OpenAccounts(ledger.Liability, "USD", book.Unlimited, "ann")
	bank.By(s.Bank, bank.Root, book.Bind, book.Binding{
		Ledger: "shop", Bank: settings.Account{Name: "Example Inc", Number: "4400123456", BIC: "123456780"},
		Accounts: []string{"cash"}, Limits: []book.DailyLimit{{Currency: "USD", Amount: 100_000_000}},
	})
	habits.Routing, habits.CompanyID = "123456780", "1999999999"
	profile := payment.ACHProfile{Routing: habits.Routing, CompanyID: habits.CompanyID, Origin: habits.CompanyID, Description: "PAYOUT", Balanced: habits.WantsBalance}
	bank.By(s.Bank, bank.Root, payment.SetACH, payment.ACHSetting{Tenant: "shop", Profile: profile})
	s.bank = double.NewUS(double.New("4400123456", "USD", s.Clock.Std()), habits)
	s.bank.BAI2 = true
	return s
}

func usPayee(amount ledger.Amount) payment.BankAccount {
	return payment.BankAccount{Number: fmt.Sprint(7700, amount), BankCode: "987654320", Owner: "Bob Example", Business: amount%2 == 1}
}

// order pays each amount to an account of its own. Odd ones go to businesses.
func (s *usShop) order(amounts ...ledger.Amount) {
	for _, amount := range amounts {
		s.payouts = append(s.payouts, fsmtest.Must(s.Machine, book.OrderPayout, s.orderTo(usPayee(amount), amount)).State.ID)
	}
}

// orderTo returns the order of the next payout.
func (s *usShop) orderTo(to payment.BankAccount, amount ledger.Amount) book.PayoutOrder {
	key, err := s.importer.Personal.Of(s.Context(), "")
	s.must(err)
	order := bank.PayoutOrder(fmt.Sprint("payout-", len(s.payouts)), "ann", amount)
	order.Payee = personal.SealValue(key, to)
	return order
}

func (s *usShop) plan(format string) (plan bankexport.Plan) {
	s.Helper()
	s.Read(func(v *store.View) {
		var err error
		plan, err = bankexport.Order{Tenant: "shop", Format: format}.Plan(v, s.importer.Personal, s.Clock)
		s.must(err)
	})
	return plan
}

// send orders payouts, and lets the bank pay their file.
func (s *usShop) send(h double.Handling, amounts ...ledger.Amount) {
	s.Helper()
	s.order(amounts...)
	batch := bank.By(s.Bank, bank.Root, payment.ExportPayouts, s.plan(bankfile.NACHA).Export)
	s.Read(func(v *store.View) {
		file, err := bankexport.File(v, s.importer.Personal, batch, bankfile.NACHA)
		s.must(err)
		_, err = s.bank.Receive(file, h)
		s.must(err)
	})
}

func (s *usShop) id(payout int) string { return string(s.payouts[payout][3:][:payment.ACHDigits]) }

// night returns all that the bank has written by the end of its day.
func (s *usShop) night() (files []string) {
	s.bank.CloseDay()
	s.Advance(store.Day)
	for _, f := range s.bank.Outbox {
		files = append(files, f.Text)
	}
	s.bank.Outbox = nil
	return files
}

func (s *usShop) takeAll(files ...string) (last bankimport.Result) {
	s.Helper()
	for _, file := range files {
		var err error
		last, err = s.importer.Import(s.Context(), bankimport.Request{Origin: fsm.Origin{Actor: operator}, Tenant: "shop", File: strings.NewReader(file)})
		s.must(err)
	}
	return last
}

func (s *usShop) payout(i int) (p payment.Payment) {
	s.Read(func(v *store.View) { p, _ = payment.LedgerPayout(v, s.payouts[i]) })
	return p
}

// shows compares the statuses of the payouts, followed by the waiting lines and the alarms.
func (s *usShop) shows(want string) {
	s.Helper()
	var words, waiting []string
	for i := range s.payouts {
		words = append(words, string(s.payout(i).Status))
	}
	s.Read(func(v *store.View) {
		for _, u := range payment.AllUnmatched(v, "shop", true, nil) {
			waiting = append(waiting, fmt.Sprint(u.Reason, ":", u.Amount))
		}
		for _, a := range fsm.Alarms(v) {
			waiting = append(waiting, a.Kind)
		}
	})
	slices.Sort(waiting)
	s.Equal(strings.Join(append(words, waiting...), " "), want)
}

func TestEveryOrderOfTheBanksFilesMovesTheMoneyOnce(t *testing.T) {
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	yes := func() bool { return random.IntN(2) == 0 }
	for range 12 {
		habits := double.US{WantsBalance: yes(), SumsReturns: yes(), TrimsLines: yes(), ReplacesTraces: yes()}
		habits.BlanksIDs = !habits.ReplacesTraces && yes()
		s := newUSShop(t, habits)
		s.send(double.Handling{AsOneSum: yes()}, 10, 21, 40, 83)
		s.bank.BringBack(s.id(0))
		files := s.night()
		s.send(double.Handling{AsOneSum: yes()}, 500)
		for _, payout := range []int{1, 2, 4} {
			s.bank.BringBack(s.id(payout))
		}
		files = slices.Concat(files, s.night())
		files = slices.Concat(files, files)
		random.Shuffle(len(files), func(i, j int) { files[i], files[j] = files[j], files[i] })
		s.takeAll(files...)

		s.has("cash", ledger.Amount(-s.bank.Balance))
		s.has("ann", -83)
		s.Read(func(v *store.View) {
			waiting, _ := store.Collect(payment.AllUnmatched(v, "shop", true, nil), 10)
			for i := range s.payouts {
				p, _ := payment.LedgerPayout(v, s.payouts[i])
				hasComeBack := p.Status == payment.Returned || p.Status == payment.Failed
				if hasComeBack == (i == 3) || p.AwaitsDebit(v) || p.AwaitsReturn(v) || len(waiting) > 0 {
					t.Fatalf("with %+v, payout %d is %+v, and these lines wait: %+v", habits, i, p, waiting)
				}
			}
		})
	}
}

func TestACreditAloneGivesNothingBack(t *testing.T) {
	s := newUSShop(t, double.US{SumsReturns: true})
	s.send(double.Handling{AsOneSum: true}, 10, 20)
	s.takeAll(s.night()...)
	s.bank.BringBack(s.id(0))
	s.bank.BringBack(s.id(1))
	files := s.night()
	s.takeAll(files[1])
	s.shows("settled settled ach_return:30")
	s.takeAll(files[0])
	s.shows("returned returned")
	s.Equal(s.payout(0).Out.Report.Reason, "R02")
}

func TestAnImportCountsASumOfReturnsAsBooked(t *testing.T) {
	s := newUSShop(t, double.US{SumsReturns: true})
	s.send(double.Handling{}, 10, 20)
	s.takeAll(s.night()...)
	s.bank.BringBack(s.id(0))
	s.bank.BringBack(s.id(1))
	sum := bankimport.Sum{Lines: 1, Amount: 30}
	done := s.takeAll(s.night()...)
	s.Equal([]any{done.New, len(done.Waiting), done.Totals}, []any{int64(1), 0, []bankimport.Totals{{Currency: "USD", File: sum, Booked: sum}}})
}

func TestTwoDebitsOfOneDaySettleTwoFilesOfTheirSum(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 10, 20)
	s.send(double.Handling{}, 30)
	done := s.takeAll(s.night()...)
	s.shows("settled settled settled")
	sum := bankimport.Sum{Lines: 2, Amount: -60}
	s.Equal([]any{done.New, len(done.Waiting), done.Totals}, []any{int64(2), 0, []bankimport.Totals{{Currency: "USD", File: sum, Booked: sum}}})
}

func TestARepeatedDebitSettlesNoLaterFileOfItsSum(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 30)
	s.bank.State()
	statement := s.bank.Outbox[0].Text
	s.takeAll(statement)
	s.send(double.Handling{}, 10, 20)
	s.takeAll(statement)
	s.shows("settled submitted submitted")
}

func TestCreditsThatFitSeveralReturnsWaitUntilPeopleNameOne(t *testing.T) {
	s := newUSShop(t, double.US{BlanksIDs: true})
	s.send(double.Handling{}, 10, 10)
	s.takeAll(s.night()...)
	s.bank.BringBack(s.id(0))
	files := s.night()
	s.bank.BringBack(s.id(1))
	later := s.night()
	done := s.takeAll(files[0], later[0], files[1])
	s.shows("returned returned ach_return:10")
	var line payment.Line
	s.Read(func(v *store.View) { line, _ = payment.LineOf(v, "shop", done.Waiting[0].Reference) })
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: line.ID(), Payouts: []payment.Share{{Payout: s.payouts[0]}}})
	s.takeAll(later[1])
	s.shows("returned returned")
	s.has("ann", 0)
}

func TestAReturnThatMatchesNothingHoldsUpNoOther(t *testing.T) {
	s := newUSShop(t, double.US{SumsReturns: true})
	s.send(double.Handling{}, 10)
	s.takeAll(s.night()...)
	foreign := double.Entry{Code: 22, Routing: "987654320", Account: "1", Amount: 7, ID: "OTHER", Trace: s.payout(0).Out.ACH.Trace, Class: "PPD", Day: "260101"}
	s.bank.Keep(double.Order{Batches: [][]double.Entry{{foreign}}})
	s.bank.BringBack("other")
	s.bank.BringBack(s.id(0))
	files := s.night()
	s.Equal(strings.Contains(s.takeAll(files[0]).Notes[0], "matches no payout"), true)
	s.takeAll(files[1])
	s.shows("returned ach_return:7")
}

func TestADisputedReturnMovesNothingAndAlarmsOnce(t *testing.T) {
	for _, code := range []string{"R24", "R61", "R77"} {
		s := newUSShop(t, double.US{})
		s.send(double.Handling{}, 10)
		s.takeAll(s.night()...)
		s.bank.BringBackFor(s.id(0), code)
		files := s.night()
		s.takeAll(files...)
		s.shows("settled ach_return:10 " + payment.ACHReturnUnclear)
		bank.By(s.Bank, bank.Root, fsm.DisarmAlarm, fsm.AlarmChange{Kind: payment.ACHReturnUnclear, Node: "shop/" + string(s.payouts[0])})
		s.takeAll(files...)
		s.shows("settled ach_return:10")
		s.has("ann", -10)
	}
}

func TestACorrectionStopsPayoutsToTheOldAccountOnly(t *testing.T) {
	for code, c := range map[string]double.Correction{
		"C01": {Account: "99"}, "C02": {Routing: "555555550"}, "C03": {Routing: "555555550", Account: "99"}, "C05": {Code: 32},
		"C06": {Account: "99", Code: 32}, "C07": {Routing: "555555550", Account: "12345678901234567", Code: 32},
	} {
		s := newUSShop(t, double.US{})
		s.send(double.Handling{}, 10)
		s.order(10, 20)
		s.bank.Correct(s.id(0), c)
		s.takeAll(s.night()...)
		for _, format := range []string{bankfile.NACHA, bankfile.CSV} {
			plan := s.plan(format)
			s.Equal([]any{plan.Export.Only, plan.Unfit[0].Payout}, []any{s.payouts[2:], string(s.payouts[1])})
		}
		s.Read(func(v *store.View) {
			p, _ := payment.LedgerPayout(v, s.payouts[0])
			details := personal.Value[payment.CorrectedDetails](s.importer.Personal.In(v), p.Out.ACH.Correction.Details)
			s.Equal([]any{p.Out.ACH.Correction.Code, details.Number, details.BankCode, details.AccountType == "savings"}, []any{code, c.Account, c.Routing, c.Code == 32})
			s.Equal(bytes.Contains(store.Encode(&p), []byte("555555550")), false)

			order := bankfile.Payout{Amount: 1, Currency: "USD", Method: payment.ToAccount, To: usPayee(10)}
			s.Equal(payment.ErrPayeeCorrected.Is(payee.CheckOrder(v, s.importer.Personal, "shop", &order, "")), true)
			order.To = usPayee(20)
			s.must(payee.CheckOrder(v, s.importer.Personal, "shop", &order, ""))
		})
	}
}

func TestTheThirtySeventhFileWaitsForTheNextDay(t *testing.T) {
	s := newUSShop(t, double.US{})
	for range payment.MaxACHFiles {
		s.send(double.Handling{}, 1)
	}
	s.order(2)
	s.Equal(strings.Contains(s.plan(bankfile.NACHA).Unfit[0].Reason, "at most 36"), true)
	late := payment.Export{Tenant: "shop", ACH: payment.ACHExport{Created: s.Clock}}
	s.As(bank.Root)
	_ = fsmtest.Rejects(s.Machine, payment.ExportPayouts, late, payment.ErrNothingApproved)
	s.night()
	s.Equal(len(s.plan(bankfile.NACHA).Payouts), 1)
}

var errCutShort = errors.New("the leader is gone")

// onlyOnce takes one command.
type onlyOnce struct {
	fsm.Proposer
	isUsed bool
}

func (o *onlyOnce) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	if o.isUsed {
		return fsm.Outcome{}, errCutShort
	}
	o.isUsed = true
	return o.Proposer.Propose(ctx, r)
}

func TestAnImportThatIsCutShortWithinASumGoesOn(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{AsOneSum: true}, slices.Repeat([]ledger.Amount{2}, bankimport.StepLines+10)...)
	statement := s.night()[0]
	failing := s.importer
	failing.Proposer = &onlyOnce{Proposer: s.importer.Proposer}
	_, err := failing.Import(s.Context(), bankimport.Request{Origin: fsm.Origin{Actor: operator}, Tenant: "shop", File: strings.NewReader(statement)})
	s.Equal(errors.Is(err, errCutShort), true)
	s.has("ann", -2*(bankimport.StepLines-1))
	s.takeAll(statement)
	s.shows(strings.TrimSpace(strings.Repeat("settled ", len(s.payouts))))
}

func TestAnApprovedReturnCountsWhetherOrNotItsDebitHasComeSince(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 10)
	s.bank.BringBack(s.id(0))
	files := s.night()
	request := bankimport.Request{Origin: fsm.Origin{Actor: operator, DryRun: true}, Tenant: "shop", File: strings.NewReader(files[0]), Planned: new(bankimport.Plan)}
	_, err := s.importer.Import(s.Context(), request)
	s.must(err)
	agreed, err := s.importer.Keep(s.Context(), operator, *request.Planned)
	s.must(err)
	s.takeAll(files[1])
	_, err = s.importer.Import(s.Context(), bankimport.Request{Origin: fsm.Origin{Actor: operator}, Tenant: "shop", File: strings.NewReader(files[0]), Follows: agreed})
	s.must(err)
	s.shows("returned")
}
