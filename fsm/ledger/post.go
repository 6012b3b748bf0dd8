package ledger

import (
	"cmp"
	"errors"
	"fmt"
	"sync"

	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/store"
)

// Poster appends transactions within one command: prepare, look, commit, as
// often as needed. Append lends one.
type Poster struct {
	ctx      *fsm.Context
	chain    ledgerchain.Appender
	legs     []leg
	links    []ledgerchain.Link
	members  []Member
	encoder  ledgerchain.Encoder
	buffer   []byte
	prepared *Transaction
	supply   Supply // after it; without a currency if it stays the same
	tallies  []tally
	indexed  bool // see Indexed
	calendar Calendar
	turnover Turnover
	page     journalPage
	watched  []uint64 // see watchFilter
	day      Day      // the latest value date
	date     string   // its text, which nearly all transactions share
}

// leg is what one transaction does to one account, all its postings together.
type leg struct {
	account Account
	net     Amount // credits less debits
	debtor  bool   // it has become overdrawn, or no longer is
}

// Posted is a transaction that stands in the chain.
type Posted struct {
	Height uint64 // index + 1
	At     store.Time
	tag    [8]byte // of its transaction ids
	leaf   ledgerchain.Hash
}

// Entry returns the API id of the chain entry.
func (p *Posted) Entry() string { return ledgerchain.EntryID(p.Height-1, p.leaf) }

// Tag returns the part of the transaction's ids that does not follow from its height.
func (p *Posted) Tag() [8]byte { return p.tag }

// Transaction returns the id of the transaction as one of its legs sees it.
func (p *Posted) Transaction(leg int) string {
	return ledgerchain.TransactionID(p.Height-1, uint8(leg), p.tag)
}

// ErrUnfounded is a ledger without a name: the node is not ready.
var ErrUnfounded = fsm.Reject(fsm.Unavailable, "ledger_not_founded")

// posters are reused with their memory.
var posters = sync.Pool{New: func() any { return new(Poster) }}

// Append lends work a poster and stores the end of the chain behind what it has
// committed. Nothing else may post meanwhile: that is an error.
func Append(ctx *fsm.Context, work func(*Poster) error) error {
	p := posters.Get().(*Poster)
	err := p.chain.Open(ctx, ctx.Salt)
	if errors.Is(err, ledgerchain.ErrNotFounded) {
		return ErrUnfounded
	}
	if err != nil {
		return err
	}
	if err := p.chain.FollowRotation(ctx.Salts()); err != nil {
		return ctx.Halt(err)
	}
	p.ctx, p.tallies, p.indexed = ctx, p.tallies[:0], Indexed(ctx)
	p.calendar, p.turnover, p.page = CalendarOf(ctx), Turnover{}, journalPage{}
	p.watched = watchedHashes(ctx)
	err = work(p)
	if len(p.tallies) > 0 {
		p.turnover.store(ctx)
		p.page.store(ctx)
		p.chain.Close()
		storeCounts(ctx, p.tallies)
	}
	p.ctx, p.prepared = nil, nil
	posters.Put(p)
	return err
}

// maxLegs bounds the accounts of one transaction, and maxBuiltInLegs those of one without a value date.
const (
	maxLegs        = ledgerchain.MaxLinks
	maxBuiltInLegs = 16
)

// Prepare checks a transaction against all its accounts and changes nothing.
func (p *Poster) Prepare(t *Transaction) error {
	p.legs, p.prepared = p.legs[:0], nil
	for _, posting := range t.Postings {
		if posting.Amount <= 0 || posting.Amount > MaxAmount || posting.Debit == posting.Credit {
			return fmt.Errorf("posting of %d from %s to %s makes no sense", posting.Amount, posting.Debit, posting.Credit)
		}
		if err := p.add(t, posting.Debit, -posting.Amount); err != nil {
			return err
		}
		if err := p.add(t, posting.Credit, posting.Amount); err != nil {
			return err
		}
		if t.Currency == "" && t.Day != 0 && p.Account(posting.Debit).Currency != p.Account(posting.Credit).Currency {
			return ErrCurrency
		}
	}
	for i := range p.legs {
		l := &p.legs[i]
		forced := t.Overdraft || l.account.ID == t.Covered
		if l.account.Flags&FrozenByStaff != 0 && l.account.ID != t.Covered && p.paysCustomerFrom(l) {
			forced = false
		}
		if t.Day != 0 {
			if err := l.account.admits(p.ctx, l.account.Signed(l.net), forced); err != nil {
				return err
			}
		}
		if err := l.apply(forced); err != nil {
			return err
		}
		if l.account.Recalled != 0 && !forced && !t.IsFact {
			if err := l.checkRecalled(p.ctx); err != nil {
				return err
			}
		}
	}
	if err := p.prepareSupply(t); err != nil {
		return err
	}
	p.prepared = t
	return nil
}

// add books an amount on a leg; an account stands once, where it came first.
func (p *Poster) add(t *Transaction, id store.ID, amount Amount) error {
	for i := range p.legs {
		if p.legs[i].account.ID == id {
			net, err := p.legs[i].net.Plus(amount)
			if err != nil {
				return ErrTooLarge
			}
			p.legs[i].net = net
			return nil
		}
	}
	account, ok := accounts.Get(p.ctx, id)
	if !ok {
		account, ok = systemAccount(id, t.Tenant, t.Currency)
		account.Closings = LockOf(p.ctx, t.Tenant).Closings
	}
	named := t.Day != 0
	if !ok || len(p.legs) == maxLegs || !named && len(p.legs) == maxBuiltInLegs || account.Tenant != t.Tenant || named != (account.Code == Own) {
		return fmt.Errorf("account %s is unknown, of another tenant, or one of too many", id)
	}
	if account.Currency != t.Currency && (!named || t.Currency != "") {
		return ErrCurrency.With(fsm.Text("currency", t.Currency), fsm.Text("accountCurrency", account.Currency))
	}
	p.legs = append(p.legs, leg{account: account, net: amount})
	return nil
}

