package simulate

import (
	"cmp"
	"errors"
	"math/rand/v2"
	"slices"
)

const windUpName = "wind-up"

// The ways in which the business with a customer ends. An API that lacks or refuses one suspends the customer instead.
const (
	bySuspension = "is-suspended"
	byLeaving    = "leaves"
	byBan        = "is-banned"
	byPartner    = "loses-the-partner"
)

// What may be in the way of a customer's money then. It does nothing at an API that lacks it. A list stops the customer at all APIs.
const (
	noObstacle = "plainly"
	withPayout = "with-a-payout"
	withFreeze = "with-a-freeze"
	withHold   = "with-a-card-hold"
	withCase   = "with-a-case"
)

var (
	departures = []string{bySuspension, byLeaving, byBan, byPartner}
	obstacles  = []string{noObstacle, withPayout, withFreeze, withHold, withCase}
)

// fate is what becomes of a customer in the wind-up. The zero value is a plain suspension.
type fate struct{ departure, obstacle string }

// windUp is what is known outside the node about the end of one API's business.
type windUp struct {
	fates map[string]fate // by customer

	owed         int64            // by the books, before anybody has left
	ordersBefore int              // how many of the records' orders belong to the year
	bankBefore   int64            // the balance of the bank account
	atPartner    map[string]int64 // the part of each customer's money that is not in their wallet
	others       map[string]int64 // what is owed to people who are not among the four customers

	held        []heldMoney
	unsent      []*order // that clerks have approved, and whose ids only the file for the bank will tell
	hasReturned bool     // the bank has returned a payout
}

// heldMoney is a balance that must stay, because of a case that the simulation has made.
type heldMoney struct {
	why    string
	amount int64
	card   string // words by which the queue must name the case, if it lists such money
	end    func() // nil if it ends together with another case
}

// A product may have a part of its own in the wind-up.
type (
	// preparer puts money into kinds of accounts that are empty after a calm year.
	preparer interface{ prepareWindUp() }
	// dismisser ends the business with a customer, and reports false if it cannot do that in this way.
	dismisser interface {
		dismissCustomer(customer, departure string) bool
	}
	// freezer freezes a wallet itself, whatever the standing of its owner.
	freezer interface {
		freeze(customer string, isFrozen bool)
	}
)

// windUpSteps draws the fate of each customer. A case is rare, because it holds at all APIs.
func windUpSteps(r *rand.Rand, apis []string) (s story) {
	for _, api := range apis {
		for _, name := range customerNames {
			obstacle := obstacles[r.IntN(len(obstacles)-1)]
			if r.IntN(6*len(apis)) == 0 {
				obstacle = withCase
			}
			s = append(s, step{name: windUpName, arguments: []string{api, name, departures[r.IntN(len(departures))], obstacle}})
		}
	}
	return s
}

// planWindUp only notes a fate. The wind-up begins once the year has been judged.
func (t *tenant) planWindUp(s step) {
	t.ending = cmp.Or(t.ending, &windUp{fates: map[string]fate{}, atPartner: map[string]int64{}, others: map[string]int64{}})
	t.ending.fates[s.arguments[0]] = fate{departure: s.arguments[1], obstacle: s.arguments[2]}
}

func (w *world) endingTenants() []*tenant {
	return those(w.tenants, func(t *tenant) bool { return t.ending != nil })
}

// windUp pays out all that no case holds, ends the cases, and pays out the rest. It finds the node stopped, and leaves it so.
func (w *world) windUp() {
	if len(w.endingTenants()) == 0 {
		return
	}
	w.steps++
	w.during = "the wind-up"
	w.isWindingUp = true
	w.start()
	for _, t := range w.endingTenants() {
		t.endBusiness()
	}
	for _, name := range those(customerNames, w.getsCase) {
		w.list(step{arguments: []string{name}})
	}
	w.payEverybody()

	w.during = "the wind-up, after its cases have ended"
	w.endObstacles()
	w.payEverybody()
	w.judgeWindUp()
}

func (w *world) getsCase(customer string) bool {
	return hasTwoOperators() && slices.ContainsFunc(w.endingTenants(), func(t *tenant) bool { return t.ending.fates[customer].obstacle == withCase })
}

// endBusiness lets each customer meet their fate. Those of a ledger stay, since its program pays them out.
func (t *tenant) endBusiness() {
	if api, prepares := t.api.(preparer); prepares {
		api.prepareWindUp()
	}
	t.ending.ordersBefore = len(t.allOrders)
	for _, l := range t.liabilities() {
		t.ending.owed += l.amount
	}
	if t.bank == nil {
		return
	}
	t.ending.bankBefore = t.bank.Balance
	for _, name := range customerNames {
		t.placeObstacle(name)
		api, hasOwnWays := t.api.(dismisser)
		if hasOwnWays && !t.gone[name] && !api.dismissCustomer(name, t.ending.fates[name].departure) {
			t.setSuspended(name, true)
		}
	}
}

