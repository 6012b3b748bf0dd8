package simulate

import (
	"fmt"
	"net/http"
	"slices"

	"coffer/http/service/bank/banklink/double"
)

// virtualNumberOf returns the IBAN that the bank at hand has issued for a customer.
func (t *tenant) virtualNumberOf(customer string) string {
	national := fmt.Sprintf("%s77%08d", t.bank.IBAN[4:12], 1+slices.Index(customerNames, customer))
	rest := 0
	for _, digit := range national + "131400" { // ISO 13616 writes DE as 1314.
		rest = (10*rest + int(digit-'0')) % 97
	}
	return fmt.Sprintf("DE%02d%s", 98-rest, national)
}

func (s *shop) setVirtualAccount(customer string) {
	in := object{"number": s.virtualNumberOf(customer), "bankAccount": s.accountName}
	s.program.attempt(http.MethodPut, "/accounts/"+accountOf(customer)+"/virtual-account", in, nil)
}

// What a payer writes on a transfer to a virtual account number. The last two name two customers, and mean one of them.
const (
	numberAlone        = "without-reference"
	numberAndReference = "with-reference"
	wrongReference     = "with-anothers-reference"
	wrongNumber        = "to-anothers-number"
)

// depositToVirtualAccount has the number issued first, unless it exists.
func (s *shop) depositToVirtualAccount(next step) {
	if s.isInUS() {
		return
	}
	customer, how := next.arguments[0], next.arguments[2]
	another := customerNames[(slices.Index(customerNames, customer)+1)%len(customerNames)]
	holder := customer
	if how == wrongNumber {
		holder = another
	}
	if !slices.Contains(s.numbered, holder) {
		s.numbered = append(s.numbered, holder)
		s.setVirtualAccount(holder)
	}
	quoted := map[string]string{numberAndReference: customer, wrongReference: another, wrongNumber: customer}[how]
	s.bookCredit(customer, double.Movement{Amount: 1 + next.number(1), Text: "Top-up " + s.references[quoted], CreditorAccount: s.virtualNumberOf(holder)})
	if how == wrongReference || how == wrongNumber {
		s.meetings.count("credits whose virtual account number and reference disagree")
		return
	}
	s.meetings.count("credits to a virtual account number")
	s.notePlainCredit()
}

// notePlainCredit says of the latest movement that it leaves no doubt about its customer.
func (t *tenant) notePlainCredit() {
	p := t.purposes[t.lastMovement().Number]
	p.isPlain = true
	t.explain(t.lastMovement(), p)
}
