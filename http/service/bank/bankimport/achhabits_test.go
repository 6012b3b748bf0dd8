package bankimport_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/bank/banklink/double"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// sendUndebited lets the bank take a file, whose debits the test books itself.
func (s *usShop) sendUndebited(amounts ...ledger.Amount) {
	s.Helper()
	balance, bookings := s.bank.Balance, len(s.bank.Bookings)
	s.send(double.Handling{}, amounts...)
	s.bank.Balance = balance
	s.bank.Bookings = s.bank.Bookings[:bookings]
}

// debit books a debit, and returns the bank's reference.
func (s *usShop) debit(code string, amount ledger.Amount, customerReference string) string {
	return s.bank.Book(double.Movement{Amount: -int64(amount), Code: code, EndToEnd: customerReference, Text: "ACH PAYMENT"}).Reference
}

// returnNet has the bank return a payout without a credit, and returns the amount that it owes for that.
func (s *usShop) returnNet(payout int) ledger.Amount {
	balance, bookings := s.bank.Balance, len(s.bank.Bookings)
	s.bank.BringBack(s.id(payout))
	owed := s.bank.Balance - balance
	s.bank.Balance = balance
	s.bank.Bookings = s.bank.Bookings[:bookings]
	return ledger.Amount(owed)
}

// returnAs has the bank credit a return under a type code.
func (s *usShop) returnAs(code string, payout int) {
	s.bank.BringBack(s.id(payout))
	s.bank.Bookings[len(s.bank.Bookings)-1].Code = code
}

func TestADebitSettlesThePayoutWithItsIdentificationNumber(t *testing.T) {
	for _, code := range []string{"447", "451", "699"} {
		s := newUSShop(t, double.US{})
		s.sendUndebited(100, 26)
		s.sendUndebited(100)
		s.debit(code, 100, strings.ToUpper(s.id(0)))
		s.debit(code, 26, s.id(1))
		statement := s.night()
		s.takeAll(statement[0], statement[0])
		s.shows("settled settled submitted")
	}
}

func TestADebitWithTheNumberOfOnePayoutSettlesNoOtherFile(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(10)
	s.sendUndebited(100)
	s.debit("447", 100, s.id(0))
	s.takeAll(s.night()...)
	s.shows("submitted submitted no_match:100")
}

func TestDebitsWaitWhileTheyMayBeAnothers(t *testing.T) {
	type amounts = []ledger.Amount
	for name, c := range map[string]struct {
		files         []amounts
		code          string
		first, second amounts
		between, end  string
	}{
		"two files of one sum": {[]amounts{{100}, {100}}, "466", amounts{100}, amounts{100}, "submitted submitted no_match:100", "settled settled"},
		"a file, or one payout of another": {
			[]amounts{{100, 26, 8}, {100}}, "447", amounts{100}, amounts{134},
			"submitted submitted submitted submitted no_match:100", "settled settled settled settled",
		},
		"a file, or two others": {
			[]amounts{{10}, {30}, {20}}, "466", amounts{30}, amounts{30}, "submitted submitted submitted no_match:30", "settled settled settled",
		},
		"a file, or another less a return that is not imported": {
			[]amounts{{10, 20, 4}, {30}}, "466", amounts{30}, amounts{34},
			"submitted submitted submitted submitted no_match:30", "settled settled settled settled",
		},
		"one payout without a name": {
			[]amounts{{10, 20, 20}}, "447", amounts{10}, amounts{20, 20}, "submitted submitted submitted no_match:10", "settled settled settled",
		},
		"sums that fit in two ways": {
			[]amounts{{10, 20}, {10}, {20}}, "447", amounts{10, 20}, amounts{30},
			"submitted submitted submitted submitted no_match:10 no_match:20", "settled settled settled settled",
		},
		"two debits that may be foreign": {
			[]amounts{{100}}, "451", amounts{100, 100}, nil, "submitted no_match:100 no_match:100", "submitted no_match:100 no_match:100",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newUSShop(t, double.US{})
			for _, file := range c.files {
				s.sendUndebited(file...)
			}
			for day, want := range []string{c.between, c.end} {
				for _, amount := range [][]ledger.Amount{c.first, c.second}[day] {
					s.debit(c.code, amount, "")
				}
				statement := s.night()[0]
				s.takeAll(statement, statement)
				s.shows(want)
			}
		})
	}
}

