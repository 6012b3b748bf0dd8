package cluster

import (
	"context"
	"errors"
)

// askKeyNeeds has no body. The reply is what Config.KeyNeeds returns.
const askKeyNeeds kind = 14

// AskKeyNeeds returns the result of Config.KeyNeeds on another member.
func (c *Cluster) AskKeyNeeds(ctx context.Context, m Member) ([]byte, error) {
	return c.askMemberFor(ctx, m, askKeyNeeds)
}

func (c *Cluster) answerKeyNeeds(ctx context.Context) ([]byte, error) {
	if c.cfg.KeyNeeds == nil {
		return nil, errors.New("this node does not say which keys it needs")
	}
	return c.cfg.KeyNeeds(ctx)
}
