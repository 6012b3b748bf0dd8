package simulate

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// This file imports nothing of the product. It has what people outside the node know.

// heir never leaves, and gets the money of those who do.
const heir = "ann"

var (
	customerNames = []string{heir, "bob", "cara", "dev"}
	payeeNames    = []string{"landlord", "garage", "school"}

	// fullNames are invented, and share no word, so that a list hits only the one that it names.
	fullNames = map[string]string{
		"ann": "Annika Vorlane", "bob": "Bobur Quillback", "cara": "Carasella Thrumwick", "dev": "Devrin Oskaloth",
		"landlord": "Lanfrid Umbersole", "garage": "Garrow Pellucane", "school": "Schoeldra Wyntrope",
	}
	payeeAccounts  = map[string]string{"landlord": "FR7630006000011234567890189", "garage": "DE02120300000000202051", "school": "NL91ABNA0417164300"}
	payeeAddresses = map[string]string{
		"landlord": "0x1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c41",
		"garage":   "0x2a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c42",
		"school":   "0x3a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c43",
	}
)

func emailOf(name string) string { return name + "@year.example" }

// order is a payout that the node has accepted at some time.
type order struct {
	reference       string
	customer, payee string
	amount, fee     int64
	id              string
	returns         *credit // if it takes a credit back to its payer
	unclaimedIn     string  // the account, if clerks have ordered it in the wind-up
	payer           string  // the holder type of the payer whom it names, or empty
	namesFee        bool    // a ledger's program has given the fee, which may be 0

	bankAccount string // that a ledger's program names, or empty
	leavesFrom  string // the bank account of a ledger's payout

	refusedIn *refusal // if the bank has refused its latest file

	isSent      bool // it has gone to the bank or the blockchain, and has not been requeued since
	timesPaid   int
	isReturned  bool // the bank has credited it again
	isDropped   bool // the bank has said that it will never pay it
	isGivenBack bool // somebody was told that it is cancelled or has failed
	isLost      bool // a restore has forgotten it, and it has not been ordered again
	mustCancel  bool // a restore has forgotten that it was cancelled
	mustFail    bool // a restore may have forgotten that it has failed at the bank
	isReported  bool // staff have entered its outcome ahead of the statement
	isRestated  bool // the bank has stated its return under two dates
	failsAlone  bool // a link has sent it once, and the bank has rejected it plainly
	isReleased  bool // an officer has let it go to a listed payee

	isACH       bool
	corrections int // how many of its payee's account it follows
}

// digits are those of its id that its file has.
func (o *order) digits() string {
	digits := o.id[strings.IndexByte(o.id, '_')+1:]
	if o.isACH {
		return digits[:15]
	}
	return digits
}

// cost is what an order takes from its customer once the books have all that the bank has done.
func (o *order) cost() int64 {
	switch {
	case o.isReturned || o.isGivenBack:
		return 0
	case o.isLost:
		return int64(o.timesPaid) * o.amount
	}
	return o.amount + o.fee
}

// refusal is the bank's mail that it will pay nothing of a file.
type refusal struct {
	bankAccount string
	batch       uint64
	isForHeader bool
	restores    int // how many the site had had by then
	orders      []*order
}

// refusalAnswer is what staff have done about a refusal.
type refusalAnswer int

const (
	unanswered refusalAnswer = iota
	byRequeuing
	byOutcomes
)

// credit is money that a payer has sent to the bank or to a deposit address.
type credit struct {
	bankAccount  string
	reference    string // the bank's
	customer     string // whom the payer meant
	amount       int64
	isRecalled   bool // or it has never come, and only a wrong file has it
	recalledPart int64
	goesBack     bool // staff have decided to return it to its payer
}

// cardPayment is what the card network has cleared.
type cardPayment struct {
	reference, customer string
	amount              int64
	paidOn              time.Time
	isRefunded          bool
	dispute             string // its status, or empty

	number string // of the card

	disputeID     int64 // the node's latest ids
	transactionID string
}

// claim is what the card network wants from the bank account for a payment.
func (p *cardPayment) claim() int64 {
	if p.isRefunded || p.dispute == "WON" {
		return 0
	}
	return p.amount
}

func (p *cardPayment) cost() int64 {
	if p.dispute == "CREDITED" {
		return 0
	}
	return p.claim()
}

// payment is a transfer between two customers.
type payment struct {
	reference, text string
	entry           string // of the hash chain, if the API names it at once
	isErased        bool
}

// hold is money that is set aside for a seller: a ledger's hold, a contract of escrow, or a card's authorization.
type hold struct {
	id, customer, seller string
	amount               int64
	number               string // of the card
	placedOn             time.Time
}

// misbooking is a credit that staff have given to the wrong customer, and not yet moved.
type misbooking struct {
	reference, got, meant string
	amount                int64
}

// assignment is the manual credit by which staff have taken money out of suspense.
type assignment struct{ id, owner, to string }

// closing is a period as it stood when it was closed.
type closing struct {
	through       string
	trialBalances map[string]string // by ledger
}

// movementID names a movement among those of all banks of an API.
type movementID struct {
	bankAccount string
	number      int
}

