package offline

// legacyEncryptsOnlyOnRequest reports whether a backup is plain unless its order names a recipient. That was so before
// version 7, whose predecessor cannot read a file that is encrypted under a data key.
func legacyEncryptsOnlyOnRequest(version uint32) bool { return version < 7 }
