package simulate

import (
	"maps"
	"math/rand/v2"
	"slices"
)

// feature is a part of the product, or one of the six APIs. A run reports which of them have met on one object.
type feature string

const (
	deposits     feature = "deposit"
	transfers    feature = "transfer"
	holds        feature = "hold"
	loans        feature = "loan"
	escrow       feature = "escrow"
	cards        feature = "card"
	renewals     feature = "renewal"
	cardStops    feature = "card stop"
	refunds      feature = "refund"
	disputes     feature = "dispute"
	payouts      feature = "payout"
	payers       feature = "payer"
	refusedFiles feature = "refused file"
	cancels      feature = "cancel"
	returns      feature = "return"
	leaving      feature = "leaving"
	suspensions  feature = "suspension"
	bankHabits   feature = "bank habit"
	corrections  feature = "correction"
	bankLink     feature = "link"
	recalls      feature = "recall"
	chainTrouble feature = "chain trouble"
	staffWork    feature = "staff"
	mistakes     feature = "mistake"
	screening    feature = "screening"
	dualControl  feature = "dual control"
	closings     feature = "closing"
	archive      feature = "archive"
	erasure      feature = "erasure"
	keys         feature = "keys"
	crashes      feature = "crash"
	offsiteCopy  feature = "offsite"
	restores     feature = "restore"
	upgrades     feature = "upgrade"
	feed         feature = "feed"
)

// operation is a kind of step.
type operation struct {
	name    string
	feature feature
	// weight is how often it comes in an average year, beside the others. With 0 it comes only at the beginning or at the end.
	weight int
	// isEssential keeps it in every year, since little would happen without it. It also comes before an upgrade is
	// finalized, whereas any other operation finalizes first.
	isEssential bool
	// isDrawnApart keeps it out of the steps and the traits that a mix draws.
	isDrawnApart bool
	// apis are those at which it can happen, or none if it concerns the whole site. With several, its first argument names one.
	apis  []string
	takes []argument
	do    func(*world, step)
}

const (
	nightName     = "night"
	openName      = "open"
	beginWithName = "begin-with"
)

// onSite makes an operation that concerns the whole site.
func onSite(name string, f feature, weight int, do func(*world, step), takes ...argument) operation {
	return operation{name: name, feature: f, weight: weight, takes: takes, do: do}
}

// onTenant makes an operation that does nothing unless its API is open.
func onTenant(apis []string, name string, f feature, weight int, do func(*tenant, step), takes ...argument) operation {
	o := operation{name: name, feature: f, weight: weight, apis: apis, takes: takes}
	if len(apis) > 1 {
		o.takes = slices.Insert(takes, 0, oneOf(apis...))
	}
	o.do = func(w *world, s step) {
		api := apis[0]
		if len(apis) > 1 {
			api, s.arguments = s.arguments[0], s.arguments[1:]
		}
		if t := w.tenantOf(api); t != nil {
			do(t, s)
		}
	}
	return o
}

// apiOf returns the API at which a step of the operation happens, or nothing for the whole site.
func (o operation) apiOf(s step) string {
	switch len(o.apis) {
	case 0:
		return ""
	case 1:
		return o.apis[0]
	}
	return s.arguments[0]
}

// onAPI is onTenant for an operation that only one API has.
func onAPI[P product](api, name string, f feature, weight int, do func(P, step), takes ...argument) operation {
	return onTenant([]string{api}, name, f, weight, func(t *tenant, s step) { do(t.api.(P), s) }, takes...)
}

func essential(o operation) operation {
	o.isEssential = true
	return o
}

func apart(o operation) operation {
	o.isDrawnApart = true
	return o
}

var someDays = argument{draw: func(r *rand.Rand) int64 { return 1 + r.Int64N(5) }}

// operations are all that can happen. A new row changes the story of every seed, but no story in testdata.
var operations []operation

