package bankimport_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/books/safeguarding"
	"coffer/store"
)

// exportWithStatus is a bank's CSV file. Each row is a date, a reference, an amount, a text and a status.
func exportWithStatus(rows ...string) string {
	return "Date;Ref;Amount;Text;Status\n" + strings.Join(rows, "\n") + "\n"
}

// topUpRow is a row of 2 March with 100 minor units for the partner.
func topUpRow(reference, status string) string {
	return "2026-03-02;" + reference + ";1.00;PAYIN;" + status
}

// groupOfCredits is a final BAI2 file of a day of March without balances. It has 100 for the partner under each reference.
func groupOfCredits(status string, day int, references ...string) string {
	var entries strings.Builder
	for _, reference := range references {
		entries.WriteString("16,195,100,Z," + reference + ",,PAYIN\n")
	}
	count := len(references)
	return fmt.Sprintf("01,B,U,260309,1200,1,,,2/\n02,U,B,%s,2603%02d,,COP,2/\n03,532013000/\n%s49,%d,%d/\n98,%[4]d,1,%[6]d/\n99,%[4]d,1,%[7]d/\n",
		status, day, entries.String(), 100*count, count+2, count+4, count+6)
}

const deletionWithoutAccounts = "01,B,U,260309,1200,1,,,2/\n02,U,B,2,260302,,,2/\n98,0,0,2/\n99,0,1,4/\n"

func (b *books) takeWithStatuses(files ...string) {
	b.Helper()
	for _, file := range files {
		r := b.request(file)
		r.Columns = "date=Date,reference=Ref,amount=Amount,text=Text,currency=COP"
		_, err := b.importer.Import(b.Context(), r)
		b.must(err)
	}
}

func (b *books) safeguardingAlarms() (reasons []string) {
	b.Helper()
	var c *safeguarding.Comparison
	b.must(reader{b.Bank}.Read(b.Context(), fsm.Stale, func(v *store.View) (err error) {
		c, err = safeguarding.Open(b.Context(), v, reader{b.Bank})
		return err
	}))
	alarms, err := c.Alarms()
	b.must(err)
	for _, a := range alarms {
		reason, _, _ := strings.Cut(a.Reason, ":")
		reasons = append(reasons, reason)
	}
	return reasons
}

func (b *books) wantsNoAlarm() {
	b.Helper()
	b.Equal(len(b.safeguardingAlarms()), 0)
	b.Equal(b.withdrawalAlarmIsUp(), false)
}

func (b *books) onlyWaitingLine() (id store.ID) {
	b.Helper()
	b.Read(func(v *store.View) {
		all, _ := store.Collect(payment.AllUnmatched(v, identity.Qash, true, nil), 2)
		if len(all) != 1 {
			b.Fatalf("%d lines wait, want 1", len(all))
		}
		id = all[0].ID
	})
	return id
}

func (b *books) qashOperator(email string) fsm.Actor {
	who := b.RegisterIn(identity.AEVION, email)
	subject := identity.Subject{Tenant: identity.AEVION, User: store.ID(who.ID)}
	bank.By(b.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: subject, Role: identity.QashOperator})
	return who
}

func (b *books) withdrawalAlarmIsUp() (up bool) {
	b.Read(func(v *store.View) {
		up = slices.ContainsFunc(modules.Alarms(v), func(a fsm.Alarm) bool { return a.Kind == modules.LineWithdrawn && a.Node == identity.Qash })
	})
	return up
}

func (b *books) takeWaitingLineFromPartner() {
	b.Helper()
	staff := []fsm.Actor{b.qashOperator("first@example.org"), b.qashOperator("second@example.org")}
	b.clearForPartner(staff, b.onlyWaitingLine(), payment.AsDebit)
}

func (b *books) clearForPartner(staff []fsm.Actor, line store.ID, as payment.ClearAs) {
	b.Helper()
	c := payment.Clear{Tenant: identity.Qash, ID: line, As: as, To: store.ID(b.Server.Tenant)}
	asked := bank.By(b.Bank, staff[0], approval.AskFor, c.Act())
	if asked.Wish.ID != "" {
		bank.By(b.Bank, staff[1], approval.ApproveWish, approval.Decide{ID: asked.Wish.ID})
	}
}

