package donation_test

import (
	"math/rand/v2"
	"testing"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/donation"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// model is what a charity must do, in plain numbers.
type model struct {
	donor, organizer, pool, raised, paid ledger.Amount
	paused, closed                       bool
	gifts                                []gift
}

type gift struct {
	id            store.ID
	amount, match ledger.Amount
	back          bool
}

// gives predicts a donation, to which a pool adds half, and at most 300.
func (m *model) gives(amount ledger.Amount) (match ledger.Amount, refused string) {
	switch {
	case m.closed:
		return 0, "campaign_not_active"
	case amount > m.donor:
		return 0, "insufficient_balance"
	case !m.paused:
		match = min(amount/2, 300, m.pool)
	}
	m.donor, m.pool, m.raised = m.donor-amount, m.pool-match, m.raised+amount+match
	return match, ""
}

func (m *model) returns(g *gift) string {
	switch whole := g.amount + g.match; {
	case g.back:
		return "donation_already_refunded"
	case whole > m.raised-m.paid:
		return "treasury_insufficient"
	default:
		m.donor, m.pool, m.raised, g.back = m.donor+g.amount, m.pool+g.match, m.raised-whole, true
		return ""
	}
}

func (m *model) pays(amount ledger.Amount) string {
	if amount > m.raised-m.paid {
		return "treasury_insufficient"
	}
	m.organizer, m.paid = m.organizer+amount, m.paid+amount
	return ""
}

// TestARandomHistoryFitsAPlainModel lets people give, take back and pay out at random.
// The invariants of the ledger say the rest: no money appears or vanishes.
func TestARandomHistoryFitsAPlainModel(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 1))
	c := newCharity(t)
	id := c.collects(5000)
	pool := c.pool(3000, 300)
	m := &model{donor: 1_000_000, pool: 3000}
	for range 150 {
		amount := ledger.Amount(1 + random.IntN(900))
		var want string
		var err error
		switch random.IntN(10) {
		default:
			var match ledger.Amount
			if random.IntN(20) == 0 {
				amount = m.donor + 1
			}
			match, want = m.gives(amount)
			c.As(c.donor)
			var done donation.Given
			done, err = donation.Donate.Submit(c.Caller(), c.Proposer(), c.gift(id, amount))
			c.Equal(done.Donation.Match, match)
			if want == "" {
				m.gifts = append(m.gifts, gift{id: done.Donation.ID, amount: amount, match: match})
			}
		case 0, 1:
			if len(m.gifts) == 0 {
				continue
			}
			g := &m.gifts[random.IntN(len(m.gifts))]
			want, err = m.returns(g), ask(c, c.admin, donation.RefundDonation, donation.Return{ID: g.id})
		case 2:
			want, err = m.pays(amount), ask(c, c.admin, donation.DisburseCampaign, donation.Disbursement{ID: id, Amount: amount})
		case 3:
			want, err = m.switches(c, pool)
		case 4:
			if len(m.gifts) < 80 {
				continue
			}
			if m.closed {
				want = "campaign_not_active"
			}
			m.closed, err = true, ask(c, c.organizer, donation.CloseCampaign, donation.Subject{ID: id})
		}
		c.Equal(codeOf(err), want)
		left, _ := c.poolLeft()
		now := c.campaign(id)
		c.Equal([]ledger.Amount{c.Balance(c.wallet), c.Balance(c.purse), left, now.Raised, now.PaidOut},
			[]ledger.Amount{m.donor, m.organizer, m.pool, m.raised, m.paid})
	}
}

// switches pauses the pool or lets it go on.
func (m *model) switches(c *charity, pool store.ID) (want string, err error) {
	if m.paused {
		m.paused = false
		return "", ask(c, c.admin, donation.ResumePool, donation.Subject{ID: pool})
	}
	if m.pool == 0 {
		want = "active_pool_not_found"
	}
	m.paused = m.pool > 0
	return want, ask(c, c.admin, donation.PausePool, donation.Subject{ID: pool})
}

func codeOf(err error) string {
	if refused, ok := fsm.AsRejection(err); ok {
		return refused.Code
	}
	return ""
}
