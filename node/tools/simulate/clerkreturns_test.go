package simulate

import (
	"fmt"
	"slices"
	"strconv"

	"coffer/http/service/bank/banklink/double"
)

// clearReturns deals with a credit for ACH returns at a payment API, or with the rest of one. No file of returns refunds a payout
// that a restore has lost, so clerks credit those returns themselves. They dismiss a line only once all its returns are refunded.
func (c *clerks) clearReturns(l line, shares []double.Movement) {
	isLost := func(o *order) bool { return o.isLost && o.returns == nil }
	lost := those(shares, func(share double.Movement) bool {
		return isLost(c.orderOf(share.EndToEnd)) && !c.bookedShares[share.Number]
	})
	if len(lost) > 0 {
		c.creditLostReturns(l, lost)
		return
	}
	refunded := c.ordersAt(givenBack)
	open := those(c.ordersOf(shares), func(o *order) bool { return !isLost(o) && !slices.Contains(refunded, o) })
	switch {
	case len(open) == 0:
		c.dismiss(l)
	case open[0].amount == l.Amount && c.isReturnUnclear(open[0]):
		c.bookPayouts(l, open[:1])
	}
}

// creditLostReturns fills in a row for each return. The rest of the line stays unmatched.
func (c *clerks) creditLostReturns(l line, lost []double.Movement) {
	orders := c.ordersOf(lost)
	var isCredited bool
	if len(lost) == 1 && lost[0].Amount == l.Amount {
		isCredited = c.book(l, purpose{customer: orders[0].customer})
	} else {
		isCredited = c.creditInParts(l, orders)
	}
	for _, share := range lost {
		c.bookedShares[share.Number] = isCredited
	}
}

// creditInParts gives the amount of each order to its customer, or to the heir of one who has left.
func (c *clerks) creditInParts(l line, orders []*order) bool {
	fields := []string{"noPayout", "true"}
	for row, o := range orders {
		account := "parts." + strconv.Itoa(row)
		if row == 0 {
			account = "payee"
		}
		fields = append(fields, account, c.payees[c.heirOr(o.customer)], "amounts."+strconv.Itoa(row), decimalOf(o.amount))
	}
	shown := c.browserOf(0).open(fmt.Sprintf("%s/reconcile?of=%s&line=%s&rows=%d", c.console, c.name, l.ID, len(orders)))
	request, isAsked := c.askOn(shown, l, "Credit ", fields...)
	if !isAsked || !c.secondRequest(request, "Credit ") {
		return false
	}
	c.logEvent("  clerks credit parts of %s %d: %q", l.BankReference, l.Amount, fields)
	for _, o := range orders {
		c.move(o.customer, c.heirOr(o.customer), o.amount)
	}
	return true
}

// isNetDebit reports whether the bank has taken returns off a debit.
func isNetDebit(m double.Movement) bool {
	return m.Amount < 0 && slices.ContainsFunc(m.Shares, func(share double.Movement) bool { return share.Amount > 0 })
}

// clearNetDebit books each part of a debit by itself, and then dismisses the line, because no form takes parts that exceed their
// line. It waits for the file with the returns.
func (v *virtuOZAPI) clearNetDebit(l line, shares []double.Movement) {
	refunded, open := v.ordersAt(givenBack), v.ordersAt(underWay)
	if slices.ContainsFunc(shares, func(share double.Movement) bool {
		o := v.orderOf(share.EndToEnd)
		return o.isLost && o.returns != nil || !o.isLost && o.returns == nil && share.Amount > 0 && !slices.Contains(refunded, o)
	}) {
		return
	}
	isBooked := true
	for _, share := range slices.Backward(shares) { // The returns come first, because a debit may need their money.
		switch o := v.orderOf(share.EndToEnd); {
		case o.isLost:
			isBooked = v.bookLostShare(o, share) && isBooked
		case share.Amount < 0 && (slices.Contains(open, o) || o.returns != nil && v.isReturnOpen(o)):
			o.isReported = true
			v.importFile(v.write("outcomes.csv", fmt.Appendf(nil, "payout_id,outcome,reference,reason\n%s,settled,portal debit %s,\n", o.id, o.reference)))
		}
	}
	if isBooked {
		v.dismiss(l)
	}
}

// bookLostShare makes a manual entry for the debit or the return of a lost payout, unless it has one.
func (v *virtuOZAPI) bookLostShare(o *order, share double.Movement) bool {
	if v.bookedShares[share.Number] {
		return true
	}
	kind := "manual_credit"
	if share.Amount < 0 {
		kind = "manual_debit"
	}
	if v.bookByHand(kind, v.heirOr(o.customer), o.amount, object{"external_reference": fmt.Sprint(v.reference("lost"), "-", share.Number)}) == "" {
		return false
	}
	v.bookedShares[share.Number] = true
	v.move(o.customer, v.heirOr(o.customer), share.Amount)
	return true
}

// heirOr returns the heir for a customer who has left, and otherwise that customer.
func (t *tenant) heirOr(customer string) string {
	if t.gone[customer] {
		return heir
	}
	return customer
}
