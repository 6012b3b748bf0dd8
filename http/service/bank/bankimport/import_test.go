package bankimport_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

func TestAnEntryIsStoredAsTheBankHasStatedIt(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	fee := entry{day: 2, valueDay: 3, amount: -250, ref: "F", text: "Fee for Zuluaga"}
	b.take(statementOf(41, 1000, fee, fee))
	first, _ := b.line("F")
	second, details := b.line("F~2")
	b.Equal([]any{first.Occurrence, second.Occurrence, second.Day, second.ValueDay, int64(second.Amount), second.Account, second.References, details.Text},
		[]any{uint32(1), uint32(2), payment.Day(20260302), payment.Day(20260303), int64(-250), iban, []string{"F"}, "Fee for Zuluaga"})
	b.Read(func(v *store.View) {
		s := payment.Statements(v, identity.Qash)[0]
		b.Equal([]payment.Balance{s.Opening, s.Closing}, []payment.Balance{{Day: 20260302, Amount: 1000}, {Day: 20260302, Amount: 500}})
	})
	for _, entry := range b.History() {
		b.Equal(strings.Contains(string(entry.Data), "Zuluaga"), false)
	}
}

func TestTheSameFileAgainLogsNothing(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	file := statementOf(1, 0, topUp(2, 100, "A"), entry{day: 2, amount: -3})
	b.take(file)
	before := b.Digest()
	b.Equal(b.take(file).Totals[0].String(), "COP: 0.97 (2) in the file = 0.00 (0) booked + -0.03 (1) waiting + 1.00 (1) known before")
	b.Equal(b.Digest(), before)
}

func TestADryRunAnswersAsTheImportWill(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.take(notice("N0", topUp(2, 50, "K")))
	file := notice("N", topUp(2, 100, "A")) + statementOf(1, 0, topUp(2, 50, "K"), topUp(2, 100, "A"), entry{day: 2, amount: -3})
	before, dry := b.Digest(), b.request(file)
	dry.Origin.DryRun = true
	said, err := b.importer.Import(b.Context(), dry)
	b.must(err)
	b.Equal(b.Digest(), before)
	b.Equal([]int64{said.New, said.Known, int64(len(said.Waiting))}, []int64{1, 2, 1})
	b.Equal(b.take(file), said)
}

func TestAMissingStatementIsNamedUntilItComes(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.Equal(len(b.take(statementOf(41, 0, topUp(2, 100, "A"))).Notes), 0)
	last := statementOf(43, 300, topUp(4, 100, "C"))
	b.Equal(b.take(last).Notes, []string{"A statement in COP is missing: statement 41 closed on 2026-03-02 with 1.00, and statement 43 opens on 2026-03-04 with 3.00."})
	b.Equal(len(b.take(statementOf(42, 100, topUp(3, 200, "B"))).Notes)+len(b.take(last).Notes), 0)
	b.Equal(len(b.take(statementOf(45, 400, topUp(6, 1, "D"))).Notes), 1) // the entries of 44 may add up to nothing
}

func TestOtherAccountsAreLeftOutAndNamed(t *testing.T) {
	const other = "DE02120300000000202051"
	b := newBooks(t, fsmtest.Options{})
	theirs := strings.ReplaceAll(statementOf(1, 0, topUp(2, 700, "X")), iban, other)
	_, err := b.importer.Import(b.Context(), b.request(theirs))
	refusal, _ := fsm.AsRejection(err)
	if why, _ := refusal.Detail("reason"); !strings.Contains(why.Text, other) {
		t.Errorf("the refusal does not name the account: %v", err)
	}
	b.Equal(strings.Contains(b.take(theirs + statementOf(1, 0, topUp(2, 100, "A"))).Notes[0], other), true)
	b.Equal(b.standing(), partnerMoney{Credited: 100})
}

func TestTheEntryOfALoanRefusesAFileOnlyInTheAccountThatIsSetUp(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	file := func(withCredit, withLoan string) string {
		return "01,B,U,260303,0600,1,,,2/\n02,U,B,1,260302,,COP/\n03," + withCredit + "/\n16,195,100,Z,A,," + b.payIn + "\n49,100,3/\n" +
			"03," + withLoan + "/\n16,721,60/\n49,60,3/\n98,160,2,8/\n99,160,1,10/\n"
	}
	_, err := b.importer.Import(b.Context(), b.request(file("770001", iban)))
	refusal, _ := fsm.AsRejection(err)
	if why, _ := refusal.Detail("reason"); !strings.Contains(why.Text, "that of a loan") {
		t.Errorf("the refusal does not name the loan: %v", err)
	}
	b.take(file(iban, "770001"))
	b.Equal(b.standing(), partnerMoney{Credited: 100})
}

