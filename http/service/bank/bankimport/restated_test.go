package bankimport_test

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

func listOf(rows ...string) string {
	return "date," + csv(rows...)
}

func TestABookingThatIsStatedAgainWithOtherFactsWaits(t *testing.T) {
	traced := func(day int, amount int64, ref string) entry {
		e := topUp(day, amount, ref)
		e.uetr = "0b9d7c1e-2f3a-4c5d-8e6f-7a8b9c0d1e2f"
		return e
	}
	ordered := func(ref string) entry {
		e := topUp(2, 100, ref)
		e.endToEnd = "ORDER-5"
		return e
	}
	copied := func(file string) string {
		return strings.Replace(file, "<Acct>", "<CpyDplctInd>DUPL</CpyDplctInd><Acct>", 1)
	}
	stranger := payment.PayInReference(identity.Tenant{Number: 123456789})
	mt940OfFirst := ":20:X\n:25:" + iban + "\n:28C:1\n:60F:C260301COP0,\n:61:260302C1,00NTRFNONREF//SO\n:86:PAYIN\n:62F:C260302COP1,00\n-\n"
	recall := entry{day: 2, amount: -100, ref: "A", reversal: true}
	gross := notice("N1", topUp(2, 100, "A"))
	singles := notice("N1", topUp(2, 60, "P1"), topUp(2, 40, "P2"))
	doubt := func(amount ledger.Amount) waits { return waits{payment.Doubtful: amount} }
	for name, c := range map[string]struct {
		files []string
		want  partnerMoney
	}{
		"a notice corrects the amount":       {[]string{gross, notice("N2", topUp(2, 98, "A"))}, partnerMoney{100, doubt(98)}},
		"one file has both notices":          {[]string{gross + notice("N2", topUp(2, 20, "A"))}, partnerMoney{100, doubt(20)}},
		"a list corrects the amount":         {[]string{listOf("2026-03-02,A,100,COP,PAYIN"), listOf("2026-03-02,A,50,COP,PAYIN")}, partnerMoney{100, doubt(50)}},
		"a list moves the day":               {[]string{listOf("2026-03-02,A,100,COP,PAYIN"), listOf("2026-03-03,A,100,COP,PAYIN")}, partnerMoney{100, doubt(100)}},
		"a notice changes day and amount":    {[]string{gross, notice("N2", topUp(3, 98, "A"))}, partnerMoney{100, doubt(98)}},
		"one UETR is gross and net":          {[]string{notice("N", traced(2, 100, "A")), report("R", traced(4, 75, "B"))}, partnerMoney{100, doubt(75)}},
		"one UETR has two days":              {[]string{notice("N1", traced(2, 100, "A")), notice("N2", traced(20, 100, "B"))}, partnerMoney{100, doubt(100)}},
		"a net row has no reference":         {[]string{gross, listOf("2026-03-02,,75,COP,PAYIN less charges")}, partnerMoney{100, doubt(75)}},
		"a statement is net, and renames":    {[]string{gross, statementOf(1, 0, topUp(2, 500, "C"), topUp(2, 98, "B"))}, partnerMoney{600, doubt(98)}},
		"a sum follows single credits":       {[]string{singles, listOf("2026-03-02,B,100,COP,PAYIN")}, partnerMoney{100, doubt(100)}},
		"single credits follow their sum":    {[]string{listOf("2026-03-02,B,100,COP,PAYIN"), singles}, partnerMoney{100, doubt(100)}},
		"a report numbers its entries anew":  {[]string{report("R1", topUp(2, 100, "I1")), report("R2", topUp(2, 100, "I7"), topUp(2, 3, "I8"))}, partnerMoney{103, doubt(100)}},
		"a statement is reissued for a day":  {[]string{statementOf(1, 0, topUp(2, 100, "A")), statementOf(1, 0, topUp(3, 100, "A"))}, partnerMoney{100, doubt(100)}},
		"a statement is reissued with a sum": {[]string{statementOf(1, 0, topUp(2, 100, "A")), statementOf(1, 0, topUp(2, 50, "B"))}, partnerMoney{100, doubt(50)}},
		"a third report keeps the new numbers": {
			[]string{gross, report("R1", topUp(2, 100, "A")), report("R2", topUp(2, 100, "I7")), report("R3", topUp(2, 100, "I7"), topUp(2, 3, "I8"))}, partnerMoney{103, doubt(100)}},
		"a longer list changes a row without a reference": {
			[]string{listOf("2026-03-02,,7,COP,PAYIN", "2026-03-02,,100,COP,PAYIN"), listOf("2026-03-02,,7,COP,PAYIN", "2026-03-02,,60,COP,PAYIN")}, partnerMoney{107, doubt(60)}},
		"a notice has one entry twice":         {[]string{notice("N", traced(2, 100, "A"), traced(2, 100, "A"))}, partnerMoney{100, doubt(100)}},
		"a report has the new day and the old": {[]string{report("R1", traced(2, 100, "A")), report("R2", traced(3, 100, "A"), traced(2, 100, "A"))}, partnerMoney{100, doubt(100)}},
		"a notice corrects the customer":       {[]string{gross, notice("N2", entry{day: 2, amount: 100, ref: "A", text: stranger})}, partnerMoney{100, doubt(100)}},
		"a notice corrects the currency":       {[]string{gross, strings.ReplaceAll(gross, "COP", "USD")}, partnerMoney{100, doubt(100)}},
		"a recalled credit comes again":        {[]string{gross, notice("N2", recall), notice("N3", topUp(3, 100, "A"))}, partnerMoney{0, doubt(100)}},
		"a second notice adds a reference":     {[]string{notice("N0", topUp(2, 100, "")), notice("N2", topUp(2, 100, "A", "ACME"))}, partnerMoney{100, doubt(100)}},
		"a copy moves the day":                 {[]string{notice("N0", topUp(2, 100, "")), copied(notice("N2", topUp(9, 100, "")))}, partnerMoney{100, doubt(100)}},
		"two notices have the id of one order": {[]string{notice("N1", ordered("A")), notice("N2", ordered("B"))}, partnerMoney{100, doubt(100)}},

		"a standing order goes on in another format": {[]string{mt940OfFirst, statementOf(2, 100, topUp(3, 100, "SO")), statementOf(3, 200, topUp(4, 100, "SO"))}, partnerMoney{300, nil}},
		"closing balances confirm a standing order":  {[]string{wire("1", "2", "SO", 100), strings.NewReplacer("260302", "260303", "015,100", "015,200", ",200,", ",300,").Replace(wire("1", "2", "SO", 100))}, partnerMoney{200, nil}},
		"a statement has both amounts":               {[]string{gross, notice("N2", topUp(2, 98, "A")), statementOf(1, 0, topUp(2, 100, "A"), topUp(2, 98, "A"))}, partnerMoney{198, nil}},
		"the first was recalled":                     {[]string{gross, notice("N2", recall), notice("N3", topUp(2, 98, "A"))}, partnerMoney{98, nil}},
		"the correction brings the recall":           {[]string{gross, notice("N2", recall, topUp(2, 98, "A"))}, partnerMoney{98, nil}},
		"two notices have two references":            {[]string{gross, notice("N2", topUp(2, 98, "B"))}, partnerMoney{198, nil}},
		"reports bring only what is new":             {[]string{report("R1", topUp(2, 100, "I1")), report("R2", topUp(2, 98, "I2"))}, partnerMoney{198, nil}},
		"a weekly order has one reference":           {[]string{gross, notice("N2", topUp(9, 100, "A"))}, partnerMoney{200, nil}},
		"each day's list begins with row 1":          {[]string{listOf("2026-03-02,1,100,COP,PAYIN"), listOf("2026-03-03,1,100,COP,PAYIN")}, partnerMoney{200, nil}},
		"the next page has the noticed one":          {[]string{gross, page(1, false, topUp(2, 98, "B")) + page(2, true, topUp(2, 100, "A"))}, partnerMoney{198, nil}},
		"a statement lacks a late notice":            {[]string{gross, statementOf(1, 0, topUp(2, 40, "B"))}, partnerMoney{140, nil}},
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

func TestAReturnThatWasEnteredAsAnOutcomeIsNoDepositToo(t *testing.T) {
	const outcome = "payout_id,outcome,reference,reason\npay_FIRST,returned,MAIL,closed\n"
	deposit := datedCSV("R,400,COP,Back PAYIN")
	debited := func(t *testing.T) *sentBatch {
		b := newSentBatch(t, fsmtest.Options{}, 1)
		b.answer(b.onDay(-1, notice("N1", debitOfFirst("D"))))
		return b
	}
	t.Run("the line comes second", func(t *testing.T) {
		b := debited(t)
		b.answer(outcome, b.onDay(0, deposit))
		b.wants("", payment.Returned)
		b.Equal(b.standing().Waiting, waits{payment.Doubtful: 400})
	})
	t.Run("the outcome comes second", func(t *testing.T) {
		b := debited(t)
		b.answer(b.onDay(0, deposit))
		_, err := b.importer.Import(b.Context(), b.request(strings.ReplaceAll(outcome, "FIRST", b.digits[0])))
		b.Equal(bankimport.ErrFile.Is(err), true)
		b.wants("", paid)
	})
	t.Run("a list has the bank's return less charges", func(t *testing.T) {
		b := debited(t)
		b.answer(b.onDay(0, notice("N2", returnOfFirst("X"))), b.onDay(0, datedCSV("X,370,COP,Back PAYIN")))
		b.Equal(b.standing().Waiting, waits{payment.Doubtful: 370})
	})
	t.Run("a list dates the bank's return earlier", func(t *testing.T) {
		b := debited(t)
		b.answer(b.onDay(0, notice("N2", returnOfFirst("X"))), b.onDay(-1, deposit))
		b.wants("", payment.Returned)
		b.Equal(b.standing().Waiting, waits{payment.Doubtful: 400})
	})
}

func TestLinesThatNoBalanceConfirmsRaiseAnAlarm(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	alarmedAfter := func(days int64, limit string) (up bool) {
		b.Advance(days * store.Day)
		b.Set("COFFER_STATEMENT_DAYS", limit)
		b.Read(func(v *store.View) {
			up = slices.ContainsFunc(modules.Alarms(v), func(a fsm.Alarm) bool { return a.Kind == modules.StatementOverdue })
		})
		return up
	}
	yesterday := b.onDay(-1, statementOf(1, 0, topUp(2, 7, "A")))
	today := b.onDay(0, statementOf(2, 7, topUp(2, 100, "B")))
	b.take(yesterday)
	b.take(b.onDay(0, notice("N", topUp(2, 100, "B"))))
	b.Equal(alarmedAfter(4, "5"), false)
	b.Equal(alarmedAfter(2, "5"), true)
	b.Equal(alarmedAfter(0, "0"), false)
	b.take(today)
	b.Equal(alarmedAfter(0, "5"), false)
}
