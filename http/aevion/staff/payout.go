package staff

import (
	"cmp"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/http/api/personal"
	"coffer/http/console"
)

// payoutQueue is the payouts that nobody has approved yet.
func payoutQueue() console.Queue {
	return console.QueueOf[payment.Payment]{
		Kind: "Payouts", Roles: payAdmins, Index: console.WaitingPayouts(identity.AEVION, payment.Requested),
		Matter: paymentMatter, Value: console.PaymentValue, Head: payoutHead, Fill: fillPayout,
	}
}

// sentQueue is those that are on their way.
func sentQueue() console.Queue {
	return console.QueueOf[payment.Payment]{
		Kind: "Payouts", Roles: payAdmins, Bank: true, Index: console.WaitingPayouts(identity.AEVION, payment.Approved),
		Matter: paymentMatter, Value: console.PaymentValue, Head: payoutHead, Fill: fillSent,
	}
}

func paymentMatter(v *console.Visit, p payment.Payment) console.Matter {
	if v.Booking(p.Tenant, p.ID) || p.Direction == payment.In && p.Rail != payment.Bank {
		return console.Matter{}
	}
	hasAsked := p.Status == payment.Requested && v.Concerned(p.Out.AskedBy)
	return console.Matter{ID: p.ID, Since: p.CreatedAt, Own: v.Concerned(p.Owner), Others: hasAsked || p.Held(v.View)}
}

func payoutHead(v *console.Visit, p payment.Payment) console.Card {
	approval := console.HTML("One approval is enough.")
	if p.DecidedBy != "" {
		approval = console.Text("%v approved %v.", v.Name(p.Tenant, p.DecidedBy), v.When(p.ApprovedAt))
	}
	asker := console.HTML("The customer")
	title := console.Text("Payout to %v", v.Name(p.Tenant, p.Owner))
	if p.Out.AskedBy != "" {
		title = console.Text("Payout of unclaimed money: %v", v.AccountName(p.Wallet))
		asker = console.Text("%v", v.Name(p.Tenant, p.Out.AskedBy))
	}
	return console.Card{
		Title: title, Sum: console.Amount(p.Amount, p.Currency),
		Asked: console.Text("%v requested this payout %v. %v", asker, v.When(p.CreatedAt), approval),
	}
}

var payoutMethods = map[string]string{"card": "card", "kaspi": "Kaspi account"}

func destination(v *console.Visit, p *payment.Payment) string {
	number, _, _ := money.ReadAccount(v.People.Text(p.Destination))
	return cmp.Or(payoutMethods[p.Method], "account") + " " + number
}

// payee is the name that the bank gets, or would get if the payout were approved now.
func payee(v *console.Visit, p payment.Payment) string {
	if p.Status == payment.Requested {
		p.Out.Name = p.NameOnApproval(v.View, "")
	}
	return payment.Names{State: v.View, Open: v.People.Text}.Payee(&p)
}

func payoutFacts(v *console.Visit, p *payment.Payment) console.Facts {
	details := personal.Value[payment.BankAccount](v.People, p.Out.Details)
	return console.Facts{
		console.F("To", destination(v, p)),
		console.F("Payee", cmp.Or(payee(v, *p), "No name is known")),
		console.F("Address", details.Address.String()),
		console.F("Bank", strings.TrimSpace(details.BIC+" "+details.BankCode)),
		console.F("Reference", details.Note),
		console.F("From", console.Text("%v, %v wallet, remaining balance %v", v.Person(p.Tenant, p.Owner), p.Currency, console.Sum(wallet.Balance(v.View, p.Wallet), p.Currency))),
		console.F("Fee", console.Sum(p.Fee, p.Currency)+", already held with the amount"),
		console.F("Memo", v.People.Text(p.Memo)),
	}
}

