package cluster

import "os"

// With Config.TwoSyncs bbolt syncs the pages of a commit, and then its meta page. Such a commit needs no record
// (commitrecord.go), and it counts without one as long as the commit before has none either.
//
// The note that a commit is durable still goes into the older meta page, so that damage to the newer one is noticed. It
// stands behind the first sector, where it cannot be taken for a record by any release.
const plainSuccessorAt = sectorSize

// removeRecords leaves both meta pages as bbolt writes them. The newest commit must be whole and durable.
// The older page goes first, so that the newest commit counts after a crash at any point.
func (f *boltFile) removeRecords(file *os.File) error {
	if err := f.noteDurable(file, f.commit, plainSuccessorAt); err != nil {
		return err
	}
	for _, page := range []int64{f.pageSize - f.commit.offset, f.commit.offset} {
		if _, err := file.WriteAt(make([]byte, sectorSize-recordAt), page+recordAt); err != nil {
			return err
		}
		if err := file.Sync(); err != nil {
			return err
		}
	}
	return nil
}
