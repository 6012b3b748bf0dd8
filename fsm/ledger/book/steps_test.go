package book_test

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// trial takes random steps in one ledger and in its model.
type trial struct {
	*bank.Bank
	model
	random *rand.Rand
	name   string
	key    fsm.Actor
	offset book.Offset

	bodies    []string // of its events, as each was first read
	lastEvent store.Time
}

// The accounts of every trial by currency, with all five types. The first two of each are the busy ones.
var chart = map[string][]string{
	"EUR":    {"cash", "ann", "costs", "fees", "owner", "bob", "till"},
	"POINTS": {"points:issued", "points:ann", "points:bob"},
	"JPY":    {"yen:cash", "yen:ann"},
}

var kinds = map[string]ledger.Kind{
	"cash": ledger.Asset, "till": ledger.Asset, "yen:cash": ledger.Asset, "costs": ledger.Expense, "fees": ledger.Revenue,
	"owner": ledger.Equity, "points:issued": ledger.Equity,
	"ann": ledger.Liability, "bob": ledger.Liability, "points:ann": ledger.Liability, "points:bob": ledger.Liability, "yen:ann": ledger.Liability,
}

var names = slices.Sorted(maps.Keys(kinds))

func newTrial(b *bank.Bank, random *rand.Rand, name string, offset book.Offset, height *uint64) *trial {
	b.CreateLedger(name)
	t := &trial{Bank: b, random: random, name: name, key: b.Actor, offset: offset}
	t.model = model{accounts: map[string]*account{}, nets: map[string]ledger.Amount{}, named: map[fsm.RequestID]named{}, height: height}
	fsmtest.Must(b.Machine, book.DefineCurrency, book.Currency{Code: "POINTS"})
	for _, currency := range slices.Sorted(maps.Keys(chart)) {
		for _, name := range chart[currency] {
			a := &account{currency: currency, sign: 1, overdraft: book.Unlimited, ceiling: book.Unlimited}
			if kinds[name] == ledger.Asset || kinds[name] == ledger.Expense {
				a.sign = -1
			}
			if kinds[name] == ledger.Liability || name == "till" {
				a.overdraft = 0
			}
			b.OpenAccounts(kinds[name], currency, a.overdraft, name)
			t.accounts[name], t.events, *height = a, append(t.events, event{Type: book.AccountCreated}), *height+1
		}
	}
	return t
}

// Two ledgers have the same names and references, and their entries alternate on the chain.
func TestLedgersAgreeWithAModel(t *testing.T) {
	seed := testenv.Seed(t)
	b, random, height := bank.New(t, fsmtest.Options{}), rand.New(rand.NewPCG(seed, 0)), new(uint64)
	trials := []*trial{newTrial(b, random, "shop", 0, height), newTrial(b, random, "shop2", -11*3600, height)}
	for step := 1; step <= 700; step++ {
		b.Advance(pick(random, store.Second, store.Second, store.Second, 60*store.Second, 3*store.Hour))
		on := pick(random, trials[0], trials[0], trials[1])
		b.As(on.key)
		pick(random, on.postOne, on.postOne, on.postOne, on.postBatch, on.reverseOne, on.reverseOne, on.placeOne, on.captureOne, on.captureOne, on.endHolds, on.changeOne,
			on.adjustOne, on.annotateOne)()
		if step%100 == 0 {
			b.Reopen(on.oneIn(2))
		}
		for _, each := range trials {
			b.Read(each.compareBalances)
			b.Read(each.noteEvents)
			if step%175 == 0 {
				b.Read(each.compareHistory)
			}
		}
	}
}

func pick[T any](random *rand.Rand, of ...T) T { return of[random.IntN(len(of))] }

func (t *trial) oneIn(n int) bool { return t.random.IntN(n) == 0 }

func (t *trial) amount() ledger.Amount { return 1 + ledger.Amount(t.random.IntN(300)) }

func (t *trial) today() ledger.Day {
	return ledger.Day((int64(t.Clock)/store.Second + int64(t.offset)) / 86400)
}

// day is none, one around today, one at the edge of a block, or one of the last three years.
func (t *trial) day() ledger.Day {
	back := func(days int) ledger.Day { return t.today() - ledger.Day(t.random.IntN(days)) }
	return pick(t.random, 0, 0, back(8)+1, back(100)/32*32, back(100)/32*32-1, back(1100))
}

func (t *trial) posting() book.Posting {
	in := chart[pick(t.random, "EUR", "EUR", "POINTS", "JPY")]
	if order := t.random.Perm(len(in)); t.oneIn(40) {
		return move("cash", "yen:ann", 1)
	} else if t.oneIn(2) {
		return move(in[order[0]], in[order[1]], t.amount())
	}
	return move(in[0], in[1], t.amount())
}

// tags are hashed with the name of the ledger, as the HTTP layer does it.
func (t *trial) tags() (tags []store.Bytes16) {
	for pair := range byte(3) {
		if t.oneIn(3) {
			tags = append(tags, store.Bytes16{pair, byte(len(t.name))})
		}
	}
	return tags
}

