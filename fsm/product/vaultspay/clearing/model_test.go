package clearing_test

import (
	"cmp"
	"flag"
	"math/rand/v2"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/node/tools/testenv"
	"coffer/store"
)

var (
	seed      = flag.Uint64("seed", 0, "of the random histories; SEED or random when zero")
	histories = flag.Int("histories", 10, "how many of them at least")
)

const (
	stepsPerHistory = 150
	kindsOfStep     = 19 // histories go on until each was taken
)

// sale is a payment as version 1 treats it, without a state machine. The model of version 2 is story.
type sale struct {
	number                             uint64
	at, ends                           store.Time
	cash, asking, declined, expired    bool
	open, captured, reversed, refunded ledger.Amount
	dispute                            clearing.Dispute
}

// cost is an amount with its charge: 10 and 2 per cent of a purchase.
func (s *sale) cost(amount ledger.Amount) ledger.Amount {
	if amount == 0 || s.cash {
		return amount
	}
	return amount + 10 + (2*amount+50)/100
}

func (s *sale) reserved() ledger.Amount {
	if s.expired {
		return 0
	}
	return s.open
}

func (s *sale) held() ledger.Amount { return s.cost(s.captured+s.reserved()) - s.cost(s.captured) }

func (s *sale) status() string {
	switch {
	case s.declined:
		return "DECLINED"
	case s.held() > 0:
		return "HELD"
	case s.captured > 0:
		return "CAPTURED"
	case s.expired:
		return "EXPIRED"
	}
	return "REVERSED"
}

func (s *sale) decide(approve bool) {
	if s.asking = false; !approve {
		s.declined, s.open = true, 0
	} else if s.cash {
		s.captured, s.open = s.open, 0
	}
}

// model keeps books of its own beside the machine.
type model struct {
	*shop
	*rand.Rand
	sales    []*sale // those without an authorization have no number
	endpoint outbox.Subscription
	frozen   bool
	repeats  []func()
}

func (m *model) funds() account.Funds {
	var held, posted ledger.Amount
	for _, s := range m.sales {
		held, posted = held+s.held(), posted+s.cost(s.captured)-s.refunded
		if s.dispute.Status == clearing.Credited || s.dispute.Status == clearing.Won {
			posted -= s.dispute.Amount
		}
	}
	return account.Funds{Held: held, Available: -posted - held, CreditLimit: credit}
}

func (m *model) compare() {
	m.Equal(m.Funds(m.card.Account), m.funds())
	var used ledger.Amount
	m.Read(func(v *store.View) {
		for _, s := range m.sales {
			if !s.cash && s.at.Day() == m.Clock.Day() {
				used += s.captured + s.reserved()
			}
			a, _ := clearing.Find(v, m.card.Tenant, s.number)
			got := a.Standing
			if s.number != 0 && (got.Stage.String() != s.status() || got.Held != s.held() || got.Captured != s.captured || got.Reversed != s.reversed || got.Refunded != s.refunded) {
				m.Fatalf("the machine has %+v, the model %+v", got, *s)
			}
		}
		m.Equal(clearing.CardLimits(v, &m.card, m.Clock)[0].Limit.Used, int64(used))
	})
}

func (m *model) amount(most int) ledger.Amount { return ledger.Amount(1 + m.IntN(most)) }

// send submits a message, and keeps it to be repeated.
func send[In any](m *model, c fsm.Command[In, clearing.Answer], in In) clearing.Answer {
	first := must(m.shop, c, in)
	if first.Question.Endpoint == "" {
		m.repeats = append(m.repeats, func() { m.Equal(must(m.shop, c, in), first) })
	}
	return first
}

func (m *model) pay(*sale) string {
	s := &sale{at: m.Clock, ends: m.Clock.Add(7 * store.Day), open: m.amount(20_000), cash: m.IntN(5) == 0, asking: true}
	r := m.purchase(s.open, "AED")
	if s.cash {
		r = m.withdrawal(s.open)
	} else if m.IntN(4) == 0 {
		r.Message.Merchant.MCC, s.ends = "7011", m.Clock.Add(30*store.Day)
	}
	if passes := !m.frozen && m.funds().Available+credit >= s.held(); !passes || m.endpoint.Disabled {
		s.decide(passes)
	}
	s.number, m.sales = send(m, clearing.Authorize, r).Authorization.Number, append(m.sales, s)
	return "authorization " + s.status()
}

func (m *model) verdict(s *sale) string {
	v := clearing.Verdict{Authorization: s.number, Answered: m.IntN(4) > 0, Approved: m.IntN(3) > 0}
	if must(m.shop, clearing.Decide, v); !s.asking {
		return "late verdict"
	}
	s.decide(v.Answered && v.Approved || !v.Answered && m.endpoint.ApproveOnTimeout)
	return "verdict"
}

func (m *model) clear(s *sale) string {
	message, was := m.after(s.number, m.amount(8000)), s.status()
	if message.Partial = m.IntN(2) == 0; s.open > 0 && m.IntN(4) == 0 {
		message.Money.Amount = 0
	}
	send(m, clearing.Clear, message)
	if s.declined {
		s = &sale{at: m.Clock, cash: s.cash}
		m.sales = append(m.sales, s)
	}
	amount := cmp.Or(message.Money.Amount, s.open)
	if s.asking, s.captured, s.open = false, s.captured+amount, max(0, s.open-amount); !message.Partial {
		s.open = 0
	}
	return "clearing of " + was
}

