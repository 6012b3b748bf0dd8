package bankimport_test

import (
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
)

// sumOfBatch is a camt.053 with one debit that names the batch and lists no payout.
func sumOfBatch(day int, amount int64, ref string) string {
	return strings.Replace(statementOf(day, 5000, entry{day: day, amount: -amount, ref: ref, count: 2}), "<Btch>", "<Btch>"+element("PmtInfId", "MESSAGE"), 1)
}

func TestOneDebitWithTheIDAndTheSumSettlesABatch(t *testing.T) {
	for name, file := range map[string]string{
		"camt":                     sumOfBatch(2, 800, "S"),
		"camt without a reference": sumOfBatch(2, 800, ""),
		"camt text":                notice("N", entry{day: 2, amount: -800, ref: "S", text: "Bulk order MESSAGE"}),
		"MT940":                    ":20:X\n:25:" + iban + "\n:28C:1\n:60F:C260302COP50,00\n:61:260302D8,00NTRFKREF+//S\n:86:191?00SAMMLER?20KREF+MESSAGE?2112 ITEMS\n:62F:C260302COP42,00\n-\n",
		"BAI2": "01,1,2,260302,2400,1,,,2/\n02,2,1,1,260302,2400,COP,2/\n03," + iban + ",COP,,,,/\n16,466,800,Z,S,MESSAGE,Payments\n" +
			"49,800,3/\n98,800,1,5/\n99,800,1,7/\n",
		"CSV": csv("S,-800,COP,File MESSAGE"),
	} {
		t.Run(name, func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 2)
			b.answer(file, file)
			b.wants("", paid, paid)
			b.Equal(b.standing().Waiting, waits(nil))
		})
	}
}

func TestTheSumOfABatchAndItsListedPayoutsCountOnce(t *testing.T) {
	for _, sumFirst := range []bool{true, false} {
		b := newSentBatch(t, fsmtest.Options{}, 2)
		files := []string{sumOfBatch(2, 800, "S"), notice("N", entry{day: 2, amount: -800, ref: "S", parts: []entry{
			{amount: -400, ref: "P1", endToEnd: b.digits[1]}, {amount: -400, ref: "P2", endToEnd: b.digits[0]},
		}})}
		if !sumFirst {
			files[0], files[1] = files[1], files[0]
		}
		b.answer(files...)
		b.wants("", paid, paid)
		b.Equal(b.standing().Waiting, waits(nil))
	}
}

func TestTheSumOfTheRestSettlesOnceTheRejectionIsKnown(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 2)
	b.Equal(strings.Contains(b.answer(sumOfBatch(2, 400, "S")), "is not the sum of its payouts"), true)
	b.wants("", underWay, underWay)
	b.answer(ofFirst("RJCT", because("AC04", "")), sumOfBatch(2, 400, "S"))
	b.wants("", refunded, paid)
	b.Equal(b.standing().Waiting, waits(nil))
}

func TestASumThatIncludesARefundedPayoutRaisesAnAlarm(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 2)
	b.answer(ofFirst("RJCT", because("AC04", "")), sumOfBatch(2, 800, "S"))
	b.wants(modules.PayoutPaidTwice, refunded, paid)
	b.Equal(b.standing().Waiting, waits{payment.OtherState: -400})
}

func TestABatchThatIsDebitedTwiceRaisesAnAlarm(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 2)
	b.answer(sumOfBatch(2, 800, "S"), sumOfBatch(3, 800, "T"))
	b.wants(modules.PayoutPaidTwice, paid, paid)
	b.Equal(b.standing().Waiting, waits{payment.OtherState: -800})
}

func TestAPayoutThatWasSettledInASumCanComeBack(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 2)
	b.answer(sumOfBatch(2, 800, "S"), notice("N", entry{day: 4, amount: 400, ref: "R", endToEnd: "FIRST", reversal: true}), sumOfBatch(2, 800, "S"))
	b.wants("", payment.Returned, paid)
	b.Equal(b.standing().Waiting, waits(nil))
}
