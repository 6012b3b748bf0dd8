package bankimport_test

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/store"
)

// sentBatch is payouts of 400 each that the bank has.
type sentBatch struct {
	*books
	digits  []string
	message string
}

func newSentBatch(t *testing.T, o fsmtest.Options, count int) *sentBatch {
	t.Helper()
	b := &sentBatch{books: newBooks(t, o)}
	b.digits, b.message = b.sent(count)
	return b
}

// answer imports files in which MESSAGE stands for the id of the batch, and FIRST for its first payout.
func (b *sentBatch) answer(files ...string) (notes string) {
	b.Helper()
	for _, file := range files {
		notes += strings.Join(b.take(strings.NewReplacer("MESSAGE", b.message, "FIRST", b.digits[0]).Replace(file)).Notes, "\n")
	}
	return notes
}

// wants checks the states of the payouts, and the alarms about them.
func (b *sentBatch) wants(alarm string, states ...payment.Status) {
	b.Helper()
	b.Equal(b.states(b.digits), states)
	var kinds []string
	b.Read(func(v *store.View) {
		for _, a := range modules.Alarms(v) {
			if strings.HasPrefix(a.Kind, "payout_") {
				kinds = append(kinds, a.Kind)
			}
		}
	})
	b.Equal(strings.Join(kinds, " "), alarm)
}

const (
	underWay = payment.Submitted
	paid     = payment.Settled
	refunded = payment.Failed
)

func because(code, words string) string {
	return element("StsRsnInf", element("Rsn", element("Cd", code))+element("AddtlInf", words))
}

func statusReport(message, ofFile, blocks string) string {
	return `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.10">` +
		element("CstmrPmtStsRpt", element("OrgnlGrpInfAndSts", element("OrgnlMsgId", message)+ofFile)+blocks) + "</Document>"
}

func block(content string) string {
	return element("OrgnlPmtInfAndSts", element("OrgnlPmtInfId", "MESSAGE")+content)
}

func ofFile(status string, reasons ...string) string {
	return statusReport("MESSAGE", element("GrpSts", status)+strings.Join(reasons, ""), "")
}

func firstIs(status, reason string) string {
	return element("TxInfAndSts", element("OrgnlEndToEndId", "FIRST")+element("TxSts", status)+reason)
}

func ofFirst(status, reason string) string {
	return statusReport("MESSAGE", "", block(firstIs(status, reason)))
}

func TestARejectionThatMayBeThatOfACopyFailsNothing(t *testing.T) {
	rejected, noFunds := element("PmtInfSts", "RJCT"), because("AM04", "")
	cases := map[string][]string{
		"a later code says duplicate":       {ofFile("RJCT", because("FF01", ""), because("DU01", ""))},
		"the file's code hides behind one":  {statusReport("MESSAGE", element("GrpSts", "RJCT")+because("DU01", ""), block(rejected+noFunds))},
		"one payout is called a duplicate":  {statusReport("MESSAGE", "", block(rejected+noFunds+firstIs("RJCT", because("AM05", ""))))},
		"the word ends a long text":         {ofFile("RJCT", because("NARR", strings.Repeat("x ", 100)+"duplicate"))},
		"the bank has a code of its own":    {ofFile("RJCT", because("E417", ""))},
		"there is no reason":                {ofFile("RJCT")},
		"only words give the file's cause":  {ofFile("RJCT", because("NARR", "This id was processed on Monday"))},
		"the words give no reason":          {ofFile("RJCT", because("NARR", "File rejected."))},
		"the file was accepted":             {ofFile("ACSP"), ofFile("RJCT", noFunds)},
		"the file was validated":            {ofFile("ACTC"), ofFile("RJCT", because("FF01", ""))},
		"one of its payouts was accepted":   {ofFirst("ACSP", ""), ofFile("RJCT", noFunds)},
		"the payout was accepted":           {ofFile("ACCP"), ofFile("ACTC"), ofFirst("RJCT", because("AC04", ""))},
		"another copy was rejected before":  {ofFile("RJCT", because("DU01", "")), ofFile("RJCT", noFunds)},
		"the bank has cancelled the payout": {ofFirst("CANC", "")},
	}
	for _, words := range []string{"Duplicate File", "Instruction ID 7 already exist", "Doppeleinreichung", "Fichier déjà reçu", "Archivo ya procesado", "Файл уже принят"} {
		cases[words] = []string{ofFile("RJCT", because("NARR", words))}
	}
	for name, reports := range cases {
		t.Run(name, func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 2)
			b.Equal(strings.Contains(b.answer(reports...), "They stay in progress"), true)
			b.wants(modules.PayoutInDoubt, underWay, underWay)
		})
	}
}

