package simulate

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"

	"coffer/http/admin"
	"coffer/http/service/bank/banklink/double"
	"coffer/node/command/operator"
)

// A tenant may have its account at a bank in the US, which takes NACHA files and writes BAI2.

const (
	inTheUSName = "bank-is-in-the-us"
	usRouting   = "123456780"
)

var (
	usAPIs     = []string{ledgerName, virtuOZ}
	usAccounts = map[string]string{ledgerName: "4400123456", virtuOZ: "4400654321"}
	usHabits   = []argument{
		oneOf("unbalanced", "balanced"), oneOf("credits-each-return", "sums-returns"), oneOf("keeps-all", "replaces-traces", "blanks-ids"),
	}

	// usPayees are the fields of an order, by the names that the ledger API has for them. No bank has these routing numbers.
	usPayees = map[string]object{
		"landlord": {"bankCode": "987654320", "accountType": "checking", "holderType": "business"},
		"garage":   {"bankCode": "555555550", "accountType": "savings", "holderType": "person"},
		"school":   {"bankCode": "987654320", "accountType": "checking", "holderType": "person"},
	}
)

// usSteps returns the steps that put some of a year's APIs into the US, or all that can be. They have a
// random source of their own, so a seed has the same story at either bank.
func usSteps(seed uint64, apis []string, isForced bool) (s story) {
	random := rand.New(rand.NewPCG(seed, 1))
	for _, api := range usAPIs {
		next := step{name: inTheUSName, arguments: []string{api}}
		for _, habit := range usHabits {
			next.arguments = append(next.arguments, habit.words[random.IntN(len(habit.words))])
		}
		if isDrawn := random.IntN(3) == 0; slices.Contains(apis, api) && (isDrawn || isForced) {
			s = append(s, next)
			s = append(s, drawUSHabits(seed, api)...)
		}
	}
	return s
}

// planUSBank counts if it comes before the API opens. A bank of clerks keeps the ids in its returns.
func (w *world) planUSBank(s step) {
	api := s.arguments[0]
	if w.tenantOf(api) != nil {
		return
	}
	w.usBanks[api] = double.US{
		Routing: usRouting, CompanyID: "1" + usAccounts[api][1:], WantsBalance: s.arguments[1] == "balanced",
		SumsReturns: s.arguments[2] == "sums-returns", TrimsLines: s.arguments[1] == "balanced",
		ReplacesTraces: s.arguments[3] == "replaces-traces", BlanksIDs: s.arguments[3] == "blanks-ids" && api == ledgerName,
	}
}

func (t *tenant) isInUS() bool { return t.usBanks[t.name].Routing != "" }

// currency is for the APIs that can be in the US.
func (t *tenant) currency() string {
	if t.isInUS() {
		return "USD"
	}
	return "EUR"
}

// format is that of the tenant's files for the bank.
func (t *tenant) format() string {
	if t.isInUS() {
		return "nacha"
	}
	return "pain.001"
}

// enrolForACH comes once the tenant has its bank account.
func (t *tenant) enrolForACH() {
	double.NewUS(t.bank, t.usBanks[t.name]).BAI2 = true
	t.corrections = map[string]int{}
	t.returnIDs = map[string]string{}
	t.setACHProfile("")
}

// setACHProfile enters what the bank prescribes, and a name of the origin unless that is empty.
func (t *tenant) setACHProfile(originName string) {
	us := t.usBanks[t.name]
	profile := admin.ACHProfile{Routing: us.Routing, CompanyID: us.CompanyID, Balanced: us.WantsBalance, DestinationName: us.DestinationName, OriginName: originName}
	if us.DestinationName != "" {
		profile.Discretionary = fmt.Sprintf("%020s", t.bank.IBAN)
	}
	t.must(t.together(func(o *operator.Operator) error {
		_, err := o.SetACHProfile(t.ctx, t.name, profile, true)
		return err
	}))
}

// usAccountOf is the account of a payee after so many corrections.
func usAccountOf(payee string, corrections int) string {
	return fmt.Sprintf("%d7700%03d", 1+slices.Index(payeeNames, payee), corrections)
}

