package book

import (
	"iter"
	"slices"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// Texts holds an encrypted description and metadata. Both may contain personal data.
type Texts struct {
	Sealed string `cbor:"1,keyasint,omitempty"`
	// Tags has one keyed hash for each key-value pair of the metadata, in sorted order. Each hash also
	// covers the ledger's name.
	Tags []store.Bytes16 `cbor:"2,keyasint,omitempty"`
}

// Account is an account with its name and its texts.
type Account struct {
	State     ledger.Account `cbor:"1,keyasint"`
	Name      string         `cbor:"2,keyasint"`
	Texts     string         `cbor:"3,keyasint,omitempty"`
	CreatedAt store.Time     `cbor:"4,keyasint,omitempty"` // zero in a built-in ledger
	Repeated  bool           `cbor:"5,keyasint,omitempty"` // OpenAccount found that the account already existed
	// TextsStamp replaces Texts in the result of a command. See StoredTexts.
	TextsStamp []byte `cbor:"6,keyasint,omitempty" since:"7"`
}

type accountText struct {
	Account store.ID `cbor:"1,keyasint"`
	Texts   Texts    `cbor:"2,keyasint"`
}

type accountTag struct {
	Tag  store.Bytes16 `cbor:"1,keyasint"`
	Name string        `cbor:"2,keyasint"`
}

func (t *accountTag) key() store.Pair[store.Bytes16, store.Text] {
	return store.PairOf(t.Tag, store.Text(t.Name))
}

var (
	accountTexts = store.NewTable("book.account_texts", func(t *accountText) store.ID { return t.Account }).Since(2)
	accountTags  = store.NewTable("book.account_tags", (*accountTag).key).Since(2)
)

// Rejections of accounts.
var (
	ErrAccountExists = fsm.Reject(fsm.Conflict, "account_exists")
	ErrNoAccount     = fsm.Reject(fsm.NotFound, "account_not_found")
)

// KindNames holds the names of the account types, indexed by ledger.Kind.
var KindNames = [...]string{ledger.Asset: "asset", ledger.Liability: "liability", ledger.Revenue: "revenue", ledger.Expense: "expense", ledger.Equity: "equity"}

// StatusOf returns what clients see of an account's flags: open, frozen or closed.
func StatusOf(a *ledger.Account) string {
	switch {
	case a.Flags&ledger.Closed != 0:
		return "closed"
	case a.Flags&(ledger.Freezes|ledger.Stopped|ledger.Inactive) != 0:
		return "frozen"
	}
	return "open"
}

// Describe returns an account together with its name and texts.
func Describe(r store.Reader, a ledger.Account) Account {
	title := ledger.TitleOf(r, a.ID)
	t, _ := accountTexts.Get(r, a.ID)
	return Account{State: a, Name: title.Name, Texts: t.Texts.Sealed, CreatedAt: title.CreatedAt}
}

// Tagged iterates, in name order, over the accounts of a ledger whose metadata has all the given tags. The caller must
// give at least one tag. For an account that has the first tag but lacks another, Tagged yields a zero account.
func Tagged(order store.Order, r store.Reader, name string, tags []store.Bytes16, after store.Cursor) iter.Seq2[store.Cursor, ledger.Account] {
	return func(yield func(store.Cursor, ledger.Account) bool) {
		for at, tag := range accountTags.ScanIn(order, r, tags[0], after) {
			a, _ := ledger.Named(r, name, tag.Name)
			if t, _ := accountTexts.Get(r, a.ID); !t.Texts.hasTags(tags) {
				a = ledger.Account{}
			}
			if !yield(at, a) {
				return
			}
		}
	}
}

func (t *Texts) hasTags(tags []store.Bytes16) bool {
	return !slices.ContainsFunc(tags, func(tag store.Bytes16) bool { return !slices.Contains(t.Tags, tag) })
}

// Unlimited is the overdraft or the ceiling of an account without that limit.
const Unlimited ledger.Amount = -1

// UsualOverdraft returns the default overdraft of a new account of the given kind.
func UsualOverdraft(kind ledger.Kind) ledger.Amount {
	if kind == ledger.Liability {
		return 0
	}
	return Unlimited
}

// OverdraftOf returns how far the available balance of an account may fall below zero, or Unlimited.
func OverdraftOf(a *ledger.Account) ledger.Amount {
	if a.Flags&ledger.NoOverdraft == 0 {
		return Unlimited
	}
	return a.CreditLimit
}

func setOverdraft(a *ledger.Account, overdraft ledger.Amount) {
	a.Flags = a.Flags &^ ledger.NoOverdraft
	a.CreditLimit = 0
	if overdraft != Unlimited {
		a.Flags = a.Flags | ledger.NoOverdraft
		a.CreditLimit = overdraft
	}
}

// CeilingOf returns the highest balance that an account may reach, or Unlimited.
func CeilingOf(a *ledger.Account) ledger.Amount {
	if a.Flags&ledger.Capped == 0 {
		return Unlimited
	}
	return a.Ceiling
}

func setCeiling(a *ledger.Account, ceiling ledger.Amount) {
	a.Flags &^= ledger.Capped
	a.Ceiling = 0
	if ceiling != Unlimited {
		a.Flags |= ledger.Capped
		a.Ceiling = ceiling
	}
}

// Opening is the input of OpenAccount.
type Opening struct {
	Name      string         `cbor:"1,keyasint"`
	Kind      ledger.Kind    `cbor:"2,keyasint"`
	Currency  string         `cbor:"3,keyasint"`
	Overdraft ledger.Amount  `cbor:"4,keyasint,omitempty"`
	Texts     Texts          `cbor:"5,keyasint,omitempty"`
	Frozen    bool           `cbor:"6,keyasint,omitempty" since:"3"` // opens it frozen, so that no money leaves it during an import
	Ceiling   *ledger.Amount `cbor:"7,keyasint,omitempty" since:"3"` // nil for none
	// IsRepeat says that the node has found this to be the request that opened the account, whose limits or metadata have
	// changed since.
	IsRepeat bool `cbor:"8,keyasint,omitempty" since:"6"`
}

func (o *Opening) ceiling() ledger.Amount {
	if o.Ceiling == nil {
		return Unlimited
	}
	return *o.Ceiling
}

// openingEntry is the kind of the entry that records the name and type of a new account for auditors.
const openingEntry = ledgerchain.KindAccount

// OpenAccount adds an account to the acting key's ledger. If the account already exists with the same type, currency,
// limits and metadata, OpenAccount returns it.
var OpenAccount = fsm.Command[Opening, Account]{
	Name: "book.open_account/1", Since: 2, Rejects: fsm.Rejections{ErrReadOnly, ErrAccountExists, ErrUnknownCurrency},
	Words: fsm.Words{
		Title:        "New account",
		RequestTitle: "New account",
		Act:          "open the account {Name} in the ledger {ledger:Ledger}",
		Button:       "Open the account",
		Done:         "Opened the account",
		Warning:      "The name, type and currency of an account cannot be changed later.",
		Group:        "money",
	},
	Guard: fsm.Guard[Opening]{
		Roles: []string{identity.Accountant},
		Staff: openingRule,
	},
}

// staffOpeningVersion is the state-machine version from which staff can open accounts.
const staffOpeningVersion = 6

// OpeningSubject returns the subject (see fsm.Rule) of the request by which staff open an account.
func OpeningSubject(name, account string) string { return "opening " + name + " " + account }

// openingRule lets staff open an account that does not exist yet, with the usual limits of its type.
func openingRule(r store.Reader, name string, c Opening) (fsm.Rule, error) {
	hasUsualLimits := c.Overdraft == UsualOverdraft(c.Kind) && c.Ceiling == nil && !c.Frozen
	if legacyStaffOpenNoAccounts(r) || !hasUsualLimits {
		return fsm.Rule{}, fsm.ErrNoTask
	}
	if _, exists := ledger.Named(r, name, c.Name); exists {
		return fsm.Rule{}, ErrAccountExists
	}
	return fsm.Rule{Subject: OpeningSubject(name, c.Name), AsKey: true}, nil
}

func openAccount(ctx *fsm.Context, c Opening) (Account, error) {
	name, err := writableLedger(ctx)
	if err != nil {
		return Account{}, err
	}
	return openIn(ctx, name, c)
}

func openIn(ctx *fsm.Context, name string, c Opening) (Account, error) {
	if a, exists := ledger.Named(ctx, name, c.Name); exists {
		t, _ := accountTexts.Get(ctx, a.ID)
		sameTerms := a.Kind == c.Kind && a.Currency == c.Currency && OverdraftOf(&a) == c.Overdraft && CeilingOf(&a) == c.ceiling()
		if isSame := sameTerms && slices.Equal(t.Texts.Tags, c.Texts.Tags); !isSame && !c.IsRepeat {
			return Account{}, ErrAccountExists.With(field("name"))
		}
		found := Describe(ctx, a)
		found.Repeated = true
		return found, nil
	}
	decimals, known := Decimals(ctx, name, c.Currency)
	if !known {
		return Account{}, ErrUnknownCurrency.With(field("currency"))
	}
	a := ledger.Account{Tenant: name, Kind: c.Kind, Currency: c.Currency}
	if c.Frozen {
		a.Flags = ledger.Frozen
	}
	setOverdraft(&a, c.Overdraft)
	setCeiling(&a, c.ceiling())
	a = ledger.OpenNamed(ctx, c.Name, a)
	setTexts(ctx, a.ID, c.Name, c.Texts)
	_, err := ledger.Post(ctx, &ledger.Transaction{Tenant: name, Module: Platform, Kind: openingEntry, Currency: c.Currency, Private: []ledger.Member{
		ledger.Text("account", string(a.ID)), ledger.Number("decimals", int64(decimals)), ledger.Text("ledger", name),
		ledger.Text("name", c.Name), ledger.Text("type", KindNames[c.Kind]),
	}})
	opened := Account{State: a, Name: c.Name, Texts: c.Texts.Sealed, CreatedAt: ctx.Now}
	recordAccount(ctx, AccountCreated, &opened)
	if ctx.IsRecording() && !legacyPreviewOmitsNewAccounts(ctx) {
		ctx.NoteObject(fsm.Object{Kind: "new account", ID: c.Name, Fields: []fsm.Field{
			{Name: "type", Value: KindNames[c.Kind], Changes: true},
			{Name: "currency", Value: c.Currency, Changes: true},
		}})
	}
	return opened, err
}

func setTexts(ctx *fsm.Context, id store.ID, name string, texts Texts) {
	before, had := accountTexts.Get(ctx, id)
	for _, tag := range before.Texts.Tags {
		accountTags.Delete(ctx, store.PairOf(tag, store.Text(name)))
	}
	for _, tag := range texts.Tags {
		accountTags.Put(ctx, accountTag{tag, name})
	}
	if texts.Sealed != "" {
		accountTexts.Put(ctx, accountText{id, texts})
	} else if had {
		accountTexts.Delete(ctx, id)
	}
}

// Change is the input of ChangeAccount. Properties that it does not set stay unchanged.
type Change struct {
	Name         string         `cbor:"1,keyasint"`
	SetStatus    bool           `cbor:"2,keyasint,omitempty"`
	Status       ledger.Flags   `cbor:"3,keyasint,omitempty"` // Frozen, Closed or neither
	SetOverdraft bool           `cbor:"4,keyasint,omitempty"`
	Overdraft    ledger.Amount  `cbor:"5,keyasint,omitempty"`
	SetTexts     bool           `cbor:"6,keyasint,omitempty"`
	Texts        Texts          `cbor:"7,keyasint,omitempty"`
	Ceiling      *ledger.Amount `cbor:"8,keyasint,omitempty" since:"3"` // may point to Unlimited
}

// ChangeAccount sets the status, limits or metadata of an account. It accepts a lower limit even if
// the account already exceeds it, and it can reopen a closed account. An account that screening has
// stopped stays stopped, and cannot be closed.
var ChangeAccount = fsm.Command[Change, Account]{
	Name: "book.change_account/1", Since: 2, Rejects: fsm.Rejections{ErrReadOnly, ErrNoAccount, ledger.ErrNotEmpty, ledger.ErrFrozen, approval.ErrPending},
	Words: fsm.Words{
		Title:        "Change of an account",
		RequestTitle: "Freeze of an account",
		Act:          "freeze the account {Name} in the ledger {ledger:Ledger}",
		Button:       "Freeze the account",
		Warning:      "No money can leave the account, and its payouts that are not exported yet are held back. Money can still come in. Unfreezing needs a second person’s approval.",
		Group:        "money",
		Variant:      fsm.VariantOf(func(in Change) string { return strconv.Itoa(int(in.Status)) }),
		Variants: map[string]fsm.Words{
			"0": {
				RequestTitle: "Unfreezing of an account",
				Act:          "thaw the account {Name} in the ledger {ledger:Ledger}",
				Button:       "Unfreeze the account",
				Warning:      "Money can leave the account again, and its payouts continue. Any other freeze or sanctions hold on the account stays in place.",
			},
		},
	},
	Guard: fsm.Guard[Change]{
		Roles: []string{identity.Treasurer, identity.ScreeningOfficer},
		Staff: freezeRule,
	},
}

// Frozen is fired with the id of an account each time ChangeAccount is asked to freeze it, even if it is already frozen.
var Frozen = fsm.NewHook[store.ID]("book.frozen")

// writableAccount returns an account of the acting key's ledger.
func writableAccount(ctx *fsm.Context, account string) (ledger.Account, error) {
	name, err := writableLedger(ctx)
	if err != nil {
		return ledger.Account{}, err
	}
	a, ok := ledger.Named(ctx, name, account)
	if !ok {
		return a, ErrNoAccount.With(field("name"), fsm.Text("account", account))
	}
	return a, nil
}

func changeAccount(ctx *fsm.Context, c Change) (Account, error) {
	a, err := writableAccount(ctx, c.Name)
	if err != nil {
		return Account{}, err
	}
	closes := c.SetStatus && c.Status&ledger.Closed != 0 && a.Flags&ledger.Closed == 0
	if closes && a.Flags&ledger.Stopped != 0 {
		return Account{}, ledger.ErrFrozen.With(fsm.Text("account", c.Name), field("status"))
	}
	if c.SetStatus {
		if err := c.setStatus(ctx, &a); err != nil {
			return Account{}, err
		}
	}
	if c.SetOverdraft {
		setOverdraft(&a, c.Overdraft)
	}
	if c.Ceiling != nil {
		setCeiling(&a, *c.Ceiling)
	}
	if a.Flags&ledger.Closed != 0 {
		if err := checkNoHoldPays(ctx, a.ID, c.Name); err != nil {
			return Account{}, err
		}
	}
	if err := ledger.Restrict(ctx, &a); err != nil {
		return Account{}, withField(err, "status")
	}
	if closes {
		if err := approval.StrandedOn(ctx, ctx.Now, a.ID).Err(); err != nil {
			return Account{}, withField(err, "status")
		}
	}
	if c.SetTexts {
		setTexts(ctx, a.ID, c.Name, c.Texts)
	}
	if c.SetStatus && c.Status&ledger.Frozen != 0 {
		if err := Frozen.Fire(ctx, a.ID); err != nil {
			return Account{}, err
		}
	}
	changed := Describe(ctx, a)
	recordAccount(ctx, AccountUpdated, &changed)
	return changed, nil
}

// withField adds the name of the request field at fault to a rejection. It returns any other error unchanged.
func withField(err error, member string) error {
	if r, ok := fsm.AsRejection(err); ok {
		return r.With(field(member))
	}
	return err
}
