package bankimport

import (
	"context"
	"io"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// Reach says for which of a ledger's bank accounts a file is imported. It makes no difference if the ledger has only one.
type Reach uint8

const (
	// OneAccount imports the file for Request.Tenant, and skips the statements of other accounts.
	OneAccount Reach = iota
	// WholeLedger imports it for each bank account that it concerns, and refuses a file that names none.
	WholeLedger
	// SameBank imports it for each bank account at the bank of Request.Tenant that it concerns, because a bank puts the
	// statements of all of a customer's accounts into one folder or file. A file that names none is for Request.Tenant,
	// unless only another account has its currency.
	SameBank
	// SharedFolder is SameBank for a file that the connection of another bank account may fetch too. It refuses a statement
	// that could be of either, since both connections would book it.
	SharedFolder
)

func (r Reach) isOfLink() bool { return r == SameBank || r == SharedFolder }

// AccountsOf returns the tenants of those bank accounts of a ledger that a file concerns. It rejects with ErrFile if the file
// is damaged or does not say. For a ledger with one bank account and for a payment API, it returns the given name without
// reading the file.
func (i Importer) AccountsOf(ctx context.Context, ledger string, file io.Reader) (tenants []string, err error) {
	j := job{Importer: i, Request: Request{Tenant: ledger, Reach: WholeLedger}, ctx: ctx}
	var hasSeveral bool
	err = j.view(func(v *store.View) error {
		hasSeveral = payment.HasSeveralAccounts(v, ledger)
		return nil
	})
	if err != nil || !hasSeveral {
		return []string{ledger}, err
	}
	release, err := takeTurn(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	return j.readAndFindAccounts(file)
}

// accountFinder finds the bank accounts that a file concerns.
type accountFinder struct {
	view       *store.View
	ledger     string
	candidates []string
	found      []string
}

// candidates lists the tenants for which the request may import its file.
func (r *Request) candidates(v *store.View) []string {
	if r.Reach == OneAccount {
		return []string{r.Tenant}
	}
	own, _ := payment.BindingOf(v, r.Tenant)
	return slices.DeleteFunc(payment.TenantsOf(v, payment.LedgerOf(r.Tenant)), func(tenant string) bool {
		other, _ := payment.BindingOf(v, tenant)
		isAtSameBank := own.Account.BIC != "" && bankOfBIC(other.Account.BIC) == bankOfBIC(own.Account.BIC)
		return r.Reach.isOfLink() && tenant != r.Tenant && !isAtSameBank
	})
}

// bankOfBIC drops the branch of a BIC. It leaves a routing number, which has nine digits, as it is.
func bankOfBIC(bic string) string {
	const withBranch, withoutBranch = 11, 8
	if len(bic) == withBranch {
		return bic[:withoutBranch]
	}
	return bic
}

// findAccounts returns the tenants that the job's file concerns, in the order of the ledger's bank accounts.
func (j *job) findAccounts(v *store.View) ([]string, error) {
	f := accountFinder{view: v, ledger: payment.LedgerOf(j.Tenant), candidates: j.candidates(v)}
	if len(f.candidates) == 1 {
		return f.candidates, nil
	}
	err := f.search(j.file)
	isNameless := slices.ContainsFunc(j.file.Statements, func(s statement.Statement) bool { return namesNoAccount(s) && len(s.Entries) > 0 })
	if err != nil && j.Reach == SharedFolder && isNameless {
		return nil, ErrFile.With(fsm.Text("reason", "the file does not say which bank account it is for, and several connections fetch from its folder: "+
			"import it with coffer payment import --bank-account NAME, and give each connection its own --fetch-only"))
	}
	if err != nil && j.Reach.isOfLink() {
		return []string{j.Tenant}, nil
	}
	return slices.DeleteFunc(f.candidates, func(tenant string) bool { return !slices.Contains(f.found, tenant) }), err
}

func namesNoAccount(s statement.Statement) bool {
	needsNoAccount := s.Format == statement.CSV || s.Deletion
	return len(s.Accounts) == 0 && needsNoAccount
}

func (f *accountFinder) search(file *statement.File) error {
	for i := range file.Statements {
		if err := f.addStatement(&file.Statements[i]); err != nil {
			return err
		}
	}
	for _, o := range file.Outcomes {
		f.addPayout(o.Payout)
	}
	for i := range file.Reports {
		f.addReport(&file.Reports[i])
	}
	for i := range file.ACH {
		for k := range file.ACH[i].Entries {
			f.addACHEntry(&file.ACH[i].Entries[k])
		}
	}
	isUndivided := len(file.Outcomes) > 0 || slices.ContainsFunc(file.Statements, namesNoAccount)
	switch {
	case len(f.found) > 1 && isUndivided:
		return ErrFile.With(fsm.Text("reason", "the file concerns the bank accounts "+namesOf(f.found)+
			", and a CSV file can be imported for only one: make a file for each of them"))
	case len(f.found) > 0:
		return nil
	case len(file.Statements) > 0 && len(file.Statements[0].Accounts) > 0:
		first := &file.Statements[0]
		return refuse(first.Place, "the statement is for account %q, which is none of the bank accounts of %s: "+
			"choose the right ledger with --ledger NAME, or add the account with coffer payment bind --bank-account NAME", first.Accounts[0], f.ledger)
	}
	return f.askForAccount()
}

func (f *accountFinder) askForAccount() error {
	return ErrFile.With(fsm.Text("reason", "the file does not say which bank account it is for: choose one with --bank-account ("+namesOf(f.candidates)+")"))
}

func namesOf(tenants []string) string {
	names := make([]string, len(tenants))
	for i, tenant := range tenants {
		names[i] = payment.BankAccountOf(tenant)
	}
	return strings.Join(names, ", ")
}

func (f *accountFinder) add(tenants ...string) {
	for _, tenant := range tenants {
		if slices.Contains(f.candidates, tenant) && !slices.Contains(f.found, tenant) {
			f.found = append(f.found, tenant)
		}
	}
}

func (f *accountFinder) those(fits func(tenant string) bool) []string {
	return slices.DeleteFunc(slices.Clone(f.candidates), func(tenant string) bool { return !fits(tenant) })
}

// addStatement goes by the statement's account number. A statement without one belongs to the only bank account that has its
// currencies, if there is only one.
func (f *accountFinder) addStatement(s *statement.Statement) error {
	fitting := f.those(func(tenant string) bool {
		b, _ := payment.BindingOf(f.view, tenant)
		if namesNoAccount(*s) {
			return hasCurrenciesOf(f.view, tenant, s)
		}
		return slices.ContainsFunc(s.Accounts, func(named string) bool { return isSameAccount(b.Account.Number, named) })
	})
	if len(fitting) > 1 || len(fitting) == 0 && namesNoAccount(*s) {
		return f.askForAccount()
	}
	f.add(fitting...)
	return nil
}

func hasCurrenciesOf(v *store.View, tenant string, s *statement.Statement) bool {
	bank, _ := book.BankOf(v, tenant) // Only a ledger has several candidates.
	for i := range s.Entries {
		if _, isBound := bank.In(s.Entries[i].Currency); !isBound {
			return false
		}
	}
	return true
}

// addPayout adds the bank account of the payout with these digits, and reports whether the books know of such a payout.
func (f *accountFinder) addPayout(digits string) bool {
	if digits == "" {
		return false
	}
	if p, found := payment.PayoutInLedger(f.view, f.ledger, digits); found {
		f.add(p.Tenant)
		return true
	}
	tenant, isLost := payment.LostAt(f.view, f.ledger, store.ID("po_"+digits))
	if isLost {
		f.add(tenant)
	}
	return isLost
}

// addReport goes by the id of the file that the report is about, and otherwise by the payouts that it lists.
func (f *accountFinder) addReport(report *statement.StatusReport) {
	senders := f.those(func(tenant string) bool { return strings.HasPrefix(report.Message, payment.MessagePrefix(tenant)+"-") })
	f.add(senders...)
	if len(senders) > 0 {
		return
	}
	for _, s := range report.Payments {
		f.addPayout(statement.FindPayout(s.Of))
	}
}

// addACHEntry goes by the payout's id. If the bank has dropped that, it goes by the ACH profile, and takes the only bank account
// that has one, or else those with the entry's company id.
func (f *accountFinder) addACHEntry(e *statement.ACHEntry) {
	if f.addPayout(strings.ToLower(achID.FindString(e.ID))) {
		return
	}
	companyID := func(tenant string) string {
		o, _ := payment.OriginatorOf(f.view, tenant)
		return o.Profile.CompanyID
	}
	senders := f.those(func(tenant string) bool { return companyID(tenant) != "" })
	if len(senders) > 1 {
		senders = f.those(func(tenant string) bool { return companyID(tenant) != "" && companyID(tenant) == e.Batch.CompanyID })
	}
	f.add(senders...)
}
