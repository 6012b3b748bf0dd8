package bankimport_test

import (
	"fmt"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// wire is a BAI2 file of 2 March with one credit to the partner, and a closing balance of its amount.
func wire(status, modifier, reference string, amount int) string {
	return fmt.Sprintf("01,B,U,260302,1200,1,,,2/\n02,U,B,%s,260302,,COP,%s/\n03,532013000,,015,%d,,/\n16,195,%[3]d,Z,%s,,PAYIN\n49,%d,3/\n98,%[5]d,1,5/\n99,%[5]d,1,7/\n",
		status, modifier, amount, reference, 2*amount)
}

func TestWhatMayCountAlreadyOrIsNotForOneCustomerWaits(t *testing.T) {
	valued := func(day, valueDay int, ref string) entry {
		e := topUp(day, 100, ref)
		e.valueDay = valueDay
		return e
	}
	ordered := func(day int, ref string) entry {
		e := topUp(day, 100, ref)
		e.endToEnd = "ORDER-5"
		return e
	}
	doubt := waits{payment.Doubtful: 100}
	second := payment.PayInReference(identity.Tenant{Number: 123456789})
	for name, c := range map[string]struct {
		files    []string
		credited ledger.Amount
		waiting  waits
	}{
		"an interim BAI2 of the day is left out":    {[]string{wire("1", "3", "MEMO", 100), wire("1", "2", "POST", 100)}, 100, nil},
		"so is an interim one of the day before":    {[]string{wire("1", "2", "POST", 100), wire("1", "1", "MEMO", 100)}, 100, nil},
		"a final BAI2 of the day has the reference": {[]string{wire("1", "4", "POST", 100), wire("1", "2", "POST", 100)}, 100, nil},
		"a final BAI2 of the day has another":       {[]string{wire("1", "4", "MEMO", 100), wire("1", "2", "POST", 100)}, 100, doubt},
		"two unmarked BAI2 files have one day":      {[]string{wire("1", "", "MEMO", 100), wire("1", "", "POST", 100)}, 100, doubt},
		"a correction changes an amount":            {[]string{wire("1", "2", "POST", 900), wire("3", "2", "POST", 100)}, 900, waits{payment.Doubtful: 100, "withdrawn": -900}},
		"a correction comes before its original":    {[]string{wire("3", "2", "POST", 100), wire("1", "2", "POST", 900)}, 900, doubt},
		"a correction repeats a line":               {[]string{wire("1", "2", "POST", 100), wire("3", "2", "POST", 100)}, 100, nil},

		"a notice and a later statement share the value day": {[]string{notice("N", valued(3, 3, "A")), statementOf(1, 0, valued(5, 3, "B"))}, 100, doubt},
		"the statement is imported before that notice":       {[]string{statementOf(1, 0, valued(5, 3, "B")), notice("N", valued(3, 3, "A"))}, 100, doubt},
		"they share the id of the order":                     {[]string{notice("N", ordered(3, "A")), statementOf(1, 0, ordered(5, "B"))}, 100, doubt},
		"a notice of Saturday is booked on Monday":           {[]string{notice("N", valued(7, 7, "A")), statementOf(1, 0, valued(9, 9, "B"))}, 100, doubt},
		"two business days have a payment each":              {[]string{notice("N", valued(3, 3, "A")), statementOf(1, 0, valued(5, 5, "B"))}, 200, nil},

		"a credit has two references":       {[]string{notice("N", entry{day: 2, amount: 100, ref: "A", text: "PAYIN " + second})}, 0, waits{payment.SeveralPayees: 100}},
		"the second is the id of the order": {[]string{notice("N", entry{day: 2, amount: 100, ref: "A", text: "PAYIN", endToEnd: second})}, 0, waits{payment.SeveralPayees: 100}},
		"another file has only the first": {
			[]string{notice("N", entry{day: 2, amount: 100, ref: "A", text: "PAYIN " + second}), statementOf(1, 0, topUp(2, 100, "A"))}, 0, waits{payment.SeveralPayees: 100}},
		"only a later file has both": {
			[]string{notice("N", entry{day: 2, amount: 100, ref: "A"}), statementOf(1, 0, topUp(2, 100, "A", second))}, 0, waits{payment.NoPartner: 100}},
		"a credit has one reference twice": {[]string{notice("N", topUp(2, 100, "A", "PAYIN"))}, 100, nil},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			for _, file := range c.files {
				b.take(file)
			}
			b.Equal(b.standing(), partnerMoney{c.credited, c.waiting})
			b.take(c.files[len(c.files)-1])
			b.Equal(b.standing(), partnerMoney{c.credited, c.waiting})
		})
	}
}

// onDay moves the entries of 2 March to a day that is so many days from today.
func (b *books) onDay(days int, file string) string {
	return strings.ReplaceAll(file, "2026-03-02", payment.DayOf(b.Clock).Plus(days).String())
}

