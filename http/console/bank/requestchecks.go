package bank

import (
	"cmp"
	"maps"
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/payment/unclaimed"
	"coffer/http/api/personal"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

// checkRequest adds what the bank has stated to the card of a request about a file or a line, and the warnings about unclaimed money.
func checkRequest(v *console.Visit, w *approval.Wish, e *fsm.Effects, c *console.Card) {
	t := clerk.TaskIn(w)
	held := link.WaitingFile(v.View, cmp.Or(clerk.InputOf(&t, link.Accept), clerk.InputOf(&t, link.Dismiss)))
	subject, _ := tasks.Subject(e)
	u, isLine := payment.FindUnmatched(v.View, subject.Tenant, payment.Bank, subject.ID)
	claimed, isUnclaimed := unclaimed.Of(v.View, unclaimed.AccountIn(w.Act))
	if isUnclaimed && !isLine {
		checkUnclaimed(v, &claimed, c)
	}
	c.Check(isUnclaimed && isLine && claimed.AmountOf(&u) != claimed.Free, "The bank’s debit is smaller than this unclaimed balance, so it may belong to another customer’s payout. Check the payee before you approve", "")
	switch {
	case t.Command == payment.AllowFile.Name:
		fillUpload(v, &t, c)
	case held.SHA256 != "":
		fillHeldFile(v, &held, c)
	case isLine && !u.Waits(): // The request makes it unmatched again.
		v.DescribeLine(u, c)
	case isLine:
		v.DescribeLine(u, c)
		checkClearing(v, &u, &t, e, c)
		if slices.Contains(bankAccounts(v), u.Tenant) && v.PagePath() != reconcilePath && tasks.MayDecide(v, w) {
			c.Note += console.Text(" %v", console.Link(ReconcilePath(v, u.Tenant), "Approve several lines at once"))
		}
	}
}

func checkClearing(v *console.Visit, u *payment.Unmatched, t *clerk.Task, e *fsm.Effects, c *console.Card) {
	checkRecall(v, u, e, c)
	checkTransactions(v, u, t, e, c)
	checkNotCreditedByHand(v, u, e, c)
	order := clerk.InputOf(t, payment.ClearLine)
	c.Facts = append(c.Facts, customerFact(v, &order))
	hasReturns := slices.ContainsFunc(order.Amounts, func(amount ledger.Amount) bool { return amount < 0 })
	c.Check(hasReturns, "This request says that the bank has taken ACH returns off this debit, and makes a credit for each. Approve only if the bank’s file of returns has these amounts", "")
	named, _ := payment.Get(v.View, u.Tenant, u.Payment)
	isPaid := named.Direction == payment.Out && named.Status == payment.Settled
	c.Check(isPaid && order.As == payment.AsDebit, "This debit refers to a payout that was already charged to the customer. Approve only if the bank paid that payout twice", "")
	if payer := cmp.Or(order.Payer, clerk.InputOf(t, book.BookLine).Payer); payer != "" {
		checkReturn(v, u, personal.Value[payment.BankAccount](v.People, payer), c)
	}
}

// checkReturn puts the account that a return would pay first on its card, and warns unless the money has come from there.
func checkReturn(v *console.Visit, u *payment.Unmatched, to payment.BankAccount, c *console.Card) {
	_, said := v.Stated(*u)
	from, _, _ := money.ReadAccount(said.Account) // One that cannot be read equals none.
	c.Facts = slices.Insert(c.Facts, 0, console.F("Will be paid to", console.Text("%v<br>%v", to.Owner, console.Mono(to.Number))))
	warning := console.Text("The money would go to %v, but the statement does not show that it came from that account. Check that account before you approve", console.Mono(to.Number))
	c.Check(from != to.Number, warning, "")
}

func checkRecall(v *console.Visit, u *payment.Unmatched, e *fsm.Effects, c *console.Card) {
	_, isRecalled := e.First(payment.RecallKind)
	c.Check(isRecalled, "The bank has recalled this incoming payment", "")
	debited := map[store.ID]ledger.Amount{}
	for _, m := range e.Postings {
		debited[m.Debit] += ledger.Amount(m.Amount)
	}
	v.CheckRecallBearer(u, c, slices.Collect(maps.Keys(debited))...)
	got := map[store.ID]ledger.Amount{}
	for _, portion := range u.Withheld(v.View) {
		got[portion.Account] += portion.Amount
	}
	for _, account := range slices.Sorted(maps.Keys(got)) {
		warning := console.Text("%v received only %v of the recalled payment, but this request takes back more", tasks.ReaderOf(v).Account(account), console.Sum(got[account], u.Currency))
		c.Check(debited[account] > got[account], warning, "")
	}
}

// checkTransactions warns of a match with a reversed transaction, and of a booking that a ledger may have already.
func checkTransactions(v *console.Visit, u *payment.Unmatched, t *clerk.Task, e *fsm.Effects, c *console.Card) {
	for _, o := range e.Changes {
		isReversed := o.Kind == fsm.TransactionKind && o.Field("reversed").Value != ""
		c.Check(isReversed, "A transaction that this request matches with the statement line has been reversed. If you approve, the line’s money will not be booked to any account", "")
		if o.Kind == fsm.TransactionKind {
			_ = console.TryArchive(func() { // The card has its id in any case.
				c.Facts = append(c.Facts, console.F("Matched with", v.EntryLine(new(ledger.FactAt(v.View, ledger.HeightOf(o.ID)-1)))))
				checkPayer(v, u, ledger.HeightOf(o.ID), c)
			})
		}
	}
	booking := clerk.InputOf(t, book.BookLine)
	_, endsPayout := e.First(fsm.PayoutKind)
	switch {
	case len(booking.Postings) > 0 && !endsPayout && !booking.NoPayout:
		(&lineForms{v: v, u: *u}).checkBooking(booking.Postings, c)
	case len(booking.Postings) > 0 || booking.Payer != "":
		checkNotPosted(v, u, booking.Postings, c)
	}
}
