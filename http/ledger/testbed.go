package ledger

import (
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/clock"
	"coffer/http/api/openapi"
	"coffer/http/service/testbed"
	"coffer/store"
)

var testTag = openapi.Tag{Name: "test", Description: "The test clock and the test bank, which only coffer dev has. Each call returns when its effects can be read. A repeat with the same " +
	"Idempotency-Key acts once, and shows the present state. The clock and each bank account remember their last 1,000 calls for that, also " +
	"across a restart. The bank writes camt.053, pain.002 and NACHA files, which are imported without a second operator. It refuses a " +
	"bank account that has earlier statements or a bank connection, except that of the ledger tour. " +
	"A payout whose status does not fit the call gets invalid_state_transition. Any other refusal by the bank is test_bank_refuses, with the cause in detail. " +
	"Tests of the bank can share a node, up to its limit of bank accounts."}

// testPart returns the route group of the test clock and the test bank. Only a node with a Testbed serves it.
func (a *area) testPart() api.Area {
	tests := part(testTag.Name, a.testRoutes())
	tests.Codes = api.Codes{
		testbed.ErrRefused.Code:    {Message: "The test bank cannot do this."},
		book.ErrNoLedger.Code:      {Message: "There is no such ledger."},
		payment.ErrUnbindable.Code: {Message: "The test bank account cannot be added to the ledger."},
		payment.ErrACHProfile.Code: {Message: "The ledger cannot pay by ACH."},
		payment.ErrPaused.Code:     {Message: "Payouts are paused after a restore. To resume them, an operator must run coffer payment resume."},
	}
	maps.Copy(tests.Codes, codes)
	tests.Codes[book.ErrNoBank.Code] = api.Answer{Message: "The ledger has no bank account. Add a test bank account with POST " + Prefix + "/test/bank."}
	return tests
}

func (a *area) testRoutes() []api.Route {
	ofBank := fsm.Rejections{book.ErrNoBank, testbed.ErrRefused}
	ofPayout := func(operation, summary string) api.Spec {
		return api.Spec{
			Summary: summary, Operation: operation, Scope: book.BookLines, NotFound: unknownInPath["payouts"],
			Rejections: ofBank.And(payment.ErrNoPayout, payment.ErrPayoutState, payment.ErrPaused),
		}
	}
	routes := []api.Route{
		api.Get("/test/clock", a.testClock, api.Spec{Summary: "Show the time of the node", Operation: "getTestClock"}),
		api.Post("/test/clock/advance", a.advanceClock, api.Spec{
			Summary: "Move the time of all ledgers forward, and wait for what falls due", Operation: "advanceTestClock",
			Description: "The clock keeps running, never goes back, and can be up to 50 years ahead. " +
				"The test bank states its balances for the new day, but not for the days that are skipped.",
		}),
		api.Post("/test/bank", a.bindTestBank, api.Spec{
			Summary: "Give the ledger an account at the test bank, without a daily limit", Operation: "bindTestBank",
			Description: "Name a bankAccount to add a further one, which gets a number of its own. For a daily limit, or under dual control, use " +
				"coffer payment bind instead.",
			Scope: book.BookLines, Rejections: book.Bind.Rejects.And(book.ErrNoAccount, testbed.ErrRefused, payment.ErrACHProfile),
		}),
		api.Post("/test/deposits", a.testDeposit, api.Spec{
			Summary: "Pay money in, and show its statement line", Operation: "makeTestDeposit",
			Scope: book.BookLines, Status: http.StatusCreated, Rejections: ofBank.And(book.ErrUnknownBank),
		}),
		api.Post("/test/transfers", a.testTransfer, api.Spec{
			Summary: "Move money between two of the ledger's bank accounts, and show the statement lines", Operation: "makeTestTransfer",
			Description: "Each line names the other bank account as its party. To test money in transit, send the transfer twice with only: " +
				"first for its debit, and later for its credit.",
			Scope: book.BookLines, Status: http.StatusCreated, Rejections: ofBank.And(book.ErrUnknownBank),
		}),
		api.Post("/test/deposits/{id}/recall", a.recallDeposit, api.Spec{
			Summary: "Have the bank take a deposit back, and show the line of that debit", Operation: "recallTestDeposit",
			Description: "The line of the recall stays unmatched until your application or staff clear it.",
			Scope:       book.BookLines, Status: http.StatusCreated, NotFound: unknownInPath["bank"], Rejections: ofBank.And(book.ErrNoLine),
		}),
		api.Post("/test/payouts/{id}/submit", a.passPayout(testbed.SubmitPayout), ofPayout("submitTestPayout", "Send an approved payout to the bank")),
		api.Post("/test/payouts/{id}/settle", a.passPayout(testbed.SettlePayout), ofPayout("settleTestPayout", "Have the bank pay an approved or submitted payout")),
		api.Post("/test/payouts/{id}/reject", a.failPayout(testbed.RejectPayout), ofPayout("rejectTestPayout", "Have the bank reject an approved or submitted payout")),
		api.Post("/test/payouts/{id}/return", a.failPayout(testbed.ReturnPayout), ofPayout("returnTestPayout", "Have the payee's bank return a settled payout")),
		api.Post("/test/payouts/{id}/correct", a.correctPayout, ofPayout("correctTestPayout", "Have the payee's bank send a notification of change for an ACH payout")),
	}
	for i := range routes {
		routes[i].Spec.NoDryRun = routes[i].Writes()
	}
	return routes
}

