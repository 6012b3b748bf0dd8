package bank_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/admin"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func awaitShortfall(t *testing.T, b *pagetest.Bank, raised bool) {
	t.Helper()
	isShortfall := func(a admin.Alarm) bool {
		return a.Kind == fsm.Safeguarding && strings.HasPrefix(a.Reason, "shortfall")
	}
	for limit := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
		all, err := b.Operator.Alarms(t.Context())
		if err != nil || time.Now().After(limit) {
			t.Fatalf("alarms %v, want a shortfall to be %v: %v", all, raised, err)
		}
		if slices.ContainsFunc(all.Alarms, isShortfall) == raised {
			return
		}
	}
}

func TestAShortfallIsShownUntilTwoPeopleTakeTheDebitWhateverAEVIONAllows(t *testing.T) {
	o := consoletest.OpenOffice(t, "AEVION_FOUR_EYES", "0")
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	consoletest.BankStates(o.Bank, identity.AEVION, "RECALL,-700,KZT,taken back")
	awaitShortfall(t, o.Bank, true)
	dana.Get("/console/books/safeguarding").Reads("A bank holds less than is owed", "The bank now holds 7.00 KZT less than AEVION owes")
	report, err := o.Operator.Report(t.Context(), identity.AEVION, 1)
	if err != nil || report.Lines != (admin.LineReport{Debits: 1}) {
		t.Errorf("the report counts the lines %+v: %v", report.Lines, err)
	}

	dana.Get(consoletest.WaitingPath).Presses("Take 7.00 KZT", "payee", "nobody@example.org").Reads("Not cleared", "account or partner was not found").
		Presses("Take 7.00 KZT", "payee", o.Ann.ID).Reads("A second person must approve this").Follows("Booking of a statement line: RECALL").Lacks("Approve…")
	timur.Get(consoletest.WaitingPath).Reads("Take from ann", o.WalletID).Presses("Take 7.00 KZT").Reads("Took 7.00 KZT from ann", "Nothing waits for you")
	awaitShortfall(t, o.Bank, false)
	dana.Get("/console/customers/" + o.Ann.ID).Reads("9,993.00")
	dana.Get("/console/supply").Reads("The books balance with what is owed")
}

func TestAFileForALedgerIsRefusedWithoutAdviceThatCannotWork(t *testing.T) {
	o := consoletest.OpenOffice(t)
	_, err := o.Operator.CreateLedger(t.Context(), "shop", "UTC")
	if err != nil {
		t.Fatal(err)
	}
	for _, tenant := range []string{"shop", "ledger", identity.MyPayVerse} {
		_, err = o.Operator.ImportFile(t.Context(), tenant, "cleardebit_test.go") // The tenant is refused before the file is read.
		if err == nil || !strings.Contains(err.Error(), "has no bank account") || strings.Contains(err.Error(), "--tenant") {
			t.Errorf("%s: %v", tenant, err)
		}
	}
	o.Enters(o.Hires("olga", identity.Accountant)).Get("/console/books/safeguarding").Reads("Not covered", "shop")
}
