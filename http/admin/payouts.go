package admin

import (
	"net/http"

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

var payoutCodes = api.Codes{
	errFormat.Code:                  {Message: "No file was made; CSV would do:"},
	errPartner.Code:                 {Status: http.StatusUnprocessableEntity, Message: "A partner has no bank account of its own: say --tenant"},
	errNoBank.Code:                  {Status: http.StatusUnprocessableEntity, Message: "A ledger has no bank files before coffer payment bind, and MyPayVerse cannot have a bank account."},
	payment.ErrNoUnmatched.Code:     {Message: "No such line of a statement waits: see coffer payment waiting. Unclaimed money is paid out, not dismissed."},
	payment.ErrRecallOpen.Code:      {Message: payment.RecallAdvice},
	payment.ErrLineScreened.Code:    {Message: "The line waits for screening. Only the decision on its case lets it go on."},
	payment.ErrUnbindable.Code:      {Message: "Nothing has changed:"},
	errNoBatch.Code:                 {Message: "There is no such batch."},
	errFile.Code:                    {Status: http.StatusUnprocessableEntity, Message: "Nothing was taken from the file:"},
	payment.ErrNothingApproved.Code: {Message: "No approved payout waits for the bank. Those of a ledger or of partners need --tenant, as in --tenant qash. coffer payment waiting lists those that need an approval, and --batch N prints an earlier batch again. Those of suspended users or stopped accounts are held back, as are those that wait for screening."},
	payment.ErrNoPayout.Code:        {Message: "Nothing was taken from the file: there is no such payout at a bank."},
	payment.ErrWalletClosed.Code:    {Message: "Nothing was taken from the file: the wallet to which the money returns is closed."},
	ledger.ErrUnfounded.Code:        {Status: http.StatusServiceUnavailable, Message: "The ledger is not founded yet."},
	payment.ErrUnanswered.Code:      {Status: http.StatusServiceUnavailable, Message: "Nothing was taken from the file: a refund in it is not on record yet."},
	payment.ErrOtherImport.Code:     {Message: "Other imports of this bank account keep coming between. Import the file again when they have ended."},
	wallet.ErrRefConflict.Code:      {Message: "Nothing was taken from the file: the reference is that of another payout."},
}

// outcomeCodes belong to the routes that import, because elsewhere the same code says that an approval is decided.
var outcomeCodes = api.Codes{payment.ErrPayoutState.Code: {Message: "Nothing was taken from the file: the payout is in another state."}}

func (a *area) payoutRoutes() []api.Route {
	auth := api.Require(operator)
	return append(a.ledgerPayoutRoutes(),
		a.bindRoute(),
		api.Post("/payments/import", a.importFile, api.Spec{
			Summary: "Take what the bank says, of payouts or of money that has come", Auth: auth, BodyLimit: api.MaxBodyLimit,
			Rejections: bankimport.Rejections.And(errNoTenant, errPartner, errNoBank), Words: outcomeCodes,
		}),
		a.uploadRoute(),
		a.reopenRoute(),
		api.Get("/payments/statements", a.statements, api.Spec{
			Summary: "The balances of imported statements, and where one is missing", Auth: auth, Rejections: fsm.Rejections{errNoTenant, errPartner, errNoBank},
		}),
		api.Get("/payments/waiting", a.waitingLines, api.Spec{
			Summary: "Money that fits no payment and waits for a person, newest first", Auth: auth, Rejections: fsm.Rejections{errNoTenant, errPartner, errNoBank},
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
	if !identity.HasTenant(v, t.Tenant) {
		return errNoTenant
	}
	if payment.IsBound(v, t.Tenant) {
		return nil
	}
	if identity.Within(v, t.Tenant, book.Platform) {
		return errNoBank
	}
	if platform := identity.PlatformOf(v, t.Tenant); platform != t.Tenant {
		return errPartner.With(fsm.Text("name", platform))
	}
	return nil
}

// checkBank is checkHolder for a file of a bank. It also refuses MyPayVerse, for which no setting names a bank account.
func (t *tenantOf) checkBank(v *store.View) error {
	if identity.Within(v, t.Tenant, identity.MyPayVerse) {
		return errNoBank
	}
	return t.checkHolder(v)
}
