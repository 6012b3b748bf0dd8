package double

import (
	"cmp"
	"fmt"
	"html"
	"regexp"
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

// textTag is an element whose content comes from outside the bank.
func textTag(name, text string) string { return tag(name, html.EscapeString(text)) }

// isoDocument is the next file that the bank writes.
func (b *Bank) isoDocument(message, root, content string) string {
	header := tag("GrpHdr", tag("MsgId", fmt.Sprint("M", b.Written+1)), tag("CreDtTm", b.Today.Format(time.RFC3339)))
	return `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:` + message + `">` + tag(root, header, content) + "</Document>\n"
}

// unsigned writes an amount without its sign, and with the decimals of the currency.
func (b *Bank) unsigned(amount int64, separator string) string {
	decimals := 2 + b.ExtraDecimals
	digits := fmt.Sprintf("%0*d", decimals+1, max(amount, -amount))
	whole := len(digits) - decimals
	return strings.TrimSuffix(digits[:whole]+separator+digits[whole:], ".")
}

func (b *Bank) camtAmount(amount int64) string {
	side := "CRDT"
	if amount < 0 {
		side = "DBIT"
	}
	return `<Amt Ccy="` + b.Currency + `">` + b.unsigned(amount, ".") + "</Amt>" + tag("CdtDbtInd", side)
}

func (b *Bank) camtEntry(m Movement) string {
	parties := tag("RltdPties", tag("Dbtr", tag("Pty", textTag("Nm", m.Payer))),
		tag("DbtrAcct", camtNumber(m.DebtorAccount)), tag("CdtrAcct", camtNumber(m.CreditorAccount)))
	details := tag("TxDtls", tag("Refs", textTag("EndToEndId", m.EndToEnd)), parties,
		tag("RmtInf", textTag("Ustrd", m.Text)), tag("RtrInf", tag("Rsn", tag("Cd", m.Reason))))
	if m.Batch != "" {
		details = tag("Btch", textTag("PmtInfId", m.Batch), tag("NbOfTxs", fmt.Sprint(len(m.Shares))))
	}
	date := tag("Dt", b.Today.Format(time.DateOnly))
	return tag("Ntry", b.camtAmount(m.Amount), tag("RvslInd", fmt.Sprint(m.Reversal)), tag("Sts", tag("Cd", "BOOK")),
		tag("BookgDt", date), tag("ValDt", date), tag("AcctSvcrRef", m.Reference), tag("BkTxCd", tag("Prtry", tag("Cd", cmp.Or(m.Code, "NTRF")))), tag("NtryDtls", details)) + "\n"
}

func (b *Bank) camtAccount() string { return tag("Acct", camtNumber(b.IBAN)) }

var ibanForm = regexp.MustCompile(`^[A-Z]{2}\d\d[A-Z\d]{11,30}$`)

// camtNumber identifies an account by its IBAN or its national number. It is empty without a number.
func camtNumber(number string) string {
	if ibanForm.MatchString(number) {
		return tag("Id", tag("IBAN", number))
	}
	return tag("Id", tag("Othr", textTag("Id", number)))
}

func (b *Bank) camt054(m Movement) string {
	notice := tag("Ntfctn", tag("Id", fmt.Sprint("N", m.Number)), b.camtAccount(), b.camtEntry(m))
	return b.isoDocument("camt.054.001.08", "BkToCstmrDbtCdtNtfctn", notice)
}

func (b *Bank) camt053(closing int64, bookings []Movement) string {
	balance := func(code string, amount int64) string {
		return tag("Bal", tag("Tp", tag("CdOrPrtry", tag("Cd", code))), b.camtAmount(amount), tag("Dt", tag("Dt", b.Today.Format(time.DateOnly))))
	}
	content := []string{tag("Id", fmt.Sprint("S", b.Statement)), tag("ElctrncSeqNb", fmt.Sprint(b.Statement)), b.camtAccount(), balance("OPBD", b.Opening), balance("CLBD", closing)}
	for _, m := range bookings {
		content = append(content, b.camtEntry(m))
	}
	return b.isoDocument("camt.053.001.08", "BkToCstmrStmt", tag("Stmt", content...))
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

// swiftAccounts returns what follows the text of a booking in the field 86. That field has a place only for the account of the
// other party, so a virtual account number becomes part of the text.
func (b *Bank) swiftAccounts(m Movement) (fields string) {
	otherParty := m.DebtorAccount
	if m.Amount < 0 {
		otherParty = m.CreditorAccount
	}
	if m.Amount > 0 && m.CreditorAccount != "" && m.CreditorAccount != b.IBAN {
		fields = " " + m.CreditorAccount
	}
	if otherParty != "" {
		fields += "?31" + otherParty
	}
	return fields
}

func (b *Bank) mt940(closing int64, bookings []Movement) string {
	date := b.Today.Format("060102")
	balance := func(amount int64) string {
		return swiftMark(amount, false) + date + b.Currency + b.unsigned(amount, ",")
	}
	lines := []string{fmt.Sprint(":20:S", b.Statement), ":25:" + b.IBAN, fmt.Sprint(":28C:", b.Statement), ":60F:" + balance(b.Opening)}
	for _, m := range bookings {
		text := "SVWZ+" + m.Text + b.swiftAccounts(m)
		if m.EndToEnd != "" {
			text = "EREF+" + m.EndToEnd + "?21" + text
		}
		if m.Batch != "" {
			text = "KREF+" + m.Batch + "?21" + text
		}
		lines = append(lines, ":61:"+date+swiftMark(m.Amount, m.Reversal)+b.unsigned(m.Amount, ",")+"NTRFNONREF//"+m.Reference, ":86:166?00TRANSFER?20"+text)
	}
	return strings.Join(append(lines, ":62F:"+balance(closing), "-", ""), "\r\n")
}
