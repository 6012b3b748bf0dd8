package settings

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"coffer/store"
)

// The modes of an appliance. Production switches strict defaults on.
const (
	Development = "development"
	Production  = "production"
)

// The names that answers of the AEVION surface carry.
const (
	Seed   = "seed"
	Legacy = "legacy"
)

// The scores that everybody may see.
const (
	Live  = "live"
	Daily = "daily"
)

// Mode is development or production; defaults of others depend on it.
var Mode = oneOf("AEVION_ENV", Development, Development, "development or production; production gives other settings their strict defaults, and books that began in production stay there", Development, Production)

const maxCount = 1 << 50

// leastKept is longer than any node tries a request again: its id makes sure
// that it applies once.
const leastKept = 10 * store.Minute

// Sandbox makes an appliance a test installation: payments settle without any money.
var Sandbox = boolean("COFFER_SANDBOX", true, false, "payments settle without real money; in production this makes a test system, and can be switched on only before the first entry")

// FourEyes lets nobody decide alone what moves the money of others.
var FourEyes = boolean("AEVION_FOUR_EYES", false, true, "dual control for staff: a second person must approve when an administrator moves money")

// DualControl lets no operator do alone what could put money or its guards in one hand.
var DualControl = boolean("COFFER_DUAL_CONTROL", false, false, "dual control for operators: a second operator must approve dangerous commands")

// SSOSession bounds how long somebody keeps roles that the identity provider has taken away.
var SSOSession = Since(2, parsed("COFFER_OIDC_SESSION", "1h", "", "how long a session of single sign-on lasts, from 1m to 12h",
	func(text string) (int64, error) {
		life, err := parseDuration(text)
		if err == nil && (life < store.Minute || life > 12*store.Hour) {
			err = fmt.Errorf("%q is not between 1m and 12h", text)
		}
		return life, err
	}))

// StrictRequests refuses what would otherwise be ignored in the body of a request.
var StrictRequests = Since(2, boolean("COFFER_STRICT_REQUESTS", false, false,
	"three stricter checks of input: (1) an unknown JSON field is also refused by the routes that neither move money nor make a credential, which otherwise name it in the header Coffer-Ignored; "+
		"(2) null is refused in a field whose absence means everything or no limit; "+
		"(3) a payout with an invalid US routing number is left out of payout files of every format"))

// RequirePayeeName refuses a payout to a bank account while no name of its payee is known.
var RequirePayeeName = Since(2, boolean("COFFER_REQUIRE_PAYEE_NAME", false, false, "a payout to a bank account needs the name of its payee; otherwise a missing name is sent to the bank as NOTPROVIDED"))

// StripeLiveOnly keeps payments with test cards out of real wallets.
var StripeLiveOnly = legacyOnlyIfBegunAt(2, DefaultSince(7, "0", "1", Since(2, boolean("QPAYNET_STRIPE_LIVE_ONLY", false, false,
	"payments in Stripe's test mode are not credited to wallets, unless COFFER_SANDBOX is on"))))

// PrivateLedger closes what AEVION's public routes tell of payments.
var PrivateLedger = legacyOnlyIfBegunAt(2, DefaultSince(7, "0", "1", Since(2, boolean("AEVION_PRIVATE_LEDGER", false, false,
	"only the parties to a payment and staff with a financial role can read its amount and time; otherwise everybody can, with the parties hidden"))))

// PublicChain lets strangers follow the hash chain. Ask ChainIsPublic for its effect.
var PublicChain = Since(7, boolean("COFFER_PUBLIC_CHAIN", true, false,
	"everybody can read the checkpoints, hashes and proofs of the hash chain, and with them the number of entries; otherwise that needs a key or a token"))

// ChainIsPublic reports whether the length and the hashes of the hash chain need no credential. Where everybody may list the
// entries, there is nothing left to hide.
func ChainIsPublic(r store.Reader) bool {
	return legacyPublishesChain(r) || PublicChain.Of(r) || !PrivateLedger.Of(r)
}

