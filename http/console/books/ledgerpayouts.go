package books

import (
	"encoding/hex"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/payee"
	"coffer/store"
)

// showPayouts answers: what has this ledger's program ordered, and how far has each payout come?
func showPayouts(v ledgerVisit) (console.Content, error) {
	status := statusField(v, payment.Requested, payment.Approved, payment.Submitted, payment.Settled, payment.Cancelled, payment.Failed, payment.Returned)
	filter, tenant := v.bankFilter(status)
	return console.Content{
		Headline: "Payouts of " + v.books.Name, Lead: v.link(),
		Blocks: append([]console.Block{filter, v.payoutTable(status.Value, tenant)}, v.choiceBlocks()...),
	}, nil
}

// payoutTable is a page of the payouts with a status, or with any, newest first. It may be empty and still lead to older ones.
// It has those of the tenant's bank account, or those of the whole ledger if tenant is empty.
func (v ledgerVisit) payoutTable(status, tenant string) console.Table {
	table := console.Table{
		Columns: v.bankColumns(console.Main("Payout"), console.Free("From"), console.State("Status"), console.State("Ordered"), console.Amounts("Amount")),
		Empty:   "No payouts match this filter.",
	}
	stored := payment.Status(status)
	if status == payment.Cancelled {
		stored = payment.Failed
	}
	rows := payment.LedgerPayoutsIn(store.Descending, v.View, v.books.Name, stored, v.After())
	if tenant != "" {
		rows = payment.PayoutsIn(store.Descending, v.View, tenant, stored, v.After())
	}
	last := ""
	examined := 0
	for at, row := range rows {
		if len(table.Rows) == console.PageRows || examined == console.MaxExamined {
			table.Older = v.With("after", last)
			table.Empty = "None of the " + console.Number(console.MaxExamined) + " payouts searched so far matches this filter. Continue with the older ones."
			break
		}
		last = hex.EncodeToString(at)
		examined++
		if !row.OfLedger() {
			continue
		}
		p := book.DescribePayout(v.View, row)
		if status == "" || p.Status() == status {
			what := console.Text("%v%v %v", v.tick(&row), payoutLink(v.Visit, row.ID), console.Quiet(v.payee(&row).Owner))
			table.Add(v.bankCells(row.Tenant, what, p.Debit, payoutStatus(&p), v.Time(row.CreatedAt), console.Amount(row.Amount, row.Currency))...)
		}
	}
	return table
}

// showPayout answers: where is the money of this payout, and who acts next?
func showPayout(v ledgerVisit) (console.Content, error) {
	found, err := book.FindPayout(v.View, v.books.Name, store.ID(v.Param("id")))
	if err != nil {
		return console.Content{}, console.ErrNotFound
	}
	p := &found.State
	to := v.payee(p)
	facts := console.Facts{
		console.F("Payee", to.Owner), console.F("Payee’s account", to.Number), console.F("BIC", to.BIC), console.F("Bank code", to.BankCode),
		console.F("Type", typesOf(to)), console.F("Speed", console.SpeedOf(p.Out.Speed)),
		console.F("Address", to.Address.String()), console.F("Payer", to.Payer.Name), console.F("Text", console.Typed(to.Note)),
		console.F("Ordered", v.Time(p.CreatedAt)), console.F("Approved", v.Time(p.ApprovedAt)),
	}
	if p.Out.Batch != 0 {
		facts = append(facts, console.F("Batch", p.Out.Batch))
	}
	facts = append(facts, console.F("Trace number", p.Out.ACH.Trace), console.F("Corrected by the payee’s bank", v.Correction(p)))
	if p.Reason != payment.Cancelled {
		facts = append(facts, console.F("Reason", v.personal(p.Reason)))
	}
	facts = append(facts, console.F("Rejected by", tasks.Remark(v.Visit, string(p.ID), book.RejectPayout)))
	figures := console.Figures{console.F("Amount", console.Amount(p.Amount, p.Currency)), console.F("Status", payoutStatus(&found))}
	return console.Content{
		Headline: "Payout " + p.Out.Reference, Lead: v.link(),
		Blocks: slices.Concat([]console.Block{figures, facts}, v.payoutSteps(p), tasks.Blocks(v.Visit, string(p.ID), payoutActs(v.Visit, p)...)),
		Aside: slices.Concat(console.Facts{
			console.F("From", statementLink(v.Visit, p.Wallet)), console.BankAccountFact(v.View, p.Tenant), console.F("Settled by", transactionLink(v.Visit, p.Transaction)),
			console.F("Credited back by", transactionLink(v.Visit, p.Out.ReturnTransaction)),
		}, v.feeFacts(found.Fee), console.Facts{console.F("Hold", console.Mono(p.Out.Hold)), console.F("Payout", console.Mono(p.ID))}),
	}, nil
}

