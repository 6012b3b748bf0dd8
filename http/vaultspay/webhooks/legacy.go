package webhooks

import "coffer/store"

// legacyChoosesURLsWithoutRead reports whether a credential that may not read can set the URL of an endpoint. That was so before
// version 7.
func legacyChoosesURLsWithoutRead(r store.Reader) bool { return store.VersionOf(r) < 7 }