func TestAWithdrawnEntryWaitsOnceAsItsOpposite(t *testing.T) {
	booked, reverted := exportWithStatus(topUpRow("A", "Booked")), exportWithStatus(topUpRow("A", "Reverted"))
	for name, c := range map[string]struct {
		files               []string
		credited, withdrawn ledger.Amount
	}{
		"a row is reverted":             {[]string{booked, reverted}, 100, 100},
		"the booked file comes again":   {[]string{booked, reverted, booked}, 100, 100},
		"two files have it as failed":   {[]string{booked, reverted, exportWithStatus(topUpRow("A", "Cancelled"))}, 100, 100},
		"it has lost its date":          {[]string{booked, exportWithStatus(";A;1.00;PAYIN;Reverted")}, 100, 100},
		"it never had a date":           {[]string{csv("A,100,COP,PAYIN"), reverted}, 100, 100},
		"another format has booked it":  {[]string{notice("N", topUp(2, 100, "A")), reverted}, 100, 100},
		"it has no reference":           {[]string{exportWithStatus(topUpRow("", "Booked")), exportWithStatus(topUpRow("", "Failed"))}, 100, 100},
		"its text has two rows":         {[]string{exportWithStatus(topUpRow("", "Booked"), ";;;March;"), exportWithStatus(topUpRow("", "Failed"), ";;;March;")}, 100, 100},
		"one of two equal rows fails":   {[]string{exportWithStatus(topUpRow("", "Booked"), topUpRow("", "Booked")), exportWithStatus(topUpRow("", "Failed"), topUpRow("", "Booked"))}, 200, 100},
		"a correction lacks it":         {[]string{groupOfCredits("1", 2, "A", "B"), groupOfCredits("1", 3, "C"), groupOfCredits("3", 2, "B")}, 300, 100},
		"one file has it and corrects":  {[]string{groupOfCredits("1", 2, "A", "B") + groupOfCredits("3", 2, "B")}, 200, 100},
		"a deletion lists it":           {[]string{groupOfCredits("1", 2, "A", "B"), groupOfCredits("2", 2, "A")}, 200, 100},
		"a deletion names the account":  {[]string{groupOfCredits("1", 2, "A", "B"), groupOfCredits("2", 2)}, 200, 200},
		"a deletion names only the day": {[]string{groupOfCredits("1", 2, "A"), groupOfCredits("1", 3, "C"), deletionWithoutAccounts}, 200, 100},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			for range 2 {
				b.takeWithStatuses(c.files...)
				b.Equal(b.standing(), partnerMoney{c.credited, map[string]ledger.Amount{bankimport.Withdrawn: -c.withdrawn}})
			}
			b.Equal(b.safeguardingAlarms(), []string{"shortfall"})
			b.Equal(b.withdrawalAlarmIsUp(), true)
		})
	}
}

func TestWhatWasNeverBookedOrStillStandsIsNotWithdrawn(t *testing.T) {
	failed, retried := exportWithStatus(topUpRow("", "Failed")), exportWithStatus(topUpRow("", "Failed"), topUpRow("", "Booked"))
	booked := exportWithStatus(topUpRow("A", "Booked"))
	for name, files := range map[string][]string{
		"a retry without references":       {failed, retried, exportWithStatus(topUpRow("", "Booked"), topUpRow("", "Failed"))},
		"a retry has the same reference":   {booked, exportWithStatus(topUpRow("A", "Failed"), topUpRow("A", "Booked"))},
		"an attempt has its own reference": {booked, exportWithStatus(topUpRow("B", "Failed"))},
		"an attempt has no reference":      {booked, failed},
		"a standing order fails next time": {booked, exportWithStatus("2026-03-03;A;1.00;PAYIN;Failed")},
		"a failed row cannot be read":      {booked, exportWithStatus("soon;A;n/a;PAYIN;Failed")},
		"a row is pending":                 {booked, exportWithStatus(topUpRow("A", "Pending"))},
		"a correction keeps the entry":     {groupOfCredits("1", 2, "A"), groupOfCredits("3", 2, "A")},
		"another day is deleted":           {groupOfCredits("1", 3, "A"), deletionWithoutAccounts},
		"a deleted day is sent anew":       {groupOfCredits("1", 2, "A"), deletionWithoutAccounts + groupOfCredits("1", 2, "A")},
		"a deletion precedes the real day": {deletionWithoutAccounts, groupOfCredits("1", 2, "A")},
		"a test group is empty":            {groupOfCredits("1", 2, "A"), groupOfCredits("4", 2)},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			b.takeWithStatuses(files...)
			b.takeWithStatuses(files...)
			b.Equal(b.standing(), partnerMoney{Credited: 100})
			b.wantsNoAlarm()
		})
	}
}

