package book_test

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// model is a ledger as its contract describes it: lists, without any index. Where several
// refusals apply it returns all their codes, because the contract gives them no order.
type model struct {
	accounts map[string]*account
	nets     map[string]ledger.Amount // credits less debits
	bookings []*booking
	holds    []*hold
	events   []event
	named    map[fsm.RequestID]named // by the rows of batches
	height   *uint64                 // of the chain, which all ledgers share
}

// named is what a row with an idempotency key has become.
type named struct {
	once    fsm.Once
	booking *booking
}

type account struct {
	currency  string
	sign      ledger.Amount // 1 if it grows by credits, else -1
	overdraft ledger.Amount
	ceiling   ledger.Amount
	status    ledger.Flags
	texts     book.Texts
}

type booking struct {
	book.Transaction
	at    ledger.Position
	draft book.Draft
	tags  []store.Bytes16 // as they are now

	givenBack []book.Posting // by its refunds, with their debits and credits
}

type hold struct {
	book.Placing
	id     store.ID
	taken  ledger.Amount
	status ledger.HoldStatus
}

type event struct {
	Type   book.EventType
	Height uint64
	Taken  ledger.Amount
	Status ledger.HoldStatus
}

func netOf(postings []book.Posting, name string) (net ledger.Amount) {
	for _, p := range postings {
		switch name {
		case p.Debit:
			net -= p.Amount
		case p.Credit:
			net += p.Amount
		}
	}
	return net
}

func (m *model) balance(name string) ledger.Amount { return m.accounts[name].sign * m.nets[name] }

func (m *model) held(name string) (sum ledger.Amount) {
	for _, h := range m.holds {
		if h.status == ledger.Held && h.Posting.Debit == name {
			sum += h.Posting.Amount - h.taken
		}
	}
	return sum
}

// when is a code if a condition holds.
func when(condition bool, code string) []string {
	if condition {
		return []string{code}
	}
	return nil
}

// against returns what speaks against a change of what is available on an account.
func (m *model) against(name string, change ledger.Amount, forced bool) []string {
	a, bound := m.accounts[name], change < 0 && !forced
	return slices.Concat(when(a.status == ledger.Closed, "account_closed"), when(bound && a.status == ledger.Frozen, "account_frozen"),
		when(bound && a.overdraft != book.Unlimited && m.balance(name)-m.held(name)+change < -a.overdraft, "insufficient_funds"),
		when(change > 0 && !forced && a.ceiling != book.Unlimited && m.balance(name)+change > a.ceiling, "ceiling_exceeded"))
}

// fitted finds the amount of each posting that is UpTo by trying one after the other, from the largest down.
func (m *model) fitted(d book.Draft) (postings []book.Posting, codes []string) {
	currencies := map[string]bool{}
	for _, p := range d.Postings {
		tooMuch := func(name string) bool {
			a := m.accounts[name]
			own := a.sign * netOf([]book.Posting{p}, name)
			change := a.sign*netOf(postings, name) + own
			if own > 0 {
				return a.ceiling != book.Unlimited && m.balance(name)+change > a.ceiling
			}
			overdrawn := a.overdraft != book.Unlimited && m.balance(name)-m.held(name)+change < -a.overdraft
			return overdrawn || a.status == ledger.Frozen && !d.Force && change < 0
		}
		for p.UpTo && p.Amount > 0 && (tooMuch(p.Debit) || tooMuch(p.Credit)) {
			p.Amount--
		}
		debit, credit := m.accounts[p.Debit], m.accounts[p.Credit]
		currencies[debit.currency] = true
		codes = slices.Concat(codes, when(debit.currency != credit.currency, "currency_mismatch"),
			when(debit.status == ledger.Closed || credit.status == ledger.Closed, "account_closed"))
		if p.Amount > 0 {
			postings = append(postings, move(p.Debit, p.Credit, p.Amount))
		}
	}
	isLowered := !slices.EqualFunc(postings, d.Postings, func(a, b book.Posting) bool { return a.Amount == b.Amount })
	lowersExchange := isLowered && len(currencies) > 1
	return postings, append(codes, when(len(postings) == 0 || lowersExchange, "insufficient_funds")...)
}

