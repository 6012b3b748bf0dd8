package clearing_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/node/tools/testenv"
	"coffer/store"
)

const (
	storiesPerHistory = 12
	ordersPerStory    = 4
	dailyAmount       = 2 // the id of that limit of purchases
)

// How a story is billed.
const (
	domestic  = iota
	atOurRate // in dollars
	byNetwork // in dollars: the authorization at 3, clearings at 4 and refunds at 2
)

// story is what has happened to one payment. It has no order. Amounts are the merchant's.
type story struct {
	billing                            int
	cash, declined, cancelled, expires bool
	amount, last                       ledger.Amount // authorized; of the last clearing, if it has one
	rest                               bool          // the last clearing has no amount
	reversals, partials, refunds       []ledger.Amount
	claim                              ledger.Amount // in the currency of the account
	rulings                            []clearing.DisputeStatus
}

func sum(amounts []ledger.Amount) (all ledger.Amount) {
	for _, a := range amounts {
		all += a
	}
	return all
}

func (s *story) bill(amount, networkRate ledger.Amount) ledger.Amount {
	return [...]ledger.Amount{amount, (amount*36725 + 5000) / 10_000, amount * networkRate}[s.billing]
}

// outcome is the model: what the merchant gets in its own currency, what that costs the
// holder before charges, and what stays on hold.
func (s *story) outcome() (gets, posted, held ledger.Amount) {
	gets = sum(s.partials) + s.last
	posted = s.bill(gets, 4)
	left := max(0, s.amount-sum(s.reversals)-sum(s.partials))
	more := s.bill(gets+left, 3) - s.bill(gets, 3)
	switch open := !s.declined && !s.cancelled && s.last == 0; {
	case s.rest, open && s.cash:
		return gets + left, posted + more, 0
	case open && !s.expires:
		return gets, posted, more
	}
	return gets, posted, 0
}

func (s *story) withCharges(amount ledger.Amount) ledger.Amount {
	switch {
	case amount == 0:
		return 0
	case s.cash:
		return amount + 300
	}
	return amount + 10 + (2*amount+50)/100
}

// funds is by how much the story changes the account, and uses its limits.
func (s *story) funds() (available, held, used ledger.Amount) {
	_, posted, open := s.outcome()
	back := s.bill(sum(s.refunds), 2)
	if len(s.rulings) > 0 && s.rulings[len(s.rulings)-1] != clearing.Lost {
		back += min(s.claim, posted-back)
	}
	return back - s.withCharges(posted+open), s.withCharges(posted+open) - s.withCharges(posted), posted + open
}

func newStory(r *rand.Rand, partnerDecides bool) *story {
	oneIn := func(n int) bool { return r.IntN(n) == 0 }
	some := func(most ledger.Amount) (parts []ledger.Amount) {
		for range r.IntN(4) {
			parts = append(parts, 1+ledger.Amount(r.Int64N(int64(most))))
		}
		return parts
	}
	s := &story{billing: r.IntN(3), cash: oneIn(3), declined: oneIn(6), cancelled: oneIn(4), expires: oneIn(4), amount: 1000 + ledger.Amount(r.IntN(9000))}
	s.reversals, s.partials = some(s.amount/4), some(s.amount/3)
	switch unclaimed := s.amount > sum(s.reversals)+sum(s.partials); {
	case oneIn(3):
		s.last = 1 + ledger.Amount(r.Int64N(int64(s.amount)))
	case oneIn(2): // only an approved authorization says how much a clearing without an amount is
		s.rest = unclaimed && !s.declined && (!partnerDecides || !s.cancelled)
	}
	gets, posted, _ := s.outcome()
	if gets < 3 {
		return s
	}
	if s.refunds = some(gets / 3); oneIn(3) {
		s.refunds = slices.DeleteFunc(append(s.refunds, gets-sum(s.refunds)), func(a ledger.Amount) bool { return a == 0 })
	}
	s.claim = min(posted, 1+ledger.Amount(r.Int64N(2*int64(posted))))
	s.rulings = [][]clearing.DisputeStatus{nil, {clearing.Won}, {clearing.Credited}, {clearing.Credited, clearing.Won}, {clearing.Credited, clearing.Lost}}[r.IntN(5)]
	return s
}

