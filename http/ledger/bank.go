package ledger

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/service/bank/statement"
	"coffer/http/service/books"
	"coffer/http/service/books/safeguarding"
	"coffer/store"
)

const referenceDescription = "An account always gets the same deposit reference, unless the request names a lost one. The reference works at " +
	"each of the ledger's bank accounts.\n\n" +
	"A statement line with this reference credits the account, so do not post such a deposit yourself. Coffer notices a " +
	"transaction without a line that has credited the account from the asset account that mirrors the bank. It then leaves these lines " +
	"unmatched, with the reason maybe_repeat:\n\n" +
	"* the line with the transaction's exact amount;\n" +
	"* if there is none, and the transaction is at most 31 days older than the file's first day, the lines that are up to a tenth smaller " +
	"or half larger, because of charges and fees;\n" +
	"* failing that, the account's lines up to about the total of such transactions, because payers join and divide their payments.\n\n" +
	"A transaction from before the first statement belongs to the opening balance. It affects only a line of its exact amount, and only for " +
	"a week. Coffer cannot recognise a deposit that you post after its line was booked, or that reaches the account through a clearing " +
	"account."

func (a *area) bankRoutes() []api.Route {
	return []api.Route{
		api.Post("/accounts/{name}/bank-reference", a.bankReference, api.Spec{
			Summary: "Tell where and with which reference to pay into an account", Operation: "getBankReference", Description: referenceDescription,
			Scope: book.BookLines, Rejections: book.GiveReference.Rejects,
		}),
		api.Get("/bank/reconciliation", a.reconciliation, api.Spec{
			Summary: "Compare the bank's balance with the books at the end of a day", Operation: "getReconciliation",
			Description: "bank = books + unmatched + inTransit + difference, and books = owed + own.\n\n" +
				"If the ledger has several bank accounts, bankAccounts lists them. The figures are then the sums over those that hold " +
				"customers' money, and owed is the ledger's. Differences can cancel out in a sum, so check the difference of each bank account.",
			Rejections: fsm.Rejections{book.ErrNoBank, ledger.ErrNotReady},
		}),
	}
}

// readBound is like read, but fails if the ledger is not bound to a bank account.
func readBound(c *api.Call, show func(v *store.View, l book.Ledger) error) error {
	return read(c, func(v *store.View, l book.Ledger) error {
		if _, err := book.BankOf(v, l.Name); err != nil {
			return err
		}
		return show(v, l)
	})
}

type bankReferenceView struct {
	Reference   string `json:"reference" doc:"A creditor reference of ISO 11649, which the payer writes on each transfer"`
	Name        string `json:"name" doc:"Of the holder of the bank account"`
	IBAN        string `json:"iban"`
	BIC         string `json:"bic"`
	BankAccount string `json:"bankAccount" doc:"The bank account whose details these are"`
}

type bankReferenceRequest struct {
	named
	Reference   string `json:"reference,omitempty" validate:"max=40" doc:"Gives the account a deposit reference again that a restore has lost. It is refused if another account has it"`
	BankAccount string `json:"bankAccount,omitempty" validate:"max=200" doc:"The bank account whose details you want. Without it, you get the default for the account's currency. If that holds the firm's own money, you get the oldest one that is in use for customers' money"`
}

func (a *area) bankReference(c *api.Call, in bankReferenceRequest) (bankReferenceView, error) {
	to, err := book.GiveReference.Submit(c, a.Proposer, book.OfAccount{Name: in.Name, Reference: statement.Compact(in.Reference), BankAccount: in.BankAccount})
	return bankReferenceView{Reference: to.Reference, Name: to.Name, IBAN: to.IBAN, BIC: to.BIC, BankAccount: cmp.Or(to.BankAccount, payment.MainAccount)}, err
}

type reconciliationRequest struct {
	Date string `query:"date" format:"date" doc:"Unless given, the last day that the statements of all bank accounts for customers have reached, or yesterday without a statement"`

	day ledger.Day
}

// Check reads the date.
func (r *reconciliationRequest) Check() *api.Violation { return books.ReadDay("date", r.Date, &r.day) }

type reconciliationView struct {
	Date  string              `json:"date" format:"date"`
	Items []safeguarding.Item `json:"items" doc:"One for each currency"`
}

func (a *area) reconciliation(c *api.Call, in reconciliationRequest) (reconciliationView, error) {
	var comparison *safeguarding.Comparison
	err := readBound(c, func(v *store.View, l book.Ledger) (err error) {
		comparison, err = safeguarding.OpenFor(c.Context, v, a.Reader, l.Name)
		return err
	})
	if err != nil {
		return reconciliationView{}, err
	}
	if in.day == 0 {
		in.day = comparison.UsualDay(c.Time())
	}
	report, err := comparison.Report(in.day)
	return reconciliationView{Date: report.Date, Items: report.Items}, err
}
