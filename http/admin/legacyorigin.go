package admin

import "coffer/store"

// legacyOriginHasNoTag reports whether a new origin has no tag that could mark a test restore. That was so before version 7.
func legacyOriginHasNoTag(r store.Reader) bool { return store.VersionOf(r) < 7 }