// telling delivers one story in one order. An event returns false if it has to come again later.
type telling struct {
	*shop
	*rand.Rand
	*story
	request   clearing.Request
	number    uint64 // of the authorization, once it has come
	record    uint64 // that has the clearings
	uncleared int
	decided   bool
	unnamed   bool // its clearings name no currency
	repeats   []func()
}

// deliver sends a message until it is taken. Only one that cannot be booked yet may be refused.
func deliver[In any](t *telling, c fsm.Command[In, clearing.Answer], in In, mayWait func() bool, then func(clearing.Answer)) func() bool {
	return func() bool {
		first, err := c.Submit(t.Caller(), t.Proposer(), in)
		if errors.Is(err, clearing.ErrMessage) && mayWait() {
			return false
		} else if err != nil {
			t.Fatalf("%s of %+v: %v", c.Name, *t.story, err)
		}
		then(first)
		t.repeats = append(t.repeats, func() {
			if again := must(t.shop, c, in); first.Question.Endpoint == "" {
				t.Equal(again, first)
			}
		})
		return true
	}
}

// message follows the authorization by its reference, with or without the card's number.
func (t *telling) message(amount, networkRate ledger.Amount, withCard bool) clearing.Message {
	m := t.after(0, amount)
	if m.Follows, m.Money.Currency = t.request.Message.Reference, t.request.Message.Money.Currency; withCard {
		m.Card.PAN = t.card.PAN.Hash
	}
	if t.billing == byNetwork {
		m.Billed = amount * networkRate
	}
	return m
}

func (t *telling) clearing(amount ledger.Amount, partial bool) func() bool {
	m := t.message(amount, 4, t.IntN(4) > 0)
	if m.Partial = partial; t.unnamed {
		m.Money.Currency = ""
	}
	t.uncleared++
	return deliver(t, clearing.Clear, m, func() bool { return t.number == 0 && (m.Card.PAN == "" || amount == 0) }, func(a clearing.Answer) {
		t.record, t.uncleared = a.Posting.Record, t.uncleared-1
	})
}

func (t *telling) events() []func() bool {
	never, nothing := func() bool { return false }, func(clearing.Answer) {}
	all := []func() bool{t.verdict, t.expiry, t.dispute(), deliver(t, clearing.Authorize, t.request, never, func(a clearing.Answer) { t.number = a.Authorization.Number })}
	for _, amount := range t.reversals {
		all = append(all, deliver(t, clearing.Reverse, t.message(amount, 0, false), never, nothing))
	}
	if t.cancelled {
		all = append(all, deliver(t, clearing.Reverse, t.message(t.amount*ledger.Amount(t.IntN(2)), 0, false), never, nothing))
	}
	for _, amount := range t.partials {
		all = append(all, t.clearing(amount, true))
	}
	if t.rest || t.last > 0 {
		all = append(all, t.clearing(t.last, false))
	}
	for _, amount := range t.refunds { // one that is posted before its payment is known is rounded by itself
		m := t.message(amount, 2, t.billing != atOurRate && t.IntN(2) == 0)
		all = append(all, deliver(t, clearing.Refund, m, func() bool { return !t.decided || t.uncleared > 0 }, nothing))
	}
	if !t.cash && !t.rest { // of which more may be posted for a time than in the end
		all = append(all, t.excess)
	}
	return all
}

// excess is a refund of more than is ever cleared, which is refused whenever it comes.
func (t *telling) excess() bool {
	gets, _, _ := t.outcome()
	_ = fsmtest.Rejects(t.Machine, clearing.Refund, t.message(gets+1, 2, false), clearing.ErrMessage)
	return true
}

func (t *telling) verdict() bool {
	if t.decided = t.number != 0; t.decided {
		must(t.shop, clearing.Decide, clearing.Verdict{Authorization: t.number, Answered: true, Approved: true})
	}
	return t.decided
}

func (t *telling) expiry() bool {
	if t.decided && t.expires {
		t.wait(8 * store.Day)
	}
	return t.decided
}

