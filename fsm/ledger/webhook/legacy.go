package webhook

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
)

// legacyDeliversThroughOutbox reports whether the outbox queues the events of a ledger, so that its webhooks have no position in
// the feed. That was so before version 5.
func legacyDeliversThroughOutbox(ctx *fsm.Context) bool { return ctx.Version < Since }

// onFinalized lets the webhooks of an upgraded cluster go on from here. The outbox delivers all earlier events.
func onFinalized(ctx *fsm.Context, before uint32) error {
	if before >= Since || legacyDeliversThroughOutbox(ctx) {
		return nil
	}
	for _, l := range slices.Collect(book.All(ctx)) {
		for _, s := range outbox.Endpoints(ctx, l.Name) {
			if s.Surface == book.Platform {
				begin(ctx, &s)
			}
		}
	}
	return nil
}
