package safeguarding_test

import (
	"fmt"
	"strings"
	"time"
)

// tag is an XML element, or nothing if it has no content.
func tag(name string, content ...string) string {
	text := strings.Join(content, "")
	if text == "" {
		return ""
	}
	return "<" + name + ">" + text + "</" + name + ">"
}

func isoDocument(message, content string) string {
	return `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:` + message + `">` + content + "</Document>\n"
}

// unsigned writes an amount without its sign, and with two decimals.
func unsigned(amount int64, separator string) string {
	amount = max(amount, -amount)
	return fmt.Sprintf("%d%s%02d", amount/100, separator, amount%100)
}

func camtAmount(amount int64) string {
	side := "CRDT"
	if amount < 0 {
		side = "DBIT"
	}
	return `<Amt Ccy="COP">` + unsigned(amount, ".") + "</Amt>" + tag("CdtDbtInd", side)
}

func camtEntry(day time.Time, m movement) string {
	details := tag("TxDtls", tag("Refs", tag("EndToEndId", m.endToEnd)), tag("RmtInf", tag("Ustrd", m.text)))
	if m.batch != "" {
		details = tag("Btch", tag("PmtInfId", m.batch), tag("NbOfTxs", fmt.Sprint(len(m.shares))))
	}
	date := tag("Dt", day.Format(time.DateOnly))
	return tag("Ntry", camtAmount(m.amount), tag("RvslInd", fmt.Sprint(m.reversal)), tag("Sts", tag("Cd", "BOOK")),
		tag("BookgDt", date), tag("ValDt", date), tag("AcctSvcrRef", m.reference), tag("NtryDtls", details)) + "\n"
}

var camtAccount = tag("Acct", tag("Id", tag("IBAN", iban)))

func camt054(day time.Time, m movement) string {
	notice := tag("Ntfctn", tag("Id", fmt.Sprint("N", m.number)), camtAccount, camtEntry(day, m))
	return isoDocument("camt.054.001.08", tag("BkToCstmrDbtCdtNtfctn", notice))
}

func camt053(day time.Time, number int, opening, closing int64, bookings []movement) string {
	balance := func(code string, amount int64) string {
		return tag("Bal", tag("Tp", tag("CdOrPrtry", tag("Cd", code))), camtAmount(amount), tag("Dt", tag("Dt", day.Format(time.DateOnly))))
	}
	content := []string{tag("Id", fmt.Sprint("S", number)), tag("ElctrncSeqNb", fmt.Sprint(number)), camtAccount, balance("OPBD", opening), balance("CLBD", closing)}
	for _, m := range bookings {
		content = append(content, camtEntry(day, m))
	}
	return isoDocument("camt.053.001.08", tag("BkToCstmrStmt", tag("Stmt", content...)))
}

// swiftMark is C or D. A reversal has an R before the mark of what it undoes.
func swiftMark(amount int64, reversal bool) string {
	switch {
	case reversal && amount < 0:
		return "RC"
	case reversal:
		return "RD"
	case amount < 0:
		return "D"
	}
	return "C"
}

func mt940(day time.Time, number int, opening, closing int64, bookings []movement) string {
	date := day.Format("060102")
	balance := func(amount int64) string { return swiftMark(amount, false) + date + "COP" + unsigned(amount, ",") }
	lines := []string{fmt.Sprint(":20:S", number), ":25:" + iban, fmt.Sprint(":28C:", number), ":60F:" + balance(opening)}
	for _, m := range bookings {
		text := "SVWZ+" + m.text
		if m.endToEnd != "" {
			text = "EREF+" + m.endToEnd + "?21" + text
		}
		if m.batch != "" {
			text = "KREF+" + m.batch + "?21" + text
		}
		lines = append(lines, ":61:"+date+swiftMark(m.amount, m.reversal)+unsigned(m.amount, ",")+"NTRFNONREF//"+m.reference, ":86:166?00TRANSFER?20"+text)
	}
	return strings.Join(append(lines, ":62F:"+balance(closing), "-", ""), "\r\n")
}

// pain002 is a status report. In its content FILE stands for the start of the element about the whole
// file, and BLOCK for that of the element about the file's one block.
func pain002(id, content string) string {
	starts := strings.NewReplacer("FILE", tag("OrgnlMsgId", id), "BLOCK", tag("OrgnlPmtInfId", id))
	return isoDocument("pain.002.001.10", tag("CstmrPmtStsRpt", starts.Replace(content)))
}

func fileStatus(status string, reasons ...string) string {
	return tag("OrgnlGrpInfAndSts", "FILE", tag("GrpSts", status), strings.Join(reasons, ""))
}

func statusReason(code, words string) string {
	return tag("StsRsnInf", tag("Rsn", tag("Cd", code)), tag("AddtlInf", words))
}

func closedAccount(endToEnd string) string {
	payout := tag("TxInfAndSts", tag("OrgnlEndToEndId", endToEnd), tag("TxSts", "RJCT"), statusReason("AC04", ""))
	return fileStatus("PART") + tag("OrgnlPmtInfAndSts", "BLOCK", payout)
}

var (
	acceptance = fileStatus("ACSP")

	// copyReasons are the ways in which banks reject a file that they have had before.
	copyReasons = []string{
		fileStatus("RJCT", statusReason("DU01", "")),
		fileStatus("RJCT", statusReason("NARR", "Duplicate File")),
		fileStatus("RJCT", statusReason("NARR", "This id was used on an earlier day")),
		fileStatus("RJCT", statusReason("DU01", "")) + tag("OrgnlPmtInfAndSts", "BLOCK", tag("PmtInfSts", "RJCT"), statusReason("FF01", "")),
		fileStatus("RJCT"),
	}

	// noFunds does not say that it is about a copy. Only an earlier acceptance shows that.
	noFunds = fileStatus("RJCT", statusReason("AM04", ""))
)
