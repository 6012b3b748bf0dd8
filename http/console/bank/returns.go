package bank

import (
	"cmp"
	"iter"
	"strings"

	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/service/bank/bankexport"
	"coffer/store"
)

// maxMessageLength is what is left for a payer to read of the 140 characters of a transfer's text,
// which begins with the id of the payout.
const maxMessageLength = 100

// payerFields are filled in with what the bank has stated.
func payerFields(v *console.Visit, u payment.Unmatched) []console.Field {
	line, details := v.Stated(u)
	text := "Return of your transfer"
	if line.Day != 0 {
		text += " of " + line.Day.String()
	}
	external := u.External
	if line.IsPiece { // Only the books know the number of a piece.
		external, _, _ = strings.Cut(external, "+")
		text = strings.Replace(text, "Return", "Partial return", 1)
	}
	message := []rune(text + ", reference " + cmp.Or(details.EndToEnd, u.Reference, details.Text, external))
	fields := []console.Field{
		{Name: "name", Label: "Payer’s name", Value: details.Name},
		{Name: "account", Label: "Payer’s account", Value: details.Account, Hint: "An IBAN, or a national number."},
		{Name: "bic", Label: "BIC of the payer’s bank", Optional: true, InRow: true},
		{Name: "bankCode", Label: "National code of that bank", Optional: true, InRow: true},
		{Name: "message", Label: "Text for the payer", Value: string(message[:min(len(message), maxMessageLength)])},
	}
	if _, sendsACH := payment.OriginatorOf(v.View, u.Tenant); sendsACH {
		fields = append(fields, savingsField())
	}
	for _, f := range console.AddressFields("address") {
		f.Fold = "Add the payer’s address, which a payment abroad may need"
		fields = append(fields, f)
	}
	return fields
}

// retiredFact says why a credit at a retired bank account cannot be returned, and what staff can do instead.
func retiredFact(v *console.Visit, u *payment.Unmatched) console.Fact {
	text := console.Text("The bank account %v is retired, so no money can be returned from it. ", payment.BankAccountOf(u.Tenant))
	if u.Held(v.View, payment.AsCredit) {
		text += console.Text("An operator must first put it back in use with %v.", console.Mono("coffer payment bind"))
	} else {
		text += "Book the line to a liability, and let your application pay that money out from another bank account."
	}
	return console.F("To return it", text)
}

func savingsField() console.Field {
	kinds := []console.Choice{{Value: "false", Label: "Checking"}, {Value: "true", Label: "Savings"}}
	return console.Field{Name: "savings", Label: "Kind of account", Choices: kinds, Flag: true, Optional: true}
}

func payerFacts(to payment.BankAccount) console.Facts {
	account := to.Number
	if to.Savings {
		account += " (savings)"
	}
	return console.Facts{
		console.F("Return to", to.Owner), console.F("To account", account), console.F("BIC", to.BIC), console.F("Bank code", to.BankCode),
		console.F("Address", to.Address.String()), console.F("Text for the payer", to.Note),
	}
}

// ReturnQueues are the returns of some bank accounts: those on their way to payers, and those that an export has left out.
func ReturnQueues(roles []string, tenants func(*console.Visit) []string) []console.Queue {
	return []console.Queue{returnQueue(roles, tenants, false), returnQueue(roles, tenants, true)}
}

func returnQueue(roles []string, tenants func(*console.Visit) []string, ofStuck bool) console.Queue {
	return console.QueueOf[payment.Payment]{
		Kind: "Returns to payers", Roles: roles, Bank: !ofStuck, Value: console.PaymentValue,
		Rows: func(v *console.Visit) iter.Seq2[store.Cursor, payment.Payment] {
			return func(yield func(store.Cursor, payment.Payment) bool) {
				for _, tenant := range tenants(v) {
					for at, p := range payment.OpenReturns(v.View, tenant) {
						if !yield(at, p) {
							return
						}
					}
				}
			}
		},
		Matter: func(v *console.Visit, p payment.Payment) console.Matter {
			if _, isStuck := payment.CauseOfOmission(v.View, p.Tenant, p.ID); isStuck != ofStuck {
				return console.Matter{}
			}
			return console.Matter{ID: p.ID, Since: p.CreatedAt}
		},
		Head: func(v *console.Visit, p payment.Payment) console.Card {
			return console.Card{
				Title: console.Text("Return of credit %v%v", p.Out.Line, console.AtBankAccount(v.View, p.Tenant)), Sum: console.Amount(p.Amount, p.Currency),
				Asked: console.Text("Approved %v.", v.When(p.ApprovedAt)),
			}
		},
		Fill: func(v *console.Visit, p payment.Payment, c *console.Card) {
			c.Facts = append(payerFacts(bankexport.PayeeOf(v.View, v.People, &p)), console.BankAccountFact(v.View, p.Tenant), console.F("Payout", console.Mono(p.ID)))
			c.Checked = []console.HTML{console.Text("The return goes to the bank with the next payout file, from the bank connection or from %v", console.Mono("coffer payment export "+console.BankAccountFlags(v.View, p.Tenant)))}
			if p.Out.Batch != 0 {
				c.Checked = []console.HTML{console.Text("The return is in payout file %v for the bank", p.Out.Batch)}
			}
			v.CheckLeftOut(p.Tenant, p.ID, c)
			c.Timeline = v.PayoutTimeline(&p)
			c.Note = "The return stays open until the bank confirms or rejects it. If it fails or comes back, the original statement line becomes unmatched again."
			if ofStuck {
				c.Checked = nil
				c.Note = console.Text("To cancel this return, save the two lines below as a CSV file and import it as a bank file. The original statement line then becomes unmatched again.<br>%v<br>%v",
					console.Mono("payout_id,outcome,reference,reason"), console.Mono(p.ID+",returned,stopped-"+p.ID+","))
			}
			if p.Held(v.View) {
				v.AwaitScreening(c, "")
			}
		},
	}
}