func TestACertainRejectionGivesTheMoneyBack(t *testing.T) {
	closed, rejected := because("AC04", ""), element("PmtInfSts", "RJCT")
	for name, c := range map[string]struct {
		reports []string
		second  payment.Status
	}{
		"only the block names the batch":       {[]string{statusReport("NOTPROVIDED", "", block(rejected+because("AM04", "")))}, refunded},
		"the file was only received":           {[]string{ofFile("RCVD"), ofFile("RJCT", because("FF01", ""))}, refunded},
		"a valid file has a closed account":    {[]string{ofFile("ACTC"), ofFirst("RJCT", closed)}, underWay},
		"the rest is accepted afterwards":      {[]string{ofFirst("RJCT", closed), ofFile("ACSC")}, underWay},
		"the name did not match":               {[]string{ofFirst("RVNM", ""), ofFirst("RJCT", because("BE01", ""))}, underWay},
		"the block is repeated for the others": {[]string{statusReport("MESSAGE", "", block(element("PmtInfSts", "ACCP"))+block(rejected+firstIs("RJCT", closed)))}, underWay},
	} {
		t.Run(name, func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 2)
			b.answer(slices.Concat(c.reports, c.reports)...)
			b.wants("", refunded, c.second)
		})
	}
}

func TestADoubtEndsWhenAStatementOrAPersonHasEndedEachPayout(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 2)
	b.answer(ofFile("RJCT", because("DU01", "")), notice("N", entry{day: 2, amount: -400, ref: "A", endToEnd: "FIRST"}))
	b.wants(modules.PayoutInDoubt, paid, underWay)
	b.answer("payout_id,outcome,reference,reason\npay_" + b.digits[1] + ",returned,call-1,Not paid\n")
	b.wants("", paid, refunded)
}

func TestANameThatDoesNotMatchIsTold(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 1)
	b.Equal(strings.Contains(b.answer(ofFirst("RVNM", "")), b.digits[0]), true)
	b.wants(modules.PayoutInDoubt, underWay)
}

func TestAnAcceptanceAfterTheRefundRaisesAnAlarm(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 1)
	b.answer(ofFile("RJCT", because("AM04", "")), ofFile("ACSP"))
	b.wants(modules.PayoutAcceptedLate, refunded)
}

func TestADebitAfterTheRefundRaisesAnAlarm(t *testing.T) {
	b := newSentBatch(t, fsmtest.Options{}, 1)
	b.answer(ofFile("RJCT", because("AM04", "")), notice("N", entry{day: 2, amount: -400, ref: "A", endToEnd: "FIRST"}))
	b.wants(modules.PayoutPaidTwice, refunded)
}

func TestATransactionCodeMarksAReturn(t *testing.T) {
	code := element("BkTxCd", element("Domn", element("Cd", "PMNT")+element("Fmly", element("Cd", "ICDT")+element("SubFmlyCd", "RRTN"))))
	for _, before := range []string{"<NtryDtls>", "<RmtInf>"} {
		b := newSentBatch(t, fsmtest.Options{}, 1)
		back := notice("N2", entry{day: 3, amount: 400, ref: "B", endToEnd: "FIRST", text: "Back"})
		b.answer(notice("N1", entry{day: 2, amount: -400, ref: "A", endToEnd: "FIRST"}), strings.Replace(back, before, code+before, 1))
		b.wants("", payment.Returned)
	}
}
