package safeguarding

import (
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// carriedBalance is the bank's balance on a day that no statement closes, as the statements around that day prove it.
type carriedBalance struct {
	amount ledger.Amount
	from   ledger.Day // the last stated day before it; zero for a new account, see inferBalance
}

// movements are the lines of a span that one API has imported.
type movements struct {
	count int
	// certain and doubtful are the sums of the lines that count for sure, and of the possible repeats.
	certain, doubtful spanSum
	// These say which possible repeats there are. An early one is dated up to the span's day.
	hasDoubtfulCredit, hasDoubtfulDebit, hasEarlyDoubt bool
}

// spanSum adds up lines through the day of a span, and through its end.
type spanSum struct{ throughDay, throughEnd ledger.Amount }

// bankBalance returns the bank's balance at the end of the survey's day, if it is stated or carried over.
func (s *survey) bankBalance(currency string) (amount ledger.Amount, known bool) {
	if statement, stated := s.account.stated[closing{currency, s.day}]; stated {
		return statement.Closing.Amount, true
	}
	carried, known := s.carried[currency]
	return carried.amount, known
}

// carryBalances finds the balances of the currencies in which the survey's day lies between two statements.
// If there is such a currency, it reads every line once.
func (s *survey) carryBalances() error {
	if s.carried != nil {
		return nil
	}
	spans := map[string]*span{}
	for currency := range s.account.lastDays() {
		if sp := s.account.spanAround(currency, s.day); sp != nil {
			spans[currency] = sp
		}
	}
	moved, err := s.readSpans(spans)
	if err != nil {
		return err
	}
	s.carried = map[string]carriedBalance{}
	for currency, sp := range spans {
		if amount, isProven := s.balanceWithin(sp, moved[currency]); isProven {
			s.carried[currency] = carriedBalance{amount: amount, from: dayOf(sp.last.Closing.Day)}
		}
	}
	return nil
}

// readSpans returns the movements of each span. APIs that share the bank account each have their own copy of a line,
// so those of the API with the most lines count.
func (s *survey) readSpans(spans map[string]*span) (map[string]movements, error) {
	fullest := map[string]movements{}
	if len(spans) == 0 {
		return fullest, nil
	}
	for _, api := range s.account.apis {
		own := map[string]movements{}
		err := s.eachLine(api, func(l *payment.Line) {
			for currency, sp := range spans {
				if sp.has(l) {
					own[currency] = s.withLine(own[currency], sp, l)
				}
			}
		})
		if err != nil {
			return nil, err
		}
		for currency, m := range own {
			if m.count > fullest[currency].count {
				fullest[currency] = m
			}
		}
	}
	return fullest, nil
}

// eachLine visits the lines that an API had at the moment of the comparison.
func (s *survey) eachLine(api string, visit func(*payment.Line)) error {
	last := s.account.lastLine[api]
	for first := uint64(1); first <= last; first += partRows {
		err := s.account.books.Part(func(v *store.View) {
			for number := first; number < first+partRows && number <= last; number++ {
				if l, found := payment.LineAt(v, api, number); found {
					visit(&l)
				}
			}
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// withLine adds a line of a span to its movements.
func (s *survey) withLine(m movements, sp *span, l *payment.Line) movements {
	isEarly := l.Day <= sp.day
	if l.Doubt == payment.OtherCurrency { // It has moved the balance of its statement by an unknown amount.
		sp.hasMoved = sp.hasMoved || isEarly
		return m
	}
	if l.Currency != sp.last.Currency {
		return m
	}
	m.count++
	sums := &m.certain
	if l.Doubt == payment.Doubtful {
		sums = &m.doubtful
		m.hasDoubtfulCredit = m.hasDoubtfulCredit || l.Amount > 0
		m.hasDoubtfulDebit = m.hasDoubtfulDebit || l.Amount < 0
		m.hasEarlyDoubt = m.hasEarlyDoubt || isEarly
	}
	sums.throughEnd = s.sum(sums.throughEnd, l.Amount)
	if isEarly {
		sums.throughDay = s.sum(sums.throughDay, l.Amount)
		sp.hasMoved = true
	}
	return m
}

// balanceWithin returns the balance at the end of a span's day. Either the next statement opens with the last closing
// balance and nothing has moved by that day, or the lines lead exactly from one closing balance to the next.
func (s *survey) balanceWithin(sp *span, m movements) (amount ledger.Amount, isProven bool) {
	last := sp.last.Closing.Amount
	unexplained := s.sum(sp.next.Closing.Amount, -last, -m.certain.throughEnd)
	switch {
	case len(sp.sequel) > 0 && !sp.hasMoved:
		return last, true
	case m.hasEarlyDoubt && m.hasDoubtfulCredit && m.hasDoubtfulDebit: // They may cancel each other, so no sum shows which are real.
		return 0, false
	case unexplained == 0:
		return s.sum(last, m.certain.throughDay), true
	case unexplained == m.doubtful.throughEnd:
		return s.sum(last, m.certain.throughDay, m.doubtful.throughDay), true
	}
	return 0, false
}
