package bank

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

// asMatch is the way of clearing whose command follows from what was ticked.
const asMatch payment.ClearAs = "match"

// formOptions are what the page for reconciling adds to the forms of a line.
type formOptions struct {
	rows   int                 // of account and amount
	search string              // for accounts, transactions and payouts
	browse bool                // it offers what has another amount too
	others []payment.Unmatched // lines that are matched together with it

	payouts *submittedPayouts // nil until they are needed, unless the page has several lines
}

// lineForms makes the forms of one waiting line, of a ledger or a payment API.
type lineForms struct {
	formOptions
	v        *console.Visit
	u        payment.Unmatched
	ofLedger bool
}

// fillLine describes a line, and offers each way to clear it. One that screening holds can at most go back.
func fillLine(v *console.Visit, u payment.Unmatched, c *console.Card, options formOptions) {
	f := lineForms{options, v, u, payment.IsBound(v.View, u.Tenant)}
	v.DescribeLine(u, c)
	if _, isRisk := v.WhyUnmatched(&u); !isRisk {
		c.Facts = append(c.Facts, console.F("What to do", console.OrdinaryRemedy(u.Reason)))
	}
	mayReturn := u.MayGoBack(v.View)
	if mayReturn && payment.IsRetired(v.View, u.Tenant) && !u.ReturnWasSent(v.View) {
		mayReturn = false
		c.Facts = append(c.Facts, retiredFact(v, &u))
	}
	switch {
	case u.Held(v.View, payment.AsReturn), u.Held(v.View, payment.AsCredit) && !mayReturn:
		v.AwaitScreening(c, "")
	case u.Held(v.View, payment.AsCredit):
		c.Unusual = []console.HTML{"This money may not be credited to an account. It can only be returned to its payer"}
		c.Acts = []console.Ask{f.ask(payment.AsReturn, "Return…", payerFields(v, u)...)}
	case u.Rail != payment.Bank:
	case len(f.others) > 0:
		c.Acts = []console.Ask{f.match()}
	default:
		Suggest(v, u, c)
		c.Acts = f.all(string(c.Suggested), mayReturn)
	}
}

func (f *lineForms) all(suggested string, mayReturn bool) (acts []console.Ask) {
	acts = append(acts, f.match())
	if f.ofLedger || !f.u.Debit || f.u.MayBeTaken(f.v.View) {
		acts = append(acts, f.assign(suggested))
	}
	if mayReturn {
		acts = append(acts, f.ask(payment.AsReturn, "Return…", payerFields(f.v, f.u)...))
	}
	if !f.ofLedger { // A ledger has accounts of its own for these.
		acts = append(acts, f.ask(payment.AsCharge, "Book as charge…"), f.ask(payment.AsInterest, "Book as interest…"), f.ask(payment.AsCapital, "Book as capital…"))
	}
	if f.browse || !rulesOf(f.v.Console(), f.u.Tenant).Dismisses {
		acts = append(acts, f.ask(payment.AsDismissed, "Dismiss…"))
	}
	return acts
}

// sum is that of all chosen lines, below zero for debits.
func (f *lineForms) sum() ledger.Amount {
	sum := f.u.Amount
	for _, other := range f.others {
		sum = sum.PlusCapped(other.Amount)
	}
	if f.u.Debit {
		return -sum
	}
	return sum
}

func (f *lineForms) ask(as payment.ClearAs, open string, fields ...console.Field) console.Ask {
	order := payment.Clear{Tenant: f.u.Tenant, As: as}
	words := tasks.WordsOf(new(clerk.TaskOf("", payment.ClearLine, order)))
	assigns := as == payment.AsCredit || as == payment.AsDebit
	switch {
	case as == asMatch:
		words = fsm.Words{Button: "Match {sum}", Warning: "Matching a debit marks the payouts as paid. Matching a credit marks the payout as returned. A matched transaction is not booked a second time."}
	case assigns && f.ofLedger:
		words = book.BookLine.Words
	}
	if assigns || as == asMatch && f.ofLedger {
		noPayout := console.NoPayoutField
		if f.u.Payment != "" { // The line names a payout, which a booking would end without any refusal.
			noPayout.After = ""
		}
		fields = append(fields, noPayout)
	}
	note := tasks.NoteField("Note", true)
	note.Fold = "Add a note"
	if as == payment.AsDismissed {
		note = tasks.NoteField("What was done", false)
	}
	sum := max(f.sum(), -f.sum())
	if as == payment.AsCharge {
		sum = cmp.Or(f.u.TakenBack, sum)
	}
	ask := tasks.Question(words, console.ValueOf(sum, f.u.Currency), "", f.request(as))
	ask.Open = open
	ask.Refused = "Not cleared"
	ask.Fields = append(fields, note)
	ask.Question += tasks.Counts(new(order.Act()).TakesTwo(f.v.View))
	return ask
}

// request is the call that resolves the chosen lines in one way, without what a form adds to it.
func (f *lineForms) request(as payment.ClearAs) console.Request {
	others := append([]store.ID{}, idsOf(f.others)...)
	return console.Post(f.v.Console().Root()+linesPath+"/clear", map[string]any{"tenant": f.u.Tenant, "id": f.u.ID, "others": others, "as": as})
}

