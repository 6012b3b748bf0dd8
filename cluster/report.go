package cluster

import (
	"context"
	"errors"
)

// askReport has no body. The reply is what Config.Report returns.
const askReport kind = 12

// AskReport returns the result of Config.Report on another member.
func (c *Cluster) AskReport(ctx context.Context, m Member) ([]byte, error) {
	return c.askMemberFor(ctx, m, askReport)
}

// askMemberFor asks another member a question without a body.
func (c *Cluster) askMemberFor(ctx context.Context, m Member, question kind) ([]byte, error) {
	if c.port == nil {
		return nil, errNoPeers
	}
	reply, err := c.callers.call(ctx, peerLane{m.ID, m.Address, laneQuick}, question, nil)
	if err == nil && reply.kind != replyDone {
		err = decodeReason(reply.body)
	}
	return reply.body, err
}

func (c *Cluster) answerReport(ctx context.Context) ([]byte, error) {
	if c.cfg.Report == nil {
		return nil, errors.New("this node makes no reports")
	}
	return c.cfg.Report(ctx)
}
