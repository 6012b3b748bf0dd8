package simulate

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
)

const (
	atName           = "at"
	restoreBanksName = "restore-banks"
)

// severalBanksOperations come only in the years of banksStoryOf, which alone uses their weights.
func severalBanksOperations() []operation {
	aBankAccount := oneOf(bankAccountNames...)
	aTransfer := []argument{
		aBankAccount, aBankAccount, oneOf(postedFirst, "not-posted"), oneOf(namesTheAccounts, namesTheAccounts, saysBoth, quotesTheReference, saysNothing),
		{draw: func(r *rand.Rand) int64 { return r.Int64N(4) }},
	}
	all := []operation{
		onTenant([]string{ledgerName}, atName, bankHabits, 0, (*tenant).turnTo, aBankAccount),
		onAPI(ledgerName, "add-bank", bankHabits, 0, (*shop).addBank, oneOf(secondAccount, thirdAccount), oneOf(forCustomers, forOwnMoney)),
		onAPI(ledgerName, "pay-in-capital", deposits, 0, (*shop).payInCapital),
		onAPI(ledgerName, "keep-for-own-money", bankHabits, 0, (*shop).keepForOwnMoney),
		onAPI(ledgerName, "make-default", payouts, 0, (*shop).makeDefault),
		onTenant([]string{ledgerName}, "retire", payouts, 0, (*tenant).retire),
		onAPI(ledgerName, "move-all-money", transfers, 0, (*shop).moveAllMoney, aTransfer...),
		onAPI(ledgerName, "move-money", transfers, 5, (*shop).moveMoney, append(aTransfer, anAmount)...),
		onAPI(ledgerName, "order-payout-from-here", payouts, 5, (*shop).orderPayoutFromHere, aCustomer, anAmount, oneOf(payeeNames...)),
		onAPI(ledgerName, "deposit-to-virtual-account", deposits, 4, (*shop).depositToVirtualAccount,
			aCustomer, anAmount, oneOf(numberAlone, numberAlone, numberAndReference, wrongReference, wrongNumber)),
		onAPI(ledgerName, "measure-cover", mistakes, 3, (*shop).measureCover),
		onAPI(ledgerName, restoreBanksName, restores, 0, (*shop).restoreBanks, oneOf("from-file", "from-store"), oneOf(orderTimes...), oneOf(reorderHabits...)),
	}
	for i := range all {
		all[i] = apart(all[i])
	}
	return all
}

// banksYear writes the story of a firm that has two banks, and replaces one of them.
type banksYear struct {
	*mix
	steps    story
	days     int64    // that have passed
	accounts []string // that are open
	old      string   // the bank account that is replaced
	own      string   // the one that holds the firm's own money, or empty
}

// banksStoryOf returns a year that has only the ledger, in Europe, and always has restores.
func banksStoryOf(seed uint64, days int64) story {
	m := &mix{random: rand.New(rand.NewPCG(seed, 7)), words: map[string][]string{}, apis: []string{ledgerName}}
	m.drawHabits(seed, false)
	m.inUS = nil
	for i, o := range operations {
		switch {
		case o.name == "archive-disk": // The judge of transfers reads the whole history.
			m.weights[i] = 0
		case o.feature == restores && !o.isDrawnApart:
			m.weights[i] = 2 * o.weight
		}
	}
	y := &banksYear{mix: m, steps: m.beginning(), accounts: []string{mainAccount}}
	if y.random.IntN(3) > 0 { // An offsite store doubles the cost of a year.
		y.steps = those(y.steps, func(next step) bool { return next.name != "ship-offsite" })
	}
	y.old = y.pick(mainAccount, secondAccount)
	y.own = y.pick("", "", mainAccount, secondAccount)
	y.begin()
	y.passUntil(days / 2)
	y.changeBank()
	y.passUntil(days)
	return y.steps
}

func (y *banksYear) pick(words ...string) string { return words[y.random.IntN(len(words))] }

// add appends a step. It draws the arguments that are not given.
func (y *banksYear) add(name string, given ...string) {
	o, _ := operationOf(name)
	next := step{name: name, arguments: given}
	for _, a := range o.takes[len(given):] {
		if a.words != nil {
			next.arguments = append(next.arguments, y.pick(a.words...))
		} else {
			next.arguments = append(next.arguments, strconv.FormatInt(a.draw(y.random), 10))
		}
	}
	if name == nightName {
		y.days += next.number(0)
	}
	y.steps = append(y.steps, next)
}

// addBank gives the new bank half of the traits that a bank can have.
func (y *banksYear) addBank(name string, isOwn bool) {
	y.accounts = append(y.accounts, name)
	y.add("add-bank", name, map[bool]string{false: forCustomers, true: forOwnMoney}[isOwn])
	for _, trait := range []string{"bank-writes-mt940", "bank-gives-notices", restsName, "use-link"} {
		if y.random.IntN(2) == 0 {
			y.add(trait, ledgerName)
		}
	}
}

