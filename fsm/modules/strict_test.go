package modules_test

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	"coffer/store"
)

func strictAlarmsOf(b *bank.Bank) (names []string) {
	b.Read(func(v *store.View) {
		for _, a := range modules.Alarms(v) {
			if a.Kind == "guard_off" && strings.Contains(a.Node, "STRICT") {
				names = append(names, a.Node)
			}
		}
	})
	return names
}

func TestAnUpgradedLedgerHearsOfEachStrictGuardThatConcernsIt(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 3})
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	bank.By(b, bank.Root, book.Bind, bank.Binding("shop"))
	b.Set(settings.Mode.Name, settings.Production)
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 4})
	b.Equal(strictAlarmsOf(b), []string(nil))

	bank.By(b, bank.Root, book.IssueKey, book.KeyOrder{Ledger: "shop", Key: identity.NewKey{Prefix: "key", Scopes: []string{book.BookLines}, Hash: "lines"}})
	b.ImportList()
	b.SwitchDualControlOn()
	guards := []string{settings.LegacyStrictDualControl.Name, settings.LegacyStrictScopes.Name, settings.LegacyStrictScreening.Name}
	b.Equal(strictAlarmsOf(b), guards)

	update := settings.Update{By: "operator"}
	for _, name := range guards {
		update.Changes = append(update.Changes, settings.Change{Name: name, Text: "1"})
	}
	b.As(bank.FirstOperator)
	_ = fsmtest.Rejects(b.Machine, settings.UpdateSettings, update, fsm.ErrSecondOperator)
	bank.By(b, bank.SecondOperator, settings.UpdateSettings, update)
	b.Equal(strictAlarmsOf(b), []string(nil))
}

func TestAnUpgradedLedgerHearsThatAnyUserCanWriteToItsChain(t *testing.T) {
	for _, chosen := range []string{"0", "1"} {
		b := bank.New(t, fsmtest.Options{Version: 3})
		isRaised := func() (raised bool) {
			b.Read(func(v *store.View) {
				raised = slices.ContainsFunc(modules.Alarms(v), func(a fsm.Alarm) bool { return a.Node == settings.StaffEntries.Name })
			})
			return raised
		}
		b.Set(settings.Mode.Name, settings.Production)
		b.Equal(isRaised(), false)
		bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 4})
		b.Equal(isRaised(), true)
		b.Set(settings.StaffEntries.Name, chosen)
		b.Equal(isRaised(), false)
	}
}
