package books_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/http/admin"
	"coffer/http/api/clock/clocktest"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
	"coffer/store"
)

// closingAt is an MT940 statement of one credit of 500.00 USD.
func closingAt(day time.Time, opening int) string {
	date := day.Format("060102")
	return fmt.Sprintf(":20:S%[2]d\n:25:0012345678\n:28C:1\n:60F:C%[1]sUSD%[2]d,00\n:61:%[1]sC500,00NTRFNONREF//B1\n:86:no reference\n:62F:C%[1]sUSD%[3]d,00\n-\n",
		date, opening, opening+500)
}

func awaitSafeguarding(t *testing.T, b *pagetest.Bank, raised bool) {
	t.Helper()
	for limit := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
		all, err := b.Operator.Alarms(t.Context())
		if err != nil || time.Now().After(limit) {
			t.Fatalf("alarms %v, want safeguarding to be %v: %v", all, raised, err)
		}
		if slices.ContainsFunc(all.Alarms, func(a admin.Alarm) bool { return a.Kind == fsm.Safeguarding && a.Node == "qash/USD" }) == raised {
			return
		}
	}
}

func TestADifferenceAtTheBankIsShownAndRaisesAnAlarmUntilItIsGone(t *testing.T) {
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+qashToken, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	ana, day := b.Enters(b.Hires("ana", identity.QashOperator)), clocktest.Now().UTC().AddDate(0, 0, -1)
	ana.Get("/console/books/safeguarding").Reads("No imported bank statement has a balance for")

	consoletest.BankSays(b, identity.Qash, closingAt(day, 25))
	awaitSafeguarding(t, b, true)
	ana.Get("/console/books/safeguarding").Reads("differs from the books", "525.00 USD 0.00 USD 0.00 USD 500.00 USD 0.00 USD 25.00 USD", "the statement line is not booked yet", "B1")
	b.Enters(b.Hires("timur", identity.MoneyAdmin)).Get("/console/books/safeguarding").Lacks("USD")
	b.Enters(b.Hires("olga", identity.Accountant)).Get("/console/books/safeguarding").Reads("525.00 USD")

	consoletest.BankSays(b, identity.Qash, closingAt(day, 0))
	awaitSafeguarding(t, b, false)
	var text strings.Builder
	if err := b.Operator.Safeguarding(t.Context(), "", "csv", &text); err != nil || !strings.Contains(text.String(), "qash,0012345678,USD,500.00,0.00,0.00,500.00,0.00,0.00") {
		t.Errorf("%q, %v", text.String(), err)
	}
}

func TestTheReportOnAnAPIAddsUpItsPartners(t *testing.T) {
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+qashToken, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	for i, name := range []string{"Acme", "Bolt"} {
		consoletest.BankStates(b, identity.Qash, fmt.Sprintf("W%d,%d,USD,%s", i, 100+i, partnerReference(b, name)))
	}
	today := ledger.DayOf(store.TimeOf(clocktest.Now()))
	r, err := b.Operator.ReportOf(t.Context(), identity.Qash, today-1, today)
	moved, owed := []admin.Moved{{Kind: "settlement", Currency: "USD", Count: 2, Amount: 201}}, []admin.CurrencyReport{{Currency: "USD", Decimals: 2, Owed: 201}}
	if err != nil || !slices.Equal(r.Moved, moved) || !slices.Equal(r.Books, owed) {
		t.Errorf("moved %v, books %v: %v", r.Moved, r.Books, err)
	}
	if r, err = b.Operator.ReportOf(t.Context(), identity.Qash, 0, today-2); err != nil || len(r.Moved) > 0 || r.Books[0].Owed != 0 {
		t.Errorf("before any money came: moved %v, books %v: %v", r.Moved, r.Books, err)
	}
}

func TestMoneyWithoutCoverIsShownToThoseWhoSeeItsAPI(t *testing.T) {
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+qashToken, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	consoletest.BankStates(b, identity.Qash, "IN,5000000,USDC,"+partnerReference(b, "Acme"))
	ana := b.Enters(b.Hires("ana", identity.QashOperator))
	ana.Get("/console/books/safeguarding").Lacks("is not covered by funds")

	consoletest.BankStates(b, identity.Qash, "OUT,-2000000,USDC,gone")
	ana.Get("/console/books/safeguarding").Reads("Some of the money owed to customers is not covered by funds", "QASH 5.000000 USDC", "2.000000 USDC")
	b.Enters(b.Hires("timur", identity.MoneyAdmin)).Get("/console/books/safeguarding").Lacks("USDC")
}