func TestWhatIsSaidOfTheStatusesOfOneKindOfCSVDoesNotReachTheOther(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	takeWith := func(columns, text string) {
		request := b.request(text)
		request.Columns = columns
		_, err := b.importer.Import(b.Context(), request)
		b.must(err)
	}
	const own = "reference,amount_minor,currency,details,date,state\n"
	takeWith("date=Day,amount=Sum,text=Purpose,currency=COP,status=none", "Day;Sum;Purpose\n23.03.2026;1,50;PAYIN\n")
	takeWith("status=none", own+"A,20,COP,PAYIN,2026-01-05,CA\n")
	b.take(own + "B,4000,COP,PAYIN,2026-02-05,pending\n")
	b.take("Day;Sum;Purpose\n23.04.2026;3,00;PAYIN\n")
	b.Equal(b.standing(), partnerMoney{Credited: 470})
}

func TestTheColumnsOfABanksExportAreNamedOnce(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	first := b.request("Day;Sum;Purpose\n23.03.2026;1,50;PAYIN\n")
	first.Columns = "date=Day,amount=Sum,text=Purpose,currency=COP"
	_, err := b.importer.Import(b.Context(), first)
	b.must(err)
	b.take("Day;Sum;Purpose\n23.03.2026;1,50;PAYIN\n24.03.2026;1,50;PAYIN\n")
	b.Equal(b.standing(), partnerMoney{Credited: 300})
}

// interrupted does something before one of its steps.
type interrupted struct {
	fsm.Proposer
	steps  *int
	before func() error
}

func (i interrupted) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	if *i.steps--; *i.steps == 0 {
		if err := i.before(); err != nil {
			return fsm.Outcome{}, err
		}
	}
	return i.Proposer.Propose(ctx, r)
}

// long is a statement of several steps whose lines are all alike, half of them in one batch.
func long() string {
	const half = bankimport.StepLines + 10
	entries := []entry{{day: 2, amount: half}}
	for range half {
		entries[0].parts = append(entries[0].parts, topUp(2, 1, ""))
		entries = append(entries, topUp(2, 1, ""))
	}
	return statementOf(1, 0, entries...)
}

func TestAnImportThatWasCutIsFinishedByTheSameFile(t *testing.T) {
	for step := 2; step <= 3; step++ {
		b, cut := newBooks(t, fsmtest.Options{}), errors.New("the leader is gone")
		broken := b.importer
		broken.Proposer = interrupted{b.Proposer(), new(step), func() error { return cut }}
		_, err := broken.Import(b.Context(), b.request(long()))
		b.Equal(errors.Is(err, cut), true)
		b.Read(func(v *store.View) { b.Equal(len(payment.Statements(v, identity.Qash)), 0) })
		done := b.take(long())
		b.Equal(done.Known > 0 && done.New > 0, true)
		b.Equal(b.standing(), partnerMoney{Credited: 2 * (bankimport.StepLines + 10)})
	}
}

func TestAnImportComparesAgainWhenAnotherHasComeBetween(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.importer.Proposer = interrupted{b.Proposer(), new(2), func() error {
		other := payment.Stated{Line: payment.Line{Number: bankimport.StepLines + 1, Day: 20260301, Amount: 7, Currency: "COP"}}
		bank.By(b.Bank, operator, payment.RecordLines, payment.Step{Tenant: identity.Qash, After: 1, Lines: []payment.Stated{other}})
		return nil
	}}
	b.take(long())
	b.Equal(b.standing(), partnerMoney{2 * (bankimport.StepLines + 10), waits{payment.NoPartner: 7}})
}

func TestWhatAPersonHasBookedIsKnownToTheStatement(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	for _, reference := range []string{"A", "B", "C"} {
		b.Book(payment.Funded, 100, reference)
	}
	later := strings.ReplaceAll(notice("N", topUp(2, 100, "C")), "2026-03-02", "2027-03-02")
	b.take(statementOf(1, 0, topUp(2, 100, "A"), topUp(2, 150, "B")) + later)
	b.Equal(b.standing(), partnerMoney{300, waits{payment.OtherFacts: 150, payment.Doubtful: 100}})
}

func TestABookingByHandMakesALineWithOtherFactsWait(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.Book(payment.Funded, 100, "A")
	b.Book(payment.Funded, 100, "B")
	soon := strings.ReplaceAll(notice("N2", topUp(2, 98, "B")), "2026-03-02", payment.DayOf(b.Clock).Plus(2).String())
	b.take(notice("N1", entry{day: 2, amount: 300, ref: "A", parts: []entry{topUp(2, 100, ""), topUp(2, 200, "")}}) + soon)
	b.Equal(b.standing(), partnerMoney{200, waits{payment.OtherFacts: 398}})
}

func TestNobodyBooksByHandWhatAStatementHasGivenAReference(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.Book(payment.Funded, 70, "B")
	b.take(notice("N", topUp(2, 100, ""), topUp(2, 70, "")))
	notes := b.take(statementOf(1, 0, topUp(2, 100, "A"), topUp(2, 70, "B"))).Notes
	b.Equal(len(notes) == 1 && strings.HasPrefix(notes[0], `Line "B" was imported before`), true)
	b.As(bank.Ana)
	_ = fsmtest.Rejects(b.Machine, payment.BookByHand, payment.Manual{Kind: payment.Funded, Partner: b.Tenant.ID, Amount: 100, Currency: "COP", External: "A"}, wallet.ErrRefConflict)
}

