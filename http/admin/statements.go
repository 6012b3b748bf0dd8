package admin

import (
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

// Statement summarizes an imported bank statement by its balances and its number of entries.
type Statement struct {
	Format   string   `json:"format"`
	Number   string   `json:"number,omitempty" doc:"The bank's"`
	Currency string   `json:"currency"`
	Opening  *Balance `json:"opening,omitzero"`
	Closing  Balance  `json:"closing"`
	Entries  int64    `json:"entries"`
}

// Balance is the balance that the bank has reported for a day.
type Balance struct {
	Day    string        `json:"day"`
	Amount ledger.Amount `json:"amountMinor"`
}

// Statements lists the latest statements of a bank account. Gaps covers all of its statements, and not only the listed ones.
type Statements struct {
	Statements []Statement `json:"statements" doc:"The latest 400, the oldest first"`
	Gaps       []string    `json:"gaps,omitempty"`
}

func (a *area) statements(c *api.Call, in tenantOf) (out Statements, err error) {
	const latest = 400
	var all []payment.Statement
	err = c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		all = payment.Statements(v, in.Tenant)
		return nil
	})
	for _, s := range all[max(0, len(all)-latest):] {
		shown := Statement{Format: s.Format, Number: s.Sequence, Currency: s.Currency, Closing: Balance{s.Closing.Day.String(), s.Closing.Amount}, Entries: s.Entries}
		if s.Opening.Day != 0 {
			shown.Opening = &Balance{s.Opening.Day.String(), s.Opening.Amount}
		}
		out.Statements = append(out.Statements, shown)
	}
	for _, gap := range payment.Gaps(all) {
		out.Gaps = append(out.Gaps, bankimport.DescribeGap(gap))
	}
	return out, err
}