// earlier returns the booking that a draft repeats, or the refusal of its reference.
func (m *model) earlier(d book.Draft) (*booking, []string) {
	for _, b := range m.bookings {
		if d.Reference.Text == "" || b.Reference != d.Reference.Text {
			continue
		}
		if !slices.Equal(b.draft.Reference.Facts, d.Reference.Facts) || d.Day != 0 && d.Day != b.Day {
			return nil, []string{"reference_conflict"}
		}
		return b, nil
	}
	return nil, nil
}

// post books a draft. A booking that it has made has no ID yet.
func (m *model) post(d book.Draft, today ledger.Day, forced func(name string) bool) (*booking, []string) {
	first, codes := m.earlier(d)
	if first != nil || codes != nil {
		return first, codes
	}
	b := &booking{Transaction: book.Transaction{Day: cmp.Or(d.Day, today), Texts: d.Texts.Sealed, Forced: d.Force}, draft: d, tags: d.Texts.Tags}
	d.Postings, codes = m.fitted(d)
	b.Postings = d.Postings
	after := func(name string) ledger.Amount {
		return m.balance(name) + m.accounts[name].sign*netOf(d.Postings, name)
	}
	codes = append(codes, when(b.Day > today, "date_in_future")...)
	for _, p := range d.Postings {
		for _, name := range []string{p.Debit, p.Credit} {
			if balance := (book.Balance{Account: name, Amount: after(name)}); !slices.Contains(b.Balances, balance) {
				b.Balances, codes = append(b.Balances, balance), append(codes, m.against(name, after(name)-m.balance(name), d.Force || forced(name))...)
			}
		}
	}
	for _, want := range d.Asserts {
		codes = append(codes, when(after(want.Account) != want.Amount, "assertion_failed")...)
	}
	for _, want := range d.Bounds {
		codes = append(codes, when(after(want.Account) < want.AtLeast || after(want.Account) > want.AtMost, "assertion_failed")...)
	}
	if len(codes) > 0 {
		return nil, codes
	}
	for _, balance := range b.Balances {
		m.nets[balance.Account] += netOf(d.Postings, balance.Account)
	}
	*m.height++
	b.Reference, b.at = d.Reference.Text, ledger.Position{Day: b.Day, Height: *m.height}
	m.bookings, m.events = append(m.bookings, b), append(m.events, event{Height: *m.height})
	return b, nil
}

func (m *model) reverse(original *booking, r book.Reversal, today ledger.Day) (*booking, []string) {
	if first, codes := m.earlier(r.Draft); first != nil || codes != nil {
		return first, codes
	}
	if codes := slices.Concat(when(original.ReversedBy != "", "already_reversed"), when(cmp.Or(r.Draft.Day, today) < original.Day, "invalid_request")); len(codes) > 0 {
		return nil, codes
	}
	r.Draft.Postings = r.Postings
	if len(r.Postings) == 0 {
		r.Draft.Postings = original.remainder()
	}
	var codes []string
	for _, p := range r.Postings {
		paid := sumBetween(original.Postings, p.Credit, p.Debit)
		back := sumBetween(slices.Concat(original.givenBack, r.Postings), p.Debit, p.Credit)
		codes = slices.Concat(codes, when(paid == 0, "invalid_request"), when(paid > 0 && back > paid, "exceeds_original"))
	}
	if len(codes) > 0 {
		return nil, codes
	}
	r.Draft.Force = r.Force
	return m.post(r.Draft, today, unforced)
}

func sumBetween(postings []book.Posting, debit, credit string) (sum ledger.Amount) {
	for _, p := range postings {
		if p.Debit == debit && p.Credit == credit {
			sum += p.Amount
		}
	}
	return sum
}

// remainder mirrors what the refunds have left of a booking. They take from postings between the same accounts in order.
func (b *booking) remainder() (postings []book.Posting) {
	for i, p := range b.Postings {
		left := sumBetween(b.Postings[:i+1], p.Debit, p.Credit) - sumBetween(b.givenBack, p.Credit, p.Debit)
		if left > 0 {
			postings = append(postings, move(p.Credit, p.Debit, min(left, p.Amount)))
		}
	}
	return postings
}

// noteRefund records a new refund or reversal of a booking.
func (b *booking) noteRefund(refund *booking) {
	refund.Reverses = b.ID
	b.givenBack = append(b.givenBack, refund.Postings...)
	b.Refunds = append(b.Refunds, refund.ID)
	b.Refundable = b.remainder()
	if len(b.Refundable) == 0 {
		b.ReversedBy = refund.ID
	}
}

