package staff

import (
	"cmp"
	"iter"
	"slices"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/http/console"
	"coffer/http/console/bank"
	"coffer/http/virtuoz/transactions"
	"coffer/store"
)

func transactionPages() []console.Page {
	roles := rolesOf(rbac.ReadTransactions)
	return []console.Page{
		{Path: "/transactions", Title: "Transactions", Menu: console.Money, Roles: roles, Show: showTransactions},
		console.ExportPage(roles, transactionList),
		{Path: "/transactions/{id}", Title: "Transaction", Under: "/transactions", Roles: roles, Show: showTransaction},
	}
}

func transactionQueue() console.Queue {
	return console.QueueOf[funds.Transaction]{
		Kind: "Transactions", Roles: rolesOf(rbac.ResolveTransaction), Head: transactionHead, Fill: fillTransaction,
		Index: &console.Dated[funds.Transaction]{
			Scan: func(v *console.Visit, after store.Cursor) iter.Seq2[store.Cursor, funds.Transaction] {
				return funds.Waiting(v.View, funds.AllWaiting, after)
			},
			At:  func(t funds.Transaction) store.Time { return t.CreatedAt },
			Get: func(v *console.Visit, id store.ID) (funds.Transaction, bool) { return funds.Get(v.View, id) },
		},
		Value: func(_ *console.Visit, t funds.Transaction) console.Value {
			return console.ValueOf(t.Amount, t.Currency)
		},
		Matter: func(v *console.Visit, t funds.Transaction) console.Matter {
			if t.WriteOff.Waits() && !t.ConcernsPerson(v.View, reader(v)) {
				return console.Matter{ID: t.ID, Since: t.CreatedAt, Others: awaitsOthers(v, t.WriteOff)}
			}
			if withBank := t.Submitted() && !flagged(&t); withBank || t.ConcernsPerson(v.View, reader(v)) {
				return console.Matter{}
			}
			waits := !flagged(&t) && (awaitsOthers(v, t.Approvals) || isHeldPayout(v, &t))
			return console.Matter{ID: t.ID, Since: t.CreatedAt, Others: v.Is(t.Askers()...) || waits}
		},
	}
}

func flagged(t *funds.Transaction) bool { return t.Review.Status == funds.Flagged }

// isHeldPayout reports whether screening keeps a payout that no bank has from going either way.
func isHeldPayout(v *console.Visit, t *funds.Transaction) bool {
	if t.Type != funds.BankPayout {
		return false
	}
	p, _ := payment.Get(v.View, identity.VirtuOZ, t.ID)
	return t.Undecided() && screening.Holds(v.View, t.ID) || p.Held(v.View)
}

func transactionState(t *funds.Transaction) console.HTML {
	switch {
	case flagged(t):
		return console.Look(console.Words(t.Status) + ", flagged")
	case t.Submitted():
		return "Waiting for the bank"
	}
	return state(t.Status)
}

func showTransaction(v *console.Visit) (console.Content, error) {
	t, ok := funds.Get(v.View, param(v, "id"))
	if !ok || t.ConcernsPerson(v.View, reader(v)) {
		return console.Content{}, console.ErrNotFound
	}
	card := transactionHead(v, t)
	fillTransaction(v, t, &card)
	postings := console.Table{Columns: []console.Column{console.Main("Account"), console.Amounts("Change")}, Empty: "This transaction has moved no money."}
	for i, p := range transactions.Show(t, v.People.Text).Postings {
		postings.Add(cmp.Or(person(v, t.Legs[i].Owner), console.Plain(console.Words(p.Account))), console.Change(t.Legs[i].Net, t.Currency))
	}
	return console.Content{
		Headline: console.Words(t.Type) + " of " + console.Sum(t.Amount, t.Currency), Lead: transactionState(&t) + ".",
		Acts: replayActs(v, "transaction", t.ID), Blocks: []console.Block{card, console.Titled("Postings", postings), trace(v, "transaction", t.ID)},
	}, nil
}

func transactionHead(v *console.Visit, t funds.Transaction) console.Card {
	readRetained(v)
	c := console.Card{
		ID: string(t.ID), Title: console.Text("%v: %v", console.Words(t.Type), cmp.Or(nameOf(v, t.User), "no customer")), Sum: console.Amount(t.Amount, t.Currency),
		Asked: console.Text("Made by %v %v.", cmp.Or(nameOf(v, t.CreatedBy), "the system"), v.When(t.CreatedAt)),
	}
	if t.Status == funds.Pending && t.Approvals.Waits() {
		c.Asked += console.Text(" It needs %v.", console.Count(t.Approvals.Required, "approval", "approvals"))
	}
	return c
}