// ScreeningThreshold is the lowest score that is a hit on a sanctions list.
var ScreeningThreshold = Since(3, integer("COFFER_SCREENING_THRESHOLD", 85, 50, 100,
	"lowest similarity score (50 to 100) at which a name is a hit on a sanctions list; a lower score finds more spellings, and more false positives"))

// StatementDays bounds the time for which a booking that counts twice can go unnoticed.
var StatementDays = Since(3, integer("COFFER_STATEMENT_DAYS", 5, 0, 366,
	"days after which an imported statement line raises an alarm if no closing balance has confirmed it; use 0 if your bank reports no balances"))

// RefusesTestMode tells that only Stripe's live mode counts.
func RefusesTestMode(r store.Reader) bool { return StripeLiveOnly.Of(r) && !Sandbox.Of(r) }

// StripeReconcileEvery is the pause between two rounds through Stripe's balance transactions.
var StripeReconcileEvery = Since(2, durationFrom(store.Second, "QPAYNET_STRIPE_RECONCILE_EVERY", "10m", "how often the leader reads Stripe's balance transactions"))

// StripeReconcileFrom is the day to which an upgraded ledger's reconciliation goes back, or zero.
var StripeReconcileFrom = Since(2, parsed("QPAYNET_STRIPE_RECONCILE_FROM", "", "",
	"day in UTC, such as 2026-01-31, back to which an upgraded installation reads Stripe's balance transactions and corrects wallets",
	func(text string) (store.Time, error) {
		if text == "" {
			return 0, nil
		}
		day, err := time.Parse(time.DateOnly, text)
		if err != nil || day.Year() < 2000 {
			return 0, fmt.Errorf("%q is not a day like 2026-01-31, in 2000 or later", text)
		}
		return store.TimeOf(day), nil
	}))

// Surfaces switches APIs off that could answer.
var Surfaces = wordList("COFFER_SURFACES", "", "comma-separated list of the APIs that are served; empty means all APIs whose secrets are configured")

// Serves reports whether Surfaces leaves an API on.
func Serves(r store.Reader, surface string) bool { return Served(Surfaces.Of(r)).Has(surface) }

// Served is a value of Surfaces.
type Served []string

// Has reports whether an API is switched on. An empty list switches all of them on.
func (s Served) Has(surface string) bool { return len(s) == 0 || slices.Contains(s, surface) }

// Registration lets strangers open accounts at AEVION.
var Registration = Since(4, boolean("AEVION_REGISTRATION", true, true, "anybody can open an account; otherwise an operator must invite each user with coffer user invite"))

// StaffEntries keeps customers from writing entries that look like deposits.
var StaffEntries = legacyOnlyIfBegunAt(4, DefaultSince(7, "0", "1", Since(4, boolean("AEVION_STAFF_ENTRIES", false, false,
	"only a ledger-admin or the service key can append external entries to the hash chain; otherwise every user can"))))

// StaffTasks gives roles of earlier releases their powers over money in the console. It is opt-in, and coffer setup switches it on.
var StaffTasks = Since(4, boolean("COFFER_STAFF_TASKS", true, false,
	"in the console, accountants can correct entries, and screening officers can import lists and freeze accounts"))

