package bankimport_test

import (
	"fmt"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/store"
)

// shown is what programs see of each payout beside its status.
func (b *sentBatch) shown() (all []string) {
	b.Read(func(v *store.View) {
		for _, digits := range b.digits {
			p, _ := payment.PayoutByDigits(v, identity.Qash, digits)
			s := p.BankState()
			all = append(all, strings.Join(strings.Fields(fmt.Sprintln(s.Attention, s.Report.Status, s.Report.Reason, s.Report.NameCheck)), " "))
		}
	})
	return all
}

func writtenAt(hour, report string) string {
	header := element("GrpHdr", element("CreDtTm", "2026-03-02T"+hour+":00:00"))
	return strings.Replace(report, "<OrgnlGrpInfAndSts>", header+"<OrgnlGrpInfAndSts>", 1)
}

func TestWhatProgramsSeeAfterReports(t *testing.T) {
	closeMatch := statusReport("MESSAGE", element("GrpSts", "RVMC"), block(element("TxInfAndSts", element("OrgnlEndToEndId", "FIRST")+element("TxSts", "RVMC"))))
	for name, c := range map[string]struct {
		files, want []string
	}{
		"all names match":           {[]string{ofFile("RCVC")}, []string{"RCVC match", "RCVC match"}},
		"no mismatch is listed":     {[]string{ofFile("RVCM")}, []string{"name_check RVCM unknown", "name_check RVCM unknown"}},
		"one is listed":             {[]string{closeMatch}, []string{"name_check RVMC close_match", ""}},
		"it is released":            {[]string{closeMatch, ofFile("ACSP")}, []string{"ACSP close_match", "ACSP"}},
		"the release comes first":   {[]string{writtenAt("11", ofFile("ACSP")), writtenAt("10", closeMatch)}, []string{"ACSP close_match", "ACSP"}},
		"an older receipt is late":  {[]string{writtenAt("10", closeMatch), writtenAt("09", ofFile("ACCP"))}, []string{"name_check RVMC close_match", "ACCP"}},
		"a duplicate":               {[]string{ofFile("RJCT", because("AM05", ""))}, []string{"in_doubt RJCT AM05", "in_doubt RJCT AM05"}},
		"a name in place of a code": {[]string{ofFile("PDNG", because("Ann Example", ""))}, []string{"PDNG", "PDNG"}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newSentBatch(t, fsmtest.Options{}, 2)
			b.answer(c.files...)
			b.Equal(b.shown(), c.want)
		})
	}
}
