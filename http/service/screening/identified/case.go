package identified

import (
	"slices"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/regulatory"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

// maxTransactions is how many transactions a report lists.
const maxTransactions = 200

// CompleteFiling gives the filing of a case's report its transactions and its people.
func CompleteFiling(c *api.Call, keys *personal.Keys, f *screening.Filing) error {
	var draft regulatory.Report
	err := c.Read(func(v *store.View) error {
		found, _ := screening.CaseOf(v, f.Case)
		draft = found.ReportOf(v)
		f.Transactions = TransactionsOf(v, &draft)
		draft.Filing.Transactions = f.Transactions
		return nil
	})
	if err != nil {
		return err
	}
	f.Identity, err = SealPeople(c, keys, &draft)
	return err
}

// TransactionsOf returns the transactions that a report lists. For the draft of one of VirtuOZ's cases, those are its
// payment, or the first 200 that its alerts name.
func TransactionsOf(v *store.View, r *regulatory.Report) []store.ID {
	listed, _ := listTransactions(v, r)
	return listed
}

// listTransactions is TransactionsOf, and also counts the transactions of a draft's case that it leaves out.
func listTransactions(v *store.View, r *regulatory.Report) (listed []store.ID, omitted int) {
	c, _ := screening.CaseOf(v, r.Case)
	if c.Platform != identity.VirtuOZ || r.Filing.Filed {
		return r.Filing.Transactions, 0
	}
	var all []store.ID
	add := func(id store.ID) {
		if id != "" && !slices.Contains(all, id) {
			all = append(all, id)
		}
	}
	add(transactionOf(v, c.Subject.ID))
	for i := range c.Alerts {
		for _, id := range c.Alerts[i].Transactions {
			moved, found := ledger.Find(v, id)
			if found {
				t, _ := funds.OfFact(v, new(ledger.FactAt(v, moved.Height-1)))
				add(t.ID)
			}
		}
	}
	count := min(len(all), maxTransactions)
	return all[:count], len(all) - count
}

// transactionOf returns the transaction of a subject of screening, in whichever domain that is. It is empty if there is none.
func transactionOf(v *store.View, subject store.ID) store.ID {
	if record, found := compliance.GetTransfer(v, subject); found {
		if record.Withdrawal == "" {
			return custody.DepositOfTransfer(v, subject).Transaction
		}
		subject = record.Withdrawal
	}
	if w, found := custody.GetWithdrawal(v, subject); found {
		return w.Transaction
	}
	if p, found := payment.Get(v, identity.VirtuOZ, subject); found {
		t, _ := funds.OfPayment(v, &p)
		return t.ID
	}
	t, _ := funds.Get(v, subject)
	return t.ID
}

// ofCase returns the other side of the payment whose case has drafted a report, or one of those that it supersedes.
func (f partyFinder) ofCase(r *regulatory.Report) Counterparty {
	first := *r
	for first.Case == "" && first.Filing.Supersedes != "" {
		first, _ = regulatory.GetReport(f.view, first.Filing.Supersedes)
	}
	c, _ := screening.CaseOf(f.view, first.Case)
	if c.Platform != identity.VirtuOZ {
		return Counterparty{}
	}
	transaction := transactionOf(f.view, c.Subject.ID)
	switch {
	case c.Subject.Kind == screening.Credit:
		credit, _ := payment.GetUnmatched(f.view, c.Subject.Tenant, c.Subject.ID)
		return f.ofStated(credit.External)
	case c.Subject.Kind == screening.TravelRule && transaction == "":
		return f.ofTransfer(c.Subject.ID)
	}
	return f.ofTransaction(transaction)
}