// begin makes the account that will be replaced the default.
func (y *banksYear) begin() {
	y.addBank(secondAccount, y.own == secondAccount)
	y.add("pay-in-capital")
	if y.old == secondAccount {
		y.add("make-default")
	}
	if y.own == mainAccount {
		y.add(atName, mainAccount)
		y.add("keep-for-own-money")
	}
}

func (y *banksYear) passUntil(day int64) {
	for y.days < day {
		y.addSome(2+y.random.IntN(11), true)
		y.add(nightName)
	}
}

// addSome adds steps of the usual years and of several banks, and turns to another bank before a third of them.
func (y *banksYear) addSome(count int, withRestores bool) {
	for range count {
		if y.random.IntN(3) == 0 {
			y.add(atName, y.pick(y.accounts...))
		}
		next := y.next()
		o, _ := operationOf(next.name)
		switch {
		case y.random.IntN(6) == 0:
			y.addOfSeveralBanks()
		case o.feature == restores && !withRestores:
		case next.name == "restore":
			y.add(restoreBanksName)
		default:
			y.steps = append(y.steps, next)
		}
	}
}

func (y *banksYear) addOfSeveralBanks() {
	var names []string
	for _, o := range severalBanksOperations() {
		names = append(names, slices.Repeat([]string{o.name}, o.weight)...)
	}
	name := y.pick(names...)
	if !strings.HasPrefix(name, "move-") {
		y.add(name)
		return
	}
	from := y.pick(y.accounts...)
	y.add(name, from, y.pick(those(y.accounts, func(to string) bool { return to != from })...))
}

// changeBank takes the operators through the change. A backup comes before one of its stages, and a restore after the same stage
// or a later one. That may happen again with the stages that remain.
func (y *banksYear) changeBank() {
	stages := []func(){y.openNewAccount, y.changeDefault, y.moveMoneyOver, y.retireOldAccount}
	restoreAfter := -1
	firstBackup := y.random.IntN(len(stages))
	for i, stage := range stages {
		if i >= firstBackup && i > restoreAfter {
			y.add("back-up")
			restoreAfter = i + y.random.IntN(len(stages)-i)
		}
		stage()
		y.addSome(y.random.IntN(5), false)
		if i == restoreAfter {
			y.add(restoreBanksName)
		}
	}
	y.add(atName, y.old)
	y.add("order-payout-from-here")
	y.add("deposit", ledgerName)
	y.add("bank-returns-payout", ledgerName)
}

// payFrom orders a small payout that names no bank account, and sends the file of the default.
func (y *banksYear) payFrom(bankAccount string) {
	y.add(atName, bankAccount)
	y.add("order-payout", ledgerName, y.pick(customerNames...), strconv.Itoa(100+y.random.IntN(900)))
	y.add("send-batch", ledgerName)
}

func (y *banksYear) openNewAccount() {
	y.payFrom(y.old)
	y.addBank(thirdAccount, y.own == y.old)
	y.add(atName, y.old)
	y.add("retire") // It is still the default.
	y.add(nightName)
}

func (y *banksYear) changeDefault() {
	y.payFrom(y.old)
	y.add("order-payout", ledgerName)
	y.add(atName, thirdAccount)
	y.add("make-default")
	y.payFrom(thirdAccount)
}

// moveMoneyOver imports the two statements in either order, and days apart.
func (y *banksYear) moveMoneyOver() {
	y.add("move-all-money", y.old, thirdAccount)
	y.add("measure-cover")
	y.add(nightName, "3")
	both := []string{y.old, thirdAccount}
	if y.random.IntN(2) == 0 {
		slices.Reverse(both)
	}
	for _, bankAccount := range both {
		y.add(nightName, y.pick("1", "2"))
		y.add(atName, bankAccount)
		y.add("import", ledgerName, "in-order")
		y.add("measure-cover")
	}
	y.payFrom(thirdAccount)
}

// retireOldAccount tries too early, and then ends the payouts of the old account. Some take longer, and so does the retirement then.
func (y *banksYear) retireOldAccount() {
	for _, customer := range customerNames {
		y.add("customer", ledgerName, customer, "resume")
	}
	y.add(atName, y.old)
	y.add("order-payout-from-here")
	y.add("retire")
	for range 2 {
		y.add("work-queue", ledgerName)
		y.add("send-batch", ledgerName, "paid-singly", "once")
		y.add(nightName, "3")
		y.add("import", ledgerName, "in-order")
	}
	y.add("work-queue", ledgerName)
	y.payFrom(thirdAccount)
}