// These files have the sum of twelve debits of 20, but cannot be paired up into them.
func TestAnImportSaysThatItHasNotTriedEveryWayOfItsDebits(t *testing.T) {
	s := newUSShop(t, double.US{})
	files := slices.Concat([]ledger.Amount{5, 15, 5}, slices.Repeat([]ledger.Amount{10}, 21), []ledger.Amount{5})
	for _, amount := range files {
		s.sendUndebited(amount)
	}
	for range 12 {
		s.debit("466", 20, "")
	}
	result := s.takeAll(s.night()...)
	s.Equal(len(result.Waiting), 12)
	s.Equal(strings.Count(strings.Join(result.Notes, " "), "has not tried them all"), 1)
}

func TestADebitThatMayBeForeignCountsOnlyNearTheDayOfItsFile(t *testing.T) {
	for days, want := range map[int]string{1: "settled", 20: "submitted no_match:100"} {
		s := newUSShop(t, double.US{})
		s.sendUndebited(100)
		for range days {
			s.night()
		}
		s.debit("451", 100, "")
		s.takeAll(s.night()...)
		s.shows(want)
	}
}

func TestAReversedDebitProvesNothing(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(100)
	s.sendUndebited(100)
	s.debit("466", 100, "")
	s.bank.Book(double.Movement{Amount: 100, Reversal: true})
	s.takeAll(s.night()...)
	s.debit("466", 100, "")
	s.takeAll(s.night()...)
	s.Equal([]payment.Status{s.payout(0).Status, s.payout(1).Status}, []payment.Status{payment.Submitted, payment.Submitted})
}

func TestADebitMayBeAFileLessItsReturn(t *testing.T) {
	for _, isDebitFirst := range []bool{false, true} {
		s := newUSShop(t, double.US{})
		s.sendUndebited(10, 20, 40)
		s.debit("466", 70-s.returnNet(0), "")
		files := s.night()
		if isDebitFirst {
			slices.Reverse(files)
		}
		s.takeAll(slices.Concat(files, files)...)
		s.shows("failed settled settled")
		s.has("cash", 60)
	}
}

func TestACreditUnderASharedCodeGivesNothingBackWithoutItsFile(t *testing.T) {
	for _, code := range []string{"142", "169", "261"} {
		s := newUSShop(t, double.US{})
		s.send(double.Handling{}, 10)
		s.takeAll(s.night()...)
		s.returnAs(code, 0)
		s.bank.Bookings[0].Text = "EXAMPLE LTD " + s.id(0)
		s.bank.Book(double.Movement{Amount: 10, Code: "142", Text: "TAX RETURN"})
		files := s.night()
		s.takeAll(files[1])
		s.shows("settled ach_return:10 no_match:10")
		s.takeAll(files[0])
		s.shows("returned no_match:10")
	}
}

func TestTwoCreditsWithoutNamesFindTwoReturnsOfTheirAmount(t *testing.T) {
	for _, code := range []string{"257", "142"} {
		s := newUSShop(t, double.US{BlanksIDs: true})
		s.send(double.Handling{}, 10, 10)
		s.takeAll(s.night()...)
		s.returnAs(code, 0)
		s.returnAs(code, 1)
		files := s.night()
		sum := bankimport.Sum{Lines: 2, Amount: 20}
		s.Equal(s.takeAll(files...).Totals, []bankimport.Totals{{Currency: "USD", File: sum, Booked: sum}})
		s.takeAll(files...)
		s.shows("returned returned")
		s.has("cash", 0)
		s.Read(func(v *store.View) {
			for _, id := range s.payouts {
				p, _ := payment.LedgerPayout(v, id)
				s.Equal(p.AwaitsReturn(v), false)
			}
		})
	}
}

// planOf makes the plan of a file, as two people would see it.
func (s *usShop) planOf(file string) (plan bankimport.Plan) {
	s.Helper()
	_, err := s.importer.Import(s.Context(), bankimport.Request{Origin: fsm.Origin{Actor: operator, DryRun: true}, Tenant: "shop", File: strings.NewReader(file), Planned: &plan})
	s.must(err)
	return plan
}

