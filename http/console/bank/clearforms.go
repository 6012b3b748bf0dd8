package bank

import (
	"cmp"
	"iter"

	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/personal"
	"coffer/store"
)

// maxMessageLength is what is left for a payer to read of the 140 characters of a transfer's text,
// which begins with the id of the payout.
const maxMessageLength = 100

// offerClearing adds the ways in which a line can be cleared.
func offerClearing(v *console.Visit, u payment.Unmatched, c *console.Card) {
	if u.Rail != payment.Bank {
		return
	}
	if store.VersionOf(v.View) < payment.ClearLine.Since {
		c.Note = console.Text(
			"It can be cleared here once the upgrade is finalized. An operator dismisses it with %v.",
			console.Mono("coffer payment dismiss "+u.ID),
		)
		return
	}
	if _, _, fits := u.AsPayout(v.View); fits && store.VersionOf(v.View) >= payment.PayoutVersion {
		c.Acts = append(c.Acts, clearAsk(v, u, payment.AsPayout, "Book as payout…"))
	}
	if store.VersionOf(v.View) >= payment.PayoutVersion && u.MayBeSplit(v.View) {
		c.Acts = append(c.Acts, clearAsk(v, u, payment.AsSplit, "Split into payouts…", splitFields()...))
	}
	if !u.Debit {
		payee, noun := payeeField(v, u)
		payee.Value = string(c.Suggested)
		c.Acts = append(
			c.Acts, clearAsk(v, u, payment.AsCredit, "Credit to "+noun+"…", payee),
			clearAsk(v, u, payment.AsReturn, "Return…", payerFields(v, u)...),
		)
	}
	if store.VersionOf(v.View) >= payment.DebitVersion && u.MayBeTaken(v.View) {
		customer, noun := payeeField(v, u)
		c.Acts = append(c.Acts, clearAsk(v, u, payment.AsDebit, "Take from "+noun+"…", customer))
	}
	c.Acts = append(c.Acts, clearAsk(v, u, payment.AsCharge, "Book as charge…"), clearAsk(v, u, payment.AsInterest, "Book as interest…"))
	if !rulesOf(v.Console(), u.Tenant).Dismisses {
		c.Acts = append(c.Acts, clearAsk(v, u, payment.AsDismissed, "Close…"))
	}
}

// offerWhileHeld offers nothing for a line that screening holds, unless it has to go back and names no account for that.
func offerWhileHeld(v *console.Visit, u payment.Unmatched, c *console.Card) {
	v.AwaitScreening(c, "")
	if !u.Held(v.View, payment.AsReturn) {
		c.Unusual = []console.HTML{"It can only be returned to its payer"}
		c.Acts = []console.Ask{clearAsk(v, u, payment.AsReturn, "Return…", payerFields(v, u)...)}
	}
}

func clearAsk(v *console.Visit, u payment.Unmatched, as payment.ClearAs, open string, fields ...console.Field) console.Ask {
	words, counts := clearingWords(u, as), "It counts at once."
	if act := (payment.Clear{Tenant: u.Tenant, As: as}).Act(); act.TakesTwo(v.View) {
		counts = "A second person has to agree."
	}
	reachesCustomer := as == payment.AsCredit || as == payment.AsDebit
	if reachesCustomer && store.VersionOf(v.View) >= 5 {
		fields = append(fields, console.NoPayoutField)
	}
	note := console.Field{Name: "reason", Label: "Note", Hint: "Staff and auditors will read this.", Optional: true}
	if as == payment.AsDismissed {
		note.Label = "What was done"
		note.Optional = false
	}
	return console.Ask{
		Open: open, Question: console.Text("<b>%v</b>? %v %v", words.button, words.next, counts), Fields: append(fields, note), Button: words.button,
		Request: console.Post(v.Console().Root()+linesPath+"/clear", map[string]any{"tenant": u.Tenant, "id": u.ID, "as": as}),
		Done:    console.Text("<b>%v.</b>", words.done), Refused: "Not cleared",
	}
}

// clearing is the words for one way to clear a line.
type clearing struct {
	button, done string // "Return 7.00 KZT", "Returned 7.00 KZT"
	next         string // what a yes brings about
}

