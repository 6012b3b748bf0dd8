package ledger

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

func (a *area) accountRoutes() []api.Route {
	return []api.Route{
		api.Post("/accounts", a.openAccount, api.Spec{
			Summary: "Open an account", Operation: "openAccount",
			Description: "Repeating the request that opened an account returns 200 with the account as it is now, whatever has changed since.",
			Status:      http.StatusCreated, Repeats: true, Rejections: book.OpenAccount.Rejects,
		}),
		api.Get("/accounts", a.accounts, api.Spec{
			Summary: "List accounts by name", Operation: "listAccounts", Description: "metadata.NAME=value chooses by metadata.",
			Prefixed: metadataPrefix, Rejections: fsm.Rejections{ledger.ErrNotReady},
		}),
		api.Get("/accounts/{name}", a.account, api.Spec{
			Summary: "Show an account, today, at a value date or at an instant", Operation: "getAccount",
			Rejections: fsm.Rejections{book.ErrNoAccount, ledger.ErrNotReady},
		}),
		api.Patch("/accounts/{name}", a.changeAccount, api.Spec{
			Summary: "Change status, overdraft, ceiling or metadata", Operation: "changeAccount",
			Description: "What is left out stays as it is. metadata replaces all pairs, so send those that are to stay too; {} deletes them all. " +
				"An account cannot be closed while an open hold reserves money on it or will pay to it.",
			Rejections: book.ChangeAccount.Rejects,
		}),
		a.accountMetadataRoute(),
	}
}

type accountView struct {
	Name      string         `json:"name"`
	ID        store.ID       `json:"id" doc:"By which receipts and exports name it"`
	Type      string         `json:"type" validate:"oneof=asset liability equity revenue expense"`
	Currency  string         `json:"currency"`
	Status    string         `json:"status" validate:"oneof=open frozen closed"`
	Overdraft api.JSON       `json:"overdraft" holds:"integer string" doc:"How far available may fall below zero, or unlimited"`
	Ceiling   api.JSON       `json:"ceiling" holds:"integer string" doc:"The highest balance to which it may be raised, or unlimited"`
	Debits    ledger.Amount  `json:"debits" doc:"Through date if that is asked for, and otherwise today's, also with at"`
	Credits   ledger.Amount  `json:"credits" doc:"Like debits"`
	Balance   ledger.Amount  `json:"balance" doc:"On the side on which the account grows"`
	AsOf      string         `json:"balanceAsOf,omitempty" doc:"The date or the instant that was asked for. If it is present, held and available are still today's"`
	Held      ledger.Amount  `json:"held" doc:"Today, whatever date is asked for"`
	Available ledger.Amount  `json:"available" doc:"Today's balance less held"`
	Recalled  ledger.Amount  `json:"recalled,omitzero" doc:"What the bank has taken back by lines that wait. So much of available cannot be spent"`
	Spendable *ledger.Amount `json:"spendable,omitempty" doc:"When an account with recalled is read: what of available can be spent. A refusal reports this amount"`
	Metadata  api.JSON       `json:"metadata" validate:"object" values:"string"`
	CreatedAt api.Time       `json:"createdAt" nullable:"true" doc:"Null in a built-in ledger"`
}

var statuses = map[string]ledger.Flags{"open": 0, "frozen": ledger.Frozen, "closed": ledger.Closed}

func showAccount(a *book.Account, t texts) accountView {
	s := &a.State
	return accountView{
		Name: a.Name, ID: s.ID, Type: book.KindNames[s.Kind], Currency: s.Currency, Status: book.StatusOf(s),
		Overdraft: showLimit(book.OverdraftOf(s)), Ceiling: showLimit(book.CeilingOf(s)),
		Debits: s.Debits, Credits: s.Credits, Balance: s.Signed(s.Balance()), Held: s.Pending, Available: s.Free(), Recalled: s.Recalled,
		Metadata: t.shown(), CreatedAt: api.Time(a.CreatedAt),
	}
}

// showAccountNow shows an account as the view has it.
func showAccountNow(v *store.View, a ledger.Account, open func(string) texts) accountView {
	described := book.Describe(v, a)
	view := showAccount(&described, open(described.Texts))
	if a.Recalled != 0 {
		view.Spendable = new(a.Spendable(v))
	}
	return view
}

type openRequest struct {
	Name     string `json:"name" validate:"required" doc:"Segments joined by colons, such as customers:ann. It has up to 200 ASCII letters, digits, underscores, dots, hyphens and colons, and is stored in clear"`
	Type     string `json:"type" validate:"required,oneof=asset liability equity revenue expense"`
	Currency string `json:"currency" validate:"required,max=16" doc:"Of ISO 4217, or the ledger's own"`
	limited
	annotated
}

// Check validates the name, the limits and the metadata.
func (r *openRequest) Check() *api.Violation {
	return cmp.Or(checkName("name", r.Name), r.limited.Check(), r.annotated.Check())
}

type openedAccount struct {
	accountView
	made `json:"-"`
}

