package bank

import (
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/bank/payee"
	"coffer/store"
)

// linesPath is where a console has the route that clears the lines of ledgers and payment APIs. Only
// the console's own forms reach it: see console.Console.Area.
const linesPath = "/lines"

// clearers lists the roles that clear the lines of some bank account in a console.
func clearers(c *console.Console) (all []string) {
	if c.Tenant() == identity.AEVION {
		all = []string{identity.Treasurer}
	}
	for _, part := range c.Parts {
		_, roles := payment.Clearers(part.Platform)
		all = append(all, roles...)
	}
	return all
}

func clearingAreas(c *console.Console) []api.Area {
	if len(clearers(c)) == 0 {
		return nil
	}
	areas := []api.Area{tasks.Area(c, linesPath, api.Post("/clear", clearer{c}.clearLine, tasks.Spec(c, clearers(c)))), unclaimedArea(c)}
	for _, part := range c.Parts {
		if part.Clearing.Unclaimed != nil {
			areas = append(areas, part.Clearing.Unclaimed(c))
		}
	}
	return areas
}

// clearer has the handlers of one console's routes.
type clearer struct{ *console.Console }

type clearRequest struct {
	Tenant   string          `json:"tenant" validate:"required,max=100"`
	ID       store.ID        `json:"id" validate:"required,max=100"`
	As       payment.ClearAs `json:"as" validate:"required,oneof=credit return charge interest capital dismiss debit match"`
	Payee    string          `json:"payee,omitempty" mod:"trim" validate:"max=254"`
	Name     string          `json:"name,omitempty" mod:"trim" validate:"max=140"`
	Account  string          `json:"account,omitempty" mod:"trim" validate:"max=200"` // of a payer, or in a ledger
	BIC      string          `json:"bic,omitempty" mod:"trim" validate:"max=30"`
	BankCode string          `json:"bankCode,omitempty" mod:"trim" validate:"omitempty,alphanum,max=11"`
	Savings  bool            `json:"savings,omitzero"`
	Message  string          `json:"message,omitempty" mod:"trim" validate:"max=140"`
	Address  *payee.Address  `json:"address,omitempty"`
	NoPayout bool            `json:"noPayout,omitzero"`
	Note     string          `json:"note,omitempty" mod:"trim" validate:"max=500"`

	// Parts and Amounts have the rows of a split by their numbers. Row 0 has its account in Payee or Account.
	Parts      map[string]string `json:"parts,omitempty" validate:"max=50"`
	Amounts    map[string]string `json:"amounts,omitempty" validate:"max=50"`
	ChargeRest bool              `json:"chargeRest,omitzero"`

	Others  []store.ID `json:"others,omitempty" validate:"max=50"`
	Matches []string   `json:"matches,omitempty" validate:"max=50,dive,max=200"`
	IDs     []string   `json:"ids,omitempty" validate:"max=1000,dive,max=200"`
	Further string     `json:"further,omitempty" mod:"trim" validate:"max=30000"`
}

// Check wants what the way of clearing needs, and an account that a bank can read.
func (in *clearRequest) Check() *api.Violation {
	if in.As == payment.AsDismissed && in.Note == "" {
		return &api.Violation{Field: "note", Reason: "must be given"}
	}
	if in.As != payment.AsReturn {
		return nil
	}
	return checkPayee(in.Name, in.Account, in.BIC)
}

// checkPayee names its fields as the forms do.
func checkPayee(name, account, bic string) *api.Violation {
	number, _, err := money.ReadAccount(account)
	if err != nil {
		return &api.Violation{Field: "account", Reason: err.Error()}
	}
	_, isBIC := money.ReadBIC(bic)
	for _, rule := range []struct {
		broken        bool
		field, reason string
	}{
		{name == "", "name", "must be given"},
		{account == "", "account", "must be given"},
		{utf8.RuneCountInString(number) > money.MaxAccount, "account", "must have at most " + console.Number(money.MaxAccount) + " characters"},
		{bic != "" && !isBIC, "bic", "must be a BIC of 8 or 11 letters and digits"},
	} {
		if rule.broken {
			return &api.Violation{Field: rule.field, Reason: rule.reason}
		}
	}
	return nil
}

// clearLine encrypts under the appliance's key, as a line's own texts are: they outlive who asks.
func (c clearer) clearLine(call *api.Call, in clearRequest) (tasks.Answer, error) {
	o, err := c.newOrder(call, &in)
	if err != nil {
		return tasks.Answer{}, err
	}
	var task clerk.Task
	err = call.Read(func(v *store.View) error {
		err := o.resolve(v)
		if err == nil && o.ofLedger {
			task, err = o.task(v, call.Time())
		}
		return err
	})
	switch {
	case err != nil:
		return tasks.Answer{}, err
	case o.ofLedger:
		task.Note = o.Note
		return tasks.Submit(call, c.Console, &task)
	}
	return c.askFor(call, o.Act())
}

func (c clearer) askFor(call *api.Call, act approval.Act) (tasks.Answer, error) {
	asked, err := approval.AskFor.Submit(call, c.Proposer, act)
	return tasks.Answer{Waits: asked.Wish.ID != ""}, err
}

// newOrder does all that needs a key, before a view is open.
func (c clearer) newOrder(call *api.Call, in *clearRequest) (*order, error) {
	key, err := c.Personal.Of(call, "")
	if err != nil {
		return nil, err
	}
	hashes, err := c.Personal.Hashes(call)
	if err != nil {
		return nil, err
	}
	o := &order{
		Clear: payment.Clear{Tenant: in.Tenant, ID: in.ID, As: in.As, NoPayout: in.NoPayout, Note: key.Seal(in.Note)},
		in:    in, rules: rulesOf(c.Console, in.Tenant), emails: map[string]string{},
		shareOf: func(id store.ID) payment.Share { return bankimport.ShareOf(hashes, id) },
	}
	if in.As == payment.AsReturn {
		payer := payment.BankAccount{
			Owner: in.Name, Number: in.Account, BIC: in.BIC, BankCode: in.BankCode, Savings: in.Savings, Note: in.Message, Address: in.Address.Stored(),
		}
		o.Payer = personal.SealValue(key, payer.Electronic())
	}
	for _, typed := range append(slices.Collect(maps.Values(in.Parts)), in.Payee) {
		typed = strings.TrimSpace(typed)
		if address, isMail := binding.CanonicalMail(typed); isMail && err == nil {
			o.emails[typed], err = c.Personal.Hash(call, personal.Mail, address)
		}
	}
	return o, err
}
