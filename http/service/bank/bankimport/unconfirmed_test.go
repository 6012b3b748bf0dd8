package bankimport_test

import (
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/store"
)

func TestAHundredConfirmedLinesHideNoneOfAnotherCurrency(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	unconfirmedCurrency := func() string {
		var l payment.Line
		b.Read(func(v *store.View) { l, _ = payment.Unconfirmed(v, identity.Qash, v.Applied().Time) })
		return l.Currency
	}
	dollars := entry{day: 2, amount: 7, ref: "U"}
	b.take(strings.ReplaceAll(notice("N", dollars), "COP", "USD"))
	b.take(statementOf(1, 0, numbered("P", 100, topUp(2, 10, ""))...))
	b.Equal(unconfirmedCurrency(), "USD")
	b.take(strings.ReplaceAll(statementOf(1, 0, dollars), "COP", "USD"))
	b.Equal(unconfirmedCurrency(), "")
}