func init() {
	operations = slices.Concat(beginnings(), customerOperations(), cardOperations(), bankOperations(), staffOperations(), siteOperations(), feedOperations(), measuringOperations(), severalBanksOperations())
}

func beginnings() []operation {
	return []operation{
		essential(onSite(beginWithName, upgrades, 0, (*world).beginWith, oneOf("0.3", "0.2", "0.1", "0.4", "0.5", "0.6"))),
		apart(essential(onSite(inTheUSName, bankHabits, 0, (*world).planUSBank, slices.Concat([]argument{oneOf(usAPIs...)}, usHabits)...))),
		apart(essential(onSite(usHabitName, bankHabits, 0, (*world).planUSHabit, oneOf(usAPIs...), oneOf(slices.Sorted(maps.Keys(moreUSHabits))...)))),
		essential(onSite(openName, deposits, 0, (*world).open, oneOf(allAPIs...))),
		essential(onTenant(bankAPIs, "bank-writes-mt940", bankHabits, 0, (*tenant).useSwift)),
		essential(onTenant(bankAPIs, "bank-gives-notices", bankHabits, 0, (*tenant).useNotices)),
		essential(onTenant(bankAPIs, restsName, bankHabits, 0, (*tenant).keepBankingDays)),
		essential(onTenant(bankAPIs, "use-link", bankLink, 0, (*tenant).useLink, oneOf("trusting-the-channel", "holding-files"))),
		essential(onAPI(virtuOZ, "use-suspense", deposits, 0, (*virtuOZAPI).useSuspense)),
		essential(onSite("switch-dual-control-on", dualControl, 0, (*world).switchDualControlOn)),
		essential(onSite("ship-offsite", offsiteCopy, 0, (*world).shipOffsite)),
		essential(onSite(nightName, bankHabits, 0, (*world).night, someDays)),
		apart(onAPI(ledgerName, busyDayName, deposits, 0, (*shop).haveBusyDay, aPosition)),
		apart(essential(onTenant(allAPIs, windUpName, leaving, 0, (*tenant).planWindUp, aCustomer, oneOf(departures...), oneOf(obstacles...)))),
	}
}

func customerOperations() []operation {
	return []operation{
		essential(onTenant(bankAPIs, "deposit", deposits, 30, (*tenant).deposit, aCustomer, anAmount, oneOf("with-reference", "without-reference", "mistyped"))),
		onTenant([]string{ledgerName}, "deposit-quoting-a-transfer", deposits, 3, (*tenant).depositQuoting, aCustomer, anAmount),
		essential(onTenant([]string{ledgerName, aevion, qash, vaultsPay}, "transfer", transfers, 15, (*tenant).transfer, aCustomer, aCustomer, anAmount)),
		essential(onTenant(allAPIs, "order-payout", payouts, 36, (*tenant).orderPayout, aCustomer, anAmount, oneOf(payeeNames...))),
		onTenant([]string{ledgerName}, "order-payout-on-behalf", payers, 8, (*tenant).orderPayoutOnBehalf, aCustomer, anAmount, oneOf(payeeNames...), oneOf("person", "business")),
		onTenant(allAPIs, "cancel-payout", cancels, 8, (*tenant).cancelPayout, aPosition),
		onTenant([]string{aevion, vaultsPay, virtuOZ}, "leave", leaving, 1, (*tenant).leave, oneOf("dev", "cara")),

		onAPI(ledgerName, "post-a-batch", transfers, 2, (*shop).postBatch, aCustomer, aCustomer),
		onAPI(ledgerName, "hold", holds, 5, (*shop).placeHold, aCustomer, anAmount),
		onAPI(ledgerName, "end-hold", holds, 5, (*shop).endHold, aPosition, oneOf("capture", "release")),
		onAPI(ledgerName, "buy", refunds, 6, (*shop).buy, aCustomer, aCustomer, anAmount),
		onAPI(ledgerName, "refund-purchase", refunds, 12, (*shop).refund, aPosition, oneOf("part", "part", "rest")),
		onTenant([]string{ledgerName}, "order-payout-with-fee", payouts, 12, (*tenant).orderPayoutWithFee, aCustomer, anAmount, oneOf(payeeNames...)),
		onAPI(ledgerName, "borrow", loans, 4, (*shop).borrow, aCustomer, anAmount),

		essential(onAPI(virtuOZ, "fund-escrow", escrow, 6, (*virtuOZAPI).fundEscrow, aCustomer, aCustomer, anAmount)),
		essential(onAPI(virtuOZ, "end-escrow", escrow, 6, (*virtuOZAPI).endEscrow, aPosition, oneOf("release", "dispute"))),

		essential(onAPI(myPayVerse, "pay-tokens-in", deposits, 4, (*myPayVerseAPI).payTokensIn, aCustomer, anAmount, oneOf("for-good", "in-a-replaced-block"))),
		essential(onAPI(myPayVerse, "mine", payouts, 4, (*myPayVerseAPI).mine)),
		onAPI(myPayVerse, "sweep", transfers, 1, (*myPayVerseAPI).sweep),
		onAPI(myPayVerse, "rpc-node", chainTrouble, 2, (*myPayVerseAPI).moveRPCNode, oneOf("back", "away")),
	}
}

