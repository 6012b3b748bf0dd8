package bankimport_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/node/tools/testenv"
)

var sequenceNumber = regexp.MustCompile(`<ElctrncSeqNb>\d+</ElctrncSeqNb>`)

// renumbered gives each camt file the same sequence number, or none for an empty text.
func renumbered(number string, files ...string) []string {
	for i := range files {
		files[i] = sequenceNumber.ReplaceAllString(files[i], element("ElctrncSeqNb", number))
	}
	return files
}

// asReports turns each camt.053 into a camt.052 with the same number and balances.
func asReports(files ...string) []string {
	replacer := strings.NewReplacer("camt.053", "camt.052", "BkToCstmrStmt", "BkToCstmrAcctRpt", "<Stmt>", "<Rpt>", "</Stmt>", "</Rpt>")
	for i := range files {
		files[i] = replacer.Replace(files[i])
	}
	return files
}

func markedAsDuplicate(file string) string {
	return strings.Replace(file, "<Acct>", element("CpyDplctInd", "DUPL")+"<Acct>", 1)
}

// mt940Of is a statement of 2 March with one entry. Its amounts are whole pesos.
func mt940Of(number string, opening, amount int, reference string) string {
	entry := fmt.Sprintf(":61:260302C%d,NTRFNONREF//%s\n:86:PAYIN", amount, reference)
	if amount < 0 {
		entry = fmt.Sprintf(":61:260302D%d,NTRFNONREF//%s\n:86:Sweep", -amount, reference)
	}
	return fmt.Sprintf(":20:X\n:25:%s\n:28C:%s\n:60F:C260302COP%d,\n%s\n:62F:C260302COP%d,\n-\n", iban, number, opening, entry, opening+amount)
}

func TestASecondEqualDepositIsNeverDropped(t *testing.T) {
	deposit := func(reference string) entry { return topUp(2, 100, reference) }
	sweep := func(reference string) entry { return entry{day: 2, amount: -100, ref: reference} }
	first, out, again := statementOf(1, 0, deposit("A")), statementOf(2, 100, sweep("S")), statementOf(3, 0, deposit("B"))
	booked := partnerMoney{200, waits{payment.NoPayout: -100}}
	waiting := partnerMoney{100, waits{payment.NoPayout: -100, payment.Doubtful: 100}}
	for name, c := range map[string]struct {
		files []string
		want  partnerMoney
	}{
		"the statements come in order":       {[]string{first, out, again}, booked},
		"they come in reverse order":         {[]string{again, out, first}, booked},
		"one file has all three":             {[]string{first + out + again}, booked},
		"they are reports during the day":    {asReports(first, out, again), booked},
		"the bank skips numbers":             {[]string{first, statementOf(17, 100, sweep("S")), statementOf(23, 0, deposit("B"))}, booked},
		"the one between is issued twice":    {[]string{first, out, statementOf(2, 100, sweep("T")), again}, booked},
		"they are MT940":                     {[]string{mt940Of("1", 0, 1, "A"), mt940Of("2", 1, -1, "S"), mt940Of("3", 0, 1, "B")}, booked},
		"they are pages of an MT940":         {[]string{mt940Of("7/1", 0, 1, "A"), mt940Of("7/2", 1, -1, "S"), mt940Of("7/3", 0, 1, "B")}, booked},
		"the one between is imported later":  {[]string{first, again, out, again}, booked},
		"only the opening balance is equal":  {[]string{first, out, statementOf(3, 0, deposit("B"), topUp(2, 7, "C"))}, partnerMoney{207, booked.Waiting}},
		"the third goes on to the next day":  {[]string{first, out, statementOf(3, 0, deposit("B"), topUp(3, 7, "C"))}, partnerMoney{207, booked.Waiting}},
		"the report between comes later":     {asReports(first, again, out, again), booked},
		"the statement between is missing":   {[]string{first, again}, partnerMoney{100, waits{payment.Doubtful: 100}}},
		"the statements have no numbers":     {renumbered("", first, out, again), waiting},
		"every statement has the number one": {renumbered("1", first, out, again), waiting},
		"the deposits have one reference":    {[]string{first, out, statementOf(3, 0, deposit("A"))}, waiting},
		"the deposits have no reference":     {[]string{statementOf(1, 0, deposit("")), out, statementOf(3, 0, deposit(""))}, waiting},
		"they have neither that nor numbers": {renumbered("", statementOf(1, 0, deposit("")), out, statementOf(3, 0, deposit(""))), waiting},

		"only the closing balance is equal": {
			[]string{statementOf(1, 7, deposit("A")), statementOf(2, 107, entry{day: 2, amount: -107, ref: "S"}), statementOf(3, 0, deposit("B"), topUp(2, 7, "C"))},
			partnerMoney{207, waits{payment.NoPayout: -107}}},
		"there is no reference, and a number is missing": {
			[]string{statementOf(1, 0, deposit("")), statementOf(3, 0, deposit(""))}, partnerMoney{100, waits{payment.Doubtful: 100}}},
	} {
		t.Run(name, func(t *testing.T) { expectAfterEachImport(t, c.files, c.want) })
	}
}

