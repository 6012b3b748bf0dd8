package admin

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

func (a *area) bindRoute() api.Route {
	return api.Post("/payments/bind", a.bind, api.Spec{
		Summary: "Give a ledger a bank account, or change its terms", Auth: api.Require(operator), Rejections: book.Bind.Rejects,
	})
}

// Bind is the request that gives a ledger a bank account, or changes the terms of its binding. See book.Bind.
type Bind struct {
	Tenant      string   `json:"tenant" validate:"required,max=100"`
	Bank        string   `json:"bank,omitempty" validate:"max=200" doc:"name;IBAN;BIC. Only a new bank account needs it"`
	Address     string   `json:"address,omitempty" validate:"max=200" doc:"street;building number;postcode;town;country"`
	Accounts    []string `json:"accounts,omitempty" validate:"max=50,dive,max=200" doc:"Only a new bank account needs them"`
	Safeguard   []string `json:"safeguard,omitempty" validate:"max=50,dive,min=1,max=200"`
	DailyLimits []string `json:"dailyLimits,omitempty" validate:"max=50,dive,max=40" doc:"Such as EUR:500000, in minor units"`

	BankAccount string `json:"bankAccount,omitempty" validate:"max=100" doc:"Its name. The default is main"`
	Default     bool   `json:"default,omitzero" doc:"Makes it the default for the currencies of accounts, or else for all of its currencies"`
	Own         *bool  `json:"own,omitzero" doc:"Whether it holds the firm's own money. It stays as it was unless given"`
}

// Bound is the response to Bind. It describes the ledger's binding to its bank account.
type Bound struct {
	Number    string         `json:"number"`
	Accounts  []BoundAccount `json:"accounts"`
	Safeguard []string       `json:"safeguard" doc:"Empty for all liabilities"`
	Unmatched []string       `json:"unmatched,omitempty" doc:"The prefixes of safeguard under which the ledger has no liability"`

	BankAccount string `json:"bankAccount,omitempty" doc:"Its name, if the ledger has several"`
	Own         bool   `json:"own,omitzero"`
	Retired     bool   `json:"retired,omitzero"`
	WasRetired  bool   `json:"wasRetired,omitzero" doc:"The request has put it back in use"`

	FormerNumber string       `json:"formerNumber,omitempty" doc:"That the request has replaced"`
	LostLimits   []DailyLimit `json:"lostLimits,omitempty" doc:"Those that are 0 now, because the request has left them out"`
}

// DailyLimit is how much may be paid out in a currency on one day without an approval.
type DailyLimit struct {
	Currency string        `json:"currency"`
	Amount   ledger.Amount `json:"amount"`
}

// BoundAccount is the ledger account that mirrors the bank account in one currency.
type BoundAccount struct {
	Name       string        `json:"name"`
	Currency   string        `json:"currency"`
	DailyLimit ledger.Amount `json:"dailyLimit"`
	IsDefault  bool          `json:"default,omitzero" doc:"The ledger has several bank accounts, and payouts in the currency leave from this one"`
}

func (in *Bind) command() (c book.Binding, err error) {
	c = book.Binding{Ledger: in.Tenant, Accounts: in.Accounts, Safeguard: in.Safeguard, Default: in.Default}
	if in.BankAccount != payment.MainAccount {
		c.BankAccount = in.BankAccount
	}
	if in.Own != nil {
		c.Holds = book.CustomersMoney
		if *in.Own {
			c.Holds = book.OwnMoney
		}
	}
	if in.Bank != "" {
		c.Bank, err = settings.ParseLedgerAccount(in.Bank)
	}
	if err != nil {
		return c, api.Invalid("bank", err.Error())
	}
	c.Bank.Address, err = settings.ParseAddress(in.Address)
	if err != nil {
		return c, api.Invalid("address", err.Error())
	}
	if slices.ContainsFunc(in.Safeguard, func(prefix string) bool { return !book.IsName(strings.TrimSuffix(prefix, ":")) }) {
		return c, api.Invalid("safeguard", "must be a prefix of account names, such as customers:")
	}
	for _, text := range in.DailyLimits {
		code, digits, _ := strings.Cut(strings.ToUpper(text), ":")
		amount, err := strconv.ParseUint(digits, 10, 53)
		repeats := slices.ContainsFunc(c.Limits, func(l book.DailyLimit) bool { return l.Currency == code })
		if err != nil || repeats || money.Of(code).Numeric == "" {
			return c, api.Invalid("dailyLimits", "must name each currency once, with whole minor units: EUR:500000 is 5,000.00 EUR")
		}
		c.Limits = append(c.Limits, book.DailyLimit{Currency: code, Amount: ledger.Amount(amount)})
	}
	return c, nil
}

