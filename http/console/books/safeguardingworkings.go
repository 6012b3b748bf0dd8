package books

import (
	"coffer/fsm/ledger"
	"coffer/http/console"
	"coffer/http/service/books/safeguarding"
)

// workingsBlocks show how the bank's balance leads to the present shortfall or surplus, and to that of the report's day if it
// was another.
func workingsBlocks(i *safeguarding.Item, date string) (blocks []console.Block) {
	subject := holderName(i) + " in " + i.Currency
	if i.WorkingsNow != nil {
		blocks = append(blocks, console.Titled("Cover of "+subject+" now", workingsTable(i.WorkingsNow, i.Currency)))
	}
	if i.Workings != nil && (i.WorkingsNow == nil || *i.Workings != *i.WorkingsNow) {
		blocks = append(blocks, console.Titled("Cover of "+subject+" at the end of "+date, workingsTable(i.Workings, i.Currency)))
	}
	return blocks
}

// workingsTable is one column of signed amounts, in which each bold row is the sum of the plain rows above it.
func workingsTable(w *safeguarding.Workings, currency string) console.Table {
	table := console.Table{Columns: []console.Column{console.Main("Item"), console.Amounts("Amount")}}
	add := func(label string, amount ledger.Amount) {
		if amount != 0 {
			table.Add(label, console.Change(amount, currency))
		}
	}
	total := func(label string, amount console.HTML) {
		table.Add(console.Text("<b>%v</b>", label), console.Text("<b>%v</b>", amount))
	}
	moved := "Statement lines and confirmed payments, since no statement has a balance"
	if w.StatedDay != 0 {
		stated := "The bank’s closing balance on "
		if w.IsSum {
			stated = "The last closing balances of the accounts for customers, up to "
		}
		table.Add(stated+w.StatedDay.String(), console.Amount(w.Stated, currency))
		moved = "Statement lines and payments in the books that this balance does not have yet"
	}
	add(moved, w.Moved)
	add("Transfers between the bank accounts that only one bank has booked, or none", w.Transfers)
	add("Overdraft, which is not owed to customers", w.Overdraft)
	if w.Moved != 0 || w.Transfers != 0 || w.Overdraft != 0 {
		total("At the bank", console.Amount(w.Held(), currency))
	}
	table.Add("Owed to customers in the books", console.Change(-w.InBooks, currency))
	add("Payouts among that which the bank has paid already", w.PaidOut)
	add("Unmatched credits that the books may lack, which count as owed until they are resolved", -w.Unclaimed)
	add("Backed by spare US dollars at the bank", w.InDollars)
	if w.Surplus() < 0 {
		total("Shortfall", console.Fail(console.Amount(w.Surplus(), currency)))
	} else {
		total("Surplus", console.Amount(w.Surplus(), currency))
	}
	return table
}
