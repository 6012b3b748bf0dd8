package upgrade

import (
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/outbox"
)

func (c *converter) reputationEvent(e *reputation.Event) error {
	c.scored++
	e.Tenant, e.Number = identity.AEVION, c.scored
	if err := c.seal(e.User, &e.Meta); err != nil {
		return err
	}
	return put(c, "reputation.events", *e)
}

func (c *converter) score(s *reputation.Score) error {
	s.Tenant = identity.AEVION
	return put(c, "reputation.scores", *s)
}

func (c *converter) scoreTotals(t *reputation.Totals) error {
	t.Tenant = identity.AEVION
	return put(c, "reputation.totals", *t)
}

// events converts the outbox. 8e3049b had no subscribers, so all its events count as told.
func (c *converter) events(name string) error {
	if err := each((*converter).event)(c, name); err != nil {
		return err
	}
	end := outbox.Position{Event: outbox.Length(c.batch)}
	for _, lane := range []outbox.Lane{outbox.Singles, outbox.Batches} {
		if err := put(c, "outbox.position", lanePosition{Lane: lane, Told: end}); err != nil {
			return err
		}
	}
	return nil
}

func (c *converter) event(e *outbox.Event) error {
	if status, decided := strings.CutPrefix(e.Kind, "identity.kyc_"); decided {
		e.Kind = kyc.Status(status).Event()
	}
	if e.Kind == "wallet.frozen" || e.Kind == "wallet.unfrozen" {
		if err := c.sealReason(e.Users[0], e.Facts); err != nil {
			return err
		}
	}
	return put(c, "outbox.events", *e)
}
