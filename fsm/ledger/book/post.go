package book

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

// Bounds of a request, which the door keeps.
const (
	MaxPostings = 128
	MaxBatch    = 8190
)

// Posting moves an amount between two accounts, which it has by name.
type Posting struct {
	Debit  string        `cbor:"1,keyasint"`
	Credit string        `cbor:"2,keyasint"`
	Amount ledger.Amount `cbor:"3,keyasint"`
	UpTo   bool          `cbor:"4,keyasint,omitempty" since:"3"` // in a draft: as much of the amount as fits
}

// Balance is that of an account, on the side on which it grows.
type Balance struct {
	Account string        `cbor:"1,keyasint"`
	Amount  ledger.Amount `cbor:"2,keyasint,omitempty"`
}

// Draft is a transaction that is asked for.
type Draft struct {
	Postings  []Posting  `cbor:"1,keyasint"`
	Day       ledger.Day `cbor:"2,keyasint,omitempty"` // today unless it is set
	Reference Reference  `cbor:"3,keyasint,omitempty"`
	Texts     Texts      `cbor:"4,keyasint,omitempty"`
	Asserts   []Balance  `cbor:"5,keyasint,omitempty"` // that must hold afterwards
	Offset    Offset     `cbor:"6,keyasint,omitempty"`
	Force     bool       `cbor:"7,keyasint,omitempty" since:"3"` // it passes limits and freezes, and its entry says so
	Bounds    []Bound    `cbor:"8,keyasint,omitempty" since:"3"` // that must hold afterwards
	// Once makes a draft of a batch count once, as if it were a request of Post with that id.
	Once *fsm.Once `cbor:"9,keyasint,omitempty" since:"3"`
	// Screening must be clear, and the entry names it.
	Screening store.ID `cbor:"10,keyasint,omitempty" since:"3"`
}

// Booked is what a draft has become. Of one that is Repeated it has only the ID, and First.
type Booked struct {
	ID       string          `cbor:"1,keyasint"`
	Entry    string          `cbor:"2,keyasint,omitempty"`
	At       store.Time      `cbor:"3,keyasint,omitempty"`
	Day      ledger.Day      `cbor:"4,keyasint,omitempty"`
	Balances []ledger.Amount `cbor:"5,keyasint,omitempty"` // of the accounts, in the order in which the postings first name them
	Repeated bool            `cbor:"6,keyasint,omitempty"`
	First    *Transaction    `cbor:"7,keyasint,omitempty"`
	Amounts  []ledger.Amount `cbor:"8,keyasint,omitempty" since:"3"` // of all postings, if one is UpTo; see Fitted
}

// Rejections of transactions.
var (
	ErrFuture    = fsm.Reject(fsm.Invalid, "date_in_future")
	ErrAssertion = fsm.Reject(fsm.Conflict, "assertion_failed")

	postingRejections = fsm.Rejections{
		ErrReadOnly, ErrNoAccount, ErrReference, ErrFuture, ErrPeriodClosed, ErrAssertion,
		ledger.ErrCurrency, ledger.ErrFunds, ledger.ErrFrozen, ledger.ErrClosed, ledger.ErrTooLarge, ledger.ErrCeiling, ErrNotClear,
	}
)

// Post books a transaction in the acting key's ledger, whole or not at all.
var Post = fsm.Command[Draft, Booked]{Name: "book.post/1", Since: 2, Rejects: postingRejections}

func post(ctx *fsm.Context, d Draft) (done Booked, err error) {
	err = withClerk(ctx, func(c *clerk) error {
		done, err = c.post(&d)
		return err
	})
	return done, err
}

// post is book with the first transaction for a repetition.
func (c *clerk) post(d *Draft) (Booked, error) {
	done, err := c.book(d, ledger.Transaction{})
	if done.Repeated {
		height, _ := ByReference(c.ctx, c.ledger, d.Reference.Text)
		f := ledger.FactAt(c.ctx, height-1)
		done.First = new(TransactionOf(c.ctx, &f))
	}
	return done, err
}

// clerk books the transactions of one command.
type clerk struct {
	ctx     *fsm.Context
	ledger  string
	poster  *ledger.Poster
	posted  ledger.Posted      // the last one
	current ledger.Transaction // that is being booked
}

func withClerk(ctx *fsm.Context, work func(*clerk) error) error {
	name, err := writing(ctx)
	if err != nil {
		return err
	}
	return ledger.Append(ctx, func(p *ledger.Poster) error { return work(&clerk{ctx: ctx, ledger: name, poster: p}) })
}

// book posts a draft with what t says of force and private members. A refusal leaves no trace.
func (c *clerk) book(d *Draft, t ledger.Transaction) (Booked, error) {
	done, err := c.bookWithoutIDs(d, t)
	if err == nil && !done.Repeated {
		done.ID = c.posted.Transaction(0)
		done.Entry = c.posted.Entry()
	}
	return done, err
}