// orderByACH orders a payout to the payee's account, and follows each correction for which that is refused. A payout that the
// bank has had keeps its account. Post returns the code of a refusal, or nothing.
func (t *tenant) orderByACH(o *order, post func(account, speed string) (refusal string)) bool {
	o.isACH = true
	speed := []string{"same_day", "standard", "standard"}[o.amount%3]
	for {
		if !o.isSent {
			o.corrections = t.corrections[o.payee]
		}
		refusal := post(usAccountOf(o.payee, o.corrections), speed)
		if refusal != "payee_corrected" || o.isSent {
			return refusal == ""
		}
		t.corrections[o.payee]++
	}
}

// refusalOf posts an order, and returns the words with which it is refused. Any others end the story.
func (c caller) refusalOf(path string, in object, out any, foreseen ...string) string {
	a := c.call(http.MethodPost, path, in, out)
	if a.isGood() {
		return ""
	}
	for _, words := range slices.Concat([]string{"payee_corrected"}, foreseen) {
		if strings.Contains(string(a.body), words) {
			return words
		}
	}
	if !c.w.isArchiveAway || !strings.Contains(string(a.body), "archive_unavailable") {
		c.w.fail(manualWorks, "%s", a)
	}
	return "archive_unavailable"
}

// neverCorrected is the account to which clerks pay in the wind-up.
const neverCorrected = 999

// lastPayeeFields fills in the clerks' form for a payout of unclaimed money.
func (t *tenant) lastPayeeFields(o *order) []string {
	if !t.isInUS() {
		return []string{"account", payeeAccounts[lastPayee], "bic", "BYLADEM1001", "address.town", "Berlin", "address.country", "DE"}
	}
	o.isACH = true
	o.corrections = neverCorrected
	payee := usPayees[lastPayee]
	return []string{"account", usAccountOf(lastPayee, neverCorrected), "bankCode", fmt.Sprint(payee["bankCode"]), "savings", fmt.Sprint(payee["accountType"] == "savings")}
}

// payerBank is the payee at whose bank all payers have their account.
const payerBank = "garage"

// payerFields fills in the clerks' form for the return of a credit.
func (t *tenant) payerFields() []string {
	if !t.isInUS() {
		return []string{"account", payeeAccounts[payerBank], "bic", "BYLADEM1001", "address.town", "Berlin", "address.country", "DE"}
	}
	return []string{"account", usAccountOf(payerBank, neverCorrected), "bankCode", fmt.Sprint(usPayees[payerBank]["bankCode"]), "savings", "true"}
}

// ordersInNACHA has the bank read a file, and compares each entry with its order.
func (t *tenant) ordersInNACHA(file []byte) (orders []*order) {
	read, err := t.bank.ReadOrder(file)
	t.must(err)
	for _, e := range slices.Concat(read.Batches...) {
		o := t.orderOf(strings.ToLower(e.ID))
		if o == nil && t.ending != nil {
			o = t.orderOfUnclaimed(strings.ToLower(e.ID), strings.ToLower(e.Addendum))
		}
		if o == nil {
			o = t.orderOfReturn(strings.ToLower(e.ID), e.Addendum)
			o.isACH = true
			o.id = t.returnIDs[o.digits()]
			o.corrections = neverCorrected
		}
		account := o.payee
		if o.returns != nil {
			account = payerBank
		}
		payee := usPayees[account]
		got := fmt.Sprintln(e.Amount, e.Routing, e.Account, e.Name, e.Code == 32, e.Class == "CCD")
		want := fmt.Sprintln(o.amount, payee["bankCode"], usAccountOf(account, o.corrections), strings.ToUpper(fullNames[o.payee]),
			payee["accountType"] == "savings", payee["holderType"] == "business")
		if got != want {
			t.fail(paidOnce, "a file has %s as %q, and it was ordered as %q", o.reference, got, want)
		}
		t.judgePayerInNACHA(o, e)
		orders = append(orders, o)
	}
	return orders
}

