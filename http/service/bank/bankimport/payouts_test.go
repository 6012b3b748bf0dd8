package bankimport_test

import (
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/store"
)

func TestADebitWithAPartOfTheIDSettlesItsPayout(t *testing.T) {
	for length, want := range map[int]payment.Status{15: underWay, 16: paid, 25: paid} {
		b := newSentBatch(t, fsmtest.Options{}, 2)
		b.answer(notice("N", entry{day: 2, amount: -400, ref: "D", endToEnd: b.digits[0][:length]}))
		b.wants("", want, underWay)
	}
}

func TestAChargeThatNamesItsPayoutIsNoSecondDebit(t *testing.T) {
	for amount, alarm := range map[int64]string{-30: "", -403: modules.PayoutPaidTwice} {
		b := newSentBatch(t, fsmtest.Options{}, 1)
		b.answer(notice("N", debitOfFirst("D"), entry{day: 2, amount: amount, ref: "C", endToEnd: "FIRST"}))
		b.wants(alarm, paid)
	}
}

func TestARejectedPayoutThatIsBookedGrossIsNotPaidTwice(t *testing.T) {
	rejection := ofFirst("RJCT", because("AC04", ""))
	for name, c := range map[string]struct {
		file, alarm string
	}{
		"the credit is a return":     {notice("N", debitOfFirst("D"), returnOfFirst("R")), ""},
		"the credit is a row of CSV": {datedCSV("D,-400,COP,FIRST\n2026-03-02,R,400,COP,FIRST"), ""},
		"a second debit stays":       {notice("N", debitOfFirst("D"), returnOfFirst("R"), debitOfFirst("E")), modules.PayoutPaidTwice},
	} {
		t.Run(name, func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 1)
			b.answer(rejection, c.file)
			b.wants(c.alarm, refunded)
		})
	}
}

// inSeptember moves a file to the month of the test machine's clock, which stands on the 21st.
func inSeptember(file string) string { return strings.ReplaceAll(file, "2026-03-", "2026-09-") }

func TestARejectionAndAPlainCreditGiveTheMoneyBackOnce(t *testing.T) {
	rejection, credit := ofFirst("RJCT", because("AC04", "")), "date,"+csv("2026-09-21,R,400,COP,Back PAYIN")
	deposit := inSeptember(statementOf(1, 0, topUp(21, 400, "R")))
	for name, c := range map[string]struct {
		files   []string
		alarm   string
		state   payment.Status
		waiting waits
	}{
		"the rejection comes first": {[]string{rejection, credit}, "", refunded, waits{payment.Doubtful: 400}},
		"the credit comes first":    {[]string{credit, rejection}, modules.PayoutInDoubt, underWay, nil},
		"a camt has a deposit":      {[]string{rejection, deposit}, "", refunded, nil},
		"that deposit comes first":  {[]string{deposit, rejection}, "", refunded, nil},
	} {
		t.Run(name, func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 1)
			b.answer(c.files...)
			b.wants(c.alarm, c.state)
			b.Equal(b.standing().Waiting, c.waiting)
		})
	}
}

func TestOneTransactionIDOnTwoDaysCountsOnce(t *testing.T) {
	with := func(e entry, id string) entry {
		e.txID = id
		return e
	}
	first, second := with(topUp(2, 100, "A"), "TX-81"), with(topUp(3, 100, "B"), "TX-81")
	for name, c := range map[string]struct {
		files []string
		want  partnerMoney
	}{
		"two notices have it":          {[]string{notice("N1", first), notice("N2", second)}, partnerMoney{100, waits{payment.Doubtful: 100}}},
		"the ids differ":               {[]string{notice("N1", first), notice("N2", with(second, "TX-82"))}, partnerMoney{200, nil}},
		"the id is a counter":          {[]string{notice("N1", with(first, "1")), notice("N2", with(second, "1"))}, partnerMoney{200, nil}},
		"two statements have it":       {[]string{statementOf(1, 0, first), statementOf(2, 100, second)}, partnerMoney{200, nil}},
		"a statement has both at last": {[]string{notice("N1", first), notice("N2", second), statementOf(1, 0, first, second)}, partnerMoney{200, nil}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			for range 2 {
				for _, file := range c.files {
					b.take(file)
				}
				b.Equal(b.standing(), c.want)
			}
		})
	}
}

func TestAWaitingLineThatWasEnteredByHandIsNotBookedWhenItsTextComes(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.take(notice("N", entry{day: 2, amount: 500, ref: "B-1"}, entry{day: 2, amount: 70, ref: "B-2"}))
	b.Book(payment.Funded, 500, "PORTAL-77")
	for range 2 {
		b.take(statementOf(1, 0, topUp(2, 500, "B-1"), topUp(2, 70, "B-2")))
		b.Equal(b.standing(), partnerMoney{570, waits{payment.Doubtful: 500}})
	}
}

func TestFilesThatEachAddOneCreditAreNoSumOfEachOther(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.take(report("R1", topUp(2, 100, "A")))
	b.take(report("R2", topUp(2, 200, "B")))
	b.take(report("R3", topUp(2, 300, "C")))
	b.Equal(b.standing(), partnerMoney{600, nil})
}

func TestAPayoutThatNoStatementDebitsBecomesOverdue(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 2)
	b.answer(ofFile("PDNG"), statementOf(1, 5000, debitOfFirst("D")), inSeptember(statementOf(2, 4600, topUp(26, 1, "A"))))
	b.wants("", paid, underWay)
	b.answer(inSeptember(statementOf(3, 4601, topUp(27, 2, "B"))))
	b.wants(modules.PayoutOverdue, paid, underWay)
	b.answer(notice("N", entry{day: 9, amount: -400, ref: "E", endToEnd: b.digits[1]}))
	b.wants("", paid, paid)
}

func TestAPayoutBecomesOverdueWithoutAnyStatement(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 1)
	for _, c := range []struct {
		days  int64
		alarm string
	}{{5, ""}, {1, modules.PayoutOverdue}} {
		b.Advance(c.days * store.Day)
		b.Book(payment.CreditLimit, 1, "") // An idle log has no clock.
		b.wants(c.alarm, underWay)
	}
}