func (a *area) bind(c *api.Call, in Bind) (Bound, error) {
	command, err := in.command()
	if err != nil {
		return Bound{}, err
	}
	var before payment.Binding
	var bankBefore book.Bank
	err = c.Read(func(v *store.View) error {
		before, _ = payment.BindingOf(v, payment.TenantOf(in.Tenant, in.BankAccount))
		bankBefore, _ = book.BankOf(v, before.Tenant) // A new bank account has none.
		l, err := book.Writable(v, in.Tenant)
		if book.ErrReadOnly.Is(err) {
			return payment.ErrUnbindable.With(fsm.Text("reason", "--ledger must name a ledger that you have created; the bank account of a payment API is a setting (see coffer settings list)"))
		}
		if err != nil {
			return err
		}
		command.Offset, err = books.OffsetAt(l.Zone, c.Time())
		return cmp.Or(err, completeBinding(v, &command))
	})
	if err != nil {
		return Bound{}, err
	}
	b, err := book.Bind.Submit(c, a.Proposer, command)
	if err != nil {
		return Bound{}, err
	}
	out := Bound{Number: command.Bank.Number, Safeguard: b.Safeguard, Own: b.Own, LostLimits: lostLimits(&bankBefore, &b, command.Limits)}
	if before.Account.Number != out.Number {
		out.FormerNumber = before.Account.Number
	}
	err = c.Read(func(v *store.View) error {
		out.Accounts = showBoundAccounts(v, &b)
		out.Retired = payment.IsRetired(v, b.Tenant)
		out.WasRetired = before.RetiredAt != 0 && !out.Retired
		if payment.HasSeveralAccounts(v, b.Tenant) {
			out.BankAccount = b.Name()
		}
		out.Unmatched = b.UnusedPrefixes(v)
		return nil
	})
	return out, err
}

// lostLimits returns the daily limits that a binding has set to zero without naming them.
func lostLimits(before, after *book.Bank, named []book.DailyLimit) (lost []DailyLimit) {
	for _, old := range before.Accounts {
		now, _ := after.In(old.Currency)
		isNamed := slices.ContainsFunc(named, func(l book.DailyLimit) bool { return l.Currency == old.Currency })
		if old.DailyLimit > 0 && now.DailyLimit == 0 && !isNamed {
			lost = append(lost, DailyLimit{Currency: old.Currency, Amount: old.DailyLimit})
		}
	}
	return lost
}

// completeBinding gives a binding without bank details those that its bank account has. If the binding has daily limits and no
// accounts, it gets the accounts in those currencies. A binding for a new bank account must have both details and accounts.
func completeBinding(r store.Reader, c *book.Binding) error {
	before, isBound := payment.BindingOf(r, payment.TenantOf(c.Ledger, c.BankAccount))
	if !isBound && (c.Bank.Number == "" || len(c.Accounts) == 0) {
		name := cmp.Or(c.BankAccount, payment.MainAccount)
		return payment.ErrUnbindable.With(fsm.Text("reason", "the ledger has no bank account named "+name+", and a new one needs --bank and --account"))
	}
	if c.Bank.Number == "" {
		address := c.Bank.Address
		c.Bank = before.Account
		c.Bank.Address = address // Without a new one, the command keeps the address.
	}
	if len(c.Accounts) > 0 {
		return nil
	}
	bank, _ := book.BankOf(r, before.Tenant) // It is bound.
	for _, limit := range c.Limits {
		if bound, hasCurrency := bank.In(limit.Currency); hasCurrency {
			c.Accounts = append(c.Accounts, ledger.NameOf(r, bound.ID))
		}
	}
	return nil
}

// describeBinding says in words what a second operator is asked to approve.
func describeBinding(c book.Binding) string {
	var limits []string
	for _, l := range c.Limits {
		limits = append(limits, money.Format(l.Amount, l.Currency)+" "+l.Currency)
	}
	words := fmt.Sprintf("make %s of the ledger %s mirror the bank account %s of %q at %s, and let API keys pay out %s a day without a person's approval",
		strings.Join(c.Accounts, ", "), c.Ledger, c.Bank.Number, c.Bank.Name, c.Bank.BIC, cmp.Or(strings.Join(limits, " and "), "nothing"))
	if len(c.Accounts) == 0 {
		words = fmt.Sprintf("change the bank account %s of %q at %s in the ledger %s", c.Bank.Number, c.Bank.Name, c.Bank.BIC, c.Ledger)
	}
	if c.BankAccount != "" {
		words += "; the bank account's name is " + c.BankAccount
	}
	if c.Default {
		words += "; make it the default for payouts in its currencies"
	}
	switch c.Holds {
	case book.OwnMoney:
		words += "; count it as the firm's own money, which covers no customer"
	case book.CustomersMoney:
		words += "; count it as cover for customers' money"
	}
	if len(c.Safeguard) > 0 {
		words += "; count as customers' money only the accounts whose names begin with " + strings.Join(c.Safeguard, ", ")
	}
	return words
}
