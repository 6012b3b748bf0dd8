//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"
)

// escrows is P16: funding and releasing contracts between two customers, beside P1 on the
// same node, and the work list of staff over as many open disputes: one for 100 of
// --transfers. Targets: 1.5 times the processor time of a transfer; 5 ms for the first page.
var escrows = benchmark{id: "P16", environment: marketEnvironment, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	moved, err := b.transfer(ctx, b.singles())
	if err != nil {
		return nil, err
	}
	m := &market{bank: b, contracts: make([]string, max(1, b.Transfers/100))}
	if err := errors.Join(m.join(ctx), m.draw(ctx)); err != nil {
		return nil, err
	}
	var figures []figure
	for _, s := range []step{funding, releasing} {
		spent, err := m.take(ctx, s)
		if err != nil {
			return nil, err
		}
		figures = append(figures, figure{what: "processor time to " + s.verb + " a contract", value: spent, unit: "us"},
			figure{what: "  of the processor time of a transfer", value: spent / moved.server, unit: "x", atMost: 1.5})
	}
	if err := m.dispute(ctx); err != nil {
		return nil, err
	}
	page, err := m.firstPage(ctx)
	return append(figures, page), err
}}

var marketEnvironment = []string{
	"VIRTUOZ_RATE_READ=0", "VIRTUOZ_RATE_WRITE=0", "VIRTUOZ_RATE_MONEY=0", "VIRTUOZ_RATE_STRICT=0",
	"VIRTUOZ_OPENING_BALANCE=USD:100000000.00", "VIRTUOZ_ESCROW_FEE_BPS=100", "VIRTUOZ_ADMIN_EMAILS=" + traderMail(owners),
}

func traderMail(i int) string { return fmt.Sprintf("trader-%d@example.org", i) }

// market is customers of VirtuOZ. Trader i modulo owners buys contract i from the next one.
type market struct {
	*bank
	traders   [owners + 1]string // tokens; the last is that of staff
	contracts []string
}

// step is a call of a buyer, and the status that it leads to.
type step struct{ verb, body, status string }

var (
	funding   = step{"fund", `{}`, "funded"}
	releasing = step{"release", `{}`, "released"}
	disputing = step{"dispute", `{"reason":"not_as_described","description":"Four units fail."}`, "disputed"}
)

func (m *market) join(ctx context.Context) error {
	return m.each(ctx, len(m.traders), func(c *client, i int) error {
		const password = "a trader's long password"
		if err := c.call("POST", "/api/v1/auth/register", "", object{"email": traderMail(i), "password": password, "display_name": "Trader"}, new(any)); err != nil {
			return err
		}
		var in struct {
			Token string `json:"access_token"`
		}
		err := c.call("POST", "/api/v1/auth/login", "", object{"email": traderMail(i), "password": password}, &in)
		m.traders[i] = in.Token
		return err
	})
}

// draw replaces the contracts by new ones.
func (m *market) draw(ctx context.Context) error {
	return m.each(ctx, len(m.contracts), func(c *client, i int) error {
		var made struct {
			ID string `json:"escrow_id"`
		}
		err := c.call("POST", "/api/v1/escrow", m.traders[i%owners], object{
			"title": "Equipment delivery", "description": "Servers per specification", "amount": "8.00", "currency": "USD",
			"counterparty_email": traderMail((i + 1) % owners),
		}, &made)
		m.contracts[i] = made.ID
		return err
	})
}

// take makes a step with all contracts, and returns the microseconds of processor time for each.
func (m *market) take(ctx context.Context, s step) (float64, error) {
	before, wanted := m.processorSeconds(), `"status":"`+s.status+`"`
	err := m.each(ctx, len(m.contracts), func(c *client, i int) error {
		return c.expect(appendRequest(nil, "POST", "/api/v1/escrow/"+m.contracts[i]+"/"+s.verb, m.traders[i%owners], []byte(s.body)), wanted)
	})
	return (m.processorSeconds() - before) * 1e6 / float64(len(m.contracts)), err
}

// dispute fills the queue.
func (m *market) dispute(ctx context.Context) error {
	if err := m.draw(ctx); err != nil {
		return err
	}
	if _, err := m.take(ctx, funding); err != nil {
		return err
	}
	_, err := m.take(ctx, disputing)
	return err
}

func (m *market) firstPage(ctx context.Context) (figure, error) {
	c, err := dial(ctx, m.nodes[0].address)
	if err != nil {
		return figure{}, err
	}
	defer c.close()
	request := appendRequest(nil, "GET", "/api/v1/admin/escrow/contracts?status=disputed", m.traders[owners], nil)
	times := make([]time.Duration, 100)
	for i := range times {
		began := time.Now()
		if err := c.expect(request, `"status":"open"`); err != nil {
			return figure{}, err
		}
		times[i] = time.Since(began)
	}
	slices.Sort(times)
	return figure{
		what: "first page of " + number(float64(len(m.contracts))) + " open disputes, p50", value: millis(percentile(times, 50)), unit: "ms", atMost: 5,
		note: fmt.Sprintf("p99 %.2f ms", millis(percentile(times, 99))),
	}, nil
}
