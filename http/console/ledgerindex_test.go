package console

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

//coffer:norace
func TestLedgerPagesWaitForTheIndexOfHistory(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 1})
	b.Read(func(view *store.View) {
		v := &Visit{
			Request: httptest.NewRequest(http.MethodGet, "/?ledger=aevion", nil), View: view, roles: []string{identity.Auditor},
			console: &Console{Options: Options{Parts: []Part{{Platform: identity.AEVION}}}},
		}
		for _, p := range v.console.ledgerPages() {
			if content, err := p.Show(v); err != nil || content.Headline != "History is being indexed" {
				t.Errorf("%s says %q, %v", p.Path, content.Headline, err)
			}
		}
		table := v.postingTable(&ledger.Fact{Legs: []ledger.Leg{{Account: ledger.System(identity.AEVION, ledger.Fees, "KZT"), Net: 1}}})
		if after := string(table.Rows[0][2]); !strings.Contains(after, "Being indexed") {
			t.Errorf("the balance after an entry is %s", after)
		}
	})
}
