package bankimport

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// loadAccount reads what is set up for the job's bank account.
func (j *job) loadAccount(v *store.View) error {
	bank, err := payment.BankOf(v, j.Tenant)
	if err != nil {
		return ErrFile.With(fsm.Text("reason", "no bank account is set for "+j.Tenant+": choose the right ledger with --ledger NAME, "+
			"or add a bank account with coffer payment bind (for a payment API, see coffer settings list)"))
	}
	j.account = bank.Number
	j.holder = bank.Name
	j.columns = cmp.Or(j.Columns, payment.IntakeOf(v, j.Tenant).Columns)
	j.hasSiblings = payment.HasSeveralAccounts(v, j.Tenant)
	return nil
}

// layout is a mapping of CSV columns, with the bank accounts that have it.
type layout struct {
	columns string
	tenants []string
}

// layouts returns the column mappings with which the file may have to be read. There are several only if the file is to say
// which bank account it is for, and the accounts have stored different ones.
func (j *job) layouts(v *store.View) (all []layout) {
	tenants := []string{j.Tenant}
	if j.Reach == WholeLedger {
		tenants = j.candidates(v)
	}
	for _, tenant := range tenants {
		columns := cmp.Or(j.Columns, payment.IntakeOf(v, tenant).Columns)
		at := slices.IndexFunc(all, func(l layout) bool { return l.columns == columns })
		if at < 0 {
			at = len(all)
			all = append(all, layout{columns: columns})
		}
		all[at].tenants = append(all[at].tenants, tenant)
	}
	return all
}

// readAndFindAccounts reads the whole file, and returns the tenants for which it is to be imported.
func (j *job) readAndFindAccounts(from io.Reader) (tenants []string, err error) {
	var layouts []layout
	err = j.view(func(v *store.View) error {
		layouts = j.layouts(v)
		return j.loadAccount(v)
	})
	if err != nil {
		return nil, err
	}
	if j.Columns != "" {
		if err := statement.CheckColumns(j.Columns); err != nil {
			return nil, ErrFile.With(fsm.Text("name", "--columns"), fsm.Text("reason", err.Error()))
		}
	}
	if len(layouts) == 1 {
		return j.readWith(from, statement.Options{Columns: layouts[0].columns})
	}
	content, err := io.ReadAll(io.LimitReader(from, statement.MaxBytes+1)) // That is enough to be refused as too large.
	if err != nil {
		return nil, err
	}
	return j.readWithAny(content, layouts)
}

// readWithAny tries each layout. Only a CSV statement depends on the layout, and it must have been read with that of the bank
// account for which it turns out to be.
func (j *job) readWithAny(content []byte, layouts []layout) ([]string, error) {
	var refusal error
	for _, l := range layouts {
		tenants, err := j.readWith(bytes.NewReader(content), statement.Options{Columns: l.columns})
		isRead := j.file != nil
		if isRead && (err != nil || !j.hasCSVStatement() || slices.Contains(l.tenants, tenants[0])) {
			return tenants, err
		}
		refusal = cmp.Or(refusal, err)
	}
	return nil, cmp.Or[error](refusal, ErrFile.With(fsm.Text("reason", "the file does not say which bank account it is for: choose one with --bank-account")))
}

func (j *job) hasCSVStatement() bool {
	return slices.ContainsFunc(j.file.Statements, func(s statement.Statement) bool { return s.Format == statement.CSV })
}

// readWith leaves the job without a file if that cannot be read.
func (j *job) readWith(from io.Reader, options statement.Options) (tenants []string, err error) {
	j.file = nil
	j.notes = nil
	digest := sha256.New()
	file, err := statement.Read(io.TeeReader(from, digest), options)
	if wrong, refused := errors.AsType[*statement.Error](err); refused {
		return nil, refuse(wrong.Place, "%s", wrong.Reason)
	}
	if err != nil {
		return nil, err
	}
	j.file = file
	j.digest = string(digest.Sum(nil))
	for _, name := range j.file.Skipped {
		j.notes = append(j.notes, fmt.Sprintf("%q in the archive is not a bank file, and is left out.", name))
	}
	err = j.view(func(v *store.View) (err error) {
		tenants, err = j.findAccounts(v)
		return err
	})
	return tenants, err
}