func TestAStatementThatIsIssuedAgainIsNotBookedTwice(t *testing.T) {
	deposit := func(reference string) entry { return topUp(2, 100, reference) }
	sweep := func(reference string) entry { return entry{day: 2, amount: -100, ref: reference} }
	first, out := statementOf(1, 0, deposit("A")), statementOf(2, 100, sweep("S"))
	duplicate := markedAsDuplicate(statementOf(3, 0, deposit("B")))
	waiting := partnerMoney{100, waits{payment.NoPayout: -100, payment.Doubtful: 100}}
	for name, c := range map[string]struct {
		files []string
		want  partnerMoney
	}{
		"it keeps its number":                {[]string{first, out, statementOf(1, 0, deposit("B"))}, partnerMoney{100, waits{payment.NoPayout: -100}}},
		"it keeps its references":            {[]string{first, statementOf(5, 0, deposit("A"))}, partnerMoney{Credited: 100}},
		"it has the next number":             {[]string{first, statementOf(2, 0, deposit("B"))}, partnerMoney{100, waits{payment.Doubtful: 100}}},
		"it has no number":                   {renumbered("", first, statementOf(2, 0, deposit("B"))), partnerMoney{100, waits{payment.Doubtful: 100}}},
		"it has no references":               {[]string{statementOf(1, 0, deposit("")), statementOf(2, 0, deposit(""))}, partnerMoney{Credited: 100}},
		"it is marked as a duplicate":        {[]string{first, out, duplicate}, waiting},
		"that duplicate is imported first":   {[]string{duplicate, out, first}, waiting},
		"the balance has not returned to it": {[]string{first, statementOf(2, 100, topUp(2, 7, "C")), statementOf(3, 0, deposit("B"))}, partnerMoney{107, waits{payment.Doubtful: 100}}},

		"a summary of the day follows, and only its debit is in doubt": {
			[]string{first, out, statementOf(3, 0, deposit("A"), sweep("S"), topUp(2, 7, "C"))}, partnerMoney{107, waits{payment.NoPayout: -100, payment.Doubtful: -100}}},
		"a report grows, and numbers its entries anew": {
			asReports(first, statementOf(4, 0, deposit("B"), topUp(2, 7, "C"))), partnerMoney{Credited: 107}},
	} {
		t.Run(name, func(t *testing.T) { expectAfterEachImport(t, c.files, c.want) })
	}
}

func TestStatementsThatAddUpToNothingAreToldApartByTheirNumbers(t *testing.T) {
	swept := func(number int, in, out string) string {
		return statementOf(number, 0, topUp(2, 100, in), entry{day: 2, amount: -100, ref: out, text: "Sweep " + out})
	}
	first, duplicate := swept(1, "A", "S"), markedAsDuplicate(swept(2, "B", "T"))
	for name, c := range map[string]struct {
		files           []string
		booked, waiting ledger.Amount
	}{
		"the second has the next number":  {[]string{first, swept(2, "B", "T")}, 200, 0},
		"a third follows":                 {[]string{first, swept(2, "B", "T"), swept(3, "C", "U")}, 300, 0},
		"numbers between are missing":     {[]string{first, swept(7, "B", "T")}, 100, 100},
		"the second is a duplicate":       {[]string{first, duplicate}, 100, 100},
		"the duplicate is imported first": {[]string{duplicate, first}, 100, 100},
		"they have no numbers":            {renumbered("", first, swept(2, "B", "T")), 100, 100},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			for range 2 {
				for _, file := range c.files {
					b.take(file)
				}
				got := b.standing()
				b.Equal([]ledger.Amount{got.Credited, got.Waiting[payment.Doubtful]}, []ledger.Amount{c.booked, c.waiting})
			}
		})
	}
}

// expectAfterEachImport imports the files twice, because a repeated import must change nothing.
func expectAfterEachImport(t *testing.T, files []string, want partnerMoney) {
	b := newBooks(t, fsmtest.Options{})
	for range 2 {
		for _, file := range files {
			b.take(file)
		}
		b.Equal(b.standing(), want)
	}
}

func TestAPayoutThatIsDebitedAgainFromAnEqualBalanceRaisesAnAlarm(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 1)
	b.answer(statementOf(1, 5000, debitOfFirst("D")), statementOf(2, 5000, debitOfFirst("REISSUED")))
	b.wants("", paid)
	b.answer(statementOf(3, 4600, topUp(2, 400, "A")), statementOf(4, 5000, debitOfFirst("E")))
	b.wants(modules.PayoutPaidTwice, paid)
}

// The bank states each booking of a day at once, and the balance keeps returning to a few values.
// In whatever order the statements come, each deposit is booked or waits, and a second import books the rest.
func TestEachDepositOfABusyDayIsBookedOrWaits(t *testing.T) {
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	for range 10 {
		files, owed := statementForEachBooking(random)
		b := newBooks(t, fsmtest.Options{})
		random.Shuffle(len(files), func(i, j int) { files[i], files[j] = files[j], files[i] })
		for _, file := range files {
			b.take(file)
		}
		first := b.standing()
		b.Equal(first.Credited+first.Waiting[payment.Doubtful], owed)
		for _, file := range files {
			b.take(file)
		}
		b.Equal(b.standing().Credited, owed)
	}
}

func statementForEachBooking(random *rand.Rand) (files []string, owed ledger.Amount) {
	var balance int64
	for number := 1; number <= 12; number++ {
		reference := fmt.Sprint("R", number)
		e := topUp(2, 100*(1+random.Int64N(2)), reference)
		if balance > 0 && random.IntN(2) == 0 {
			e = entry{day: 2, amount: -balance, ref: reference, text: "Sweep " + reference}
		}
		files = append(files, statementOf(number, balance, e))
		balance += e.amount
		owed += ledger.Amount(max(e.amount, 0))
	}
	return files, owed
}
