package book

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// These are the limits of one request. The HTTP layer enforces them before it submits a command.
const (
	MaxPostings = 128
	MaxBatch    = 8190
)

// Posting moves an amount between two accounts, which it identifies by name.
type Posting struct {
	Debit  string        `cbor:"1,keyasint"`
	Credit string        `cbor:"2,keyasint"`
	Amount ledger.Amount `cbor:"3,keyasint"`
	UpTo   bool          `cbor:"4,keyasint,omitempty" since:"3"` // in a draft: move as much of Amount as the accounts allow
}

// Balance is the balance of an account. It is positive on the account's normal side, debit or credit.
type Balance struct {
	Account string        `cbor:"1,keyasint"`
	Amount  ledger.Amount `cbor:"2,keyasint,omitempty"`
}

// Draft is a request for a transaction.
type Draft struct {
	Postings  []Posting  `cbor:"1,keyasint"`
	Day       ledger.Day `cbor:"2,keyasint,omitempty"` // today unless it is set
	Reference Reference  `cbor:"3,keyasint,omitempty"`
	Texts     Texts      `cbor:"4,keyasint,omitempty"`
	Asserts   []Balance  `cbor:"5,keyasint,omitempty"` // conditions that must hold after the transaction
	Offset    Offset     `cbor:"6,keyasint,omitempty"`
	Force     bool       `cbor:"7,keyasint,omitempty" since:"3"` // overrides limits and freezes, but no stop by screening; the entry records it
	Bounds    []Bound    `cbor:"8,keyasint,omitempty" since:"3"` // conditions that must hold after the transaction
	// Once makes a draft in a batch idempotent, as if the draft were a Post request with that id.
	Once *fsm.Once `cbor:"9,keyasint,omitempty" since:"3"`
	// Screening names a screening that must be clear. The entry records it.
	Screening store.ID `cbor:"10,keyasint,omitempty" since:"3"`
}

// Booked is the result of booking a draft. If Repeated is true, the only other fields set are ID and First.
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
		ledger.ErrCurrency, ledger.ErrFunds, ledger.ErrFrozen, ledger.ErrClosed, ledger.ErrTooLarge, ledger.ErrCeiling, ErrNotClear, ErrTransferBooked,
	}
)

// Post books a transaction in the acting key's ledger, completely or not at all.
var Post = fsm.Command[Draft, Booked]{
	Name: "book.post/1", Since: 2, Rejects: postingRejections,
	Words: fsm.Words{
		Title:        "Transaction",
		RequestTitle: "Journal entry",
		Act:          "book a journal entry in the ledger {ledger:Ledger} on {Day}{postings:Postings}",
		Button:       "Book {sum}",
		Group:        "money",
	},
	Guard: fsm.Guard[Draft]{
		Roles: []string{identity.Accountant},
		Staff: correctionRule,
	},
}

// correctionRule is the rule by which accountants post a correction. Drafts with the same postings and value date get the
// same subject, and only one approval request can be pending for a subject. So two accountants who find the same mistake
// correct it only once.
func correctionRule(r store.Reader, name string, d Draft) (fsm.Rule, error) {
	if d.Force || len(d.Postings) == 0 || d.Day == 0 {
		return fsm.Rule{}, fsm.ErrNoTask
	}
	sum := sha256.Sum256(store.Encode(&Draft{Postings: d.Postings, Day: d.Day}))
	return fsm.Rule{Subject: fmt.Sprintf("correction %s %x", name, sum), AsKey: true}, checkDayOpen(r, name, d.Day)
}

func checkDayOpen(r store.Reader, name string, day ledger.Day) error {
	if day <= ledger.LockOf(r, name).Through {
		return ErrPeriodClosed
	}
	return nil
}

func post(ctx *fsm.Context, d Draft) (done Booked, err error) {
	err = withPostingContext(ctx, func(c *postingContext) error {
		done, err = c.post(&d)
		return err
	})
	return done, err
}

// post is like book, but for a repeated draft it also returns the original transaction in First.
func (c *postingContext) post(d *Draft) (Booked, error) {
	done, err := c.book(d, ledger.Transaction{})
	if done.Repeated {
		height, _ := ByReference(c.ctx, c.ledger, d.Reference.Text)
		f := ledger.FactAt(c.ctx, height-1)
		done.First = new(resultOf(c.ctx, &f))
	}
	return done, err
}

// postingContext holds the state for booking the transactions of one command.
type postingContext struct {
	ctx     *fsm.Context
	ledger  string
	poster  *ledger.Poster
	posted  ledger.Posted      // the transaction posted last
	current ledger.Transaction // the transaction being booked
	// hasLineAt is set if the transaction is posted for a statement line. It reports whether the tenant's bank account needs no
	// further line for it.
	hasLineAt func(tenant string) bool

	banks      []Bank // see bankAccounts
	knowsBanks bool
}

func withPostingContext(ctx *fsm.Context, work func(*postingContext) error) error {
	name, err := writableLedger(ctx)
	if err != nil {
		return err
	}
	return ledger.Append(ctx, func(p *ledger.Poster) error { return work(&postingContext{ctx: ctx, ledger: name, poster: p}) })
}

