package banklink

import "coffer/store"

// legacyKeepsPlainCopies reports whether the copies of a link are not encrypted. That was so before version 7.
func legacyKeepsPlainCopies(r store.Reader) bool { return store.VersionOf(r) < 7 }
