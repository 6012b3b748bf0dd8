package wallet

import (
	"cmp"
	"sync"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// Move is the only way in which a customer's money moves. It checks both sides,
// limits and funds, takes the fee, posts, and leaves scores, sums, an audit row
// and an event. A refusal leaves no trace. It fills in a wallet that c leaves to it.
func Move(ctx *fsm.Context, op *Operation, c *Transfer) (done Moved, err error) {
	var inactive [2]store.ID // only a fact reaches such a wallet, which may be abandoned
	err = moving(ctx, op, &c.Booking, func(m *mover) error {
		done, err = m.move(c)
		for i, a := range [...]*ledger.Account{&m.from, &m.to} {
			if a.Flags&ledger.Inactive != 0 {
				inactive[i] = a.ID
			}
		}
		return err
	})
	if err != nil {
		return done, err
	}
	return done, rescueAll(ctx, c.Booking.Module, inactive[:]...)
}

// moving lends work a mover, and leaves once what follows from all that it has
// moved.
func moving(ctx *fsm.Context, op *Operation, booking *Booking, work func(*mover) error) error {
	user := op.By
	if user == "" && ctx.Actor.Kind == fsm.User {
		user = store.ID(ctx.Actor.ID)
	}
	if user == "" && (op.Payer.Own || op.Payee.Own) {
		return identity.ErrAuthRequired
	}
	tenant := ctx.Actor.Tenant
	if ctx.Actor.Kind == fsm.Operator || op.Tenant != "" {
		tenant = op.Tenant // an operator's may be a platform
	}
	return ledger.Append(ctx, func(poster *ledger.Poster) error {
		m := movers.Get().(*mover)
		defer movers.Put(m)
		room := ledger.Transaction{Postings: m.current.Postings[:0], Public: m.current.Public[:0], Private: m.current.Private[:0]}
		*m = mover{ctx: ctx, op: op, booking: booking, user: user, tenant: tenant, poster: poster, current: room}
		m.totals.tallies, m.totals.notices = m.people[:0], m.notices[:0]
		m.hide = ctx.DryRun || settings.HideBalance.Of(ctx) // looking costs nothing, so it must not tell
		if op.Fee && !booking.Exempt {
			m.rate = settings.TransferFee.Of(ctx)
		}
		if err := work(m); err != nil || m.totals.moved == 0 {
			return err
		}
		m.settle()
		return nil
	})
}

var movers = sync.Pool{New: func() any { return new(mover) }}

// mover moves money within one command.
type mover struct {
	ctx     *fsm.Context
	op      *Operation
	booking *Booking
	user    store.ID // who acts, empty for nobody with wallets
	tenant  string   // whose books it is in; nodes and operators act for that of the first wallet
	poster  *ledger.Poster
	rate    int64 // of the fee, parts per million
	hide    bool  // a foreign payee's balance
	caps    caps  // of the customer whom the movement counts for

	from, to ledger.Account // of the present movement; without an id when missing
	current  ledger.Transaction
	fees     store.ID // account of fees
	feesIn   string   // its currency

	passedStop bool // see screen

	totals  totals
	people  [2]tally // room for those of a single movement
	notices [2]notice
}

// move does one movement or leaves no trace of it.
func (m *mover) move(c *Transfer) (Moved, error) {
	if c.From == c.To && c.From != "" {
		return Moved{}, ErrSameWallet
	}
	m.from, m.to = m.find(&m.op.Payer, c.From), m.find(&m.op.Payee, c.To)
	if c.From == "" && m.op.Payer.Own {
		w, _ := Primary(m.ctx, m.user, cmp.Or(c.Currency, m.to.Currency))
		c.From, m.from = w.ID, m.find(&m.op.Payer, w.ID)
	}
	m.op.Payer.open(&m.from, &m.to)
	m.op.Payee.open(&m.to, &m.from)
	if ref, used := m.earlier(c); used {
		return m.repeated(&ref, c)
	}
	m.loadCaps()
	if err := m.permit(c); err != nil {
		return Moved{}, err
	}
	if err := m.check(c); err != nil {
		return Moved{}, err
	}
	done, err := m.post(c)
	if err == nil && c.Reference != "" {
		m.remember(c, done)
	}
	return done, err
}

// find returns the account of a wallet that may stand on a side.
func (m *mover) find(s *Side, id store.ID) (none ledger.Account) {
	if id == "" {
		return none
	}
	a, ok := ledger.Get(m.ctx, id)
	m.tenant = cmp.Or(m.tenant, a.Tenant)
	if !ok || a.Code != ledger.Customer || a.Tenant != m.tenant || s.Own && a.Owner != m.user {
		return none // nothing of somebody else's wallet may show
	}
	return a
}

// permit checks what does not depend on wallets, so that nobody learns of them.
func (m *mover) permit(c *Transfer) error {
	if m.op.Agree == nil {
		if err := m.capped(c); err != nil {
			return err
		}
	}
	if m.op.Allow == nil {
		return nil
	}
	return m.op.Allow(m.ctx)
}

// capped refuses more than one movement of the customer may carry.
func (m *mover) capped(c *Transfer) error {
	if m.op.Cap == nil || m.booking.Exempt {
		return nil
	}
	currency := cmp.Or(m.from.Currency, c.Currency, limits.CapCurrency) // the amount is meant in, even without a wallet
	return m.caps.single(m.ctx, m.op.Cap, c.Amount, currency)
}

// cappedByDefault is capped for a counted movement whose operation has no Cap. Whatever counts for the monthly sum
// of a paying customer meets the cap of one payment too, so that a new operation cannot miss it.
func (m *mover) cappedByDefault(c *Transfer) error {
	if m.op.Cap != nil || m.from.Owner == "" || legacyHasNoDefaultCap(m.ctx) {
		return nil
	}
	return m.caps.single(m.ctx, ErrAboveCap, c.Amount, m.from.Currency)
}

// maxTurnover ends the movements of a wallet that no cap bounds, long before its sums are
// full: what a bank returns always fits.
const maxTurnover = 1 << 61

// check wants two different wallets that take part, in one currency.
func (m *mover) check(c *Transfer) error {
	if err := m.op.Payer.pays(m.ctx, &m.from); err != nil {
		return err
	}
	if err := m.screen(); err != nil {
		return err
	}
	if m.op.Agree != nil {
		if err := m.op.Agree(m.ctx, c); err != nil {
			return err
		}
		if err := m.capped(c); err != nil {
			return err
		}
	}
	if c.ToEmail != "" {
		if err := m.findPrimary(c.ToEmail); err != nil {
			return err
		}
	}
	if err := m.op.Payee.check(m.ctx, &m.to); err != nil {
		return err
	}
	switch {
	case m.from.ID == m.to.ID:
		return ErrSameWallet
	case m.booking.Exempt && max(m.from.Credits, m.to.Credits) > maxTurnover:
		return ledger.ErrTooLarge
	case c.Currency != "" && c.Currency != m.from.Currency:
		return ledger.ErrCurrency.With(fsm.Text("currency", c.Currency), fsm.Text("walletCurrency", m.from.Currency))
	case m.from.Currency != m.to.Currency:
		return ledger.ErrCurrency.With(fsm.Text("fromCurrency", m.from.Currency), fsm.Text("toCurrency", m.to.Currency))
	}
	return nil
}

// findPrimary makes the primary wallet of the user with an e-mail the payee. The
// address has to be proved: the money is not for whoever registered it first.
func (m *mover) findPrimary(email string) error {
	payee, ok := identity.ByEmail(m.ctx, m.tenant, email)
	if !ok || !identity.Proved(m.ctx, payee) {
		return ErrRecipientNotFound
	}
	w, ok := Primary(m.ctx, payee.ID, m.from.Currency)
	if !ok {
		return ErrRecipientNoWallet
	}
	m.to, _ = ledger.Get(m.ctx, w.ID)
	return nil
}

// post books the movement once funds and limits allow it.
func (m *mover) post(c *Transfer) (Moved, error) {
	done := Moved{Currency: m.from.Currency, Amount: c.Amount, At: m.ctx.Now}
	var err error
	if done.Fee, err = ledger.Share(c.Amount, m.rate, ledger.Up); err != nil {
		return Moved{}, ledger.ErrTooLarge
	}
	done.Fee += m.op.Back
	if err := m.poster.Prepare(m.transaction(c, done.Fee)); err != nil {
		return Moved{}, err
	}
	var counted int64
	if !m.op.Uncounted && !m.booking.Exempt {
		counted = limits.CapAmount(m.ctx, int64(c.Amount), m.from.Currency)
		if err := cmp.Or(m.cappedByDefault(c), m.sums(counted)); err != nil {
			return Moved{}, err
		}
	}
	posted, err := m.poster.Commit()
	if err != nil {
		return Moved{}, err
	}
	m.noteStop(posted.Height)
	full := m.totals.moved == 0 || c.Reference != "" // nobody asks for more of a row among many
	if m.from.Owner != "" {
		done.Out, done.FromBalance = posted.Transaction(0), m.poster.Balance(m.from.ID)
	}
	if m.to.Owner != "" && (full || done.Out == "") {
		done.In, done.ToBalance = posted.Transaction(1), m.poster.Balance(m.to.ID)
		done.HideTo = m.hide && m.to.Owner != m.from.Owner
	}
	if full {
		done.Entry = posted.Entry()
	}
	if c.ToEmail != "" {
		payee, _ := identity.Get(m.ctx, m.tenant, m.to.Owner)
		done.Payee, done.PayeeName = payee.ID, payee.Name
	}
	if m.booking.Numbered {
		AddLine(m.ctx, posted.Transaction(0), m.holders()...)
	}
	m.note(&done, counted, &posted)
	return done, nil
}

// transaction is the movement for the ledger. It is good until the next one: a
// command may have thousands.
func (m *mover) transaction(c *Transfer, fee ledger.Amount) *ledger.Transaction {
	t := &m.current
	*t = ledger.Transaction{
		Tenant: m.tenant, Module: m.booking.Module, Kind: m.op.Kind, Currency: m.from.Currency, Amount: int64(c.Amount),
		From: m.op.From, To: m.op.To,
		Actor:    cmp.Or(m.user, m.caps.user), // what a node or a key does is the customer's
		Postings: append(t.Postings[:0], ledger.Posting{Debit: m.from.ID, Credit: m.to.ID, Amount: c.Amount}),
		Public:   append(t.Public[:0], m.op.Public...),
		Private:  append(t.Private[:0], m.op.Private...), Overdraft: m.op.Overdraft, IsFact: m.op.Payer.Unstoppable,
	}
	if m.op.Payer.System != "" {
		t.Actor = m.caps.user // and so is what comes in, whoever confirms it
	}
	if m.op.Fee || m.op.Back > 0 {
		t.Public = append(t.Public, ledger.Number("fee", int64(fee)))
	}
	if fee > 0 {
		if m.feesIn != m.from.Currency {
			m.feesIn, m.fees = m.from.Currency, ledger.System(m.tenant, cmp.Or(m.op.FeeTo, ledger.Fees), m.from.Currency)
		}
		posting := ledger.Posting{Debit: m.from.ID, Credit: m.fees, Amount: fee}
		if m.op.Back > 0 {
			posting.Debit, posting.Credit = m.fees, m.to.ID
		}
		t.Postings = append(t.Postings, posting)
	}
	t.Postings = append(t.Postings, m.op.Beside...)
	if c.Memo != "" {
		t.Private = append(t.Private, ledger.Text("memo", c.Memo))
	}
	if c.Reference != "" {
		t.Private = append(t.Private, ledger.Text("paymentRef", c.Reference))
	}
	return t
}
