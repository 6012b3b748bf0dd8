package bankimport_test

import (
	"fmt"
	"regexp"
	"slices"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
)

// fromOwnAccounts gives each entry a payer's IBAN of its own. It stands in the transaction id until withPayers moves it.
func fromOwnAccounts(entries []entry) []entry {
	for i := range entries {
		const germany = 131400 // "DE00" as digits
		number := i + 1
		entries[i].txID = fmt.Sprintf("DE%02d%018d", 98-(number*1_000_000+germany)%97, number)
	}
	return entries
}

func withPayers(file string) string {
	parties := element("RltdPties", element("DbtrAcct", element("Id", element("IBAN", "$1"))))
	return regexp.MustCompile(`<TxId>(DE\d+)</TxId></Refs>`).ReplaceAllString(file, "</Refs>"+parties)
}

func TestEachOf65EqualCreditsIsDoubtedInAnotherFormatAndOrder(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	noticed := fromOwnAccounts(numbered("N", 65, entry{day: 2, valueDay: 2, amount: 50}))
	booked := fromOwnAccounts(numbered("S", 65, entry{day: 3, valueDay: 2, amount: 50, text: "PAYIN"}))
	slices.Reverse(booked)
	b.take(withPayers(notice("N", noticed...)))
	b.take(withPayers(statementOf(1, 0, booked...)))
	b.Equal(b.standing(), partnerMoney{Waiting: waits{payment.NoPartner: 65 * 50, payment.Doubtful: 65 * 50}})
}

func TestANewCreditHidesNoneOfThe64RepeatsBehindIt(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	stranger := entry{day: 2, amount: 50, ref: "NEW", text: payment.PayInReference(identity.Tenant{Number: 123456789})}
	b.take(notice("N", numbered("N", 64, topUp(2, 50, ""))...))
	b.take(statementOf(1, 0, append([]entry{stranger}, numbered("S", 64, entry{day: 2, amount: 50})...)...))
	b.Equal(b.standing(), partnerMoney{64 * 50, waits{payment.NoPartner: 50, payment.Doubtful: 64 * 50}})
}

func TestAShortNoticeFindsItsLineAmong65OfOneAmount(t *testing.T) {
	rent, fee := entry{day: 2, amount: 50, text: "Rent"}, entry{day: 2, amount: 50, text: "Fee"}
	for name, c := range map[string]struct {
		first, second []entry
		want          waits
	}{
		"eight are known by their references": {
			numbered("R", 65, rent), append(numbered("R", 8, rent), rent), waits{payment.NoPartner: 65 * 50, payment.Doubtful: 50},
		},
		"the last has another text": {
			append(slices.Repeat([]entry{rent}, 64), fee), []entry{rent, fee}, waits{payment.NoPartner: 65 * 50, payment.Doubtful: 100},
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			b.take(notice("N1", c.first...))
			b.take(notice("N2", c.second...))
			b.Equal(b.standing().Waiting, c.want)
		})
	}
}
