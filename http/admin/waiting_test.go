package admin

import (
	"fmt"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/store"
)

func TestTheListOfUnclaimedMoneySaysThatThereIsMore(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	lists := func(name string, wallets int) (count int, saysMore bool) {
		owner := b.Register(name + "@example.org")
		for i := range wallets {
			b.Open("KZT", fmt.Sprint("wallet ", i), 100)
		}
		b.Suspend(owner, true)
		var lines []WaitingLine
		b.Read(func(v *store.View) { lines = unclaimedMoney(v, identity.AEVION, b.Clock) })
		return len(lines), strings.HasSuffix(lines[len(lines)-1].Text, "the console lists more")
	}
	count, saysMore := lists("ann", maxUnclaimed)
	b.Equal([]any{count, saysMore}, []any{maxUnclaimed, false})
	count, saysMore = lists("bob", 1)
	b.Equal([]any{count, saysMore}, []any{maxUnclaimed, true})
}
