package books

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

var (
	treasurers = []string{identity.Treasurer}
	freezers   = []string{identity.Treasurer, identity.ScreeningOfficer}
)

// formsPath is where the routes are that complete a task.
const formsPath = "/ledger-tasks"

// forms has the handlers that complete a task with what was typed.
type forms struct{ *console.Console }

func areas(c *console.Console) []api.Area {
	if c.Tenant() != identity.AEVION {
		return nil
	}
	f := forms{c}
	return append(closingAreas(c), tasks.Area(c, formsPath,
		tasks.Route(c, "/address", f.completeAddress),
		tasks.Route(c, "/outcome", f.completeOutcome),
		tasks.Route(c, "/requeue", completeRequeue),
		tasks.Route(c, "/correction", f.completeCorrection),
		tasks.Route(c, "/account", f.completeAccount),
	))
}

// checkRequest adds what speaks against a task in a ledger to its card.
func checkRequest(v *console.Visit, w *approval.Wish, e *fsm.Effects, c *console.Card) {
	t := clerk.TaskIn(w)
	if t.Ledger == "" {
		return
	}
	subject, _ := tasks.Subject(e)
	if p, isPayout := payment.LedgerPayout(v.View, store.ID(subject.ID)); isPayout {
		checkPayout(v, &p, c)
	}
	if a, isThaw := ledger.Named(v.View, t.Ledger, clerk.InputOf(&t, book.ChangeAccount).Name); isThaw {
		c.Facts = append(c.Facts, console.F("Available", console.AmountOn(v.View, &a, a.Free())), lastFreeze(v, &a))
	}
	checkOpening(v.View, t.Ledger, new(clerk.InputOf(&t, book.OpenAccount)), c)
	c.Unusual = append(c.Unusual, undoingWarnings(v.View, e)...)
	c.Unusual = append(c.Unusual, postingWarnings(v.View, t.Ledger, e)...)
}

// postingWarnings name movements of the bank account without a line, and credited liabilities that the bank account need
// not cover. Money that is parked there can hide a shortfall.
func postingWarnings(r store.Reader, name string, e *fsm.Effects) (warnings []console.HTML) {
	bank, _ := book.BankOf(r, name) // Without one, Safeguards holds for every name.
	_, isOfBank := tasks.Subject(e)
	for _, m := range e.Postings {
		for _, side := range []store.ID{m.Debit, m.Credit} {
			if !isOfBank && book.MirrorsBank(r, name, side) {
				warnings = append(warnings, console.Text("%v mirrors the bank account. Unless a bank statement shows the same movement, this entry makes the books differ from the bank", ledger.NameOf(r, side)))
			}
		}
		credited, _ := ledger.Get(r, m.Credit)
		if credited.Kind == ledger.Liability && !bank.Safeguards(ledger.NameOf(r, m.Credit)) {
			warnings = append(warnings, console.Text("%v is not safeguarded, so money credited to it counts as your company’s own money, not as customer money", ledger.NameOf(r, m.Credit)))
		}
	}
	return warnings
}
