package statement

import (
	"cmp"
	"strings"
	"time"
)

// isoStatus is what a pain.002 says of a file, a block or a payment, with all that names it.
type isoStatus struct {
	Status
	message, block string
	single         bool // it names a payment, if only by an id that is not kept
}

// statusReport reads a pain.002. Versions 01 and 02 have other names for some elements, and
// none for a block: version 02 gives its status as that of a payment without an id.
func (x *xmlReader) statusReport() StatusReport {
	r := StatusReport{Place: Place{Line: x.line()}}
	x.fail(x.budget.statement(r.Line))
	found := false
	for path := range x.elements() {
		switch string(path) {
		case "GrpHdr/CreDtTm":
			r.Created = instantOf(x.text())
		case "OrgnlGrpInfAndSts", "OrgnlGrpRefInfAndSts":
			s := x.status(&r)
			r.Message = s.message
			r.Status = s.Status
			found = true
		case "OrgnlPmtInfAndSts", "TxInfAndSts", "OrgnlPmtInf/OrgnlTxRefInfAndSts":
			isBlock := string(path) == "OrgnlPmtInfAndSts"
			if s := x.status(&r); isBlock || s.block != "" && !s.single {
				s.Of = s.block
				r.Groups = append(r.Groups, s.Status)
			} else {
				r.Payments = append(r.Payments, s.Status)
			}
		}
	}
	if !found {
		x.fail(refuse(r.Line, "the pain.002 has no OrgnlGrpInfAndSts, which names the payout file that it reports on: ask the bank for a corrected file"))
	}
	return r
}

// status reads the element of a file, a block or a payment, and adds the payments inside it to the
// report. Of several reasons it keeps the first code and all words.
func (x *xmlReader) status(r *StatusReport) (s isoStatus) {
	x.fail(x.budget.line(x.line()))
	var explanation repeatedText
	for path := range x.elements() {
		switch string(path) {
		case "OrgnlMsgId", "GrpId":
			s.message = field(x.text())
		case "OrgnlPmtInfId":
			s.block = field(x.text())
		case "OrgnlEndToEndId", "PmtId/EndToEndId":
			s.Of = cmp.Or(x.endToEnd(), s.Of)
			s.single = true
		case "OrgnlInstrId":
			s.Of = cmp.Or(s.Of, FindPayout(x.text()))
			s.single = true
		case "OrgnlTxId", "OrgnlTxRef":
			s.single = true
		case "GrpSts", "PmtInfSts", "TxSts":
			s.Verdict = x.code()
		case "StsRsnInf":
			code, words := x.reason()
			s.Code = cmp.Or(s.Code, code)
			s.lookForDuplicate(code)
			explanation.add(words)
		case "StsRsn":
			s.Code = x.code()
		case "AddtlInf":
			explanation.add(x.text())
		case "TxInfAndSts":
			payment := x.status(r)
			r.Payments = append(r.Payments, payment.Status)
		}
	}
	s.Words = field(explanation.words())
	// Banks break their lines inside words as well as between them.
	s.lookForDuplicate(s.Code + " " + explanation.words())
	s.lookForDuplicate(strings.Join(explanation.texts, ""))
	return s
}

// instantOf takes a time without a zone as UTC, which keeps the reports of one bank in their order.
func instantOf(text string) time.Time {
	for _, zone := range []string{"", "Z"} {
		if t, err := time.Parse(time.RFC3339, text+zone); err == nil && t.Year() > 1970 {
			return t.UTC()
		}
	}
	return time.Time{}
}
