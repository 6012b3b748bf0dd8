package simulate

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"coffer/http/admin"
	"coffer/http/service/bank/banklink/double"
	"coffer/node/command/operator"
)

// The ledger may have up to three bank accounts, each at a bank of its own. One of them is at hand, and the steps that
// concern a bank happen there.

const (
	mainAccount   = "main"
	secondAccount = "second"
	thirdAccount  = "third"

	forCustomers = "for-customers"
	forOwnMoney  = "for-own-money"
)

var (
	bankAccountNames = []string{mainAccount, secondAccount, thirdAccount}

	// europeanAccounts has the IBAN and the BIC of each bank account of the ledger.
	europeanAccounts = map[string][2]string{
		mainAccount:   {"DE44500105175407324931", "INGDDEFFXXX"},
		secondAccount: {"DE89370400440532013000", "COBADEFFXXX"},
		thirdAccount:  {"DE75512108001245126199", "SOGEDEFFXXX"},
	}
)

// firm is what the ledger's people have decided and done about its banks. A restore takes none of it back.
type firm struct {
	chosenDefault string
	ownTransfers  []*ownTransfer
	reordersWith  string // one of reorderHabits, or empty for the first
	isPaused      bool   // between a restore and its resumption
}

// accountPlan is what they have decided about one bank account.
type accountPlan struct {
	holdsOwnMoney bool
	markedOwnOn   time.Time // the day from which the node knows that, or zero if it has from the start
	isToBeRetired bool
	isRetired     bool     // The node has retired it once, and the bank has been told.
	owesStatement bool     // Staff have asked the bank of the retired account for one more.
	numbered      []string // the customers who have a virtual account number there
}

func (t *tenant) hasSeveralBanks() bool { return len(t.sides) > 1 }

// sideOf returns nil for a bank account that has not been opened.
func (t *tenant) sideOf(bankAccount string) *bankSide {
	at := slices.IndexFunc(t.sides, func(side *bankSide) bool { return side.accountName == bankAccount })
	if at < 0 {
		return nil
	}
	return t.sides[at]
}

// turnTo makes a bank account the one at hand.
func (t *tenant) turnTo(s step) { t.bankSide = cmp.Or(t.sideOf(s.arguments[0]), t.bankSide) }

// atBank has another bank account at hand while it does something.
func (t *tenant) atBank(side *bankSide, do func()) {
	before := t.bankSide
	t.bankSide = side
	do()
	t.bankSide = before
}

func (t *tenant) atEachBank(do func()) {
	for _, side := range t.sides {
		t.atBank(side, do)
	}
}

// tenantAt returns the name by which operators' commands and alarms know a bank account.
func (t *tenant) tenantAt(bankAccount string) string {
	if cmp.Or(bankAccount, mainAccount) == mainAccount {
		return t.name
	}
	return t.name + "@" + bankAccount
}

// account is tenantAt for the bank account at hand.
func (t *tenant) account() string { return t.tenantAt(t.accountName) }

// csvFile names the bank account at hand, because a CSV does not say which one it is for.
func (t *tenant) csvFile(path string) operator.BankFile {
	return operator.BankFile{Tenant: t.account(), Path: path, OnlyMain: t.hasSeveralBanks() && t.accountName == mainAccount}
}

// asset returns the account of the ledger that mirrors the bank account.
func (b *bankSide) asset() string {
	if b.accountName == mainAccount {
		return "bank"
	}
	return "bank-" + b.accountName
}

var bankAccountInAlarm = regexp.MustCompile(`@[a-z]+`)

// isAboutThisBank reports whether an alarm concerns the bank account at hand.
func (t *tenant) isAboutThisBank(a admin.Alarm) bool {
	named := cmp.Or(bankAccountInAlarm.FindString(a.Node), "@"+mainAccount)
	return strings.Contains(a.Node, t.name) && named == "@"+t.accountName
}

// ordersHere returns the orders that leave from the bank account at hand.
func (t *tenant) ordersHere() []*order {
	return those(t.allOrders, func(o *order) bool { return cmp.Or(o.leavesFrom, mainAccount) == t.accountName })
}

// addBank opens and binds a further bank account, which is then at hand. The banks of the ledger must be in Europe.
func (s *shop) addBank(next step) {
	name := next.arguments[0]
	if s.sideOf(name) != nil || s.isInUS() {
		return
	}
	s.bankSide = &bankSide{accountName: name}
	s.sides = append(s.sides, s.bankSide)
	s.openBank(europeanAccounts[name][0], s.currency())
	s.holdsOwnMoney = next.arguments[1] == forOwnMoney
	s.bindFurtherAccount()
}