// feeFacts say who earns the fee of a payout, and which transactions have moved it. There are none without a fee.
func (v ledgerVisit) feeFacts(fee *book.PayoutFee) console.Facts {
	if fee == nil {
		return nil
	}
	credit, _ := ledger.Named(v.View, v.books.Name, fee.Terms.Credit)
	return console.Facts{
		console.F("Fee", console.Text("%v for %v", console.AmountOn(v.View, &credit, fee.Terms.Amount), statementLink(v.Visit, credit.ID))),
		console.F("Fee booked by", transactionLink(v.Visit, fee.Record.Transaction)),
		console.F("Fee given back by", transactionLink(v.Visit, fee.Record.ReturnTransaction)),
	}
}

// typesOf is empty for an account of which no bank asks that.
func typesOf(to payment.BankAccount) string {
	accountType, holderType := payee.TypesOf(to)
	if accountType == "" {
		return ""
	}
	return accountType + " account of a " + holderType
}

// payoutSteps say what an open payout waits for, and offer only the commands that its state allows.
func (v ledgerVisit) payoutSteps(p *payment.Payment) []console.Block {
	next := console.Titled("What comes next")
	cause, isLeftOut := payment.CauseOfOmission(v.View, p.Tenant, p.ID)
	isTreasurer := tasks.May(v.Visit, book.ApprovePayout)
	var step console.Block
	switch {
	case p.Attention() == payment.Restored:
		step = console.Paragraph(console.RevivedAdvice(p) + ".")
	case p.InDoubt():
		step = console.Paragraph(console.Look("The outcome is unknown: the bank’s status report does not say whether this payout will be paid. Ask the bank. The money stays on hold until the outcome is recorded."))
	case p.Status == payment.Submitted:
		step = console.Paragraph("The payout is in a file for the bank. Its money stays on hold until a bank statement shows the debit, or the bank rejects the payout.")
	case !p.Undispatched():
		return nil
	case p.Held(v.View):
		step = console.Paragraph("Sanctions screening is holding this payout. It is not sent, and its money stays reserved, until screening clears it.")
	case p.Waits(v.View):
		step = console.Paragraph("This payout is not sent while the account that it debits is frozen.")
	case p.Status == payment.Requested && isTreasurer:
		step = console.Paragraph(console.Text("%v, so it needs approval.", whyRequested(v.Visit, p)))
	case p.Status == payment.Requested:
		step = console.Code{Label: whyRequested(v.Visit, p) + ", so a treasurer or an operator must approve it", Text: "coffer payment approve " + string(p.ID)}
	case isLeftOut:
		step = console.Paragraph(console.Look("This payout was left out of the payout file, because it " + cause))
	default:
		step = console.Paragraph("This payout goes to the bank with the next batch, which the bank connection sends or an operator exports.")
	}
	next.Blocks = []console.Block{step}
	if p.Undispatched() && !p.Held(v.View) && !isTreasurer {
		next.Blocks = append(next.Blocks, console.Code{Label: "Your application can cancel this payout, or an operator can run", Text: "coffer payment reject " + string(p.ID)})
	}
	return []console.Block{next}
}

func (v ledgerVisit) payee(p *payment.Payment) payment.BankAccount {
	if v.personal(p.Destination) == "" {
		return payment.BankAccount{}
	}
	return bankexport.PayeeOf(v.View, v.People, p)
}

// payoutLink is the reference of a ledger's payout, which leads to its page. It is nothing for any other id.
func payoutLink(v *console.Visit, id store.ID) console.HTML {
	p, found := payment.LedgerPayout(v.View, id)
	if !found {
		return ""
	}
	return console.Link(console.PayoutPath(&p), p.Out.Reference)
}

func payoutStatus(p *book.Payout) console.HTML {
	words := console.Words(p.Status())
	switch payment.Status(p.Status()) {
	case payment.Requested:
		return console.Look(words)
	case payment.Failed, payment.Returned:
		return console.Fail(words)
	default:
		return console.Plain(words)
	}
}
