package double

import (
	"fmt"
	"strings"
)

// typeCode is that of BAI2 for a movement.
func typeCode(m Movement) string {
	switch {
	case m.Code != "":
		return m.Code
	case m.Reversal && m.Amount < 0:
		return "552" // Reversal Debit
	case m.Reversal:
		return "252" // Debit Reversal
	case m.Amount < 0:
		return "699" // Miscellaneous Debit
	}
	return "165" // Preauthorized ACH Credit
}

// bai2 is the final report of a day.
func (b *Bank) bai2(closing int64, bookings []Movement) string {
	day := b.Today.Format("060102")
	lines := []string{
		fmt.Sprintf("01,%s,CUSTOMER,%s,2300,%d,,,2/", b.US.Routing, day, b.Statement),
		fmt.Sprintf("02,CUSTOMER,%s,1,%s,,%s,2/", b.US.Routing, day, b.Currency),
		fmt.Sprintf("03,%s,%s,010,%d,,,015,%d,,/", b.IBAN, b.Currency, b.Opening, closing),
	}
	total := b.Opening + closing
	for _, m := range bookings {
		amount := max(m.Amount, -m.Amount)
		total += amount
		lines = append(lines, fmt.Sprintf("16,%s,%d,Z,%s,%s,%s", typeCode(m), amount, m.Reference, m.EndToEnd, strings.TrimSpace(m.Payer+" "+m.Text)))
	}
	records := len(bookings) + 2
	lines = append(lines, fmt.Sprintf("49,%d,%d/", total, records), fmt.Sprintf("98,%d,1,%d/", total, records+2), fmt.Sprintf("99,%d,1,%d/", total, records+4), "")
	return strings.Join(lines, "\r\n")
}
