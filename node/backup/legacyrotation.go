package backup

import "coffer/store"

// legacyIgnoresRotations reports whether a rotation of the data key causes no backup. That was so before version 7.
func legacyIgnoresRotations(r store.Reader) bool { return store.VersionOf(r) < 7 }