func (t *telling) transaction(number uint64) (record account.Transaction) {
	t.Read(func(v *store.View) { record, _ = account.TransactionOf(v, t.card.Tenant, number) })
	return record
}

// dispute claims as soon as the record shows enough, or as much as it shows when no clearing is missing.
func (t *telling) dispute() func() bool {
	var number uint64
	rulings := t.rulings
	return func() bool {
		record := t.transaction(t.booked())
		paid, complete := record.Card.Captured.Less(record.Card.Refunded).Billed, t.decided && t.uncleared == 0
		switch {
		case len(rulings) == 0:
			return true
		case number == 0 && paid > 0 && (paid >= t.claim || complete):
			number = must(t.shop, clearing.OpenDispute, clearing.Claim{Payment: record.Number, Amount: min(t.claim, paid)}).Number
		case number != 0 && (paid > 0 || rulings[0] == clearing.Lost):
			bank.By(t.Bank, t.Second, clearing.DecideDispute, clearing.Ruling{Dispute: number, Status: rulings[0]})
			rulings = rulings[1:]
		default:
			return complete && paid == 0
		}
		return false
	}
}

func (t *telling) booked() uint64 {
	if t.record != 0 {
		return t.record
	}
	return t.number
}

// tell plays the events in a random order, with repetitions, and compares the account with the model.
func (t *telling) tell() {
	t.request = t.purchase(t.amount, "AED")
	if t.cash {
		t.request = t.withdrawal(t.amount)
	}
	if t.billing != domestic {
		t.request.Message.Money.Currency = "USD"
	}
	if t.billing == byNetwork {
		t.request.Message.Billed = 3 * t.amount
	}
	if t.declined {
		t.request.Message.Card.Expiry++
	}
	before := t.Funds(t.card.Account)
	// Funds and limit are just enough for the payment, so nothing may count twice.
	t.Lend(t.card.Account, max(1, t.withCharges(t.bill(t.amount, 4))-before.Available))
	must(t.shop, clearing.SetLimit, clearing.NewLimit{Card: t.card.Number, ID: dailyAmount, Type: account.Purchase, Value: int64(t.bill(t.amount, 3))})
	for waiting, tries := t.events(), 0; len(waiting) > 0; tries++ {
		if at := t.IntN(len(waiting)); waiting[at]() {
			waiting = slices.Delete(waiting, at, at+1)
		} else if tries > 1000 {
			t.Fatalf("%d events of %+v are never taken", len(waiting), *t.story)
		}
		if len(t.repeats) > 0 && t.IntN(3) == 0 {
			t.repeats[t.IntN(len(t.repeats))]()
		}
	}
	after := t.Funds(t.card.Account)
	got := fmt.Sprint(after.Available-before.Available, after.Held, t.transaction(t.booked()).Counted)
	if want := fmt.Sprint(t.funds()); got != want {
		t.Fatalf("%+v: available, held and used are %s, want %s", *t.story, got, want)
	}
	t.wait(8 * store.Day) // the next one begins without a hold
}

func TestBalanceAndHoldDoNotDependOnTheOrderOrRepetitionOfEvents(t *testing.T) {
	chosen := testenv.SeedOr(t, *seed)
	for i := 0; i < *histories && !t.Failed(); i++ {
		t.Run("", func(t *testing.T) {
			b := bank.New(t, fsmtest.Options{Unchecked: i > 0}) // a replay costs far more than its history
			defer b.CheckInvariants()
			s, r, partnerDecides := shopIn(b), rand.New(rand.NewPCG(chosen, uint64(i))), i%3 == 2
			s.Set("VAULTSPAY_CHARGES", `[{"transactionType":"PURCHASE","fixed":10,"percent":"2"},{"transactionType":"ATM_WITHDRAWAL","fixed":300}]`)
			if partnerDecides {
				s.askPartner(true)
			}
			for range storiesPerHistory {
				story := newStory(r, partnerDecides)
				for range ordersPerStory {
					(&telling{shop: s, Rand: r, story: story, unnamed: r.IntN(3) == 0}).tell()
				}
			}
		})
	}
}