// Values of the AEVION surface (contract, Configuration).
var (
	Compat = oneOf("AEVION_COMPAT", Seed, Seed, "format of AEVION's responses: seed is the standard one, and legacy also repeats some fields under their older names", Seed, Legacy)

	TokenLifetime   = durationFrom(store.Minute, "AUTH_JWT_EXPIRES_IN", "7d", "how long a user's session token is valid, at least a minute")
	RequireVerified = boolean("AEVION_REQUIRE_VERIFIED_EMAIL", false, true, "users must verify their e-mail address before they can use a staff role or receive payments sent to that address; always on in production").
			formerly("AEVION_ADMIN_REQUIRE_VERIFIED_EMAIL")
	RequireFactor = boolean("AEVION_ADMIN_REQUIRE_MFA", false, true, "staff must sign in with a second factor to use their roles")

	MoneyAdmins     = addressList("QPAYNET_ADMIN_EMAILS", "e-mail addresses of the users who have the role ledger-admin; empty means nobody")
	ZTideAdmins     = addressList("ZTIDE_ADMIN_EMAILS", "e-mail addresses of the Z-Tide administrators; empty means nobody")
	QChainGovAdmins = addressList("QCHAINGOV_ADMIN_EMAILS", "e-mail addresses of the QChainGov administrators; empty means nobody")
	QGoodAdmins     = addressList("QGOOD_ADMIN_EMAILS", "e-mail addresses of the QGood administrators; empty means nobody")

	DailyDepositCap = integer("QPAYNET_DAILY_DEPOSIT_CAP", 500_000, 0, maxCount, "most that a user without verified KYC may deposit in 24 hours, in whole KZT")
	MaxTransfer     = integer("QPAYNET_MAX_TRANSFER", 100_000, 0, maxCount, "largest transfer of a user without verified KYC, in whole KZT")
	KYCThreshold    = integer("QPAYNET_KYC_THRESHOLD", 1_000_000, 0, maxCount, "most that a user without verified KYC may send in a month, in whole KZT")
	VerifiedFactor  = integer("QPAYNET_VERIFIED_FACTOR", 1000, 1, 1_000_000, "factor by which KYC raises the limits of deposits and transfers")
	CapRates        = pairList("QPAYNET_CAP_RATES", "USD:500", "value of one minor unit of each currency in tiyin (1/100 KZT), used for limits only", positive)
	Currencies      = wordList("QPAYNET_CURRENCIES", "KZT,USD", "currencies of wallets; each but KZT needs a rate in QPAYNET_CAP_RATES first")
	AutoVerify      = boolean("QPAYNET_KYC_AUTO_VERIFY", false, false, "KYC applications are approved automatically, without review")
	BankAccount     = accountOf("QPAYNET_BANK_ACCOUNT", "bank account for deposits and payouts, as NAME;IBAN;BIC (an account number may replace the IBAN); empty means no bank", onlyIBAN).withAddress("QPAYNET_HOLDER_ADDRESS")
	StubDeposit     = boolean("QPAYNET_STUB_DEPOSIT", true, false, "users can make simulated deposits, which credit a wallet without a real payment")
	MerchantCharges = oneOf("QPAYNET_MERCHANT_CHARGES", "allow", "listed", "which merchants may charge a new wallet: all (allow), those on its list (listed) or none (deny)", "allow", "listed", "deny")
	HideBalance     = boolean("QPAYNET_HIDE_COUNTERPARTY_BALANCE", false, true, "a transfer does not show the receiver's balance")
	TransferFee     = integer("QPAYNET_FEE_PPM", 1000, 0, 1_000_000, "fee for transfers and withdrawals, in parts per million of the amount (1000 is 0.1 %), rounded up")

	OffHours = hours("QMASKCARD_OFF_HOURS", "2-5", "hours (UTC, both included) in which a charge to a virtual card counts as unusual; empty means none")

	RankLadder = pairList("ZTIDE_RANKS", "seedling:0,sprout:50,steady:140,strong:500,titan:1500", "reputation ranks and their lowest scores", ladder)
	// PublicScores says what outsiders see of scores: a live one that rises leads to
	// the newest entry of the chain.
	PublicScores = oneOf("ZTIDE_PUBLIC_SCORES", Live, Daily, "which reputation scores are public: the current ones (live) or those of the last midnight UTC (daily)", Live, Daily)

	VotingDays = integer("QCHAINGOV_VOTING_DAYS", 7, 1, 3650, "days that a vote stays open, unless it is given another end")

	FrontendURL    = freeText("FRONTEND_URL", "", "base URL of links in receipts and mails; empty means PUBLIC_BACKEND_URL if that is set, or else the node's own address")
	BackendURL     = DefaultSince(2, "", "", freeText("PUBLIC_BACKEND_URL", "https://api.aevion.app", "the public URL of the API; once it is set, OpenAPI documents may offer it as their server"))
	AlertURL       = freeText("QPAYNET_ALERT_URL", "", "URL to which Coffer posts an alert, as JSON with the field text, for an alarm, a reconciliation difference, a failed webhook or a broken hash chain; empty sends no alerts")
	CORSOrigins    = wordList("CORS_ALLOWED_ORIGINS", "*", "web origins from which browsers may call the API (CORS)")
	WebhookPauses  = DefaultSince(6, "1s,5s,10s,15s,30s,1m,2m,5m,30m,2h,8h,24h,37h", "5m,30m,2h,8h,24h,37h", durations("QPAYNET_WEBHOOK_RETRY", "1s,30m,2h,8h,24h,37h", "5m,30m,2h,8h,24h,37h", "delays between the retries of a failed webhook; each is lengthened by up to a tenth at random"))
	PrivateTargets = boolean("AEVION_WEBHOOK_ALLOW_PRIVATE", true, false, "outgoing calls, such as webhooks, may go to loopback and private networks")
	LedgerTargets  = Since(6, hostList("COFFER_LEDGER_WEBHOOK_ALLOW", "private host names, addresses and networks that the webhooks of ledgers may call, such as backend.internal,10.1.0.0/16"))
	ChainScan      = duration("AEVION_CHAIN_VERIFY_INTERVAL", "1h", "how often the whole hash chain is verified; a value above one day counts as one day, and 0 means never")
	Retention      = duration("COFFER_RETENTION", "1826d", "how long auditors can read a verified customer's data after the account is deleted")
)

