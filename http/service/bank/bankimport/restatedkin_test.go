package bankimport_test

import (
	"slices"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

func TestARestatedBookingBehindAThousandOfItsKindWaits(t *testing.T) {
	ofCustomer := func(last entry) []entry { return append(numbered("P", 1000, topUp(2, 10, "")), last) }
	ofReference := append(slices.Repeat([]entry{{day: 2, amount: 10, ref: "RUN"}}, 1000), topUp(2, 98, "RUN"))
	forStranger := entry{day: 2, amount: 98, ref: "RUN", text: payment.PayInReference(identity.Tenant{Number: 123456789})}
	net := statementOf(1, 0, ofCustomer(topUp(2, 98, "B"))...)
	for name, files := range map[string][]string{
		"lines of a customer and a day": {notice("N", ofCustomer(topUp(2, 100, "A"))...), net},
		"items of a customer and a day": {notice("N", topUp(2, 100, "A")), net},
		"lines of a reference":          {notice("N1", ofReference...), notice("N2", forStranger)},
		"lines of the same file":        {notice("N1", ofReference...) + notice("N2", forStranger)},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			for _, file := range files {
				b.take(file)
			}
			b.Equal(b.standing().Waiting[payment.Doubtful], ledger.Amount(98))
		})
	}
}
