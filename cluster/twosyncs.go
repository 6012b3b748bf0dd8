package cluster

import "os"

// With Config.TwoSyncs, bbolt syncs the pages of a commit first and its meta page afterwards. Such a commit needs no commit
// record (see commitrecord.go), and is accepted without one as long as the previous commit has none either.
//
// The number of a durable commit is still written into the older meta page, so that damage to the newer one is detected.
// plainSuccessorAt is its offset in that page. It lies after the first sector, where no release can mistake it for a commit
// record.
const plainSuccessorAt = sectorSize

// removeRecords erases the commit records, which leaves both meta pages as bbolt itself writes them. The newest commit must
// be complete and durable. The older page is cleared first, so that the newest commit is still accepted after a crash at any
// point.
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