// acknowledged is what one API has acknowledged, and a restore takes back.
type acknowledged struct {
	moved       map[string]int64 // by customer: all that has not come or gone through the bank
	payments    []payment
	holds       []hold
	misbookings []misbooking
	orders      int // how many of the records' orders the node has had

	assigned       map[string]assignment // by the id of a deposit in suspense
	closedMistakes map[movementID]bool   // the lines of wrong files that staff have closed
	bookedFirst    map[*credit]int64     // the amount of a recalled credit if staff have booked it to the heir before its recall, or else that of the recall
	timesReturned  map[*credit]int       // how often staff have approved the return of a credit

	answered     map[*refusal]refusalAnswer
	bookedShares map[int]bool // the returns of lost payouts that clerks have booked, by the numbers of their movements

	suspended, gone map[string]bool // by customer
	stolen, blocked map[string]bool // by the number of a card

	defaultAccount string          // the bank account that pays a payout which names none
	own            map[string]bool // whether each bank account that is bound holds the firm's own money
	retired        map[string]bool // by bank account
}

func newAcknowledged() acknowledged {
	return acknowledged{
		moved: map[string]int64{}, assigned: map[string]assignment{}, closedMistakes: map[movementID]bool{}, timesReturned: map[*credit]int{}, bookedFirst: map[*credit]int64{},
		answered: map[*refusal]refusalAnswer{}, bookedShares: map[int]bool{},
		suspended: map[string]bool{}, gone: map[string]bool{}, stolen: map[string]bool{}, blocked: map[string]bool{},
		defaultAccount: mainAccount, own: map[string]bool{mainAccount: false}, retired: map[string]bool{},
	}
}

func (a acknowledged) cloneAcknowledged() acknowledged {
	a.moved = maps.Clone(a.moved)
	a.payments = slices.Clone(a.payments)
	a.holds = slices.Clone(a.holds)
	a.misbookings = slices.Clone(a.misbookings)
	a.assigned = maps.Clone(a.assigned)
	a.closedMistakes = maps.Clone(a.closedMistakes)
	a.timesReturned = maps.Clone(a.timesReturned)
	a.bookedFirst = maps.Clone(a.bookedFirst)
	a.answered = maps.Clone(a.answered)
	a.bookedShares = maps.Clone(a.bookedShares)
	a.suspended = maps.Clone(a.suspended)
	a.gone = maps.Clone(a.gone)
	a.stolen = maps.Clone(a.stolen)
	a.blocked = maps.Clone(a.blocked)
	a.own = maps.Clone(a.own)
	a.retired = maps.Clone(a.retired)
	return a
}

// move notes money that has gone from one customer to another. An empty name is somebody who is no customer.
func (a *acknowledged) move(from, to string, amount int64) {
	a.moved[from] -= amount
	a.moved[to] += amount
}

// records is all that is known outside the node about one API.
type records struct {
	acknowledged
	allOrders    []*order
	refusals     []*refusal
	credits      []*credit
	cardPayments []*cardPayment
	stopped      map[string]bool // customers and payees whom a list has hit, and no officer has let go on
}

// listing is an entry of the bank's own sanctions list.
type listing struct {
	id   int
	name string
}

// balanceOf is what a customer must be able to spend once all that happened outside is in the books.
func (r *records) balanceOf(customer string) int64 {
	balance := r.moved[customer]
	for _, c := range r.credits {
		if c.customer == customer && !c.isRecalled && !c.goesBack {
			balance += c.amount - c.recalledPart
		}
	}
	for _, o := range r.allOrders {
		if o.customer == customer {
			balance -= o.cost()
		}
	}
	for _, p := range r.cardPayments {
		if p.customer == customer {
			balance -= p.cost()
		}
	}
	return balance
}

// suspects names the records whose amount is that of a difference, for whoever reads a failure.
func (r *records) suspects(difference int64) (text string) {
	difference = max(difference, -difference)
	for _, o := range those(r.allOrders, func(o *order) bool { return o.amount == difference || o.amount+o.fee == difference }) {
		text += fmt.Sprintf("\nthe payout %+v", *o)
	}
	for _, c := range those(r.credits, func(c *credit) bool { return c.amount == difference }) {
		text += fmt.Sprintf("\nthe credit %+v", *c)
	}
	return text
}

// returnsOf lists the payouts that have taken a credit back to its payer, or have tried to.
func (r *records) returnsOf(c *credit) []*order {
	return those(r.allOrders, func(o *order) bool { return o.returns == c })
}

// orderOf finds the newest order by its id, or by the part of its digits that a bank keeps.
func (r *records) orderOf(id string) *order {
	digits := id[strings.IndexByte(id, '_')+1:]
	for _, o := range slices.Backward(r.allOrders) {
		// Of a payout that clerks have ordered, only the digits in its file are known.
		isMeant := strings.HasPrefix(o.digits(), digits) || strings.HasPrefix(digits, o.digits())
		if digits != "" && isMeant {
			return o
		}
	}
	return nil
}

// fromNewest returns the element at a position that counts back from the last one, and goes round.
func fromNewest[T any](all []T, position int64) (element T, index int, found bool) {
	if len(all) == 0 {
		return element, 0, false
	}
	index = len(all) - 1 - int(position)%len(all)
	return all[index], index, true
}

// those returns the elements for which a claim holds, and leaves the slice as it is.
func those[T any](all []T, holds func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(element T) bool { return !holds(element) })
}
