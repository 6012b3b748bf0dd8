//go:build measure

package bench

import (
	"context"
	"strings"
)

// votes is P13: what a vote costs, measured beside single transfers. Target: no more than
// one of those. How long a million ballots are counted, and how transfers fare meanwhile,
// is a benchmark of fsm/product/aevion/governance.
var votes = benchmark{id: "P13", environment: []string{"QCHAINGOV_ADMIN_EMAILS=bench-0@example.org"}, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	transfer, err := b.transfer(ctx, b.singles())
	if err != nil {
		return nil, err
	}
	voted := len(b.wallets) / 2 // proposals, on which everybody votes
	proposals := make([]string, voted)
	err = b.each(ctx, voted, func(c *client, i int) error {
		var draft struct{ ID string }
		text := map[string]string{"title": "Proposal", "summary": "Something to vote on", "body": strings.Repeat("All that there is to say. ", 10)}
		if err := c.call("POST", "/api/qchaingov/proposals", b.tokens[0], text, &draft); err != nil {
			return err
		}
		proposals[i] = draft.ID
		return c.call("POST", "/api/qchaingov/proposals/"+draft.ID+"/open", b.tokens[0], struct{}{}, new(any))
	})
	if err != nil {
		return nil, err
	}
	spent := b.processorSeconds()
	err = b.each(ctx, voted*owners, func(c *client, i int) error {
		body := []byte(`{"choice":"yes"}`)
		return c.expect(appendRequest(nil, "POST", "/api/qchaingov/proposals/"+proposals[i/owners]+"/votes", b.tokens[i%owners], body), `"voteId":"`)
	})
	spent = (b.processorSeconds() - spent) * 1e6 / float64(voted*owners)
	return []figure{
		{what: "processor time of a vote", value: spent, unit: "us", atMost: transfer.server, note: "target: that of a transfer"},
	}, err
}}
