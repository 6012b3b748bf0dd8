package simulate

import (
	"slices"
)

// The six APIs, by the names of their tenants. The ledger API has one ledger.
const (
	ledgerName = "shop"
	aevion     = "aevion"
	qash       = "qash"
	vaultsPay  = "vaultspay"
	virtuOZ    = "virtuoz"
	myPayVerse = "mypayverse"
)

var (
	bankAPIs = []string{ledgerName, aevion, qash, vaultsPay, virtuOZ}
	allAPIs  = append(slices.Clone(bankAPIs), myPayVerse)
)

// tenant is one API with its customers, its bank, and what is known about both outside the node.
type tenant struct {
	*world
	name string
	api  product
	records
	*bankSide             // the one at hand, at which steps happen; without a bank at MyPayVerse
	sides     []*bankSide // one for each bank account, the oldest first
	firm

	approverIsAway int     // for so many days, before the next approval
	ending         *windUp // nil unless the story winds the API up
}

// stage is how far a payout has come, as its API shows it.
type stage int

const (
	requested stage = iota // It waits for an approval.
	underWay               // It is approved, and has not ended.
	givenBack
)

// product makes the calls of one API. A method that returns false has met a refusal that the manual foresees.
type product interface {
	// open sets the API up, with its staff and four customers without money.
	open()
	// owns reports whether a tenant that the node names belongs to the API.
	owns(tenant string) bool
	// available is what a customer can spend.
	available(customer string) int64

	// submit orders a payout, and fills in its id and its fee.
	submit(o *order) bool
	approve(o *order)
	cancel(o *order) bool
	// payouts returns the ids of the payouts at a stage.
	payouts(at stage) []string
	// payOut orders and approves payouts of all that can leave in the wind-up.
	payOut()

	// tryAlone lets one member of staff, or a weak key, try to give a customer money. It says what has succeeded.
	tryAlone(customer string) (success string)
}

// bankProduct is a product with a bank account.
type bankProduct interface {
	product
	// payInText is what a payer writes to reach a customer.
	payInText(customer string) string
	// suspend stops a customer's money, or ends that stop.
	suspend(customer string, isSuspended bool)

	waitingLines() []line
	// book clears a line for its purpose.
	book(l line, p purpose) bool
	// bookBlindly books a line to a customer, and does not say that it belongs to no payout.
	bookBlindly(l line, customer string) bool
	// bookPayouts clears the debit or the return of some payouts.
	bookPayouts(l line, orders []*order)
}

// A product may be able to do more.
type (
	// payer moves money between customers at once, and notes that in the records.
	payer interface {
		transfer(from, to string, amount int64, p *payment) bool
	}
	// leaver deletes a customer.
	leaver interface {
		leave(customer string) bool
	}
	// worker has work for staff beside waiting lines and payouts.
	worker interface {
		work()
		// undone says what is left of that work.
		undone() error
		// calmDown ends what its customers and partners have begun.
		calmDown()
	}
)

func (w *world) tenantOf(name string) *tenant {
	at := slices.IndexFunc(w.tenants, func(t *tenant) bool { return t.name == name })
	if at < 0 {
		return nil
	}
	return w.tenants[at]
}

func (w *world) tenantsWithBanks() []*tenant {
	return those(w.tenants, func(t *tenant) bool { return t.bank != nil })
}

func (t *tenant) bankAPI() bankProduct { return t.api.(bankProduct) }

// open begins the business of an API.
func (w *world) open(s step) {
	name := s.arguments[0]
	if w.tenantOf(name) != nil || slices.Contains(w.inherited, name) {
		return
	}
	t := &tenant{world: w, name: name, records: records{acknowledged: newAcknowledged(), stopped: map[string]bool{}}}
	t.bankSide = &bankSide{accountName: mainAccount}
	t.sides = []*bankSide{t.bankSide}
	t.chosenDefault = mainAccount
	t.api = map[string]product{
		ledgerName: &shop{tenant: t},
		aevion:     &aevionAPI{clerks: clerks{tenant: t}},
		qash:       &qashAPI{clerks: clerks{tenant: t}},
		vaultsPay:  &vaultsPayAPI{clerks: clerks{tenant: t}},
		virtuOZ:    &virtuOZAPI{clerks: clerks{tenant: t}},
		myPayVerse: &myPayVerseAPI{tenant: t},
	}[name]
	w.tenants = append(w.tenants, t)
	t.api.open()
	if t.bank != nil {
		t.payInOpeningMoney()
	}
}