// bookWithoutIDs is book for the rows of a batch, whose result keeps only the tag of a new transaction.
func (c *clerk) bookWithoutIDs(d *Draft, t ledger.Transaction) (Booked, error) {
	if d.Reference.Text != "" {
		if first, err := d.Reference.earlier(c.ctx, c.ledger, d.Day); err != nil {
			return Booked{}, err
		} else if first != nil {
			return Booked{ID: first.TransactionID(), Repeated: true}, nil
		}
		t.Private = append(t.Private, ledger.Text(referenceMember, d.Reference.Text))
	}
	if err := cleared(c.ctx, c.ledger, d.Screening); err != nil {
		return Booked{}, err
	}
	if d.Screening != "" {
		checked, _ := screening.SubjectOf(c.ctx, d.Screening)
		defer checked.Basis.Cite(c.ctx, d.Screening)()
	}
	t.Postings = c.current.Postings[:0]
	c.current = t
	amounts, err := c.prepare(d, &c.current)
	if err != nil {
		return Booked{}, err
	}
	balances := c.poster.Balances()
	posted, err := c.poster.Commit()
	if err != nil {
		return Booked{}, err
	}
	c.posted = posted
	keepDetails(c.ctx, c.ledger, posted.Height, details{Splits: splitsOf(c.current.Postings), Balances: balances, Texts: d.Texts})
	publish(c.ctx, c.ledger, posted.At)
	for _, tag := range d.Texts.Tags {
		transactionTags.Put(c.ctx, transactionTag{tag, c.current.Day, posted.Height})
	}
	if d.Reference.Text != "" {
		references.Put(c.ctx, used{Ledger: c.ledger, Reference: d.Reference, Height: posted.Height})
	}
	return Booked{At: posted.At, Day: c.current.Day, Balances: balances, Amounts: amounts}, nil
}

// prepare judges a draft and leaves it ready to be committed. It returns the amounts if they were fitted.
func (c *clerk) prepare(d *Draft, t *ledger.Transaction) (amounts []ledger.Amount, err error) {
	locked := ledger.LockOf(c.ctx, c.ledger).Through
	today := max(d.Offset.today(c.ctx), locked+1) // The node that closed may know the zone otherwise.
	if d.Day != 0 && d.Day <= locked {
		return nil, closed("date", locked)
	}
	t.Day = cmp.Or(d.Day, today)
	if t.Day > today {
		return nil, ErrFuture.With(field("date"), fsm.Text("today", today.String()))
	}
	if d.Force {
		t.Overdraft = true
		t.Private = append(t.Private, ledger.Text(forceMember, "true"))
	}
	postings := d.Postings
	if slices.ContainsFunc(postings, isUpTo) {
		amounts, postings, err = c.fit(postings, d.Force)
		if err != nil {
			return nil, err
		}
	}
	if err := c.resolve(postings, t); err != nil {
		return nil, err
	}
	if err := c.poster.Prepare(t); err != nil {
		return nil, blame(err, "postings")
	}
	return amounts, c.assert(d)
}

// account finds a name that a member of the request has given.
func (c *clerk) account(name, member string) (ledger.Account, error) {
	id, ok := ledger.OwnID(c.ctx, c.ledger, name)
	if !ok {
		return ledger.Account{}, ErrNoAccount.With(field(member), fsm.Text("account", name))
	}
	a, _ := ledger.Get(c.ctx, id)
	return a, nil
}

// sides finds the two accounts of a posting, which have one currency.
func (c *clerk) sides(p *Posting) (debit, credit ledger.Account, err error) {
	debit, errDebit := c.account(p.Debit, "debit")
	credit, errCredit := c.account(p.Credit, "credit")
	err = cmp.Or(errDebit, errCredit)
	if err == nil && debit.Currency != credit.Currency {
		err = ledger.ErrCurrency.With(field("credit"), fsm.Text("account", p.Credit))
	}
	return debit, credit, err
}

// resolve fills a transaction in. It gets a currency and an amount unless it has several currencies.
func (c *clerk) resolve(postings []Posting, t *ledger.Transaction) error {
	t.Tenant = c.ledger
	t.Module = Platform
	t.Kind = transactionEntry
	t.Postings = slices.Grow(t.Postings[:0], len(postings))[:len(postings)]
	mixed := false
	for i := range postings {
		debit, credit, err := c.sides(&postings[i])
		if err != nil {
			return err
		}
		if err := cmp.Or(c.checkStop(&debit, -1), c.checkStop(&credit, 1)); err != nil {
			return err
		}
		mixed = mixed || i > 0 && debit.Currency != t.Currency
		t.Postings[i] = ledger.Posting{Debit: debit.ID, Credit: credit.ID, Amount: postings[i].Amount}
		t.Currency = debit.Currency
		t.Amount = min(t.Amount+int64(postings[i].Amount), int64(ledger.MaxAmount))
	}
	if mixed {
		t.Currency = ""
		t.Amount = 0
	}
	return nil
}

// checkStop refuses a debit (-1) or a credit (1) that lowers a stopped account. The ledger judges only the net
// effect of a transaction, which would let money pass through such an account.
func (c *clerk) checkStop(a *ledger.Account, side ledger.Amount) error {
	if a.Flags&(ledger.Stopped|ledger.Closed) != ledger.Stopped {
		return nil
	}
	if a.Signed(side) < 0 || side < 0 && c.lends(a) {
		return ledger.ErrFrozen.With(c.nameOf(a), field("postings"))
	}
	return nil
}

// lends reports whether a debit that raises a stopped account gives its party money, as the drawing of a loan does.
// On an account that is bound to the bank it only books money that has come.
func (c *clerk) lends(a *ledger.Account) bool {
	bank, _ := BankOf(c.ctx, c.ledger)
	bound, _ := bank.In(a.Currency)
	return bound.ID != a.ID && settings.StrictScreening.Of(c.ctx)
}

// splitsOf names the sides of postings by their legs, which stand in the order of first mention.
func splitsOf(postings []ledger.Posting) []split {
	if len(postings) == 1 {
		return nil
	}
	var legs []store.ID
	legOf := func(id store.ID) uint64 {
		if !slices.Contains(legs, id) {
			legs = append(legs, id)
		}
		return uint64(slices.Index(legs, id))
	}
	splits := make([]split, len(postings))
	for i, p := range postings {
		splits[i] = split{Debit: legOf(p.Debit), Credit: legOf(p.Credit), Amount: p.Amount}
	}
	return splits
}