// smallSum is the amount of a last payout or purchase.
const smallSum = 1234

// inWallet is what the records owe a customer in their own account. Payouts of unclaimed money do not lessen it.
func (t *tenant) inWallet(customer string) int64 {
	return t.balanceOf(customer) - t.ending.atPartner[customer]
}

// canAfford reports whether a customer is still there, and has the money for any preparation.
func (t *tenant) canAfford(customer string) bool {
	return !t.gone[customer] && t.balanceOf(customer) >= 100*smallSum
}

func (t *tenant) placeObstacle(customer string) {
	obstacle := t.ending.fates[customer].obstacle
	wallets, canFreeze := t.api.(freezer)
	issuer, hasCards := t.api.(*vaultsPayAPI)
	switch {
	case t.getsCase(customer):
		t.expectHeld(heldMoney{why: "the screening case of " + customer, amount: t.inWallet(customer), card: "Sanctions screening has not cleared this item yet"})
	case !t.canAfford(customer):
	case obstacle == withPayout:
		t.orderLastPayout(customer, smallSum)
	case obstacle == withFreeze && canFreeze:
		wallets.freeze(customer, true)
		thaw := func() { wallets.freeze(customer, false) }
		t.expectHeld(heldMoney{why: "the freeze of " + customer, amount: t.inWallet(customer), card: "frozen or blocked", end: thaw})
	case obstacle == withHold && hasCards:
		issuer.holdByCard(customer)
	}
}

func (t *tenant) expectHeld(h heldMoney) {
	if h.amount > 0 {
		t.ending.held = append(t.ending.held, h)
	}
}

func (w *world) endObstacles() {
	if len(w.listed) > 0 {
		w.listed = nil
		w.importList()
		w.endCases()
	}
	for _, t := range w.endingTenants() {
		for _, h := range those(t.ending.held, func(h heldMoney) bool { return h.end != nil }) {
			h.end()
		}
		t.ending.held = nil
		if partners, hasPartners := t.api.(*qashAPI); hasPartners {
			partners.suspendAllPartners()
		}
	}
}

// payEverybody lets staff and banks work until nothing more leaves, and judges what stays.
func (w *world) payEverybody() {
	compare := func() (err error) {
		for _, t := range w.endingTenants() {
			err = errors.Join(err, t.compareLiabilities())
		}
		return err
	}
	w.await(allCanLeave, func() error {
		for days := 0; w.windUpDay(); days++ {
			if days == maxCalmRounds {
				w.fail(allCanLeave, "the payouts never end: %v", compare())
			}
		}
		err := compare()
		nodeMayGoOn := w.hasList || w.tenantOf(myPayVerse) != nil // It screens and sweeps by itself.
		if err != nil && !nodeMayGoOn {
			w.fail(allCanLeave, "%v", err)
		}
		return err
	})
	for _, t := range w.endingTenants() {
		t.judgePaidSum()
	}
	w.await(allCanLeave, w.unexpectedAlarms)
}

// windUpDay reports whether a bank has booked anything. Only then does a night pass, so waiting lets no hold expire.
func (w *world) windUpDay() (hasBookings bool) {
	for _, t := range w.endingTenants() {
		t.api.payOut()
		if t.bank != nil {
			t.returnOnePayout()
			t.send(handling{})
			hasBookings = hasBookings || len(t.bank.Bookings) > 0 || t.bank.HasDebitsDue()
		}
	}
	if hasBookings {
		w.passDays(1)
		for slices.ContainsFunc(w.tenantsWithBanks(), func(t *tenant) bool { return t.bank.HasDebitsDue() }) {
			w.passDays(1)
		}
		for _, t := range w.tenantsWithBanks() {
			t.importAll()
		}
	}
	return hasBookings
}

// lastOrders are the payouts of the wind-up.
func (t *tenant) lastOrders() []*order { return t.allOrders[t.ending.ordersBefore:] }

// returnOnePayout has the bank return one of the first payouts of the wind-up. The length of the story decides which.
func (t *tenant) returnOnePayout() {
	o, _, found := fromNewest(those(t.lastOrders(), func(o *order) bool { return o.timesPaid > 0 }), int64(t.steps))
	if found && !t.ending.hasReturned {
		t.ending.hasReturned = true
		o.isReturned = true
		t.bank.BringBack(o.digits())
	}
}
