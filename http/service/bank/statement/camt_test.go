package statement

import (
	_ "embed"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

//go:embed testdata/camt.053.001.08.xml
var camtDay string

func camtDayRead(format Format) *File {
	s := Statement{Place: Place{Line: 4}, Format: format, ID: "S1", Accounts: []string{"00987654321"}, Pending: 1, Entries: []Entry{
		{Line: 7, Amount: 100029, Currency: "COP", Reference: "B1", Detail: Detail{OwnReference: "T1", Structured: "RF18123456789", Text: "not RF74000000001"}},
		{Line: 9, Amount: -30030, Currency: "COP", Reference: "B2", Batch: true, Parts: []Part{
			{Line: 10, Position: 1, Amount: -10010, Detail: Detail{OwnReference: "T2", EndToEnd: "0123456789ABCDEF0123456789ABCDEF"}},
			{Line: 11, Position: 2, Amount: -20020, Detail: Detail{Text: "pago fedcba9876543210\nfedcba9876543210"}},
		}},
		{Line: 12, Amount: 20020, Currency: "COP", Reference: "B3", Reversal: true,
			Detail: Detail{EndToEnd: "fedcba9876543210fedcba9876543210", Returned: true, Reason: "AC04 Muñoz cerró"}},
		{Line: 14, Amount: 700, Currency: "COP", Reference: "B4", Detail: Detail{Text: "rf18 1234 5678 9"}},
		{Line: 15, Amount: -700, Currency: "COP", Reference: "B4", Reversal: true},
		{Line: 16, Amount: -400, Currency: "COP", Reference: "B5", Batch: true, Detail: Detail{Text: "RF18123456789 and another"}},
		{Line: 19, Currency: "COP"},
	}}
	if format != Camt054 {
		s.Opening, s.Closing = &Balance{20260302, -1000, "COP"}, &Balance{20260302, 88619, "COP"}
	}
	return &File{Statements: []Statement{s}}
}

// rewrite replaces each pattern with the text that follows it.
func rewrite(text string, pairs ...string) string {
	for i := 0; i < len(pairs); i += 2 {
		text = regexp.MustCompile(pairs[i]).ReplaceAllString(text, pairs[i+1])
	}
	return text
}

// camtMessages are the same day in each message and version, line by line.
func camtMessages() map[string]string {
	second := rewrite(camtDay, `001\.08`, "001.02", `<Sts><Cd>(\w+)</Cd>`, "<Sts>$1", `(<TxDtls>.*)(<Amt .*</Amt>)`, "$1<AmtDtls><TxAmt>$2</TxAmt></AmtDtls>")
	first := rewrite(second, `001\.02`, "001.01", "BkToCstmrStmt", "${0}V01", `</?(NtryDtls|CdOrPrtry)>`, "", "Othr", "PrtryAcct",
		`(</?)Ref>`, "${1}CdtrRef>", `Rsn>`, "RtrRsn>", "AddtlInf", "AddtlRtrRsnInf")
	all := map[string]string{}
	for version, text := range map[string]string{"01": first, "02": second, "08": camtDay} {
		all["camt.053.001."+version] = text
		all["camt.052.001."+version] = rewrite(text, `camt\.053`, "camt.052", "CstmrStmt", "CstmrAcctRpt", "Stmt", "Rpt")
		all["camt.054.001."+version] = rewrite(text, `camt\.053`, "camt.054", "CstmrStmt", "CstmrDbtCdtNtfctn", "Stmt", "Ntfctn", `<Bal>.*`, "")
	}
	return all
}

func mustRead(t *testing.T, text string) *File {
	t.Helper()
	file, err := Read(strings.NewReader(text), Options{})
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func mustRefuse(t *testing.T, text, want string) {
	t.Helper()
	file, err := Read(strings.NewReader(text), Options{})
	if _, ok := errors.AsType[*Error](err); !ok || !strings.HasPrefix(err.Error(), want) || file != nil {
		t.Errorf("got %v, want %s", err, want)
	}
}

func noDiff(t *testing.T, want, got any, options ...cmp.Option) {
	t.Helper()
	if diff := cmp.Diff(want, got, options...); diff != "" {
		t.Error(diff)
	}
}

// camtOf is a statement in one line.
func camtOf(inside ...string) string {
	return "<Document><BkToCstmrStmt><Stmt><Acct><Id><IBAN>de02 1203</IBAN></Id><Ownr><Nm>Us</Nm></Ownr></Acct>" +
		strings.Join(inside, "") + "</Stmt></BkToCstmrStmt></Document>"
}

// nest puts a text into the elements of a path.
func nest(path string, inside ...string) string {
	name, rest, deeper := strings.Cut(path, "/")
	if deeper {
		inside = []string{nest(rest, inside...)}
	}
	return "<" + name + ">" + strings.Join(inside, "") + "</" + name + ">"
}

// amt is an Amt in EUR with its direction.
func amt(signed string) string {
	if amount, debit := strings.CutPrefix(signed, "-"); debit {
		return `<Amt Ccy="EUR">` + amount + "</Amt><CdtDbtInd>DBIT</CdtDbtInd>"
	}
	return `<Amt Ccy="EUR">` + signed + "</Amt><CdtDbtInd>CRDT</CdtDbtInd>"
}

func ntry(signed string, inside ...string) string {
	return nest("Ntry", amt(signed), "<Sts>BOOK</Sts>", strings.Join(inside, ""))
}

func txDtls(inside ...string) string { return nest("NtryDtls/TxDtls", inside...) }

func inUSD(text string) string { return strings.ReplaceAll(text, "EUR", "USD") }

func TestEveryCamtMessageAndVersionGivesTheSameEntries(t *testing.T) {
	for name, text := range camtMessages() {
		t.Run(name, func(t *testing.T) { noDiff(t, camtDayRead(Format(name[:8])), mustRead(t, text)) })
	}
}

func TestCamtIsReadHoweverItIsWrapped(t *testing.T) {
	for name, text := range map[string]string{
		"national namespace":        rewrite(camtDay, `urn:[^"]*`, "ISO:camt.053.001.02:APC:STUZZA:payments:003"),
		"no namespace":              rewrite(camtDay, ` xmlns="[^"]*"`, ""),
		"no declaration":            rewrite(camtDay, `<\?.*\?>`, ""),
		"prefixes":                  rewrite(camtDay, `(</?)([A-Z])`, "${1}c:$2", "xmlns", "xmlns:c"),
		"SWIFT envelope":            rewrite(camtDay, `(?s)<Document.*</Document>`, "<DataPDU><Body><AppHdr><Id>H</Id></AppHdr>$0</Body></DataPDU>"),
		"comments and CDATA":        rewrite(camtDay, ">B1<", "><![CDATA[B]]><!-- c -->&#49;<"),
		"CR LF":                     rewrite(camtDay, "\n", "\r\n"),
		"no digit before the point": rewrite(camtDay, ">0<", "> +.0 <"),
		"a status of the bank's":    rewrite(camtDay, "<Cd>PDNG</Cd>", "<Prtry>HELD</Prtry>"),
	} {
		t.Run(name, func(t *testing.T) { noDiff(t, camtDayRead(Camt053), mustRead(t, text)) })
	}
}

func TestEveryStatementOfEveryDocumentIsRead(t *testing.T) {
	two := rewrite(camtOf(ntry("1")), `<Stmt>(.*)de02(.*)</Stmt>`, "$0<Stmt>${1}at03$2</Stmt>")
	for _, text := range []string{two + "\n" + byteOrderMark + camtDay, nest("Envelope", two, camtDay)} {
		var got []string
		for _, s := range mustRead(t, text).Statements {
			got = append(got, fmt.Sprint(s.Accounts, len(s.Entries)))
		}
		noDiff(t, []string{"[DE021203] 1", "[AT031203] 1", "[00987654321] 7"}, got)
	}
}

func TestAnEntryHasAllThatTheBankSaysOfIt(t *testing.T) {
	text := camtOf(ntry("5", nest("NtryRef", "1"), nest("BookgDt/DtTm", "2026-03-02T23:30:00-05:00"), nest("ValDt/Dt", "2026-03-03+01:00"),
		nest("BkTxCd", nest("Domn", nest("Cd", "PMNT"), nest("Fmly", nest("Cd", "RCDT"), nest("SubFmlyCd", "ESCT"))), nest("Prtry/Cd", "166")),
		txDtls(nest("Refs", nest("AcctSvcrRef", "T"), nest("EndToEndId", "NOTPROVIDED"), nest("UETR", "0A0B0C0D-0000-4000-8000-00000000000F")),
			nest("RltdPties", nest("Dbtr/Pty/Nm", "Ann\tLee"), nest("DbtrAcct/Id/Othr/Id", "ca-1"), nest("Cdtr/Nm", "Us"), nest("CdtrAcct/Id/IBAN", "AE07")),
			nest("RmtInf", nest("Ustrd", "one"), nest("Strd", nest("CdtrRefInf/Ref", "R1"), nest("AddtlRmtInf", "two")), nest("Strd/CdtrRefInf/Ref", "R2")),
			nest("AddtlTxInf", "three")), nest("AddtlNtryInf", "four")),
		ntry("6", nest("BookgDt/Dt", "2026-02-30"), nest("AcctSvcrRef", "NONREF"), nest("BkTxCd/Prtry/Cd", "166")))
	noDiff(t, []Entry{
		{Line: 1, Day: 20260302, ValueDay: 20260303, Amount: 500, Currency: "EUR", Detail: Detail{OwnReference: "T", UETR: "0a0b0c0d-0000-4000-8000-00000000000f",
			Name: "Ann Lee", Account: "CA-1", Credited: "AE07", OtherNames: "Us", Structured: "R1 R2", Text: "one\ntwo\nthree\nfour", Code: "PMNT-RCDT-ESCT"}},
		{Line: 1, Amount: 600, Currency: "EUR", Detail: Detail{Code: "166"}},
	}, mustRead(t, text).Statements[0].Entries)
}

func TestTheOtherPartyIsNeverTheOwner(t *testing.T) {
	side := func(role, name, iban string) string { return nest(role+"/Nm", name) + nest(role+"Acct/Id/IBAN", iban) }
	const returned = "<RtrInf/>"
	for _, c := range []struct{ name, amount, inside, parties string }{
		{"a debit", "-1", "", side("Dbtr", "Us", "") + side("Cdtr", "Bob", "FR1")},
		{"a payout returned in its first roles", "1", returned, side("Dbtr", "We Ltd", "") + side("Cdtr", "Bob", "FR1")},
		{"a payout returned in swapped roles", "1", returned, side("Dbtr", "Bob", "FR1") + side("Cdtr", "We Ltd", "DE021203")},
		{"swapped roles without our account", "1", returned, side("Dbtr", "Bob", "FR1") + side("Cdtr", "US", "")},
		{"a return with one party", "1", returned, side("Dbtr", "Bob", "FR1")},
		{"a credit recalled", "-1", returned, side("Dbtr", "Bob", "FR1") + side("Cdtr", "Us", "DE021203")},
	} {
		e := mustRead(t, camtOf(ntry(c.amount, txDtls(nest("RltdPties", c.parties), c.inside)))).Statements[0].Entries[0]
		if e.Name != "Bob" || e.Account != "FR1" {
			t.Errorf("%s: got %s, %s", c.name, e.Name, e.Account)
		}
	}
}

func TestAnEntryIsSplitOnlyWhereItsPartsAddUp(t *testing.T) {
	pay := func(text string, inside ...string) string {
		return txDtls(append(inside, nest("RmtInf/Ustrd", text))...)
	}
	record := func(signed, included string) string {
		return nest("Chrgs/Rcrd", amt(signed), nest("ChrgInclInd", included))
	}
	other := func(kind, amount string) string { return nest("AmtDtls/"+kind, `<Amt Ccy="EUR">`, amount, "</Amt>") }
	a, b := pay("a", amt("1")), pay("b", amt("2"))
	for _, c := range []struct{ name, entry, want string }{
		{"several NtryDtls", ntry("3", a, b), "batch: 1 100 a, 2 200 b"},
		{"both directions", ntry("0", a, pay("b", amt("-1"))), "batch: 1 100 a, 2 -100 b"},
		{"a part of zero", ntry("3", a, pay("z", amt("0")), b), "batch: 1 100 a, 3 200 b"},
		{"one part that moves money", ntry("2", pay("z", amt("0")), b), "b:"},
		{"a sum that is short", ntry("4", a, b, nest("AddtlNtryInf", "whole")), "batch whole:"},
		{"a part without an amount", ntry("3", a, b, pay("c")), "batch:"},
		{"a part of a cent", ntry("3", a, pay("b", amt("2.001"))), "batch:"},
		{"another currency", ntry("3", a, inUSD(b)), "batch:"},
		{"another currency, converted", ntry("3", a, pay("b", inUSD(amt("9")), other("TxAmt", "2"))), "batch: 1 100 a, 2 200 b"},
		{"one detail of many", ntry("1", nest("NtryDtls/Btch/NbOfTxs", "2"), a), "batch:"},
		{"one detail of another amount", ntry("5", a), "a:"},
		{"a charge on a part", ntry("2.5", a, pay("b", amt("2"), record("-0.5", "true"))), "batch: 1 100 a, 2 200 b, 0 -50 Charges"},
		{"a charge that the entry repeats", ntry("2.5", record("-0.5", "true"), a, pay("b", amt("2"), record("-0.5", "true"))), "batch: 1 100 a, 2 200 b, 0 -50 Charges"},
		{"charges on both", ntry("2.4", record("-0.1", "true"), a, pay("b", amt("2"), record("-0.5", "true"))), "batch: 1 100 a, 2 200 b, 0 -60 Charges"},
		{"a charge that is billed later", ntry("3", record("-0.5", "false"), a, b), "batch: 1 100 a, 2 200 b"},
		{"a charge that explains a part of the difference", ntry("2", record("-0.5", "true"), a, b), "batch:"},
		{"a charge in another currency", ntry("2.5", inUSD(record("-0.5", "true")), a, b), "batch:"},
		{"a payout with its charge", ntry("-12", pay("a", amt("-10"), record("-2", "true"), record("-7", "false"))), "a: 1 -1000 a, 0 -200 Charges"},
		{"a charge of version 02", ntry("-12", pay("a", other("TxAmt", "10"), nest("Chrgs", amt("-2")))), "a: 1 -1000 a, 0 -200 Charges"},
		{"records under their total", ntry("-12", pay("a", amt("-10"), nest("Chrgs", `<TtlChrgsAndTaxAmt Ccy="EUR">9</TtlChrgsAndTaxAmt>`,
			nest("Rcrd", amt("-3")), nest("Rcrd", amt("1"))))), "a: 1 -1000 a, 0 -200 Charges"},
		{"a total of charges", ntry("-12", pay("a", amt("-10"), `<Chrgs><TtlChrgsAndTaxAmt Ccy="EUR">2</TtlChrgsAndTaxAmt></Chrgs>`)), "a: 1 -1000 a, 0 -200 Charges"},
		{"a payout whose Amt has the charge", ntry("-12", pay("a", amt("-12"), other("InstdAmt", "10"), record("-2", "true"))), "a: 1 -1000 a, 0 -200 Charges"},
		{"a credit that lost money on the way", ntry("8", pay("a", other("InstdAmt", "10"), record("-2", "true"))), "a:"},
	} {
		t.Run(c.name, func(t *testing.T) {
			e := mustRead(t, camtOf(c.entry)).Statements[0].Entries[0]
			got := e.Text
			if e.Batch {
				got = strings.TrimSpace("batch " + got)
			}
			got += ":"
			for _, p := range e.Parts {
				got += fmt.Sprintf(" %d %d %s,", p.Position, p.Amount, p.Text)
			}
			noDiff(t, c.want, strings.TrimSuffix(got, ","))
		})
	}
}

func TestBalancesAreThoseAroundTheEntries(t *testing.T) {
	bal := func(kind, signed string) string {
		kind, sub, _ := strings.Cut(kind, "/")
		return nest("Bal", nest("Tp", nest("CdOrPrtry/Cd", kind), nest("SubTp/Cd", sub)), amt(signed))
	}
	page := func(number, last string) string {
		return nest("StmtPgntn", nest("PgNb", number), nest("LastPgInd", last)) + nest("ElctrncSeqNb", "41") + nest("LglSeqNb", "7")
	}
	report := func(inside ...string) string {
		return rewrite(camtOf(inside...), "CstmrStmt", "CstmrAcctRpt", "Stmt", "Rpt")
	}
	one := ntry("1")
	for _, c := range []struct{ name, text, want string }{
		{"yesterday's closing", camtOf(nest("LglSeqNb", "7"), bal("PRCD", "-1"), bal("CLAV", "9"), bal("CLBD", "0"), one), "7 -100 0"},
		{"a closing alone", camtOf(bal("CLBD", "5"), one), " none 500"},
		{"a closing for each day", camtOf(bal("OPBD", "1"), bal("CLBD", "2"), bal("CLBD", "3"), one, one), " 100 300"},
		{"an entry in another currency", camtOf(bal("OPBD", "1"), bal("CLBD", "9"), inUSD(one)), " 100 900"},
		{"the only page", camtOf(page("1", "true"), bal("OPBD", "1"), bal("ITBD", "7"), bal("CLBD", "2"), one), "41 100 200"},
		{"the first page", camtOf(page("1", "false"), bal("OPBD", "1"), bal("ITBD", "2"), bal("CLBD", "9"), one), "41/1 100 200"},
		{"a middle page", camtOf(page("2", "false"), bal("ITBD", "2"), bal("ITBD", "3"), one), "41/2 200 300"},
		{"a middle page with one balance", camtOf(page("2", "false"), bal("ITBD", "3"), one), "41/2 none none"},
		{"the last page", camtOf(page("3", "true"), bal("OPBD", "1"), bal("OPBD/INTM", "3"), bal("CLBD", "4"), one), "41/3 300 400"},
		{"a page with the balances of the whole", camtOf(page("2", "true"), bal("OPBD", "1"), bal("CLBD", "9"), one), "41/2 none 900"},
		{"a page of the message", rewrite(camtOf(nest("LglSeqNb", "7")), "<Stmt>", nest("GrpHdr/MsgPgntn/PgNb", "2")+"$0"), "7/2 none none"},
		{"a report of the whole day", report(bal("OPBD", "1"), bal("ITBD", "2"), one), " 100 200"},
		{"a report of the last hour", report(bal("OPBD", "1"), bal("CLBD", "9"), one), " none none"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := mustRead(t, c.text).Statements[0]
			got := s.Sequence
			for _, b := range []*Balance{s.Opening, s.Closing} {
				if b == nil {
					got += " none"
				} else {
					got += fmt.Sprint(" ", b.Amount)
				}
			}
			noDiff(t, c.want, got)
		})
	}
	const unbalanced = "line 1: the opening balance and"
	mustRefuse(t, camtOf(page("2", "false"), bal("ITBD", "2"), bal("ITBD", "4"), one), unbalanced)
	mustRefuse(t, camtOf(bal("OPBD", "0"), bal("CLBD", "0"), strings.Repeat(ntry("45035996273704.96"), 1<<12)), unbalanced) // 2^64 cents
}

func TestADamagedCamtIsRefusedWithItsLine(t *testing.T) {
	for _, c := range []struct{ name, pattern, with, want string }{
		{"another message", "BkToCstmrStmt", "CstmrCdtTrfInitn", "line 1: the file is XML, but holds no camt.052"},
		{"no statement", `(?s)<Stmt>.*</Stmt>`, "", "line 3: the camt.053 has no Stmt"},
		{"no account", `<Acct>.*</Acct>`, "", "line 4: the statement names no account"},
		{"a lost entry", `.*RvslInd.*`, "", "line 6: the opening balance and"},
		{"yesterday's balance", `OPBD(.*)10\.00`, "PRCD${1}10.01", "line 6: the opening balance and"},
		{"balances in two currencies", `COP">886`, `USD">886`, "line 6: the opening balance and"},
		{"a balance that is no number", `886\.19`, "886,19", "line 6: in this balance the amount (Amt) must be a number"},
		{"a part of a cent", `1000\.29`, "1000.291", "line 7: in this entry the amount (Amt) must be a number from 0 to 90071992547409.91 with at most 2 decimals"},
		{"an exponent", `1000\.29`, "1e3", "line 7: in this entry the amount (Amt) must be a number"},
		{"a sign", `1000\.29`, "-1", "line 7: in this entry the amount (Amt) must be a number"},
		{"too much", `1000\.29`, "90071992547409.92", "line 7: in this entry the amount (Amt) must be a number"},
		{"no currency", ` Ccy="COP">1000`, ">1000", "line 7: in this entry there must be an amount (Amt) with a currency code (Ccy)"},
		{"no direction", `(300\.3</Amt><CdtDbtInd>)DBIT`, "$1", "line 9: in this entry the credit or debit indicator CdtDbtInd must be"},
		{"an unknown status", "PDNG", "DONE", "line 18: the entry's status Sts must be"},
		{"an unknown indicator", ">true<", ">yes<", "line 15: the element RvslInd must be true or false"},
		{"a lost tag", `</RtrInf>`, "", "line 13: the file is damaged XML: </TxDtls> does not close"},
		{"text after the document", `\z`, ":20:X", "line 22: the file is damaged XML: there is text outside"},
		{"an entity", `(?s)(<Document.*)>B1<`, `<!DOCTYPE Document [<!ENTITY x "B1">]>$1>&x;<`, "line 7: the file is incomplete, or damaged XML: an & does not begin"},
		{"an unknown encoding", "UTF-8", "EBCDIC", `line 1: the encoding "ebcdic" is not known`},
	} {
		t.Run(c.name, func(t *testing.T) { mustRefuse(t, rewrite(camtDay, c.pattern, c.with), c.want) })
	}
}

func TestACutCamtIsRefused(t *testing.T) {
	for end := len(camtDay) - 2; end > 0; end -= 13 {
		mustRefuse(t, camtDay[:end], fmt.Sprintf("line %d: the file is incomplete", strings.Count(camtDay[:end], "\n")+1))
	}
}

func TestAStatusReportOfEveryVersionIsRead(t *testing.T) {
	want := StatusReport{Message: "M", Status: Status{Verdict: "PART"}, Groups: []Status{{Of: "G", Verdict: "RJCT", Code: "AM04"}},
		Payments: []Status{{Of: "E1", Verdict: "RJCT", Code: "AC04", Words: "account closed"}, {Of: "E2", Verdict: "ACCP"}}}
	whole := nest("OrgnlGrpInfAndSts", nest("OrgnlMsgId", "M"), nest("GrpSts", "PART"))
	payments := nest("TxInfAndSts", nest("OrgnlEndToEndId", "E1"), nest("TxSts", "RJCT"),
		nest("StsRsnInf", nest("Rsn/Cd", "AC04"), nest("AddtlInf", "account")), nest("StsRsnInf", nest("Rsn/Prtry", "X"), nest("AddtlInf", "closed"))) +
		nest("TxInfAndSts", nest("OrgnlEndToEndId", "E2"), nest("TxSts", "ACCP"), nest("OrgnlTxRef/RmtInf/Ustrd", "rent"))
	block := nest("OrgnlPmtInfId", "G") + nest("PmtInfSts", "RJCT") + nest("StsRsnInf/Rsn/Prtry", "AM04")
	reads := func(text string) {
		t.Helper()
		noDiff(t, &File{Reports: []StatusReport{want}}, mustRead(t, nest("Document", text)), cmpopts.IgnoreTypes(Place{}))
	}
	reads(nest("CstmrPmtStsRpt", whole, nest("OrgnlPmtInfAndSts", block, payments)))
	reads(rewrite(nest("pain.002.001.02", whole, nest("TxInfAndSts", block), payments), "PmtInfSts", "TxSts", `(</?)Rsn>`, "${1}StsRsn>",
		"AddtlInf", "AddtlStsRsnInf", "<OrgnlEndToEndId>", nest("OrgnlPmtInfId", "H")+"$0"))
	want.Groups = nil
	reads(nest("pain.002.001.01", nest("OrgnlGrpRefInfAndSts", nest("GrpId", "M"), nest("GrpSts", "PART")), nest("OrgnlPmtInf",
		nest("OrgnlTxRefInfAndSts", nest("PmtId/EndToEndId", "E1"), nest("TxSts", "RJCT"), nest("StsRsn", "AC04"), nest("AddtlInf", "account closed")),
		nest("OrgnlTxRefInfAndSts", nest("PmtId/EndToEndId", "E2"), nest("TxSts", "ACCP")))))
	mustRefuse(t, nest("Document/CstmrPmtStsRpt", payments), "line 1: the pain.002 has no OrgnlGrpInfAndSts")
}
