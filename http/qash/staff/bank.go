package staff

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/http/api/personal"
	"coffer/http/console"
)

// enterFact asks a second operator to book what the bank says.
func enterFact(kind payment.ManualKind, sum string, facts map[string]any, fields ...console.Field) console.Ask {
	body, words := maps.Clone(facts), strings.ToLower(console.Words(kind))
	body["type"] = strings.ToUpper(string(kind))
	return console.Ask{
		Open: "Enter as " + words + "…", Question: console.Text("Book <b>%v</b> as “%v”? A second operator must approve the entry.", sum, words), Fields: fields,
		Button: "Enter " + sum, Request: asOperator(http.MethodPost, "/entries", body), Refused: "Not entered",
		Done: "<b>The entry is pending approval.</b> Nothing is booked until a second operator approves it.",
	}
}

// payoutQueue is the payouts that are on their way.
func payoutQueue() console.Queue {
	return console.QueueOf[payment.Payment]{
		Kind: "Payouts", Roles: deciders, Bank: true, Index: console.WaitingPayouts(identity.Qash, payment.Approved),
		Value: console.PaymentValue, Fill: fillPayout,
		Matter: func(v *console.Visit, p payment.Payment) console.Matter {
			if v.Booking(identity.Qash, p.ID) {
				return console.Matter{}
			}
			return console.Matter{ID: p.ID, Since: p.CreatedAt, Audited: &desk}
		},
		Head: func(v *console.Visit, p payment.Payment) console.Card {
			return console.Card{
				Title: console.Text("Payout %v of %v", p.Out.Reference, nameOfPartner(v, p.Tenant)), Sum: console.Amount(p.Amount, p.Currency),
				Asked: console.Text("The partner ordered this payout %v.", v.When(p.CreatedAt)),
			}
		},
	}
}

func fillPayout(v *console.Visit, p payment.Payment, c *console.Card) {
	to := personal.Value[payment.BankAccount](v.People, p.Destination)
	account := "Checking account "
	if to.Savings {
		account = "Savings account "
	}
	c.Facts = console.Facts{
		console.F("To", account+to.Number), console.F("Bank", strings.TrimSpace(to.BankName+" "+to.BankCode)),
		console.F("Payee", to.Owner+", "+to.DocumentType+" "+to.DocumentNumber), console.F("From", v.Person(p.Tenant, p.Owner)), console.F("Payout", console.Mono(p.ID)),
	}
	c.Timeline = v.PayoutTimeline(&p)
	v.CheckLeftOut(identity.Qash, p.ID, c)
	c.Check(p.Out.Batch != 0, console.Text("The payout is in payout file %v for the bank. Do not pay it by hand", p.Out.Batch), "The payout is not in any payout file")
	c.Check(!settlement.Covered(v.View, p.Tenant), "The partner’s funds do not cover this payout. Do not pay it by hand", "The partner’s funds cover this payout")
	sum, facts := console.Sum(p.Amount, p.Currency), map[string]any{"paymentId": p.ID}
	id := console.Field{Name: "bankReference", Label: "Bank’s id", Hint: "The transaction’s id on the bank statement. Each id can be booked only once."}
	c.Acts = []console.Ask{enterFact(payment.PayoutSettled, sum, facts, id), enterFact(payment.PayoutReturned, sum, facts, id)}
	c.Note = "If you pay this payout by hand, enter it as settled before the next payout file is exported. Otherwise it is paid twice."
	if p.Undispatched() && p.Waits(v.View) && !v.IsScreened(&p) {
		c.Unusual = append(c.Unusual, console.Text("The payout is held back, because %v. Do not pay it by hand", whyHeldBack(v, &p)))
		c.Acts = c.Acts[1:]
		c.Note = "It leaves with the next payout file once that has ended. To cancel it, enter it as returned."
	}
	v.CheckScreening(c, &p, enterFact(payment.PayoutReturned, sum, facts, id))
}

func whyHeldBack(v *console.Visit, p *payment.Payment) string {
	if p.PartnerIsSuspended(v.View) {
		return "its partner is suspended"
	}
	return "its user is suspended, banned or no longer verified"
}

// offerForLine puts the entries that may explain a line before the ways to clear it.
func offerForLine(v *console.Visit, u payment.Unmatched, c *console.Card) {
	ofPayout, ofPartner := payment.PayoutReturned, []payment.ManualKind{payment.Funded}
	if u.Debit {
		ofPayout, ofPartner = payment.PayoutSettled, []payment.ManualKind{payment.Withdrawn, payment.FundingReversed}
	}
	if p, ok := payment.Get(v.View, identity.Qash, u.Payment); ok && p.Direction == payment.Out && u.Reason != payment.ReturnFailed {
		c.Acts = slices.Insert(c.Acts, 0, enterFact(ofPayout, console.Sum(p.Amount, p.Currency), map[string]any{"paymentId": p.ID, "bankReference": u.External}))
		return
	}
	facts, partner := map[string]any{"amount": int64(u.Amount), "asset": u.Currency, "bankReference": u.External}, v.PartnerField(identity.Qash, "partnerId")
	partner.Value = string(c.Suggested)
	for i, kind := range ofPartner {
		c.Acts = slices.Insert(c.Acts, i, enterFact(kind, console.Sum(u.Amount, u.Currency), facts, partner))
	}
}
