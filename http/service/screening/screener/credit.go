package screener

import (
	"fmt"
	"strings"

	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/service/screening/list"
)

// addCredit finds nothing of a credit that has no line: an operator has reported it without a statement.
func (r *reading) addCredit(s *subject) {
	u, _ := payment.UnmatchedInLedger(r.view, s.ref.Tenant, s.ref.ID)
	if line, stated := payment.LineOf(r.view, u.Tenant, u.External); stated {
		s.addPayer(line.Tenant, line.Number, personal.Parse[payment.Details](r.text(line.Details)))
	}
}

func (s *subject) addPayer(tenant string, line uint64, d payment.Details) {
	s.account = d.Account
	s.only = fmt.Sprintf("line %d of %s", line, tenant)
	s.add(Name{Field: "payer", Name: d.Name, Type: list.Any})
	s.add(Name{Field: "identifier", Identifiers: identifiers(d.Account)})
	s.add(Name{Field: textField, Name: d.Text})
	for name := range strings.SplitSeq(d.OtherNames, "\n") {
		s.add(Name{Field: "party", Name: name, Type: list.Any})
	}
	s.add(Name{Field: "bank", Identifiers: identifiers(strings.Fields(d.OtherIDs)...)})
	if d.Name != "" && d.Account != "" {
		s.wayBack = new(payment.BankAccount{Owner: d.Name, Number: d.Account}.Electronic())
	}
}
