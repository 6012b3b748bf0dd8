package staff

import (
	"cmp"
	"strconv"
	"strings"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/console"
	"coffer/store"
)

var kinds = map[hotwallet.Kind]string{
	hotwallet.Withdraw: "Payout", hotwallet.Deposit: "Deposit", hotwallet.Transfer: "Sweep",
	hotwallet.Credit: "Funding", hotwallet.Debit: "Transfer by somebody else",
}

// failures have words for the codes that are no problem of a customer.
var failures = map[hotwallet.Code]string{
	hotwallet.Paused:             "The customer’s payouts are paused",
	hotwallet.FeeTooLow:          "The blockchain node rejects the transaction because its fee is too low",
	hotwallet.WouldRevert:        "The token contract would reject the transfer",
	hotwallet.RevertedOnChain:    "The transfer was mined, but the token contract rejected it",
	hotwallet.Expired:            "Expired before it was approved or signed",
	hotwallet.CancelledByRequest: "Cancelled by request",
}

// remarks reword the remarks that are stored with transactions, and so cannot change.
var remarks = map[string]string{
	"Found by comparing the balance with the chain": "The wallet’s balance on the blockchain differed from Coffer’s records, and no known transfer explains that. This transaction books the difference",
	"The destination was taken off the list":        "Payouts to this address are no longer allowed, usually because it was removed from the customer’s list of allowed addresses",
}

func explainRemark(remark string) string { return cmp.Or(remarks[remark], remark) }

var states = map[custody.State]string{
	custody.Requested: "Pending approval", custody.Approved: "Waiting to be signed", custody.Submitted: "Signed, not mined yet",
}

// standing says where a transaction is, and what holds it there.
func standing(v *console.Visit, c treasury.Customer, t hotwallet.Transaction) console.HTML {
	code := c.Custody.FailureOf(t)
	why := cmp.Or(failures[code], hotwallet.Problem{Code: code}.Text())
	switch {
	case why != "" && !t.State.Final():
		return console.Look(why)
	case t.State == custody.Submitted && t.Request.Cancelling:
		return "Cancellation requested, but the payout may still be mined"
	case t.State == custody.Mined && c.Custody.AwaitsFinality(t.Block):
		return "Mined, but the blockchain has not made its block irreversible yet"
	case t.State == custody.Mined:
		return console.Text("In a block, %v of %v confirmations", c.Custody.ConfirmationsOf(t), c.Custody.Finality(v.View))
	}
	return console.Plain(cmp.Or(why, states[t.State], console.Words(t.Status())))
}

// sum is an amount of the customer's token, such as "1,200.5 USDT". Dots stand for what is behind six decimals.
func sum(c treasury.Customer, amount custody.Native) string {
	digits := string(c.Tokens(amount))
	point := strings.IndexByte(digits+".", '.')
	if end := point + 1 + custody.TokenDecimals; len(digits) > end {
		digits = digits[:end] + "…"
	}
	for at := point - 3; at > 0; at -= 3 {
		digits = digits[:at] + "," + digits[at:]
	}
	return digits + " " + cmp.Or(c.Custody.Chain.Symbol, "tokens")
}

func mono(text string) console.HTML {
	if text == "" {
		return ""
	}
	return console.Mono(text)
}

func customerLink(c treasury.Customer) console.HTML {
	return console.Link(path("customers", c.Profile.ID), c.Profile.Name)
}

// name is that of a person or a key, and empty for nobody.
func name(v *console.Visit, id store.ID) string {
	if k, isKey := identity.FindKey(v.View, id); isKey {
		return "the key " + v.People.Text(k.Name)
	}
	u, _ := identity.Get(v.View, identity.MyPayVerse, id)
	return cmp.Or(v.People.Text(u.Address), string(id))
}

// skipped is how many rows stand before this page of a list.
func skipped(v *console.Visit) int {
	from, _ := strconv.Atoi(v.Param("from")) // what is no number is the beginning
	return min(max(from, 0), hotwallet.MaxListed)
}

// older is the address of the next page, if there is one.
func older(v *console.Visit, total int) string {
	if next := skipped(v) + console.PageRows; next < total {
		return v.With("from", strconv.Itoa(next))
	}
	return ""
}