func clearingWords(u payment.Unmatched, as payment.ClearAs) clearing {
	sum := console.Sum(u.Amount, u.Currency)
	own := func(what string) clearing {
		return clearing{"Book " + sum + " as " + what, "Booked " + sum + " as " + what, "What customers are owed does not change."}
	}
	switch {
	case as == payment.AsCredit:
		return clearing{"Credit " + sum, "Credited " + sum, "It can be spent at once."}
	case as == payment.AsDebit:
		return clearing{"Take " + sum, "Took " + sum, "What the balance does not cover becomes a debt."}
	case as == payment.AsReturn:
		return clearing{"Return " + sum, "Approved the return of " + sum, "It leaves with the next file for the bank."}
	case as == payment.AsPayout && u.Debit:
		return clearing{"Settle the payout", "Settled the payout", "What the bank has debited beyond its amount is booked as a charge."}
	case as == payment.AsPayout:
		return clearing{"Return the payout", "Returned the payout", "The customer gets all of it back, and what the banks have kept is booked as a charge."}
	case as == payment.AsSplit:
		return clearing{"Split " + sum, "Split " + sum, "Its payouts are settled. Each further amount, and any rest, waits as a line of its own."}
	case as == payment.AsCharge && u.Debit:
		return own("a charge")
	case as == payment.AsCharge:
		return own("a refunded charge")
	case as == payment.AsInterest && u.Debit:
		return own("interest paid")
	case as == payment.AsInterest:
		return own("interest earned")
	}
	return clearing{"Close line", "Closed the line", "No balance changes, and it can never be booked."}
}

// payerFields are filled in with what the bank has stated.
func payerFields(v *console.Visit, u payment.Unmatched) []console.Field {
	line, details := v.Stated(u)
	text := "Return of your transfer"
	if line.Day != 0 {
		text += " of " + line.Day.String()
	}
	message := []rune(text + ", reference " + cmp.Or(details.EndToEnd, u.Reference, details.Text, u.External))
	return append([]console.Field{
		{Name: "name", Label: "Payer’s name", Value: details.Name},
		{Name: "account", Label: "Payer’s account", Value: details.Account, Hint: "An IBAN, or a national number."},
		{Name: "bic", Label: "BIC of the payer’s bank", Optional: true},
		{Name: "message", Label: "Text for the payer", Value: string(message[:min(len(message), maxMessageLength)])},
	}, console.AddressFields("address")...)
}

func payerFacts(to payment.BankAccount) console.Facts {
	return console.Facts{
		console.F("Return to", to.Owner), console.F("To account", to.Number), console.F("BIC", to.BIC),
		console.F("Address", to.Address.String()), console.F("Text for the payer", to.Note),
	}
}

// returnQueue is the returns that are on their way to payers.
func returnQueue(platform string, roles []string) console.Queue {
	return console.QueueOf[payment.Payment]{
		Kind: "Returns to payers", Roles: roles, Bank: true, Value: console.PaymentValue,
		Rows: func(v *console.Visit) iter.Seq2[store.Cursor, payment.Payment] {
			return payment.OpenReturns(v.View, platform)
		},
		Matter: func(_ *console.Visit, p payment.Payment) console.Matter {
			return console.Matter{ID: p.ID, Since: p.CreatedAt}
		},
		Head: func(v *console.Visit, p payment.Payment) console.Card {
			return console.Card{
				Title: console.Text("Return of credit %v", p.Out.Line), Sum: console.Amount(p.Amount, p.Currency),
				Asked: console.Text("Approved %v.", v.When(p.ApprovedAt)),
			}
		},
		Fill: func(v *console.Visit, p payment.Payment, c *console.Card) {
			c.Facts = append(payerFacts(personal.Value[payment.BankAccount](v.People, p.Destination)), console.F("Payout", console.Mono(p.ID)))
			c.Checked = []console.HTML{console.Text("It leaves with the next %v", console.Mono("coffer payment export --tenant "+platform))}
			if p.Out.Batch != 0 {
				c.Checked = []console.HTML{console.Text("File %v has taken it to the bank", p.Out.Batch)}
			}
			v.CheckLeftOut(platform, p.ID, c)
			c.Timeline = v.PayoutTimeline(&p)
			c.Note = "Only the bank’s answer ends it. If it fails or comes back, its line waits again."
			if p.Held(v.View) {
				v.AwaitScreening(c, "")
			}
		},
	}
}