// apply books the leg on its copy of the account and checks what results.
func (l *leg) apply(forced bool) (err error) {
	if l.net < 0 {
		l.account.Debits, err = l.account.Debits.Plus(-l.net)
	} else {
		l.account.Credits, err = l.account.Credits.Plus(l.net)
	}
	if err != nil {
		return ErrTooLarge
	}
	switch short := l.account.short(); {
	case !short:
		l.debtor = l.account.Flags&Overdrawn != 0
		l.account.Flags &^= Overdrawn
	case forced:
		l.account.Flags |= Overdrawn
		l.debtor = true
	case l.account.Signed(l.net) < 0:
		return ErrInsufficient.With(fsm.Number("required", int64(-l.net)),
			fsm.Number("balance", int64(l.account.Available()-l.net)), fsm.Text("currency", l.account.Currency))
	}
	return nil
}

// Balance returns the balance an account of the prepared transaction will have.
func (p *Poster) Balance(id store.ID) Amount {
	for i := range p.legs {
		if p.legs[i].account.ID == id {
			return p.legs[i].account.Balance()
		}
	}
	return 0
}

// Account returns an account of the prepared transaction as that will leave it, or nil.
func (p *Poster) Account(id store.ID) *Account {
	for i := range p.legs {
		if p.legs[i].account.ID == id {
			return &p.legs[i].account
		}
	}
	return nil
}

// Balances returns the balance that each account of the prepared transaction will have, on the side
// on which it grows and in the order of the legs.
func (p *Poster) Balances() []Amount {
	all := make([]Amount, len(p.legs))
	for i := range p.legs {
		a := &p.legs[i].account
		all[i] = a.Signed(a.Balance())
	}
	return all
}

// Commit appends the prepared transaction to the chain and moves its amounts.
func (p *Poster) Commit() (Posted, error) {
	t := p.prepared
	if t == nil {
		return Posted{}, errors.New("no transaction is prepared")
	}
	p.prepared = nil
	index, blind := p.chain.Next(), p.ctx.Blind()
	payload, err := p.payload(t)
	if err != nil {
		return Posted{}, fmt.Errorf("payload of a %s: %w", t.Kind, err)
	}
	sealed, err := p.chain.Append(&ledgerchain.Draft{
		Kind: t.Kind, Time: int64(p.ctx.Tick()), Blind: blind, Payload: payload, Links: p.link(index+1, t.Actor),
	})
	if err != nil {
		return Posted{}, err
	}
	at, indexed := Position{cmp.Or(t.Day, p.calendar.DayAt(store.Time(sealed.Entry.Time))), index + 1}, p.indexed || t.Day != 0
	if indexed && len(p.legs) > 0 {
		p.page.enter(p.ctx, t.Tenant, at)
	}
	for i := range p.legs {
		a := &p.legs[i].account
		if indexed {
			a.index(p.ctx, at, p.legs[i].net)
			p.turnover.add(p.ctx, a, at.Day, p.legs[i].net)
		}
		accounts.Amend(p.ctx, a)
		if p.legs[i].debtor {
			a.owes(p.ctx)
		}
	}
	if p.supply.Currency != "" {
		supplies.Put(p.ctx, p.supply)
	}
	p.count(t)
	posted := Posted{Height: index + 1, At: store.Time(sealed.Entry.Time), tag: ledgerchain.TransactionTag(blind), leaf: sealed.Leaf}
	if len(p.watched) > 0 || p.ctx.IsRecording() {
		p.observe(t, posted)
	}
	return posted, nil
}

// link ties each leg to the latest rows before of its account and of the
// account's owner, and makes the new row the latest of both. An actor who owns
// none of the accounts gets a link of his own behind those of the legs.
func (p *Poster) link(height uint64, actor store.ID) []ledgerchain.Link {
	p.links = p.links[:0]
	outside := actor != ""
	for i := range p.legs {
		account := &p.legs[i].account
		link := ledgerchain.Link{Account: account.Last}
		if account.Owner != "" {
			o, _ := owners.Get(p.ctx, account.Owner)
			link.Owner = o.Last
			outside = outside && account.Owner != actor
		}
		p.links = append(p.links, link)
		account.Last = height
	}
	for i := range p.legs {
		if id := p.legs[i].account.Owner; id != "" {
			owners.Put(p.ctx, owner{ID: id, Last: height})
		}
	}
	if outside {
		o, _ := owners.Get(p.ctx, actor)
		p.links = append(p.links, ledgerchain.Link{Owner: o.Last})
		owners.Put(p.ctx, owner{ID: actor, Last: height})
	}
	return p.links
}

// Post appends one transaction. It checks every account before it changes any,
// so a rejection leaves no trace.
func Post(ctx *fsm.Context, t *Transaction) (posted Posted, err error) {
	err = Append(ctx, func(p *Poster) error {
		if err := p.Prepare(t); err != nil {
			return err
		}
		posted, err = p.Commit()
		return err
	})
	return posted, err
}
