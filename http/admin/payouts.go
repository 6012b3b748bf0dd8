package admin

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

var (
	errNoBatch = fsm.Reject(fsm.NotFound, "batch_not_found")
	errFile    = bankimport.ErrFile
	errFormat  = bankexport.ErrFormat
	errPartner = fsm.Reject(fsm.Invalid, "tenant_is_partner")
	errNoBank  = fsm.Reject(fsm.Invalid, "tenant_has_no_bank_account")
)

// holderRejections are those of tenantOf.checkHolder.
var holderRejections = fsm.Rejections{errNoTenant, errPartner, errNoBank, book.ErrUnknownBank}

var payoutCodes = api.Codes{
	errFormat.Code:                  {Message: "No payout file was written. Fix this, or choose another --format."},
	errPartner.Code:                 {Status: http.StatusUnprocessableEntity, Message: "A partner has no bank account of its own. To use the bank account of its platform, give --ledger"},
	errNoBank.Code:                  {Status: http.StatusUnprocessableEntity, Message: "This ledger has no bank account. To add one to a ledger that you have created, see coffer payment bind --help."},
	payment.ErrNoUnmatched.Code:     {Message: "There is no unmatched statement line with this id. To see the unmatched lines, run coffer payment waiting. Rows of that list with the reason unclaimed are money owed to a customer, which must be paid out and cannot be dismissed."},
	payment.ErrRecallOpen.Code:      {Message: payment.RecallAdvice},
	payment.ErrLineScreened.Code:    {Message: "The statement line is held for sanctions screening until its case is decided. To see the cases, run coffer screening case list."},
	payment.ErrUnbindable.Code:      {Message: "The bank account was not added or changed:"},
	errNoBatch.Code:                 {Message: "This ledger has no payout batch with this number. Check the number and --ledger."},
	errFile.Code:                    {Status: http.StatusUnprocessableEntity, Message: "Nothing was imported from the file:"},
	payment.ErrNothingApproved.Code: {Message: "No approved payout is ready for export. To see those that are pending approval, run coffer payment waiting. Payouts are also held back by screening, a suspended user, partner or app, or a blocked account. For another ledger, add --ledger NAME; to write an earlier batch again, add --batch N."},
	payment.ErrNoPayout.Code:        {Message: "Nothing was imported from the file, because it names a payout that this ledger has not sent to the bank. Check the file and --ledger."},
	payment.ErrWalletClosed.Code:    {Message: "Nothing was imported from the file, because it reports a returned payout whose refund would go to a closed wallet."},
	ledger.ErrUnfounded.Code:        {Status: http.StatusServiceUnavailable, Message: "The cluster is not initialized yet. Try again when its first start has finished."},
	payment.ErrUnanswered.Code:      {Status: http.StatusServiceUnavailable, Message: "Nothing was imported from the file, because a refund in it is not recorded yet. Import the file again later."},
	payment.ErrOtherImport.Code:     {Message: "Other imports for this bank account keep interrupting this one. Import the file again when they have finished."},
	wallet.ErrRefConflict.Code:      {Message: "Nothing was imported from the file, because it gives a payout a bank reference that another payout already has. Check the references in the file."},
}

// outcomeCodes belong to the routes that import, because elsewhere the same code says that an approval is decided.
var outcomeCodes = api.Codes{payment.ErrPayoutState.Code: {Message: "Nothing was imported from the file, because it reports an outcome that does not fit a payout's current status. Check the outcomes in the file."}}

func (a *area) payoutRoutes() []api.Route {
	auth := api.Require(operator)
	return append(slices.Concat(a.ledgerPayoutRoutes(), a.bankAccountRoutes()),
		a.bindRoute(),
		api.Post("/payments/import", a.importFile, api.Spec{
			Summary: "Take what the bank says, of payouts or of money that has come", Auth: auth, BodyLimit: api.MaxBodyLimit,
			Rejections: bankimport.Rejections.And(holderRejections...), Words: outcomeCodes,
		}),
		a.uploadRoute(),
		a.reopenRoute(),
		api.Get("/payments/statements", a.statements, api.Spec{
			Summary: "The balances of imported statements, and where one is missing", Auth: auth, Rejections: holderRejections,
		}),
		api.Get("/payments/waiting", a.waitingLines, api.Spec{
			Summary: "Money that fits no payment and waits for a person, newest first", Auth: auth, Rejections: holderRejections,
		}),
		api.Post("/payments/dismiss", a.dismissLine, api.Spec{
			Summary: "Say what was done about a line that waits; no balance changes", Auth: auth, Rejections: fsm.Rejections{payment.ErrNoUnmatched, payment.ErrLineScreened, payment.ErrRecallOpen},
		}),
	)
}

// tenantOf is whose payouts an operator means.
type tenantOf struct {
	Tenant string `query:"tenant" validate:"required,max=100"`
}

// check wants a tenant that is there.
func (t *tenantOf) check(c *api.Call) error {
	return c.Read(func(v *store.View) error {
		if !identity.HasTenant(v, t.Tenant) {
			return errNoTenant
		}
		return nil
	})
}

// checkHolder wants a tenant that is there, and no partner: files are about a whole bank account.
func (t *tenantOf) checkHolder(v *store.View) error {
	if payment.IsBound(v, t.Tenant) {
		return nil
	}
	if name := payment.LedgerOf(t.Tenant); name != t.Tenant {
		return checkFurtherAccount(v, name, payment.BankAccountOf(t.Tenant))
	}
	if !identity.HasTenant(v, t.Tenant) {
		return errNoTenant
	}
	if identity.Within(v, t.Tenant, book.Platform) {
		return errNoBank
	}
	if platform := identity.PlatformOf(v, t.Tenant); platform != t.Tenant {
		return errPartner.With(fsm.Text("name", platform))
	}
	return nil
}

// checkFurtherAccount says why a ledger has no further bank account of a name.
func checkFurtherAccount(v *store.View, name, bankAccount string) error {
	if !identity.HasTenant(v, name) {
		return errNoTenant
	}
	if !identity.Within(v, name, book.Platform) {
		return book.ErrUnknownBank.With(fsm.Text("reason", "a payment API has one bank account, so leave out --bank-account"))
	}
	if !payment.IsBound(v, name) {
		return errNoBank
	}
	var names []string
	for _, tenant := range payment.TenantsOf(v, name) {
		names = append(names, payment.BankAccountOf(tenant))
	}
	return book.ErrUnknownBank.With(fsm.Text("reason", fmt.Sprintf("%q is not among those of %s (%s)", bankAccount, name, strings.Join(names, ", "))))
}

// checkBank is checkHolder for a file of a bank. It also refuses MyPayVerse, for which no setting names a bank account.
func (t *tenantOf) checkBank(v *store.View) error {
	if identity.Within(v, t.Tenant, identity.MyPayVerse) {
		return errNoBank
	}
	return t.checkHolder(v)
}
