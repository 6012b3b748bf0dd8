package pages

import (
	"encoding/json"
	"fmt"
	"net/http"

	"coffer/fsm/money"
	"coffer/http/service/page"
)

// currenciesScript is the module that gives scripts the decimals of all currencies.
func currenciesScript() []byte {
	script := []byte("export const decimals = {")
	for _, c := range money.Currencies() {
		script = fmt.Appendf(script, "%s: %d, ", c.Code, c.Decimals)
	}
	return append(script, "};\n"...)
}

// readAmount reads what was typed into a form, so that no script needs a reader of its own. It
// answers the minor units, or the field and the reason as a refusal of the API has them.
func readAmount(w http.ResponseWriter, r *http.Request) {
	page.Guard(w.Header())
	w.Header().Set("Content-Type", "application/json; charset=utf-8")
	units, err := money.ReadAmount(r.FormValue("text"), r.FormValue("currency"))
	answer := map[string]any{"amount": units}
	if err != nil {
		answer = map[string]any{"field": "amount", "reason": err.Error()}
	}
	_ = json.NewEncoder(w).Encode(answer) // fails only if the reader has left
}
