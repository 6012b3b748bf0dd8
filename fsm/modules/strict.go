package modules

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

// strictAlarms returns an alarm for each of StrictDualControl, StrictScopes and StrictScreening that is off although a
// production installation uses the feature that the setting protects.
func strictAlarms(r store.Reader) (alarms []fsm.Alarm) {
	if store.VersionOf(r) < settings.StrictDualControl.Since() || settings.Mode.Of(r) != settings.Production {
		return nil
	}
	warn := func(guard *settings.Setting) {
		alarms = append(alarms, fsm.Alarm{Kind: access.GuardOff, Node: guard.Name, Reason: guard.Danger() + "; run coffer settings set " + guard.Name + " 1"})
	}
	if !settings.StrictDualControl.Of(r) && settings.DualControl.Of(r) {
		warn(settings.StrictDualControl.Setting)
	}
	hasKey := func(ledger string) bool { return book.HasKeyForLinesOnly(r, ledger) }
	if !settings.StrictScopes.Of(r) && slices.ContainsFunc(payment.BoundLedgers(r), hasKey) {
		warn(settings.StrictScopes.Setting)
	}
	if !settings.StrictScreening.Of(r) && screening.On(r) {
		warn(settings.StrictScreening.Setting)
	}
	return alarms
}
