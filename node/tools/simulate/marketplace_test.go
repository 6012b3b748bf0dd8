package simulate

import "slices"

// purchase is an order in which one customer pays another, and the shop takes a fee.
type purchase struct {
	reference, buyer, seller string
	price, fee               int64
}

// shownTransaction is what the ledger API shows of a purchase or a refund.
type shownTransaction struct {
	ID       string
	Refunds  []string
	Postings []struct {
		Debit  string
		Amount int64
	}
}

// orderPayoutWithFee orders a payout that costs its customer a fee. Some fees are rounded down to 0.
func (t *tenant) orderPayoutWithFee(s step) {
	o := t.newOrder(s)
	o.fee = o.amount / 50
	o.namesFee = true
	t.place(o)
}

func (s *shop) buy(next step) {
	p := purchase{reference: s.reference("purchase"), buyer: next.arguments[0], seller: next.arguments[1], price: 1 + next.number(2)}
	p.fee = p.price / 20
	if p.buyer == p.seller {
		return
	}
	s.purchases = append(s.purchases, p)
	postings := slices.Concat(posting(accountOf(p.buyer), accountOf(p.seller), p.price), posting(accountOf(p.buyer), "sales", p.fee))
	s.request(func() {
		if s.program.post("/transactions", object{"reference": p.reference, "postings": postings}, nil, cannotPay...) {
			s.noteLeaving(p.buyer, p.reference)
			s.move(p.buyer, p.seller, p.price)
			s.move(p.buyer, "", p.fee)
		}
	})
}

// refund asks for a part of a purchase, or for all that is left. The program does not keep count, so it may ask for too much.
func (s *shop) refund(next step) {
	p, _, found := fromNewest(s.purchases, next.number(0))
	reference := s.reference("refund")
	if found {
		s.request(func() { s.refundPurchase(p, reference, next.arguments[1] == "part") })
	}
}

func (s *shop) refundPurchase(p purchase, reference string, isPart bool) {
	// A restore gives the purchase another id, so the program finds it by its reference.
	originals := listAll[shownTransaction](s, "/transactions?reference="+p.reference)
	if len(originals) == 0 {
		return
	}
	price, fee := s.leftOf(p, originals[0])
	isTooMuch := price+fee == 0
	in := object{"reference": reference}
	if isPart {
		isTooMuch = p.price*2/5+1 > price || p.fee*2/5 > fee
		price = p.price*2/5 + 1
		fee = p.fee * 2 / 5
		in["postings"] = slices.Concat(posting(accountOf(p.seller), accountOf(p.buyer), price), posting("sales", accountOf(p.buyer), fee))
	}
	refusals := cannotPay
	if isTooMuch {
		refusals = []string{"exceeds_original", "already_reversed"}
	}
	s.meetings.note(reference, ledgerName, refunds)
	s.meetStop(reference, p.seller)
	if !s.program.post("/transactions/"+originals[0].ID+"/reverse", in, nil, refusals...) {
		return
	}
	if isTooMuch {
		s.fail(paidOnce, "%s has given back more than was left of %s", reference, p.reference)
	}
	if price > 0 {
		s.noteLeaving(p.seller, reference)
	}
	s.move(p.seller, p.buyer, price)
	s.move("", p.buyer, fee)
}

// leftOf returns what the refunds that a purchase lists have left of its price and its fee.
func (s *shop) leftOf(p purchase, original shownTransaction) (price, fee int64) {
	left := map[string]int64{accountOf(p.seller): p.price, "sales": p.fee}
	for _, id := range original.Refunds {
		var refund shownTransaction
		s.program.get("/transactions/"+id, &refund)
		for _, back := range refund.Postings {
			left[back.Debit] -= back.Amount
		}
	}
	return left[accountOf(p.seller)], left["sales"]
}
