package simulate

import (
	"math/rand/v2"
	"slices"
	"time"

	"coffer/http/service/bank/banklink/double"
)

// A bank keeps its habits for a whole story.

const (
	usHabitName     = "us-bank"
	restsName       = "bank-rests"
	directDebitName = "another-company-debits"
)

// moreUSHabits are what the step us-bank adds to a bank in the US.
var moreUSHabits = map[string]func(*double.US){
	"prescribes-headers": func(us *double.US) {
		us.DestinationName, us.CompanyID, us.WantsBalance = "TEST BANK", "0000000000", false
	},
	"debits-each-file":            func(us *double.US) { us.Debits = double.EachFile },
	"debits-each-day":             func(us *double.US) { us.Debits = double.EachDay },
	"debits-each-payout":          func(us *double.US) { us.Debits = double.EachPayout },
	"debits-each-payout-by-id":    func(us *double.US) { us.Debits = double.EachPayoutByID },
	"debits-each-file-net":        func(us *double.US) { us.Debits, us.NetsReturns = double.EachFile, true },
	"debits-each-day-net":         func(us *double.US) { us.Debits, us.NetsReturns = double.EachDay, true },
	"debits-on-the-effective-day": func(us *double.US) { us.OnEffectiveDay = true },
	"debits-under-447":            func(us *double.US) { us.DebitCode = "447" },
	"debits-under-451":            func(us *double.US) { us.DebitCode = "451" },
	"debits-under-466":            func(us *double.US) { us.DebitCode = "466" },
	"names-the-company":           func(us *double.US) { us.NamesCompany = true },
	"returns-under-142":           func(us *double.US) { us.ReturnCode = "142" },
	"returns-under-168":           func(us *double.US) { us.ReturnCode = "168" },
	"returns-under-169":           func(us *double.US) { us.ReturnCode = "169" },
	"returns-under-257":           func(us *double.US) { us.ReturnCode = "257" },
	"returns-under-261":           func(us *double.US) { us.ReturnCode = "261" },
	"sends-rejects":               func(us *double.US) { us.SendsRejects = true },
}

// usChoices are the habits of which a bank has one each. A word that moreUSHabits lacks is what the bank does anyway.
var usChoices = [][]string{
	{"takes-any-headers", "prescribes-headers"},
	{"debits-each-batch", "debits-each-file", "debits-each-day", "debits-each-payout", "debits-each-payout-by-id", "debits-each-file-net", "debits-each-day-net"},
	{"debits-at-once", "debits-on-the-effective-day"},
	{"debits-under-its-usual-codes", "debits-under-447", "debits-under-451", "debits-under-466"},
	{"names-no-company", "names-the-company"},
	{"returns-under-168", "returns-under-257", "returns-under-142", "returns-under-169", "returns-under-261"},
	{"returns-what-it-rejects", "sends-rejects"},
}

// possibleHabits leaves out the code 466, which is that of a sum, at a bank that debits each payout.
func possibleHabits(habits []string) []string {
	debitsEach := slices.Contains(habits, "debits-each-payout") || slices.Contains(habits, "debits-each-payout-by-id")
	return those(habits, func(habit string) bool { return habit != "debits-under-466" || !debitsEach })
}

func usHabitSteps(api string, habits []string) (s story) {
	for _, habit := range habits {
		if moreUSHabits[habit] != nil {
			s = append(s, step{name: usHabitName, arguments: []string{api, habit}})
		}
	}
	return s
}

// drawUSHabits gives the bank of an API one habit of each choice.
func drawUSHabits(seed uint64, api string) story {
	random := rand.New(rand.NewPCG(seed, 3+uint64(slices.Index(usAPIs, api))))
	var habits []string
	for _, choice := range usChoices {
		habits = append(habits, choice[random.IntN(len(choice))])
	}
	return usHabitSteps(api, possibleHabits(habits))
}

// planUSHabit counts if it comes after the API's bank is put into the US, and before the API opens.
func (w *world) planUSHabit(s step) {
	api := s.arguments[0]
	us, isInUS := w.usBanks[api]
	if isInUS && w.tenantOf(api) == nil {
		moreUSHabits[s.arguments[1]](&us)
		w.usBanks[api] = us
	}
}

// debitDirectly lets another company collect its bill by ACH.
func (t *tenant) debitDirectly(s step) {
	if t.isInUS() {
		t.explain(t.bank.DirectDebit(1+s.number(0)), purpose{kind: bankCharge})
	}
}

// closedDay is a day that is over, and what the bank has held at its end.
type closedDay struct {
	day     time.Time
	balance int64
}

func (t *tenant) keepBankingDays(step) {
	t.rests = true
	if t.isDayOfRest() {
		t.passDays(1)
	}
}

func (w *world) isDayOfRest() bool {
	rests := func(side *bankSide) bool { return side.rests && !side.bank.IsOpenOn(w.today) }
	return slices.ContainsFunc(w.tenantsWithBanks(), func(t *tenant) bool { return slices.ContainsFunc(t.sides, rests) })
}

// passDaysBetween takes the bank from the day of its last statement to today. It states a day between if it books a debit then,
// or if it states each banking day.
func (t *tenant) passDaysBetween() {
	for day := t.bank.Today.AddDate(0, 0, 1); day.Before(t.today); day = day.AddDate(0, 0, 1) {
		t.bank.Today = day
		t.bank.DebitWhatIsDue()
		t.creditArrivingTransfers()
		switch {
		case len(t.bank.Bookings) > 0, t.rests && t.bank.IsOpenOn(day):
			t.writeStatement()
		case t.rests && !t.isRetired:
			t.closedDays = append(t.closedDays, closedDay{day: day, balance: t.bank.Balance})
		}
	}
	t.bank.Today = t.today
	t.creditArrivingTransfers()
}

// judgeClosedDays wants the bank's balance in the safeguarding report of the latest day of rest that a statement has followed.
// The books must have all of the bank's files.
func (t *tenant) judgeClosedDays() {
	closed, at, found := fromNewest(those(t.closedDays, func(c closedDay) bool { return c.day.Before(t.statedOn) }), 0)
	if !found || t.isArchiveAway {
		return
	}
	t.closedDays = t.closedDays[at+1:]
	if t.misstatedOn.After(closed.day.AddDate(0, 0, -7)) { // Two statements of one day may then prove nothing.
		return
	}
	item, report := t.safeguardingOn(closed.day)
	bank := item.Bank
	for _, listed := range those(item.BankAccounts, func(a safeguardedAccount) bool { return a.Name == t.accountName }) {
		bank = listed.Bank
	}
	if bank == nil || *bank != closed.balance {
		t.fail(booksAgree, "safeguarding lacks the balance of %d that the bank of %s had on a day of rest: %s", closed.balance, t.account(), report)
	}
}

// judgeSettled lets no line settle a payout that the bank has yet to debit.
func (t *tenant) judgeSettled() {
	due := those(t.allOrders, func(o *order) bool {
		return o.isSent && !o.isLost && o.returns == nil && o.unclaimedIn == "" && t.bank.IsDue(o.digits())
	})
	if len(due) == 0 {
		return
	}
	open := slices.Concat(t.ordersAt(requested), t.ordersAt(underWay))
	for _, o := range those(due, func(o *order) bool { return !slices.Contains(open, o) }) {
		t.fail(booksAgree, "%s has ended a payout that the bank has yet to debit: %+v", t.name, *o)
	}
}