// onTestbed checks the caller's key, runs act, and then calls show with a view that includes the action's effects. The action
// has happened by then, so a failure of that last read is reported as api.ErrOutcomeUnknown.
func (a *area) onTestbed(c *api.Call, act func(testbed.Call) error, show func(v *store.View, l book.Ledger) error) error {
	call := testbed.Call{Context: c}
	err := read(c, func(_ *store.View, l book.Ledger) error {
		call.Ledger = l.Name
		return nil
	})
	if err != nil {
		return err
	}
	call.Origin = c.Origin()
	if err := act(call); err != nil {
		return err
	}
	if err := a.readAgain(c, show); err != nil {
		return fmt.Errorf("%w: read the result: %s", api.ErrOutcomeUnknown, err.Error())
	}
	return nil
}

type clockView struct {
	Now api.Time `json:"now"`
}

func (a *area) testClock(c *api.Call, _ struct{}) (clockView, error) {
	err := read(c, func(*store.View, book.Ledger) error { return nil })
	return clockView{Now: api.Time(store.TimeOf(c.Time()))}, err
}

type advanceRequest struct {
	Seconds int64                  `json:"seconds,omitempty" validate:"omitempty,min=1,max=2000000000"`
	To      api.Optional[api.Time] `json:"to,omitzero" doc:"An instant in the node's future, in place of seconds"`
}

// Check requires either a duration or an instant.
func (r *advanceRequest) Check() *api.Violation {
	if (r.Seconds > 0) == r.To.Set {
		return &api.Violation{Field: "seconds", Reason: "must be at least 1, or left out if to is given"}
	}
	return nil
}

func (a *area) advanceClock(c *api.Call, in advanceRequest) (out clockView, err error) {
	to := in.To.Value.Store().Std()
	advance := func(call testbed.Call) error {
		return a.testbed.Advance(call, time.Duration(in.Seconds)*time.Second, to)
	}
	err = a.onTestbed(c, advance, func(*store.View, book.Ledger) error {
		out.Now = api.Time(store.TimeOf(clock.Now(a.Reader)))
		return nil
	})
	return out, err
}

type testBankRequest struct {
	Account string `json:"account" validate:"required,max=200" doc:"An asset account. Bind one for each currency"`
	ACH     bool   `json:"ach,omitzero" doc:"The bank is in the US, and takes NACHA files. The first binding of a bank account decides"`

	BankAccount string `json:"bankAccount,omitempty" validate:"max=200" doc:"The name of the bank account. The default is main, which must be the first"`
	Default     bool   `json:"default,omitzero" doc:"Makes the bank account the default for the account's currency"`
	Own         bool   `json:"own,omitzero" doc:"Marks the bank account as holding the firm's own money"`
}

type testBankView struct {
	IBAN string `json:"iban" doc:"Or the number of an account in the US"`
}

func (a *area) bindTestBank(c *api.Call, in testBankRequest) (out testBankView, err error) {
	var account ledger.Account
	err = read(c, func(v *store.View, l book.Ledger) (err error) {
		account, err = find(v, l, "account", in.Account)
		return err
	})
	if err != nil {
		return out, err
	}
	wanted := testbed.Binding{Account: account, BankAccount: in.BankAccount, ACH: in.ACH, Default: in.Default, Own: in.Own}
	bind := func(call testbed.Call) error { return a.testbed.Bind(call, wanted) }
	err = a.onTestbed(c, bind, func(v *store.View, l book.Ledger) error {
		binding, _ := payment.BindingOf(v, payment.TenantOf(l.Name, in.BankAccount))
		out.IBAN = binding.Account.Number
		return nil
	})
	return out, err
}

type testDepositRequest struct {
	Amount   ledger.Amount `json:"amount" validate:"min=1,max=99999999999"`
	Currency string        `json:"currency,omitempty" validate:"max=3" doc:"Needed if the ledger is bound in several, unless bankAccount or virtualAccount decides it"`
	Payer    string        `json:"payer,omitempty" validate:"max=140" doc:"The payer's name"`
	Text     string        `json:"text,omitempty" validate:"max=140" doc:"What the payer writes, such as the bank reference of an account"`
	EndToEnd string        `json:"endToEndId,omitempty" validate:"max=35"`

	BankAccount    string `json:"bankAccount,omitempty" validate:"max=200" doc:"At which the money arrives. Without it, the one of virtualAccount, or else the one that bank-reference names for the currency"`
	VirtualAccount string `json:"virtualAccount,omitempty" validate:"max=100" doc:"The virtual account number to which the payer sends the money. It may be one that no account has"`
}