func (t *trial) reference(facts ...any) book.Reference {
	if !t.oneIn(3) {
		return book.Reference{}
	}
	sum := sha256.Sum256(fmt.Append(nil, facts...))
	return book.Reference{Text: fmt.Sprint("order-", t.random.IntN(400)), Facts: sum[:16]}
}

func (t *trial) draft() book.Draft {
	if len(t.bookings) > 0 && t.oneIn(8) {
		again := pick(t.random, t.bookings...).draft
		again.Day, again.Offset = pick(t.random, again.Day, 0, t.day()), t.offset
		return again
	}
	d := book.Draft{Day: t.day(), Offset: t.offset, Texts: book.Texts{Sealed: fmt.Sprint("sealed ", t.amount()), Tags: t.tags()}}
	for range pick(t.random, 1, 1, 2, 4) {
		d.Postings = append(d.Postings, t.posting())
	}
	if first := d.Postings[0]; t.oneIn(8) { // The money only passes through.
		d.Postings = append(d.Postings, move(first.Credit, first.Debit, first.Amount))
	}
	if name := pick(t.random, names...); t.oneIn(5) {
		d.Asserts = []book.Balance{{Account: name, Amount: t.balance(name) + t.accounts[name].sign*netOf(d.Postings, name) + pick[ledger.Amount](t.random, 0, 0, 1)}}
	}
	for i := range d.Postings {
		d.Postings[i].UpTo = t.oneIn(4)
	}
	if name := pick(t.random, names...); t.oneIn(8) {
		d.Bounds = []book.Bound{{Account: name, AtLeast: t.balance(name) - t.amount()/2, AtMost: t.balance(name) + t.amount()/2}}
	}
	d.Force = t.oneIn(8)
	d.Reference = t.reference(d.Postings, d.Texts)
	return d
}

// agree wants a refusal with one of the model's codes, or none if that has none. It tells that there was none.
func (t *trial) agree(err error, codes []string) bool {
	t.Helper()
	if refusal, refused := fsm.AsRejection(err); refused && !slices.Contains(codes, refusal.Code) || !refused && (err != nil || len(codes) > 0) {
		t.Fatalf("got %v, the model has %v", err, codes)
	}
	return err == nil
}

// booked notes the id of a new booking, and wants that of the first for a repetition.
func (t *trial) booked(b *booking, id string, repeated bool) {
	t.Helper()
	if t.Equal(repeated, b.ID != ""); !repeated {
		b.ID = id
	}
	t.Equal(id, b.ID)
}

func unforced(string) bool { return false }

func (t *trial) postOne() {
	d := t.draft()
	want, codes := t.post(d, t.today(), unforced)
	if got, err := submit(t, book.Post, d); t.agree(err, codes) {
		t.booked(want, got.ID, got.Repeated)
	}
}

func (t *trial) postBatch() {
	batch := book.Batch{Atomic: t.oneIn(2), Full: t.oneIn(2)}
	for range 1 + t.random.IntN(4) {
		d := t.draft()
		if t.oneIn(2) {
			d.Once = &fsm.Once{ID: fsm.RequestID{1, byte(len(t.name)), byte(t.random.IntN(40))}, BodyHash: [32]byte{pick[byte](t.random, 0, 0, 0, 1)}}
		}
		batch.Drafts = append(batch.Drafts, d)
	}
	if day := t.day(); t.oneIn(5) { // One day gets about one or two whole stretches.
		for range pick(t.random, 63, 64, 65, 130) {
			batch.Drafts = append(batch.Drafts, book.Draft{Postings: []book.Posting{move("cash", "ann", t.amount())}, Day: day, Offset: t.offset})
		}
	}
	got, err := submit(t, book.PostBatch, batch)
	before, height, rows := t.model, *t.height, got.Rows()
	before.nets = maps.Clone(t.nets)
	before.named = maps.Clone(t.named)
	for i, d := range batch.Drafts {
		want, replayed, codes := t.row(d, t.today())
		switch {
		case batch.Atomic && codes != nil:
			t.agree(err, codes)
			refusal, _ := fsm.AsRejection(err)
			index, _ := refusal.Detail("index")
			t.Equal(index.Number, int64(i))
			t.model, *t.height = before, height
			return
		case err != nil:
		case rows[i].Refusal != nil:
			t.agree(rows[i].Refusal, codes)
		case t.agree(nil, codes):
			id := rows[i].ID
			if batch.Full {
				id = rows[i].Booked.ID
			}
			t.Equal(rows[i].Replayed, replayed)
			t.booked(want, id, rows[i].Repeated || replayed)
		}
	}
	t.agree(err, nil)
}

