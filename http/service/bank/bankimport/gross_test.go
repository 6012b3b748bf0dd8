package bankimport_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger/book"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

var ordersOfThree = [][3]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}}

// grossFiles are the rejection of the first payout, its debit and its credit.
func grossFiles() []string {
	return []string{ofFirst("RJCT", because("AC04", "")), notice("N1", debitOfFirst("D")), notice("N2", returnOfFirst("R"))}
}

func TestAPayoutThatIsBookedGrossNeedsNobodyInAnyOrder(t *testing.T) {
	files := grossFiles()
	for _, order := range ordersOfThree {
		t.Run(fmt.Sprint(order), func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 1)
			want := refunded
			if order[0] == 1 {
				want = payment.Returned
			}
			for range 2 {
				b.answer(files[order[0]], files[order[1]], files[order[2]])
				b.wants("", want)
				b.Equal(b.standing().Waiting, waits(nil))
			}
			b.answer(notice("N3", entry{day: 20, amount: -400, ref: "E", endToEnd: "FIRST"}))
			b.wants(modules.PayoutPaidTwice, want)
		})
	}
}

// rejectingShop is a ledger that has sent Ann's payout of 400. It fills the payout's ids into a file.
func rejectingShop(t *testing.T) (s shop, fill func(string) string) {
	t.Helper()
	s = newShop(t)
	s.post(0, "in", bank.Move("cash", "ann", 500))
	id := s.PayOut("rent", "ann", 400).ID
	batch := bank.By(s.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: "shop"})
	return s, strings.NewReplacer("MESSAGE", bankfile.MessageID(batch), "FIRST", string(id[len(id)-32:])).Replace
}

func (s shop) waitingLines() (rows []payment.Unmatched) {
	s.Read(func(v *store.View) { rows, _ = store.Collect(payment.AllUnmatched(v, "shop", true, nil), 10) })
	return rows
}

func TestALedgerRefundsAPayoutThatIsBookedGrossOnce(t *testing.T) {
	files := grossFiles()
	for _, order := range ordersOfThree {
		s, fill := rejectingShop(t)
		for _, file := range slices.Concat(order[:], order[:]) {
			s.state(fill(files[file]))
		}
		s.Equal(len(s.waitingLines()), 0)
		s.has("ann", 500)
		s.has("cash", -500)
	}
}

func TestAnImportDoesNotListADebitThatItsOwnCreditCancels(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 1)
	b.answer(grossFiles()[0])
	file := strings.ReplaceAll(statementOf(1, 5000, debitOfFirst("D"), returnOfFirst("R")), "FIRST", b.digits[0])
	for _, isDry := range []bool{true, false} {
		request := b.request(file)
		request.Origin.DryRun = isDry
		done, err := b.importer.Import(b.Context(), request)
		b.must(err)
		b.Equal([]any{len(done.Waiting), done.Totals[0].Waiting}, []any{0, bankimport.Sum{}})
	}
}

func TestOnlyAMarkedCreditOfItsAmountCancelsTheDebitOfARejectedPayout(t *testing.T) {
	debit := debitOfFirst("D")
	for name, c := range map[string]struct {
		lines   []entry
		alarm   string
		waiting waits
	}{
		"the credit has only the debit's reference": {[]entry{debit, {day: 2, amount: 400, ref: "D", reversal: true}}, "", nil},
		"a charge names the payout too": {
			[]entry{{day: 2, amount: -30, ref: "C", endToEnd: "FIRST"}, debit, returnOfFirst("R")}, "", waits{payment.OtherAmount: -30},
		},
		"the credit is not marked": {
			[]entry{debit, {day: 2, amount: 400, ref: "R", endToEnd: "FIRST"}}, "", waits{payment.OtherState: -400, payment.NoReturn: 400},
		},
		"the credit is smaller": {
			[]entry{debit, {day: 2, amount: 390, ref: "R", endToEnd: "FIRST", reversal: true}},
			modules.PayoutPaidTwice, waits{payment.OtherState: -400, payment.OtherAmount: 390},
		},
		"there are two debits":  {[]entry{debit, debitOfFirst("E"), returnOfFirst("R")}, modules.PayoutPaidTwice, waits{payment.OtherState: -400}},
		"there are two credits": {[]entry{debit, returnOfFirst("R"), returnOfFirst("S")}, "", waits{payment.OtherState: 400}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 1)
			b.answer(grossFiles()[0], statementOf(1, 5000, c.lines...))
			b.wants(c.alarm, refunded)
			b.Equal(b.standing().Waiting, c.waiting)
		})
	}
}

func TestACreditCancelsItsPartOfTheSumOfABatch(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 2)
	b.answer(grossFiles()[0], sumOfBatch(2, 800, "S"), grossFiles()[2], sumOfBatch(2, 800, "S"))
	b.wants("", refunded, paid)
	b.Equal(b.standing().Waiting, waits(nil))
}

func TestTheOutcomeThatFailedAPayoutStaysKnownAfterItsLines(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 1)
	outcome := "payout_id,outcome,reference,reason\npay_FIRST,returned,call-1,Not paid\n"
	b.answer(outcome, grossFiles()[1], grossFiles()[2], outcome)
	b.wants("", refunded)
	b.Equal(b.standing().Waiting, waits(nil))
}

func TestACreditWaitsIfStaffHaveChargedTheDebitToTheCustomer(t *testing.T) {
	files := grossFiles()
	s, fill := rejectingShop(t)
	s.state(fill(files[0]))
	s.state(fill(files[1]))
	charge := book.LineBooking{Line: s.waitingLines()[0].ID, Postings: []book.Posting{bank.Move("ann", "cash", 400)}}
	fsmtest.Must(s.Machine, book.BookLine, charge)
	s.Equal(s.state(fill(files[2])), []string{payment.OtherState})
}

func TestAnApprovedStatementIsMatchedIfTheRejectionOvertakesIt(t *testing.T) {
	s, fill := rejectingShop(t)
	file := fill(statementOf(1, 500, debitOfFirst("D"), returnOfFirst("R")))
	request := bankimport.Request{Origin: fsm.Origin{Actor: operator, DryRun: true}, Tenant: "shop", File: strings.NewReader(file), Planned: new(bankimport.Plan)}
	_, err := s.importer.Import(s.Context(), request)
	s.must(err)
	agreed, err := s.importer.Keep(s.Context(), operator, *request.Planned)
	s.must(err)
	s.state(fill(grossFiles()[0]))
	_, err = s.importer.Import(s.Context(), bankimport.Request{Origin: fsm.Origin{Actor: operator}, Tenant: "shop", File: strings.NewReader(file), Follows: agreed})
	s.must(err)
	s.Equal(len(s.waitingLines()), 0)
	s.has("ann", 500)
}