// Rate classes of the AEVION surface: requests a minute, 0 switches a class
// off.
var (
	RateRead    = integer("AEVION_RATE_READ", 240, 0, maxCount, "reads per minute for each client")
	RateWrite   = integer("AEVION_RATE_WRITE", 60, 0, maxCount, "writes per minute for each client")
	RateStrict  = integer("AEVION_RATE_STRICT", 20, 0, maxCount, "sensitive writes, such as logins, per minute for each client")
	RateMoney   = integer("AEVION_RATE_MONEY", 30, 0, maxCount, "money movements per minute for each client")
	RatePublic  = integer("AEVION_RATE_PUBLIC", 60, 0, maxCount, "public reads of wallets, payment requests and web pages per minute for each client")
	RateEvents  = integer("AEVION_RATE_EVENTS", 6000, 0, maxCount, "signed events from payment providers per minute for each client")
	RateCSV     = integer("AEVION_RATE_CSV", 5, 0, maxCount, "CSV exports per minute for each user")
	RateTiers   = addressPairs("QPAYNET_RATE_TIERS", "rate limits for individual users, as pairs of e-mail address and money movements per minute; in production a limit applies only if the user verified the address before signing in", positive)
	RequestKeep = durationFrom(leastKept, "COFFER_REQUEST_RETENTION", "24h", "how long request ids and idempotency keys are remembered")
)

// Values of the Qash surface (contract, Settings).
var (
	QashBankAccount = accountOf("QASH_BANK_ACCOUNT", "bank account for partners' deposits and payouts, as NAME;IBAN;BIC (an account number may replace the IBAN); empty means no bank", anyNumber).withAddress("QASH_HOLDER_ADDRESS")
	QashRate        = rateOf("QASH_TRM", "exchange rate in COP per USD, or the URL of a rate feed; empty means 4200.00 on the sandbox, and otherwise no rate")
	QashSpread      = integer("QASH_FX_SPREAD_BPS", 100, 0, 5000, "spread of an exchange to or from COP, in basis points")
	QashPosition    = integer("QASH_FX_LIMIT", 10_000, 0, 1_000_000_000, "whole USD that a partner may exchange in a day, net of exchanges in the other direction")
	QashRequests    = integer("QASH_RATE_LIMIT_PER_MIN", 600, 0, maxCount, "requests per minute for each key of a partner; 0 is no limit")
	QashHosts       = wordList("COFFER_HOST_QASH", "", "host names of the Qash API; in production, links in its responses use the first name, or the node's own address if the list is empty")
)

