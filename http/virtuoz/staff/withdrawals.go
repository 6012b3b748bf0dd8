package staff

import (
	"cmp"
	"iter"

	"coffer/fsm/custody"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/http/console"
	custodyapi "coffer/http/virtuoz/custody"
	"coffer/store"
)

type withdrawalRows = iter.Seq2[store.Cursor, custody.Withdrawal]

func custodyPages() []console.Page {
	roles := rolesOf(rbac.ReadWithdrawals)
	return []console.Page{
		{Path: "/withdrawals", Title: "Withdrawals", Menu: console.Money, Roles: roles, Show: showWithdrawals},
		{Path: "/withdrawals/{id}", Title: "Withdrawal", Under: "/withdrawals", Roles: roles, Show: showWithdrawal},
		{Path: "/chains", Title: "Chains", Menu: console.Money, Roles: rolesOf(rbac.ReadTransactions), Show: showChains},
	}
}

// withdrawalStates say for whom a withdrawal waits, or how it has ended.
var withdrawalStates = map[custody.Status]string{
	custody.AwaitingTravelRule: "is waiting for its Travel Rule check", custody.AwaitingSignatures: "is waiting for signatures",
	custody.Signed: "is waiting for the signing service", custody.Cancelling: "is being cancelled", custody.Broadcast: "is waiting for confirmations",
	custody.Confirmed: "is confirmed", custody.RolledBack: "is rolled back",
}

func withdrawalState(s custody.Status) console.HTML {
	if s.State() == custody.Requested {
		return console.Look(console.Words(s))
	}
	return state(s)
}

func showWithdrawals(v *console.Visit) (console.Content, error) {
	readRetained(v)
	status := v.Choose("status", "Status", append(choices(""), choices(custody.Statuses...)...)...)
	f := custody.Filter{User: param(v, "user"), Status: custody.Status(status.Value)}
	rows, older := console.Paged(v, func(after store.Cursor) withdrawalRows { return custody.Withdrawals(v.View, f, after) })
	table := console.Table{Empty: "No withdrawals were found.", Older: older, Columns: []console.Column{
		console.Main("What"), console.Free("Customer"), console.State("Status"), console.State("Since"), console.Amounts("Amount"),
	}}
	for _, w := range rows {
		table.Add(console.Link(path("withdrawals", w.ID), w.Terms.Asset+" on "+w.Terms.Network), person(v, w.User),
			withdrawalState(w.Status), v.Time(w.CreatedAt), console.Amount(w.Terms.Amount, w.Terms.Asset))
	}
	return console.Content{
		Headline: counted(v, len(rows), older, "withdrawal", "withdrawals"), Lead: "Customers’ crypto withdrawals to blockchain addresses. The newest first.",
		Blocks: []console.Block{filter(v, status), table},
	}, nil
}

func showWithdrawal(v *console.Visit) (console.Content, error) {
	w, ok := custody.GetWithdrawal(v.View, param(v, "id"))
	if !ok {
		return console.Content{}, console.ErrNotFound
	}
	card := withdrawalHead(v, w)
	fillWithdrawal(v, w, &card)
	signed := console.Titled("What is signed", console.Code{Label: "Staff sign the digest, which is the SHA-256 hash of these lines", Text: w.Text()})
	return console.Content{
		Headline: "This withdrawal " + withdrawalStates[w.Status], Acts: replayActs(v, "withdrawal", w.ID),
		Blocks: []console.Block{card, signed, trace(v, "withdrawal", w.ID)},
	}, nil
}

func withdrawalHead(v *console.Visit, w custody.Withdrawal) console.Card {
	readRetained(v)
	c := console.Card{
		ID: string(w.ID), Title: console.Text("Withdrawal on %v: %v", w.Terms.Network, cmp.Or(nameOf(v, w.User), "no customer")),
		Sum: console.Amount(w.Terms.Amount, w.Terms.Asset), Asked: console.Text("Requested %v.", v.When(w.CreatedAt)),
	}
	if w.Status.State() == custody.Requested {
		c.Asked += console.Text(" It needs %v.", console.Count(w.Approvals.Required, "signature", "signatures"))
	}
	return c
}

// fillWithdrawal never shortens the address: forged ones share its first and last characters.
func fillWithdrawal(v *console.Visit, w custody.Withdrawal, c *console.Card) {
	to := personal.Value[custodyapi.Beneficiary](v.People, w.Terms.Beneficiary)
	noteLabel := "Customer’s note"
	if w.AskedBy != "" {
		noteLabel = "Staff note"
	}
	c.Facts = console.Facts{
		console.F("Customer", person(v, w.User)), console.F("To", console.Mono(w.Terms.To)),
		console.F("Beneficiary", to.Name), console.F("Date of birth", to.Birth),
		console.F("Beneficiary’s VASP", given(to.VASP)), console.F("Country", given(to.Country)),
		console.F("Fee", console.Sum(w.Fee, w.Terms.Asset)), console.F(noteLabel, console.Typed(v.People.Text(w.Terms.Note))),
		console.F("Digest", console.Mono(w.Digest())), console.F("Signed by", agreed(v, w.Approvals.By)),
		console.F("Reason", console.Typed(cmp.Or(v.People.Text(w.Reason), console.Words(w.Cause)))),
	}
	if w.TxID != "" {
		c.Facts = append(c.Facts, console.F("On the chain", console.Mono(w.TxID)), console.F("Confirmations", depth(w.Confirmations, w.FinalAt())))
	}
	if may(v, rbac.ReadCompliance) {
		c.Facts = append(c.Facts, console.F("Travel Rule", linkTo("travel-rule", w.Transfer)))
	}
	if may(v, rbac.ReadTransactions) {
		c.Facts = append(c.Facts, console.F("Transaction", linkTo("transactions", w.Transaction)), console.F("Receivable", linkTo("transactions", w.Claim)))
		checkWithdrawal(v, &w, c)
	}
	if w.Status == custody.AwaitingSignatures {
		c.Note = console.Text("Unless it is signed, the withdrawal is rolled back %v.", v.When(w.ExpiresAt))
	}
	c.Timeline = withdrawalTimeline(v, &w)
	c.Acts = append(signActs(v, &w), rollbackActs(v, &w)...)
	switch {
	case w.Status.State() != custody.Requested:
	case screening.Holds(v.View, w.ID):
		c.Note = ""
		v.AwaitScreening(c, w.User)
	case screening.Stops(v.View, w.User):
		v.AwaitScreening(c, w.User, rollbackActs(v, &w)...)
	}
}
