package settings

import "coffer/store"

// These settings close loopholes of release 0.3. Each is on by default in a new ledger. An upgraded ledger in production
// gets an alarm while it has one of them off and uses the feature that the setting protects.
var (
	StrictDualControl = DefaultForNewLedgers(4, "1", "1", Since(4, boolean("COFFER_DUAL_CONTROL_STRICT", false, false,
		"extends dual control to four more actions, which a second operator must then approve: importing a bank file, dismissing a statement line, changing a customer's account or limits, and removing entries from a sanctions list through several small imports")))
	StrictScopes = DefaultForNewLedgers(4, "1", "1", Since(4, boolean("COFFER_STRICT_SCOPES", false, false,
		"limits a ledger's API keys that lack the scope write: when such a key books a statement line, it can move at most the amount of that line, or of the payouts that the line belongs to")))
	StrictScreening = DefaultForNewLedgers(4, "1", "1", Since(4, boolean("COFFER_STRICT_SCREENING", false, false,
		"two safeguards for sanctions screening: (1) a sanctions hold also blocks the party's asset accounts, such as loans; (2) a sanctions list cannot be replaced by an older file")))
)

// strictDangers lists the further settings that DualControl guards while StrictDualControl is on, each with the reason.
var strictDangers = map[*Setting]string{
	DailyDepositCap.Setting:      "it limits what unverified customers can deposit",
	MaxTransfer.Setting:          "it limits what unverified customers can send",
	KYCThreshold.Setting:         "customers can send up to this sum each month without an identity check",
	VerifiedFactor.Setting:       "it limits the loss from a stolen account",
	CapRates.Setting:             "a rate that is too low lets large amounts pass every limit",
	MerchantCharges.Setting:      "any merchant could charge a new wallet",
	StripeReconcileEvery.Setting: "refunds and disputes at Stripe would go unnoticed",
	StripeReconcileFrom.Setting:  "wallet balances are corrected from Stripe's records back to the day that is set here",
	RateStrict.Setting:           "passwords and codes could be guessed",
	VirtuOZRateStrict.Setting:    "passwords and codes could be guessed",
	TokenLifetime.Setting:        "a stolen session would last longer",
	SSOSession.Setting:           "staff would keep roles that the identity provider has taken away",
	RequestKeep.Setting:          "a retried request could make the same payment twice",
	RequirePayeeName.Setting:     "a payee without a name is not screened by name",
	StatementDays.Setting:        "nobody would notice that statements are missing",
	ChainScan.Setting:            "damage to the hash chain would go unnoticed",
	Banks.Setting:                "it decides which bank a transfer goes to",
	Limits.Setting:               "it limits the loss from a stolen card",
	Tiers.Setting:                "the card tiers set the limits and fees of cards",
	HomeCountry.Setting:          "it decides which payments count as foreign for a card's spending controls",
	FirstApp.Setting:             "it decides which VaultsPay app counts as your company's own",
	RequireAccountKey.Setting:    "deposit addresses could come from a key that exposes all others",
	Audience.Setting:             "requests that were signed for another installation would be accepted",
}

// StrictDanger returns the reason why DualControl guards the setting while StrictDualControl is on. It is empty for a
// setting that strictDangers does not list.
func (s *Setting) StrictDanger() string { return strictDangers[s] }

// DangerIn says why a change of the setting takes two operators if DualControl is on. It is empty if one is enough.
func (s *Setting) DangerIn(r store.Reader) string {
	if why := s.StrictDanger(); why != "" && StrictDualControl.Of(r) {
		return why
	}
	return s.Danger()
}

// WantsTwoStrictly reports whether both DualControl and StrictDualControl are on.
func WantsTwoStrictly(r store.Reader) bool { return DualControl.Of(r) && StrictDualControl.Of(r) }
