package cases

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/custody"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/http/service/screening/screener"
	"coffer/http/service/travelrule"
	"coffer/store"
)

// IsAtBank reports whether a payout is in a file for its bank, which has not reported the outcome. No case holds such a payout back.
func IsAtBank(p *payment.Payment) bool {
	return p.Direction == payment.Out && p.Rail == payment.Bank && p.Status == payment.Submitted
}

// Takes returns the verdicts that a case takes now. Neither a block nor a rejection reaches the money of a payout that IsAtBank,
// or that of a credit for ACH returns.
func Takes(r store.Reader, c *screening.Case) []screening.Verdict {
	p, _ := payment.GetInLedger(r, c.Subject.Tenant, c.Subject.ID)
	line, _ := payment.UnmatchedInLedger(r, c.Subject.Tenant, c.Subject.ID)
	isOutOfReach := IsAtBank(&p) || line.Reason == payment.ACHReturn
	return slices.DeleteFunc(slices.Clone(screening.Verdicts), func(v screening.Verdict) bool {
		needsMoney := v == screening.Block || v == screening.Reject
		return !c.Allows(v) || needsMoney && isOutOfReach
	})
}

func paymentOf(amount ledger.Amount, currency, status string, texts ...string) *Payment {
	return &Payment{Amount: money.Format(amount, currency), Currency: currency, Status: status, Texts: known(texts...)}
}

// payment finds a payout or a crypto deposit in whichever domain has it.
func (r factReader) payment(ref screening.Ref) Facts {
	if p, found := payment.GetInLedger(r.state, ref.Tenant, ref.ID); found {
		return r.payout(&p)
	}
	if w, found := custody.GetWithdrawal(r.state, ref.ID); found {
		return r.withdrawal(&w)
	}
	if t, found := hotwallet.Get(r.state, ref.ID); found {
		return r.tokens(ref.Kind, t)
	}
	if t, found := funds.Get(r.state, ref.ID); found {
		to := personal.Value[payment.BankAccount](r.people, t.Destination)
		return Facts{Payment: paymentOf(t.Amount, t.Currency, string(t.PayoutStatus()), to.Note, r.people.Text(t.Description)), Party: payeeOf(&to)}
	}
	return Facts{}
}

func (r factReader) payout(p *payment.Payment) Facts {
	to := screener.PayeeOf(r.state, r.people.Text, p)
	to.Address = cmp.Or(personal.Value[money.Address](r.people, p.Out.Address), to.Address)
	shown := paymentOf(p.Amount, p.Currency, string(p.Status), to.Note, to.Purpose, r.people.Text(p.Memo))
	shown.AtBank = IsAtBank(p)
	shown.Batch = p.Out.Batch
	shown.Payer, shown.PayerBirth = to.Payer.Name, to.Payer.Birth
	return Facts{Payment: shown, Party: payeeOf(&to)}
}

func payeeOf(to *payment.BankAccount) *Party {
	return &Party{
		Role: asPayee, Names: known(to.Owner), Birth: to.Birth, Addresses: known(cmp.Or(to.Address.String(), to.Country)), Account: to.Number,
		Bank: known(to.BankName, to.BIC, to.BankCode), Numbers: known(joined(" ", to.DocumentType, to.DocumentNumber)),
	}
}

func (r factReader) withdrawal(w *custody.Withdrawal) Facts {
	to := personal.Value[screener.Beneficiary](r.people, w.Terms.Beneficiary)
	return Facts{
		Payment: paymentOf(w.Terms.Amount, w.Terms.Asset, string(w.Status), r.people.Text(w.Terms.Note)),
		Party:   &Party{Role: asPayee, Names: known(to.Name), Birth: to.Birth, Addresses: known(to.Country), Account: w.Terms.To, Bank: known(to.Provider)},
	}
}

// transfer has the side of a Travel Rule record that is not ours.
func (r factReader) transfer(ref screening.Ref) Facts {
	record := travelrule.Read(r.state, r.people.Text, ref.ID)
	theirs := &record.Theirs
	party := &Party{
		Role: record.Role(), Names: known(theirs.Name), Account: theirs.Account, Bank: known(record.Provider.Name),
		Addresses: known(joined(", ", theirs.Address, theirs.Town, theirs.Country)),
	}
	return Facts{Payment: paymentOf(record.Facts.Amount, record.Facts.Asset, string(record.Status)), Party: party}
}

// tokens has only the address of the other side, because MyPayVerse knows no names.
func (r factReader) tokens(kind screening.Kind, t hotwallet.Transaction) Facts {
	c := treasury.CustomerOf(r.state, t)
	shown := &Payment{Amount: string(c.Tokens(t.Amount)), Currency: cmp.Or(c.Custody.Chain.Symbol, "tokens"), Status: string(t.State)}
	if kind == screening.Deposit {
		return Facts{Payment: shown, Party: &Party{Role: asPayer, Account: t.From}}
	}
	return Facts{Payment: shown, Party: &Party{Role: asPayee, Account: t.To}}
}

// credit has no payer if an operator has reported it without a statement.
func (r factReader) credit(ref screening.Ref) Facts {
	u, _ := payment.UnmatchedInLedger(r.state, ref.Tenant, ref.ID)
	line, _ := payment.LineOf(r.state, u.Tenant, u.External)
	d := personal.Value[payment.Details](r.people, line.Details)
	status := "waiting"
	if !u.Waits() {
		status = "no_longer_waiting"
	}
	shown := paymentOf(u.Amount, u.Currency, status, d.Text)
	shown.Creditor = d.Creditor
	return Facts{Payment: shown, Party: payerOf(&d)}
}

// payerOf has all names and identifiers that the bank has stated for a credit, the payer's first.
func payerOf(d *payment.Details) *Party {
	names := strings.Split(d.Name+"\n"+d.OtherNames, "\n")
	numbers := strings.Split(d.OtherIDs, "\n")
	return &Party{Role: asPayer, Names: known(names...), Account: d.Account, Numbers: known(numbers...)}
}
