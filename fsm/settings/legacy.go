package settings

import (
	"slices"
	"strconv"

	"coffer/fsm"
	"coffer/store"
)

// allGuardsVersion is the version from which every safety check applies, whatever is stored.
const allGuardsVersion = 7

// WasBelowLevel reports whether the safety checks of a guard level (5 or 6) are off. It is false from version 7 on.
// Only a legacy.go may call it.
func WasBelowLevel(r store.Reader, level int64) bool {
	return store.VersionOf(r) < allGuardsVersion && LegacyGuardLevel.Of(r) < level
}

// WasOff reports whether the safety check of a switch is off. It is false from version 7 on. Only a legacy.go may call it.
func WasOff(r store.Reader, s LegacySwitch) bool {
	return store.VersionOf(r) < allGuardsVersion && s.Text(r) != s.safe
}

// LegacySwitch is a setting that could turn a safety check off before version 7. Logs of those versions set it and depend
// on it. All and Find do not know it, so nobody can set or read it today.
type LegacySwitch struct {
	*Setting
	safe string // the value with which the check applies
}

// The switches. Each was safe by default only in ledgers that began at the version that added it, or later.
var (
	LegacyPauseExports       = legacySwitch(2, "COFFER_PAUSE_EXPORTS")
	LegacyBranchAfterRestore = legacySwitch(2, "VIRTUOZ_BRANCH_AFTER_RESTORE")
	LegacyRequireAccountKey  = legacySwitch(2, "VIRTUOZ_REQUIRE_ACCOUNT_KEY")
	LegacyDualControlKeys    = legacySwitch(3, "COFFER_DUAL_CONTROL_KEYS")
	LegacySSOTwoFactors      = legacySwitch(3, "COFFER_OIDC_TWO_FACTORS")
	LegacyQashCheckEntries   = legacySwitch(3, "QASH_CHECK_ENTRIES")
	LegacyCheckPayouts       = legacySwitch(4, "COFFER_CHECK_PAYOUTS")
	LegacyStrictDualControl  = legacySwitch(4, "COFFER_DUAL_CONTROL_STRICT")
	LegacyStrictScopes       = legacySwitch(4, "COFFER_STRICT_SCOPES")
	LegacyStrictScreening    = legacySwitch(4, "COFFER_STRICT_SCREENING")

	// LegacyPayoutsWithoutAddress is safe at 0, which was the default in ledgers that began at version 3 or later.
	LegacyPayoutsWithoutAddress = LegacySwitch{safe: "0", Setting: &Setting{
		Name: "COFFER_PAYOUTS_WITHOUT_ADDRESS", since: 4, development: "1", production: "1", check: zeroOrOne,
		defaults: []laterDefault{legacyDefault(3, "0")},
	}}
)

// LegacyGuardLevel switched on the safety checks of releases 0.5 and 0.6. An upgraded ledger kept its level.
var LegacyGuardLevel = Int{&Setting{
	Name: "COFFER_GUARD_LEVEL", since: 5, development: "4", production: "4",
	check: wholeNumber(4, 6), checkFirst: wholeNumber(4, 5), widenedIn: 6,
	defaults: []laterDefault{legacyDefault(5, "5"), legacyDefault(6, "6")},
}}

// legacySettings are the settings that only commands before version 7 know.
var legacySettings = []*Setting{
	LegacyGuardLevel.Setting, LegacyPauseExports.Setting, LegacyBranchAfterRestore.Setting, LegacyRequireAccountKey.Setting,
	LegacyDualControlKeys.Setting, LegacySSOTwoFactors.Setting, LegacyQashCheckEntries.Setting, LegacyCheckPayouts.Setting,
	LegacyStrictDualControl.Setting, LegacyStrictScopes.Setting, LegacyStrictScreening.Setting, LegacyPayoutsWithoutAddress.Setting,
}

func legacySwitch(since uint32, name string) LegacySwitch {
	return LegacySwitch{safe: "1", Setting: &Setting{
		Name: name, since: since, development: "0", production: "0", check: zeroOrOne,
		defaults: []laterDefault{legacyDefault(since, "1")},
	}}
}

// legacyDefault is a default of the ledgers that began at a version or later.
func legacyDefault(version uint32, text string) laterDefault {
	return laterDefault{version: version, development: text, production: text, newLedgers: true}
}