func (s *usShop) takeAsPlanned(file string, plan bankimport.Plan) {
	s.Helper()
	agreed, err := s.importer.Keep(s.Context(), operator, plan)
	s.must(err)
	_, err = s.importer.Import(s.Context(), bankimport.Request{Origin: fsm.Origin{Actor: operator}, Tenant: "shop", File: strings.NewReader(file), Follows: agreed})
	s.must(err)
}

func TestThePlanOfAFileShowsTheDebitsThatItMakesCertain(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 30)
	s.send(double.Handling{}, 30)
	statement := s.night()[0]
	plan := s.planOf(statement)
	s.Equal(len(plan), 2)
	for i, row := range plan {
		s.Equal([]any{row.Effect.Payout, row.Effect.Status, row.Waits}, []any{s.payouts[i], payment.Settled, ""})
	}
	s.takeAsPlanned(statement, plan)
	s.shows("settled settled")
}

func TestAWaitingDebitIsBookedOnlyByAPlanThatShowsIt(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(30)
	s.sendUndebited(30)
	s.debit("466", 30, "")
	first := s.night()[0]
	s.debit("466", 30, "")
	second := s.night()[0]
	plan := s.planOf(second)
	s.takeAll(first)
	s.takeAsPlanned(second, plan)
	s.shows("submitted submitted no_match:30 no_match:30")
	s.takeAsPlanned(second, s.planOf(second))
	s.shows("settled settled")
}

func TestThePlanOfAFileShowsEqualDebitsBesideOneThatIsCertainAlone(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(10, 20, 20)
	for _, amount := range []ledger.Amount{10, 20, 20} {
		s.debit("447", amount, "")
	}
	statement := s.night()[0]
	s.takeAsPlanned(statement, s.planOf(statement))
	s.shows("settled settled settled")
}

// Both payouts take each role, because the ids decide which of them is read first.
func TestAReturnedPayoutTakesItsDebitAfterTheRestOfItsFileIsSettled(t *testing.T) {
	amounts := []ledger.Amount{10, 20}
	for returned, want := range []string{"failed settled", "settled failed"} {
		s := newUSShop(t, double.US{})
		s.sendUndebited(amounts...)
		paid := 1 - returned
		s.debit("447", amounts[paid], s.id(paid))
		s.bank.BringBack(s.id(returned))
		s.takeAll(s.night()...)
		s.debit("447", amounts[returned], "")
		s.takeAll(s.night()...)
		s.shows(want)
	}
}

func TestADebitThatMayBeALostFilesSettlesNoOther(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(100)
	s.order(2)
	export := s.plan(bankfile.NACHA).Export
	lost := payment.Sent{Number: 9, Payouts: []string{"abcdef012345678"}, Date: export.Date}
	lost.ACH = payment.ACHFile{Created: export.ACH.Created, OfDay: 2, Sums: []payment.ACHSum{{Amount: 100}}}
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2, Sent: []payment.Sent{lost}})
	s.debit("466", 100, "")
	s.debit("447", 100, lost.Payouts[0])
	s.takeAll(s.night()...)
	s.shows("submitted approved no_match:100 payout_lost:100")
}

func TestADebitThatMayBeOneOfSeveralLostPayoutsSettlesNoOther(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(100)
	s.order(2)
	export := s.plan(bankfile.NACHA).Export
	lost := payment.Sent{Number: 9, Payouts: []string{"abcdef012345678", "abcdef012345679"}, Date: export.Date}
	lost.ACH = payment.ACHFile{Created: export.ACH.Created, OfDay: 2, Sums: []payment.ACHSum{{Amount: 130}}}
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2, Sent: []payment.Sent{lost}})
	s.debit("447", 100, "")
	s.debit("447", 30, "")
	s.takeAll(s.night()...)
	s.shows("submitted approved no_match:100 no_match:30")
}

// achHabits are how one bank writes its statements.
type achHabits struct {
	Debits     string // "named" or "unnamed" for each payout, or else for each "file" or each "day"
	DebitCode  string
	ReturnCode string
	Nets       bool
	BlanksIDs  bool // of returns
}

func randomACHHabits(random *rand.Rand) achHabits {
	pick := func(words ...string) string { return words[random.IntN(len(words))] }
	h := achHabits{Debits: pick("named", "unnamed", "file", "day"), DebitCode: pick("447", "451"), ReturnCode: pick("142", "169", "257", "261")}
	h.BlanksIDs = random.IntN(2) == 0
	if h.Debits == "file" || h.Debits == "day" {
		h.DebitCode = pick("447", "451", "466")
		h.Nets = random.IntN(2) == 0
	}
	return h
}

