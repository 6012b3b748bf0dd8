package staff

import (
	"iter"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

var bankID = console.Field{Name: "externalRef", Label: "Bank’s id", Hint: "The transaction’s id on the bank statement. Each id can be booked only once."}

// depositQueue is the transfers that customers have announced.
func depositQueue() console.Queue {
	return console.QueueOf[payment.Payment]{
		Kind: "Deposits", Roles: payAdmins, Bank: true, Matter: paymentMatter, Value: console.PaymentValue,
		Index: console.WaitingPayments(identity.AEVION, func(v *console.Visit, after store.Cursor) iter.Seq2[store.Cursor, payment.Payment] {
			return payment.ByStatus(v.View, identity.AEVION, payment.In, payment.Requested, after)
		}),
		Head: func(v *console.Visit, p payment.Payment) console.Card {
			return console.Card{
				Title: console.Text("Deposit %v of %v", p.In.Reference, v.Name(p.Tenant, p.Owner)), Sum: console.Amount(p.Amount, p.Currency),
				Asked: console.Text("The customer announced this bank transfer %v.", v.When(p.CreatedAt)),
			}
		},
		Fill: func(v *console.Visit, p payment.Payment, c *console.Card) {
			ask := creditDeposit(v, &p, "the amount received", nil)
			ask.Fields = []console.Field{bankID, {Name: "amount", Label: "Amount in " + p.Currency, Currency: p.Currency, Hint: "The amount on the bank statement."}}
			c.Facts, c.Acts, c.Note = depositFacts(v, &p), []console.Ask{ask}, console.Text("If no money arrives, the deposit expires %v.", v.When(p.In.ExpiresAt))
		},
	}
}

func depositFacts(v *console.Visit, p *payment.Payment) console.Facts {
	return console.Facts{console.F("To", console.Text("%v, %v wallet", v.Person(p.Tenant, p.Owner), p.Currency)), console.F("Reference", console.Mono(p.In.Reference))}
}

func creditDeposit(v *console.Visit, p *payment.Payment, sum string, body map[string]any) console.Ask {
	return console.Ask{
		Open: "Credit…", Question: console.Text("Credit <b>%v</b> to %v? %v", sum, v.Name(p.Tenant, p.Owner), whenItCounts(v)), Button: "Credit " + sum,
		Request: decision("deposits", p.ID, "confirm", body), Refused: "Not credited",
		Done: console.Text("<b>Credited %v</b> to %v.", sum, v.Person(p.Tenant, p.Owner)),
	}
}

func offerForLine(v *console.Visit, u payment.Unmatched, c *console.Card) {
	p, known := payment.Get(v.View, u.Tenant, u.Payment)
	switch {
	case u.Debit || u.Rail != payment.Bank:
	case known && p.Direction == payment.In && p.External == "" && p.Currency == u.Currency:
		c.Acts = slices.Insert(c.Acts, 0, creditDeposit(v, &p, console.Sum(u.Amount, u.Currency), map[string]any{"externalRef": u.External, "amount": int64(u.Amount)}))
	default:
		c.Note = "If this statement line is the bank transfer for a deposit that a customer announced, credit that deposit under “Waiting for the bank”."
	}
	c.Acts = append(c.Acts, console.Ask{
		Open: "Dismiss…", Question: console.Text("Dismiss this statement line? No balance changes, and the line can never be credited afterwards. %v", whenItCounts(v)),
		Fields: []console.Field{{Name: "reason", Label: "What was done", Hint: "For example: sent back to the payer. Staff and auditors will read this."}},
		Button: "Dismiss the line", Request: decision("unmatched", u.ID, "end", nil), Done: "<b>Dismissed the line.</b>", Refused: "Not dismissed",
	})
}
