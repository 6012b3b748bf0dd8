package books

import (
	"cmp"

	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

// freezeBlocks say what stops an account of a created ledger, and offer to freeze or thaw it.
func freezeBlocks(v *console.Visit, l book.Ledger, name string, a *ledger.Account) []console.Block {
	var acts []console.Ask
	if !l.BuiltIn() && a.Flags&ledger.Closed == 0 && tasks.May(v, book.ChangeAccount) {
		ask := func(open string, status ledger.Flags) console.Ask {
			change := book.Change{Name: name, SetStatus: true, Status: status}
			return tasks.Ask(v, open, clerk.TaskOf(l.Name, book.ChangeAccount, change), tasks.NoteField("Reason", false))
		}
		if a.Flags&book.StaffFreeze(v.View) == 0 {
			acts = append(acts, ask("Freeze…", ledger.Frozen))
		}
		if a.Flags&ledger.Freezes != 0 {
			acts = append(acts, ask("Unfreeze…", 0))
		}
	}
	blocks := stopNotices(v, a)
	if why := lastFreeze(v, a); why.Value != "" && !tasks.IsAsked(v, book.AccountSubject(a.ID)) { // The card of a request has it too.
		blocks = append(blocks, console.Facts{why})
	}
	return append(blocks, tasks.Blocks(v, book.AccountSubject(a.ID), acts...)...)
}

// lastFreeze has no value unless the account is frozen, and staff have frozen it at some time.
func lastFreeze(v *console.Visit, a *ledger.Account) console.Fact {
	fact := console.Fact{Label: "Last freeze by staff"}
	if a.Flags&ledger.Freezes != 0 {
		fact.Value = tasks.Remark(v, book.AccountSubject(a.ID), book.ChangeAccount)
	}
	return fact
}

// stopNotices link to the cases that stop an account. Readers who may not know of a case get none.
func stopNotices(v *console.Visit, a *ledger.Account) (notices []console.Block) {
	for _, party := range book.PartiesOf(v.View, a.ID) {
		subject, _ := screening.SubjectOf(v.View, party)
		c, _ := screening.CaseOf(v.View, subject.Case)
		if subject.Standing == screening.Clear || !v.SeesCase(&c) {
			continue
		}
		link := console.Link(console.Path("cases", c.ID), "Open the case")
		notices = append(notices, console.Notice{Tone: console.LookAt, Title: "This account is on sanctions hold", Text: console.Text("The hold ends only when a screening officer clears or releases the case. %v", link)})
	}
	return notices
}

// isFreezeListed keeps the page out of the menu of who has an account's own page for it, and of who may not freeze.
func isFreezeListed(v *console.Visit) bool {
	return !v.Holds(identity.Treasurer) && tasks.May(v, book.ChangeAccount)
}

// showFreeze answers: is this account frozen? It is for screening officers, who cannot open the ledgers.
func showFreeze(v *console.Visit) (console.Content, error) {
	page := console.Content{Headline: "Freeze an account", Lead: "Here you can freeze accounts in ledgers of the ledger API, but not the wallets of the payment APIs."}
	chosen, l := ledgerToFreezeIn(v)
	switch {
	case chosen.Value == "":
		page.Lead = "No ledger has been created."
		return page, nil
	case chosen.Wrong != "":
		page.Blocks = []console.Block{v.Filter(chosen, console.Field{Name: "account", Label: "Account", Value: v.Param("account")})}
		return page, nil
	}
	field, a := ledgerVisit{v, l}.accountField("account", "Account")
	page.Blocks = []console.Block{v.Filter(chosen, field)}
	if a.ID != "" {
		page.Blocks = append(page.Blocks, console.Figures{console.F("Account", field.Value), console.F("Status", cmp.Or(accountStatus(&a), "Open"))})
		page.Blocks = append(page.Blocks, freezeBlocks(v, l, field.Value, &a)...)
	}
	return page, nil
}

// ledgerToFreezeIn offers the created ledgers, or asks for a name where they are too many. It refuses an unknown name,
// because another ledger may have an account of the same name. Without any ledger the field has no value.
func ledgerToFreezeIn(v *console.Visit) (console.Field, book.Ledger) {
	field := console.Field{Name: "ledger", Label: "Ledger"}
	created, next := store.Collect(identity.Partners(v.View, book.Platform, nil), console.PartnersOffered)
	if len(created) == 0 {
		return field, book.Ledger{}
	}
	field.Value = cmp.Or(v.Param("ledger"), string(created[0].ID))
	l, found := book.Find(v.View, field.Value)
	if !found || l.BuiltIn() {
		field.Wrong = "The ledger API has no ledger with this name."
		return field, book.Ledger{}
	}
	if next == nil {
		for _, t := range created {
			field.Choices = append(field.Choices, console.Choice{Value: string(t.ID), Label: string(t.ID)})
		}
	}
	return field, l
}

// accountField reads the name of an account from the query. The account is zero unless the ledger has it.
func (v ledgerVisit) accountField(name, label string) (console.Field, ledger.Account) {
	f := console.Field{Name: name, Label: label, Value: v.Param(name)}
	if f.Value == "" {
		return f, ledger.Account{}
	}
	a, found := ledger.Named(v.View, v.books.Name, f.Value)
	if !found {
		f.Wrong = "The ledger has no such account."
	}
	return f, a
}
