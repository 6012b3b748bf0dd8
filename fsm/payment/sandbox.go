package payment

import (
	"iter"

	"coffer/fsm"
	"coffer/store"
)

const (
	sandboxDelay = store.Second // of a payout, so that clients see it wait
	playedAtOnce = 256
)

// playing are the payouts of partners that the sandbox has to answer, by when.
var playing = store.AddIndex(payments, "sandbox", func(p *Payment) (store.Time, bool) {
	return p.CreatedAt.Add(sandboxDelay), p.Rail == Sandbox && p.Platform != "" && p.open()
})

// NextPlay is when PlaySandbox has something to do; false for never.
func NextPlay(r store.Reader) (store.Time, bool) {
	for _, p := range playable(r) {
		return p.CreatedAt.Add(sandboxDelay), true
	}
	return 0, false
}

// playable leaves out the payouts that wait, as a file for the bank would.
func playable(r store.Reader) iter.Seq2[store.Cursor, Payment] {
	return func(yield func(store.Cursor, Payment) bool) {
		for at, p := range playing.Scan(r, store.All{}, nil) {
			if !p.Waits(r) && !yield(at, p) {
				return
			}
		}
	}
}

// PlaySandbox settles or fails some payouts of the sandbox rail that are due. The leader
// submits it.
var PlaySandbox = fsm.Command[fsm.Nothing, fsm.Nothing]{Name: "payment.play_sandbox/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func playSandbox(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	next, _ := store.Collect(playable(ctx), playedAtOnce)
	for _, p := range next {
		if p.CreatedAt.Add(sandboxDelay) > ctx.Now {
			break
		}
		if _, err := p.conclude(ctx, &Outcome{Returned: p.Out.Fails != "", Reason: p.Out.Fails, External: string(ctx.NewID("sbx"))}); err != nil {
			return fsm.Nothing{}, err
		}
	}
	return fsm.Nothing{}, nil
}
