package modules

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/settings"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// NoRate is the kind of the alarm about a currency that is in use, but has no exchange rate with which its amounts can be
// compared with limits. The alarm is derived from the state.
const NoRate = "no_rate"

// missingRate is a currency without a rate, and the name of the setting that should contain the rate.
type missingRate struct{ currency, setting string }

// missingRates lists the currencies that would be in use without a rate for limits once the changes are applied. A currency
// of AEVION that is switched off still counts as in use while the books hold any money in it. The bank's charges, interest
// and returns are not counted as such money, because no limit applies to them.
func missingRates(r store.Reader, changes []settings.Change) (missing []missingRate) {
	used := settings.Currencies.Parse(settings.Currencies.TextAfter(r, changes))
	for _, b := range payment.BooksOf(r, identity.AEVION) {
		if b.Supply != b.Own+b.Returning && !slices.Contains(used, b.Currency) {
			used = append(used, b.Currency)
		}
	}
	capRates, usdRates := settings.CapRates.After(r, changes), settings.USDRates.After(r, changes)
	for _, code := range used {
		if code != limits.CapCurrency && !slices.ContainsFunc(capRates, func(p settings.Pair) bool { return p.Name == code }) {
			missing = append(missing, missingRate{code, settings.CapRates.Name})
		}
	}
	for _, a := range asset.All {
		if !slices.ContainsFunc(usdRates, func(f settings.Figure) bool { return f.Currency == a.Code }) {
			missing = append(missing, missingRate{a.Code, settings.USDRates.Name})
		}
	}
	return missing
}

// CheckRates refuses changes of settings that switch a currency on without a rate for limits, or that remove the rate of a
// currency in use. A rate that was already missing blocks no change. The check runs before an operator's change enters the
// log. It is not part of the command, because the command must also accept the values from a node's environment.
func CheckRates(r store.Reader, changes []settings.Change) error {
	before := missingRates(r, nil)
	for _, m := range missingRates(r, changes) {
		if !slices.Contains(before, m) {
			reason := "must name " + m.currency + ", which would be in use without a rate for limits"
			return settings.ErrInvalid.With(fsm.Text("name", m.setting), fsm.Text("reason", reason))
		}
	}
	return nil
}

func rateAlarms(r store.Reader) (alarms []fsm.Alarm) {
	for _, m := range missingRates(r, nil) {
		alarms = append(alarms, fsm.Alarm{Kind: NoRate, Node: m.setting + ":" + m.currency, Reason: m.currency + " is in use, but its amounts cannot be checked against limits, because it has no exchange rate in " + m.setting})
	}
	return alarms
}
