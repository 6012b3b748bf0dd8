package safeguarding_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/bank/banklink/double"
	"coffer/store"
)

func TestAStatementThatComesAfterItsCorrectionRaisesAnAlarm(t *testing.T) {
	w := newWeek(t, 1, nil)
	credit := w.model.Book(double.Movement{Amount: 50, Text: w.payIn()})
	w.model.Misstate([]double.Movement{credit, w.model.Numbered(double.Movement{Amount: 700, Text: w.payIn()})})
	w.endDay()
	w.take(w.model.Outbox[1])
	w.Equal(w.alarms(), []string(nil))
	w.take(w.model.Outbox[0])
	w.Equal(w.alarms(), []string{fsm.Safeguarding})
}

func TestTheNextStatementConfirmsACorrectionThatAddsACredit(t *testing.T) {
	w := newWeek(t, 1, nil)
	w.model.Book(double.Movement{Amount: 50, Text: w.payIn()})
	w.model.Misstate(w.model.Bookings)
	w.model.Book(double.Movement{Amount: 700, Text: w.payIn()})
	w.endDay()
	w.takeAll()
	w.Equal(w.alarms(), []string{fsm.Safeguarding})
	w.endDay()
	w.takeAll()
	w.wantsAllSettled()
}

func TestTwoIssuesOfAStatementFromVersion2RaiseAnAlarm(t *testing.T) {
	d := aevion(t, fsmtest.Options{Version: 2}, 0)
	d.books(1, 10_000, payment.Receipt{External: "in", Reference: d.reference})
	d.state(0)
	for source, balance := range []ledger.Amount{9000, 10_000} {
		step := payment.Step{Tenant: d.api, Statements: []payment.Statement{{
			Account: iban, Currency: d.currency, Source: uint64(source + 1), Format: "camt.053", Sequence: "7", Closing: payment.Balance{Day: d.bankDay(1), Amount: balance},
		}}}
		d.Bank.Read(func(v *store.View) { step.After = payment.IntakeOf(v, d.api).Steps })
		bank.By(d.Bank, bank.Root, payment.RecordLines, step)
	}
	bank.By(d.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
	alarms, err := d.open().Alarms()
	d.must(err)
	d.Equal(len(alarms), 1)
}