func cardOperations() []operation {
	return []operation{
		onAPI(aevion, "charge-mask", cards, 5, (*aevionAPI).chargeMask, oneOf(customerNames[1:]...), anAmount),
		onAPI(aevion, "revoke-mask", cards, 1, (*aevionAPI).revokeMask, oneOf(customerNames[1:]...)),
		essential(onAPI(vaultsPay, "authorize", cards, 14, (*vaultsPayAPI).authorize, aCustomer, anAmount)),
		essential(onAPI(vaultsPay, "end-authorization", cards, 8, (*vaultsPayAPI).endAuthorization, aPosition, oneOf("clear", "reverse"))),
		onAPI(vaultsPay, "card", renewals, 10, (*vaultsPayAPI).changeCard, aCustomer, oneOf(cardActions...), oneOf("newest", "oldest")),
		onAPI(vaultsPay, "refund", refunds, 2, (*vaultsPayAPI).refund, aPosition),
		onAPI(vaultsPay, "dispute", disputes, 2, (*vaultsPayAPI).dispute, aPosition),
		onAPI(vaultsPay, "end-dispute", disputes, 2, (*vaultsPayAPI).endDispute, aPosition, oneOf("won", "lost")),
	}
}

func bankOperations() []operation {
	return []operation{
		essential(onTenant(bankAPIs, "send-batch", payouts, 16, (*tenant).sendBatch, oneOf(handlingNames...), oneOf("once", "twice"))),
		essential(onTenant(bankAPIs, "import", deposits, 20, (*tenant).importFiles, oneOf("in-order", "reversed", "newest-only"))),
		onTenant(bankAPIs, "bank-refuses-batch", refusedFiles, 4, (*tenant).sendRefusedBatch, oneOf(forItsHeader, entryByEntry), oneOf("noticed-at-once", "noticed-later")),
		onTenant(bankAPIs, "import-again", bankHabits, 4, (*tenant).importAgain, aPosition),
		onTenant(bankAPIs, "bank-returns-payout", bankHabits, 5, (*tenant).returnPayout, aPosition),
		onTenant(bankAPIs, "bank-returns-overnight", bankHabits, 2, (*tenant).returnPayoutOvernight, aPosition),
		onTenant(bankAPIs, "spend-recalled-money", recalls, 1, (*tenant).spendRecalledMoney, anAmount, oneOf("whole", "half"), oneOf("by-reference", "by-end-to-end-id")),
		onTenant(bankAPIs, "bank-charges", bankHabits, 3, (*tenant).charge, oneOf("the-account", "a-payout")),
		onTenant(usAPIs, directDebitName, bankHabits, 2, (*tenant).debitDirectly, anAmount),
		onTenant(bankAPIs, "bank-misstates", corrections, 2, (*tenant).misstate, oneOf(misstatements...), aCustomer, anAmount),
		onTenant(bankAPIs, "bank-recalls", recalls, 4, (*tenant).recall, aPosition, oneOf("by-reference", "silently")),
	}
}