// row books a draft of a batch, unless its name is known.
func (m *model) row(d book.Draft, today ledger.Day) (b *booking, replayed bool, codes []string) {
	once := d.Once
	d.Once = nil
	if first, known := m.named[cmp.Or(once, new(fsm.Once)).ID]; known {
		return first.booking, true, when(first.once != *once, fsm.ErrKeyReused.Code)
	}
	b, codes = m.post(d, today, unforced)
	if once != nil && len(codes) == 0 {
		m.named[once.ID] = named{*once, b}
	}
	return b, false, codes
}

func (m *model) place(p book.Placing) (*hold, []string) {
	debit, credit := m.accounts[p.Posting.Debit], m.accounts[p.Posting.Credit]
	codes := slices.Concat(m.against(p.Posting.Debit, -p.Posting.Amount, false), m.against(p.Posting.Credit, 0, false),
		when(debit.sign < 0, "invalid_request"), when(debit.currency != credit.currency, "currency_mismatch"))
	if len(codes) > 0 {
		return nil, codes
	}
	h := &hold{Placing: p}
	m.holds = append(m.holds, h)
	m.note(h, book.HoldCreated, ledger.Held, 0)
	return h, nil
}

func (m *model) note(h *hold, what book.EventType, status ledger.HoldStatus, height uint64) {
	h.status, m.events = status, append(m.events, event{what, height, h.taken, status})
}

func (h *hold) due(now store.Time) bool { return h.ExpiresAt != 0 && h.ExpiresAt <= now }

func (h *hold) ended(now store.Time) []string {
	return when(h.status != ledger.Held || h.due(now), "hold_ended")
}

func (m *model) capture(h *hold, c book.Capture, now store.Time, today ledger.Day) (*booking, []string) {
	if first, codes := m.earlier(book.Draft{Reference: c.Reference, Day: c.Day}); first != nil || codes != nil {
		return first, codes
	}
	remaining := h.Posting.Amount - h.taken
	if len(c.Postings) == 0 {
		c.Postings = []book.Posting{move(h.Posting.Debit, h.Posting.Credit, cmp.Or(c.Amount, remaining))}
	}
	sum := -netOf(c.Postings, h.Posting.Debit)
	if codes := append(h.ended(now), when(sum > remaining, "exceeds_hold")...); len(codes) > 0 {
		return nil, codes
	}
	b, codes := m.post(book.Draft{Postings: c.Postings, Reference: c.Reference, Day: c.Day}, today, func(name string) bool { return name == h.Posting.Debit })
	if b != nil {
		status := ledger.Captured
		if h.taken, b.Hold = h.taken+sum, h.id; c.Partial && sum < remaining {
			status = ledger.Held
		}
		m.note(h, book.HoldCaptured, status, b.at.Height)
	}
	return b, codes
}

func (m *model) adjust(h *hold, a book.Adjustment, now store.Time) []string {
	amount, expiry := cmp.Or(a.Amount, h.Posting.Amount), h.ExpiresAt
	if a.SetExpiry {
		expiry = a.ExpiresAt
	}
	codes := slices.Concat(h.ended(now), when(amount < h.taken || expiry != 0 && expiry <= now, "invalid_request"),
		m.against(h.Posting.Debit, min(h.Posting.Amount-amount, 0), false))
	if len(codes) > 0 || amount == h.Posting.Amount && expiry == h.ExpiresAt {
		return codes
	}
	h.Posting.Amount = amount
	h.ExpiresAt = expiry
	status := ledger.Held
	if amount == h.taken {
		status = ledger.Captured
	}
	m.note(h, book.HoldAdjusted, status, 0)
	return nil
}

func (m *model) change(c book.Change) []string {
	awaited := slices.ContainsFunc(m.holds, func(h *hold) bool { return h.status == ledger.Held && h.Posting.Credit == c.Name })
	if c.SetStatus && c.Status == ledger.Closed && (m.balance(c.Name) != 0 || m.held(c.Name) != 0 || awaited) {
		return []string{"account_not_empty"}
	}
	if c.SetStatus {
		m.accounts[c.Name].status = c.Status
	}
	if c.SetOverdraft {
		m.accounts[c.Name].overdraft = c.Overdraft
	}
	if c.Ceiling != nil {
		m.accounts[c.Name].ceiling = *c.Ceiling
	}
	m.events = append(m.events, event{Type: book.AccountUpdated})
	return nil
}
