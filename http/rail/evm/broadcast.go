package evm

import (
	"context"
	"time"
)

// Bytes that are in no block are sent again and again, whatever the node has said: pools forget.
const (
	firstResend = time.Second
	lastResend  = time.Minute
)

// attempt is the last broadcast of one variant.
type attempt struct {
	at      time.Time
	pause   time.Duration // until the next
	silence error         // why there was no answer
}

// broadcast sends what is due of the open slots. It is the only caller of send, and knows no bytes
// but those of committed state. It fails while a broadcast is without an answer.
func (p *pass) broadcast(ctx context.Context) (silence error) {
	before, answers := p.attempts, true
	p.attempts = map[string]attempt{}
	for _, slot := range p.slots {
		variant := slot.Last()
		a := before[variant.Hash]
		if answers && time.Since(a.at) >= a.pause {
			a.silence = p.sendOnce(ctx, variant.Raw)
			a.at, a.pause = time.Now(), min(max(2*a.pause, firstResend), lastResend)
			answers = a.silence == nil // a node that hangs costs one call a pass
		}
		if p.attempts[variant.Hash] = a; a.silence != nil {
			silence = a.silence
		}
	}
	return silence
}

func (p *pass) sendOnce(ctx context.Context, signed []byte) (silence error) {
	switch err := p.node.send(ctx, signed); {
	case err == nil:
		p.observer.Sent("taken")
	case refusal(err):
		p.observer.Sent("refused")
	default:
		p.observer.Sent("unknown")
		return err
	}
	return nil
}