// Check reads the virtual account number.
func (r *testDepositRequest) Check() *api.Violation {
	if r.VirtualAccount == "" {
		return nil
	}
	return readVirtualNumber("virtualAccount", &r.VirtualAccount)
}

func (a *area) testDeposit(c *api.Call, in testDepositRequest) (bankLineView, error) {
	return a.testLine(c, func(call testbed.Call) (store.ID, error) { return a.testbed.Deposit(call, testbed.Deposit(in)) })
}

func (a *area) recallDeposit(c *api.Call, in bankLineID) (bankLineView, error) {
	return a.testLine(c, func(call testbed.Call) (store.ID, error) { return a.testbed.Recall(call, in.ID) })
}

// testLine calls add, which makes the test bank add a statement line, and returns that line.
func (a *area) testLine(c *api.Call, add func(testbed.Call) (store.ID, error)) (out bankLineView, err error) {
	var id store.ID
	act := func(call testbed.Call) (err error) {
		id, err = add(call)
		return err
	}
	err = a.onTestbed(c, act, func(v *store.View, l book.Ledger) error {
		line, err := book.FindLine(v, l.Name, id)
		if err == nil {
			out = showBankLine(v, &line, a.Personal.In(v))
		}
		return err
	})
	return out, err
}

type failPayoutRequest struct {
	payoutID
	Reason string `json:"reason,omitempty" validate:"max=200" doc:"A code of ISO 20022, or of an ACH return. The default is AC04 or R02, a closed account. A rejection with AM05 leaves the payout in doubt. An ACH payout is rejected by a return that comes before its debit. If the ledger's account has been closed, a returned payout stays settled, and the return becomes an unmatched line"`
}

var reasonCode = regexp.MustCompile(`^([A-Z0-9]{4}|R\d\d)$`)

// Check requires a reason to have the form of a code.
func (r *failPayoutRequest) Check() *api.Violation {
	if r.Reason != "" && !reasonCode.MatchString(r.Reason) {
		return &api.Violation{Field: "reason", Reason: "must be an ISO 20022 reason code, such as AC04"}
	}
	return nil
}

type correctPayoutRequest struct {
	payoutID
	AccountNumber string `json:"accountNumber,omitempty" validate:"omitempty,alphanum,max=17"`
	BankCode      string `json:"bankCode,omitempty" validate:"max=100" doc:"A routing number"`
	AccountType   string `json:"accountType,omitempty" validate:"omitempty,oneof=checking savings"`
}

// Check requires at least one corrected detail, and a valid routing number if bankCode is given.
func (r *correctPayoutRequest) Check() *api.Violation {
	switch {
	case r.AccountNumber+r.BankCode+r.AccountType == "":
		return &api.Violation{Field: "accountNumber", Reason: "is required, unless bankCode or accountType is given"}
	case r.BankCode != "" && !money.IsRoutingNumber(r.BankCode):
		return &api.Violation{Field: "bankCode", Reason: "must be a US routing number of nine digits with a correct check digit"}
	}
	return nil
}

func (a *area) correctPayout(c *api.Call, in correctPayoutRequest) (payoutView, error) {
	details := payment.CorrectedDetails{Number: in.AccountNumber, BankCode: in.BankCode, AccountType: in.AccountType}
	return a.testPayout(c, in.ID, func(call testbed.Call) error { return a.testbed.CorrectPayout(call, in.ID, details) })
}

func (a *area) passPayout(step testbed.PayoutStep) func(*api.Call, payoutID) (payoutView, error) {
	return func(c *api.Call, in payoutID) (payoutView, error) { return a.movePayout(c, in.ID, step, "") }
}

func (a *area) failPayout(step testbed.PayoutStep) func(*api.Call, failPayoutRequest) (payoutView, error) {
	return func(c *api.Call, in failPayoutRequest) (payoutView, error) {
		return a.movePayout(c, in.ID, step, in.Reason)
	}
}

func (a *area) movePayout(c *api.Call, id store.ID, step testbed.PayoutStep, reason string) (payoutView, error) {
	return a.testPayout(c, id, func(call testbed.Call) error { return a.testbed.MovePayout(call, id, step, reason) })
}

// testPayout runs an action of the test bank on a payout, and returns the payout as the action has left it.
func (a *area) testPayout(c *api.Call, id store.ID, act func(testbed.Call) error) (out payoutView, err error) {
	err = a.onTestbed(c, act, func(v *store.View, l book.Ledger) error {
		p, err := book.FindPayout(v, l.Name, id)
		if err == nil {
			out = showPayout(p, a.Personal.In(v).Text)
		}
		return err
	})
	return out, err
}