// achDays is what a bank has done in some days.
type achDays struct {
	files     []string
	debitedBy []string // the bank's reference for each payout
	returned  []int
}

// playACH sends two files on each of three days. Some files have the sum of the day before. From the second day on,
// the smallest payout of the day before comes back.
func (s *usShop) playACH(h achHabits, random *rand.Rand) (days achDays) {
	var second []ledger.Amount
	for day := range 3 {
		scale := ledger.Amount(1) << (4 * day)
		if day == 0 || random.IntN(2) == 0 {
			second = []ledger.Amount{2000 * scale, 8000 * scale}
		}
		var netted, ofDay ledger.Amount
		if day > 0 {
			payout := 4 * (day - 1)
			days.returned = append(days.returned, payout)
			if h.Nets {
				netted = s.returnNet(payout)
			} else {
				s.returnAs(h.ReturnCode, payout)
			}
		}
		for i, file := range [][]ledger.Amount{{2 * scale, 4*scale + 1}, second} {
			s.sendUndebited(file...)
			ofDay += file[0] + file[1]
			switch {
			case h.Debits == "named":
				days.debitedBy = append(days.debitedBy, s.debit(h.DebitCode, file[0], s.id(len(s.payouts)-2)), s.debit(h.DebitCode, file[1], s.id(len(s.payouts)-1)))
			case h.Debits == "unnamed":
				days.debitedBy = append(days.debitedBy, s.debit(h.DebitCode, file[0], ""), s.debit(h.DebitCode, file[1], ""))
			case h.Debits == "file" || i == 1:
				reference := s.debit(h.DebitCode, ofDay-netted, "")
				days.debitedBy = append(days.debitedBy, slices.Repeat([]string{reference}, len(s.payouts)-len(days.debitedBy))...)
				ofDay, netted = 0, 0
			}
		}
		days.files = append(days.files, s.night()...)
	}
	return days
}

// checkEnd checks that each payout has its own debit, and that nothing waits. A payout whose return is imported before
// its debit is failed instead of returned.
func (s *usShop) checkEnd(days achDays) {
	s.Helper()
	var want []string
	for i := range s.payouts {
		p := s.payout(i)
		switch {
		case !slices.Contains(days.returned, i):
			want = append(want, "settled")
		case p.Status == payment.Failed:
			want = append(want, "failed")
		default:
			want = append(want, "returned")
		}
		reference, _, _ := strings.Cut(p.External, "#")
		s.Equal(fmt.Sprint("payout ", i, " has ", reference), fmt.Sprint("payout ", i, " has ", days.debitedBy[i]))
		s.Read(func(v *store.View) { s.Equal(p.AwaitsDebit(v) || p.AwaitsReturn(v), false) })
	}
	s.shows(strings.Join(want, " "))
	s.has("cash", ledger.Amount(-s.bank.Balance))
	s.has("ann", ledger.Amount(s.bank.Balance))
}

func TestEveryOrderOfFilesEndsAlikeUnderEveryHabit(t *testing.T) {
	const banks, orders = 12, 4
	seed := testenv.Seed(t)
	for number := range uint64(banks) {
		habits := randomACHHabits(rand.New(rand.NewPCG(seed, number)))
		for order := range uint64(orders) {
			t.Run(fmt.Sprintf("%+v in order %d", habits, order), func(t *testing.T) {
				s := newUSShop(t, double.US{BlanksIDs: habits.BlanksIDs})
				days := s.playACH(habits, rand.New(rand.NewPCG(seed+1, number)))
				random := rand.New(rand.NewPCG(seed+2+order, number))
				files := append(slices.Clone(days.files), days.files[random.IntN(len(days.files))])
				random.Shuffle(len(files), func(i, j int) { files[i], files[j] = files[j], files[i] })
				for _, file := range files {
					if isApproved := order%2 == 1; isApproved {
						s.takeAsPlanned(file, s.planOf(file))
					} else {
						s.takeAll(file)
					}
				}
				s.checkEnd(days)
			})
		}
	}
}