// Values of the VaultsPay surface (contract, section 13).
var (
	FirstApp      = integer("VAULTSPAY_APP_ID", 17, 1, 999_999_999, "id of your company's own VaultsPay app")
	IssuerAccount = accountOf("VAULTSPAY_BANK_ACCOUNT", "bank account that holds the money of all apps, as NAME;IBAN;BIC (an account number may replace the IBAN); empty means no bank", anyNumber).withAddress("VAULTSPAY_HOLDER_ADDRESS")
	BINs          = parsed("VAULTSPAY_BINS", "", "MASTERCARD=11111100,VISA=11111200", "first eight digits of card numbers, such as VISA=11111200; if empty, only the sandbox issues cards", parseBINs)
	IBANBankCode  = parsed("VAULTSPAY_IBAN_BANK_CODE", "", "998", "bank code in the IBANs of accounts; if empty, only accounts on the sandbox have IBANs", matching(`|\d{3}`, "three digits"))
	VerifyHolders = parsed("VAULTSPAY_KYC_AUTO_VERIFY", "", "true", "complete KYC data is verified automatically; empty means true on the sandbox only", parseSwitch)
	HomeCountry   = parsed("VAULTSPAY_HOME_COUNTRY", "ARE", "", "home country; payments to merchants elsewhere are foreign", matching(`[A-Z]{3}`, "a code of ISO 3166-1 alpha-3"))
	DayOffset     = parsed("VAULTSPAY_TIMEZONE", "UTC", "", "time zone in which a day begins for daily limits and settlement: a zone without summer time, or an offset such as +04:00", parseOffset)
	CardsPerUser  = integer("VAULTSPAY_MAX_CARDS_PER_USER", 10, 1, 1000, "highest number of cards per user, not counting closed and expired ones")
	AppRequests   = integer("VAULTSPAY_RATE_LIMIT_RPM", 600, 0, maxCount, "requests per minute for each app; 0 is no limit")
	StrangerKeys  = legacyOnlyIfBegunAt(2, DefaultSince(7, "30", "30", Since(2, integer("VAULTSPAY_RATE_LIMIT_NO_TOKEN", 0, 0, 1_000_000, "overload protection: how many session keys per minute a node decrypts for an IP address that sends no valid token; with 0, only VAULTSPAY_RATE_LIMIT_RPM applies"))))
	FrameOrigins  = wordList("VAULTSPAY_FRAME_ORIGINS", "", "web origins that may embed the card page in a frame")
	Tiers         = parsed("VAULTSPAY_TIERS", "", "", "card tiers, as JSON; empty means the three standard ones", parseTiers)
	Limits        = parsed("VAULTSPAY_LIMITS", "", "", "limits of cards and transfers, as JSON; empty means the standard limits", parseLimits)
	Charges       = parsed("VAULTSPAY_CHARGES", "", "", "fees on top of the amounts of payments, as JSON", listOf[Charge])
	CardRates     = parsed("VAULTSPAY_RATES", "", sandboxRates, `rates for card payments in other currencies, such as {"USD/AED":"3.6725"}`, parseRates)
	Banks         = parsed("VAULTSPAY_BANKS", "", sandboxBanks, "names and BICs of banks by their codes, as JSON", fromJSON[map[string]Bank])
	IssuerHosts   = wordList("COFFER_HOST_VAULTSPAY", "", "host names of the VaultsPay API; in production, links in its responses use the first name, or the node's own address if the list is empty")
)

// Frontend is where people open links; it is empty for the node's own address.
func Frontend(r store.Reader) string {
	return cmp.Or(FrontendURL.Of(r), Backend(r))
}

