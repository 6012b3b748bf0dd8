package statement

import (
	"cmp"
	"slices"
	"strings"
)

// party is a payer, a payee or the owner of the account.
type party struct{ name, account string }

// is compares by account, and by name where the bank gives none.
func (p party) is(other party) bool {
	if p.account != "" {
		return p.account == other.account
	}
	return strings.EqualFold(p.name, other.name)
}

// The amounts that a TxDtls may state, in the order in which they are believed.
const (
	amountBooked      = iota // Amt, from version 03
	amountTransaction        // AmtDtls/TxAmt
	amountInstructed         // AmtDtls/InstdAmt
	amountKinds
)

// camtPayment is a TxDtls. Its Detail lacks what depends on its entry.
type camtPayment struct {
	Detail
	line             int
	amounts          [amountKinds]isoAmount
	indicator        string
	debtor, creditor party
}

// camtPayment reads the next TxDtls of an entry, and adds its charges to those of the entry.
func (x *xmlReader) camtPayment(e *camtEntry) *camtPayment {
	p := &camtPayment{line: x.line()}
	var references, payers, banks repeatedText
	for path := range x.elements() {
		switch string(path) {
		case "Refs/AcctSvcrRef":
			p.OwnReference = bankID(x.text())
		case "Refs/MsgId", "Refs/PmtInfId":
			e.addOrder(x.text())
		case "Refs/UETR":
			p.UETR = strings.ToLower(bankID(x.text()))
		case "Refs/TxId":
			p.TxID = bankID(x.text())
		case "Refs/EndToEndId":
			p.EndToEnd = x.endToEnd()
		case "Amt":
			p.amounts[amountBooked] = x.amount()
		case "AmtDtls/TxAmt/Amt":
			p.amounts[amountTransaction] = x.amount()
		case "AmtDtls/InstdAmt/Amt":
			p.amounts[amountInstructed] = x.amount()
		case "CdtDbtInd":
			p.indicator = x.code()
		case "BkTxCd":
			p.Code = x.transactionCode()
		case "Chrgs":
			x.charges(e.amount.currency, &e.paymentCharges)
		case "RltdPties/Dbtr/Nm", "RltdPties/Dbtr/Pty/Nm", "RltdPties/Dbtr/Agt/FinInstnId/Nm":
			p.debtor.name = field(x.text())
		case "RltdPties/Cdtr/Nm", "RltdPties/Cdtr/Pty/Nm", "RltdPties/Cdtr/Agt/FinInstnId/Nm":
			p.creditor.name = field(x.text())
		case "RltdPties/DbtrAcct/Id":
			p.debtor.account = x.account()
		case "RltdPties/CdtrAcct/Id":
			p.creditor.account = x.account()
		case "RmtInf/Strd/CdtrRefInf/Ref", "RmtInf/Strd/CdtrRefInf/CdtrRef":
			references.add(x.text())
		case "RmtInf/Ustrd", "RmtInf/Strd/AddtlRmtInf":
			payers.add(x.text())
		case "RtrInf":
			code, words := x.reason()
			p.Returned = true
			p.Reason = field(code + " " + words)
		case "AddtlTxInf":
			banks.add(x.text())
		default:
			x.camtOther(&p.Detail, path)
		}
	}
	p.Returned = p.Returned || marksReturn(p.Code+"+"+e.Code, cmp.Or(p.indicator, e.indicator))
	p.Structured = field(references.words())
	p.Text = freeText(slices.Concat(payers.texts, banks.texts)...)
	return p
}

// addOrder keeps an id of the order behind a debit, once.
func (e *camtEntry) addOrder(id string) {
	if e.indicator == "DBIT" && !strings.Contains(e.Order+" ", id+" ") {
		e.Order = field(e.Order + " " + id)
	}
}

// returnCodes are the parts of a transaction code that mark a payment which has come back: ISO's
// subfamilies for a return, a cancellation and an ACH return, and SWIFT's returned item.
var returnCodes = []string{"RRTN", "RPCR", "ARET", "NRTI"}

// marksReturn reports whether a credit with this transaction code returns a payment. A debit is never
// taken so: banks give the same codes to a return that the owner of the account has ordered.
func marksReturn(code, indicator string) bool {
	parts := strings.FieldsFunc(code, func(r rune) bool { return r == '-' || r == '+' })
	return indicator == "CRDT" && slices.ContainsFunc(parts, func(part string) bool { return slices.Contains(returnCodes, part) })
}

func (x *xmlReader) endToEnd() string {
	if id := field(x.text()); Compact(id) != "NOTPROVIDED" {
		return id
	}
	return ""
}

// reason reads a RtrInf or a StsRsnInf of any version.
func (x *xmlReader) reason() (code, words string) {
	var lines repeatedText
	for path := range x.elements() {
		switch string(path) {
		case "Rsn", "RtrRsn", "StsRsn": // with Cd or Prtry inside
			code = x.code()
		case "AddtlInf", "AddtlRtrRsnInf", "AddtlStsRsnInf":
			lines.add(x.text())
		}
	}
	return code, lines.words()
}
