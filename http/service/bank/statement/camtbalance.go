package statement

import (
	"cmp"
	"slices"
)

const maxBalances = 5000 // of one statement

// camtBalance is a Bal.
type camtBalance struct {
	line      int
	kind      string // such as OPBD
	interim   bool   // it stands between two pages
	amount    isoAmount
	indicator string
	day       Day
}

func (x *xmlReader) camtBalance() camtBalance {
	b := camtBalance{line: x.line()}
	for path := range x.elements() {
		switch string(path) {
		case "Tp/CdOrPrtry/Cd", "Tp/Cd":
			b.kind = x.code()
		case "Tp/SubTp/Cd":
			b.interim = x.text() == "INTM"
		case "Amt":
			b.amount = x.amount()
		case "CdtDbtInd":
			b.indicator = x.code()
		case "Dt/Dt", "Dt/DtTm":
			b.day = x.day()
		}
	}
	return b
}

func (b camtBalance) parse() (*Balance, error) {
	amount, err := b.amount.signed(b.indicator)
	if err != nil {
		return nil, refuse(b.line, "in this balance %v: ask the bank for a corrected file", err)
	}
	return &Balance{Day: b.day, Amount: amount, Currency: b.amount.currency}, nil
}

// setBalances finds the balances before and after the entries. Where both must cover the entries,
// they reveal one that is missing or changed. Where they need not, they are kept only if they do.
func (s *camtStatement) setBalances() (err error) {
	openings, closings, binding := s.ends()
	switch {
	case len(openings) > 0 && len(closings) > 0:
		s.Opening, s.Closing, err = s.checkBalances(openings[0], closings, binding)
	case binding && len(openings) > 0:
		s.Opening, _ = openings[0].parse() // alone it proves nothing, so a faulty one is as none
	case binding && len(closings) > 0:
		s.Closing, _ = closings[0].parse()
	}
	if binding {
		s.noteOtherCurrency()
		return err
	}
	if s.Closing == nil {
		s.keepWholeClosing(len(openings) > 0, closings)
	}
	return nil
}

// noteOtherCurrency says so if an entry in another currency has kept the balances from being checked.
func (s *camtStatement) noteOtherCurrency() {
	if s.Opening == nil || s.Closing == nil {
		return
	}
	if slices.ContainsFunc(s.Entries, func(e Entry) bool { return e.Currency != s.Opening.Currency }) {
		s.Caveats = append(s.Caveats, "The balances of a statement could not be checked, because one of its entries is in a different currency than the balances.")
	}
}

// keepWholeClosing keeps the closing balance that a page states for its whole statement. It is what
// the bank holds, although the entries of one page do not lead to it.
func (s *camtStatement) keepWholeClosing(hasOpening bool, closings []camtBalance) {
	hasFinalClosing := len(closings) > 0 && closings[0].kind == "CLBD" && !closings[0].interim
	if s.Format == Camt052 || !hasFinalClosing {
		return
	}
	s.Closing, _ = closings[0].parse() // a faulty one is as none
	s.SharedBalances = s.Closing != nil && hasOpening
}

// ends returns the balances that may stand before and after the entries, the likeliest first. They
// are not binding in a report, which may list only the entries since the last one, nor on a page
// that may repeat the balances of its whole statement.
func (s *camtStatement) ends() (openings, closings []camtBalance, binding bool) {
	of := func(kind string) []camtBalance {
		return slices.DeleteFunc(slices.Clone(s.balances), func(b camtBalance) bool { return b.kind != kind })
	}
	openings = append(of("OPBD"), of("PRCD")...)
	closings = of("CLBD")
	binding = s.Format != Camt052
	between := of("ITBD")
	inner := func(stated []camtBalance) []camtBalance {
		if at := slices.IndexFunc(stated, func(b camtBalance) bool { return b.interim }); at >= 0 {
			return stated[at : at+1]
		}
		if len(between) > 0 {
			stated = between[:1]
			between = between[1:]
			return stated
		}
		binding = binding && len(stated) == 0
		return stated
	}
	if s.page.number > 1 && s.page.more && len(between) == 1 {
		binding = false // it may stand at either end
	}
	if s.page.number > 1 {
		openings = inner(openings)
	}
	if s.page.more {
		between = between[max(len(between)-1, 0):]
		closings = inner(closings)
	}
	if s.Format == Camt052 {
		closings = append(closings, between...)
	}
	return openings, closings, binding
}

// checkBalances returns the opening balance and the closing one to which the entries lead. An entry
// in another currency has moved the account by an amount that the file does not state, so binding
// balances are then taken as they are.
func (s *camtStatement) checkBalances(first camtBalance, closings []camtBalance, binding bool) (opening, closing *Balance, err error) {
	opening, err = first.parse()
	if err != nil {
		return nil, nil, err
	}
	sum, foreign := runningSum(opening.Amount), false
	for i := range s.Entries {
		sum.add(s.Entries[i].Amount)
		foreign = foreign || s.Entries[i].Currency != opening.Currency
	}
	for _, last := range closings {
		closing, fault := last.parse()
		usable := fault == nil && closing.Currency == opening.Currency
		takenOnTrust := usable && foreign && binding
		addsUp := usable && !foreign && sum == runningSum(closing.Amount)
		if takenOnTrust || addsUp {
			return opening, closing, nil
		}
		err = cmp.Or(err, fault)
	}
	return nil, nil, cmp.Or(err, refuse(closings[0].line, "the opening balance and the booked entries do not add up to this closing balance, so an entry is missing or changed: "+
		"download the file again, or ask the bank"))
}
