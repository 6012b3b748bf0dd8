package books

import (
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

const (
	// maxSeveral is how many payouts one form decides.
	maxSeveral = console.PageRows
	// choiceForm is the id of the form to which the ticks in the list of payouts belong.
	choiceForm = "chosen-payouts"
)

func severalPath(name string) string { return console.Path("ledgers", name, "several-payouts") }

// tick is the box by which a treasurer chooses a payout in the list.
func (v ledgerVisit) tick(p *payment.Payment) console.HTML {
	if p.Status != payment.Requested || !tasks.May(v.Visit, book.ApprovePayout) {
		return ""
	}
	return console.Text(`<input type="checkbox" form="%v" name="payout" value="%v" aria-label="Choose payout %v"> `, choiceForm, p.ID, p.Out.Reference)
}

// choiceBlocks lead from the ticks to showSeveral.
func (v ledgerVisit) choiceBlocks() []console.Block {
	if oldestRequestedPayout(v.View, v.books.Name) == 0 || !tasks.May(v.Visit, book.ApprovePayout) {
		return nil
	}
	form := console.Form{ID: choiceForm, Path: severalPath(v.books.Name), Get: true, Button: "Review the ticked payouts"}
	return []console.Block{console.Section{
		Title: "Decide several at once", Note: console.Link(severalPath(v.books.Name), "Review the oldest pending payouts"), Blocks: []console.Block{form},
	}}
}

// chosenPayouts are the requested payouts that the query names, or else the oldest that the reader can decide.
// The notices tell of those that the form does not take.
func (v ledgerVisit) chosenPayouts() (chosen []payment.Payment, notices []console.Block) {
	ids := slices.Compact(slices.Sorted(slices.Values(v.Request.URL.Query()["payout"])))
	if len(ids) == 0 {
		return v.oldestPayouts()
	}
	for _, id := range ids[:min(len(ids), maxSeveral)] {
		p, _ := book.FindPayout(v.View, v.books.Name, store.ID(console.Key(id)))
		if p.State.Status == payment.Requested && v.canDecide(&p.State) {
			chosen = append(chosen, p.State)
		}
	}
	if len(chosen) == len(ids) {
		return chosen, nil
	}
	return chosen, []console.Block{console.Notice{
		Tone: console.LookAt, Title: console.Count(len(ids)-len(chosen), "payout is", "payouts are") + " left out",
		Text: console.Text("You can decide up to %v payouts at once. A payout is also left out if it is already decided, its account is frozen, it is on sanctions hold, or it is pending another person’s approval.", maxSeveral),
	}}
}

// oldestPayouts reads past any number of payouts that the reader cannot decide, such as those that they have approved.
func (v ledgerVisit) oldestPayouts() (oldest []payment.Payment, notices []console.Block) {
	for _, p := range payment.LedgerPayoutsIn(store.Ascending, v.View, v.books.Name, payment.Requested, nil) {
		if !v.canDecide(&p) {
			continue
		}
		if len(oldest) == maxSeveral {
			return oldest, []console.Block{console.Notice{
				Tone: console.LookAt, Title: "More payouts are pending approval", Text: console.Text("You can decide up to %v payouts at once. Decide these, and then open this page again.", maxSeveral),
			}}
		}
		oldest = append(oldest, p)
	}
	return oldest, nil
}

// canDecide is false for a payout that cannot leave now, and for one about which another request waits.
func (v ledgerVisit) canDecide(p *payment.Payment) bool {
	w, waits := clerk.Waiting(v.View, string(p.ID), v.Now())
	isColleaguesApproval := approval.InputOf(w.Act, clerk.Do).Command == book.ApprovePayout.Name && !v.Is(w.AskedBy)
	return !p.Waits(v.View) && (!waits || isColleaguesApproval)
}

// showSeveral answers: may all these payouts go to the bank?
func showSeveral(v ledgerVisit) (console.Content, error) {
	chosen, notices := v.chosenPayouts()
	page := console.Content{Headline: console.Count(len(chosen), "payout needs", "payouts need") + " your decision", Lead: v.link(), Blocks: notices}
	if len(chosen) == 0 {
		return page, nil
	}
	page.Blocks = append(page.Blocks, v.severalTable(chosen), sumsOf(chosen))
	if tasks.May(v.Visit, book.ApprovePayout) {
		page.Blocks = append(page.Blocks, v.severalActs(chosen))
	}
	return page, nil
}

func (v ledgerVisit) severalTable(chosen []payment.Payment) console.Table {
	table := console.Table{Columns: v.bankColumns(
		console.Main("Payout"), console.Free("Payee"), console.Free("Payee’s account"), console.Free("From"), console.Amounts("Amount"),
	)}
	for _, p := range chosen {
		to, what := v.payee(&p), payoutLink(v.Visit, p.ID)
		w, waits := clerk.Waiting(v.View, string(p.ID), v.Now())
		if waits {
			what += console.Text(" <small>%v has approved it</small>", v.Name(w.Tenant, w.AskedBy))
		}
		if isUncovered(v.Visit, &p) {
			what += console.Text("<br>%v", console.Look(uncoveredWarning(v.Visit, &p)))
		}
		from := console.Text("%v", ledger.NameOf(v.View, p.Wallet))
		if to.Payer.Name != "" {
			from += console.Text(" <small>on behalf of %v</small>", to.Payer.Name)
		}
		payee := console.Text("%v <small>%v</small>", to.Owner, to.Address.String())
		table.Add(v.bankCells(p.Tenant, what, payee, to.Number, from, console.Amount(p.Amount, p.Currency))...)
	}
	return table
}

func sumsOf(payouts []payment.Payment) (figures console.Figures) {
	var currencies []string
	sums := map[string]ledger.Amount{}
	for _, p := range payouts {
		if !slices.Contains(currencies, p.Currency) {
			currencies = append(currencies, p.Currency)
		}
		sums[p.Currency] = sums[p.Currency].PlusCapped(p.Amount)
	}
	for _, currency := range currencies {
		figures = append(figures, console.F("Total in "+currency, console.Amount(sums[currency], currency)))
	}
	return figures
}

// severalActs approve a colleague's request where one waits, so that the second person can take many at once too.
func (v ledgerVisit) severalActs(chosen []payment.Payment) console.Acts {
	var approvals, rejections []console.Item
	for _, p := range chosen {
		label := console.Text("%v, %v", payoutLink(v.Visit, p.ID), console.Sum(p.Amount, p.Currency))
		request := tasks.Request(tasks.AskRoute, approvalOf(&p))
		w, waits := clerk.Waiting(v.View, string(p.ID), v.Now())
		if waits {
			request = tasks.Decision(v.Visit, &w, true)
		}
		approvals = append(approvals, console.Item{Label: label, Request: request})
		rejections = append(rejections, console.Item{Label: label, Request: tasks.Request(tasks.AskRoute, rejectionOf(&p))})
	}
	count := console.Count(len(chosen), "payout", "payouts")
	back := requestedPayouts.path(v.books.Name)
	return console.Acts{{
		Open: "Approve all…", Question: console.Text("<b>Approve %v?</b> Each payout goes to the bank with the next batch, once it has all the approvals that it needs.", count),
		Button: "Approve " + count, Items: approvals, Done: "<b>Approved.</b>", Refused: "Not approved", Then: back,
	}, {
		Open: "Reject all…", Question: console.Text("<b>Reject %v?</b> The money held for them is released, and is available on their accounts again.", count), Fields: []console.Field{tasks.NoteField("Reason", false)},
		Button: "Reject " + count, Items: rejections, Done: "<b>Rejected.</b>", Refused: "Not rejected", Then: back,
	}}
}