func TestTheSameBytesReadByOtherColumnsBringNoMoney(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	for _, order := range []string{"MDY", "DMY"} {
		r := b.request("Day;Sum;Purpose\n02/03/2026;1,00;PAYIN\n")
		r.Columns = "date=Day,amount=Sum,text=Purpose,currency=COP,dates=" + order
		_, err := b.importer.Import(b.Context(), r)
		b.must(err)
	}
	b.Equal(b.standing(), partnerMoney{100, waits{payment.Doubtful: 100}})
}

func TestADismissedTwinWaitsAgainWhenTheStatementHasBoth(t *testing.T) {
	b, twin := newBooks(t, fsmtest.Options{}), topUp(2, 100, "")
	b.take(notice("N1", twin))
	var doubtful payment.Unmatched
	second := b.take(notice("N2", twin)).Waiting[0].Reference
	b.Read(func(v *store.View) { doubtful, _ = payment.FindUnmatched(v, identity.Qash, payment.Bank, second) })
	bank.By(b.Bank, operator, payment.EndUnmatched, payment.Ending{ID: doubtful.ID, Reason: "sealed"})
	b.Equal(b.take(notice("N2", twin)).Known, int64(1))
	for range 2 {
		b.take(statementOf(1, 0, twin, twin))
		b.Equal(b.standing(), partnerMoney{100, waits{payment.Doubtful: 100}})
	}
}

// sent orders payouts and exports them. It returns their digits, and the id of their file.
func (b *books) sent(count int) (digits []string, message string) {
	b.Book(payment.Funded, 10_000, "seed")
	b.Deposit(b.Pesos, 10_000)
	for i := range count {
		digits = append(digits, strings.TrimPrefix(string(fsmtest.Must(b.Machine, payment.OrderPayout, bank.Payout(400, fmt.Sprint(i))).ID), "pay_"))
	}
	return digits, bankfile.MessageID(bank.By(b.Bank, operator, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}))
}

func (b *books) states(digits []string) (states []payment.Status) {
	b.Read(func(v *store.View) {
		for _, d := range digits {
			p, _ := payment.PayoutByDigits(v, identity.Qash, d)
			states = append(states, p.Status)
		}
	})
	return states
}

func TestAPayoutIsSettledOnceThoughItsReferencesDiffer(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	digits, _ := b.sent(1)
	b.take(notice("N", entry{day: 2, amount: -400, ref: "A", endToEnd: digits[0]}))
	b.Equal(b.take(statementOf(1, 400, entry{day: 2, amount: -400, ref: "B", text: "Order " + strings.ToUpper(digits[0])})).Known, int64(1))
	b.Equal(b.states(digits), []payment.Status{payment.Settled})
}

func TestAStatusReportFailsOnlyWhatTheBankWillNotPay(t *testing.T) {
	status := func(name, verdict, code string) string {
		return element(name, verdict) + element("StsRsnInf", element("Rsn", element("Cd", code)))
	}
	one := func(verdict, code string) string {
		return element("OrgnlPmtInfAndSts", element("OrgnlPmtInfId", "MESSAGE")+element("TxInfAndSts", element("OrgnlEndToEndId", "FIRST")+status("TxSts", verdict, code)))
	}
	const sent, failed = payment.Submitted, payment.Failed
	for name, c := range map[string]struct {
		message, group, payments string
		want                     []payment.Status
	}{
		"one payout is rejected":         {"MESSAGE", status("GrpSts", "PART", ""), one("RJCT", "AC04"), []payment.Status{failed, sent}},
		"the file is rejected":           {"MESSAGE", status("GrpSts", "RJCT", "FF01"), "", []payment.Status{failed, failed}},
		"the file is accepted":           {"MESSAGE", status("GrpSts", "ACSC", ""), one("ACSC", ""), []payment.Status{sent, sent}},
		"the file was sent twice":        {"MESSAGE", status("GrpSts", "RJCT", "DU01"), "", []payment.Status{sent, sent}},
		"a payout was sent twice":        {"MESSAGE", "", one("RJCT", "AM05"), []payment.Status{sent, sent}},
		"another sender's file is meant": {"PAYROLL-20260302-1", status("GrpSts", "RJCT", "FF01"), "", []payment.Status{sent, sent}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			digits, message := b.sent(2)
			file := strings.NewReplacer("MESSAGE", message, "FIRST", digits[0]).Replace(`<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.10">` +
				element("CstmrPmtStsRpt", element("OrgnlGrpInfAndSts", element("OrgnlMsgId", c.message)+c.group)+c.payments) + "</Document>")
			first := b.take(file)
			b.Equal(b.states(digits), c.want)
			b.Equal(len(first.Notes), max(int(first.New), 1))
			again := b.take(file)
			b.Equal([]int64{again.New, again.Known}, []int64{0, first.New})
		})
	}
}
