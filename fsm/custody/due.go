package custody

import (
	"coffer/fsm"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/settings"
	"coffer/store"
)

const (
	sandboxDelay   = store.Second // so that clients see it signed
	attendedAtOnce = 64
)

var due = store.AddIndex(withdrawals, "due", (*Withdrawal).dueAt)

func (w *Withdrawal) dueAt() (store.Time, bool) {
	if w.Status == AwaitingSignatures {
		return w.ExpiresAt, true
	}
	return w.PlayAt, w.PlayAt != 0 && w.Status.State() == Submitted
}

// NextDue is when AttendDue has something to do; false for never.
func NextDue(r store.Reader) (store.Time, bool) {
	for at := range due.Keys(r, store.All{}, nil) {
		return at, true
	}
	return 0, false
}

// AttendDue rolls back some withdrawals that were not signed in time, and plays the signer on
// the sandbox. The leader submits it.
var AttendDue = fsm.Command[fsm.Nothing, fsm.Nothing]{Name: "custody.attend_due/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func attendDue(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	oldest, _ := store.Collect(due.Scan(ctx, store.All{}, nil), attendedAtOnce)
	for _, w := range oldest {
		if at, _ := w.dueAt(); at > ctx.Now {
			break
		}
		if err := w.attend(ctx); err != nil {
			return fsm.Nothing{}, err
		}
	}
	return fsm.Nothing{}, nil
}

func (w *Withdrawal) attend(ctx *fsm.Context) error {
	switch w.PlayAt = 0; {
	case w.held(ctx):
		w.ExpiresAt = ctx.Now.Add(store.Day)
		withdrawals.Put(ctx, *w)
		return nil
	case w.Status == AwaitingSignatures:
		w.Cause = "expired"
		return w.abandon(ctx, firstEpoch)
	case !w.onSandbox(ctx): // a real signer has come meanwhile
		withdrawals.Put(ctx, *w)
		return nil
	case w.Status == Cancelling:
		return w.free(ctx)
	}
	_, err := w.observe(ctx, &Observation{Type: TransferOut, At: ctx.Now, TxID: w.Digest(), Confirmations: w.network().Confirmations})
	return err
}

func (w *Withdrawal) network() asset.Network {
	n, _ := asset.FindNetwork(w.Terms.Network)
	n.Confirmations = w.FinalAt()
	return n
}

// onSandbox tells that money is play money, and that the network has no signer.
func (w *Withdrawal) onSandbox(r store.Reader) bool {
	return settings.Sandbox.Of(r) && w.network().Key.Of(r) == ""
}
