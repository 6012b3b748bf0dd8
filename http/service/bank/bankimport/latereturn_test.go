package bankimport_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/payment"
	"coffer/store"
)

func TestAReturnThatWasEnteredByHandIsNoDepositAfter121Days(t *testing.T) {
	for name, days := range map[string]struct{ untilReturn, untilImport int }{
		"the payout comes back late": {121, 0},
		"the file is imported late":  {0, 121},
	} {
		t.Run(name, func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 1)
			b.answer(b.onDay(0, notice("N", debitOfFirst("D"))))
			b.Advance(int64(days.untilReturn) * store.Day)
			b.answer("payout_id,outcome,reference,reason\npay_FIRST,returned,MAIL,closed\n")
			deposit := b.onDay(0, datedCSV("R,400,COP,Back PAYIN"))
			b.Advance(int64(days.untilImport) * store.Day)
			b.Book(payment.CreditLimit, 1, "") // An idle log has no clock.
			b.answer(deposit)
			b.Equal(b.standing().Waiting, waits{payment.Doubtful: 400})
		})
	}
}
