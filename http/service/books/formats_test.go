package books_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"coffer/fsm/ledger"
	"coffer/http/service/books"
)

// oneStatement is a Source that has nothing else.
type oneStatement struct {
	books.Source
	statement books.Statement
}

func (o oneStatement) Statement(books.Scope, string) (books.Statement, error) {
	return o.statement, nil
}

// The period of madeStatement: November 2026.
const statementFrom, statementTo ledger.Day = 20758, 20787

// madeStatement gives lines their ids, dates and balances.
func madeStatement(kind ledger.Kind, opening ledger.Amount, lines ...books.Line) books.Statement {
	s := books.Statement{
		Account: books.Account{Name: "customers:ann", Kind: kind, Currency: "EUR", Decimals: 2},
		Ledger:  "shop", From: statementFrom, To: statementTo, Opening: opening, Closing: opening,
	}
	for i := range lines {
		l := &lines[i]
		s.Closing += l.Amount
		l.ID, l.Day, l.Balance = fmt.Sprintf("tx_%032x", i+1), statementFrom+1, s.Closing
		credit := (&ledger.Account{Kind: kind}).Signed(l.Amount)
		s.Debits, s.Credits = s.Debits+max(-credit, 0), s.Credits+max(credit, 0)
	}
	s.Lines = func(yield func(books.Line, error) bool) {
		for _, l := range lines {
			if !yield(l, nil) {
				return
			}
		}
	}
	return s
}

func lineOf(amount ledger.Amount, reference, description string) books.Line {
	return books.Line{Entry: books.Entry{Reference: reference, Description: description}, Amount: amount}
}

func writeStatement(format string, s books.Statement) ([]byte, error) {
	var file bytes.Buffer
	err := books.Request{Report: books.StatementReport, Format: format}.Write(&file, oneStatement{statement: s})
	return file.Bytes(), err
}

func statementFile(t *testing.T, format string, s books.Statement) []byte {
	t.Helper()
	file, err := writeStatement(format, s)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func refusesStatement(t *testing.T, format string, s books.Statement, reason string) {
	t.Helper()
	file, err := writeStatement(format, s)
	if !errors.Is(err, books.ErrUnsuitable) || !strings.Contains(err.Error(), reason) || len(file) > 0 {
		t.Errorf("got %d bytes and %v, want only a refusal with %q", len(file), err, reason)
	}
}

// readWith gives a file to another program, and returns all that it prints.
func readWith(t *testing.T, file []byte, program string, arguments ...string) (string, error) {
	t.Helper()
	if _, err := exec.LookPath(program); err != nil {
		t.Skipf("there is no %s", program)
	}
	reader := exec.Command(program, arguments...)
	reader.Stdin = bytes.NewReader(file)
	said, err := reader.CombinedOutput()
	return string(said), err
}

func camtSchema(t *testing.T) string {
	t.Helper()
	path := filepath.Join(os.Getenv("ISO20022_SCHEMAS"), "camt.053.001.08.xsd")
	if _, err := os.Stat(path); err != nil {
		t.Skip("ISO20022_SCHEMAS names no folder with camt.053.001.08.xsd")
	}
	return path
}

func TestAStatementGivesTheSameBytesAgain(t *testing.T) {
	s := madeStatement(ledger.Liability, 5, lineOf(100, "r", "Жалақы 家賃 إيجار"))
	for _, format := range []string{"pdf", "camt.053"} {
		if first := statementFile(t, format, s); !bytes.Equal(first, statementFile(t, format, s)) {
			t.Errorf("%s differs", format)
		}
	}
}

func TestAStatementFailsWithItsSource(t *testing.T) {
	s, broken := madeStatement(ledger.Liability, 0), errors.New("the node is stopping")
	s.Lines = func(yield func(books.Line, error) bool) { yield(books.Line{}, broken) }
	for _, format := range []string{"pdf", "camt.053"} {
		if file, err := writeStatement(format, s); !errors.Is(err, broken) || len(file) > 0 {
			t.Errorf("%s: got %d bytes and %v", format, len(file), err)
		}
	}
}
