package custody

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyDerivesFromAnyKey reports whether deposit addresses could come from an extended public key of any depth. Before
// version 7, that was so with VIRTUOZ_REQUIRE_ACCOUNT_KEY off.
func legacyDerivesFromAnyKey(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyRequireAccountKey)
}

// legacyKeepsBranchAfterRestore reports whether new addresses came from the same branch after a restore, so that one could
// be given out twice. Before version 7, that was so with VIRTUOZ_BRANCH_AFTER_RESTORE off.
func legacyKeepsBranchAfterRestore(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyBranchAfterRestore)
}

// legacySkipsTravelRuleScreening reports whether a Travel Rule record could change without its names being screened again.
// Before version 7, that was so below guard level 5.
func legacySkipsTravelRuleScreening(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// LegacyPaysDeadEnds reports whether a withdrawal could go to an address from which nobody can spend, or to a token's
// contract, and its destination was not checked again at signing. That was so before version 4.
func LegacyPaysDeadEnds(r store.Reader) bool { return store.VersionOf(r) < 4 }

// legacyFault is Fault as the external signer's withdrawals know it before version 4.
func (d Destination) legacyFault() string {
	fault := d.Fault()
	if fault != malformedAddress && fault != ownAddress {
		return ""
	}
	return fault
}

// legacyCountsOneEpoch reports whether 32 confirmations made a transaction on Ethereum final. That was so before version 7.
func legacyCountsOneEpoch(r store.Reader) bool { return store.VersionOf(r) < 7 }

// legacyConfirmations returns what a count of today was while legacyCountsOneEpoch.
func legacyConfirmations[N int64 | uint64](today N) N {
	if today == ethereumFinality {
		return 32
	}
	return today
}