func (s *shop) bindFurtherAccount() {
	s.program.post("/accounts", object{"name": s.asset(), "type": "asset", "currency": s.currency()}, nil)
	s.bindHere()
}

// bindHere gives the node all terms of the bank account at hand.
func (s *shop) bindHere() {
	details := europeanAccounts[s.accountName]
	s.bind(admin.Bind{
		Bank: "Example Ltd;" + details[0] + ";" + details[1], Accounts: []string{s.asset()},
		DailyLimits: []string{fmt.Sprint(s.currency(), ":", dailyLimit)}, Own: new(s.holdsOwnMoney),
	})
	if wasOwn, wasBound := s.own[s.accountName]; wasBound && !wasOwn && s.holdsOwnMoney {
		s.markedOwnOn = s.today
	}
	s.own[s.accountName] = s.holdsOwnMoney
}

func (s *shop) bind(terms admin.Bind) {
	terms.Tenant = s.name
	terms.BankAccount = s.accountName
	s.must(s.together(func(o *operator.Operator) error {
		_, err := o.Bind(s.ctx, terms)
		return err
	}))
}

// payInCapital returns when the books have the money.
func (s *shop) payInCapital(step) {
	s.explain(s.bank.Book(double.Movement{Amount: openingCapital, Text: "Capital"}), purpose{kind: ownMoney})
	s.passDays(1)
	s.importAll()
	s.clearLines()
}

// keepForOwnMoney says that the bank account at hand covers no customer from now on.
func (s *shop) keepForOwnMoney(step) {
	if s.hasSeveralBanks() && !s.isToBeRetired {
		s.holdsOwnMoney = true
		s.bindHere()
	}
}

func (s *shop) makeDefault(step) {
	if s.hasSeveralBanks() && !s.isToBeRetired {
		s.chosenDefault = s.accountName
		s.bindDefault()
	}
}

func (s *shop) bindDefault() {
	s.atBank(s.sideOf(s.chosenDefault), func() { s.bind(admin.Bind{Default: true}) })
	s.defaultAccount = s.chosenDefault
}

// retire tries to retire the bank account at hand. Unless that is the default, operators try again with each work on the queue.
func (t *tenant) retire(step) {
	if t.hasSeveralBanks() && !t.retired[t.accountName] {
		t.isToBeRetired = t.accountName != t.chosenDefault
		t.tryToRetire()
	}
}

func (t *tenant) retireWhatIsDue() {
	t.atEachBank(func() {
		if t.isToBeRetired && !t.retired[t.accountName] {
			t.tryToRetire()
		}
	})
}

// tryToRetire wants a refusal exactly if the bank account is the default, or has a payout under way.
func (t *tenant) tryToRetire() {
	t.readOutcomes()
	listed := slices.Concat(t.ordersAt(requested), t.ordersAt(underWay))
	open := those(t.ordersHere(), func(o *order) bool {
		awaitsItsBank := !o.isLost && !o.isGivenBack && !o.isDropped && o.timesPaid == 0
		return awaitsItsBank || slices.Contains(listed, o)
	})
	isDefault := t.defaultAccount == t.accountName
	err := t.together(func(o *operator.Operator) error {
		_, err := o.Retire(t.ctx, t.name, t.accountName)
		return err
	})
	t.logEvent("  operators retire %s: %v", t.account(), err)
	switch isRefused := isRefusedAs(err, "bank_account_in_use"); {
	case isRefused && isDefault:
		t.meetings.count("retirements refused, because the account is the default")
	case isRefused && len(open) > 0:
		t.meetings.count("retirements refused, because payouts are under way")
	case err == nil && (isDefault || len(open) > 0):
		t.fail(rightBankPays, "%s is retired with %d payouts under way, and is the default: %v", t.account(), len(open), isDefault)
	default:
		t.must(err)
		t.meetings.count("retirements")
		t.retired[t.accountName] = true
		t.isRetired = true
	}
}

// countLateLines is called for the bookings of each statement.
func (t *tenant) countLateLines() {
	for _, m := range t.bank.Bookings {
		switch {
		case !t.isRetired || m.Amount < 0:
		case m.Reversal:
			t.meetings.count("returns at a retired account")
		case t.purposes[m.Number].credit != nil:
			t.meetings.count("deposits at a retired account")
		}
	}
}
