package bankimport_test

import (
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/ledger"
	"coffer/http/service/bank/bankimport"
)

const csvWithStates = "reference,amount_minor,currency,details,state\nB-1,50000,COP,PAYIN,CA\n"

func TestALedgerThatBeganBeforeVersion3ReadsAColumnOfStates(t *testing.T) {
	b := newBooks(t, fsmtest.Options{Version: 2})
	done := b.take(csvWithStates)
	b.Equal(b.standing().Credited, ledger.Amount(50000))
	if notes := strings.Join(done.Notes, "\n"); !strings.Contains(notes, "status=none") {
		t.Errorf("the notes do not say what was assumed: %s", notes)
	}
}

func TestALedgerThatBeganAtVersion3RefusesAColumnOfStates(t *testing.T) {
	b := newBooks(t, fsmtest.Options{Version: 3})
	_, err := b.importer.Import(b.Context(), b.request(csvWithStates))
	b.Equal(bankimport.ErrFile.Is(err), true)
}