// returner is a product whose clerks can return a credit to its payer.
type returner interface {
	returnCredit(step)
	isReturnOpen(*order) bool
}

func staffOperations() []operation {
	returnCredit := func(t *tenant, s step) { t.api.(returner).returnCredit(s) }
	return []operation{
		essential(onTenant(allAPIs, "work-queue", staffWork, 14, func(t *tenant, _ step) { t.workQueue() })),
		onTenant([]string{aevion, qash, vaultsPay}, "return-credit", returns, 3, returnCredit, aPosition),
		onTenant(bankAPIs, "approve-late", staffWork, 2, (*tenant).approveLate, aPosition),
		onAPI(ledgerName, "race-the-treasurers", mistakes, 2, (*shop).raceTheTreasurers, anAmount, oneOf("twin", "other")),
		onAPI(ledgerName, "credit-wrong-customer", mistakes, 2, (*shop).creditWrongCustomer, aPosition, aCustomer),
		onTenant(bankAPIs, "report-outcome", staffWork, 5, (*tenant).reportOutcome, aPosition),
		onTenant(bankAPIs, "book-carelessly", mistakes, 6, (*tenant).bookCarelessly),
		onTenant(allAPIs, "try-alone", dualControl, 3, (*tenant).tryAlone, aCustomer),
		onTenant(bankAPIs, "customer", suspensions, 4, (*tenant).suspendCustomer, aCustomer, oneOf("resume", "suspend")),

		onSite("list", screening, 3, (*world).list, oneOf(slices.Concat(customerNames, payeeNames)...)),
		onSite("delist", screening, 3, (*world).delist, aPosition),
		onSite("decide", screening, 8, (*world).decide, aPosition, oneOf("clear", "block", "release", "reject")),
	}
}

func siteOperations() []operation {
	return []operation{
		onSite("close-month", closings, 3, (*world).closeMonth),
		onSite("archive", archive, 2, func(w *world, _ step) { w.archive() }),
		onSite("archive-disk", archive, 2, (*world).moveArchiveDisk, oneOf("back", "away")),
		onTenant([]string{ledgerName, aevion}, "erase", erasure, 2, (*tenant).erase, aPosition, oneOf("newest", "oldest")),

		onSite("rotate", keys, 1, (*world).rotate, oneOf("data-key", "salt")),
		onSite("crash", crashes, 2, (*world).crash),
		onSite("offsite-store", offsiteCopy, 2, (*world).moveStore, oneOf("back", "away")),
		onSite("back-up", restores, 3, (*world).backUp),
		onSite("restore", restores, 2, (*world).restore, oneOf("from-file", "from-store"), oneOf(ordersFirst, statementsFirst)),
	}
}

func feedOperations() []operation {
	return []operation{
		onAPI(ledgerName, "hold-until-expiry", holds, 2, (*shop).holdUntilExpiry, anAmount, someDays, oneOf("partly-captured", "adjusted", "untouched")),
		onAPI(ledgerName, "break-receiver", feed, 2, func(s *shop, next step) { s.receiver.setState(next.arguments[0]) }, oneOf(receiverStates...)),
		onAPI(ledgerName, "mend-receiver", feed, 3, func(s *shop, _ step) { s.receiver.setState(receiverUp) }),
		onAPI(ledgerName, "consume", feed, 8, func(s *shop, next step) { s.judgeConsumer(next.arguments[0]) }, oneOf(consumerNames...)),
	}
}

func operationOf(name string) (operation, bool) {
	at := slices.IndexFunc(operations, func(o operation) bool { return o.name == name })
	if at < 0 {
		return operation{}, false
	}
	return operations[at], true
}