// legacyOnlyIfBegunAt declares that, before version 7, the setting had today's defaults only in ledgers that began at the
// given version or later.
func legacyOnlyIfBegunAt[S typed](version uint32, s S) S {
	setting := s.setting()
	setting.addDefault(laterDefault{
		version: version, development: setting.NewestDefault(Development), production: setting.NewestDefault(Production), newLedgers: true,
	})
	return s
}

// legacyLacksDefault reports whether a default does not count yet, because of the ledger's version or its age.
func legacyLacksDefault(r store.Reader, d laterDefault) bool {
	return d.version > store.VersionOf(r) || d.newLedgers && d.version > fsm.BeganAt(r)
}

// legacyFind returns the guard level or the switch of a name, while a version before 7 is in force.
func legacyFind(r store.Reader, name string) (*Setting, bool) {
	at := slices.IndexFunc(legacySettings, func(s *Setting) bool { return s.Name == name })
	if at < 0 || store.VersionOf(r) >= allGuardsVersion {
		return nil, false
	}
	return legacySettings[at], true
}

// legacyLacks reports whether the setting is newer than the version in force, whose release refused it as unknown.
func legacyLacks(ctx *fsm.Context, s *Setting) bool { return s.since > ctx.Version }

// legacyTakesFewerValues reports whether a version checks the setting with checkFirst. Its refusals are stored, so they keep their words.
func legacyTakesFewerValues(version uint32, s *Setting) bool {
	return version < s.widenedIn && s.checkFirst != nil
}

// legacyOmitsNodesChanges reports whether the audit log lacks what a node's environment changes. That was so before version 3.
func legacyOmitsNodesChanges(ctx *fsm.Context) bool { return ctx.Version < 3 }

// legacyRecordsNoConfigurations reports whether the state lacks the nodes' configurations. That was so before version 3.
func legacyRecordsNoConfigurations(r store.Reader) bool { return store.VersionOf(r) < 3 }

// legacyLeavesProduction reports whether any books could enter development mode or become a sandbox. That was so before
// version 7.
func legacyLeavesProduction(ctx *fsm.Context) bool { return ctx.Version < 7 }

// legacyPublishesChain reports whether everybody could read the length of the hash chain. That was so before version 7.
func legacyPublishesChain(r store.Reader) bool { return store.VersionOf(r) < 7 }

// legacyTakesAnyDepth reports whether an operator could set an extended public key of any depth. That was so before
// version 2, and before version 7 if LegacyRequireAccountKey was off after the same changes.
func legacyTakesAnyDepth(ctx *fsm.Context, changes []Change) bool {
	return ctx.Version < 2 || ctx.Version < allGuardsVersion && LegacyRequireAccountKey.TextAfter(ctx, changes) != "1"
}

// legacyRaisesLevel reports whether the changes raise or keep the guard level, for which one operator was enough.
func legacyRaisesLevel(r store.Reader, s *Setting, changes []Change) bool {
	if s != LegacyGuardLevel.Setting {
		return false
	}
	after, err := strconv.ParseInt(s.TextAfter(r, changes), 10, 64)
	return err == nil && after >= LegacyGuardLevel.Of(r)
}

// legacyDanger is the Danger of the guard level and the switches. Dual control never guarded LegacyPayoutsWithoutAddress.
func legacyDanger(s *Setting) string {
	if s == LegacyPayoutsWithoutAddress.Setting || !slices.Contains(legacySettings, s) {
		return ""
	}
	return "it turns a safety check off"
}

// legacyGuardedOnlyStrictly lists the settings that dual control guarded only while LegacyStrictDualControl was on.
var legacyGuardedOnlyStrictly = []*Setting{
	DailyDepositCap.Setting, MaxTransfer.Setting, KYCThreshold.Setting, VerifiedFactor.Setting, CapRates.Setting, MerchantCharges.Setting,
	StripeReconcileEvery.Setting, StripeReconcileFrom.Setting, RateStrict.Setting, VirtuOZRateStrict.Setting, TokenLifetime.Setting, SSOSession.Setting,
	RequestKeep.Setting, RequirePayeeName.Setting, StatementDays.Setting, ChainScan.Setting, Banks.Setting, Limits.Setting,
	Tiers.Setting, HomeCountry.Setting, FirstApp.Setting, Audience.Setting,
	LegacyRequireAccountKey.Setting,
}

// legacyChangedAlone reports whether one operator could change a dangerous setting despite dual control.
func legacyChangedAlone(r store.Reader, s *Setting) bool {
	return WasOff(r, LegacyStrictDualControl) && slices.Contains(legacyGuardedOnlyStrictly, s)
}
