package modules_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

func alarmOf(b *bank.Bank, kind string) (found fsm.Alarm) {
	b.Read(func(v *store.View) {
		for _, a := range modules.Alarms(v) {
			if a.Kind == kind {
				found = a
			}
		}
	})
	return found
}

func TestTheAlarmsCanBeReadAtEveryVersion(t *testing.T) {
	for version := uint32(fsm.FirstVersion); version <= fsm.NewestVersion; version++ {
		b := bank.New(t, fsmtest.Options{Version: version})
		b.Set("QPAYNET_BANK_ACCOUNT", "Example Ltd;DE89370400440532013000;COBADEFF")
		b.Read(func(v *store.View) { b.Equal(modules.Alarms(v), []fsm.Alarm(nil)) })
	}
}

func TestAMissingStatementRaisesAlarmsAtVersion3(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 3})
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	b.OpenAccounts(ledger.Liability, "EUR", 0, "ann")
	b.Book(bank.Move("cash", "ann", 50))
	bank.By(b, bank.Root, book.Bind, bank.Binding("shop"))
	b.PayOut("rent", "ann", 20)
	bank.By(b, bank.Root, payment.ExportPayouts, payment.Export{Tenant: "shop"})
	b.StateLine(7, payment.Receipt{})
	overdue := func() []string {
		return []string{alarmOf(b, modules.StatementOverdue).Node, alarmOf(b, modules.PayoutOverdue).Node}
	}
	b.Equal(overdue(), []string{"", ""})
	b.Advance(10 * store.Day)
	b.Book(bank.Move("cash", "ann", 1)) // Time passes only in the log.
	b.Equal(overdue(), []string{"shop", "shop"})
}

func TestTheAlarmAboutAKeysDepthSaysWhenAddressesStop(t *testing.T) {
	const masterKeyOfBIP32 = "xpub661MyMwAqRbcFtXgS5sYJABqqG9YLmC4Q1Rdap9gSE8NqtwybGhePY2gZ29ESFjqJoCu1Rupje8YtGqsefD265TMg7usUDFdp6W1EGMcet8"
	b := bank.New(t, fsmtest.Options{Version: 6})
	b.Set(settings.LegacyRequireAccountKey.Name, "0")
	b.Set(settings.BitcoinKey.Name, masterKeyOfBIP32)
	consequence := func() string {
		reason := alarmOf(b, modules.WrongKeyDepth).Reason
		return reason[strings.LastIndex(reason, ";")+1:]
	}
	b.Equal(consequence(), " no deposit addresses will be issued from it once the upgrade is finalized")
	b.FinalizeUpgrade()
	b.Equal(consequence(), " no deposit addresses are issued from it")
}
