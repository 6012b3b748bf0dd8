package bankfile

import (
	"strings"
	"testing"

	"coffer/fsm/payment"
)

const (
	statementCSV = statementHeader + "\r\nb1,1500000,USDC,\"Mu\xf1oz,\n" + reference + "\"\r\nb2,-5,COP,PAY_" + first + "\r\nb3,1,COP," + first + "0\r\n"
	outcomeCSV   = outcomeHeader + "\npo_" + first + ",settled,r1,\n" + second + ",returned,r2,no such number\n"
)

func TestBothKindsOfCSVAreRead(t *testing.T) {
	reads(t, statementCSV, File{Bookings: []Booking{
		{Line: 2, External: "b1", Amount: 1500000, Currency: "USDC", Reference: reference},
		{Line: 4, External: "b2", Amount: 5, Currency: "COP", Debit: true, Payout: first},
		{Line: 5, External: "b3", Amount: 1, Currency: "COP"},
	}})
	reads(t, "\uFEFF"+outcomeCSV, File{Outcomes: []Outcome{
		{Line: 2, Payout: first, External: "r1"},
		{Line: 3, Payout: second, External: "r2", Returned: true, Reason: "no such number"},
	}})
}

func TestAWrongCSVIsRefusedWithItsLine(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"empty", "", "line 1: must be payout_id"},
		{"a header in one cell", `"` + outcomeHeader + "\"\nx\n", "line 1: must be payout_id"},
		{"no rows", outcomeHeader + "\n", "line 1: is followed by no rows"},
		{"cut in the last column", statementCSV + "b4,1,COP,RF18", "line 6: must end with a line break"},
		{"cut in quotes", statementCSV + "b4,1,COP,\"for\n", "line 6: extraneous or missing"},
		{"a column less", statementCSV + "b4,1,COP\n", "line 6: wrong number of fields"},
		{"nothing", statementCSV + "b4,-0,COP,\n", "line 6: amount_minor"},
		{"decimals", statementCSV + "b4,1.50,COP,\n", "line 6: amount_minor"},
		{"too much", statementCSV + "b4,-9007199254740992,COP,\n", "line 6: amount_minor"},
		{"no currency", statementCSV + "b4,1,170,\n", "line 6: currency"},
		{"an escape for the terminal", statementCSV + "\x1b[2J,1,COP,\n", "line 6: reference"},
		{"one reference twice", statementCSV + "b3 ,1,COP,\n", "line 6: reference is that of line 5"},
		{"a filler for a reference", statementCSV + "NONREF,1,COP,\n", "line 6: reference"},
		{"no payout", outcomeCSV + "po_1,settled,r3,\n", "line 4: payout_id"},
		{"no outcome", outcomeCSV + first + ",lost,r3,\n", "line 4: outcome"},
		{"no reference", outcomeCSV + first + ",settled,,\n", "line 4: reference"},
		{"too many rows", statementHeader + "\n" + strings.Repeat("b,1,COP,\n", payment.MaxBatch+1), "line 5002: a file may have 5000 rows"},
		{"too large", strings.Repeat(" ", MaxBytes+1), "line 1: a file may have 10 MiB"},
	} {
		t.Run(c.name, func(t *testing.T) { refuses(t, c.text, c.want) })
	}
}
