package wire

import (
	"fmt"
	"regexp"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/http/api"
)

// Amount is money as a request has it. Its member needs the tag code:"amount_invalid".
type Amount string

var amountForm = regexp.MustCompile(`^(0|[1-9][0-9]*)(\.[0-9]+)?$`)

// In reads the amount of a member as minor units of a currency. It is above zero, and
// never rounded.
func (a Amount) In(currency, field string) (ledger.Amount, *api.Violation) {
	decimals := money.Decimals(currency)
	_, fraction, _ := strings.Cut(string(a), ".")
	units, ok := money.ParseDecimal(string(a), decimals)
	if !ok || units == 0 || len(fraction) > decimals || !amountForm.MatchString(string(a)) {
		reason := fmt.Sprintf("must be a number from %s to %s, with at most %d decimal places", Format(1, currency), Format(ledger.MaxAmount, currency), decimals)
		return 0, &api.Violation{Field: field, Reason: reason, Code: AmountInvalid.Code}
	}
	return ledger.Amount(units), nil
}

// CheckCurrency refuses a member that names no currency of the surface.
func CheckCurrency(currency, field string) *api.Violation {
	if _, ok := asset.Find(currency); ok {
		return nil
	}
	return &api.Violation{Field: field, Reason: "must be one of the currencies that GET /api/v1/status lists", Code: CurrencyUnsupported.Code}
}

// Money is embedded in a request that has an amount and a currency.
type Money struct {
	Amount   Amount `json:"amount" validate:"required" code:"amount_invalid" doc:"Above zero, such as 8000.00"`
	Currency string `json:"currency" validate:"required" code:"required=validation_failed,currency_unsupported" doc:"Upper case, such as USD"`

	minor ledger.Amount
}

// Check reads the amount in its currency.
func (m *Money) Check() (wrong *api.Violation) {
	if wrong = CheckCurrency(m.Currency, "currency"); wrong == nil {
		m.minor, wrong = m.Amount.In(m.Currency, "amount")
	}
	return wrong
}

// Minor is the amount in minor units.
func (m Money) Minor() ledger.Amount { return m.minor }

// Format writes an amount as answers show it: all decimals, no sign.
func Format(amount ledger.Amount, currency string) string { return asset.Format(amount, currency) }
