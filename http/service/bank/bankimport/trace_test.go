package bankimport_test

import (
	"regexp"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	accounting "coffer/http/service/books"
	"coffer/ledgerchain"
	"coffer/store"
)

// bankColumns returns the last three cells of each transaction that has a line in the node's journal for auditors.
func (b *books) bankColumns() (cells []string) {
	b.Helper()
	var live *accounting.Live
	var err error
	b.Read(func(v *store.View) { live, err = accounting.Open(b.Context(), v, reader{b.Bank}, nil, "") })
	b.must(err)
	var journal strings.Builder
	b.must(accounting.Request{Report: accounting.JournalReport, Format: "audit"}.Write(&journal, live))
	for _, row := range regexp.MustCompile(`(?m)^line,\d+,1,.*,COP,,,,,(.*[^,\n].*)$`).FindAllStringSubmatch(journal.String(), -1) {
		cells = append(cells, row[1])
	}
	return cells
}

func TestThePostingsOfAPaymentAPIAreTracedToTheirLines(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 2)
	b.answer(sumOfBatch(2, 800, "SUM"), notice("N", topUp(3, 25, "IN"), entry{day: 3, amount: 400, ref: "BACK", endToEnd: b.digits[0], reversal: true}))
	b.Equal(b.Traces(), []string{"withdrawal SUM#1", "withdrawal SUM#2", "settlement IN", "escrow-release BACK"})
	b.Equal(b.bankColumns(), []string{
		"S2 no. 2 of 2026-03-02,SUM#1,2026-03-02", "S2 no. 2 of 2026-03-02,SUM#2,2026-03-02", "N,IN,2026-03-03", "N,BACK,2026-03-03",
	})
}

func TestALineIsTracedToThePostingThatCameBeforeIt(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 2)
	b.Book(payment.Funded, 25, "IN")
	b.answer("payout_id,outcome,reference,reason\npay_" + b.digits[0] + ",settled,SAME,\npay_" + b.digits[1] + ",settled,OTHER,\n")
	b.Equal(b.Traces(), []string(nil))
	b.answer(csv("IN,25,COP,PAYIN", "SAME,-400,COP,"+b.digits[0], "LATER,-400,COP,"+b.digits[1]))
	b.Equal(b.Traces(), []string{"settlement IN", "withdrawal SAME", "withdrawal LATER"})
	b.Equal(regexp.MustCompile(`^file [0-9a-f]{16},IN,$`).MatchString(b.bankColumns()[0]), true)
}

func TestTheStatementReplacesTheNotificationThatHasBookedItsLine(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.take(notice("N", topUp(2, 25, "IN")))
	b.Equal(b.bankColumns(), []string{"N,IN,2026-03-02"})
	b.take(statementOf(7, 0, topUp(2, 25, "IN")))
	b.take(report("R", topUp(2, 25, "IN")))
	b.Equal(b.bankColumns(), []string{"S7 no. 7 of 2026-03-02,IN,2026-03-02"})
	b.Equal(b.Traces(), []string{"settlement IN"})
}

func TestAStepSharesEntriesForItsTracesAndNoPostingHasTheBanksReference(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	long := strings.Repeat(`"`, 90)
	file := notice("N", numbered(long, 200, topUp(2, 5, ""))...)
	b.take(file)
	b.take(file)
	b.Equal(len(b.Traces()), 200)
	entries := 0
	b.Read(func(v *store.View) {
		for index := range ledger.Size(v) {
			f := ledger.FactAt(v, index)
			isTrace := f.Kind == ledgerchain.KindBankLines
			b.Equal(strings.Contains(string(f.Private), `\"\"`), isTrace)
			b.Equal(strings.Contains(string(f.Meta), `\"\"`), false)
			if isTrace {
				entries++
			}
		}
	})
	b.Equal(entries, 4)
}

func TestAnImportNamesTheOperatorsWhoAgreedWhoeverRunsIt(t *testing.T) {
	third := fsm.Actor{Kind: fsm.Operator, ID: "coffer", From: "gail@c"}
	for name, runner := range map[string]fsm.Actor{"the first": bank.FirstOperator, "the second": bank.SecondOperator, "a third": third} {
		t.Run(name, func(t *testing.T) {
			b := newBooks(t, fsmtest.Options{})
			b.SwitchDualControlOn()
			importAs := func(who fsm.Actor) error {
				request := b.request(notice("N", topUp(2, 25, "IN")))
				request.Origin.Actor = who
				_, err := b.importer.Import(b.Context(), request)
				return err
			}
			refusal, _ := fsm.AsRejection(importAs(bank.FirstOperator))
			if runner != bank.SecondOperator { // The second one approves by repeating the command.
				id, _ := refusal.Detail("approvalId")
				bank.By(b.Bank, bank.SecondOperator, approval.ApproveDanger, approval.Decide{ID: store.ID(id.Text)})
			}
			b.must(importAs(runner))
			b.Equal(b.BankAuthors(), [][2]string{b.ChainIDs(bank.FirstOperator, bank.SecondOperator)})
		})
	}
}

func TestAnUploadThatAThirdPersonFinishesDaysLaterNamesUploaderAndApprover(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.Set("AEVION_FOUR_EYES", "1")
	var tess, tom, tara fsm.Actor
	for i, who := range []*fsm.Actor{&tess, &tom, &tara} {
		*who = b.Register([]string{"tess", "tom", "tara"}[i] + "@example.org")
		bank.By(b.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: identity.AEVION, User: store.ID(who.ID)}, Role: identity.Treasurer})
	}
	file := notice("N", topUp(2, 25, "IN"))
	var wanted payment.WantedFile
	preview := b.request(file)
	preview.ReadOnly = true
	preview.Described = func(described payment.WantedFile) { wanted = described }
	_, err := b.importer.Import(b.Context(), preview)
	b.must(err)
	wish := bank.By(b.Bank, tess, clerk.Do, clerk.TaskOf("", payment.AllowFile, wanted)).Wish
	bank.By(b.Bank, tom, approval.ApproveWish, approval.Decide{ID: wish})
	b.Advance(2 * payment.FilePermitLifetime)

	continued := b.request(file)
	continued.Origin.Actor = fsm.Actor{Kind: fsm.Operator, ID: tara.ID, From: fsm.FromConsole}
	continued.Agreed = true
	_, err = b.importer.Import(b.Context(), continued)
	b.must(err)
	b.Equal(b.BankAuthors(), [][2]string{{tess.ID, tom.ID}})
}
