package console

import (
	"cmp"

	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/store"
)

// Booking tells that a wish waits to book a payment or a bank's line, by any id of theirs, or to
// decide a case of screening. The wish then stands in its place.
func (v *Visit) Booking(tenant string, id store.ID) bool { return v.BookingWish(tenant, id) != "" }

// BookingWish is the id of that wish, or empty.
func (v *Visit) BookingWish(tenant string, id store.ID) store.ID {
	if v.bookings == nil {
		v.bookings = map[string]map[store.ID]store.ID{}
	}
	if v.bookings[tenant] == nil {
		v.bookings[tenant] = bookings(v, tenant)
	}
	if v.clearings == nil {
		v.clearings = clearings(v)
	}
	return cmp.Or(v.clearings[id], v.bookings[tenant][id])
}

// bookings has the waiting wishes of a tenant by the payments and lines that they would book. It reads all of them,
// because staff would pay a payout again whose wish it has missed.
func bookings(v *Visit, tenant string) map[store.ID]store.ID {
	ids := map[store.ID]store.ID{}
	for _, w := range Wishes(tenant)(v) {
		deposit, manual := approval.InputOf(w.Act, payment.ConfirmCheckout), approval.InputOf(w.Act, payment.BookByHand)
		ids[cmp.Or(deposit.ID, manual.Payout, approval.InputOf(w.Act, payment.SettlePayout).ID, approval.InputOf(w.Act, payment.EndUnmatched).ID)] = w.ID
		ids[store.ID(cmp.Or(deposit.External, manual.External))] = w.ID
	}
	delete(ids, "")
	return ids
}

// clearings has the waiting wishes of the console's own staff by the lines that they would clear and the cases that they would decide.
func clearings(v *Visit) map[store.ID]store.ID {
	ids := map[store.ID]store.ID{}
	for _, w := range Wishes(v.console.tenant)(v) {
		ids[cmp.Or(approval.InputOf(w.Act, payment.ClearLine).ID, approval.InputOf(w.Act, screening.Decide).Case)] = w.ID
		for _, line := range clerk.InputOf(new(approval.InputOf(w.Act, clerk.Do)), book.BookLine).OtherLines {
			ids[line] = w.ID
		}
	}
	delete(ids, "")
	return ids
}

// Side is what a line is called: "debit" or "credit".
func Side(debit bool) string {
	if debit {
		return "debit"
	}
	return "credit"
}

// Stated returns a line as its bank has stated it. Both are empty where no import has kept it.
func (v *Visit) Stated(u payment.Unmatched) (line payment.Line, details payment.Details) {
	if u.Rail == payment.Bank {
		line, _ = payment.LineOf(v.View, u.Tenant, u.External)
	}
	return line, personal.Value[payment.Details](v.People, line.Details)
}

func (v *Visit) statedFacts(u payment.Unmatched) (facts Facts) {
	line, details := v.Stated(u)
	if line.Day != 0 {
		facts = append(facts, F("Booked on", line.Day.String()))
	}
	if line.ValueDay != 0 && line.ValueDay != line.Day {
		facts = append(facts, F("Value date", line.ValueDay.String()))
	}
	party := "Payer"
	if u.Debit {
		party = "Payee"
	}
	return append(facts, F(party, details.Name), F(party+"’s account", details.Account), F("Text", Typed(details.Text)),
		F("End-to-end id", details.EndToEnd), F("Bank’s code", details.Code))
}