func fillTransaction(v *console.Visit, t funds.Transaction, c *console.Card) {
	c.Facts = console.Facts{
		console.F("Customer", person(v, t.User)), console.F("Description", v.People.Text(t.Description)), externalFact(&t),
		console.F("Out of suspense", linkTo("transactions", cmp.Or(t.Source, t.PaidFrom))), console.F(console.Words(t.Approvals.Call)+" by", agreed(v, t.Approvals.By)),
	}
	if t.Reference.Type == funds.OfEscrow {
		c.Facts = append(c.Facts, console.F("Contract", linkTo("contracts", t.Reference.ID)))
	}
	if custody.Forgotten(v.View, &t) {
		c.Facts = append(c.Facts, console.F("Withdrawal", console.Mono(string(t.Reference.ID))))
		c.Check(flagged(&t), "This withdrawal was lost when a backup was restored, so its money is back in a customer’s wallet. Find out from the signing service whose withdrawal it was, and debit that customer with a manual entry", "")
	} else if t.Reference.Type == funds.OfWithdrawal {
		c.Facts = append(c.Facts, console.F("Withdrawal", linkTo("withdrawals", t.Reference.ID)))
	}
	if t.Type == funds.BankPayout {
		addDestination(v, &t, c)
		c.Timeline = payoutTimeline(v, &t)
	}
	if t.Type == funds.BankDeposit && t.InSuspense(v.View) > 0 {
		line := payment.Unmatched{Tenant: identity.VirtuOZ, Rail: payment.Bank, External: t.External, Amount: t.Amount, Currency: t.Currency}
		bank.Suggest(v, line, c)
	}
	addReview(v, &t, c)
	checkCustomer(v, t.User, c)
	c.Acts = slices.Concat(resolveActs(v, &t), flagActs(v, &t), reconcileActs(v, &t), suspenseActs(v, &t, c.Suggested), ownMoneyActs(v, &t))
	c.Lapsed(t.Lapse(v.View))
	addEntry(v, &t, c)
	if isHeldPayout(v, &t) || t.Type == funds.BankPayout && t.Undecided() && screening.Stops(v.View, t.User) {
		v.AwaitScreening(c, t.User, c.Acts...)
	}
	if (flagged(&t) || t.Status == funds.Pending) && v.Is(t.Askers()...) {
		c.Note = "You entered or flagged this transaction, so another staff member must decide on it."
	}
	addWriteOff(v, &t, c)
}

// externalFact is the id that the bank or the chain has given.
func externalFact(t *funds.Transaction) console.Fact {
	if t.External == string(t.ID) { // Own money out of suspense has no reference but its id.
		return console.F("Bank’s reference", "")
	}
	if a, _ := asset.Find(t.Currency); a.Crypto() && t.External != "" {
		return console.F("On the chain", console.Mono(t.External))
	}
	return console.F("Bank’s reference", t.External)
}

func addDestination(v *console.Visit, t *funds.Transaction, c *console.Card) {
	to := personal.Value[payment.BankAccount](v.People, t.Destination)
	c.Facts = append(c.Facts, console.F("To", to.Owner), console.F("Account", to.Number), console.F("Bank", cmp.Or(to.BIC, to.BankCode)), console.F("Country", to.Country))
	c.Facts = append(c.Facts, console.F("Address", to.Address.String()))
	v.CheckLeftOut(identity.VirtuOZ, t.ID, c)
	c.Check(!kyc.Approved(v.View, identity.VirtuOZ, t.User, v.Now()), "The customer’s identity is no longer approved", "The customer’s identity is approved")
}

func addReview(v *console.Visit, t *funds.Transaction, c *console.Card) {
	r, line, waiting := t.Review, t.Reconciliation, t.InSuspense(v.View)
	if r.Status != "" {
		by := console.Text("%v by %v %v", console.Words(r.Status), cmp.Or(person(v, r.By), "the system"), v.When(r.At))
		c.Facts = append(c.Facts, console.F("Review", by), console.F("Note", console.Typed(v.People.Text(r.Note))))
	}
	if line.Status != "" {
		c.Facts = append(c.Facts, console.F("Statement", console.Text("%v with %v", state(line.Status), line.External)))
	}
	c.Check(flagged(t), console.Text("Flagged: %v", r.Reason), "")
	c.Check(r.Held > 0, console.Text("%v are on hold in the customer’s wallet because of this flag", console.Sum(r.Held, t.Currency)), "")
	c.Check(line.Difference != 0, console.Text("The amount on the bank statement differs from this transaction by %v", console.Sum(line.Difference, t.Currency)), "")
	c.Check(waiting > 0, console.Text("%v are in the suspense account, not yet assigned to a customer", console.Sum(waiting, t.Currency)), "")
}
