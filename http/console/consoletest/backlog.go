package consoletest

import (
	"fmt"
	"net/http"
	"strings"

	"coffer/fsm/ledger"
	"coffer/http/service/page/pagetest"
)

// NoRateLimits are the variables of a bank in which one client may make thousands of calls.
func NoRateLimits() []string {
	return []string{
		"AEVION_RATE_READ", "0", "AEVION_RATE_WRITE", "0", "AEVION_RATE_STRICT", "0", "AEVION_RATE_MONEY", "0", "QASH_RATE_LIMIT_PER_MIN", "0",
	}
}

// Backlog makes requests of Dana wait for a second person. Each would refund another part of one new transfer. It needs NoRateLimits.
func (o *Office) Backlog(count int) {
	o.T.Helper()
	sent := o.Transfer(o.Wallet(o.Joins("till"), 0), 100+count)
	received := ledger.SiblingOf(sent, 1)
	for i := range count {
		o.Send(http.MethodPost, o.Dana, "/api/qpaynet/admin/refund", object{"txId": received, "amount": 1 + i, "reason": "backlog"})
	}
}

// StrayLines imports lines that name nobody. Each has its own amount, from first on.
func StrayLines(b *pagetest.Bank, tenant, currency string, first, count int) {
	b.T.Helper()
	rows := make([]string, count)
	for i := range rows {
		rows[i] = fmt.Sprintf("STRAY%d,%d,%s,for nobody", i, first+i, currency)
	}
	BankStates(b, tenant, strings.Join(rows, "\n"))
}