// DescribeLine adds to a card what is known of an unmatched line.
func (v *Visit) DescribeLine(u payment.Unmatched, c *Card) {
	c.Facts = append(c.Facts, BankAccountFact(v.View, u.Tenant))
	c.Facts = append(c.Facts, v.statedFacts(u)...)
	label := "Bank’s reference"
	if u.Rail != payment.Bank {
		c.Facts = append(c.Facts, F("Reported by", Words(u.Rail)))
		label = "Provider’s id"
	}
	c.Facts = append(c.Facts, F(label, Mono(u.External)), F("Deposit reference", u.Reference))
	if p, ofLedger := payment.LedgerPayout(v.View, u.Payment); ofLedger {
		c.Facts = append(c.Facts, F("Related payout", Link(PayoutPath(&p), p.Out.Reference)))
	} else if p, ok := payment.Get(v.View, u.Tenant, u.Payment); ok && p.Owner != "" {
		c.Facts = append(c.Facts, F("Possible match", Text("%v, requested by %v %v", Sum(p.Amount, p.Currency), v.Person(p.Tenant, p.Owner), v.When(p.CreatedAt))))
	} else if ok {
		c.Facts = append(c.Facts, F("Belongs to", Text("%v<br>%v", Sum(p.Amount, p.Currency), Mono(p.ID))), F("The bank’s reason", v.People.Text(p.Reason)))
	}
	switch why, isRisk := v.WhyUnmatched(&u); {
	case u.Cleared == payment.AsPosted: // The card is about undoing it.
	case isRisk:
		c.Unusual = append(c.Unusual, why)
	default:
		c.Facts = append(c.Facts, F("Why unmatched", why))
	}
	c.Facts = append(c.Facts, v.RecallFacts(&u)...)
	if u.Rail == payment.Bank && u.Waits() && u.ReturnWasSent(v.View) {
		c.Unusual = append(c.Unusual, "The return of this money was sent to the bank before a backup was restored. The restored data lacks that return. Return the line again: this only records the return, and sends no second payment")
	}
}

// WhyUnmatched says why a line is unmatched. It reports whether that reason is a risk, such as money that may be counted twice.
// The text for a risk also says what to do about it.
func (v *Visit) WhyUnmatched(u *payment.Unmatched) (why HTML, isRisk bool) {
	reversal := v.WhyReversalWaits(u)
	switch {
	case u.TakenBack > 0:
		return Text("The bank has recalled %v of this credit, and the recall is booked. Book the same amount of this line to the account that was charged for the recall. You can then return any remainder to the payer", Sum(u.TakenBack, u.Currency)), true
	case v.MayBePosted(u):
		return "This line may be a duplicate of money that is booked already. If an unmatched transaction records this money, match the two. If another statement line records it, dismiss this line", true
	case reversal != "":
		return Plain(reversal), true
	case u.Undone && u.Reason == payment.NoMatch:
		return "Staff have undone this line’s earlier booking or match", false
	}
	if reason := reasonOf(u.Reason); reason.IsOrdinary {
		return Plain(reason.Meaning), false
	}
	return Plain(WhyItWaits(u.Reason)), true
}

// Line is what a person has typed in as a line of a statement.
type Line struct {
	External string
	Debit    bool
	Amount   ledger.Amount
	Currency string
}

// CheckLine adds to a card whether a statement says the same.
func (v *Visit) CheckLine(platform string, typed Line, c *Card) {
	c.Facts = append(c.Facts, F("Bank’s id", typed.External))
	u, stated := payment.FindUnmatched(v.View, platform, payment.Bank, typed.External)
	if !stated {
		c.Unusual = append(c.Unusual, "No imported statement shows this payment. Confirm it with the bank before you approve")
		return
	}
	c.Facts = append(c.Facts, v.statedFacts(u)...)
	says := Text("The bank statement shows a %v of %v under this transaction id", Side(u.Debit), Sum(u.Amount, u.Currency))
	c.Check(typed != Line{typed.External, u.Debit, u.Amount, u.Currency}, says+", which differs from what this request would book", says)
}

// NoPayoutField lets staff book a line that payment.Unmatched.CheckNotPayout would refuse. A form shows it only after that refusal.
var NoPayoutField = Field{Name: "noPayout", Label: "If the account has a payout of about this sum", Flag: true, After: payment.ErrMayBePayout.Code, Choices: []Choice{
	{Value: "false", Label: "Book nothing"}, {Value: "true", Label: "Book it, because the line is not that payout"},
}}
