package simulate

import (
	"fmt"
	"strings"

	"coffer/http/service/bank/banklink/double"
)

// The ledger's program orders some payouts on behalf of a payer, whom the file must name.

// payerNames are invented, and longer than the fields of a NACHA file. The keys are the holder types.
var payerNames = map[string]string{"person": "Perpetua Haldorwyn", "business": "Brightwick Toolmakers"}

// orderPayoutOnBehalf takes a business instead of a person if the bank replaces trace numbers, because nothing would tell which
// of two equal WEB credits has come back.
func (t *tenant) orderPayoutOnBehalf(s step) {
	o := t.newOrder(s)
	o.payer = s.arguments[3]
	if t.isByWEB(o) && t.bank.US.ReplacesTraces {
		o.payer = "business"
	}
	if t.place(o) {
		t.meetings.note(o.reference, payers)
	}
}

// isByWEB reports whether an order is from one person to another in the US.
func (t *tenant) isByWEB(o *order) bool {
	return t.isInUS() && o.payer == "person" && usPayees[o.payee]["holderType"] == "person"
}

// judgePayerInNACHA wants the payer's name where docs/back-office/ach.md has it, and nowhere else.
func (t *tenant) judgePayerInNACHA(o *order, e double.Entry) {
	name := strings.ToUpper(payerNames[o.payer])
	company, person, addendum := "EXAMPLE LTD", "", ""
	switch {
	case t.isByWEB(o):
		person = name[:15]
	case o.payer == "business":
		company = name[:16]
	case o.payer == "person":
		addendum = "FROM " + name
	}
	got := fmt.Sprintln(e.Class == "WEB", e.Company, e.Payer, strings.HasPrefix(e.Addendum, "FROM "))
	want := fmt.Sprintln(t.isByWEB(o), company, person, addendum != "")
	if got != want || !strings.HasPrefix(e.Addendum, addendum) {
		t.fail(paidOnce, "a file has %s as %+v, and it was ordered for the payer %q", o.reference, e, name)
	}
}
