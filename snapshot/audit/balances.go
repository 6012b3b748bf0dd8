package audit

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"math/big"

	"coffer/ledgerchain"
)

// total sums up the balances of one currency.
type total struct {
	currency           string
	positive, negative *big.Int
}

func newTotal(currency string) total { return total{currency, new(big.Int), new(big.Int)} }

// totalsOf takes sorted balances.
func totalsOf(balances []ledgerchain.Balance) (totals []total) {
	for i, b := range balances {
		if i == 0 || b.Currency != balances[i-1].Currency {
			totals = append(totals, newTotal(b.Currency))
		}
		sum := totals[len(totals)-1].positive
		if b.Amount < 0 {
			sum = totals[len(totals)-1].negative
		}
		sum.Add(sum, big.NewInt(b.Amount))
	}
	return totals
}

func compareBalances(a, b ledgerchain.Balance) int {
	return cmp.Or(cmp.Compare(a.Currency, b.Currency), cmp.Compare(a.Account, b.Account))
}

func balanceLines(balances []ledgerchain.Balance) (lines []byte) {
	for _, b := range balances {
		lines = append(b.AppendLine(lines), '\n')
	}
	return lines
}

// parseBalances reads what balanceLines writes of sorted balances, and refuses everything else.
func parseBalances(file io.Reader) (balances []ledgerchain.Balance, wrong *Finding) {
	lines := bufio.NewReaderSize(file, 2*ledgerchain.MaxPayload)
	for n := 0; ; n++ {
		line, err := lines.ReadSlice('\n')
		switch ended := errors.Is(err, io.EOF); {
		case ended && len(line) == 0:
			return balances, nil
		case err != nil && !ended && !errors.Is(err, bufio.ErrBufferFull):
			return nil, failedIO(err)
		}
		b, ok := parseBalance(line)
		if !ok || n > 0 && compareBalances(balances[n-1], b) >= 0 {
			return nil, found(ExitAccounts, "malformed_balance", "well-formed balances, sorted by currency and account", fmt.Sprint("a malformed or misplaced one in line ", n+1)).in(balancesFile)
		}
		balances = append(balances, b)
	}
}

func parseBalance(line []byte) (b ledgerchain.Balance, ok bool) {
	for name, value := range ledgerchain.Members(line) {
		switch string(name) {
		case "account":
			b.Account, _ = ledgerchain.ParseString(value)
		case "amount":
			b.Amount, _ = ledgerchain.ParseInt(value)
		case "currency":
			b.Currency, _ = ledgerchain.ParseString(value)
		}
	}
	return b, bytes.Equal(line, append(b.AppendLine(make([]byte, 0, len(line))), '\n'))
}