func TestALineThatMayBeAManualEntryUnderAnotherReferenceWaits(t *testing.T) {
	doubt := waits{payment.Doubtful: 100}
	for name, c := range map[string]struct {
		days    int
		entries []entry
		want    partnerMoney
	}{
		"it has the partner and the day":    {0, []entry{topUp(2, 100, "A")}, partnerMoney{100, doubt}},
		"it was booked two weeks before":    {-14, []entry{topUp(2, 100, "A")}, partnerMoney{100, doubt}},
		"it names nobody":                   {0, []entry{{day: 2, amount: 100, ref: "A"}}, partnerMoney{100, doubt}},
		"one entry explains only one line":  {0, []entry{topUp(2, 100, "A"), topUp(2, 100, "B")}, partnerMoney{200, doubt}},
		"the file has the entry's own line": {0, []entry{topUp(2, 100, "A"), topUp(2, 100, "PORTAL")}, partnerMoney{200, nil}},
		"it has another amount":             {0, []entry{topUp(2, 70, "A")}, partnerMoney{170, nil}},
		"it is booked eight days later":     {8, []entry{topUp(2, 100, "A")}, partnerMoney{200, nil}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			b.Book(payment.Funded, 100, "PORTAL")
			for range 2 {
				b.take(b.onDay(c.days, statementOf(1, 0, c.entries...)))
				b.Equal(b.standing(), c.want)
			}
		})
	}
}

func TestAnImportSaysWhatItCouldNotCheck(t *testing.T) {
	whole := statementOf(7, 0, topUp(2, 100, "A"), topUp(2, 200, "B"), topUp(2, 300, "C"))
	balances := whole[strings.Index(whole, "<Bal>"):strings.Index(whole, "<Ntry>")]
	pageOf := func(number int, e entry) string {
		return strings.Replace(page(number, number == 3, e), "<Ntry>", balances+"<Ntry>", 1)
	}
	first, second, third := pageOf(1, topUp(2, 100, "A")), pageOf(2, topUp(2, 200, "B")), pageOf(3, topUp(2, 300, "C"))
	for name, c := range map[string]struct {
		file, note string
		notes      int
		closing    ledger.Amount
	}{
		"a whole statement":            {whole, "", 0, 600},
		"a closing balance alone":      {wire("1", "2", "A", 100), "The BAI2 file has no opening balance", 1, 100},
		"an interim file":              {wire("1", "3", "A", 100), "is an interim report", 2, 0},
		"all pages":                    {third + first + second, "one page of a longer statement", 1, 600},
		"a page is left out":           {first + third, "Page 2 of the statement that closes on 2026-03-02 is missing.", 2, 600},
		"an entry in another currency": {strings.Replace(whole, `<Ntry><Amt Ccy="COP">`, `<Ntry><Amt Ccy="USD">`, 1), "balances of a statement could not be checked", 1, 600},
		"a statement of a far day":     {strings.ReplaceAll(whole, "2026-03-02", "2062-03-02"), "closes on 2062-03-02, more than 7 days from now", 2, 0},
		"a notice of a far day":        {strings.ReplaceAll(notice("N", topUp(2, 100, "A")), "2026-03-02", "2062-03-02"), "dated more than 7 days from now take effect at once: 1.", 2, 0},
		"a notice of 30 February":      {strings.ReplaceAll(notice("N", topUp(2, 100, "A")), "2026-03-02", "2026-02-30"), "without a valid date", 2, 0},
		"a notice":                     {notice("N", topUp(2, 100, "A")), "The camt.054 has no closing balance", 1, 0},
		"a list":                       {csv("A,100,COP,PAYIN"), "The file names no account", 2, 0},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			notes := b.take(c.file).Notes
			if len(notes) != c.notes || !strings.Contains(strings.Join(notes, "\n"), c.note) {
				t.Errorf("the notes are %q, want %d with %q", notes, c.notes, c.note)
			}
			var closing ledger.Amount
			b.Read(func(v *store.View) {
				for _, s := range payment.Statements(v, identity.Qash) {
					closing = s.Closing.Amount
				}
			})
			b.Equal(closing, c.closing)
		})
	}
}

func TestAReferenceBehindOtherSEPATagsIsFound(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.take(":20:X\n:25:" + iban + "\n:28C:1\n:60F:C260301COP0,\n:61:260302C1,00NTRFNONREF\n" +
		":86:166?20EREF+0123456789012345678901?210123456789012 KREF+01234567?22012345678901234567890123456" +
		"?230 SVWZ+For the month of Mar?24ch PAYIN\n:62F:C260302COP1,00\n-\n")
	b.Equal(b.standing(), partnerMoney{Credited: 100})
}

func TestAManualEntryThatMayRepeatALineIsRefused(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.take(b.onDay(-1, notice("N1", topUp(2, 100, "A"), entry{day: 2, amount: 100, ref: "WAITS"})) + b.onDay(-8, notice("N2", topUp(2, 70, "B"))))
	b.take(b.onDay(-7, notice("N3", topUp(2, 9, "C"))))
	b.As(bank.Ana)
	repeat := payment.Manual{Kind: payment.Funded, Partner: b.Tenant.ID, Amount: 100, Currency: "COP", External: "PORTAL"}
	_ = fsmtest.Rejects(b.Machine, payment.BookByHand, repeat, payment.ErrStatedBefore)
	repeat.Amount = 9
	_ = fsmtest.Rejects(b.Machine, payment.BookByHand, repeat, payment.ErrStatedBefore)
	b.Book(payment.Funded, 100, "WAITS")
	b.Book(payment.Funded, 70, "LATER")
	b.Equal(b.standing(), partnerMoney{Credited: 349})
}
