package bankimport_test

import (
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
)

// debitOfFirst pays the first payout of a batch on 2 March.
func debitOfFirst(ref string) entry {
	return entry{day: 2, amount: -400, ref: ref, endToEnd: "FIRST"}
}

// returnOfFirst brings it back on that day, with a memo that is the partner's reference.
func returnOfFirst(ref string) entry {
	return entry{day: 2, amount: 400, ref: ref, endToEnd: "FIRST", text: "PAYIN", reversal: true}
}

func datedCSV(row string) string { return "date," + csv("2026-03-02,"+row) }

func TestAReturnThatAnotherFormatStatesAsADepositCountsOnce(t *testing.T) {
	deposit, back := datedCSV("R,400,COP,Back PAYIN"), notice("N2", returnOfFirst("R"))
	both := statementOf(1, 5000, debitOfFirst("D"), topUp(2, 400, "OTHER"), returnOfFirst("R"))
	doubt := waits{payment.Doubtful: 400}
	for name, c := range map[string]struct {
		files   []string
		state   payment.Status
		waiting waits
	}{
		"the deposit comes first":         {[]string{deposit, back}, paid, doubt},
		"the return comes first":          {[]string{back, deposit}, payment.Returned, doubt},
		"the deposit has no reference":    {[]string{datedCSV(",400,COP,Back PAYIN"), back}, paid, doubt},
		"a statement shows that both are": {[]string{datedCSV("OTHER,400,COP,Top-up PAYIN"), back, both}, payment.Returned, nil},
		"one format has both":             {[]string{notice("N3", topUp(2, 400, "OTHER")), back}, payment.Returned, nil},
	} {
		t.Run(name, func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 1)
			b.answer(notice("N1", debitOfFirst("D")))
			for range 2 {
				b.answer(c.files...)
				b.wants("", c.state)
				b.Equal(b.standing().Waiting, c.waiting)
			}
		})
	}
}

func TestASecondDebitOfAPayoutOnOneDayWaitsAndRaisesAnAlarm(t *testing.T) {
	undone := debitOfFirst("D")
	undone.reversal = true
	debit, back, again := notice("N1", debitOfFirst("D")), notice("N2", returnOfFirst("R")), notice("N3", undone)
	for name, c := range map[string]struct {
		files []string
		state payment.Status
	}{
		"a report has another reference":   {[]string{debit, report("R", debitOfFirst("E"))}, paid},
		"a list has it after the return":   {[]string{debit, back, datedCSV("E,-400,COP,FIRST")}, payment.Returned},
		"the return is reversed":           {[]string{debit, back, again}, payment.Returned},
		"another format has that reversal": {[]string{debit, back, report("R", undone)}, payment.Returned},
		"the reversal is imported first":   {[]string{again, debit, back}, payment.Returned},
		"a statement repeats all three":    {[]string{debit, back, again, statementOf(1, 5000, debitOfFirst("D"), returnOfFirst("R"), undone)}, payment.Returned},
		"two notices have no reference":    {[]string{notice("N1", debitOfFirst("")), notice("N2", debitOfFirst(""))}, paid},
		"a second statement of the day has it": {
			[]string{statementOf(1, 5000, debitOfFirst("D")), notice("N", debitOfFirst("E")), statementOf(2, 4600, debitOfFirst("E"))}, paid},
	} {
		t.Run(name, func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 1)
			for range 2 {
				b.answer(c.files...)
				b.wants(modules.PayoutPaidTwice, c.state)
				b.Equal(b.standing().Waiting, waits{payment.OtherState: -400})
			}
		})
	}
}

func TestOneDebitOfAPayoutInTwoFormatsRaisesNoAlarm(t *testing.T) {
	debit, final := notice("N", debitOfFirst("D")), statementOf(1, 5000, debitOfFirst("E"))
	for name, files := range map[string][]string{
		"they have one reference":           {debit, report("R", debitOfFirst("D"))},
		"one has no reference":              {debit, report("R", debitOfFirst(""))},
		"a final statement has another":     {debit, final},
		"that statement is imported before": {final, debit},
	} {
		t.Run(name, func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 1)
			for range 2 {
				b.answer(files...)
				b.wants("", paid)
				b.Equal(b.standing().Waiting, waits(nil))
			}
		})
	}
}

func TestALineOfAMarkedCopyWaitsIfItsTwinHasAnotherReference(t *testing.T) {
	marked := func(code, file string) string {
		return strings.Replace(file, "<Acct>", element("CpyDplctInd", code)+"<Acct>", 1)
	}
	first, second := topUp(2, 100, "A"), topUp(2, 100, "B")
	original, duplicate := notice("N1", first), marked("DUPL", notice("N2", second))
	doubt := waits{payment.Doubtful: 100}
	for name, c := range map[string]struct {
		files []string
		want  partnerMoney
	}{
		"the original comes first":        {[]string{original, duplicate}, partnerMoney{100, doubt}},
		"the duplicate comes first":       {[]string{duplicate, original}, partnerMoney{100, doubt}},
		"a report is copied":              {[]string{report("R1", first), marked("COPY", report("R2", second))}, partnerMoney{100, doubt}},
		"a statement is copied":           {[]string{statementOf(1, 0, first), marked("CODU", statementOf(1, 0, second))}, partnerMoney{100, nil}},
		"the duplicate has the reference": {[]string{original, marked("DUPL", notice("N2", first))}, partnerMoney{100, nil}},
		"the original never comes":        {[]string{duplicate}, partnerMoney{100, nil}},
		"a duplicate has two payments":    {[]string{marked("DUPL", notice("N", first, second))}, partnerMoney{200, nil}},
		"a statement has both":            {[]string{original, duplicate, statementOf(1, 0, first, second)}, partnerMoney{200, nil}},
		"neither is marked":               {[]string{original, notice("N2", second)}, partnerMoney{200, nil}},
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
