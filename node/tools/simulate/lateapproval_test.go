package simulate

import (
	"coffer/http/service/bank/banklink/double"
)

// In these steps the second person takes days, while programs and the bank go on.

// maxDaysAway is less than the lifetime of a request, also with a weekend.
const maxDaysAway = 3

// approveLate lets staff clear the waiting lines, and keeps the approver of the first one away.
func (t *tenant) approveLate(s step) {
	t.approverIsAway = 1 + int(s.number(0)%maxDaysAway)
	t.clearLines()
	t.approverIsAway = 0
}

func (t *tenant) awaitApprover() {
	days := t.approverIsAway
	t.approverIsAway = 0
	for range days {
		t.bookCredit(heir, double.Movement{Amount: 1000, Text: "Top-up " + t.bankAPI().payInText(heir), EndToEnd: t.reference("ORDER")})
		t.passDays(1)
		t.importAll()
	}
}

// raceTheTreasurers has a treasurer ask to book a credit. Days later the program may post the same money, just
// after the second treasurer has opened the card.
func (s *shop) raceTheTreasurers(next step) {
	const customer = "bob"
	s.bookCredit(customer, double.Movement{Amount: 1 + next.number(0), Text: "For staff to book", EndToEnd: s.reference("ORDER")})
	reference := s.credits[len(s.credits)-1].reference
	s.passDays(1)
	s.importAll()
	l, _, found := fromNewest(those(s.waitingLines(), func(l line) bool {
		return l.atBank() == reference && l.Reason == "no_match" && l.Amount == 1+next.number(0)
	}), 0)
	if !found {
		return
	}
	request, isAsked := s.treasurers.ask(l, "Book ", "account", accountOf(customer), "noPayout", "true")
	if !isAsked {
		return
	}
	s.approverIsAway = 2
	s.awaitApprover()
	card := s.treasurers.browserOf(1).open(request)
	before := s.available(customer)
	var twin struct{ ID string }
	if next.arguments[1] == "twin" {
		s.program.post("/transactions", object{"postings": s.postingsOf(l, accountOf(customer))}, &twin)
	}
	outcome := card.press("Book ")
	if got := s.available(customer) - before; got != l.Amount {
		s.fail(cardsHold, "%s has got %d for the line %+v: %v, then %v", customer, got, l, card, outcome)
	}
	if twin.ID != "" {
		s.treasurers.isAccepted(s.treasurers.browserOf(0).open(request).press("Withdraw"))
		s.program.post("/bank/lines/"+l.ID+"/book", object{"transactionId": twin.ID, "noPayout": true}, nil)
	}
}