func (m *model) reverse(s *sale) string {
	amount := m.amount(8000) * ledger.Amount(m.IntN(2))
	send(m, clearing.Reverse, m.after(s.number, amount))
	switch amount = min(cmp.Or(amount, s.open), s.reserved()); {
	case amount == 0:
		return "idle reversal"
	case s.asking && amount == s.open:
		s.decide(false)
	default:
		s.open, s.reversed = s.open-amount, s.reversed+amount
	}
	return "reversal"
}

func (m *model) refund(s *sale) string {
	amount := m.amount(4000)
	if amount <= s.captured-s.refunded {
		send(m, clearing.Refund, m.after(s.number, amount))
		s.refunded += amount
		return "refund"
	}
	fsmtest.Rejects(m.Machine, clearing.Refund, m.after(s.number, amount), clearing.ErrMessage)
	send(m, clearing.Refund, m.byPAN(10*amount, "AED"))
	m.sales = append(m.sales, &sale{refunded: 10 * amount})
	return "refund by number"
}

func (m *model) dispute(s *sale) string {
	d, claim := &s.dispute, clearing.Claim{Payment: s.number}
	next := []clearing.DisputeStatus{clearing.Credited, clearing.Credited, clearing.Won, clearing.Lost, clearing.Withdrawn}[m.IntN(5)]
	if d.Number == 0 && s.captured > s.refunded && m.Clock < s.at.Add(120*store.Day) {
		*d = clearing.Dispute{Number: must(m.shop, clearing.OpenDispute, claim).Number, Amount: s.captured - s.refunded, Status: clearing.Open}
	}
	fsmtest.Rejects(m.Machine, clearing.OpenDispute, claim, clearing.ErrIndisputable)
	amount := d.Amount
	if next == clearing.Credited || next == clearing.Won {
		amount = min(amount, s.captured-s.refunded)
	}
	if ruling := (clearing.Ruling{Dispute: d.Number, Status: next}); amount > 0 && (d.Status == clearing.Open || d.Status == clearing.Credited && next != d.Status) {
		bank.By(m.Bank, m.Second, clearing.DecideDispute, ruling)
		d.Status, d.Amount = next, amount
		return "ruling"
	} else if d.Number != 0 {
		fsmtest.Rejects(m.Machine, clearing.DecideDispute, ruling, clearing.ErrDisputeState)
	}
	return "refused dispute"
}

// pass lets days go by and a minute, so that nothing is due at this very moment.
func (m *model) pass(*sale) string {
	m.wait(m.Int64N(10)*store.Day + store.Minute)
	m.wait(0) // for the holds that a default has just approved
	for _, s := range m.sales {
		if s.asking {
			s.decide(m.endpoint.ApproveOnTimeout)
		}
		s.expired = s.expired || s.open > 0 && s.ends < m.Clock
	}
	return "wait"
}

func (m *model) change(*sale) string {
	m.endpoint = must(m.shop, outbox.ChangeEndpoint, outbox.Endpoint{Number: m.endpoint.Number, SetEnabled: true, Enabled: m.endpoint.Disabled})
	if m.frozen || m.IntN(5) == 0 {
		m.frozen = must(m.shop, issuing.ToggleFreeze, m.it()).Status == issuing.Frozen
	}
	return "switch"
}

func (m *model) repeat(*sale) string {
	if len(m.repeats) > 0 {
		m.repeats[m.IntN(len(m.repeats))]()
	}
	return "repetition"
}

// step does anything to one of the latest authorizations.
func (m *model) step() string {
	at := max(0, len(m.sales)-1-m.IntN(6))
	for m.sales[at].number == 0 {
		at--
	}
	acts := []func(*sale) string{m.pay, m.pay, m.pay, m.verdict, m.clear, m.clear, m.clear, m.reverse, m.reverse, m.refund, m.dispute, m.dispute, m.pass, m.change, m.repeat}
	return acts[m.IntN(len(acts))](m.sales[at])
}

func TestHeldPostedAndAvailableAddUpInRandomHistories(t *testing.T) {
	chosen := testenv.SeedOr(t, *seed)
	counts, i := map[string]int{}, 0
	for ; (i < *histories || len(counts) < kindsOfStep && i < 100) && !t.Failed(); i++ {
		t.Run("", func(t *testing.T) {
			b := bank.New(t, fsmtest.Options{Version: 1, Unchecked: i > 0}) // a replay costs far more than its history
			defer b.CheckInvariants()
			m := &model{shop: shopIn(b), Rand: rand.New(rand.NewPCG(chosen, uint64(i)))}
			m.Set("VAULTSPAY_CHARGES", `[{"transactionType":"PURCHASE","fixed":10,"percent":"2"}]`)
			m.Set("VAULTSPAY_LIMITS", `[{"transactionType":"PURCHASE","frequency":"DAILY","limitType":"LIMIT","limit":9000000,"allowedLimit":9000000}]`)
			m.endpoint = m.askPartner(i%2 == 0)
			m.pay(nil)
			for step := 0; step < stepsPerHistory && !t.Failed(); step++ {
				counts[m.step()]++
				m.compare()
			}
		})
	}
	if t.Logf("%d histories of %d steps: %v", i, stepsPerHistory, counts); len(counts) != kindsOfStep {
		t.Errorf("%d kinds of step were reached, want %d", len(counts), kindsOfStep)
	}
}
