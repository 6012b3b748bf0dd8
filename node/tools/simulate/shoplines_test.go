package simulate

import (
	"slices"
)

// A ledger's accountants clear statement lines through the ledger API. Its treasurers book charges and own money in the console.

func (s *shop) waitingLines() []line { return s.linesHere("status=waiting") }

// linesHere lists lines of the bank account at hand.
func (s *shop) linesHere(query string) []line {
	if s.hasSeveralBanks() {
		query += "&bankAccount=" + s.accountName
	}
	return listAll[line](s, "/bank/lines?"+query)
}

// isBookedAlready reports whether another line has the money of one that may be a repeat.
func (s *shop) isBookedAlready(l line) bool {
	return slices.ContainsFunc(s.linesHere("order=desc"), func(other line) bool {
		hasEnded := other.Status == "booked" || other.Reason == "split"
		return hasEnded && other.atBank() == l.atBank() && other.Amount == l.Amount
	})
}

// mayWait are the refusals after which a line waits: for the end of a stop, for a lost payout, or as a return for its debit.
var mayWait = []string{"account_frozen", "payout_not_found", "line_waits_for_screening", "line_mismatch"}

func (s *shop) book(l line, p purpose) bool {
	account := map[purposeKind]string{customersMoney: accountOf(p.customer), ownMoney: "capital", bankCharge: "charges"}[p.kind]
	needsNoForce := p.kind != customersMoney && (l.Amount < 0) == (p.kind == bankCharge)
	if needsNoForce {
		return s.treasurers.decide(l, "Book ", "account", account)
	}
	return s.program.post("/bank/lines/"+l.ID+"/book", object{"postings": s.postingsOf(l, account), "force": true, "noPayout": true}, nil, mayWait...)
}

func (s *shop) postingsOf(l line, account string) any {
	if l.Amount < 0 {
		return posting(account, s.asset(), -l.Amount)
	}
	return posting(s.asset(), account, l.Amount)
}

func (s *shop) bookBlindly(l line, customer string) bool {
	in := object{"postings": s.postingsOf(l, accountOf(customer)), "force": true}
	return s.program.post("/bank/lines/"+l.ID+"/book", in, nil, append([]string{"line_may_be_payout"}, mayWait...)...)
}

func (s *shop) bookPayouts(l line, orders []*order) {
	var ids []string
	for _, o := range orders {
		ids = append(ids, o.id)
	}
	isBooked := s.program.post("/bank/lines/"+l.ID+"/book", object{"payoutIds": ids}, nil, mayWait...)
	s.logEvent("  the program books %s with %v: %t", l.BankReference, ids, isBooked)
}

// creditWrongCustomer is a mistake that the payer's complaint brings to light before the next work on the queue.
func (s *shop) creditWrongCustomer(next step) {
	nameless := those(s.waitingLines(), func(l line) bool { return l.Reason == "no_match" && l.Amount > 0 })
	l, _, found := fromNewest(nameless, next.number(0))
	if !found {
		return
	}
	c := s.purposes[s.movementOf(l).Number].credit
	wrong := misbooking{reference: s.reference("correction"), got: next.arguments[1], amount: l.Amount}
	if c == nil || c.customer == wrong.got || !s.book(l, purpose{customer: wrong.got}) {
		return
	}
	wrong.meant = c.customer
	s.move(wrong.meant, wrong.got, wrong.amount)
	s.misbookings = append(s.misbookings, wrong)
	s.meetings.note(s.objectOf(c), mistakes)
}

func (s *shop) correctMisbookings() {
	s.misbookings = slices.DeleteFunc(s.misbookings, func(wrong misbooking) bool {
		in := object{"reference": wrong.reference, "force": true, "postings": posting(accountOf(wrong.got), accountOf(wrong.meant), wrong.amount)}
		if !s.program.post("/transactions", in, nil, cannotPay...) {
			return false
		}
		if s.stopped[wrong.got] { // Force passes a freeze.
			s.noteLeaving(wrong.got, wrong.reference)
		}
		s.move(wrong.got, wrong.meant, wrong.amount)
		return true
	})
}
