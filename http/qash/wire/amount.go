package wire

import (
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/http/api"
)

const codeAmount = "invalid_amount"

// Amount is the member of requests that move money.
type Amount struct {
	Value *int64 `json:"amount" validate:"required,min=1,max=9007199254740991" code:"required=validation_failed,invalid_amount" nullable:"false" doc:"In the smallest unit"`
}

// Minor is the amount of a request that was checked.
func (a Amount) Minor() ledger.Amount { return ledger.Amount(*a.Value) }

// Decimal writes units of a last decimal as an exact JSON number.
func Decimal(units int64, decimals int) api.JSON {
	return api.JSON(strings.TrimSuffix(strings.TrimRight(money.FormatDecimal(units, decimals), "0"), "."))
}
