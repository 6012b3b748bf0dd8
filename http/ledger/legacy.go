package ledger

import (
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyListsAfterLostEvents reports whether an application could list the events after one that a restore had lost, and
// so miss the loss. Before version 7, that was so below guard level 5.
func legacyListsAfterLostEvents(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyAddsWebhooksWithoutRead reports whether a key that may not read can add a webhook. That was so before version 7.
func legacyAddsWebhooksWithoutRead(r store.Reader) bool {
	return store.VersionOf(r) < webhook.KeysSince
}
