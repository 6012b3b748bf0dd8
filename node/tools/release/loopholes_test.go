//go:build linux

package release

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// loophole is an unsafe write that release 0.6 acknowledged at guard level 4, with its switches off.
type loophole struct {
	// name is that of the guard or the setting of release 0.6 which closed the loophole.
	name string
	// prepare does the harmless work, and returns the function that uses the loophole. Each of its commands must succeed.
	prepare func(*story) (use func())
	// refusal is the rejection that one of those commands gets at version 7.
	refusal *fsm.Rejection
	// isUnsafe is set if version 7 refuses nothing. It reports whether the result of the last command shows the loophole.
	isUnsafe func(result []byte) (bool, error)
	// isChoice is set if version 7 only changes the default, so that a ledger which has set the unsafe value keeps it.
	isChoice bool
	// isAboveLog is set if the check refuses the request before it is logged. The log has the command that the request
	// became, which does not show that it was unsafe.
	isAboveLog bool
}

// loopholes lists the steps of the story in their order. A step may depend on what earlier ones have switched on: a
// restore, screening, and dual control. Custody comes last, because its first address after a restore is slow to derive.
func loopholes() []loophole {
	return slices.Concat(restoreLoopholes, ledgerLoopholes, customerLoopholes, staffLoopholes, operatorLoopholes, custodyLoopholes)
}

// withoutWrites lists the guards and settings of release 0.6 whose loopholes leave nothing in a log, each with the reason.
var withoutWrites = map[string]string{
	"EventIDsExist":                 "it refuses a read of events",
	"StatusFails":                   "it changes the exit code of coffer status",
	"AEVION_PRIVATE_LEDGER":         "it hides amounts and times from readers",
	"VAULTSPAY_RATE_LIMIT_NO_TOKEN": "it limits requests without a valid token, which are refused in any case",
}

// resultShows makes the function isUnsafe of a loophole whose last command is of the given kind.
func resultShows[In, Out any](_ fsm.Command[In, Out], isUnsafe func(Out) bool) func([]byte) (bool, error) {
	return func(result []byte) (bool, error) {
		var out Out
		err := store.Decode(result, &out)
		return err == nil && isUnsafe(out), err
	}
}

// In the log, two notes of an operator with these actions enclose the commands that use a loophole. Both name the loophole.
const (
	loopholeBegins = "loophole begins"
	loopholeEnds   = "loophole ends"
)

// loopholeVersion is the state-machine version of release 0.6.
const loopholeVersion = 6

// The story is recorded for two ledgers. Each has a log, NAME.log.gz, and an offsite store, NAME-offsite.tar.gz.
const (
	// switchedOffLedger began at version 6, and has set the level and the switches.
	switchedOffLedger = "loopholes"
	// upgradedLedger began at version 1, so that it has the unsafe defaults without setting anything.
	upgradedLedger = "loopholes-upgraded"

	loopholeLogSuffix   = ".log.gz"
	loopholeStoreSuffix = "-offsite.tar.gz"
	// loopholeSecretsFixture has the variables with which both stores open.
	loopholeSecretsFixture = "loopholes-environment.txt"
)