// assignedAs is the way in which the line is given to an account or a customer.
func (f *lineForms) assignedAs() payment.ClearAs {
	if f.u.Debit {
		return payment.AsDebit
	}
	return payment.AsCredit
}

func (f *lineForms) match() console.Ask {
	const differenceFold = "The amounts differ"
	offered := f.candidates()
	fields := []console.Field{{Name: "ids", Label: "Ids or references", List: true, Optional: true, Hint: "Enter the ids or references of transactions or payouts that are not listed, or the number of a payout batch."}}
	if len(offered.ticks) == 0 {
		fields[0].Hint += offered.caveat()
	} else {
		fields[0].Fold = "Match something that is not listed"
		fields = slices.Insert(fields, 0, console.Field{Name: "matches", Label: "Transactions and payouts that are not yet matched to a statement line." + offered.caveat(), Ticks: offered.ticks})
	}
	if f.ofLedger && f.browse && len(f.others) == 0 {
		rest := f.accountField()
		rest.Label = "Account for the difference"
		rest.Hint = "For example, an account for bank charges. If you leave this empty, the rest of the line’s amount stays unmatched."
		rest.Optional = true
		rest.Fold = differenceFold
		fields = append(fields, rest)
	}
	if !f.ofLedger && f.u.MayBeSplit(f.v.View) {
		hint := "Amounts to split off this line, separated by semicolons. Each becomes a separate unmatched line. Use this if part of the line cannot be matched yet, such as a payout that is missing since a backup was restored."
		if _, sendsACH := payment.OriginatorOf(f.v.View, f.u.Tenant); sendsACH {
			hint += " Write a minus before an ACH return that the bank has taken off this debit, if no file of returns has refunded it."
		}
		fields = append(fields, console.Field{Name: "further", Label: "Further amounts", Optional: true, Fold: differenceFold, Hint: hint})
	}
	return f.ask(asMatch, "Match…", fields...)
}

func (f *lineForms) accountField() console.Field {
	bank, _ := book.BankOf(f.v.View, f.u.Tenant) // A ledger with lines has a bank account.
	bound, isBound := bank.In(f.u.Currency)
	var names []string
	if f.search != "" {
		names = f.v.AccountsContaining(f.u.Ledger(), f.search, f.u.Currency)
	}
	if len(names) == 0 {
		names = console.AccountOptions(f.v.View, f.u.Ledger(), "", f.u.Currency)
	}
	names = slices.DeleteFunc(names, func(name string) bool { return isBound && name == ledger.NameOf(f.v.View, bound.ID) })
	return console.Field{Name: "account", Label: "Account", Options: names}
}

// safeguardingHint is empty for a ledger whose liabilities are all safeguarded.
func (f *lineForms) safeguardingHint() string {
	bank, _ := book.BankOf(f.v.View, f.u.Tenant) // A ledger with lines has a bank account.
	if len(bank.Safeguard) == 0 || f.u.Debit {
		return ""
	}
	return "The credit counts as your company’s own money, not as safeguarded customer money, unless the account is a liability whose name begins with " + strings.Join(bank.Safeguard, " or ")
}

// assign gives the line to one or several accounts.
func (f *lineForms) assign(suggested string) console.Ask {
	to, noun := payeeField(f.v, f.u)
	as, open := f.assignedAs(), "Credit to "+noun+"…"
	if f.u.Debit {
		open = "Take from " + noun + "…"
	}
	if f.ofLedger {
		to = f.accountField()
		to.Hint = f.safeguardingHint()
		open = "Book…"
	}
	to.Value = suggested
	if f.rows == 1 {
		return f.ask(as, open, to)
	}
	return f.ask(as, open, append([]console.Field{to}, f.splitFields(to)...)...)
}

// splitFields ask for the amount of the first account, and for further accounts with their amounts.
func (f *lineForms) splitFields(first console.Field) []console.Field {
	const fold = "Split the line, or book a part of it"
	amount := console.Field{Name: "amounts.0", Label: "Amount", Currency: f.u.Currency, Decimal: true, Optional: true, Fold: fold}
	amount.Hint = "One amount may stay empty, and gets what the others leave."
	fields := []console.Field{amount}
	amount.Hint = ""
	amount.InRow = true
	for row := 1; row < f.rows; row++ {
		to := console.Field{Name: fmt.Sprint("parts.", row), Label: fmt.Sprint(first.Label, " ", row+1), Options: first.Options, Choices: first.Choices, Optional: true, InRow: true, Fold: fold}
		amount.Name = fmt.Sprint("amounts.", row)
		amount.Label = fmt.Sprint("Amount ", row+1)
		fields = append(fields, to, amount)
	}
	if !f.ofLedger {
		choices := []console.Choice{{Value: "false", Label: "Stays unmatched"}, {Value: "true", Label: "Is a bank charge"}}
		fields = append(fields, console.Field{Name: "chargeRest", Label: "Any difference", Flag: true, Choices: choices, Fold: fold})
	}
	return fields
}
