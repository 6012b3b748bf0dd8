package backup

import "coffer/store"

// legacyOmitsArchive reports whether the backup directory gets no copies of the archive files. That was so before version 7.
func legacyOmitsArchive(r store.Reader) bool { return store.VersionOf(r) < 7 }
