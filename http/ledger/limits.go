package ledger

import (
	"cmp"
	"strconv"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/api/binding"
)

const unlimited = `"unlimited"`

// limited holds the overdraft and ceiling fields of a request, both as they were sent and as Check has parsed them.
type limited struct {
	Overdraft api.JSON `json:"overdraft,omitzero" null:"strict" holds:"integer string" doc:"How far available may fall below zero, or unlimited. A new liability has 0, other accounts have no limit"`
	Ceiling   api.JSON `json:"ceiling,omitzero" null:"strict" holds:"integer string" doc:"The highest balance to which it may be raised, or unlimited, as for a new account"`

	overdraft, ceiling ledger.Amount
}

// Check reads both limits.
func (l *limited) Check() *api.Violation {
	return cmp.Or(readLimit("overdraft", l.Overdraft, &l.overdraft), readLimit("ceiling", l.Ceiling, &l.ceiling))
}

// readLimit parses an overdraft or a ceiling into limit. A field that is left out means book.Unlimited.
func readLimit(member string, given api.JSON, limit *ledger.Amount) *api.Violation {
	*limit = book.Unlimited
	if len(given) == 0 || string(given) == unlimited {
		return nil
	}
	amount, err := strconv.ParseInt(string(given), 10, 64)
	if err != nil || amount < 0 || amount > binding.MaxInteger {
		return &api.Violation{Field: member, Reason: "must be an integer from 0 to 9007199254740991, or unlimited"}
	}
	*limit = ledger.Amount(amount)
	return nil
}

func showLimit(limit ledger.Amount) api.JSON {
	if limit == book.Unlimited {
		return api.JSON(unlimited)
	}
	return strconv.AppendInt(nil, int64(limit), 10)
}