func fillPayout(v *console.Visit, p payment.Payment, c *console.Card) {
	c.Facts, c.Note = payoutFacts(v, &p), "The money is held until the payout is approved or rejected."
	checkPayout(v, &p, c)
	sum, next := console.Sum(p.Amount, p.Currency), "The payout goes to the bank in the next payout file. After that you cannot cancel it."
	if p.Rail == payment.Sandbox {
		next = "This is the sandbox: no real money moves."
	}
	c.Acts = []console.Ask{{
		Open: "Approve…", Question: console.Text("Send <b>%v</b> to the %v? %v", sum, destination(v, &p), next), Button: "Send " + sum,
		Request: decision("payouts", p.ID, "approve", nil), Refused: "Not sent",
		Done: console.Text("<b>Approved %v to %v.</b> %v", sum, v.Name(p.Tenant, p.Owner), entryOf(p.Transaction, "See the entry")),
	}, rejectPayout(v, &p)}
	if p.NameOnApproval(v.View, "") == "" {
		c.Acts[0].Fields = []console.Field{{Name: "payeeName", Label: "Name of the payee", Optional: true, Hint: "The account holder’s name as the bank has it, if you know it."}}
	}
	c.Lapsed(p.Lapse(v.View))
	v.CheckScreening(c, &p, rejectPayout(v, &p))
}

func rejectPayout(v *console.Visit, p *payment.Payment) console.Ask {
	hint := v.Name(p.Tenant, p.Owner) + " will read this. " + console.Sum(p.Amount+p.Fee, p.Currency) + " will return to the wallet."
	return rejection("payout", hint, decision("payouts", p.ID, "reject", nil))
}

func fillSent(v *console.Visit, p payment.Payment, c *console.Card) {
	sum := console.Sum(p.Amount, p.Currency)
	c.Facts, c.Note = payoutFacts(v, &p), console.Text("The payout is in payout file %v for the bank.", p.Out.Batch)
	c.Acts = []console.Ask{{
		Open: "Mark paid…", Question: console.Text("Has the bank paid <b>%v</b> to the %v? %v", sum, destination(v, &p), whenItCounts(v)),
		Fields: []console.Field{bankID}, Button: "Mark " + sum + " paid",
		Request: decision("payouts", p.ID, "mark-paid", nil), Done: console.Text("<b>Marked %v paid.</b>", sum), Refused: "Not marked paid",
	}}
	c.Timeline = v.PayoutTimeline(&p)
	v.CheckLeftOut(p.Tenant, p.ID, c)
	if p.Status == payment.Approved {
		c.Acts, c.Note = append(c.Acts, rejectPayout(v, &p)), "The payout is not in a payout file yet."
		v.CheckScreening(c, &p, rejectPayout(v, &p))
	}
}

// offerForUnclaimed leads to the API's own route where one administrator may pay out an abandoned wallet, which the common
// form does not allow.
func offerForUnclaimed(v *console.Visit, m *unclaimed.Money, c *console.Card) {
	w, isWallet := wallet.Get(v.View, m.Tenant, m.Account)
	if !isWallet || !w.Abandoned(v.View) {
		return
	}
	c.Note = ""
	if m.Cause == unclaimed.AccountClosed {
		c.Note = "If the owner opens a wallet in this currency, the money moves there automatically."
	}
	if settings.FourEyes.Of(v.View) {
		return
	}
	c.Acts = []console.Ask{{
		Open: "Pay out…", Question: "This requests a payout of the whole balance, without a fee. The payout then needs approval.",
		Fields: append([]console.Field{
			{Name: "payeeName", Label: "Name of the payee"}, {Name: "destination", Label: "IBAN or account number"},
			{Name: "payeeBic", Label: "BIC of the payee’s bank", Optional: true},
		}, console.AddressFields("payeeAddress")...),
		Button: "Request the payout", Request: decision("unclaimed", w.ID, "payout", nil), Done: "<b>Requested the payout.</b>", Refused: "Not requested",
	}}
}
