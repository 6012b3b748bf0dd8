package account

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/wallet"
	"coffer/store"
)

// mostAccounts of one holder. Closed ones count: they may be reopened.
const mostAccounts = 20

// Rejections of opening and changing accounts.
var (
	ErrTooMany    = fsm.Reject(fsm.Conflict, "too_many_accounts")
	ErrNotEmpty   = fsm.Reject(fsm.Conflict, "account_not_empty")
	ErrHolderGone = fsm.Reject(fsm.Conflict, "account_holder_deleted")
)

// Open is the input of OpenAccount.
type Open struct {
	Holder   uint64 `cbor:"1,keyasint,omitempty"` // zero for the app itself
	Currency string `cbor:"2,keyasint"`
}

// OpenAccount opens an empty account for a holder of the acting app.
var OpenAccount = fsm.Command[Open, Standing]{
	Name: "account.open/1", Rejects: fsm.Rejections{holder.ErrNoHolder, holder.ErrNotActive, ErrCurrency, ErrTooMany},
	Words: fsm.Words{Title: "New account"},
}

func open(ctx *fsm.Context, c Open) (Standing, error) {
	own, _ := holder.Own(ctx, ctx.Actor.Tenant)
	h, err := holder.Find(ctx, cmp.Or(c.Holder, own.Number))
	switch err = cmp.Or(err, h.MayOpen()); {
	case err != nil:
		return Standing{}, err
	case !slices.Contains(Currencies, c.Currency):
		return Standing{}, ErrCurrency
	case len(OfHolder(ctx, h.Tenant, h.Number)) >= mostAccounts:
		return Standing{}, ErrTooMany
	}
	w, err := wallet.OpenFor(ctx, h.User, c.Currency, "")
	if err != nil {
		return Standing{}, err
	}
	a := Account{
		Number: accountNumbers.NextUnused(ctx), Tenant: h.Tenant, Holder: h.Number, Owner: h.User, Wallet: w.ID, Currency: w.Currency,
		Digits: drawDigits(ctx), Status: Active, Primary: w.Primary, CreatedAt: ctx.Now,
	}
	accounts.Put(ctx, a)
	All(a.Tenant).Add(ctx, a.Number)
	if today := DateOf(ctx, ctx.Now); !calendars.Has(ctx, store.Text(a.Tenant)) {
		calendars.Put(ctx, calendar{a.Tenant, today, today})
	}
	return a.Standing(ctx), nil
}

// drawDigits does not count up: an IBAN tells a part of its holder's name.
func drawDigits(ctx *fsm.Context) string {
	const least = 1_000_000_000_000
	for {
		digits := WithLuhn(strconv.FormatUint(least+ctx.Draw(9*least), 10))
		if _, taken := ByDigits(ctx, digits); !taken {
			return digits
		}
	}
}

// Update is the input of UpdateAccount; what is not set stays.
type Update struct {
	Account     uint64        `cbor:"1,keyasint"`
	Status      Status        `cbor:"2,keyasint,omitempty"`
	SetCredit   bool          `cbor:"3,keyasint,omitempty"`
	CreditLimit ledger.Amount `cbor:"4,keyasint,omitempty"`
}

// lends is the scope of credentials that set credit limits.
const lends = "treasury"

// UpdateAccount blocks, closes or reopens an account of the acting app, or sets its credit limit.
var UpdateAccount = fsm.Command[Update, Standing]{
	Name: "account.update/1", Rejects: fsm.Rejections{identity.ErrScopeMissing, ErrNotFound, ErrNotEmpty, ErrHolderGone, fsm.ErrApproverRequired},
	Words: fsm.Words{
		Title:        "Change of an account",
		RequestTitle: "Higher credit limit",
		Act:          "change the credit limit of account {Account}{creditLimit:CreditLimit}",
		Button:       "Raise the credit limit",
		Warning:      "The holder can then spend this much more than the account has.",
		Group:        "money",
	},
}

func update(ctx *fsm.Context, c Update) (Standing, error) {
	if ctx.Actor.Kind != fsm.Key {
		return Standing{}, ErrNotFound
	}
	if _, err := identity.AuthorizeKey(ctx, ctx.Actor, lends, ctx.Now); err != nil && c.SetCredit {
		return Standing{}, err
	}
	a, ok := Get(ctx, ctx.Actor.Tenant, c.Account)
	switch _, present := holder.Get(ctx, a.Tenant, a.Holder); {
	case !ok:
		return Standing{}, ErrNotFound
	case !present:
		return Standing{}, ErrHolderGone
	case c.Status == Closed && !a.empty(ctx):
		return Standing{}, ErrNotEmpty
	}
	if c.SetCredit {
		if err := c.approveCredit(ctx, &a); err != nil {
			return Standing{}, err
		}
	}
	a.Status = cmp.Or(c.Status, a.Status)
	accounts.Put(ctx, a)
	if c.SetCredit {
		ledger.SetCreditLimit(ctx, a.Wallet, min(max(0, c.CreditLimit), ledger.MaxAmount))
		a.watch(ctx)
	}
	now := a.Standing(ctx)
	identity.Audit(ctx, identity.MoneyTrail, a.Owner, "wallet_updated", fsm.Text("walletId", string(a.Wallet)),
		fsm.Text("status", string(a.Status)), fsm.Number("creditLimit", int64(now.Funds.CreditLimit)))
	return now, nil
}

// approveCredit records who sets a credit limit, and asks for an approver if the limit rises.
func (c Update) approveCredit(ctx *fsm.Context, a *Account) error {
	client.ActsAsStaff(ctx, lends)
	before := a.Funds(ctx).CreditLimit
	ctx.NoteObject(fsm.Object{Kind: fsm.AccountKind, ID: string(a.Wallet), Fields: []fsm.Field{
		{Name: "credit limit", Before: money.Text(before, a.Currency), Value: money.Text(c.CreditLimit, a.Currency), Changes: true},
	}})
	if c.CreditLimit <= before || !client.CredentialsTakeTwo(ctx) {
		return nil
	}
	return UpdateAccount.AgreedByStaff(ctx, c, fmt.Sprint("account ", c.Account, " ", c.CreditLimit, " ", c.Status))
}

func (a *Account) empty(r store.Reader) bool {
	f := a.Funds(r)
	return f.Available == 0 && f.Held == 0
}

// holderLeaves keeps a holder with an account that is open, or was posted to since it closed.
func holderLeaves(ctx *fsm.Context, h holder.Holder) error {
	if slices.ContainsFunc(OfHolder(ctx, h.Tenant, h.Number), func(a Account) bool { return a.Status != Closed || !a.empty(ctx) }) {
		return holder.ErrInUse
	}
	return nil
}

// walletCloses keeps the wallet of an account for good: a refund may come after its holder has left.
func walletCloses(ctx *fsm.Context, w wallet.Wallet) error {
	if _, ours := OfWallet(ctx, w.ID); ours {
		return wallet.ErrPayouts
	}
	return nil
}
