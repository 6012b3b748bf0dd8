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
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

// Booking tells that a wish waits to book a payment or a bank's line, by any id of theirs, or to
// decide a case of screening. The wish then stands in its place.
func (v *Visit) Booking(tenant string, id store.ID) bool { return v.bookingWish(tenant, id) != "" }

// bookingWish is the id of that wish, or empty.
func (v *Visit) bookingWish(tenant string, id store.ID) store.ID {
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

var whyUnmatched = map[string]string{
	payment.Screening:     string(waitsForScreening),
	payment.NoCheckout:    "No deposit has its reference",
	payment.PaidBefore:    "Other money has paid its deposit before",
	payment.OtherAmount:   "The amount is not the expected one",
	payment.OtherCurrency: "The currency is not the expected one",
	payment.WalletClosed:  "The wallet or account has been closed",
	payment.OtherFacts:    "The bank’s id came before, with other facts",
	payment.RefundFailed:  "A refund did not reach the card",
	payment.Attached:      "Its payout had ended before, so nothing was posted",
	payment.NoPayout:      "It names no payout",
	payment.OtherState:    "Its payout has ended in another way",
	payment.NoReturn:      "It names a payout, but the bank does not call it a return",
	payment.NoAccount:     "It names no account of ours, or several",
	payment.NoPartner:     "No partner has its reference",
	payment.NoMatch:       "It names no payout, transaction or account that fits",
	payment.Conflicting:   "It names two transactions, or a transaction and another account",
	payment.PayoutLost:    "It names a payout that a restore has lost. The ledger’s program has to order that again",
	payment.ReturnSent:    "Its payer has this money again",
	payment.ReturnFailed:  "Its return to the payer was stopped, or the bank has refused or returned that",

	payment.Doubtful:   "This may be a second mention of money that is booked already. If it is the same money, dismiss the line: anything else counts it twice",
	payment.Recalled:   "The bank has taken this money back by a debit that waits too. Dismiss both",
	payment.BatchTotal: "This is the sum of a batch, whose parts may come in another file. Import that first: they could count a second time",

	payment.ACHReturn:     "It credits ACH returns that no file has brought yet, or it fits several. Import the bank’s file of returns: that gives the money back",
	payment.Unplanned:     "It would have booked something else than two people have approved with its file",
	payment.SeveralPayees: "It has several references. Give each customer their share, or return it",
	bankimport.Withdrawn:  "The bank has withdrawn an entry that an earlier file had as booked, and this is its opposite. Check it at the bank, then undo what that entry has booked",
}

// WhyItWaits words the reason for which a line fits no payment.
func WhyItWaits(reason string) string { return cmp.Or(whyUnmatched[reason], Words(reason)) }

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
	c.Facts = append(c.Facts, v.statedFacts(u)...)
	c.Facts = append(c.Facts, F("Rail", Words(u.Rail)), F("External id", Mono(u.External)), F("Reference", u.Reference))
	if p, ofLedger := payment.LedgerPayout(v.View, u.Payment); ofLedger {
		c.Facts = append(c.Facts, F("Payout that it names", Link(PayoutPath(&p), p.Out.Reference)))
	} else if p, ok := payment.Get(v.View, u.Tenant, u.Payment); ok && p.Owner != "" {
		c.Facts = append(c.Facts, F("Possible match", Text("%v that %v asked for %v", Sum(p.Amount, p.Currency), v.Person(p.Tenant, p.Owner), v.When(p.CreatedAt))))
	} else if ok {
		c.Facts = append(c.Facts, F("Belongs to", Text("%v<br>%v", Sum(p.Amount, p.Currency), Mono(p.ID))), F("The bank’s reason", v.People.Text(p.Reason)))
	}
	why := Plain(cmp.Or(v.WhyReversalWaits(&u), WhyItWaits(u.Reason)))
	if v.MayBePosted(&u) {
		why = "This may be a second mention of money that is booked already. If a transaction without a line has it, match the two. If another line has it, dismiss this one"
	}
	if u.TakenBack > 0 {
		why = Text("The bank has taken %v of it back, and that is booked. Book as much where the recall has gone. Any rest can then be returned", Sum(u.TakenBack, u.Currency))
	}
	c.Unusual = append(c.Unusual, why)
	c.Facts = append(c.Facts, v.RecallFacts(&u)...)
	if u.Rail == payment.Bank && u.Waits() && u.ReturnWasSent(v.View) {
		c.Unusual = append(c.Unusual, "Its return went to the bank before a restore. Return it again: that books it, and sends nothing")
	}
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
		c.Unusual = append(c.Unusual, "No imported statement shows this. Find it at the bank before you agree")
		return
	}
	c.Facts = append(c.Facts, v.statedFacts(u)...)
	says := Text("A statement has a %v of %v under this id", Side(u.Debit), Sum(u.Amount, u.Currency))
	c.Check(typed != Line{typed.External, u.Debit, u.Amount, u.Currency}, says+", which is not what would be booked", says)
}

// NoPayoutField lets staff book a line that payment.Unmatched.CheckNotPayout would refuse.
var NoPayoutField = Field{Name: "noPayout", Label: "If the account has a payout of about as much", Flag: true, Choices: []Choice{
	{Value: "false", Label: "Book nothing"}, {Value: "true", Label: "Book it, because the line is not that payout"},
}}