func TestTheBanksLaterReversalOfAWithdrawnCreditIsNotTakenAgain(t *testing.T) {
	recall := topUp(4, -100, "A")
	recall.reversal = true
	for name, reversal := range map[string]string{
		"in a notice":    notice("N", recall),
		"in a statement": statementOf(1, 0, topUp(2, 100, "A"), recall),
		"in an export":   exportWithStatus("2026-03-04;R;-1.00;Back PAYIN;Booked"),
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			b.takeWithStatuses(exportWithStatus(topUpRow("A", "Booked")), exportWithStatus(topUpRow("A", "Reverted")))
			b.takeWaitingLineFromPartner()
			b.Equal(b.standing(), partnerMoney{})
			b.wantsNoAlarm()

			b.takeWithStatuses(reversal, reversal)
			b.Equal(b.standing(), partnerMoney{0, map[string]ledger.Amount{payment.Doubtful: -100}})
			bank.By(b.Bank, bank.Root, payment.EndUnmatched, payment.Ending{ID: b.onlyWaitingLine(), Reason: "sealed"})
			b.takeWithStatuses(reversal, notice("M", topUp(5, 700, "NEXT")))
			b.Equal(b.standing(), partnerMoney{Credited: 700})
			b.wantsNoAlarm()
		})
	}
}

func TestACreditThatTheBankHasReversedIsNotWithdrawnToo(t *testing.T) {
	recall := topUp(4, -100, "A")
	recall.reversal = true
	b := newBooks(t, fsmtest.Options{})
	b.takeWithStatuses(exportWithStatus(topUpRow("A", "Booked")), notice("N", recall), exportWithStatus(topUpRow("A", "Reverted")))
	b.Equal(b.standing(), partnerMoney{})
	b.wantsNoAlarm()
}

func TestAWithdrawnDebitRaisesAnAlarmWithoutAShortfall(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.takeWithStatuses(exportWithStatus("2026-03-02;F;-1.00;Fee;Booked"), exportWithStatus("2026-03-02;F;-1.00;Fee;Cancelled"))
	b.Equal(b.standing(), partnerMoney{0, map[string]ledger.Amount{payment.NoPayout: -100, bankimport.Withdrawn: 100}})
	b.Equal(len(b.safeguardingAlarms()), 0)
	b.Equal(b.withdrawalAlarmIsUp(), true)
}

func TestACorrectedAmountLeavesNoAlarmOnceBothLinesAreCleared(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.takeWithStatuses(wire("1", "2", "A", 900), wire("3", "2", "A", 100))
	b.Equal(b.safeguardingAlarms(), []string{"shortfall"})
	staff := []fsm.Actor{b.qashOperator("first@example.org"), b.qashOperator("second@example.org")}
	var lines []payment.Unmatched
	b.Read(func(v *store.View) { lines, _ = store.Collect(payment.AllUnmatched(v, identity.Qash, true, nil), 3) })
	for _, u := range lines {
		as := payment.AsCredit
		if u.Debit {
			as = payment.AsDebit
		}
		b.clearForPartner(staff, u.ID, as)
	}
	b.Equal(b.standing(), partnerMoney{Credited: 100})
	b.wantsNoAlarm()
}

func TestFailedRowsBeyond50000AreCountedAsNotCompared(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	rows := append(slices.Repeat([]string{topUpRow("F", "Failed")}, 50_001), topUpRow("A", "Completed"))
	r := b.request(exportWithStatus(rows...))
	r.Columns = "date=Date,reference=Ref,amount=Amount,text=Text,currency=COP"
	done, err := b.importer.Import(b.Context(), r)
	b.must(err)
	b.Equal(strings.Contains(strings.Join(done.Notes, " "), "could not be compared with earlier files: 1."), true)
}