// Backend is the public address of the API, or empty while nobody has set one. The default
// of version 1 is a foreign host, and never counts.
func Backend(r store.Reader) string {
	if !BackendURL.IsSet(r) {
		return ""
	}
	return BackendURL.Of(r)
}

// dangers says why DualControl guards a setting.
var dangers = []struct {
	setting *Setting
	why     string
}{
	{DualControl.Setting, "an operator who switches it off can act alone from then on"},
	{ScreeningThreshold.Setting, "a higher score lets misspelt names of sanctioned parties pass"},
	{Mode.Setting, "development mode turns off the strict defaults of all other settings"},
	{Sandbox.Setting, "payments settle without any money"},
	{FourEyes.Setting, "one administrator alone could move other people's money"},
	{RequireVerified.Setting, "anybody who registers with an administrator's e-mail address would become an administrator"},
	{RequireFactor.Setting, "a stolen password would be enough to use a staff role"},
	{MoneyAdmins.Setting, "the users that it lists can decide on other people's money"},
	{ZTideAdmins.Setting, "the users that it lists can change reputation scores"},
	{QChainGovAdmins.Setting, "the users that it lists can decide on proposals"},
	{QGoodAdmins.Setting, "the users that it lists can decide on donated money"},
	{AutoVerify.Setting, "identity documents would be accepted without review"},
	{StubDeposit.Setting, "customers could deposit money without paying it"},
	{BankAccount.Setting, "customers send their deposits to this bank account, so a wrong value diverts their money"},
	{StripeLiveOnly.Setting, "payments with test cards would be credited as real money"},
	{PrivateLedger.Setting, "everybody could read the amount and time of each payment"},
	{PublicChain.Setting, "everybody could count the entries at any moment"},
	{StaffEntries.Setting, "any user could write entries that look like deposits into the hash chain"},
	{Registration.Setting, "strangers could open accounts"},
	{StaffTasks.Setting, "accountants could move money, and screening officers could remove entries from sanctions lists"},
	{QashBankAccount.Setting, "partners send their deposits to this bank account, so a wrong value diverts their money"},
	{QashRate.Setting, "money is exchanged at this rate, so a wrong value causes losses"},
	{QashSpread.Setting, "this spread is charged on every exchange"},
	{QashPosition.Setting, "it limits the loss from a wrong exchange rate"},
	{QashHosts.Setting, "users upload their identity documents to this host, so a wrong value exposes them"},
	{IssuerAccount.Setting, "the outgoing transfers of all apps are paid from this bank account"},
	{IBANBankCode.Setting, "this bank code is part of customers' IBANs, so a wrong value sends incoming payments to another bank"},
	{VerifyHolders.Setting, "the documents of card holders would be accepted without review"},
	{Charges.Setting, "every card holder pays these fees"},
	{CardRates.Setting, "card payments in other currencies are converted at these rates"},
	{FrameOrigins.Setting, "the sites that it names show card numbers and ask for PINs"},
	{IssuerHosts.Setting, "card holders enter their PINs on this host, so a wrong value exposes them"},
	{VirtuOZAdmins.Setting, "the users that it lists can grant roles and decide on money"},
	{VirtuOZBankAccount.Setting, "customers send their deposits to this bank account, so a wrong value diverts their money"},
	{VirtuOZOrigins.Setting, "the sites that it names can act on behalf of any signed-in user"},
	{OperatorKeys.Setting, "the holders of these keys can change error messages and take nodes out of service"},
	{StaffMFA.Setting, "a stolen password would be enough to use a staff role"},
	{EscrowFee.Setting, "every seller pays this fee"},
	{EscrowLimits.Setting, "it limits how much unverified customers can move"},
	{OutLimit.Setting, "it limits the loss from a stolen account"},
	{Approvals.Setting, "one person alone would decide on any amount"},
	{USDRates.Setting, "a rate that is too low lets large amounts pass every limit"},
	{BitcoinKey.Setting, "customers' deposits go to whoever holds the private key for this public key"},
	{EthereumKey.Setting, "customers' deposits go to whoever holds the private key for this public key"},
	{TronKey.Setting, "customers' deposits go to whoever holds the private key for this public key"},
	{WithdrawalFees.Setting, "these fees are charged on every withdrawal"},
	{TravelRuleUSD.Setting, "below this amount nobody has to identify the payee"},
	{MyPayVerseAdmins.Setting, "the users that it lists can decide on the money of all customers"},
	{MyPayVerseMFA.Setting, "a stolen password would be enough to empty a hot wallet"},
	{MyPayVerseIndependent.Setting, "one person with two accounts could approve their own payouts"},
	{ChainConfirmations.Setting, "deposits would be credited while the blockchain can still reverse them"},
	{ChainMaxGas.Setting, "it limits the gas fees that a dishonest RPC node can cause"},
	{TransferFee.Setting, "every customer pays this fee"},
	{FrontendURL.Setting, "links in e-mails lead to this URL, and those links give access to users' accounts"},
	{BackendURL.Setting, "customers' API clients send their credentials to this URL"},
	{AlertURL.Setting, "alerts about alarms could be switched off or sent elsewhere"},
	{PrivateTargets.Setting, "customers could reach machines of the internal network"},
	{LedgerTargets.Setting, "whoever has a ledger's key could reach these machines of the internal network"},
	{Witnesses.Setting, "without witnesses (outside parties that cosign the hash chain) nobody else would notice if history were rewritten"},
	{CheckpointEvery.Setting, "history that no signed checkpoint covers could be rewritten unnoticed"},
	{Retention.Setting, "a shorter time would destroy customer data that auditors still need"},
	{DailyDepositCap.Setting, "it limits what unverified customers can deposit"},
	{MaxTransfer.Setting, "it limits what unverified customers can send"},
	{KYCThreshold.Setting, "customers can send up to this sum each month without an identity check"},
	{VerifiedFactor.Setting, "it limits the loss from a stolen account"},
	{CapRates.Setting, "a rate that is too low lets large amounts pass every limit"},
	{MerchantCharges.Setting, "any merchant could charge a new wallet"},
	{StripeReconcileEvery.Setting, "refunds and disputes at Stripe would go unnoticed"},
	{StripeReconcileFrom.Setting, "wallet balances are corrected from Stripe's records back to the day that is set here"},
	{RateStrict.Setting, "passwords and codes could be guessed"},
	{VirtuOZRateStrict.Setting, "passwords and codes could be guessed"},
	{TokenLifetime.Setting, "a stolen session would last longer"},
	{SSOSession.Setting, "staff would keep roles that the identity provider has taken away"},
	{RequestKeep.Setting, "a retried request could make the same payment twice"},
	{RequirePayeeName.Setting, "a payee without a name is not screened by name"},
	{StatementDays.Setting, "nobody would notice that statements are missing"},
	{ChainScan.Setting, "damage to the hash chain would go unnoticed"},
	{Banks.Setting, "it decides which bank a transfer goes to"},
	{Limits.Setting, "it limits the loss from a stolen card"},
	{Tiers.Setting, "the card tiers set the limits and fees of cards"},
	{HomeCountry.Setting, "it decides which payments count as foreign for a card's spending controls"},
	{FirstApp.Setting, "it decides which VaultsPay app counts as your company's own"},
	{Audience.Setting, "requests that were signed for another installation would be accepted"},
}

// Danger says why DualControl guards a setting; it is empty for all others.
func (s *Setting) Danger() string {
	for _, d := range dangers {
		if d.setting == s {
			return d.why
		}
	}
	return legacyDanger(s)
}

// DangerIn says why a change of the setting takes two operators if DualControl is on. It is empty if one is enough.
func (s *Setting) DangerIn(r store.Reader) string {
	if legacyChangedAlone(r, s) {
		return ""
	}
	return s.Danger()
}

// InProduction is false in development mode, where one developer plays all roles.
func InProduction(r store.Reader) bool { return Mode.Of(r) != Development }