func (a *area) openAccount(c *api.Call, in openRequest) (openedAccount, error) {
	o := book.Opening{Name: in.Name, Kind: ledger.Kind(slices.Index(book.KindNames[:], in.Type)), Currency: in.Currency, Overdraft: in.overdraft}
	if len(in.Overdraft) == 0 {
		o.Overdraft = book.UsualOverdraft(o.Kind)
	}
	if in.ceiling != book.Unlimited {
		o.Ceiling = &in.ceiling
	}
	t := texts{Metadata: in.pairs}
	var err error
	o.Texts, err = a.seal(c, books.OfAccounts, t)
	if err != nil {
		return openedAccount{}, err
	}
	err = read(c, func(v *store.View, l book.Ledger) error {
		a.markRepeat(v, l, &o, t)
		return nil
	})
	if err != nil {
		return openedAccount{}, err
	}
	opened, err := book.OpenAccount.Submit(c, a.Proposer, o)
	if err != nil {
		return openedAccount{}, a.explainOpening(c, o, t, err)
	}
	view, err := a.showChangedAccount(c, &opened, o.Texts)
	return openedAccount{view, made{opened.Repeated}}, err
}

type named struct {
	Name string `path:"name" validate:"max=200"`
}

// find returns the account with the given name. If there is none, it returns book.ErrNoAccount. The argument member is the name
// of the request field that the error then reports as wrong.
func find(v *store.View, l book.Ledger, member, name string) (ledger.Account, error) {
	if found, ok := ledger.Named(v, l.Name, name); ok {
		return found, nil
	}
	return ledger.Account{}, book.ErrNoAccount.With(fsm.Text("field", member))
}

type changeRequest struct {
	named
	Status string `json:"status,omitempty" validate:"omitempty,oneof=open frozen closed"`
	limited
	annotated
}

// AcceptsUnknown lets nothing stand in the way of freezing the account.
func (r *changeRequest) AcceptsUnknown([]string) bool { return r.Status == "frozen" }

// Check parses the limits and the metadata.
func (r *changeRequest) Check() *api.Violation { return cmp.Or(r.limited.Check(), r.annotated.Check()) }

func (a *area) changeAccount(c *api.Call, in changeRequest) (_ accountView, err error) {
	change := book.Change{
		Name: in.Name, SetStatus: in.Status != "", Status: statuses[in.Status],
		SetOverdraft: len(in.Overdraft) > 0, Overdraft: in.overdraft, SetTexts: len(in.Metadata) > 0,
	}
	if len(in.Ceiling) > 0 {
		change.Ceiling = &in.ceiling
	}
	change.Texts, err = a.seal(c, books.OfAccounts, texts{Metadata: in.pairs})
	if err != nil {
		return accountView{}, err
	}
	changed, err := book.ChangeAccount.Submit(c, a.Proposer, change)
	if err != nil {
		return accountView{}, err
	}
	return a.showChangedAccount(c, &changed, change.Texts)
}

type accountRequest struct {
	named
	Date string `query:"date" format:"date" doc:"Shows debits, credits and balance through this value date"`
	At   string `query:"at" format:"date-time" doc:"Shows the balance as it was booked at this instant, such as 2026-11-30T18:00:00Z. Later transactions do not change it, whatever their value date"`

	day     ledger.Day
	instant store.Time
}

// Check reads the date or the instant.
func (r *accountRequest) Check() *api.Violation {
	if r.At == "" {
		return books.ReadDay("date", r.Date, &r.day)
	}
	at, err := time.Parse(time.RFC3339Nano, strings.ReplaceAll(r.At, " ", "+")) // An offset's plus arrives as a space unless it was escaped.
	switch {
	case r.Date != "":
		return &api.Violation{Field: "at", Reason: "cannot be sent together with date"}
	case err != nil:
		return &api.Violation{Field: "at", Reason: "must be a time with its offset, such as 2026-11-30T18:00:00Z; use date for a whole day"}
	}
	r.instant = store.TimeOf(at)
	if at.Nanosecond()%int(time.Millisecond) == 0 {
		// Responses show times in milliseconds, so the createdAt of a transaction has to include that transaction.
		r.instant = store.TimeOf(at.Add(time.Millisecond - time.Microsecond))
	}
	return nil
}

func (a *area) account(c *api.Call, in accountRequest) (out accountView, err error) {
	reading := read
	if in.day != 0 || in.At != "" {
		reading = readHistory
	}
	err = reading(c, func(v *store.View, l book.Ledger) error {
		found, err := find(v, l, "name", in.Name)
		if err != nil {
			return err
		}
		out = showAccountNow(v, found, a.textsIn(v))
		switch {
		case in.day != 0:
			out.Debits, out.Credits = found.Through(v, in.day)
			out.Balance = found.Signed(out.Credits - out.Debits)
			out.AsOf = in.day.String()
		case in.At != "":
			out.Balance, err = book.BalanceAsBooked(v, &found, in.instant)
			out.AsOf = in.instant.Std().UTC().Format("2006-01-02T15:04:05.000Z")
		}
		return err
	})
	return out, err
}
