package effects

import (
	"strings"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/service/auditlog"
)

// Requests store their objects, and would become stale if those changed. So a preview adds the name of a bank account when
// it is read.

// titleOfTerms names an object that has terms of one of a ledger's several bank accounts, and has that account's tenant as
// its id. It is empty for any other object.
func (r *Reader) titleOfTerms(o *fsm.Object) string {
	isOfTenant := o.Kind == "ledger" || strings.HasSuffix(o.Kind, " of")
	if !isOfTenant {
		return ""
	}
	name, isOfSeveral := auditlog.BankAccountName(r.View, o.ID)
	switch {
	case !isOfSeveral:
		return ""
	case o.Kind == "ledger", o.Kind == "bank account of":
		return name
	}
	return o.Kind + " " + name
}

// bankAccountIn names the one of a ledger's several bank accounts for which a file may be imported. It is empty for any other
// field.
func (r *Reader) bankAccountIn(o *fsm.Object, f *fsm.Field) string {
	if o.Kind != "bank file" || f.Name != "may be imported for" {
		return ""
	}
	name, _ := auditlog.BankAccountName(r.View, f.Value)
	return name
}

// placeOf ends the title of a payout, a statement line or a file with its bank account, if the ledger has several.
func (r *Reader) placeOf(o *fsm.Object) string {
	switch {
	case o.Tenant == "" || !payment.HasSeveralAccounts(r.View, o.Tenant):
		return ""
	case o.Kind == fsm.PayoutKind:
		return " from bank account " + payment.BankAccountOf(o.Tenant)
	case o.Kind == fsm.LineKind, o.Kind == payment.RefusedFileKind:
		return " at bank account " + payment.BankAccountOf(o.Tenant)
	}
	return ""
}