// answerByACH does to the first payout of a file what a bank in Europe would say in a status report.
func (t *tenant) answerByACH(o *order, h handling) {
	switch {
	case o.isDropped: // It is in a file of rejects.
	case h.RejectsFirst:
		o.isReturned = true
		t.bank.BringBack(o.digits())
	case h.QuestionsName && o.returns == nil:
		t.bank.Correct(o.digits(), double.Correction{Account: usAccountOf(o.payee, o.corrections+1)})
		t.meetings.note(o.reference, corrections)
	}
}

// isACHCredit reports whether a movement is the credit of one or more ACH returns.
func isACHCredit(m double.Movement) bool { return m.Amount > 0 && len(m.Shares) > 0 }

// returnsBookedBefore lists the returns in an ACH line that a file of returns or of outcomes has given back already.
func (t *tenant) returnsBookedBefore(l line) []*order {
	returned := those(t.movementOf(l).Shares, func(share double.Movement) bool { return share.Amount > 0 })
	if len(returned) == 0 {
		return nil
	}
	return those(t.ordersAt(givenBack), func(o *order) bool {
		return slices.ContainsFunc(returned, func(share double.Movement) bool { return t.orderOf(share.EndToEnd) == o })
	})
}

// clearACHCredit deals with a credit, or with the rest of one, that no import has attached.
func (t *tenant) clearACHCredit(l line, m double.Movement) {
	if escrow, hasClerks := t.api.(*virtuOZAPI); hasClerks {
		escrow.clearReturns(l, m.Shares)
		return
	}
	orders := t.ordersOf(m.Shares)
	for _, some := range append(subsetsWithSum(orders, l.Amount), t.returnsLike(l, orders)...) {
		t.bankAPI().bookPayouts(l, some)
		if !slices.ContainsFunc(t.bankAPI().waitingLines(), func(now line) bool { return now.ID == l.ID }) {
			return
		}
	}
}

func (t *tenant) ordersOf(shares []double.Movement) (orders []*order) {
	for _, share := range shares {
		orders = append(orders, t.orderOf(share.EndToEnd))
	}
	return orders
}

// returnsLike lists the other returns that a line may credit. Once its own payout has come back, another credit of the
// same amount may have been attached to that payout, and nobody can tell the two credits apart.
func (t *tenant) returnsLike(l line, own []*order) (found [][]*order) {
	isLike := func(o *order) bool { return o.amount == l.Amount && o.isReturned }
	if !slices.ContainsFunc(own, func(o *order) bool { return isLike(o) && o.isGivenBack }) {
		return nil
	}
	for _, o := range slices.Backward(those(t.allOrders, isLike)) {
		found = append(found, []*order{o})
	}
	return found
}

// isReturnUnclear reports whether a deposit of the same amount has kept a file of returns from giving a payout back.
func (t *tenant) isReturnUnclear(o *order) bool {
	return slices.ContainsFunc(t.alarms(), func(a admin.Alarm) bool {
		return a.Kind == "ach_return_unclear" && t.orderOf(payoutID.FindString(a.Node)) == o
	})
}

// confirmUnclearReturns refunds the returns in a net debit that their file has left unbooked, and imports that file again. It
// reports whether the debit is still unmatched.
func (t *tenant) confirmUnclearReturns(l line, debit double.Movement) bool {
	for _, share := range those(debit.Shares, func(share double.Movement) bool { return share.Amount > 0 }) {
		o := t.orderOf(share.EndToEnd)
		if t.isReturnUnclear(o) && !o.isReported {
			t.reportOutcomeOf(o)
		}
		if o.isReported {
			t.importFilesAbout(o)
		}
	}
	return slices.ContainsFunc(t.bankAPI().waitingLines(), func(now line) bool { return now.ID == l.ID })
}

func subsetsWithSum(orders []*order, sum int64) (found [][]*order) {
	for chosen := range 1 << len(orders) {
		var some []*order
		rest := sum
		for i, o := range orders {
			if chosen&(1<<i) != 0 {
				some = append(some, o)
				rest -= o.amount
			}
		}
		if rest == 0 {
			found = append(found, some)
		}
	}
	slices.SortStableFunc(found, func(a, b []*order) int { return cmp.Compare(len(b), len(a)) })
	return found
}
