package clerk_test

import (
	"testing"

	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

func TestAnOvertakenRequestToThawSaysSoFromVersion5On(t *testing.T) {
	for version, want := range map[uint32]approval.Ending{4: "", 5: approval.Overtaken} {
		o := open(bank.New(t, fsmtest.Options{Version: version}), identity.Treasurer)
		bank.By(o.Bank, o.first, clerk.Do, freezing("bob", ledger.Frozen))
		thaw := bank.By(o.Bank, o.first, clerk.Do, freezing("bob", 0)).Wish
		bank.By(o.Bank, o.program, book.ChangeAccount, book.Change{Name: "bob", SetStatus: true, Status: ledger.Frozen})
		o.Read(func(v *store.View) {
			w, _ := approval.Get(v, identity.AEVION, thaw)
			o.Equal([]any{w.Status, w.Ending}, []any{approval.Expired, want})
		})
	}
}
