package settings

import (
	"cmp"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/custody/address"
)

// Values of custody with an outside signer (contract of VirtuOZ, section 15).
var (
	BitcoinKey     = accountKey("VIRTUOZ_XPUB_BITCOIN", "bitcoin")
	EthereumKey    = accountKey("VIRTUOZ_XPUB_ETHEREUM", "ethereum")
	TronKey        = accountKey("VIRTUOZ_XPUB_TRON", "tron")
	WithdrawalFees = parsed("VIRTUOZ_WITHDRAWAL_FEES", "", "", "fee on top of the amount of a withdrawal, such as BTC:0.00010000", parseFigures)
	TravelRuleUSD  = integer("VIRTUOZ_TRAVEL_RULE_USD", 1000, 0, maxDollars, "amount in whole USD from which the Travel Rule applies; 0 means every transfer")
)

// Values of the MyPayVerse surface and its chains (contract, section 9).
var (
	MyPayVerseAdmins   = addressList("MYPAYVERSE_ADMIN_EMAILS", "e-mail addresses of the MyPayVerse administrators, who get the role once they have verified the address; empty means nobody")
	MyPayVerseHosts    = wordList("COFFER_HOST_MYPAYVERSE", "api.mypayverse.xyz,api.mypayverse.com", "host names of the MyPayVerse API; if another API has the same path, requests to these hosts go to MyPayVerse")
	MyPayVerseWait     = duration("MYPAYVERSE_SYNC_WAIT", "10s", "how long the response to a payout waits for the blockchain")
	MyPayVerseRequests = integer("MYPAYVERSE_RATE_LIMIT_PER_MIN", 60, 0, maxCount, "requests per minute for each client; 0 is no limit, for API keys too")

	MyPayVerseMFA = legacyOnlyIfBegunAt(2, DefaultSince(7, "0", "1", Since(2, boolean("MYPAYVERSE_REQUIRE_MFA", false, false,
		"administrators, and those who manage or approve for a customer, need a login with a second factor"))))
	MyPayVerseIndependent = legacyOnlyIfBegunAt(2, DefaultSince(7, "0", "1", Since(2, boolean("MYPAYVERSE_INDEPENDENT_APPROVAL", false, false,
		"prevents self-approval through a second account: two users cannot approve each other's requests if one of them alone gave the other their role"))))

	ChainConfirmations = pairList("COFFER_CHAIN_CONFIRMATIONS", "", "confirmations that a blockchain transaction needs to count as final, by chain id, such as 56:300; other blockchains keep their defaults", byChain)
	ChainPoll          = duration("COFFER_CHAIN_POLL", "3s", "how often a blockchain is polled")
	ChainStuckAfter    = duration("COFFER_CHAIN_STUCK_AFTER", "90s", "time after which a transaction that is not mined gets higher fees")
	ChainMaxGas        = integer("COFFER_CHAIN_MAX_GAS_GWEI", 100, 1, 1_000_000, "gas price in gwei above which payouts are delayed")
)

// accountKey declares the extended public key of a network. A private one is refused.
func accountKey(name, network string) Parsed[string] {
	return parsed(name, "", "", "extended public key from which "+network+" addresses are derived; if empty, development mode uses a public test key, and production issues no addresses",
		func(text string) (string, error) {
			if text == "" {
				return "", nil
			}
			return text, address.CheckKey(network, text)
		})
}

// checkDepth refuses an operator's key of the wrong depth. One from the environment is stored, since a
// refusal would keep the node from leading. It gives out no address, and raises an alarm.
func checkDepth(ctx *fsm.Context, s *Setting, c Change, all []Change) error {
	isKey := s == BitcoinKey.Setting || s == EthereumKey.Setting || s == TronKey.Setting
	if !isKey || ctx.Actor.Kind != fsm.Operator || !c.differs(ctx) || legacyTakesAnyDepth(ctx, all) {
		return nil
	}
	return address.CheckDepth(c.Text)
}

func byChain(pairs []Pair) error {
	err := cmp.Or(positive(pairs), distinct(pairs, func(p Pair) string { return p.Name }))
	for _, p := range pairs {
		id, _ := strconv.ParseUint(p.Name, 10, 64)
		err = cmp.Or(err, unless(strconv.FormatUint(id, 10) == p.Name, p.Name+" is no chain id"))
	}
	return err
}