func (t *trial) reverseOne() {
	if len(t.bookings) == 0 {
		return
	}
	original := pick(t.random, t.bookings...)
	if reversals := slices.DeleteFunc(slices.Clone(t.bookings), func(b *booking) bool { return b.Reverses == "" }); len(reversals) > 0 && t.oneIn(3) {
		original = pick(t.random, reversals...)
	}
	if refunded := slices.DeleteFunc(slices.Clone(t.bookings), func(b *booking) bool { return len(b.Refundable) == 0 }); len(refunded) > 0 && t.oneIn(2) {
		original = pick(t.random, refunded...)
	}
	r := book.Reversal{ID: original.ID, Force: t.oneIn(2), Draft: book.Draft{Day: pick(t.random, t.day(), original.Day), Offset: t.offset}}
	for range pick(t.random, 0, 1, 1, 2) {
		p := pick(t.random, original.Postings...)
		r.Postings = append(r.Postings, pick(t.random, move(p.Credit, p.Debit, 1+p.Amount/4), move(p.Credit, p.Debit, 1+p.Amount/2), move(p.Credit, p.Debit, p.Amount), t.posting()))
	}
	r.Draft.Reference = t.reference(original.ID, r.Postings)
	for range 1 + t.random.IntN(2) {
		want, codes := t.reverse(original, r, t.today())
		if got, err := submit(t, book.Reverse, r); t.agree(err, codes) {
			t.booked(want, got.ID, got.Repeated)
			if !got.Repeated {
				original.noteRefund(want)
			}
		}
	}
}

func (t *trial) placeOne() {
	p := book.Placing{Posting: t.posting(), ExpiresAt: pick(t.random, 0, t.Clock.Add(store.Second/2), t.Clock.Add(store.Day+store.Second/2))}
	p.Texts = pick(t.random, book.Texts{}, t.texts())
	if !t.oneIn(4) {
		p.Posting.Debit, p.Posting.Credit = p.Posting.Credit, p.Posting.Debit
	}
	want, codes := t.place(p)
	if got, err := submit(t, book.PlaceHold, p); t.agree(err, codes) {
		want.id = got.State.ID
	}
}

// recentHold returns one of the last holds, or nil.
func (t *trial) recentHold() *hold {
	if len(t.holds) == 0 {
		return nil
	}
	return pick(t.random, t.holds[max(0, len(t.holds)-3):]...)
}

func (t *trial) captureOne() {
	h := t.recentHold()
	if h == nil {
		return
	}
	c := book.Capture{ID: h.id, Amount: pick(t.random, 0, t.amount()/4, t.amount()), Partial: !t.oneIn(4), Offset: t.offset}
	if t.oneIn(3) {
		for _, to := range chart[t.accounts[h.Posting.Debit].currency] {
			if to != h.Posting.Debit && t.oneIn(2) {
				c.Amount, c.Postings = 0, append(c.Postings, move(h.Posting.Debit, to, 1+t.amount()/10))
			}
		}
	}
	c.Day = pick(t.random, 0, t.day())
	c.Reference = t.reference(c.ID, c.Amount, c.Postings, c.Partial)
	for range 1 + t.random.IntN(2) {
		want, codes := t.capture(h, c, t.Clock, t.today())
		if got, err := submit(t, book.CaptureHold, c); t.agree(err, codes) {
			t.booked(want, got.Transaction, got.Repeated)
		}
	}
}

// endHolds releases one, and lets those expire whose time has come.
func (t *trial) endHolds() {
	if h := t.recentHold(); h != nil && t.oneIn(2) && t.agree(bank.Submit(t.Bank, book.ReleaseHold, book.Releasing{ID: h.id}), h.ended(t.Clock)) {
		t.note(h, book.HoldReleased, ledger.Released, 0)
	}
	for _, h := range t.holds {
		if h.status == ledger.Held && h.due(t.Clock) {
			t.AsNode(func() { fsmtest.Must(t.Machine, ledger.ExpireHold, ledger.Expire{ID: h.id}) })
			t.note(h, book.HoldExpired, ledger.Expired, 0)
		}
	}
}

func (t *trial) changeOne() {
	c := book.Change{
		Name: pick(t.random, names...), SetStatus: !t.oneIn(4), Status: pick(t.random, 0, 0, 0, ledger.Frozen, ledger.Closed),
		SetOverdraft: t.oneIn(3), Overdraft: pick(t.random, 0, t.amount(), book.Unlimited),
	}
	if t.oneIn(3) {
		c.Ceiling = new(pick(t.random, book.Unlimited, book.Unlimited, max(t.balance(c.Name)+2*t.amount()-100, 0)))
	}
	if in, net := chart[t.accounts[c.Name].currency], t.nets[c.Name]; c.Status == ledger.Closed && c.Name != in[0] && net > 0 {
		d := book.Draft{Postings: []book.Posting{move(c.Name, in[0], net)}, Offset: t.offset} // This empties it.
		want, codes := t.post(d, t.today(), unforced)
		if got, err := submit(t, book.Post, d); t.agree(err, codes) {
			t.booked(want, got.ID, false)
		}
	}
	t.agree(bank.Submit(t.Bank, book.ChangeAccount, c), t.change(c))
}
