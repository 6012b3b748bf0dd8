package bankfile

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/payment"
)

// camt is a camt.053 or a camt.054. A notification is a statement without balances.
type camt struct {
	Statements    repeated[statement] `xml:"BkToCstmrStmt>Stmt"`
	Notifications repeated[statement] `xml:"BkToCstmrDbtCdtNtfctn>Ntfctn"`
}

type statement struct {
	IBAN     string            `xml:"Acct>Id>IBAN"`
	Number   string            `xml:"Acct>Id>Othr>Id"`
	Balances repeated[balance] `xml:"Bal"`
	Entries  repeated[entry]   `xml:"Ntry"`
}

type balance struct {
	Type      string    `xml:"Tp>CdOrPrtry>Cd"`
	Amount    isoAmount `xml:"Amt"`
	Indicator string    `xml:"CdtDbtInd"`
}

func (c *camt) bookings(account string) (all []Booking, err error) {
	statements := slices.Concat(c.Statements, c.Notifications)
	if len(statements) == 0 {
		return nil, refuse(1, "the Document has neither Stmt nor Ntfctn")
	}
	for _, s := range statements {
		if named := compact(cmp.Or(s.element.IBAN, s.element.Number)); named == "" || named != account {
			return nil, refuse(s.line, "the statement is of account %q, but the one set up is %q", clip(named, 34), account)
		}
		bookings, err := s.element.bookings()
		if err != nil {
			return nil, err
		}
		if all = append(all, bookings...); len(all) > payment.MaxBatch {
			return nil, tooMany(all[payment.MaxBatch].Line)
		}
	}
	if err := distinct(all, "AcctSvcrRef"); err != nil {
		return nil, err
	}
	return all, nil
}

// distinct refuses two bookings of one direction under one id: the second would pass for
// a repetition. Field is what the format calls the id.
func distinct(bookings []Booking, field string) error {
	lines := make(map[Booking]int, len(bookings))
	for _, b := range bookings {
		id := Booking{External: b.External, Debit: b.Debit}
		if first, seen := lines[id]; seen {
			return refuse(b.Line, "%s is that of line %d", field, first)
		}
		lines[id] = b.Line
	}
	return nil
}

func (s *statement) bookings() (all []Booking, err error) {
	for _, e := range s.Entries {
		bookings, err := e.element.bookings(e.line)
		if err != nil {
			return nil, err
		}
		all = append(all, bookings...)
	}
	return all, s.checkBalances(all)
}

// checkBalances notices an entry that is missing or changed, where both balances are stated.
func (s *statement) checkBalances(bookings []Booking) error {
	opening, closing := cmp.Or(s.balance("OPBD"), s.balance("PRCD")), s.balance("CLBD")
	if opening == nil || closing == nil {
		return nil
	}
	from, err := opening.element.Amount.signed(opening.element.Indicator)
	if err != nil {
		return refuse(opening.line, "%v", err)
	}
	to, err := closing.element.Amount.signed(closing.element.Indicator)
	if err != nil {
		return refuse(closing.line, "%v", err)
	}
	if currency := closing.element.Amount.Currency; opening.element.Amount.Currency != currency || !addsUp(from, bookings, to, currency) {
		return refuse(closing.line, "the opening balance and the booked entries do not add up to this closing balance")
	}
	return nil
}

func (s *statement) balance(code string) *located[balance] {
	for i := range s.Balances {
		if strings.TrimSpace(s.Balances[i].element.Type) == code {
			return &s.Balances[i]
		}
	}
	return nil
}