// book posts a draft. The caller uses t to override limits and to add private fields to the entry. A rejection changes
// nothing.
func (c *postingContext) book(d *Draft, t ledger.Transaction) (Booked, error) {
	done, err := c.bookWithoutIDs(d, t)
	if err == nil && !done.Repeated {
		done.ID = c.posted.Transaction(0)
		done.Entry = c.posted.Entry()
	}
	return done, err
}

// bookWithoutIDs is like book, but does not compute the ids of a new transaction. A batch calls it directly, because
// its result keeps only a short part of each new id.
func (c *postingContext) bookWithoutIDs(d *Draft, t ledger.Transaction) (Booked, error) {
	if d.Reference.Text != "" {
		if first, err := d.Reference.findRepeated(c.ctx, c.ledger, d.Day); err != nil {
			return Booked{}, err
		} else if first != nil {
			return Booked{ID: first.TransactionID(), Repeated: true}, nil
		}
		t.Private = append(t.Private, ledger.Text(referenceMember, d.Reference.Text))
	}
	if err := checkScreeningClear(c.ctx, c.ledger, d.Screening); err != nil {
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
	c.indexUnstated()
	storeDetails(c.ctx, c.ledger, posted.Height, details{Splits: splitsOf(c.current.Postings), Balances: balances, Texts: d.Texts})
	publish(c.ctx, c.ledger, posted.At)
	for _, tag := range d.Texts.Tags {
		transactionTags.Put(c.ctx, transactionTag{tag, c.current.Day, posted.Height})
	}
	if d.Reference.Text != "" {
		references.Put(c.ctx, usedReference{Ledger: c.ledger, Reference: d.Reference, Height: posted.Height})
	}
	return Booked{At: posted.At, Day: c.current.Day, Balances: balances, Amounts: amounts}, nil
}

// prepare checks a draft and makes it ready to commit. If a posting is UpTo, it returns the amounts of all postings.
func (c *postingContext) prepare(d *Draft, t *ledger.Transaction) (amounts []ledger.Amount, err error) {
	locked := ledger.LockOf(c.ctx, c.ledger).Through
	today := max(d.Offset.today(c.ctx), locked+1) // The node that closed the period may have had other time zone data.
	if d.Day != 0 && d.Day <= locked {
		return nil, periodClosedError("date", locked)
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
		amounts, postings, err = c.fitAmounts(postings, d.Force)
		if err != nil {
			return nil, err
		}
	}
	if err := c.resolve(postings, t); err != nil {
		return nil, err
	}
	if err := c.poster.Prepare(t); err != nil {
		return nil, withField(err, "postings")
	}
	if err := c.checkTransferNotBooked(t); err != nil {
		return nil, err
	}
	return amounts, c.checkAssertions(d)
}

// account looks up an account by name. If there is none, the rejection names member as the request field at fault.
func (c *postingContext) account(name, member string) (ledger.Account, error) {
	id, ok := ledger.OwnID(c.ctx, c.ledger, name)
	if !ok {
		return ledger.Account{}, ErrNoAccount.With(field(member), fsm.Text("account", name))
	}
	a, _ := ledger.Get(c.ctx, id)
	return a, nil
}

// sides returns the two accounts of a posting, and checks that they have the same currency.
func (c *postingContext) sides(p *Posting) (debit, credit ledger.Account, err error) {
	debit, errDebit := c.account(p.Debit, "debit")
	credit, errCredit := c.account(p.Credit, "credit")
	err = cmp.Or(errDebit, errCredit)
	if err == nil && debit.Currency != credit.Currency {
		err = ledger.ErrCurrency.With(field("credit"), fsm.Text("account", p.Credit))
	}
	return debit, credit, err
}

// resolve fills in t from the postings. It sets the currency and the total amount only if all postings
// have the same currency.
func (c *postingContext) resolve(postings []Posting, t *ledger.Transaction) error {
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
		if i > 0 && debit.Currency != t.Currency {
			mixed = true
		}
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

// checkStop refuses a debit (side -1) or a credit (side 1) that lowers the balance of a stopped account, and a debit
// for which debitIsLoan is true. Package ledger checks only the net effect of a transaction, which would let money pass
// through a stopped account.
func (c *postingContext) checkStop(a *ledger.Account, side ledger.Amount) error {
	if a.Flags&(ledger.Stopped|ledger.Closed) != ledger.Stopped {
		return nil
	}
	lowersBalance := a.Signed(side) < 0
	isRaisingDebit := !lowersBalance && side < 0
	isLoan := isRaisingDebit && c.debitIsLoan(a)
	if lowersBalance || isLoan {
		return ledger.ErrFrozen.With(c.nameOf(a), field("postings"))
	}
	return nil
}

// debitIsLoan reports whether a debit that raises a stopped account counts as giving money to its party, as drawing a
// loan does. It is never so for an account bound to the bank, where a debit only records money that has arrived.
func (c *postingContext) debitIsLoan(a *ledger.Account) bool {
	return !MirrorsBank(c.ctx, c.ledger, a.ID) && !legacyLendsToStoppedParties(c.ctx)
}

// splitsOf converts postings to splits, which identify each account by the index of its leg. Legs are in the order in
// which the postings first mention their accounts. A single posting needs no splits.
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
