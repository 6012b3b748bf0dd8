package simulate

import (
	"slices"
	"time"

	"coffer/http/service/bank/banklink/double"
)

// The firm moves money between its own bank accounts in the portal of the paying bank.

// What both statements say about a transfer.
const (
	namesTheAccounts   = "naming-the-accounts"
	quotesTheReference = "quoting-the-reference"
	saysBoth           = "saying-both"
	saysNothing        = "saying-nothing"
)

const postedFirst = "posted-first"

// route is all by which the books can tell two transfers apart.
type route struct {
	from, to *bankSide
	amount   int64
}

// ownTransfer is money that one of the firm's banks has debited for another.
type ownTransfer struct {
	route
	reference, wording string
	leftOn, arrivesOn  time.Time
	isPosted           bool // by the program, before any statement
	hasArrived         bool
}

// moveMoney takes the paying and the receiving account, whether the program posts it, the wording, the days on the way, and an amount.
func (s *shop) moveMoney(next step) { s.startTransfer(next, 1+next.number(5)) }

// moveAllMoney is moveMoney for the whole balance.
func (s *shop) moveAllMoney(next step) {
	if from := s.sideOf(next.arguments[0]); from != nil {
		s.startTransfer(next, from.bank.Balance)
	}
}

func (s *shop) startTransfer(next step, amount int64) {
	moved := &ownTransfer{
		route:     route{from: s.sideOf(next.arguments[0]), to: s.sideOf(next.arguments[1]), amount: amount},
		reference: s.reference("MOVE"), isPosted: next.arguments[2] == postedFirst, wording: next.arguments[3],
		leftOn: s.today, arrivesOn: s.today.AddDate(0, 0, int(next.number(4))),
	}
	if moved.from == nil || moved.to == nil || moved.from == moved.to || amount <= 0 {
		return
	}
	s.ownTransfers = append(s.ownTransfers, moved)
	if moved.isPosted {
		s.postTransfer(moved)
		s.meetings.count("transfers between own accounts that the program has posted")
	} else {
		s.meetings.count("transfers between own accounts that the program has not posted")
	}
	s.atBank(moved.from, func() { s.bookTransferSide(moved, -amount) })
	s.atBank(moved.to, s.creditArrivingTransfers)
}

// postTransfer may be repeated. It uses force, because the books may not yet have all the money that the bank has.
func (s *shop) postTransfer(moved *ownTransfer) {
	in := object{"reference": moved.reference, "date": moved.leftOn.Format(time.DateOnly), "postings": moved.postings(), "force": true}
	s.program.post("/transactions", in, nil)
}

func (r route) postings() []object { return posting(r.to.asset(), r.from.asset(), r.amount) }

// isDescribed reports whether the statements let the node recognize the transfer.
func (moved *ownTransfer) isDescribed() bool {
	return moved.wording == namesTheAccounts || moved.wording == saysBoth || moved.isPosted && moved.wording == quotesTheReference
}

// isStated reports whether the books have had both statements of a transfer.
func (moved *ownTransfer) isStated() bool {
	lacks := func(side *bankSide) bool {
		return slices.ContainsFunc(side.unimported(), func(m double.Movement) bool { return side.purposes[m.Number].transfer == moved })
	}
	return moved.hasArrived && !lacks(moved.from) && !lacks(moved.to)
}

// creditArrivingTransfers lets the bank at hand book what has reached it by its present day.
func (t *tenant) creditArrivingTransfers() {
	if t.rests && !t.bank.IsOpenOn(t.bank.Today) {
		return
	}
	for _, moved := range t.ownTransfers {
		if moved.to == t.bankSide && !moved.hasArrived && !moved.arrivesOn.After(t.bank.Today) {
			moved.hasArrived = true
			t.bookTransferSide(moved, moved.amount)
		}
	}
}

func (t *tenant) bookTransferSide(moved *ownTransfer, amount int64) {
	m := double.Movement{Amount: amount, Payer: "Example Ltd", Text: "Liquidity"}
	if moved.wording == namesTheAccounts || moved.wording == saysBoth {
		m.DebtorAccount = moved.from.bank.IBAN
		m.CreditorAccount = moved.to.bank.IBAN
	}
	if moved.wording == quotesTheReference || moved.wording == saysBoth {
		m.EndToEnd = moved.reference
	}
	m = t.bank.Book(m)
	if t.bank.Random != nil && m.Number%2 == 0 {
		t.bank.Notify(m)
	}
	t.explain(m, purpose{kind: betweenOwnAccounts, transfer: moved})
}

