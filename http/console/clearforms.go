package console

import (
	"cmp"
	"iter"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/http/personal"
	"coffer/store"
)

// longestMessage is what is left for a payer to read of the 140 characters of a transfer's text,
// which begins with the id of the payout.
const longestMessage = 100

// offerClearing adds the ways in which a line can be cleared. AEVION has a route of its own to
// dismiss one, which takes those of Stripe too.
func (v *Visit) offerClearing(u payment.Unmatched, c *Card) {
	if u.Rail != payment.Bank {
		return
	}
	if store.VersionOf(v.View) < payment.ClearLine.Since {
		c.Note = Text("It can be cleared here once the upgrade is finalized. An operator dismisses it with %v.", Mono("coffer payment dismiss "+u.ID))
		return
	}
	if !u.Debit {
		payee, noun := v.payeeField(u)
		c.Acts = append(c.Acts, v.clearAsk(u, payment.AsCredit, "Credit to "+noun+"…", payee), v.clearAsk(u, payment.AsReturn, "Return…", v.payerFields(u)...))
	}
	if store.VersionOf(v.View) >= payment.DebitVersion && u.MayBeTaken(v.View) {
		customer, noun := v.payeeField(u)
		c.Acts = append(c.Acts, v.clearAsk(u, payment.AsDebit, "Take from "+noun+"…", customer))
	}
	c.Acts = append(c.Acts, v.clearAsk(u, payment.AsCharge, "Book as charge…"), v.clearAsk(u, payment.AsInterest, "Book as interest…"))
	if u.Tenant != identity.AEVION {
		c.Acts = append(c.Acts, v.clearAsk(u, payment.AsDismissed, "Close…"))
	}
}

func (v *Visit) clearAsk(u payment.Unmatched, as payment.ClearAs, open string, fields ...Field) Ask {
	words, counts := clearingWords(u, as), "It counts at once."
	if act := (payment.Clear{Tenant: u.Tenant, As: as}).Act(); act.TakesTwo(v.View) {
		counts = "A second person has to agree."
	}
	note := Field{Name: "reason", Label: "Note", Hint: "Staff and auditors will read this.", Optional: true}
	if as == payment.AsDismissed {
		note.Label, note.Optional = "What was done", false
	}
	return Ask{
		Open: open, Question: Text("<b>%v</b>? %v %v", words.button, words.next, counts), Fields: append(fields, note), Button: words.button,
		Request: Post(v.console.root+linesPath+"/clear", map[string]any{"tenant": u.Tenant, "id": u.ID, "as": as}),
		Done:    Text("<b>%v.</b>", words.done), Refused: "Not cleared",
	}
}

// clearing is the words for one way to clear a line.
type clearing struct {
	button, done string // "Return 7.00 KZT", "Returned 7.00 KZT"
	next         string // what a yes brings about
}

func clearingWords(u payment.Unmatched, as payment.ClearAs) clearing {
	sum := Sum(u.Amount, u.Currency)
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
func (v *Visit) payerFields(u payment.Unmatched) []Field {
	line, details := v.stated(u)
	text := "Return of your transfer"
	if line.Day != 0 {
		text += " of " + line.Day.String()
	}
	message := []rune(text + ", reference " + cmp.Or(details.EndToEnd, u.Reference, details.Text, u.External))
	return append([]Field{
		{Name: "name", Label: "Payer’s name", Value: details.Name},
		{Name: "account", Label: "Payer’s account", Value: details.Account, Hint: "An IBAN, or a national number."},
		{Name: "bic", Label: "BIC of the payer’s bank", Optional: true},
		{Name: "message", Label: "Text for the payer", Value: string(message[:min(len(message), longestMessage)])},
	}, AddressFields("address")...)
}

func payerFacts(to payment.BankAccount) Facts {
	return Facts{F("Return to", to.Owner), F("To account", to.Number), F("BIC", to.BIC), F("Address", to.Address.String()), F("Text for the payer", to.Note)}
}

// returnQueue is the returns that are on their way to payers.
func returnQueue(platform string, roles []string) Queue {
	return QueueOf[payment.Payment]{
		Roles: roles, Bank: true,
		Rows:   func(v *Visit) iter.Seq2[store.Cursor, payment.Payment] { return payment.OpenReturns(v.View, platform) },
		Matter: func(_ *Visit, p payment.Payment) Matter { return Matter{ID: p.ID, Since: p.CreatedAt} },
		Head: func(v *Visit, p payment.Payment) Card {
			return Card{Title: Text("Return of credit %v", p.Out.Line), Sum: Amount(p.Amount, p.Currency), Asked: Text("Approved %v.", v.When(p.ApprovedAt))}
		},
		Fill: func(v *Visit, p payment.Payment, c *Card) {
			c.Facts = append(payerFacts(personal.Value[payment.BankAccount](v.People, p.Destination)), F("Payout", Mono(p.ID)))
			c.Checked = []HTML{Text("It leaves with the next %v", Mono("coffer payment export --tenant "+platform))}
			if p.Out.Batch != 0 {
				c.Checked = []HTML{Text("File %v has taken it to the bank", p.Out.Batch)}
			}
			v.CheckLeftOut(platform, p.ID, c)
			c.Note = "Only the bank’s answer ends it. If it fails or comes back, its line waits again."
		},
	}
}
