package simulate

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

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

// clearNetDebit waits for the file with the returns. It names each return that the file has not refunded as an amount below zero.
func (c *clerks) clearNetDebit(l line, shares []double.Movement) {
	refunded := c.ordersAt(givenBack)
	var ids []string
	var further, booked []double.Movement
	for _, share := range shares {
		switch o := c.orderOf(share.EndToEnd); {
		case o.isLost && o.returns != nil:
			return // Its credit has to be returned again first.
		case o.isLost, share.Amount > 0 && c.isReturnUnclear(o):
			further = append(further, share)
		case share.Amount < 0:
			ids = append(ids, o.id)
		case o.returns == nil && !slices.Contains(refunded, o):
			return
		default:
			booked = append(booked, share)
		}
	}
	var amounts []string
	for _, share := range further {
		if share.Amount > 0 {
			amounts = append(amounts, "-"+decimalOf(share.Amount))
		} else {
			amounts = append(amounts, decimalOf(-share.Amount))
		}
	}
	if !c.decide(l, "Match ", "ids", strings.Join(ids, " "), "further", strings.Join(amounts, ";")) {
		return
	}
	for i, share := range further {
		c.parts[fmt.Sprint(l.BankReference, "#", 1+len(ids)+len(booked)+i)] = c.orderOf(share.EndToEnd)
	}
}

// heirOr returns the heir for a customer who has left, and otherwise that customer.
func (t *tenant) heirOr(customer string) string {
	if t.gone[customer] {
		return heir
	}
	return customer
}