// bookedTransfers returns the ids of the transactions between two asset accounts, by their routes.
func (s *shop) bookedTransfers() map[route][]string {
	type transaction struct {
		ID       string
		Postings []copiedPosting
	}
	mirrored := map[string]*bankSide{}
	for _, side := range s.sides {
		mirrored[side.asset()] = side
	}
	booked := map[route][]string{}
	for _, side := range s.sides[1:] { // Each transfer has a side at a further account.
		for _, found := range listAll[transaction](s, "/transactions?account="+side.asset()) {
			for _, p := range found.Postings {
				r := route{from: mirrored[p.Credit], to: mirrored[p.Debit], amount: p.Amount}
				if r.from != nil && r.to != nil && !slices.Contains(booked[r], found.ID) {
					booked[r] = append(booked[r], found.ID)
				}
			}
		}
	}
	return booked
}

// clearTransfer matches a line with a transfer that the books have, and otherwise books it. Staff leave a line alone that the
// node says is waiting for the other bank's statement.
func (s *shop) clearTransfer(l line, moved *ownTransfer) {
	matched := s.linesHere("status=booked")
	lacksLine := func(id string) bool {
		return !slices.ContainsFunc(matched, func(other line) bool { return other.TransactionID == id })
	}
	in := object{"postings": moved.postings(), "force": true, "noPayout": true}
	how := "transfers between own accounts that staff have booked"
	if posted := those(s.bookedTransfers()[moved.route], lacksLine); len(posted) > 0 {
		in = object{"transactionId": posted[0], "noPayout": true}
		how = "lines of transfers that staff have matched"
	} else if l.Reason == "own_transfer" && !moved.isStated() {
		s.meetings.count("times that staff have left a line waiting for the other bank")
		return
	}
	s.judgeNeedOfStaff(l, moved)
	foreseen := []string{"line_waits_for_screening"}
	if in["postings"] != nil && slices.ContainsFunc(s.ownTransfers, moved.isLike) { // Staff try again once the other has its line.
		foreseen = append(foreseen, "line_mismatch")
	}
	if s.program.post("/bank/lines/"+l.ID+"/book", in, nil, foreseen...) {
		s.meetings.count(how)
	}
}

// isLike reports whether the books could take another transfer for this one with a bank's charge.
func (moved *ownTransfer) isLike(other *ownTransfer) bool {
	difference := max(moved.amount-other.amount, other.amount-moved.amount)
	return other.from == moved.from && other.to == moved.to && difference != 0 && difference <= moved.amount/10
}

// judgeNeedOfStaff wants no person to be needed for a transfer that the statements describe, unless its amount leaves a doubt.
func (s *shop) judgeNeedOfStaff(l line, moved *ownTransfer) {
	isSameAmount := func(other *ownTransfer) bool { return other != moved && other.amount == moved.amount }
	isLikePayout := func(o *order) bool { return o.amount == moved.amount }
	isInDoubt := slices.ContainsFunc(s.ownTransfers, isSameAmount) || slices.ContainsFunc(s.allOrders, isLikePayout) || s.hasList
	if moved.isDescribed() && !isInDoubt && (l.Reason == "own_transfer" || l.Reason == "no_match") {
		s.fail(needsNobody, "at %s, the line %+v of the transfer %s needs a person", s.account(), l, moved.reference)
	}
}

// transfersAhead returns by how much the transfers at the bank at hand exceed those in the books, apart from the lines that wait.
func (s *shop) transfersAhead(waiting []line) (sum int64) {
	if len(s.ownTransfers) == 0 {
		return 0
	}
	for _, m := range s.movements() {
		if s.purposes[m.Number].transfer != nil {
			sum += m.Amount
		}
	}
	for _, l := range waiting {
		if s.purposes[s.movementOf(l).Number].transfer != nil {
			sum -= l.Amount
		}
	}
	for r, ids := range s.bookedTransfers() {
		switch total := r.amount * int64(len(ids)); s.bankSide {
		case r.from:
			sum += total
		case r.to:
			sum -= total
		}
	}
	return sum
}
